"""The advice of the Component operator. `Advisor` fills it in for a Component."""

from hooks.common.advice import Remedy, Tool
from hooks.common.kube_types.tool_keys import FLUX_KEPT_MANAGER
from hooks.component.model.names import CLUSTER, CONFIRM, DELETE_POLICY, DROPPED, MOVED, ROLLBACK

_MERGE = "kubectl patch {object} --type=merge -p {patch}"
_CONFIRMATION = {CONFIRM: "{tokens}"}


def _adds_patch(name: str, when: str, action: str, destroys_data: bool = False) -> Remedy:
    """Policies are read from the manifests, so the command adds a patch to the Component. That also fits a chart."""
    command = "kubectl patch {object} --type=json -p {patch}"
    return Remedy(name, when, action, command, edits_spec=True, destroys_data=destroys_data)


# Annotations of manifests

_AS_PATCH = "To add a patch that gives {objects} the annotation {annotation}"

ANNOTATE_MANIFEST = Remedy(
    "annotate-manifest", "A manifest needs an annotation", "To {goal}, annotate {objects} with {annotation} in {place}"
)
SET_UPDATE_POLICY = _adds_patch("set-update-policy", "The same, for an update policy", _AS_PATCH)
SET_ORDER = _adds_patch("set-order", "The same, for a wave", _AS_PATCH)
KEEP_OWN_NAMESPACE = _adds_patch("keep-own-namespace", "The same, to keep the Component's Namespace", _AS_PATCH)
ADOPT = _adds_patch(
    "overwrite-object",
    "A ConfigMap or Secret exists already",
    "To overwrite the data of {objects} with the manifests, use {annotation}. To add it with a patch",
    destroys_data=True,
)
TAKE_OWNERSHIP = _adds_patch(
    "take-ownership",
    "Another object exists already",
    "To adopt {objects} and apply the manifests, use {annotation}. To add it with a patch",
)
CHANGE_WAVE = Remedy(
    "change-wave",
    "Objects are held back",
    "If an object needs one of them, annotate that {kind} with {annotation} in {place}",
)
MOVE = Remedy(
    "move-object",
    "Another Component owns an object",
    f"To move an object here, annotate it with {MOVED}=true in the manifests of {{owner}}",
)
HAND_OVER = Remedy(
    "hand-over",
    "A Component was renamed",
    "If this Component is the new name of {target}, and should take over its objects",
    f"kubectl label {{object}} {DROPPED}=true",
)

# The source and the values

KEEP_LIVE_VALUE = Remedy(
    "keep-live-value",
    "A field must not change",
    "To keep {target} as it is, give the field its live value in the source, the values or spec.postBuild.patches",
)
RENAME = Remedy("rename-object", "An object exists already", "To keep the existing object, use another name")
RESTORE_FILES = Remedy(
    "restore-files", "The source is empty", "To keep the objects, restore the files or correct spec.path"
)
MATCH_RELEASE = Remedy(
    "match-release",
    "A takeover would change objects",
    "To change nothing, correct {inputs}. `aruba-hooks plan` shows the differences",
)
IMPORT_FLUX = Remedy(
    "import-flux",
    "A takeover would lose an object or a setting of Flux",
    "To print a matching Component, and the steps of the switch",
    "aruba-hooks import --flux -n {flux_namespace} --resource {resource}",
)
INSTALL_CRD = Remedy(
    "install-crd", "A kind is unknown", "Correct apiVersion and kind, or install the CRD, which can be in the source"
)
ENABLE_KINDS = Remedy("enable-cloud-kinds", "A kind is not enabled", "Ask an administrator to enable {what}")
RESTORE_MANIFESTS = Remedy(
    "restore-manifests", "A pruning is blocked", "To cancel the pruning, put the objects back into the source"
)
NAME_PREDECESSOR = Remedy(
    "name-predecessor",
    "A new object may be a dropped one under another name",
    "If {new} is the new name of {old}, give its manifest the annotation {annotation}",
)
KEEP_RELEASE_NAME = Remedy(
    "keep-release-name",
    "A renamed Component gives its objects new names",
    "If {new} is the new name of {old}, set its spec.name to {release}, so that it takes over those objects",
)
DELETE_SUCCESSOR = Remedy(
    "delete-successor",
    "A renamed object has got an empty resource",
    "To delete that resource with its data, so that {target} is created again and takes over",
    "kubectl delete {object}",
    destroys_data=True,
)
REPEAT_RENAME = Remedy(
    "repeat-rename",
    "The same, and another object uses it",
    "If {new} is the new name of {old}, go back to the old name in the source, confirm the deletion of {new},"
    " and rename it again, with the annotation {annotation} in the same commit",
)
DELETE_PREDECESSOR = Remedy(
    "delete-predecessor",
    "A new object cannot exist beside a dropped one without data",
    "If {new} replaces {target} and cannot exist beside it, delete the old one now",
    "kubectl delete {object}",
)
KEEP_STORED_VERSION = Remedy(
    "keep-stored-version",
    "A CRD drops a stored version",
    "Keep that version in spec.versions until its objects are migrated and status.storedVersions no longer has it",
)

