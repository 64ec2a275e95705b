"""The advice of the Aruba operator that names a command, an annotation or a policy (docs/reference/advice.md)."""

from hooks.aruba.model import annotations as keys
from hooks.aruba.model.installation import THIS
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.common.advice import Advice, Remedy, Subject, Tool

_TOOLS = (Tool.HELM, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD)
CONFIRMED = "confirmed"
"""The annotation of a Secret whose new value lets an adopted resource take the Secret's value."""
NEW_EMPTY_RESOURCE = "To create a new, empty resource"
"""The purpose of `NEW_RESOURCE` if the user may expect existing data."""

MANUAL_STEP = Remedy(
    "manual-step", "One of several options needs no particular command, such as correcting a name", "{step}"
)

# Deletion

KEEP_RESOURCE = Remedy(
    "keep-resource",
    "A deletion is blocked, or the cloud is unreachable",
    "To remove {target} and keep its resource",
    annotations={keys.DELETE_POLICY: "orphan"},
)
KEEP_WHEN_DELETED = Remedy(
    "keep-when-deleted",
    "An object may have to be deleted, but not its resource",
    "To keep the resource when {target} is deleted",
    annotations={keys.DELETE_POLICY: "orphan"},
)
DELETE_ON_PURPOSE = Remedy(
    "delete-on-purpose",
    "A deletion may be a mistake, or may destroy more than its resource",
    "To delete {target} and any data in it on purpose{consequence}",
    annotations={keys.ALLOW_DELETE: "{name}"},
    once=True,
    destroys_data=True,
)
DELETE_PROTECTED = Remedy(
    "delete-protected",
    "Protection blocks a deletion",
    "To delete {target} and any data in it",
    annotations={keys.PROTECTION: "false"},
    destroys_data=True,
)
DELETE_KEPT = Remedy(
    "delete-kept",
    "A deletion would destroy something that is adopted, orphaned or has no object",
    "To delete {target} with all data in it",
    annotations={keys.DELETE_POLICY: "delete"},
    destroys_data=True,
)
DELETE_AMBIGUOUS = Remedy(
    "delete-ambiguous",
    "Nothing proves that a resource belongs to the deleted object",
    "To delete {id} and any data in it, if it belongs to this object",
    annotations={keys.RESOURCE_ID: "{id}", keys.DELETE_POLICY: "delete"},
    destroys_data=True,
)
RESUME_DELETION = Remedy(
    "resume-deletion",
    "A suspended or observed object blocks a deletion",
    "To delete {target} and any data in it",
    annotations={"{key}": "{value}"},
    once=True,
    destroys_data=True,
)
UNDELETE = Remedy(
    "undelete",
    "A deletion has not reached the cloud",
    "To cancel the deletion of {target}",
    "kubectl aruba undelete {object}",
)
UNDELETE_APPLIED = Remedy(
    "undelete-applied",
    "The same, for an object that a tool applies",
    "To cancel the deletion of {target}",
    "kubectl aruba undelete {object}",
    first="put it back into {manifests}",
    shown_for=_TOOLS,
)
DELETE_OBJECT = Remedy(
    "remove-object",
    "An object has no resource of its own",
    "{purpose}, which deletes nothing in the cloud",
    "kubectl delete {object}",
)
REMOVE_MANIFEST = Remedy(
    "remove-manifest",
    "The same, for an object that a tool would create again",
    "{purpose}, which deletes nothing in the cloud, take {target} out of {manifests}",
    shown_for=_TOOLS,
)

# Adoption and renames

