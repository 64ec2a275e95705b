"""The facts that protect data across passes. Each is a condition of its own, so that no other status erases it.

`report.conditions` writes them.

The reason of `Ready` cannot hold such a fact, because a suspension or an error replaces that reason.
"""

from typing import NamedTuple

from hooks.aruba.model.reasons import BLOCKED, MAY_HAVE_RUN, WAITING_FOR_SOURCE
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw

CONSENT_REQUIRED = "ConsentRequired"
"""The reason of the condition DeletionBlocked if the annotation allow-delete would end the block."""
DATA_CLAIMED = "DataClaimed"
"""Like `CONSENT_REQUIRED`, if another object has asked for the data."""
UNKNOWN_OUTCOME_REASONS = ("CreateOutcomeUnknown", MAY_HAVE_RUN)

CONCEALING_REASONS = ("Suspended", "Observing", "KubernetesRefused", "ManagedElsewhere")
"""With these reasons, only the condition DeletionBlocked shows whether a deletion was blocked."""


class Remembered(NamedTuple):
    blocked: bool = False
    """The deletion was blocked, and no pass has since found that it may continue."""
    needs_consent: bool = False
    """That block asked for the annotation allow-delete."""
    was_claimed: bool = False
    """Another object has asked for the data. If that object gives up, the data must not be lost as a side effect."""
    awaits_source: bool = False
    """This copy was deleted together with its source, and no pass has since found that it may be deleted."""
    may_have_run: bool = False
    """The result of a request that must be sent only once is unknown."""


def read_remembered(status: Raw) -> Remembered:
    """Reads the facts from their conditions, and from the condition Ready."""
    conditions = conditions_by_type(status.get("conditions"))
    true = {name: item for name, item in conditions.items() if item.get("status") == "True"}
    reason = conditions.get("Ready", {}).get("reason")
    block = true.get(BLOCKED, {}).get("reason")
    return Remembered(
        blocked=BLOCKED in true or reason == BLOCKED,
        needs_consent=block in (CONSENT_REQUIRED, DATA_CLAIMED),
        was_claimed=block == DATA_CLAIMED,
        awaits_source=WAITING_FOR_SOURCE in true,
        may_have_run=MAY_HAVE_RUN in true or reason in UNKNOWN_OUTCOME_REASONS,
    )
