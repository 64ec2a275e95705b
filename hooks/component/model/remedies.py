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
    "annotate-manifest",
    "One of a Component's manifests needs an annotation, for example to set a policy.",
    "To {goal}, annotate {objects} with {annotation} in {place}",
)
SET_UPDATE_POLICY = _adds_patch(
    "set-update-policy",
    "An object cannot be updated with its present update policy. The command sets another policy without a change of "
    "the source.",
    _AS_PATCH,
)
SET_ORDER = _adds_patch(
    "set-order",
    "An object must be applied or deleted in another wave (a group of objects that are handled together). The "
    "command sets the wave without a change of the source.",
    _AS_PATCH,
)
KEEP_OWN_NAMESPACE = _adds_patch(
    "keep-own-namespace",
    "The manifests no longer contain the Namespace that the Component itself is in. Pruning that Namespace would "
    "delete the Component. Put the manifest back and run this command. You can then remove the manifest safely.",
    _AS_PATCH,
)
ADOPT = _adds_patch(
    "overwrite-object",
    "The manifests contain a ConfigMap or Secret that already exists.",
    "To overwrite the data of {objects} with the manifests, use {annotation}. To add it with a patch",
    destroys_data=True,
)
TAKE_OWNERSHIP = _adds_patch(
    "take-ownership",
    "The manifests contain an object that already exists, and that is not a ConfigMap or Secret.",
    "To adopt {objects} and apply the manifests, use {annotation}. To add it with a patch",
)
CHANGE_WAVE = Remedy(
    "change-wave",
    "The operator holds some objects back until the objects that it has applied are ready. If an unready object needs "
    "an object that is held back, the wait never ends. The advice moves the unready object to a later wave, or a "
    "needed Helm hook to an earlier wave.",
    "If an unready object needs an object that is held back, annotate {which} with {annotation} in {place}",
)
ARGO_ORDER_PATCH = {"spec": {"argoOrder": True}}
USE_ARGO_ORDER = Remedy(
    "use-argo-order",
    "The manifests have hooks or sync waves of Argo CD, but the Component would apply these objects with all others.",
    "To follow Argo CD's hooks and sync waves, with spec.argoOrder",
    _MERGE,
    edits_spec=True,
)
STOP_WAITING = Remedy(
    "stop-waiting",
    "An object or a dependency has not been ready for a long time, and holds back later changes. With `spec.wait: "
    "false`, the operator applies them anyway. Remove the field after the incident, because it also ends the wait that "
    "keeps a renamed workload serving.",
    "To {goal} now, with spec.wait set to false",
    _MERGE,
    edits_spec=True,
)
MOVE = Remedy(
    "move-object",
    "The manifests contain an object that belongs to another Component.",
    f"To move an object here, annotate it with {MOVED}=true in the manifests of {{owner}}",
)
HAND_OVER = Remedy(
    "hand-over",
    "A Component may have been renamed, and its objects still belong to the Component with the old name.",
    "If this Component is the new name of {target}, and should take over its objects",
    f"kubectl label {{object}} {DROPPED}=true",
)

# The source and the values

