"""Turns the entries of a repository into manifests and files."""

from __future__ import annotations

import json
from typing import NamedTuple

from hooks.common.kube_types.tool_keys import FLUX_KUSTOMIZATION
from hooks.component.model.names import API_VERSION, DELETE_POLICY, PREFIX
from tests.properties.preview_campaign.repository import CLOUD_KINDS, PVC, ROOT, Entry, Option, Policy, Repository
from tests.support.artifacts import Repository as FluxRepository
from tests.support.types import Object

SOURCE = FluxRepository(ROOT)
LABEL = ("applied-from", "repository")
"""The label by which `kubectl apply --prune` finds its objects."""
CLAIM_SPEC = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
_ANNOTATIONS = {
    Policy.NONE: {},
    Policy.ORPHAN: {DELETE_POLICY: "orphan"},
    Policy.CLOUD_ORPHAN: {"arubacloud.com/delete-policy": "orphan"},
    Policy.PROTECTED: {"arubacloud.com/deletion-protection": "true"},
    Policy.DELETE: {DELETE_POLICY: "delete"},
    Policy.ALLOW_DELETE: {},
    Policy.AUTOMATIC: {f"{PREFIX}prune": "automatic"},
    Policy.CONFIRM_DATA: {f"{PREFIX}prune": "confirm-data"},
    Policy.CONFIRM_DELETION: {f"{PREFIX}prune": "confirm-deletion"},
}


class Manifests(NamedTuple):
    """Has what the manifests of one seed need besides their entries."""

    adopted_project: str = ""
    """The ID of the project that was made in the console."""
    keeps_revisions: bool = False
    is_applied_by_flux: bool = False
    top_owner: str = ""
    """The owner of the entries that no Component applies."""

    def files(self, repository: Repository) -> dict[str, str]:
        """Returns a folder for each Component. Each also has a constant ConfigMap, so that no source is empty."""
        components = [ROOT, *(name for name, entry in repository.items() if entry.kind == "Component")]
        entries = repository | {f"base-{name}": Entry("ConfigMap", name) for name in components}
        return {f"{entry.owner}/{name}.yaml": json.dumps(self.build(name, entry)) for name, entry in entries.items()}

    def _metadata(self, name: str, entry: Entry) -> Object:
        annotations = dict(_ANNOTATIONS[entry.policy])
        metadata = {"name": name, "namespace": "default", "labels": dict([LABEL]), "annotations": annotations}
        if entry.moved_from:
            annotations["arubacloud.com/moved-from"] = entry.moved_from
        if entry.policy is Policy.ALLOW_DELETE:
            annotations["arubacloud.com/allow-delete"] = name
        if self.is_applied_by_flux and entry.owner == self.top_owner:
            metadata["labels"] |= dict(zip(FLUX_KUSTOMIZATION, ("flux-system", "apps"), strict=True))
        if entry.option is Option.ADOPTED:
            annotations["arubacloud.com/resource-id"] = self.adopted_project
        return metadata

    def build(self, name: str, entry: Entry) -> Object:
        metadata = self._metadata(name, entry)
        annotations = metadata["annotations"]
        head = {"kind": entry.kind, "metadata": metadata}
        if entry.kind in CLOUD_KINDS:
            return head | {"apiVersion": "arubacloud.com/v1alpha1", "spec": _cloud_spec(name, entry)}
        if entry.kind == "Component":
            spec = self._component_spec(name)
            if entry.policy is Policy.DELETE:
                del annotations[DELETE_POLICY]
                spec["deletePolicy"] = "Delete"
            if entry.policy is Policy.CONFIRM_DELETION and _uses_profile(name):
                del annotations[f"{PREFIX}prune"]
                spec = self._with_profile(spec)
            return head | {"apiVersion": API_VERSION, "spec": spec}
        if entry.kind == "ConfigMap":
            return head | {"apiVersion": "v1", "data": {"version": str(entry.version)}}
        if entry.kind == PVC:
            return head | {"apiVersion": "v1", "spec": CLAIM_SPEC}
        annotations["simulated/ready-after"] = "never" if entry.option is Option.BROKEN else "1s"
        return head | {"apiVersion": "apps/v1", "spec": _workload_spec(name, entry)}

    def _component_spec(self, name: str) -> Object:
        spec = {"sourceRef": SOURCE.ref, "path": name}
        if self.keeps_revisions:
            spec["rollback"] = {"history": 5, "automatic": False}
        return spec

    def _with_profile(self, spec: Object) -> Object:
        """Leaves the question and the history to the profile."""
        rest = {name: value for name, value in spec.items() if name != "rollback"} | {"profile": "recommended-v1"}
        return rest if self.keeps_revisions else rest | {"rollback": {"history": 0}}


def _uses_profile(name: str) -> bool:
    """Selects the root and half of the other Components, without a random number that would change all seeds."""
    return not name.endswith(tuple("02468"))


def _workload_spec(name: str, entry: Entry) -> Object:
    pod: Object = {"containers": [{"name": "main", "image": f"example.org/app:{entry.version}"}]}
    if entry.needs:
        pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": entry.needs[0]}}]
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    spec = {"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": template}
    if entry.kind == "StatefulSet":
        when_deleted = "Delete" if entry.option is Option.DELETES_CLAIMS else "Retain"
        spec["persistentVolumeClaimRetentionPolicy"] = {"whenDeleted": when_deleted}
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": CLAIM_SPEC}]
    return spec


def _cloud_spec(name: str, entry: Entry) -> Object:  # noqa: C901, PLR0911, PLR0912 - one per kind
    references = [{"name": need} for need in entry.needs]
    match entry.kind, references:
        case "Project", []:
            return {}
        case "ElasticIP", []:
            return {"projectReference": {"name": "missing"}}
        case "VPC", [project]:
            return {"projectReference": project}
        case "Subnet", [vpc]:
            return {"vpcReference": vpc, "cidr": "10.20.1.0/24"}
        case "SecurityGroup", [vpc]:
            return {"vpcReference": vpc}
        case "SecurityRule", [group]:
            port = 1000 + int(name.removeprefix("securityrule"))
            rule = {"direction": "Ingress", "protocol": "TCP", "port": port}
            return rule | {"securityGroupReference": group, "target": {"type": "Ip", "value": "10.20.1.0/24"}}
        case "BlockStorage", [project]:
            image = {"bootable": True, "image": "LU22-001"} if entry.option is Option.BOOTABLE else {}
            return {"projectReference": project, "sizeGB": 20 + 10 * entry.version, **image}
        case "Backup", [volume]:
            return {"volumeReference": volume}
        case "BackupSchedule", [volume]:
            template = {"kind": "Backup", "spec": {"volumeReference": volume}}
            return {"schedule": "0 3 1 1 *", "keep": 5, "template": template}
        case "DBaaS", [vpc, subnet, group]:
            network = {"vpcReference": vpc, "subnetReference": subnet, "securityGroupReference": group}
            return network | {"engine": "mysql-8.0", "flavorName": "DBO1A2", "sizeGB": 20}
        case "DBaaSDatabase", [dbaas]:
            return {"dbaasReference": dbaas, "name": name}
        case "DBaaSBackup", [database]:
            return {"databaseReference": database}
        case "CloudServer", [vpc, subnet, group, boot, *volumes]:
            network = {"vpcReference": vpc, "subnetReferences": [subnet], "securityGroupReferences": [group]}
            return network | {"flavorName": "CSO2A4", "bootVolumeReference": boot, "dataVolumeReferences": volumes}
    raise ValueError(f"no spec for {entry}")
