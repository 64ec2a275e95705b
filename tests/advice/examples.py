"""The example values with which docs/reference/advice.md shows each remedy. They follow those of the real callers."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

from hooks.aruba.model import annotations as keys
from hooks.aruba.model.remedies import NEW_EMPTY_RESOURCE
from hooks.common.advice import Advice, Applier, ObjectName, Remedy, Subject, Tool
from hooks.component.model import names
from hooks.component.model.advisor import Advisor
from hooks.component.model.remedies import SET_ORDER
from hooks.component.model.status import Key

VOLUME = ObjectName("BlockStorage", "shop", "data", "arubacloud.com")
NEW_VOLUME = VOLUME._replace(name="files")
SERVER = VOLUME._replace(kind="CloudServer", name="web")
SCHEDULE = VOLUME._replace(kind="BackupSchedule", name="nightly")
COMPONENT = ObjectName("Component", "shop", "web", names.GROUP)
OLD_COMPONENT = COMPONENT._replace(name="frontend")
NAMESPACE = ObjectName("Namespace", "", "shop")
SECRET = ObjectName("Secret", "shop", "db-password")
CONFIG_MAP = ObjectName("ConfigMap", "shop", "settings")
SERVICE = ObjectName("Service", "shop", "web")
PVC = ObjectName("PersistentVolumeClaim", "shop", "uploads")
POD = ObjectName("Pod", "shop", "db-0")
DEPLOYMENT = ObjectName("Deployment", "shop", "web", "apps")
STATEFUL_SET = ObjectName("StatefulSet", "shop", "db", "apps")
JOB = ObjectName("Job", "shop", "migrate", "batch")
GIT_REPOSITORY = ObjectName("GitRepository", "shop", "web", "source.toolkit.fluxcd.io")
METACONTROLLER = ObjectName("StatefulSet", "metacontroller", "metacontroller", "apps")

RESOURCE_ID = "66a10244f62b99c686572a9f"
DEFAULT_VALUES: dict[str, Any] = {
    "id": RESOURCE_ID,
    "plugin": "component",
    "operator": "component",
    "flux_namespace": "flux-system",
    "flags": (),
    "source": "",  # a step that is needed only if a tool applies the object
}
"""The values of the placeholders that mean the same in all remedies."""


class Example(NamedTuple):
    """The object that a piece of advice is about, and the values that are specific to its remedy."""

    about: ObjectName | None
    values: dict[str, Any]


def _example(about: ObjectName | None = None, /, **values: Any) -> Example:
    return Example(about, values)


def _json(patch: object) -> str:
    return json.dumps(patch, separators=(",", ":"))


def _annotation_patch(about: ObjectName, annotation: str, value: str) -> Example:
    """Returns the example of a remedy that annotates a manifest, with the patch that the operator builds."""
    advisor = Advisor({"metadata": {"namespace": COMPONENT.namespace, "name": COMPONENT.name}})
    key = Key(about.group, about.kind, about.namespace, about.name)
    (advice,) = advisor.annotate_manifests(SET_ORDER, [key], annotation, value).advice
    return _example(COMPONENT, objects=about, annotation=f"{annotation}={value}", patch=advice.command[-1])


_ADOPT = "If the resource is meant for this object"
_REMOVE = "To remove this object"
_RESTORE = "To restore it"
_UPGRADE = "To upgrade it"
_RENAME = {"new": NEW_VOLUME, "old": VOLUME, "annotation": f"{keys.MOVED_FROM}={VOLUME.name}"}
_FINALIZER_PATH = "/metadata/finalizers/0"

EXAMPLES = {
    "delete-copies": _example(
        VOLUME,
        copies="the copies",
        arguments=("backup.arubacloud.com", "nightly-1", "nightly-2", "-n", "shop", "--wait=false"),
    ),
    # The Aruba Cloud operator
    "manual-step": _example(step="Correct the name"),
    "delete-on-purpose": _example(VOLUME, consequence=""),
    "resume-deletion": _example(VOLUME, key=keys.SUSPEND, value="false"),
    "remove-object": _example(VOLUME, purpose=_REMOVE),
    "remove-manifest": _example(VOLUME, purpose=_REMOVE),
    "adopt": _example(VOLUME, purpose=_ADOPT),
    "adopt-as-own": _example(VOLUME._replace(kind="SecurityRule", name="https"), purpose=_ADOPT),
    "restore-namespace": _example(NAMESPACE),
    "grant-restore": _example(NAMESPACE, key="arubacloud.com/allow-adoption-in", value=RESOURCE_ID),
    "new-resource": _example(VOLUME, purpose=NEW_EMPTY_RESOURCE, new_name="data-3f9c1"),
    "take-over": _example(NEW_VOLUME, old=VOLUME, old_name=VOLUME.name),
    "allow-move": _example(VOLUME, new="blog/data"),
    "repeat-move": _example(VOLUME, new=NEW_VOLUME, new_object=Subject(NEW_VOLUME).arguments),
    "send-again": _example(VOLUME, value="1"),
    "allow-replacement": _example(SERVER),
    "unprotect": _example(SERVER),
    "allow-flavor": _example(SERVER, value="CSO4A9"),
    "rename-server": _example(SERVER, new_name="web-3f9c1"),
    "forget-replaced": _example(SERVER, value=f"{RESOURCE_ID} 3f9c1b52-7d04-4e8a-9a61-0c5d2e7b41aa"),
    "allow-restore": _example(VOLUME, caveat="", value="restore-data"),
    "download-backup": _example(VOLUME._replace(kind="DBaaSBackup", name="year-end")),
    "run-now": _example(SCHEDULE, value="5d41402a"),
    "recover-copies": _example(SCHEDULE),
    "import-copies": _example(SCHEDULE, project=RESOURCE_ID, resources=("--resource=67b20355a73c00d797683b10",)),
    "continue-schedule": _example(SCHEDULE, old="daily"),
    "correct-tenant": _example(),
    "grant": _example(NAMESPACE, key="arubacloud.com/tenants", value="ARU-000001"),
    "grant-references": _example(other="network", own="shop", key=keys.REFERENCE_GRANTS),
    "grant-object": _example(other="Database databases/orders", own="shop", key=keys.REFERENCE_GRANTS),
    "bind-secrets-role": _example(VOLUME, account="aruba-system:aruba-cloud-operator-hooks"),
    "retype-secret": _example(SECRET, patch=_json({"type": "arubacloud.com/password"})),
    "confirm-secret": _example(SECRET, value="5d41402a"),
    # The Component operator
    "annotate-manifest": _example(
        goal="run it again after each change",
        objects=JOB,
        annotation=f"{names.UPDATE_POLICY}=recreate",
        place="the source",
    ),
    "set-update-policy": _annotation_patch(JOB, names.UPDATE_POLICY, "recreate"),
    "set-order": _annotation_patch(JOB, names.APPLY_ORDER, "1"),
    "keep-own-namespace": _annotation_patch(NAMESPACE, names.DELETE_POLICY, "orphan"),
    "overwrite-object": _annotation_patch(CONFIG_MAP, names.ADOPTION_POLICY, "if-unowned"),
    "take-ownership": _annotation_patch(SERVICE, names.ADOPTION_POLICY, "if-unowned"),
    "change-wave": _example(which="the unready object", annotation=f"{names.APPLY_ORDER}=1", place="the source"),
    "move-object": _example(owner=OLD_COMPONENT),
    "hand-over": _example(OLD_COMPONENT),
    "keep-live-value": _example(STATEFUL_SET),
    "match-release": _example(inputs="the source, the values or spec.postBuild"),
    "import-flux": _example(resource="kustomization/web"),
    "enable-cloud-kinds": _example(
        what="the group databases of the Aruba Cloud operator (chart value enableGroups.databases=true)"
    ),
    "name-predecessor": _example(**_RENAME),
    "keep-release-name": _example(new=COMPONENT, old=OLD_COMPONENT, release=OLD_COMPONENT.name),
    "delete-successor": _example(NEW_VOLUME),
    "repeat-rename": _example(**_RENAME),
    "delete-predecessor": _example(SERVICE, new=SERVICE._replace(name="frontend")),
    "skip-crds": _example(COMPONENT, patch=_json({"spec": {"skipCrds": True}})),
    "overwrite-crds": _example(COMPONENT, patch=_json({"spec": {"adoptionPolicy": "Always"}})),
    "use-health-checks": _example(COMPONENT, patch=_json({"spec": {"bundledHealthChecks": True}})),
    "use-argo-order": _example(COMPONENT, patch=_json({"spec": {"argoOrder": True}})),
    "stop-waiting": _example(
        COMPONENT, goal="apply the objects that are held back", patch=_json({"spec": {"wait": False}})
    ),
    "skip-hooks": _example(COMPONENT, verb="delete the Component", patch=_json({"spec": {"skipHooks": True}})),
    "keep-objects": _example(COMPONENT, patch=_json({"spec": {"deletePolicy": "Orphan"}})),
    "ignore-managed-types": _example(COMPONENT, patch=_json({"spec": {"additionalManagedTypes": None}})),
    "abandon-objects": _example(COMPONENT, patch=_json({"metadata": {"finalizers": None}})),
    "confirm-cluster": _example(COMPONENT, server="https://new-cluster.example.com:6443"),
    "confirm-takeover": _example(COMPONENT, tokens="takeover:5d41402abc4b"),
    "keep-needed": _example(COMPONENT, objects=VOLUME, needs="it needs", tokens="keep:5d41402abc4b"),
    "confirm-deletion": _example(COMPONENT, objects=PVC, tokens="PersistentVolumeClaim/shop/uploads@2e7b41aa"),
    "confirm-new-values": _example(COMPONENT, tokens="new-passwords:5d41402abc4b"),
    "restore-random-key": _example(secret="component-system/component-operator-random"),
    "orphan-object": _example(PVC),
    "override-member": _example(kind="CloudServer", request="create"),
    "declare-state": _example(kind="ElasticIP"),
    "ignore-property": _example(kind="BlockStorage", path="image"),
    "keep-data": _example(
        COMPONENT, objects=PVC, pronoun="it", tokens="keep:PersistentVolumeClaim/shop/uploads@2e7b41aa"
    ),
    "suspend-flux": _example(
        ObjectName("Kustomization", "flux-system", "web", "kustomize.toolkit.fluxcd.io"),
        patch=_json({"spec": {"suspend": True}}),
    ),
    "allow-deletion": _example(VOLUME, key_name=keys.PROTECTION, value="false"),
    "create-namespace": _example(NAMESPACE),
    "replace-object": _example(DEPLOYMENT),
    "replace-statefulset": _example(STATEFUL_SET),
    "replace-statefulset-and-pods": _example(STATEFUL_SET, pods=("db-0", "db-1")),
    "expand-and-replace": _example(
        STATEFUL_SET,
        effect="keep its Pods",
        claims=("data-db-0", "data-db-1"),
        patch=_json({"spec": {"resources": {"requests": {"storage": "20Gi"}}}}),
        replacement=("kubectl", "delete", *Subject(STATEFUL_SET).arguments, "--cascade=orphan"),
    ),
    "delete-object": _example(PVC),
    "scale-down": _example(STATEFUL_SET, patch=_json({"spec": {"replicas": 1}})),
    "share-source": _example(COMPONENT, key=names.SOURCE_USERS),
    # The commands
    "log-in-to-registry": _example(host="registry.example.com"),
    "log-in-to-repository": _example(name="example", url="https://charts.example.com", user="alice"),
    "name-user-of-repository": _example(url="https://charts.example.com"),
    "pull-chart": _example(chart=("oci://registry.example.com/charts/web", "--version", "1.4.0")),
    "delete-duplicate-controller": _example(name="second-vpc-controller"),
    "add-quota": _example(resource=f"count/components.{names.GROUP}"),
    "restrict-components": _example(namespaces="shop", flags=("--restrict-to", "shop")),
    "admit-operator-to-flux": _example(namespace="component-system"),
    "bind-cloud-role": _example(target="shop", namespace="shop", account="deployer", role="aruba-cloud-operator-edit"),
    "mark-rename": _example(value=f": {VOLUME.name}"),
    "guard-before-move": _example(giver="shop/web"),
    "clean-up-probe": _example(journal="probe-journal.json"),
    "stop-controllers": _example(names=("vpcs.arubacloud.com",)),
    "delete-source": _example(GIT_REPOSITORY),
    "start-proxy": _example(flags=("--context", "production")),
    "reconcile": _example(COMPONENT, verb="retry"),
    "resume": _example(COMPONENT, purpose="To continue"),
    "resume-applied": _example(COMPONENT, purpose="To continue", field="spec.suspend"),
    "suspend-rest": _example(
        which="these cloud objects in Namespace shop", plugin="aruba", objects=("vpc/main",), namespace="shop"
    ),
    "resume-source": _example(GIT_REPOSITORY),
    "install": _example(operators="it", flags=("--operator", "component")),
    "run-install": _example(purpose=_RESTORE),
    "run-helm": _example(
        purpose=_RESTORE, release="component-operator", chart="helm/component-operator", namespace="component-system"
    ),
    "force-helm-release": _example(
        purpose=_RESTORE, name="component-operator", namespace="flux-system", time="20260115T093000.000000"
    ),
    "change-values": _example(
        purpose=_UPGRADE,
        values="metacontroller.image.tag=v4.17.2",
        chart="component-operator",
        manifests="spec.values of the HelmRelease flux-system/component-operator",
    ),
    "edit-manifests": _example(
        purpose=_UPGRADE,
        edit=f"give the image of {METACONTROLLER} the tag v4.17.2",
        manifests="your kustomization or manifests, and apply them again",
    ),
    "apply-again": _example(purpose=_RESTORE, manifests="your kustomization or manifests"),
    "apply-crds": _example(purpose="To install the CRDs of this version"),
    "apply-metacontroller-crds": _example(version="4.17.2"),
    "scale": _example(
        ObjectName("Deployment", "aruba-system", "aruba-controller-manager", "apps"),
        purpose="To stop the Go operator",
        replicas=0,
    ),
    "restart": _example(METACONTROLLER),
    "read-workload-log": _example(METACONTROLLER, flags=("--tail=50",)),
    "describe-pods": _example(METACONTROLLER, selector="app.kubernetes.io/name=metacontroller"),
    "remove-finalizers": _example(first="uninstall it (docs/operate/uninstall.md)", uninstall=()),
    "keep-operator": _example(release="component-operator", revision=3, namespace="component-system"),
    "adopt-again": _example(VOLUME),
    "roll-back": _example(COMPONENT, revision=4),
    "name-revision": _example(COMPONENT, in_use=4, revision=3),
    "drop-dependency": _example(COMPONENT, dependency="database"),
    "describe-object": _example(POD),
    "resume-rollout": _example(DEPLOYMENT),
    "replace-pod": _example(POD),
    "drop-foreign-finalizer": _example(
        SERVICE,
        patch=_json(
            [
                {"op": "test", "path": _FINALIZER_PATH, "value": "example.com/cleanup"},
                {"op": "remove", "path": _FINALIZER_PATH},
            ]
        ),
    ),
    "release-volume": _example(JOB),
}
"""By the name of the remedy. A remedy that is not listed needs only a default subject and the default values."""


def example_advice(remedy: Remedy, default_subject: ObjectName) -> Advice:
    """Returns the advice as the product gives it. A placeholder without an example value is an error."""
    example = EXAMPLES.get(remedy.name, _example())
    applier = Applier() if Tool.HAND in remedy.shown_for else Applier(Tool.FLUX, "flux-system/apps")
    to_remove = {key: "" for key, value in remedy.annotations.items() if value is None}
    subject = Subject(example.about or default_subject, applier, to_remove)
    try:
        return remedy.advise(subject, **DEFAULT_VALUES | example.values)
    except KeyError as error:
        raise LookupError(f"add a value for {error} of the remedy {remedy.name} to EXAMPLES") from error