KEEP_LIVE_VALUE = Remedy(
    "keep-live-value",
    "The manifests change a field that cannot be changed, or whose change would delete data.",
    "To keep {target} as it is, give the field its live value in the source, the values or spec.postBuild.patches",
)
RENAME = Remedy(
    "rename-object",
    "The manifests contain an object whose name is already in use.",
    "To keep the existing object, use another name",
)
RESTORE_FILES = Remedy(
    "restore-files",
    "The source has no manifests any more, so the operator would delete all objects of the Component.",
    "To keep the objects, restore the files or correct spec.path",
)
RESTORE_CLAIM = Remedy(
    "restore-claim",
    "The source no longer has a PersistentVolumeClaim, but a workload still uses it.",
    "To keep its data, restore its manifest in the source",
)
REPAIR_ROOT = Remedy(
    "repair-root",
    "A Component that applies its own manifest cannot render its source, so no commit can change its spec.",
    "If its own spec is the cause, correct that manifest in the source, and also apply it by hand",
)
MATCH_RELEASE = Remedy(
    "match-release",
    "A Component is about to take over from another tool, but its manifests differ from the installed objects.",
    "To change nothing, correct {inputs}. `aruba-hooks plan` shows the differences",
)
IMPORT_FLUX = Remedy(
    "import-flux",
    "A Component is about to take over from Flux, but lacks an object or a setting that Flux applies.",
    "To print a matching Component, and the steps of the switch",
    "aruba-hooks import --flux -n {flux_namespace} --resource {resource}",
)
INSTALL_CRD = Remedy(
    "install-crd",
    "The manifests contain a kind that the cluster does not know.",
    "Correct apiVersion and kind, or install the CRD, which can be in the source",
)
ENABLE_KINDS = Remedy(
    "enable-cloud-kinds",
    "The manifests contain a cloud kind that is not enabled in this installation.",
    "Ask an administrator to enable {what}",
)
RESTORE_MANIFESTS = Remedy(
    "restore-manifests",
    "You have removed objects from the source, and their deletion is blocked.",
    "To cancel the pruning, put the objects back into the source",
)
NAME_PREDECESSOR = Remedy(
    "name-predecessor",
    "One object was removed from the manifests and a similar object was added, which looks like a rename.",
    "If {new} is the new name of {old}, give its manifest the annotation {annotation}",
)
KEEP_RELEASE_NAME = Remedy(
    "keep-release-name",
    "A Component may have been renamed. Its objects would get new names, because their names contain the release name.",
    "If {new} is the new name of {old}, set its spec.name to {release}, so that it takes over those objects",
)
DELETE_SUCCESSOR = Remedy(
    "delete-successor",
    "A renamed object has created a new, empty cloud resource instead of taking over the old resource.",
    "To delete that resource with its data, so that {target} is created again and takes over",
    "kubectl delete {object}",
    destroys_data=True,
)
REPEAT_RENAME = Remedy(
    "repeat-rename",
    "A renamed object has created a new, empty cloud resource, and another object already uses the renamed object.",
    "If {new} is meant to replace {old}, keep it. If you only meant to rename {old}, restore the old name in the"
    " source, and confirm the deletion of {new}, which loses what was written to it. Then rename {old} again, with the"
    " annotation {annotation} in the same commit",
)
DELETE_PREDECESSOR = Remedy(
    "delete-predecessor",
    "A new object may be unable to exist beside an old object that was removed from the manifests. The old object "
    "holds no data.",
    "If {new} replaces {target} and cannot exist beside it, the old object must be deleted first. To delete it now",
    "kubectl delete {object}",
)
KEEP_STORED_VERSION = Remedy(
    "keep-stored-version",
    "The new manifest of a CRD lacks an API version in which existing objects may be stored.",
    "Keep that version in spec.versions until its objects are migrated and status.storedVersions no longer has it",
)

# The spec of the Component

SKIP_CRDS = Remedy(
    "skip-crds",
    "A CRD in a chart's `crds` folder lacks an API version in which existing objects may be stored.",
    "To continue like Helm, and no longer create or update any CRD of the chart",
    _MERGE,
    edits_spec=True,
)
UPDATE_CRDS = Remedy(
    "update-crds",
    "Another installer has written CRDs that differ from the chart's copies. The operator leaves these CRDs unchanged.",
    "If the chart needs newer ones, update them with that installer",
)
OVERWRITE_CRDS = Remedy(
    "overwrite-crds",
    "Another installer has written CRDs that differ from the chart's copies, and you want the chart's copies instead.",
    "To overwrite them and discard the data in all fields that the chart's copies lack, in all objects of these kinds",
    _MERGE,
    edits_spec=True,
    destroys_data=True,
)
SKIP_HOOKS = Remedy(
    "skip-hooks",
    "A deletion or a rollback cannot finish, because a Helm hook does not succeed.",
    "To {verb} without hooks",
    _MERGE,
    edits_spec=True,
)
KEEP_OBJECTS = Remedy(
    "keep-objects",
    "You have deleted a Component with data, and its deletion waits for your confirmation.",
    "To keep the objects",
    _MERGE,
)
IGNORE_TYPES = Remedy(
    "ignore-managed-types",
    "The deletion of a Component is blocked by an object that the Component does not own, but that "
    "`spec.additionalManagedTypes` selects.",
    "To keep that object",
    _MERGE,
)
RESTORE_PERMISSIONS = Remedy(
    "restore-permissions",
    "You have deleted a Component, but the permissions to read or delete its objects are gone, for example because the "
    "RoleBinding of its ServiceAccount was deleted first.",
    "To finish the deletion, restore the RoleBinding or the role that gave this permission",
)
REMOVE_FINALIZER = Remedy(
    "abandon-objects",
    "You have deleted a Component, but the operator cannot reach its objects, for example because their cluster no "
    "longer exists. The command removes only the operator's finalizers.",
    "To leave the objects behind and finish the deletion",
    _MERGE,
)

# Requests and confirmations

