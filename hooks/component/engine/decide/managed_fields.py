"""Takes over the fields that other ways of writing left behind in `managedFields`.

Server-side apply only removes fields that the same manager has applied. So fields of `kubectl edit`, and those that the
operator wrote with PUT or POST, first become part of the operator's own entry.
"""

from __future__ import annotations

from collections.abc import Sequence

from hooks.component.model.names import NAME
from hooks.component.model.policies import UpdatePolicy
from hooks.meta.objects import Raw

RECLAIMED = "kubectl"
"""Beginning of the managers whose fields `ssa-override` takes over."""


def reclaimed(entries: Sequence[Raw], policy: UpdatePolicy) -> list[Raw] | None:
    """Returns the new `managedFields`, or None if nothing must be taken over."""
    taken = [entry for entry in entries if _is_taken(entry, policy)]
    if not taken:
        return None
    own = next((entry for entry in entries if is_own(entry)), None)
    fields: Raw = (own or {}).get("fieldsV1") or {}
    for entry in taken:
        fields = union(fields, entry.get("fieldsV1") or {})
    merged = {**(own or taken[-1]), "manager": NAME, "operation": "Apply", "fieldsV1": fields}
    return [merged, *(entry for entry in entries if entry is not own and entry not in taken)]


def is_own(entry: Raw) -> bool:
    return entry.get("manager") == NAME and entry.get("operation") == "Apply" and not entry.get("subresource")


def _is_taken(entry: Raw, policy: UpdatePolicy) -> bool:
    manager = str(entry.get("manager", ""))
    if entry.get("subresource") or is_own(entry):
        return False
    return manager == NAME or (policy is not UpdatePolicy.SSA_MERGE and manager.startswith(RECLAIMED))


def union(one: Raw, other: Raw) -> Raw:
    """Merges two sets of fields. In `fieldsV1`, a field is a key, and its value has the fields below it."""
    return {**one, **{key: union(one.get(key) or {}, below) for key, below in other.items()}}
