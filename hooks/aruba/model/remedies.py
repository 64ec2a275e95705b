"""The advice of the Aruba operator that names a command, an annotation or a policy (docs/reference/advice.md)."""

from hooks.aruba.model import annotations as keys
from hooks.aruba.model.installation import THIS
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.common.advice import Advice, Remedy, Subject, Tool
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA

_TOOLS = (Tool.HELM, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD, Tool.OTHER)
CONFIRMED = "confirmed"
"""The annotation of a Secret whose new value lets an adopted resource take the Secret's value."""
NEW_EMPTY_RESOURCE = "To create a new, empty resource"
"""The purpose of `NEW_RESOURCE` if the user may expect existing data."""

MANUAL_STEP = Remedy(
    "manual-step",
    "One of the options in a message is a step without a command. Its text depends on the problem.",
    "{step}",
)

# Deletion

KEEP_RESOURCE = Remedy(
    "keep-resource",
    "You have deleted an object, but the deletion is blocked or the cloud is unreachable.",
    "To remove {target} and keep its resource",
    annotations={keys.DELETE_POLICY: "orphan"},
    once=True,
)
KEEP_WHEN_DELETED = Remedy(
    "keep-when-deleted",
    "You may have to delete an object to solve a problem, and its cloud resource must be kept.",
    "To keep the resource when {target} is deleted",
    annotations={keys.DELETE_POLICY: "orphan"},
)
DELETE_ON_PURPOSE = Remedy(
    "delete-on-purpose",
    "The operator has blocked a deletion that may be a mistake, or that may destroy more than the object's own cloud "
    "resource.",
    "To delete {target}{data} on purpose{consequence}",
    annotations={keys.ALLOW_DELETE: "{name}", CONFIRMED_DATA: None},
    once=True,
    destroys_data=True,
)
DELETE_PROTECTED = Remedy(
    "delete-protected",
    "A deletion is blocked because an object has deletion protection.",
    "To delete {target}{data}",
    annotations={keys.PROTECTION: "false"},
    once=True,
    destroys_data=True,
)
DELETE_KEPT = Remedy(
    "delete-kept",
    "A deletion is blocked because it would also destroy a cloud resource that was adopted, has the delete policy "
    "`orphan`, or is not managed by the operator. The advice names the object on which you can allow this.",
    "To delete {target}{data}",
    annotations={keys.DELETE_POLICY: "delete"},
    once=True,
    destroys_data=True,
)
REVOKE_ACCESS = Remedy(
    "revoke-access",
    "You have deleted the object of an adopted firewall rule or grant, but not that of its owner.",
    "To delete {target} in the cloud too",
    annotations={keys.DELETE_POLICY: "delete"},
)
DELETE_AMBIGUOUS = Remedy(
    "delete-ambiguous",
    "You have deleted an object. The operator has found a cloud resource that may belong to the object, but cannot "
    "prove that it does.",
    "To delete {id}{data}, if it belongs to this object",
    annotations={keys.RESOURCE_ID: "{id}", keys.DELETE_POLICY: "delete"},
    destroys_data=True,
)
RESUME_DELETION = Remedy(
    "resume-deletion",
    "A deletion is blocked because the object is suspended, or is in the mode `observe`.",
    "To delete {target}{data}",
    annotations={"{key}": "{value}"},
    once=True,
    destroys_data=True,
)
UNDELETE = Remedy(
    "undelete",
    "You have deleted an object, and the operator has not yet asked the cloud to delete its resource.",
    "To cancel the deletion of {target}",
    "kubectl aruba undelete {object}",
)
UNDELETE_APPLIED = Remedy(
    "undelete-applied",
    "An object that a tool applies was deleted. The operator has not yet asked the cloud to delete its resource.",
    "To cancel the deletion of {target}",
    "kubectl aruba undelete {object}",
    first="put it back into {manifests}",
    shown_for=_TOOLS,
)
DELETE_OBJECT = Remedy(
    "remove-object",
    "An object has no cloud resource of its own, for example because a renamed object has taken the resource over.",
    "{purpose}, which deletes nothing in the cloud",
    "kubectl delete {object}",
)
REMOVE_MANIFEST = Remedy(
    "remove-manifest",
    "An object has no cloud resource of its own. Deleting the object with kubectl would not help, because the "
    "tool that applies it would create it again.",
    "{purpose}, which deletes nothing in the cloud, take {target} out of {manifests}",
    shown_for=_TOOLS,
)

