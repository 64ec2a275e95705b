"""Who may do what: a table of writers and actions for a real API server with both charts' admission policies.

Each row is refused for a member of one Namespace, and passes after the grant that the refusal names. The references
come from the CRDs, not from the declarations from which the policies are generated.
"""

from __future__ import annotations

import copy
import itertools
import re
from collections.abc import Iterator
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.files import all_crds
from hooks.aruba.model.annotations import OPERATOR_ANNOTATIONS
from hooks.common.http import AsyncClient, Response
from hooks.common.kube_types.objects import dig
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.install_environment import AdminShell
from tests.support.types import Object
from tests.support.waiting import until
from tools.charts import merge_values

HOME, OTHER = "table-home", "table-other"
CLOUD, APPS = "arubacloud.com", "core.cs.sap.com"
APP_PREFIX = "component-operator.cs.sap.com/"
MEMBERS = "table-members"
"""The group whose users may write all objects in HOME, and nothing else."""
APPROVERS = "table-approvers"
"""The group whose users may get, list, patch and approve the Components in HOME, and nothing else."""
DRY_RUN = {"dryRun": "All"}
TARGETS = {
    "backupReference": "backups|dbaasbackups",
    "bootVolumeReference": "blockstorages",
    "databaseReference": "dbaasdatabases",
    "dataVolumeReferences": "blockstorages",
    "dbaasReference": "dbaases",
    "kmsReference": "kmses",
    "localSubnetReference": "subnets",
    "peeringReference": "vpcpeerings",
    "remoteSubnetReference": "subnets",
    "remoteVpcReference": "vpcs",
    "serverReference": "cloudservers",
    "tunnelReference": "vpntunnels",
    "userReference": "dbaasusers",
    "volumeReference": "blockstorages",
}
"""The plural behind each reference that is not named for its kind."""


class Row(NamedTuple):
    """A member creates `item`. With a `patch`, an administrator has created it, and the member changes it."""

    title: str
    item: Object
    refusal: str
    """A regular expression for the refusal. If it is empty, the member needs no grant."""
    patch: Object | None = None
    has_command: bool = True
    """The refusal names the command that grants the permission. Otherwise only an administrator passes."""
    status: Object | None = None
    deletes: bool = False
    """An administrator has created the item, and the member deletes it."""
    is_prohibited: bool = False
    """No grant helps, and an administrator is refused too."""


def cloud(kind: str, spec: Object, **metadata: Object) -> Object:
    return {"apiVersion": f"{CLOUD}/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec}


def component(**spec: object) -> Object:
    complete = {"sourceRef": {"blueprint": {"name": "files"}}, "serviceAccountName": "app"} | spec
    return {"apiVersion": f"{APPS}/v1alpha1", "kind": "Component", "metadata": {}, "spec": complete}


def annotated(**values: str | None) -> Object:
    return {"annotations": {f"{CLOUD}/{name.replace('_', '-')}": value for name, value in values.items()}}


def reference_rows() -> Iterator[Row]:
    for crd in all_crds():
        kind = crd["spec"]["names"]["kind"]
        schema = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        for path, is_list in _find_references(schema):
            plural = TARGETS.get(path[-1]) or re.sub("references?", "s", path[-1].lower())
            item = cloud(kind, _spec_with(kind, path, is_list))
            yield Row(f"{kind} {'.'.join(path)}", item, f"may not use ({plural})/theirs of the Namespace {OTHER}")


def _find_references(schema: Object, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], bool]]:
    for name, field in schema.get("properties", {}).items():
        if "namespace" in field.get("items", field).get("properties", ()):
            yield (*path, name), "items" in field
        else:
            yield from _find_references(field, (*path, name))


_ALTERNATIVES = {
    ("BlockStorage", "snapshotReference"): {"image": None, "backupReference": None},
    ("BlockStorage", "backupReference"): {"image": None, "snapshotReference": None},
    ("SecurityRule", "target.securityGroupReference"): {"target": {"type": "SecurityGroup"}},
    ("SecurityRule", "target.elasticIPReference"): {"target": {"type": "Ip"}},
    ("VPCPeeringRoute", "localSubnetReference"): {"localCIDR": None},
    ("VPCPeeringRoute", "remoteSubnetReference"): {"remoteCIDR": None},
    ("VPNRoute", "subnetReference"): {"localCIDR": None},
}
"""What must change in a sample before it may have this reference."""