ADOPT = Remedy("adopt", "A resource with this name exists", "{purpose}", annotations={keys.RESOURCE_ID: "{id}"})
ADOPT_AS_OWN = Remedy(
    "adopt-as-own",
    "The same, for a security rule or another kind without tags",
    "{purpose} and must be deleted with it",
    annotations={keys.RESOURCE_ID: "{id}", keys.DELETE_POLICY: "delete"},
)
ADOPT_ABANDONED = Remedy(
    "adopt-abandoned",
    "The resource has the tag of an unknown object",
    "To adopt only this resource, if nobody manages it any more",
    annotations={keys.RESOURCE_ID: "{id}", keys.ADOPTION_POLICY: "always"},
)
RESTORE_NAMESPACE = Remedy(
    "restore-namespace",
    "The resources belong to objects of a lost cluster",
    "If that object no longer exists, for example after the loss of a cluster, give the Namespace the policy "
    "restore until all objects are Ready. To do so",
    annotations={keys.ADOPTION_POLICY: "restore"},
    once=True,
)
NAME_RESOURCE = Remedy(
    "name-resource",
    "A restore finds no resource",
    f"If the resource exists under another name, set the annotation {keys.RESOURCE_NAME} to that name",
)
NEW_RESOURCE = Remedy(
    "new-resource",
    "A name is invalid or taken, or an existing resource is not available",
    "{purpose}",
    annotations={
        keys.RESOURCE_NAME: "{new_name}",
        keys.RESOURCE_ID: None,
        keys.MOVED_FROM: None,
        keys.CREATED_ID: None,
    },
)
CORRECT_ID = Remedy(
    "correct-id", "The annotation names another resource", "To correct it", annotations={keys.RESOURCE_ID: "{id}"}
)
TAKE_OVER = Remedy(
    "take-over",
    "Another object of this cluster has the resource",
    "If {target} is the new name of {old}, and must get its resource",
    annotations={keys.MOVED_FROM: "{old_name}"},
)
NAME_OLD_OBJECT = Remedy(
    "name-old-object",
    "The same, if that object is unknown",
    f"If this is the new name of another object, set the annotation {keys.MOVED_FROM} to the old name",
)
ALLOW_MOVE = Remedy(
    "allow-move",
    "The old object of a rename is in another Namespace",
    "To allow the move, before {target} is deleted",
    f"kubectl annotate {{object}} --overwrite {keys.MOVED_TO}={{new}}",
)
REPEAT_MOVE = Remedy(
    "repeat-move",
    "A renamed object got its annotation after it had created a resource",
    "To discard the data of {new}, so that it takes the older resource when you apply it again",
    "&& kubectl delete {new_object}",
    annotations={keys.PROTECTION: "true"},
    once=True,
    destroys_data=True,
)
TAKE_BACK = Remedy(
    "take-back",
    "The new object of a rename is gone",
    "To manage the resource with {target} again",
    annotations={keys.HANDED_OVER: None},
)
SEND_AGAIN = Remedy(
    "send-again",
    "The cloud has not applied a change",
    "To send the change again",
    annotations={keys.RECONCILE_AT: "{value}"},
)
MANAGE_HERE = Remedy(
    "manage-here",
    "Another installation manages the object",
    "To manage the object from here",
    annotations={keys.INSTALLATION: THIS},
    first="stop the other installation",
    once=True,
)
DELETE_FROM_HERE = Remedy(
    "delete-from-here",
    "The same, for an object that is being deleted",
    "To delete {target} and any data in it from here",
    annotations={keys.INSTALLATION: THIS},
    first="stop the other installation",
    once=True,
    destroys_data=True,
)
ADOPT_UNTAGGED = Remedy(
    "adopt-untagged",
    "The cloud refuses the owner tag",
    f"Create the resource in the cloud, and set the annotation {keys.RESOURCE_ID} to its ID",
)

# Changes