# Adoption and renames

ADOPT = Remedy(
    "adopt",
    "The cloud already has a resource with the name of the object.",
    "{purpose}",
    annotations={keys.RESOURCE_ID: "{id}"},
)
ADOPT_AS_OWN = Remedy(
    "adopt-as-own",
    "The cloud already has a resource with the name of the object. Some kinds, such as security rules, have no "
    "tags, so the operator cannot tell from a tag whether it has created the resource.",
    "{purpose} and must be deleted with it",
    annotations={keys.RESOURCE_ID: "{id}", keys.DELETE_POLICY: "delete"},
)
ADOPT_ABANDONED = Remedy(
    "adopt-abandoned",
    "The object asks for an existing cloud resource. A tag on that resource shows that it was created for an "
    "object that is not in this cluster.",
    "To adopt only this resource, if nobody manages it any more",
    annotations={keys.RESOURCE_ID: "{id}", keys.ADOPTION_POLICY: "always"},
)
RESTORE_NAMESPACE = Remedy(
    "restore-namespace",
    "The cloud resource already exists, and was created for another object. That object may have been in "
    "a cluster that was lost.",
    "If that object no longer exists, for example after the loss of a cluster, let the Namespace adopt such "
    "resources until all objects are Ready. To do so",
    annotations={keys.ADOPTION_POLICY: "restore"},
    once=True,
)
NAME_RESOURCE = Remedy(
    "name-resource",
    "The adoption policy is `restore`, but the operator finds no cloud resource for the object.",
    f"If the resource exists under another name, set the annotation {keys.RESOURCE_NAME} to that name",
)
NEW_RESOURCE = Remedy(
    "new-resource",
    "The name of the cloud resource is invalid or already in use, or the object cannot adopt the resource that it "
    "asks for.",
    "{purpose}",
    annotations={
        keys.RESOURCE_NAME: "{new_name}",
        keys.RESOURCE_ID: None,
        keys.MOVED_FROM: None,
        keys.CREATED_ID: None,
    },
)
CORRECT_ID = Remedy(
    "correct-id",
    "The annotation `resource-id` differs from the ID of the cloud resource that the object manages.",
    "To correct it",
    annotations={keys.RESOURCE_ID: "{id}"},
)
TAKE_OVER = Remedy(
    "take-over",
    "The object asks for a cloud resource that belongs to another object in this cluster.",
    "If {target} is the new name of {old}, and must get its resource",
    annotations={keys.MOVED_FROM: "{old_name}"},
)
NAME_OLD_OBJECT = Remedy(
    "name-old-object",
    "The object may be a renamed object, but the operator does not know its old name.",
    f"If this is the new name of another object, set the annotation {keys.MOVED_FROM} to the old name",
)
ALLOW_MOVE = Remedy(
    "allow-move",
    "An object wants to take over the cloud resource of an object in another Namespace, and the old object has not "
    "allowed that.",
    "To allow the move, before {target} is deleted",
    f"kubectl annotate {{object}} --overwrite {keys.MOVED_TO}={{new}}",
)
REPEAT_MOVE = Remedy(
    "repeat-move",
    "You renamed an object, and added the annotation `moved-from` too late. The new object had already created its "
    "own cloud resource. The command protects the old object, and deletes the new object with its resource.",
    "To discard the data of {new} and take over the resource of {target}, delete the new object and apply its manifest "
    "again. For the deletion",
    "&& kubectl delete {new_object}",
    annotations={keys.PROTECTION: "true"},
    once=True,
    destroys_data=True,
)
TAKE_BACK = Remedy(
    "take-back",
    "An object has handed its cloud resource over in a rename, but the new object no longer manages the resource.",
    "To manage the resource with {target} again",
    annotations={keys.HANDED_OVER: None},
)
SEND_AGAIN = Remedy(
    "send-again",
    "The cloud has accepted a change, but has not applied it.",
    "To send the change again",
    annotations={keys.RECONCILE_AT: "{value}"},
    once=True,
)
MANAGE_HERE = Remedy(
    "manage-here",
    "Another installation of the operator manages the object.",
    "To manage the object from here",
    annotations={keys.INSTALLATION: THIS},
    first="stop the other installation",
    once=True,
)
DELETE_FROM_HERE = Remedy(
    "delete-from-here",
    "You have deleted an object that another installation of the operator manages.",
    "To delete {target}{data} from here",
    annotations={keys.INSTALLATION: THIS},
    first="stop the other installation",
    once=True,
    destroys_data=True,
)
ADOPT_UNTAGGED = Remedy(
    "adopt-untagged",
    "The cloud refuses to create a resource with the owner tag, by which the operator recognizes its resources.",
    f"Create the resource in the cloud, and set the annotation {keys.RESOURCE_ID} to its ID",
)
ADOPT_DUPLICATE = Remedy(
    "adopt-duplicate",
    "The cloud refuses to create a resource because it has an equal one, such as a rule that it adds to each group.",
    f"To manage the existing resource with this object, set the annotation {keys.RESOURCE_ID} to its ID",
)