def _spec_with(kind: str, path: tuple[str, ...], is_list: bool) -> Object:
    """Returns a valid spec in which only this reference names another Namespace."""
    spec = _without_namespaces(dict(discover()[kind].sample)) | copy.deepcopy(
        _ALTERNATIVES.get((kind, ".".join(path)), {})
    )
    theirs = {"name": "theirs", "namespace": OTHER}
    holder = dig(spec, *path[:-1]) if path[1:] else spec
    holder[path[-1]] = [{"name": "ours"}, theirs] if is_list else theirs
    return {name: value for name, value in spec.items() if value is not None and name != "tenant"}


def _without_namespaces(value):
    if isinstance(value, list):
        return list(map(_without_namespaces, value))
    if isinstance(value, dict):
        return {name: _without_namespaces(inner) for name, inner in value.items() if name != "namespace"}
    return value


def cloud_rows() -> Iterator[Row]:
    shared = cloud("VPC", {"projectReference": {"name": "theirs", "namespace": OTHER}})
    yield Row("the own Namespace", cloud("VPC", {"projectReference": {"name": "ours", "namespace": HOME}}), "")
    yield Row("an edit beside a stored reference", shared, "may not use projects/theirs", {"spec": {"tags": ["more"]}})
    yield Row("a label beside a stored reference", shared, "", {"metadata": {"labels": {"team": "home"}}})
    yield Row("a policy beside a stored reference", shared, "", {"metadata": annotated(drift_policy="report")})
    yield Row("a deletion beside a stored reference", shared, "", deletes=True)
    hostile = cloud("VPC", {"projectReference": {"name": "x'; id; '", "namespace": OTHER}})
    yield Row("a name with shell syntax", hostile, "^[^;]*invalid name[^;]*$", has_command=False)
    yield from _many_references()
    yield from _variable_rows()
    yield from _adoption_rows()
    yield from _record_rows()


def _many_references() -> Iterator[Row]:
    """Each position has its own check. The member may use all volumes but one."""
    server = _spec_with("CloudServer", ("dataVolumeReferences",), is_list=True)
    usable = [{"name": f"usable-{number}", "namespace": OTHER} for number in range(25)]
    for count in range(24):
        volumes = [*usable[:count], {"name": "theirs", "namespace": OTHER}]
        item = cloud("CloudServer", server | {"dataVolumeReferences": volumes})
        yield Row(f"the reference after {count} others", item, "may not use blockstorages/theirs")
    item = cloud("CloudServer", server | {"dataVolumeReferences": usable})
    yield Row("too many references", item, "more than 24", has_command=False)


def _variable_rows() -> Iterator[Row]:
    variables = {"userDataVariables": {"HOST": {"secretKeyRef": {"name": "login", "key": "host"}}}}
    plain = _without_namespaces(dict(discover()["CloudServer"].sample)) | {"userData": "${HOST}"}
    server, refusal = cloud("CloudServer", plain | variables), f"may not read the Secret {HOME}/login"
    yield Row("a variable", server, refusal)
    yield Row("adopter: a variable", server, refusal)
    yield Row("an edit beside a variable", server, refusal, {"spec": {"userData": "print ${HOST}"}})
    address = {"userDataVariables": {"HOST": {"elasticIPReference": {"name": "ours"}}}}
    yield Row("a variable with an address", cloud("CloudServer", plain | address), "")
    yield Row("a label beside a variable", server, "", {"metadata": {"labels": {"team": "home"}}})


