"""The advice that only `undelete` gives."""

from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID
from hooks.common.advice import Remedy

ADOPT_AGAIN = Remedy(
    "adopt-again",
    "`undelete` cannot cancel the deletion of an object with the delete policy `orphan`. The cloud resource is kept.",
    "To manage the resource again, wait until {target} is gone, and apply its manifest with the annotations "
    f"{RESOURCE_ID}={{id}} and {ADOPTION_POLICY}=always",
)
