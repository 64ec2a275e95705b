"""Keeps the values that a mutating webhook has set when a manifest is applied again, because they may be immutable.

A webhook does not become the owner of a field that it changes, but any later writer does. So if the operator still
owns a field whose live value differs from the manifest, admission has changed that value.
"""

from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.applying.restarts import has_new_config
from hooks.component.engine.decide.fields.drift import is_subset
from hooks.component.engine.decide.fields.managed_fields import entries_of, item_keys, merged_fields
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.policies import UpdatePolicy

_ALWAYS_AS_WRITTEN = ("apiVersion", "kind", "metadata", "status")
_CHANGED_BY_ATTEMPT = dict.fromkeys(("resourceVersion", "managedFields"))


def is_reapply(dependent: Dependent, live: Raw) -> bool:
    """Says whether the API server has accepted this very manifest for the object before."""
    return applied_digest(live) == dependent.digest and not has_new_config(dependent, live)


def with_admitted_values(dependent: Dependent, planned: Raw, live: Raw) -> Dependent | None:
    """Returns the manifest for a reapply that corrects only what others have changed, or None for an outdated plan.

    The owners come from the `planned` object, because the refused attempt may have taken over the fields of kubectl.
    The manifest is applied server-side, because a replacement would also remove the fields that admission has added.
    """
    if planned["metadata"] | _CHANGED_BY_ATTEMPT != live["metadata"] | _CHANGED_BY_ATTEMPT:
        return None
    own = merged_fields(entries_of(SAP_OPERATOR_NAME, planned)) or {}
    as_written = {name: value for name, value in dependent.body.items() if name in _ALWAYS_AS_WRITTEN}
    body = _admit_map(dependent.body, live, own) | as_written
    policy = UpdatePolicy.SSA_OVERRIDE if dependent.update is UpdatePolicy.REPLACE else dependent.update
    return dependent._replace(body=body, update=policy)


def _admit(wanted: Any, live: Any, own: Raw) -> Any:
    """`own` is the part of `fieldsV1` for this value. It is empty if it covers the whole value."""
    if not own:
        return wanted if wanted == {} else live  # an empty map does not claim the fields that others have put there
    if isinstance(wanted, dict) and isinstance(live, dict):
        return _admit_map(wanted, live, own)
    if isinstance(wanted, list) and isinstance(live, list):
        return [_admit_item(item, live, own) for item in wanted]
    return wanted


def _admit_map(wanted: Raw, live: Raw, own: Raw) -> Raw:
    """Leaves out the fields that the live object lacks. No owner tells whether admission has removed them."""
    return {
        name: _admit(value, live[name], own[f"f:{name}"]) if f"f:{name}" in own else value
        for name, value in wanted.items()
        if name in live
    }


def _admit_item(wanted: Any, live: list[Any], own: Raw) -> Any:
    for step, key in item_keys(wanted, own):
        if found := next((item for item in live if is_subset(key, item)), None):
            return _admit_map(wanted, found, own[step])
    return wanted