def _adoption_rows() -> Iterator[Row]:
    refusal = "may not adopt existing cloud resources, which arubacloud.com/"
    plain, adopted = cloud("Project", {}), {"resourceID": "66a10244f62b99c686572a9f"}
    for name, value in (("resource-id", adopted["resourceID"]), ("moved-from", f"{OTHER}/old")):
        metadata = annotated(**{name: value})
        yield Row(f"a new object with {name}", cloud("Project", {}, **metadata), refusal + name)
        yield Row(f"a stored object gets {name}", plain, refusal + name, {"metadata": metadata})
        yield Row(f"an edit beside {name}", cloud("Project", {}, **metadata), "", {"spec": {"tags": ["more"]}})
    for policy in ("if-unowned", "always", "restore"):
        yield Row(f"adoption-policy {policy}", cloud("Project", {}, **annotated(adoption_policy=policy)), refusal)
    observe = annotated(mode="observe")
    yield Row("a new object observes by name", cloud("Project", {}, **observe), refusal + "mode")
    yield Row("a waiting object begins to observe", plain, refusal + "mode", {"metadata": observe})
    yield Row("an object observes its own resource", plain, "", {"metadata": observe}, status=adopted)
    by_name = cloud("Project", {}, **annotated(adoption_policy="always"))
    yield Row("a stored object gets a policy", plain, refusal, {"metadata": annotated(adoption_policy="always")})
    yield Row("another name", by_name, refusal, {"metadata": annotated(resource_name="theirs")}, status=adopted)
    yield Row("an edit before the adoption", by_name, refusal, {"spec": {"tags": ["more"]}})
    yield Row("an edit after the adoption", by_name, "", {"spec": {"tags": ["more"]}}, status=adopted)
    yield Row("adoption-policy never", cloud("Project", {}, **annotated(adoption_policy="never")), "")
    for old in ("old", f"{HOME}/old"):
        yield Row(f"a rename from {old}", cloud("Project", {}, **annotated(moved_from=old)), "")
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": HOME}}
    yield Row("a policy on the Namespace", namespace, refusal, {"metadata": annotated(adoption_policy="always")})
    yield Row("no adoption on the Namespace", namespace, "", {"metadata": annotated(adoption_policy="never")})
    inheriting = cloud("Project", {}, namespace=f"{HOME}-adopting")
    yield Row("the policy of the Namespace", inheriting, refusal)
    yield Row(
        "an exception from that policy", merge_values(inheriting, {"metadata": annotated(adoption_policy="never")}), ""
    )


def _record_rows() -> Iterator[Row]:
    labels = (f"{CLOUD}/{name}" for name in ("uses-abcdefgh-1234", "owner-project", "moved-from"))
    records = [*(("annotations", key) for key in OPERATOR_ANNOTATIONS), *(("labels", key) for key in labels)]
    for part, key in records:
        refusal = f"may not write the operator's records {key}"
        value = " uid" if key.endswith("/resource-tenant") else "value"
        recorded = cloud("Project", {}, **{part: {key: value}})
        yield Row(f"a new object with the record {key}", recorded, refusal)
        yield Row(f"a change of the record {key}", recorded, refusal, {"metadata": {part: {key: f"{value}2"}}})
        yield Row(f"the removal of the record {key}", recorded, "", {"metadata": {part: {key: None}}})
    recorded = cloud("Project", {}, **annotated(created_id="value"))
    yield Row("an edit beside a record", recorded, "", {"spec": {"tags": ["more"]}})


def tenant_rows() -> Iterator[Row]:
    refusal = f"may not use the tenant ARU-1 in the Namespace {HOME}"
    project = cloud("Project", {"tenant": "ARU-1"})
    template = {"kind": "Backup", "spec": {"volumeReference": {"name": "ours"}, "tenant": "ARU-1"}}
    yield Row("a tenant", project, refusal)
    yield Row("an edit beside a tenant", project, refusal, {"spec": {"tags": ["more"]}})
    yield Row("a label beside a tenant", project, "", {"metadata": {"labels": {"team": "home"}}})
    yield Row(
        "the tenant of copies",
        cloud("BackupSchedule", {"schedule": "@daily", "keep": 1, "template": template}),
        refusal,
    )
    # These rows are for a user who may adopt, because that is needed for each record.
    record = annotated(resource_tenant="ARU-1 uid")
    yield Row("adopter: a recorded tenant", cloud("Project", {}), refusal, {"metadata": record})
    yield Row(
        "adopter: a tenant in the spec and in the record", cloud("Project", {"tenant": "usable"}, **record), refusal
    )