# Differences between the cloud and its published API

_REPORT = "The command `probe` writes a report of this difference for the maintainers"
OVERRIDE_MEMBER = Remedy(
    "override-member",
    "The cloud requires or refuses a member of a request that no field of the spec controls.",
    "An administrator can add or omit such a member with the setting cloud-overrides, as in "
    "{{{kind}: {{{request}: {{add: {{properties.NAME: VALUE}}}}}}}}. " + _REPORT,
)
DECLARE_STATE = Remedy(
    "declare-state",
    "The cloud reports a state that the operator does not know.",
    "An administrator can declare this state as ready or pending with the setting cloud-overrides, as in "
    "{{{kind}: {{readyStates: [STATE]}}}}. " + _REPORT,
)
IGNORE_PROPERTY = Remedy(
    "ignore-property",
    "A new cloud resource shows another value than the operator has sent, such as the display name of an image.",
    "If the cloud only shows the same value in another form, an administrator can make the operator ignore it with "
    "the setting cloud-overrides, as in {{{kind}: {{response: {{omit: [properties.{path}]}}}}}}",
)

# Changes

RECREATE = Remedy(
    "recreate",
    "Somebody has deleted the object's resource directly in the cloud.",
    "To create a new resource, now and after each later loss",
    annotations={keys.ON_EXTERNAL_DELETE: "recreate"},
    once=True,
)
REPLACE_FAILED_SERVER = Remedy(
    "replace-failed-server",
    "The cloud reports that a server has failed. Deleting a server deletes neither its volumes nor its address. Its "
    "ScheduledJobs must be deleted and applied again with it.",
    "To replace the server with a new one that has the same volumes and ElasticIP, delete this object and apply its "
    "manifest again. For the deletion",
    "kubectl delete {object}",
)
CORRECT_DRIFT = Remedy(
    "correct-drift",
    "The cloud resource differs from the spec, and the operator only reports the difference.",
    "To give the resource the values of the spec",
    annotations={keys.DRIFT_POLICY: "correct"},
)
ALLOW_REPLACEMENT = Remedy(
    "allow-replacement",
    "A change of the spec would replace a cloud resource that was adopted, or that has the delete policy `orphan`.",
    "To let the operator delete and replace the resource",
    annotations={keys.DELETE_POLICY: "delete"},
)
UNPROTECT = Remedy(
    "unprotect",
    "Deletion protection prevents the operator from detaching a resource, or from resizing a server.",
    "To end the protection of {target}",
    annotations={keys.PROTECTION: "false"},
)
ALLOW_FLAVOR = Remedy(
    "allow-flavor",
    "You have changed a server's flavor to a value that is not in the operator's catalog. If the cloud refuses that "
    "value, the server is down.",
    "The old server is deleted before the cloud checks the value. If you are sure that the cloud offers that value",
    annotations={keys.ALLOW_FLAVOR: "{value}"},
    once=True,
)
APPLY_USER_DATA = Remedy(
    "apply-user-data",
    "A Secret that a server's user data uses has changed. The cloud sends user data only to a new server.",
    "To replace the server with one that gets the current text, with downtime but with the same volumes",
    "kubectl patch {object} --type=merge -p {patch}",
    edits_spec=True,
)
RENAME_SERVER = Remedy(
    "rename-server",
    "A resize must replace a server, but another server in the cloud has the same name.",
    "To give the new server another name",
    annotations={keys.RESOURCE_NAME: "{new_name}"},
)
FORGET_REPLACED = Remedy(
    "forget-replaced",
    "After a replacement, the operator cannot prove that the old cloud resource belongs to this object. "
    "The command makes the operator forget the old resource instead of deleting it.",
    "If it is somebody else's",
    annotations={keys.REPLACED: "{value}"},
    once=True,
)
ALLOW_RESTORE = Remedy(
    "allow-restore",
    "A restore would overwrite the data of an object that has not allowed this restore.",
    "To overwrite the data of {target}{caveat}",
    annotations={keys.ALLOW_RESTORE: "{value}"},
    once=True,
    destroys_data=True,
)
DOWNLOAD_BACKUP = Remedy(
    "download-backup",
    "You want to restore a database backup into a database or DBaaS other than the original. The published "
    "request has no such option.",
    "For any other database, delete this object, and load the backup with a database client. To save it to a file",
    "kubectl aruba download {name} -n {namespace}",
)
RUN_NOW = Remedy(
    "run-now",
    "A schedule has not made its latest snapshot or backup.",
    "Fix the cause first. Then, to make a copy now",
    annotations={keys.RUN_AT: "{value}"},
    once=True,
)
RECOVER_COPIES = Remedy(
    "recover-copies",
    "The cloud has snapshots or backups that a schedule has made, but the cluster has no objects for them. Once they "
    "have objects, the schedule deletes the copies that its retention does not keep.",
    "To give them objects, so that the retention applies to them",
    annotations={keys.ADOPTION_POLICY: "restore"},
    once=True,
)
IMPORT_COPIES = Remedy(
    "import-copies",
    "The cloud has snapshots or backups without objects, and the operator cannot tell which schedule has made them.",
    "If no other cluster manages these copies, import them as objects that no schedule deletes. To write the manifests",
    "kubectl aruba import --project {project} -n {namespace} --take-over {resources}",
)
CONTINUE_SCHEDULE = Remedy(
    "continue-schedule",
    "A deleted schedule has left snapshots or backups. Another schedule now copies the same volume or database.",
    "To delete the data of those copies according to the retention of {target}, if it replaces the schedule named "
    "{old}",
    annotations={keys.MOVED_FROM: "{old}"},
    destroys_data=True,
)

