"""Finds the fields that updates leave alone: those in `spec.ignoreFields`, and those that the cluster fills in."""

import re
from collections.abc import Iterable, Iterator

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.model.faults import format_value
from hooks.component.model.kinds import PVC
from hooks.component.model.spec import IgnoredFields

Pointer = tuple[str, ...]
_POINTER = re.compile(r"(/([^/~]|~[01])+)+")
_RESERVED_PATHS = re.compile(r"/(\*|apiVersion|kind|metadata(?!/(labels|annotations)(/|$)))(/.*)?")
_UNSET_PVC_VALUES = {"storageClassName": (None,), "volumeName": (None, "")}
"""The values with which a manifest leaves a field to the cluster. An empty `storageClassName` means no class."""


def pointer_faults(rules: Iterable[IgnoredFields]) -> Iterator[str]:
    for index, rule in enumerate(rules):
        for path in rule.paths:
            field = f"spec.ignoreFields[{index}].paths has {format_value(path)}"
            if not _POINTER.fullmatch(path):
                yield f"{field}: write a JSON pointer such as /spec/replicas, with ~1 for a / in a key"
            elif _RESERVED_PATHS.fullmatch(path):
                yield f"{field}, which the operator needs: specify a label, an annotation, or a field outside metadata"


def pointers_for(key: Key, rules: Iterable[IgnoredFields]) -> tuple[Pointer, ...]:
    """Returns the fields of this object that the rules name."""
    fields = key._asdict().items()
    matching = (rule for rule in rules if all(getattr(rule, field) in (None, value) for field, value in fields))
    return tuple(_parse_pointer(path, key) for rule in matching for path in rule.paths)


def fields_left_to_cluster(key: Key, manifest: Raw) -> tuple[Pointer, ...]:
    """Returns the immutable fields that the manifest names without a value, as templates often do.

    Once the cluster has filled one in, the API server would refuse each update for clearing it.
    """
    spec = dict_at(manifest, "spec") if key[:2] == PVC else {}
    return tuple(("spec", name) for name, value in spec.items() if value in _UNSET_PVC_VALUES.get(name, ()))


def _parse_pointer(path: str, key: Key) -> Pointer:
    """Splits a JSON pointer. A Secret's `stringData` becomes `data`, where all its values are written and stored."""
    first, *rest = (step.replace("~1", "/").replace("~0", "~") for step in path.split("/")[1:])
    return ("data" if (*key[:2], first) == ("", "Secret", "stringData") else first, *rest)