RETRY = Remedy(
    "retry-job",
    "A Job or a Helm hook has failed.",
    "Correct the cause. To run it again without a change of the source",
    "kubectl component reconcile {name} -n {namespace}",
)
RETRY_UPGRADE = Remedy(
    "retry-upgrade",
    "An upgrade was rolled back automatically, and the cause was not in the source.",
    "To try the same version again, if the cause was elsewhere",
    "kubectl component reconcile {name} -n {namespace}",
)
RESTORE_EDITED = Remedy(
    "restore-edited",
    "An upgrade or a rollback has not written an object that somebody has edited, because its manifest is unchanged.",
    "To undo the edits",
    "kubectl component reconcile {name} -n {namespace}",
)
UNDO_ROLLBACK = Remedy(
    "undo-rollback",
    "You have rolled a Component back with the command `rollback`, so the operator does not apply the current source.",
    "To apply the unchanged source again",
    "kubectl component rollback {name} -n {namespace} --undo",
)
UNDELETE = Remedy(
    "undelete-component",
    "You have deleted a Component, and the deletion is blocked or has not finished yet.",
    "To cancel the deletion of {target}",
    "kubectl component undelete {name} -n {namespace}",
)
CANCEL_ROLLBACK = Remedy(
    "cancel-rollback",
    "You have requested a rollback to a revision that the Component has not stored.",
    "To cancel the rollback",
    annotations={ROLLBACK: None},
    once=True,
)
APPROVE_RELEASE = Remedy(
    "approve-release",
    "A release, or a loosening of `spec.release`, waits for an approval. The command shows its plan first.",
    "To review and approve it",
    "kubectl component confirm {name} -n {namespace}",
)
PASS_WINDOW = Remedy(
    "pass-window",
    "A release waits for its window, and cannot wait that long.",
    "To release it at once in an emergency",
    "kubectl component confirm {name} -n {namespace} --now",
)
PASS_OTHER_RELEASE = Remedy(
    "pass-other-release",
    "A release waits for that of a parent or a dependency, and cannot wait that long. The other one goes on waiting.",
    "To apply this change first, if it does not need that release",
    "kubectl component confirm {name} -n {namespace} --now",
)
CONFIRM_MOVE = Remedy(
    "confirm-cluster",
    "A Component now targets another cluster, but its objects are still in the previous cluster.",
    "To switch to the new cluster and leave the old objects behind",
    annotations={CLUSTER: "{server}"},
    once=True,
)
CONFIRM_TAKEOVER = Remedy(
    "confirm-takeover",
    "A Component is about to take over from another tool, and would change the installed objects.",
    "To apply the differences",
    annotations=_CONFIRMATION,
    once=True,
)
KEEP_DECRYPTING = Remedy(
    "keep-decrypting",
    "A file is no longer decrypted, so its ciphertext would replace plain text in a running object.",
    "To keep the plain text, undo the change. A file is decrypted only with spec.decryption, without the annotation "
    "kustomize.toolkit.fluxcd.io/decrypt, and with Flux's syntax only for a Secret",
)
CONFIRM_DECRYPTION = Remedy(
    "confirm-decryption",
    "Ciphertext would replace plain text in a running object.",
    "To write the ciphertext, if your application decrypts it itself",
    annotations=_CONFIRMATION,
    once=True,
)
KEEP_NEEDED = Remedy(
    "keep-needed",
    "A deletion is blocked by an object that cannot be deleted, for example because it is protected.",
    "To delete everything except {objects} and what {needs}",
    annotations=_CONFIRMATION,
    once=True,
)
KEEP_DATA = Remedy(
    "keep-data",
    "The deletion of data waits for your confirmation. Secrets that were removed from the manifests at the same time "
    "are kept too, because they may have the passwords for that data.",
    "To keep {objects} and stop managing {pronoun}",
    annotations=_CONFIRMATION,
    once=True,
)
CONFIRM_DELETION = Remedy(
    "confirm-deletion",
    "The operator waits for your confirmation before it deletes objects that may hold data.",
    "To delete {objects} with all data",
    annotations=_CONFIRMATION,
    once=True,
    destroys_data=True,
)
CONFIRM_NEW_VALUES = Remedy(
    "confirm-new-values",
    "Passwords or keys that a chart generates would get new values, and you accept that.",
    "To discard the affected passwords or keys and any data that needs them",
    annotations=_CONFIRMATION,
    once=True,
    destroys_data=True,
)
PASS_VALUES = Remedy(
    "pass-values",
    "Passwords or keys that a chart generates would get new values, and you want to keep the present values.",
    "To keep the values, pass them to the chart in spec.valuesFrom",
)
RESTORE_KEY = Remedy(
    "restore-random-key",
    "The operator derives generated passwords from a random key in a Secret, and that key is lost.",
    "To keep the generated values, restore the Secret {secret} from a backup. If it exists, save and delete it first",
)

