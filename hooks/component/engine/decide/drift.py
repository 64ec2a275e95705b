"""Finds out whether somebody has changed a dependent, for `drift: correct`.

Values alone cannot tell: the API server and its webhooks change them too. But the operator loses a field in
`managedFields` exactly when somebody else changes or removes it.
"""

from __future__ import annotations

import json
import re
from datetime import timedelta
from functools import reduce
from typing import Any

from hooks.component.engine.decide.managed_fields import FLUX, HELM, RECLAIMED, is_own, reclaimed, union
from hooks.component.engine.decide.steps import View
from hooks.component.engine.observe.ownership import is_ours
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.names import NAME
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import Item
from hooks.meta.objects import Raw

PAUSE = timedelta(seconds=2)
"""The least time between two corrections of an object, in case a program changes it back."""
_CONTROLLER = re.compile(r"controller|operator|manager|scaler|injector")
_FILLS_IN = re.compile(r"^(kube-[a-z-]+|k3s)$|-controller$|scaler|injector")
_THEIRS = object()


def due_correction(dependent: Dependent, item: Item, view: View) -> Dependent | None:
    """Returns what to apply now. An object that another Component has taken over is never corrected."""
    live, paused = view.live[dependent.key], item.lastAppliedAt and view.now < item.lastAppliedAt + PAUSE
    due = dependent.corrects_drift and is_ours(live, view.owner) and not paused
    return correction(dependent, live) if due else None


def correction(dependent: Dependent, live: Raw) -> Dependent | None:
    """Returns what to apply if the object has drifted: its manifest without the fields that controllers have taken."""
    entries = live["metadata"].get("managedFields") or ()
    ours, theirs = (_fields([one for one in entries if whose(one)]) for whose in (is_own, _is_controller))
    comparison = _Comparison()
    body = comparison.kept(
        {name: value for name, value in dependent.body.items() if name != "status"}, live, ours, theirs
    )
    merges = dependent.update is UpdatePolicy.SSA_MERGE
    if not comparison.drifted and (merges or not any(map(_is_added_by_hand, entries))):
        return None
    return dependent._replace(body=body, update=dependent.update if merges else UpdatePolicy.SSA_OVERRIDE)


def without_fields_of_controllers(dependent: Dependent, live: Raw) -> Dependent:
    """Returns the manifest for a reapply or a take-over, which must not reset what a controller has filled in.

    Examples are the rules of an aggregated ClusterRole, an injected CA bundle, and the replicas of an autoscaler.
    """
    entries = reclaimed(live, dependent.update) or live["metadata"].get("managedFields") or ()
    theirs = _fields([entry for entry in entries if _fills_in_fields(entry)]) or {}
    if not theirs.keys() - {"f:metadata"}:
        return dependent
    ours = _fields([entry for entry in entries if is_own(entry)])
    body = _Comparison().kept(dependent.body, live, ours, theirs | {"f:metadata": None})
    replaces = dependent.update is UpdatePolicy.REPLACE  # that would also reset the fields that the manifest lacks
    return dependent._replace(body=body, update=UpdatePolicy.SSA_OVERRIDE if replaces else dependent.update)


def _fills_in_fields(entry: Raw) -> bool:
    """This is narrower than `_is_controller`, because a reapply is meant to undo what people and scripts apply."""
    manager, subresource = str(entry.get("manager", "")), entry.get("subresource")
    if manager.startswith(RECLAIMED) or manager in (NAME, FLUX, *HELM):
        return False
    return subresource == "scale" or (not subresource and bool(_FILLS_IN.search(manager)))


def _is_controller(entry: Raw) -> bool:
    """Kubernetes does not record that. Controllers apply server-side, use a subresource, or say so in their name."""
    manager = str(entry.get("manager", ""))
    if manager == NAME or manager.startswith(RECLAIMED):
        return False
    return entry.get("operation") == "Apply" or bool(entry.get("subresource") or _CONTROLLER.search(manager))


def _is_added_by_hand(entry: Raw) -> bool:
    """To undo `kubectl rollout restart` would restart the pods a second time."""
    manager = str(entry.get("manager", ""))
    return manager.startswith(RECLAIMED) and manager != "kubectl-rollout" and not entry.get("subresource")


def _fields(entries: list[Raw]) -> Raw | None:
    sets: list[Raw] = [entry["fieldsV1"] for entry in entries if entry.get("fieldsV1")]
    return reduce(union, sets) if sets else None


class _Comparison:
    """`ours` and `theirs` are the parts of `fieldsV1` for a value: empty if all is owned, None if nothing is."""

    def __init__(self) -> None:
        self.drifted = False

    def kept(self, wanted: Any, live: Any, ours: Raw | None, theirs: Raw | None) -> Any:
        """Returns the wanted value without the parts of controllers, and notes whether the rest has drifted."""
        if ours == {}:
            return wanted
        if ours is None and theirs == {}:
            return _THEIRS
        if isinstance(wanted, dict) and (ours or theirs):
            return self._mapping(wanted, live if isinstance(live, dict) else {}, ours or {}, theirs or {})
        if isinstance(wanted, list) and (ours or theirs):
            return [self._item(one, live if isinstance(live, list) else [], ours or {}, theirs or {}) for one in wanted]
        self.drifted |= not _within(wanted, live)
        return wanted

    def _mapping(self, wanted: Raw, live: Raw, ours: Raw, theirs: Raw) -> Raw:
        values = {
            name: self.kept(value, live.get(name), ours.get(f"f:{name}"), theirs.get(f"f:{name}"))
            for name, value in wanted.items()
        }
        return {name: value for name, value in values.items() if value is not _THEIRS}

    def _item(self, wanted: Any, live: list[Any], ours: Raw, theirs: Raw) -> Any:
        """Compares an item of a list whose items have keys. A manifest may leave out a key that has a default."""
        for path in (*ours, *theirs) if isinstance(wanted, dict) else ():
            key = json.loads(path[2:]) if path.startswith("k:") else {}
            if key and all(wanted.get(name, value) == value for name, value in key.items()):
                found: Raw = next((one for one in live if _within(key, one)), {})
                named = {name: wanted[name] for name in key if name in wanted}
                return named | self._mapping(wanted, found, ours.get(path) or {}, theirs.get(path) or {})
        self.drifted |= not any(_within(wanted, one) for one in live)
        return wanted


def _within(wanted: Any, live: Any) -> bool:
    """Says whether the live value has all that is wanted. The API server adds defaults, and drops empty values."""
    if isinstance(wanted, dict) and isinstance(live or {}, dict):
        return all(_within(value, (live or {}).get(name)) for name, value in wanted.items())
    if isinstance(wanted, list) and isinstance(live, list):
        return len(wanted) == len(live) and all(map(_within, wanted, live))
    return wanted is None or wanted == live or (live is None and not wanted)
