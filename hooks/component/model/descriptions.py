"""`Kinds`, the descriptions of all kinds: the built-in ones, and those that CRDs have in an annotation.

A kind describes itself in its CRD, so that neither operator imports the other, and any other operator can take part.
The inventory does not store the descriptions, because the CRD exists for as long as one of its objects does.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from functools import cache, cached_property, lru_cache
from importlib.resources import files

from pydantic import ValidationError

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION, IrreversibleField, KindDescription, Reference
from hooks.common.text import list_first, one_line
from hooks.component.model.kinds import COMPONENT_KIND, CRD, NAMESPACE, PVC, STATEFUL_SET, is_custom
from hooks.component.model.names import PRUNE

GroupKind = tuple[str, str]

_UNDESCRIBED = KindDescription()
_DATA = KindDescription(data=True)
_BUILT_IN = {
    NAMESPACE: _DATA,
    COMPONENT_KIND: KindDescription(data=True, instructions=(PRUNE,)),
    ("", "PersistentVolume"): _DATA,
    ("snapshot.storage.k8s.io", "VolumeSnapshot"): _DATA,
    CRD: KindDescription(  # with an older schema, objects would lose fields
        data=True, instructions=(KIND_DESCRIPTION,), irreversible=(IrreversibleField(field="spec"),)
    ),
    PVC: KindDescription(
        data=True, irreversible=(IrreversibleField(field="spec.resources.requests.storage", grows=True),)
    ),
    STATEFUL_SET: KindDescription(  # by default, its PVCs outlive it
        irreversible=(
            IrreversibleField(field="spec.volumeClaimTemplates.*.spec.resources.requests.storage", grows=True),
        )
    ),
}


class Kinds:
    """`annotations` has the text of each CRD's description. A kind without a description has an empty one."""

    def __init__(self, annotations: Mapping[GroupKind, str]) -> None:
        parsed = {kind: _parse(text) for kind, text in annotations.items()}
        self.faults = {kind: found for kind, found in parsed.items() if isinstance(found, str)}
        """Why the description of a kind is invalid."""
        valid = {kind: found for kind, found in parsed.items() if not isinstance(found, str)}
        self._described = _read_cloud_kinds() | _BUILT_IN | valid

    def __getitem__(self, kind: GroupKind) -> KindDescription:
        return self._described.get(kind, _UNDESCRIBED)

    def __iter__(self) -> Iterator[GroupKind]:
        return iter(self._described)

    @cached_property
    def instructions(self) -> tuple[str, ...]:
        """The prefixes of all kinds. They apply to every object, because an operator may also read a Namespace's."""
        return tuple(sorted({prefix for found in self._described.values() for prefix in found.instructions}))

    @cached_property
    def containers(self) -> frozenset[GroupKind]:
        """The kinds whose deletion deletes other objects too."""
        parents = (target_kind(kind, reference) for kind in self for reference in self[kind].partOf)
        return frozenset((NAMESPACE, CRD, *parents))

    @cached_property
    def data_containers(self) -> frozenset[GroupKind]:
        """The custom kinds that have parts with data."""
        with_data = (kind for kind in self if self[kind].data)
        return frozenset(target_kind(kind, reference) for kind in with_data for reference in self[kind].partOf)

    @cached_property
    def copies(self) -> frozenset[GroupKind]:
        """The kinds of backups and snapshots: they hold data, and use nothing but other data."""
        with_data = {kind for kind in self if self[kind].data}
        used = {kind: {target_kind(kind, reference) for reference in self[kind].uses} for kind in with_data}
        return frozenset(kind for kind, targets in used.items() if targets and targets <= with_data)

    @cached_property
    def referenced(self) -> frozenset[GroupKind]:
        """The custom kinds whose objects can contain others, or be used by them."""
        references = ((kind, reference) for kind in self for reference in (*self[kind].partOf, *self[kind].uses))
        return frozenset(target for pair in references if "." in (target := target_kind(*pair))[0])

    @cached_property
    def followers(self) -> frozenset[GroupKind]:
        """The kinds whose external resources get each new password from a Secret."""
        return frozenset(kind for kind in self if any(reference.follows for reference in self[kind].uses))

    @cached_property
    def related(self) -> frozenset[GroupKind]:
        """The custom kinds whose deletion depends on other objects, or on a setting that their operator reads."""
        found: set[GroupKind] = set()
        for kind, description in self._described.items():
            references = (*description.partOf, *description.uses)
            if references or description.protectedBy or description.pausedBy:
                found |= {kind, *(target_kind(kind, reference) for reference in references)}
        return frozenset(kind for kind in found if "." in kind[0])

    def dependents_of(self, deleted: Collection[GroupKind]) -> set[GroupKind]:
        """Returns the kinds of the parts at any depth, and of the users of the `deleted` kinds and of those parts."""
        parts: set[GroupKind] = set()
        while more := self._referring({*deleted, *parts}, "partOf") - parts:
            parts |= more
        return parts | self._referring({*deleted, *parts}, "uses")

    def _referring(self, targets: Collection[GroupKind], relation: str) -> set[GroupKind]:
        references = ((kind, reference) for kind in self for reference in getattr(self[kind], relation))
        return {kind for kind, reference in references if target_kind(kind, reference) in targets}

    def how_to_enable(self, kind: GroupKind) -> str | None:
        """Returns what an administrator must enable to get this kind, if another kind of its group says that."""
        hints = (self[other].optionalKinds.get(kind[1]) for other in self if other[0] == kind[0])
        return next(filter(None, hints), None)


def target_kind(kind: GroupKind, reference: Reference) -> GroupKind:
    return kind[0] if reference.group is None else reference.group, reference.kind


def may_hold_data(key: Key) -> bool:
    """Says whether objects of this kind hold data, or usually own PVCs. Any custom kind may do either."""
    return key[:2] in _BUILT_IN or is_custom(key)


@cache
def default_kinds() -> Kinds:
    """Returns what is known without reading a CRD."""
    return Kinds({})


@lru_cache(1024)
def _parse(text: str) -> KindDescription | str:
    try:
        return KindDescription.model_validate_json(text)
    except ValidationError as error:
        faults = (": ".join(filter(None, (".".join(map(str, part["loc"])), part["msg"]))) for part in error.errors())
        return one_line(list_first(list(faults)))


@cache
def _read_cloud_kinds() -> dict[GroupKind, KindDescription]:
    """Reads the descriptions of the cloud kinds, which apply where no CRD gives one, as without a cluster."""
    kinds = json.loads(files(__package__).joinpath("cloud_kinds.json").read_text(encoding="utf-8"))["kinds"]
    parts = ((name.partition("."), json.dumps(description)) for name, description in kinds.items())
    return {(group, kind): KindDescription.model_validate_json(text) for (kind, _, group), text in parts}