# The spec of the Component

SKIP_CRDS = Remedy(
    "skip-crds",
    "A chart's `crds` drop a stored version",
    "To continue like Helm, and no longer create or update any CRD of the chart",
    _MERGE,
    edits_spec=True,
)
UPDATE_CRDS = Remedy(
    "update-crds",
    "Another installer has written a chart's CRD",
    "If the chart needs newer ones, update them with that installer",
)
OVERWRITE_CRDS = Remedy(
    "overwrite-crds",
    "The same",
    "To overwrite them and discard the data in all fields that the chart's copies lack, in all objects of these kinds",
    _MERGE,
    edits_spec=True,
    destroys_data=True,
)
SKIP_HOOKS = Remedy("skip-hooks", "A hook does not succeed", "To {verb} without hooks", _MERGE, edits_spec=True)
KEEP_OBJECTS = Remedy("keep-objects", "A deletion may be meant to orphan", "To keep the objects", _MERGE)
IGNORE_TYPES = Remedy("ignore-managed-types", "A foreign object blocks a deletion", "To keep that object", _MERGE)
REMOVE_FINALIZER = Remedy(
    "abandon-objects", "A deletion cannot reach the objects", "To leave the objects behind instead", _MERGE
)

# Requests and confirmations

RETRY = Remedy(
    "retry-job",
    "A Job or hook has failed",
    "Correct the cause. To run it again without a change of the source",
    "kubectl component reconcile {name} -n {namespace}",
)
UNDO_ROLLBACK = Remedy(
    "undo-rollback",
    "After a requested rollback",
    "To apply the unchanged source again",
    "kubectl component rollback {name} -n {namespace} --undo",
)
UNDELETE = Remedy(
    "undelete-component",
    "A deletion is blocked",
    "To cancel the deletion of {target}",
    "kubectl component undelete {name} -n {namespace}",
)
CANCEL_ROLLBACK = Remedy(
    "cancel-rollback", "A revision is not stored", "To cancel the rollback", annotations={ROLLBACK: None}, once=True
)
CONFIRM_MOVE = Remedy(
    "confirm-cluster",
    "The target cluster has changed",
    "To leave the old objects behind instead",
    annotations={CLUSTER: "{server}"},
    once=True,
)
CONFIRM_TAKEOVER = Remedy(
    "confirm-takeover",
    "A takeover would change objects",
    "To apply the differences",
    annotations=_CONFIRMATION,
    once=True,
)
KEEP_NEEDED = Remedy(
    "keep-needed",
    "An object blocks a deletion",
    "To delete everything except {objects} and what {needs}",
    annotations=_CONFIRMATION,
    once=True,
)
CONFIRM_DELETION = Remedy(
    "confirm-deletion",
    "A deletion needs confirmation",
    "To delete {objects} with all data",
    annotations=_CONFIRMATION,
    once=True,
    destroys_data=True,
)
CONFIRM_NEW_VALUES = Remedy(
    "confirm-new-values",
    "Generated values would change",
    "To discard the affected passwords or keys and any data that needs them",
    annotations=_CONFIRMATION,
    once=True,
    destroys_data=True,
)
PASS_VALUES = Remedy(
    "pass-values", "Generated values would change", "To keep the values, pass them to the chart in spec.valuesFrom"
)
RESTORE_KEY = Remedy(
    "restore-random-key",
    "The random key is lost",
    "To keep the generated values, restore the Secret {secret} from a backup. If it exists, save and delete it first",
)