def component_rows(default_account: str, listed_url: str) -> Iterator[Row]:
    impersonate = f"may not act as the ServiceAccount {HOME}/"
    strong, unnamed = component(serviceAccountName="strong"), component(serviceAccountName="")
    yield Row("an account that the member may use", component(), "")
    yield Row("another account", strong, f"{impersonate}strong")
    yield Row("an edit with another account", strong, f"{impersonate}strong", {"spec": {"path": "more"}})
    yield Row("a change away from another account", strong, f"{impersonate}strong", {"spec": component()["spec"]})
    yield Row("a change to another account", component(), f"{impersonate}strong", {"spec": strong["spec"]})
    refusal = impersonate + default_account if default_account else "all permissions"
    yield Row("no account", unnamed, refusal, has_command=bool(default_account))
    yield Row("a change away from no account", unnamed, refusal, {"spec": component()["spec"]}, bool(default_account))
    for name in ("confirm", "rollback", "reconcile-at", "test-at", "cluster", "prune", "undelete"):
        patch = {"metadata": {"annotations": {APP_PREFIX + name: "1"}}}
        yield Row(f"the annotation {name}", strong, f"{impersonate}strong", patch)
    for name in ("dropped", "parent-rollback", "root"):
        yield Row(
            f"the label {name}", strong, f"{impersonate}strong", {"metadata": {"labels": {APP_PREFIX + name: "true"}}}
        )
    yield Row("a deletion", component(), "", deletes=True)
    yield Row("a deletion with another account", strong, f"{impersonate}strong", deletes=True)
    yield Row("a deletion without an account", unnamed, refusal, has_command=bool(default_account), deletes=True)
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "ours", "uid": "1234"}
    yield Row("a new owner", strong, f"{impersonate}strong", {"metadata": {"ownerReferences": [owner]}})
    yield from _metadata_rows(strong, f"{impersonate}strong")
    yield from _input_rows(listed_url)
    yield from _approval_rows()
    yield from _approver_rows()
    yield from _approver_name_rows()
    yield from _many_annotations()


def _metadata_rows(strong: Object, refusal: str) -> Iterator[Row]:
    """Only the label that starts a pass is free. Other tools obey labels that the operator does not know."""
    woken = {APP_PREFIX + "woken": "1"}
    marked = strong | {"metadata": {"labels": {"team": "home"}, "finalizers": ["example.org/hold"]}}
    yield Row("the label woken", marked, "", {"metadata": {"labels": woken}})
    changes: dict[str, Object] = {
        "a new label": {"labels": {"kustomize.toolkit.fluxcd.io/reconcile": "disabled"}},
        "a changed label": {"labels": {"team": "other"}},
        "a removed label": {"labels": {"team": None}},
        "a removed label beside woken": {"labels": {"team": None} | woken},
        "a new finalizer": {"finalizers": ["example.org/hold", "example.org/more"]},
        "a removed finalizer": {"finalizers": None},
    }
    for title, change in changes.items():
        yield Row(title, marked, refusal, {"metadata": change})
    yield Row("a withdrawn approval", strong | _approval("release:1"), refusal, _approval(None))


def _approval(value: str | None, **others: str | None) -> Object:
    return {"metadata": {"annotations": {APP_PREFIX + "approve": value, **others}}}


def _claim_of_approval(manager: str, operation: str = "Update") -> Object:
    """Returns the patch that makes this field manager the owner of the approval."""
    fields = {"f:metadata": {"f:annotations": {f"f:{APP_PREFIX}approve": {}}}}
    entry = {"manager": manager, "operation": operation, "apiVersion": f"{APPS}/v1alpha1", "fieldsType": "FieldsV1"}
    return {"metadata": {"managedFields": [entry | {"fieldsV1": fields}]}}