# Permissions and Secrets

BIND_SECRETS_ROLE = Remedy(
    "bind-secrets-role",
    "The operator has no permission to read or write Secrets in the object's Namespace.",
    "To allow it as a cluster administrator",
    f"kubectl create rolebinding {SECRETS_ROLE} -n {{namespace}} --clusterrole={SECRETS_ROLE} "
    f"--serviceaccount={{account}}",
)
RETYPE_SECRET = Remedy(
    "retype-secret",
    "The operator finds no Secret of the required type under the name in the spec. The command applies if the Secret "
    "exists with another type.",
    "Create the Secret with this type and key. A type cannot change, so to replace a Secret of another type",
    "kubectl patch {object} --type=merge -p {patch} --dry-run=client -o yaml | kubectl replace --force -f -",
    first="correct the type in its manifest or chart if it has one",
)
CONFIRM_SECRET = Remedy(
    "confirm-secret",
    "The password or key of an adopted cloud resource may differ from the value in the object's Secret.",
    "To give the resource the value of the Secret, after which the old password or key stops working",
    f"kubectl annotate {{object}} --overwrite {CONFIRMED}={{value}}",
)
USERS_ADVICE = "Remove the references from their specs, or delete them if you no longer need them"
ONE_USER_ADVICE = "Remove the reference from its spec, or delete it if you no longer need it"


def advise_step(sentence: str) -> Advice:
    """Returns a step without a command as advice, so that it has its place among the other options of a message."""
    return MANUAL_STEP.advise(step=sentence)


def advise_removal(subject: Subject, purpose: str) -> Advice:
    """Returns how to get rid of an object. A tool would undo `kubectl delete`."""
    return (DELETE_OBJECT if subject.applier.tool is Tool.HAND else REMOVE_MANIFEST).advise(subject, purpose=purpose)


def advise_undelete(subject: Subject) -> Advice:
    """Returns how to cancel a deletion. A tool would prune the object again unless it has the manifest."""
    return (UNDELETE if subject.applier.tool is Tool.HAND else UNDELETE_APPLIED).advise(subject)