# Live objects

ORPHAN = Remedy(
    "orphan-object",
    "An object cannot be deleted yet",
    "To keep {target} and stop managing it",
    annotations={DELETE_POLICY: "orphan"},
    shown_for=(Tool.HAND,),  # no manifest has the object any more
)
SUSPEND_FLUX = Remedy(
    "suspend-flux",
    "Flux would delete the objects of a Component",
    "To suspend {target}, so that it is removed without them",
    f"kubectl patch {{object}} --type=merge --field-manager={FLUX_KEPT_MANAGER} -p {{patch}}",
)
ALLOW_DELETION = Remedy(
    "allow-deletion",
    "A protected object blocks a deletion",
    "To delete {target} with its data",
    annotations={"{key_name}": "{value}"},
    destroys_data=True,
    shown_for=(Tool.HAND,),
)
CREATE_NAMESPACE = Remedy(
    "create-namespace", "A Namespace is missing", "To create {target}", "kubectl create namespace {name}"
)
REPLACE_OBJECT = Remedy(
    "replace-object", "An object without data is in the way", "To replace {target}", "kubectl delete {object}"
)
REPLACE_STATEFUL_SET = Remedy(
    "replace-statefulset",
    "A field of a StatefulSet cannot change",
    "To replace the StatefulSet and keep its Pods and PersistentVolumeClaims",
    "kubectl delete {object} --cascade=orphan",
)
REPLACE_WITH_PODS = Remedy(
    "replace-statefulset-and-pods",
    "Its Pods cannot be kept",
    "To replace the StatefulSet, stop all its Pods at once, and keep its PersistentVolumeClaims",
    "kubectl delete {object} --cascade=orphan && kubectl delete pod {pods} -n {namespace} --ignore-not-found",
)
EXPAND_AND_REPLACE = Remedy(
    "expand-and-replace",
    "Its volumes grow too",
    "To expand the PersistentVolumeClaims, replace the StatefulSet, and {effect}",
    "kubectl patch pvc {claims} -n {namespace} --type=merge -p {patch} && {replacement}",
)
DELETE_OBJECT = Remedy(
    "delete-object",
    "An object that may hold data is in the way",
    "To delete {target} with its data",
    "kubectl delete {object}",
    destroys_data=True,
)
SCALE_DOWN = Remedy(
    "scale-down",
    "A StatefulSet keeps its replicas",
    "To delete the other replicas of {target} with their data",
    _MERGE,
    destroys_data=True,
)
MINIFY_KUBECONFIG = Remedy(
    "minify-kubeconfig",
    "A kubeconfig is too large",
    "To get a smaller one for that Secret",
    "kubectl config view --minify --flatten",
    first="switch kubectl to that cluster",
)
ALLOW_NAMESPACE = Remedy(
    "allow-namespace",
    "A restricted operator may not act in the Component's Namespace",
    "To allow Components in this Namespace as a cluster administrator",
    "aruba-hooks install --operator component --restrict-to {namespace}",
)
SHARE_SOURCE = Remedy(
    "share-source",
    "A Flux source in another Namespace has not allowed this one",
    "Ask its owner to add {namespace} to its annotation {key}",
)

MANIFEST_EDITS = (
    *(ANNOTATE_MANIFEST, SET_UPDATE_POLICY, SET_ORDER, ADOPT, TAKE_OWNERSHIP, KEEP_OWN_NAMESPACE, CHANGE_WAVE),
    *(KEEP_LIVE_VALUE, RENAME, KEEP_STORED_VERSION, SKIP_CRDS, NAME_PREDECESSOR, KEEP_RELEASE_NAME, REPEAT_RENAME),
)
"""The advice that a rollback omits: a stored revision cannot be edited, and a patch would end the rollback instead."""