RECREATE = Remedy(
    "recreate",
    "The resource was deleted in the cloud",
    "To create a new resource, now and after each later loss",
    annotations={keys.ON_EXTERNAL_DELETE: "recreate"},
    once=True,
)
CORRECT_DRIFT = Remedy(
    "correct-drift",
    "Drift is only reported",
    "To give the resource the values of the spec",
    annotations={keys.DRIFT_POLICY: "correct"},
)
ALLOW_REPLACEMENT = Remedy(
    "allow-replacement",
    "An edit would replace an adopted or orphaned resource",
    "To let the operator delete and replace the resource",
    annotations={keys.DELETE_POLICY: "delete"},
)
UNPROTECT = Remedy(
    "unprotect",
    "Protection blocks a detachment or a resize",
    "To end the protection of {target}",
    annotations={keys.PROTECTION: "false"},
)
ALLOW_FLAVOR = Remedy(
    "allow-flavor",
    "A resize asks for an unknown flavor",
    "The server is deleted first. If you are sure that the cloud offers that value",
    annotations={keys.ALLOW_FLAVOR: "{value}"},
    once=True,
)
RENAME_SERVER = Remedy(
    "rename-server",
    "A resize finds another server with the same name",
    "To give the new server another name",
    annotations={keys.RESOURCE_NAME: "{new_name}"},
)
FORGET_REPLACED = Remedy(
    "forget-replaced",
    "Nothing proves that a replaced resource was this object's",
    "If it is somebody else's",
    annotations={keys.REPLACED: "{value}"},
    once=True,
)
ALLOW_RESTORE = Remedy(
    "allow-restore",
    "A restore has no consent",
    "To overwrite the data of {target}{caveat}",
    annotations={keys.ALLOW_RESTORE: "{value}"},
    once=True,
    destroys_data=True,
)
DOWNLOAD_BACKUP = Remedy(
    "download-backup",
    "A database backup cannot be restored into another database or DBaaS",
    "For any other database, delete this object, and load the backup with a database client. To save it to a file",
    "kubectl aruba download {name} -n {namespace}",
)
RUN_NOW = Remedy(
    "run-now",
    "The last copy of a schedule is missing",
    "To make a copy now, once the cause has ended",
    annotations={keys.RUN_AT: "{value}"},
    once=True,
)
RECOVER_COPIES = Remedy(
    "recover-copies",
    "The cloud has copies of a schedule that have no object",
    "To give them objects, so that the retention applies to them",
    annotations={keys.ADOPTION_POLICY: "restore"},
    once=True,
)
IMPORT_COPIES = Remedy(
    "import-copies",
    "The same, if nothing shows which schedule has made them",
    "To write manifests that keep them outside the retention, if no other cluster manages them",
    "kubectl aruba import --project {project} -n {namespace} --take-over {resources}",
)
CONTINUE_SCHEDULE = Remedy(
    "continue-schedule",
    "A deleted schedule has left copies of the same source",
    "To delete the data of those copies according to the retention of {target}, if it replaces {old}",
    annotations={keys.MOVED_FROM: "{old}"},
    destroys_data=True,
)

# Permissions and Secrets

GRANT = Remedy(
    "grant",
    "A Namespace may not use a tenant or adopt in a project, or `install --strict` finds a missing consent",
    "To allow it as a cluster administrator",
    annotations={"{key}": "{value}"},
)
GRANT_REFERENCES = Remedy(
    "grant-references",
    "A reference leads to another Namespace",
    "Ask the owner of Namespace {other} to add {own} to its annotation {key}",
)
GRANT_OBJECT = Remedy(
    "grant-object",
    "A reference leads to a database or a user in another Namespace",
    "Ask the owner of {other} to add {own} to its annotation {key}",
)
BIND_SECRETS_ROLE = Remedy(
    "bind-secrets-role",
    "The operator may not read or write Secrets in the Namespace",
    "To allow it as a cluster administrator",
    f"kubectl create rolebinding {SECRETS_ROLE} -n {{namespace}} --clusterrole={SECRETS_ROLE} "
    f"--serviceaccount={{account}}",
)
RETYPE_SECRET = Remedy(
    "retype-secret",
    "A Secret is missing, or has another type",
    "If the Secret has another type, replace it with a copy, because the type cannot change. To do so",
    "kubectl patch {object} --type=merge -p {patch} --dry-run=client -o yaml | kubectl replace --force -f -",
    first="set the new type in its manifest or chart too",
)
CONFIRM_SECRET = Remedy(
    "confirm-secret",
    "An adopted resource may have another password or key than its Secret",
    "To give the resource the value of the Secret, so that its present value stops working",
    f"kubectl annotate {{object}} --overwrite {CONFIRMED}={{value}}",
)


def advise_step(sentence: str) -> Advice:
    """Returns a step without a command as advice, so that it has its place among the other options of a message."""
    return MANUAL_STEP.advise(step=sentence)


def advise_removal(subject: Subject, purpose: str) -> Advice:
    """Returns how to get rid of an object. A tool would undo `kubectl delete`."""
    return (DELETE_OBJECT if subject.applier.tool is Tool.HAND else REMOVE_MANIFEST).advise(subject, purpose=purpose)


def advise_undelete(subject: Subject) -> Advice:
    """Returns how to cancel a deletion. A tool would prune the object again unless it has the manifest."""
    return (UNDELETE if subject.applier.tool is Tool.HAND else UNDELETE_APPLIED).advise(subject)