def _approval_rows() -> Iterator[Row]:
    refusal = "may not approve the releases of this Component"
    approved = component() | _approval("release:1")
    yield Row("a new Component with an approval", approved, "")
    yield Row("an approval", component(), refusal, _approval("release:1"))
    yield Row("another approval", approved, refusal, _approval("release:2"))
    yield Row("an approval together with an edit", approved, refusal, _approval("now") | {"spec": {"path": "more"}})
    yield Row("another field manager for an approval", approved, refusal, _claim_of_approval("me"))
    yield Row("an edit beside an approval", approved, "", {"spec": {"path": "more"}})
    yield Row("an annotation beside an approval", approved, "", _approval("release:1", note="1"))
    usable = [{"name": f"usable-{number}"} for number in range(20)]
    shared = component(sourceRef={"blueprint": {"name": "usable", "namespace": OTHER}}, valuesFrom=usable)
    patch = _approval("release:1") | {"spec": {"serviceAccountName": "usable"}}
    yield Row("an approval beside the most other needs", shared, refusal, patch)
    patch = merge_values(patch, {"spec": {"valuesFrom": [*usable[1:], {"name": "theirs"}]}})
    yield Row("approving member: the Secret after all other needs", shared, "may not read the Secret", patch)


def _approver_rows() -> Iterator[Row]:
    """An approver may use neither the ServiceAccount, nor the source, nor the Secret."""
    theirs = component(sourceRef={"blueprint": {"name": "theirs", "namespace": OTHER}}, valuesFrom=[{"name": "theirs"}])
    approved, approval = theirs | _approval("release:1", note="1"), _approval("release:2")
    yield Row("approver: an approval", theirs, "", approval)
    yield Row("approver: another approval", approved, "", approval)
    yield Row("approver: a withdrawal", approved, "", _approval(None))
    yield Row("approver: an approval without an account", component(serviceAccountName=""), "", approval)
    refusal, plain = f"may not act as the ServiceAccount {HOME}/app", component() | _approval("release:1", note="1")
    changes: dict[str, Object] = {
        "an edit": {"spec": {"path": "more"}},
        "a looser gate": {"spec": {"release": {"approval": False}}},
        "a new annotation": {"metadata": {"annotations": {APP_PREFIX + "confirm": "1"}}},
        "a changed annotation": {"metadata": {"annotations": {"note": "2"}}},
        "a removed annotation": {"metadata": {"annotations": {"note": None}}},
        "a replaced annotation": {"metadata": {"annotations": {"note": None, "other": "1"}}},
        "a finalizer": {"metadata": {"finalizers": ["example.org/hold"]}},
        "the label of a rollback": {"metadata": {"labels": {APP_PREFIX + "parent-rollback": "true"}}},
    }
    for title, change in changes.items():
        yield Row(f"approver: {title}", plain, refusal, change)
        yield Row(f"approver: {title} with an approval", plain, refusal, merge_values(approval, change))
    yield Row("approver: an annotation in place of the approval", plain, refusal, _approval(None, other="1"))


def _approver_name_rows() -> Iterator[Row]:
    """A true name differs for each writer, so it has its own test in `test_access`."""
    refusal, theirs = "may not write an approval in the name of another user", _approval("release:1,by:boss")
    approved = component() | theirs
    false_names = {
        "another user's name": (component(), theirs),
        "another token beside another user's name": (approved, _approval("release:2,by:boss")),
        "the own name after another one": (component(), _approval("release:1,by:boss,by:member")),
        "the own name with more text": (component(), _approval("release:1,by:member,now")),
        "another field manager for another user's approval": (approved, _claim_of_approval("me")),
        "the longest name": (component(), _approval("release:1,by:" + "a" * 250_000)),
    }
    for title, (item, patch) in false_names.items():
        yield Row(f"approver: {title}", item, refusal, patch, is_prohibited=True)
    yield Row("approver: an empty name", component(), "", _approval("release:1,by:"))
    yield Row("approver: an unnamed approval in place of another user's", approved, "", _approval("release:1"))
    yield Row("a new Component with another user's approval", approved, "")
    yield Row("a deletion beside another user's approval", approved, "", deletes=True)
    unrelated: dict[str, Object] = {
        "an edit": {"spec": {"path": "more"}},
        "an annotation": {"metadata": {"annotations": {APP_PREFIX + "undelete": "1"}}},
        "a finalizer": {"metadata": {"finalizers": ["example.org/hold"]}},
        "the label woken": {"metadata": {"labels": {APP_PREFIX + "woken": "1"}}},
        "a withdrawal": _approval(None),
        "a change to server-side apply": _claim_of_approval("kubectl", "Apply"),
        "a field manager of the API server": _claim_of_approval("before-first-apply"),
        "a reset of the field managers": {"metadata": {"managedFields": [{}]}},
    }
    for title, patch in unrelated.items():
        yield Row(f"{title} beside another user's approval", approved, "", patch)


