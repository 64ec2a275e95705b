"""Converts a status when it is loaded."""

import re

from hooks.aruba.engine.read.remembered import CONCEALING_REASONS, CONSENT_REQUIRED
from hooks.aruba.model.annotations import INSTALLATION, create_attempt, recorded_value
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.reasons import BLOCKED
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw

_CONSENT_COMMAND = re.compile(r"--overwrite \S+ \S+ -n \S+ arubacloud\.com/allow-delete=")


def convert_status(meta: ObjectMeta, status: Raw) -> Raw:
    """Adds the condition DeletionBlocked to a deletion that waits for consent. Formats 1 to 4 say that only in Ready.

    A reason such as Suspended hides whether the deletion waits, so it is assumed to.
    """
    if not meta.deleting:
        return status
    conditions = conditions_by_type(status.get("conditions"))
    if BLOCKED in conditions:
        return status
    ready = conditions.get("Ready", {})
    is_concealed = ready.get("reason") in CONCEALING_REASONS and Phase.DELETING in conditions
    asks = ready.get("reason") == BLOCKED and _CONSENT_COMMAND.search(str(ready.get("message")))
    if not (is_concealed or asks):
        return status
    blocked = {**ready, "type": BLOCKED, "status": "True", "reason": CONSENT_REQUIRED}
    return {**status, "conditions": [*conditions.values(), blocked]}


def is_accepted_restore(meta: ObjectMeta, status: Raw, resource_id: str) -> bool:
    """Whether a release that did not recognize restored statuses has accepted this one, so that the object works."""
    needs_tag = status.get("origin") == "Created" and strip_id_suffix(resource_id) == resource_id
    return recorded_value(meta, INSTALLATION) is not None and not create_attempt(meta).present and not needs_tag
