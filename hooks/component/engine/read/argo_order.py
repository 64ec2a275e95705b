"""Gives objects the order that Argo CD's hooks and sync waves ask for, if the Component has `spec.argoOrder`.

It is a choice, because a source may have these annotations although Argo CD has never applied it.
"""

import re
from collections.abc import Iterable, Sequence

from hooks.common.kube_types.keys import Key
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.validation import MemberIndex
from hooks.component.model.digest import digest
from hooks.component.model.helm import annotation_values, annotations_of
from hooks.component.model.kinds import RUN_KINDS
from hooks.component.model.names import APPLY_ORDER, ARGO_HOOK, ARGO_WAVE, DELETE_ORDER, RECONCILE_POLICY

_PHASE_OFFSETS = {"presync": -20_000, "sync": 0, "postsync": 20_000}
_MAX_WAVE = 9_999
"""Larger sync waves count as this one, so that the phases do not overlap."""
_INTEGER = re.compile(r"[-+]?[0-9]{1,18}")


def with_argo_order(dependents: Sequence[Dependent]) -> tuple[Dependent, ...]:
    """Returns the dependents with their waves, and with hooks that run in each release. Own annotations win."""
    ordered = [_in_argo_waves(obj) for obj in dependents]
    index = MemberIndex(ordered)
    release = digest(sorted(obj.digest for obj in ordered if not obj.unmanaged))
    return tuple(_with_release_digest(_around_members(obj, index), release) for obj in ordered)


def find_ignored_order(dependents: Iterable[Dependent]) -> list[Key]:
    """Returns the objects that Argo CD would apply at another time than a Component without `spec.argoOrder`."""
    return [obj.key for obj in dependents if _argo_wave(obj) and APPLY_ORDER not in annotations_of(obj.body)]


def _in_argo_waves(dependent: Dependent) -> Dependent:
    """Argo CD deletes and prunes the highest wave first."""
    wave = _argo_wave(dependent)
    return _with_waves(dependent, wave, -wave)


def _with_waves(dependent: Dependent, apply_order: int, delete_order: int) -> Dependent:
    annotations = annotations_of(dependent.body)
    return dependent._replace(
        apply_order=dependent.apply_order if APPLY_ORDER in annotations else apply_order,
        delete_order=dependent.delete_order if DELETE_ORDER in annotations else delete_order,
    )


def _argo_wave(dependent: Dependent) -> int:
    """An object of several phases is applied in the first one. As in Argo CD, an invalid sync wave counts as 0."""
    phases = annotation_values(dependent.body, ARGO_HOOK) & _PHASE_OFFSETS.keys()
    offset = min((_PHASE_OFFSETS[phase] for phase in phases), default=0)
    text = annotations_of(dependent.body).get(ARGO_WAVE, "")
    wave = int(text) if _INTEGER.fullmatch(text) else 0
    return offset + max(-_MAX_WAVE, min(wave, _MAX_WAVE))


def _around_members(dependent: Dependent, index: MemberIndex) -> Dependent:
    """Moves a Namespace or a CRD into the first wave that needs it, and into the last such delete wave."""
    group = [dependent, *index.members_of(dependent.key, dependent.managed_types)]
    return _with_waves(dependent, min(obj.apply_order for obj in group), max(obj.delete_order for obj in group))


def _with_release_digest(dependent: Dependent, release: str) -> Dependent:
    """Lets a hook run again when any manifest changes. A commit that changes none is no release."""
    annotations = annotations_of(dependent.body)
    if dependent.key[:2] not in RUN_KINDS or ARGO_HOOK not in annotations or RECONCILE_POLICY in annotations:
        return dependent
    return dependent._replace(digest=digest([dependent.digest, release]))
