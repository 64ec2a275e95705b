"""Finds out whether somebody has changed a dependent, for `drift: correct`.

Values alone cannot tell: the API server and its webhooks change them too. But the operator loses a field in
`managedFields` exactly when somebody else changes or removes it.

Dry runs could tell too, but would cost a request for each object and pass.
"""

import json
import re
from datetime import timedelta
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.fields.exclusive_fields import FieldPath
from hooks.component.engine.decide.fields.managed_fields import (
    KUBECTL_PREFIX,
    ROLLOUT_MANAGER,
    TOOL_MANAGERS,
    is_controller,
    is_own_entry,
    item_keys,
    merged_fields,
    reclaim_fields,
)
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.names import SAP_OPERATOR_NAME, WANTED_REPLICAS
from hooks.component.model.owners import is_owned_by
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import Item

CORRECTION_INTERVAL = timedelta(seconds=2)
"""The least time between two corrections of an object, in case a program changes it back."""
_FILLING_MANAGERS = re.compile(r"^(kube-[a-z-]+|k3s)$|-controller$|scaler|injector")
_FOREIGN_FIELD = object()


def due_correction(dependent: Dependent, item: Item, snapshot: Snapshot) -> Dependent | None:
    """Returns the correction if one is due now. An object that another Component has adopted is never corrected."""
    live = snapshot.live[dependent.key]
    too_soon = item.lastAppliedAt and snapshot.now < item.lastAppliedAt + CORRECTION_INTERVAL
    due = dependent.corrects_drift and is_owned_by(live, snapshot.owner) and not too_soon
    return drift_correction(dependent, live) if due else None


def drift_correction(dependent: Dependent, live: Raw) -> Dependent | None:
    """Returns what to apply if the object has drifted: its manifest without the fields that controllers have taken."""
    entries = live["metadata"].get("managedFields") or ()
    own, foreign = (merged_fields(filter(matches, entries)) for matches in (is_own_entry, is_controller))
    detector = _DriftDetector()
    manifest = {name: value for name, value in dependent.body.items() if name != "status"}
    body = detector.compare(manifest, live, own, foreign)
    merges = dependent.update is UpdatePolicy.SSA_MERGE
    if not _without_notes(detector.drifted) and (merges or not any(map(_is_added_by_hand, entries))):
        return None
    return dependent._replace(body=body, update=dependent.update if merges else UpdatePolicy.SSA_OVERRIDE)


def without_fields_of_controllers(dependent: Dependent, live: Raw) -> Dependent:
    """Returns the manifest for a reapply or a takeover, which must not reset what a controller has filled in.

    Examples are the rules of an aggregated ClusterRole, an injected CA bundle, and the replicas of an autoscaler.
    """
    entries = reclaim_fields(live, dependent) or live["metadata"].get("managedFields") or ()
    foreign = merged_fields([entry for entry in entries if fills_in_fields(entry)]) or {}
    if not foreign.keys() - {"f:metadata"}:
        return dependent
    own = merged_fields([entry for entry in entries if is_own_entry(entry)])
    body = _DriftDetector().compare(dependent.body, live, own, foreign | {"f:metadata": None})
    replaces = dependent.update is UpdatePolicy.REPLACE  # that would also reset the fields that the manifest lacks
    return dependent._replace(body=body, update=UpdatePolicy.SSA_OVERRIDE if replaces else dependent.update)


def find_removed_fields(manifest: Raw, live: Raw) -> list[FieldPath]:
    """Returns the fields of the manifest that no manager has any more, and that differ in the live object."""
    detector, owned = _DriftDetector(), merged_fields(live["metadata"].get("managedFields") or [])
    content = {name: value for name, value in manifest.items() if name not in ("apiVersion", "kind", "status")}
    detector.compare(content, live, owned or {}, None)
    return _without_notes(detector.drifted)


def _without_notes(paths: list[FieldPath]) -> list[FieldPath]:
    """Leaves out the annotation that the operator adds to a manifest when it keeps the replicas."""
    return [path for path in paths if f"f:{WANTED_REPLICAS}" not in path]


def fills_in_fields(entry: Raw) -> bool:
    """Narrower than `is_controller`, because a reapply is meant to undo what people and scripts have applied."""
    manager, subresource = str(entry.get("manager", "")), entry.get("subresource")
    if manager.startswith(KUBECTL_PREFIX) or manager in (SAP_OPERATOR_NAME, *TOOL_MANAGERS):
        return False
    return subresource == "scale" or (not subresource and bool(_FILLING_MANAGERS.search(manager)))


def _is_added_by_hand(entry: Raw) -> bool:
    """Says whether kubectl wrote the entry. `rollout restart` is exempt: undoing it would restart the Pods again."""
    manager = str(entry.get("manager", ""))
    return manager.startswith(KUBECTL_PREFIX) and manager != ROLLOUT_MANAGER and not entry.get("subresource")


class _DriftDetector:
    """Walks a manifest. `own` and `foreign` are the parts of `fieldsV1` for the current value.

    Each is empty if it covers the whole value, and None if it covers nothing of it.
    """

    def __init__(self) -> None:
        self.drifted: list[FieldPath] = []

    def compare(self, wanted: Any, live: Any, own: Raw | None, foreign: Raw | None, at: FieldPath = ()) -> Any:
        """Returns the wanted value without the fields that controllers own. Others that differ go into `drifted`."""
        if own == {}:
            return wanted
        if own is None and foreign == {}:
            return _FOREIGN_FIELD
        if isinstance(wanted, dict) and (own or foreign):
            return self._compare_map(wanted, live if isinstance(live, dict) else {}, own or {}, foreign or {}, at)
        if isinstance(wanted, list) and (own or foreign):
            items = live if isinstance(live, list) else []
            return [self._compare_item(item, items, own or {}, foreign or {}, at) for item in wanted]
        if not is_subset(wanted, live):
            self.drifted.append(at)
        return wanted

    def _compare_map(self, wanted: Raw, live: Raw, own: Raw, foreign: Raw, at: FieldPath) -> Raw:
        values = {
            name: self.compare(value, live.get(name), own.get(step), foreign.get(step), (*at, step))
            for name, value in wanted.items()
            for step in [f"f:{name}"]
        }
        return {name: value for name, value in values.items() if value is not _FOREIGN_FIELD}

    def _compare_item(self, wanted: Any, live: list[Any], own: Raw, foreign: Raw, at: FieldPath) -> Any:
        """Compares an item of a list, by its key if the items have keys."""
        for step, key in item_keys(wanted, (*own, *foreign)):
            found: Raw = next((item for item in live if is_subset(key, item)), {})
            key_fields = {name: wanted[name] for name in key if name in wanted}
            owners = own.get(step) or {}, foreign.get(step) or {}
            return key_fields | self._compare_map(wanted, found, *owners, (*at, step))
        if not any(is_subset(wanted, item) for item in live):
            has_name = isinstance(wanted, dict) and "name" in wanted
            self.drifted.append((*at, f"k:{json.dumps({'name': wanted['name']})}") if has_name else at)
        return wanted


def is_subset(wanted: Any, live: Any) -> bool:
    """Says whether the live value has all that is wanted. The API server adds defaults, and drops empty values."""
    if isinstance(wanted, dict) and isinstance(live or {}, dict):
        return all(is_subset(value, (live or {}).get(name)) for name, value in wanted.items())
    if isinstance(wanted, list) and isinstance(live, list):
        return len(wanted) == len(live) and all(map(is_subset, wanted, live))
    return wanted is None or wanted == live or (live is None and not wanted)
