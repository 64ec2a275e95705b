"""The advice that only `undelete` gives."""

from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID
from hooks.common.advice import Remedy
from hooks.component.model.names import GROUP, UNDELETE

ADOPT_AGAIN = Remedy(
    "adopt-again",
    "`undelete` cannot cancel the deletion of an object with the delete policy `orphan`. The cloud resource is kept.",
    "To manage the resource again, wait until {target} is gone, and apply its manifest with the annotations "
    f"{RESOURCE_ID}={{id}} and {ADOPTION_POLICY}=always",
)
GRANT_STATUS = Remedy(
    "grant-status",
    "`undelete` has paused the deletion of a Component, and you have no permission to write the Component's status.",
    "To grant the permission as the owner of the Namespace",
    f"kubectl -n {{namespace}} create role {{role}} --verb=patch --resource=components.{GROUP}/status {{names}} && "
    "kubectl -n {namespace} create rolebinding {role} --role={role} --user={user}",
)
CONTINUE_DELETION = Remedy(
    "continue-deletion",
    "`undelete` has paused the deletion of a Component, and lacks a permission to finish.",
    "To delete {target} and its data instead",
    f"kubectl annotate {{object}} {UNDELETE}-",
    destroys_data=True,
)