def _many_annotations() -> Iterator[Row]:
    """The API server limits the cost of a loop. The most annotations nearly fill the 256 KiB that it allows."""
    refusal, approval = f"may not act as the ServiceAccount {HOME}/app", _approval("release:2")
    many, most = (
        component() | _approval("release:1", **{f"note-{number}": "1" for number in range(count)})
        for count in (499, 20_000)
    )
    yield Row("approver: an approval beside many annotations", many, "", approval)
    yield Row("approver: one of many annotations", many, refusal, _approval("release:2", **{"note-498": "2"}))
    yield Row("approver: an approval beside the most annotations", most, refusal, approval)
    yield Row("a label beside the most annotations", most, "", {"metadata": {"labels": {"team": "home"}}})
    yield Row("one of the most annotations", most, "", _approval("release:1", **{"note-498": "2"}))


def _input_rows(listed_url: str) -> Iterator[Row]:
    sources = {"blueprint": "blueprints", "fluxGitRepository": "gitrepositories", "fluxBucket": "buckets"}
    sources |= {"fluxOciRepository": "ocirepositories", "fluxHelmChart": "helmcharts"}
    sources |= {"fluxExternalArtifact": "externalartifacts"}
    for field, plural in sources.items():
        theirs = component(sourceRef={field: {"name": "theirs", "namespace": OTHER}})
        yield Row(f"another Namespace's {field}", theirs, f"may not read the source {plural}/theirs")
        yield Row(f"the own {field}", component(sourceRef={field: {"name": "ours", "namespace": HOME}}), "")
    yield Row("an edit beside a shared source", theirs, "may not read the source", {"spec": {"path": "more"}})
    yield Row("a request beside a shared source", theirs, "", {"metadata": {"annotations": {"note": "1"}}})
    urls = {"https://files.example/other/a.tgz": "may not use this URL"}
    if listed_url:
        urls |= {f"{listed_url}/a.tgz": "", f"{listed_url}-more/a.tgz": "may not use this URL"}
    for url, refusal in urls.items():
        yield Row(url, component(sourceRef={"httpRepository": {"url": url}}), refusal, has_command=False)
    secret = {"name": "theirs"}
    uses = {"valuesFrom": [secret], "postBuild": {"substituteFrom": [secret]}}
    uses |= {"decryption": {"secretRef": secret}, "kubeConfig": {"secretRef": secret}}
    for field, value in uses.items():
        yield Row(f"a Secret in {field}", component(**{field: value}), f"may not read the Secret {HOME}/theirs")
    yield Row("a ConfigMap", component(valuesFrom=[secret | {"kind": "ConfigMap"}]), "")
    usable = [{"name": f"usable-{number}"} for number in range(19)]
    for count in range(20):
        item = component(valuesFrom=[*usable[:count], secret])
        yield Row(f"the Secret after {count} others", item, "may not read the Secret")
    shared = {"sourceRef": {"blueprint": {"name": "usable", "namespace": OTHER}}, "valuesFrom": [*usable, secret]}
    yield Row("the Secret after a source", component(**shared), "may not read the Secret")
    patch = {"spec": {"serviceAccountName": "usable"}}
    yield Row("the Secret after two accounts", component(**shared), "may not read the Secret", patch)
    many = component(valuesFrom=[{"name": f"values-{number}"} for number in range(30)])
    yield Row("many Secrets", many, "may not read all Secrets")


