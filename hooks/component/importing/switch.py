"""Decides which of the selected objects can be switched to Components, and in which order.

Flux stops updating an object when one of its dependencies is suspended or deleted. So an object is switched only
together with those that depend on it, or after them.
"""

from __future__ import annotations

import posixpath
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from graphlib import CycleError, TopologicalSorter

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.importing.conversions import Translated
from hooks.component.importing.flux_setup import FluxSetup, dependencies_of
from hooks.component.importing.result import ImportedComponent, ImportNote
from hooks.component.importing.selectors import note_selectors
from hooks.component.importing.translation import MALFORMED, translate
from hooks.component.model.dependencies import qualified_source


def import_flux(setup: FluxSetup, selected: Collection[Key]) -> list[ImportedComponent]:
    """Returns the Components, dependencies first. One that cannot replace its origin yet is suspended."""
    dependents, names = _dependents(setup), Counter(map(setup.component_key, selected))
    staying = frozenset(setup.applied.keys() - selected)
    while True:
        results = {}
        for key in selected:
            result = translate(Translated(setup.applied[key], setup, staying))
            waiting = (other for other in dependents[key] if other in staying)
            result = result._replace(notes=(*result.notes, *_stopped_dependents(waiting, setup)))
            results[key] = _as_safe_to_apply(result, setup, names)
        more = {key for key, result in results.items() if not result.takes_over} - staying
        if not more:
            ordered = (results[key] for group in reversed(switch_order(setup, selected)) for key in group)
            return [_with_selectors(result, setup, staying) for result in ordered]
        staying |= more


def switch_order(setup: FluxSetup, keys: Collection[Key]) -> list[list[Key]]:
    """Returns groups in the order in which Flux's objects are suspended and deleted: dependents first."""
    dependents = _dependents(setup)
    sorter = TopologicalSorter({key: [other for other in dependents[key] if other in keys] for key in keys})
    with suppress(CycleError):  # Flux applies no member of a cycle, so their order does not matter
        sorter.prepare()
    groups, rest = [], set(keys)
    while ready := sorter.get_ready():
        groups.append(sorted(ready))
        rest.difference_update(ready)
        sorter.done(*ready)
    return [*groups, sorted(rest)] if rest else groups


def _dependents(setup: FluxSetup) -> Mapping[Key, list[Key]]:
    found = defaultdict(list)
    for key, flux in setup.applied.items():
        with suppress(*MALFORMED):  # the translation reports it
            for dependency in dependencies_of(flux):
                found[dependency].append(key)
    return found


def _stopped_dependents(staying: Iterator[Key], setup: FluxSetup) -> Iterator[ImportNote]:
    for key in staying:
        if setup.applied[key].get("suspend"):
            yield ImportNote(f"the suspended {key} has it in spec.dependsOn: remove that entry before you resume it")
        else:
            yield ImportNote(f"Flux would stop updating {key}, which depends on it: switch that first, or both", True)


def _with_selectors(result: ImportedComponent, setup: FluxSetup, staying: Collection[Key]) -> ImportedComponent:
    if result.component is None:
        return result
    return result._replace(notes=(*result.notes, *note_selectors(result.origin, setup, staying)))


def _as_safe_to_apply(result: ImportedComponent, setup: FluxSetup, names: Counter[Key]) -> ImportedComponent:
    """Suspends a Component that is blocked, and leaves out one that would overwrite another."""
    if result.component is None:
        return result
    key, spec = Key.of(result.component), result.component["spec"]
    live = setup.objects.get(key, {})
    existing = bool(live.get("status", {}).get("inventory"))  # one without objects is usually a blocked takeover
    is_other = existing and _identity(live) != _identity(result.component)
    if names[key] > 1 or is_other or (existing and result.is_blocked):
        cause = "exists already" if existing else "would also replace another object: import one at a time"
        return result._replace(component=None, notes=(*result.notes, ImportNote(f"{key} {cause}", blocks=True)))
    suspended = result.component | {"spec": spec | {"suspend": True}}
    return result._replace(component=suspended) if result.is_blocked else result


def _identity(component: Raw) -> tuple[object, ...]:
    """Returns what tells an earlier import of the same object from another Component with that name."""
    spec = component["spec"]
    return qualified_source(component), posixpath.normpath(spec.get("path") or ""), spec.get("name")