# Live objects

ORPHAN = Remedy(
    "orphan-object",
    "The operator should delete an object of a Component, but the deletion is blocked or would destroy data.",
    "To keep {target} and stop managing it",
    annotations={DELETE_POLICY: "orphan"},
    shown_for=(Tool.HAND,),  # no manifest has the object any more
)
SUSPEND_FLUX = Remedy(
    "suspend-flux",
    "The operator should delete a Kustomization or HelmRelease of Flux, but Flux would then delete objects that "
    "belong to a Component.",
    "To suspend {target}, so that its deletion leaves those objects in place",
    f"kubectl patch {{object}} --type=merge --field-manager={FLUX_KEPT_MANAGER} -p {{patch}}",
)
ALLOW_DELETION = Remedy(
    "allow-deletion",
    "A deletion is blocked because one of the affected objects is protected.",
    "To delete {target} with its data",
    annotations={"{key_name}": "{value}"},
    destroys_data=True,
    shown_for=(Tool.HAND,),
)
CREATE_NAMESPACE = Remedy(
    "create-namespace",
    "An object cannot be created, because its Namespace does not exist.",
    "To create {target}",
    "kubectl create namespace {name}",
)
REPLACE_OBJECT = Remedy(
    "replace-object",
    "An existing object must be deleted before the manifests can be applied. The object holds no data.",
    "To replace {target}, which is unavailable meanwhile",
    "kubectl delete {object}",
)
REPLACE_STATEFUL_SET = Remedy(
    "replace-statefulset",
    "The manifests change an immutable field of a StatefulSet.",
    "To replace the StatefulSet and keep its Pods and PersistentVolumeClaims",
    "kubectl delete {object} --cascade=orphan",
)
REPLACE_WITH_PODS = Remedy(
    "replace-statefulset-and-pods",
    "The manifests change an immutable field of a StatefulSet, and the new StatefulSet cannot use the existing Pods.",
    "To replace the StatefulSet, stop all its Pods at once, and keep its PersistentVolumeClaims",
    "kubectl delete {object} --cascade=orphan && kubectl delete pod {pods} -n {namespace} --ignore-not-found",
)
EXPAND_AND_REPLACE = Remedy(
    "expand-and-replace",
    "The manifests change an immutable field of a StatefulSet, and also make its volumes larger.",
    "To expand the PersistentVolumeClaims, replace the StatefulSet, and {effect}",
    "kubectl patch pvc {claims} -n {namespace} --type=merge -p {patch} && {replacement}",
)
DELETE_OBJECT = Remedy(
    "delete-object",
    "An existing object must be deleted before the operator can continue. The object may hold data.",
    "To delete {target} with its data",
    "kubectl delete {object}",
    destroys_data=True,
)
SCALE_DOWN = Remedy(
    "scale-down",
    "The manifests reduce the replicas of a StatefulSet. The operator has not scaled it down, because Kubernetes "
    "would delete PersistentVolumeClaims.",
    "To delete the data of the removed replicas and scale {target} down",
    _MERGE,
    destroys_data=True,
)
MINIFY_KUBECONFIG = Remedy(
    "minify-kubeconfig",
    "The kubeconfig in the Secret that `spec.kubeConfig` names is too large.",
    "To get a smaller one for that Secret",
    "kubectl config view --minify --flatten",
    first="switch kubectl to that cluster",
)
GRANT_CLOUD_ROLE = Remedy(
    "grant-cloud-role",
    "A Component has cloud objects, and its ServiceAccount has no role that includes them.",
    "To let it create resources that the cloud account pays for",
    "kubectl create rolebinding cloud-by-{name} -n {namespace} --clusterrole=aruba-cloud-operator-edit "
    "--serviceaccount={account}",
)
ALLOW_NAMESPACE = Remedy(
    "allow-namespace",
    "The operator is restricted to certain Namespaces, and the Component is in another Namespace.",
    "To allow Components in this Namespace as a cluster administrator",
    "aruba-hooks install --operator component --restrict-to {namespace}",
)

MANIFEST_EDITS = (
    *(ANNOTATE_MANIFEST, SET_UPDATE_POLICY, SET_ORDER, ADOPT, TAKE_OWNERSHIP, KEEP_OWN_NAMESPACE, CHANGE_WAVE),
    *(KEEP_LIVE_VALUE, RENAME, KEEP_STORED_VERSION, SKIP_CRDS, NAME_PREDECESSOR, KEEP_RELEASE_NAME, REPEAT_RENAME),
    RESTORE_CLAIM,
)
"""The advice that a rollback omits: a stored revision cannot be edited, and a patch would end the rollback instead."""