SET_UP = f"""
for name in {HOME} {HOME}-adopting {OTHER}; do kubectl create namespace $name; done
kubectl annotate namespace {HOME}-adopting {CLOUD}/adoption-policy=if-unowned
kubectl create clusterrole {MEMBERS} --verb=create,patch,delete --resource=components.{APPS},namespaces
for name in {HOME} {HOME}-adopting; do
  kubectl -n $name create rolebinding cloud --clusterrole=aruba-cloud-operator-edit --group={MEMBERS}
  kubectl -n $name create rolebinding apps --clusterrole={MEMBERS} --group={MEMBERS}
done
kubectl -n {HOME} create role app --verb=impersonate --resource=serviceaccounts --resource-name=app
kubectl -n {HOME} create rolebinding app --role=app --group={MEMBERS}
kubectl -n {HOME} create rolebinding adopters --clusterrole=aruba-cloud-operator-adopt --group=adopters
kubectl -n {HOME} apply -f approver.yaml
kubectl -n {HOME} create rolebinding approver --role=approver --group={APPROVERS}
for name in {HOME} {OTHER}; do
  kubectl -n $name apply -f usable.yaml
  kubectl -n $name create rolebinding usable --role=usable --group={MEMBERS}
done
kubectl -n {OTHER} create rolebinding owner --clusterrole=admin --user=table-owner
kubectl -n {OTHER} create rolebinding cloud --clusterrole=aruba-cloud-operator-edit --user=table-owner
"""
_USABLE = {
    "apiVersion": "rbac.authorization.k8s.io/v1",
    "kind": "Role",
    "metadata": {"name": "usable"},
    "rules": [
        {
            "apiGroups": [CLOUD, APPS, ""],
            "resources": ["blockstorages", "tenants", "blueprints", "secrets", "serviceaccounts"],
            "resourceNames": ["usable", *(f"usable-{number}" for number in range(25))],
            "verbs": ["use", "get", "impersonate"],
        }
    ],
}
APPROVER_ROLE = {
    "apiVersion": "rbac.authorization.k8s.io/v1",
    "kind": "Role",
    "metadata": {"name": "approver"},
    "rules": [{"apiGroups": [APPS], "resources": ["components"], "verbs": ["get", "list", "patch", "approve"]}],
}
_GROUPS = {"adopter": [MEMBERS, "adopters"], "approver": [APPROVERS], "approving member": [MEMBERS, APPROVERS]}
"""The groups of the writer, for the rows whose title begins with such a word and a colon."""
_FLUX_KINDS = ("GitRepository", "OCIRepository", "Bucket", "HelmChart", "ExternalArtifact")


