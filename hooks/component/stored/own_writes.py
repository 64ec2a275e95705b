"""What an operation writes to the objects that its chart looks up, and what the chart saw of them before."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw

Path = tuple[str, ...]
"""The names that lead to a field. A list counts as one field."""


class OwnWrite(NamedTuple):
    before: Raw | None
    """The written fields as the chart saw them, or the whole object if it is pruned. None for a new object."""
    written: Mapping[Path, tuple[Any, ...]]
    """For each field, the value of the manifest, and an earlier one that the object still has. None removes a field."""

    @property
    def is_pruned(self) -> bool:
        return self.before is not None and not self.written


class OwnWrites(NamedTuple):
    operation: int = 0
    """The revision in which that operation began."""
    by_key: Mapping[Key, OwnWrite] = {}

    def plain(self) -> list[Any]:
        writes = [(key, write.before, sorted(write.written.items())) for key, write in sorted(self.by_key.items())]
        return [self.operation, writes]


def read_own_writes(plain: Any) -> OwnWrites:
    """Reads the result of `OwnWrites.plain` from JSON. Raises ValueError or TypeError if it is something else."""
    operation, writes = plain
    return OwnWrites(int(operation), {Key(*map(str, key)): _read_write(*fields) for key, *fields in writes})


def _read_write(before: Any, written: Any) -> OwnWrite:
    fields = {tuple(map(str, path)): tuple(values) for path, values in written}
    if not (all(fields) and (before is None or isinstance(before.get("metadata"), dict))):
        raise ValueError("not a write of an object")
    return OwnWrite(before, fields)