class Table:
    """Plays rows. The members' writes are dry runs, and each member is another user."""

    def __init__(self, shell: AdminShell, kube: AsyncClient) -> None:
        self._shell = shell
        self._kube = kube
        self._numbers = itertools.count()
        self._paths: dict[str, str] = {}
        self._granted: dict[str, str] = {}
        """The user who has got each grant, by its command. Starting kubectl for each row would take minutes."""

    async def set_up(self) -> None:
        self._shell.write("usable.yaml", _USABLE)
        self._shell.write("approver.yaml", APPROVER_ROLE)
        await self._shell.sh(SET_UP)
        for group in (CLOUD, APPS):
            resources = (await self._kube.get(f"/apis/{group}/v1alpha1")).json()["resources"]
            self._paths |= {item["kind"]: item["name"] for item in resources if "/" not in item["name"]}

    def serves(self, row: Row) -> bool:
        return row.item["kind"] in (*self._paths, "Namespace")

    async def store(self, row: Row) -> Row:
        """Names the object, and creates it if the row changes it. No operator acts on it."""
        if row.item["kind"] == "Namespace":
            return row
        metadata = {"name": f"row-{next(self._numbers)}", "namespace": HOME} | row.item["metadata"]
        row = row._replace(item=row.item | {"metadata": metadata})
        if row.patch or row.deletes:
            response = await self._kube.post(self._collection(row), json=_suspended(row.item))
            assert response.is_success, f"{row.title}: {response.text}"
        return row

    def _collection(self, row: Row) -> str:
        if row.item["kind"] == "Namespace":
            return "/api/v1/namespaces"
        namespace, plural = row.item["metadata"]["namespace"], self._paths[row.item["kind"]]
        return f"/apis/{row.item['apiVersion']}/namespaces/{namespace}/{plural}"

    async def send(self, row: Row, user: str = "") -> Response:
        """Without a user, the administrator writes."""
        groups = _GROUPS.get(row.title.partition(":")[0], [MEMBERS])
        headers = [("Impersonate-User", user), *(("Impersonate-Group", group) for group in groups)] if user else []
        path = f"{self._collection(row)}/{row.item['metadata']['name']}"
        if row.deletes:
            return await self._kube.delete(path, params=DRY_RUN, headers=headers)
        if row.patch is None:
            return await self._kube.post(self._collection(row), json=row.item, params=DRY_RUN, headers=headers)
        if row.status:
            assert (await merge_patch(self._kube, f"{path}/status", {"status": row.status})).is_success
        headers.append(("Content-Type", "application/merge-patch+json"))
        return await self._kube.patch(path, json=row.patch, params=DRY_RUN, headers=headers)

    async def find_problem(self, row: Row) -> str:
        """Says how the response to a member without any grant differs from the row."""
        response = await self.send(row, "member")
        refusal = "" if response.is_success else response.json()["message"]
        is_right = re.search(row.refusal, refusal.partition("denied request: ")[2]) if row.refusal else not refusal
        return "" if is_right else f"{row.title}: {refusal or 'accepted'}"

    async def check_grant(self, row: Row) -> None:
        refusal = (await self.send(row, "member")).json()["message"]
        command = refusal.partition("can run: ")[2].replace("member", "USER")
        assert bool(command) == row.has_command, f"{row.title}: {refusal}"
        if command and command not in self._granted:
            user = self._granted[command] = f"granted{len(self._granted)}"
            by_owner = " --as=table-owner" if "may not use" in refusal and f"-n {OTHER}" in command else ""
            await self._shell.sh(command.replace("USER", user).replace("kubectl", f"kubectl{by_owner}"))
        responses = []

        async def is_accepted() -> bool:
            responses.append(await self.send(row, self._granted.get(command, "")))
            return responses[-1].is_success

        await until(is_accepted, describe=lambda: f"{row.title}: {responses[-1].text}")


def _suspended(item: Object) -> Object:
    if item["kind"] == "Component":
        return merge_values(item, {"spec": {"suspend": True}})
    return merge_values(item, {"metadata": annotated(suspend="true")})


def all_rows(*, has_tenants: bool, default_account: str, listed_url: str = "") -> list[Row]:
    tenants = (
        tenant_rows() if has_tenants else [Row("a tenant without Vault", cloud("Project", {"tenant": "ARU-1"}), "")]
    )
    return [*reference_rows(), *cloud_rows(), *tenants, *component_rows(default_account, listed_url)]


async def install_flux_kinds(kube: AsyncClient) -> None:
    """`kubectl create role` accepts only kinds that the cluster has."""
    for kind in _FLUX_KINDS:
        plural = re.sub("y$", "ie", kind.lower()) + "s"
        version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        group = "source.toolkit.fluxcd.io"
        spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [version]}
        crd = {"metadata": {"name": f"{plural}.{group}"}, "spec": spec}
        response = await kube.post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", json=crd)
        assert response.status_code in (201, 409), response.text


async def check_table(
    cluster: ControlPlane,
    shell: AdminShell,
    *,
    has_tenants: bool = False,
    default_account: str = "",
    listed_url: str = "",
) -> tuple[int, int]:
    """Plays the rows of the kinds that the cluster serves. Returns their number, and that of the refusals."""
    async with cluster.client() as kube:
        await install_flux_kinds(kube)
        table = Table(shell, kube)
        await table.set_up()
        found = all_rows(has_tenants=has_tenants, default_account=default_account, listed_url=listed_url)
        rows = [await table.store(row) for row in found if table.serves(row)]
        assert [problem for row in rows if (problem := await table.find_problem(row))] == []
        for row in rows:
            response = await table.send(row)
            assert response.is_success != row.is_prohibited, f"{row.title}: {response.text}"
            if row.refusal and not row.is_prohibited:
                await table.check_grant(row)
    return len(rows), sum(bool(row.refusal) for row in rows)
