"""Shows a chart its own objects without the writes of the current operation. No I/O.

Helm renders once, so a chart never finds what the same operation has written. The operator renders again and again,
because changes by others must reach the templates. So a field that has the value from the manifest is shown with the
value that it had before, and any other field as it is.
"""

from collections.abc import Collection, Iterator, Mapping
from copy import deepcopy
from typing import Any

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.secrets import with_stored_data
from hooks.component.model.names import DIGEST
from hooks.component.model.resources import WORKLOAD_KINDS
from hooks.component.stored.own_writes import OwnWrite, Path

DATA_KINDS = (("", "Secret"), ("", "ConfigMap"))
HIDDEN_KINDS = (*DATA_KINDS, *WORKLOAD_KINDS)
"""A new object of another kind is shown at once, because charts need what the cluster assigns, such as an address."""
_DATA_FIELDS = ("data", "binaryData")
_CHANGED_BY_ANY_WRITE = (
    ("metadata", "resourceVersion"),
    ("metadata", "generation"),
    ("metadata", "annotations", DIGEST),
)


class OwnView:
    """Gives the answers of one render, and remembers them."""

    def __init__(self, writes: Mapping[Key, OwnWrite]) -> None:
        self._writes = writes
        self._live: dict[Key, Raw | None] = {}
        self._shown: dict[Key, Raw | None] = {}

    def show(self, key: Key, live: Raw | None) -> Raw | None:
        write = self._writes.get(key)
        self._live[key] = live
        self._shown[key] = _undo(write, live) if write else live
        return self._shown[key]

    def hidden_writes(self) -> dict[Key, tuple[Raw | None, Raw]]:
        """Returns the shown and the live object, for each existing object of which the render has missed a write."""
        return {key: (self._shown[key], live) for key, live in self._live.items() if live and self._shown[key] != live}

    def hidden_data(self) -> dict[Key, Raw]:
        """Returns the Secrets and ConfigMaps of which the render has missed a write, with only the written data."""
        hidden = {}
        for key, (_, live) in self.hidden_writes().items():
            written = self._writes[key].written
            data = {
                name: text for name, text in dict_at(live, "data").items() if text in written.get(("data", name), ())
            }
            if key[:2] in DATA_KINDS:
                hidden[key] = {"kind": key.kind, "data": data}
        return hidden

    def without(self, keys: Collection[Key]) -> "OwnView":
        """Returns a new view, which shows these objects as they are."""
        return OwnView({key: write for key, write in self._writes.items() if key not in keys})

    def next_writes(self, looked_up: Mapping[Key, Raw], dropped: Collection[Key]) -> dict[Key, OwnWrite]:
        """`looked_up` has the manifests that the lookups can find. `dropped` are the objects that the render lacks."""
        writes = {}
        for key, manifest in looked_up.items():
            if write := self._next_write(key, manifest):
                writes[key] = write
        for key, shown in self._shown.items():
            was_pruned = key in self._writes and self._writes[key].is_pruned and key not in looked_up
            if shown and (key in dropped or was_pruned) and key[:2] in DATA_KINDS:
                writes[key] = OwnWrite(_without_managed_fields(shown), {})
        return writes

    def _next_write(self, key: Key, manifest: Raw) -> OwnWrite | None:
        shown, fields = self._shown.get(key), _manifest_fields(manifest)
        if shown is None and key[:2] not in HIDDEN_KINDS:
            return None
        if shown is not None:
            fields = dict.fromkeys(_data_paths(key, shown)) | fields
            fields = {path: value for path, value in fields.items() if not _matches(dig(shown, *path), value)}
        written: dict[Path, tuple[Any, ...]] = {path: (value,) for path, value in fields.items()}
        # The next write may wait for its wave. Until then, the values of the last one must not look like an edit.
        earlier, live = self._writes.get(key), self._live.get(key)
        for path, value in _own_fields(earlier, live) if earlier and live else ():
            if value not in written.get(path, ()):
                written[path] = (*written.get(path, (dig(shown, *path),)), value)
        if shown is None:
            return OwnWrite(None, written)
        before: Raw = {"metadata": {}}
        for path in (*written, *_CHANGED_BY_ANY_WRITE):
            _put(before, path, dig(shown, *path))
        return OwnWrite(before, written) if written else None


def _undo(write: OwnWrite, live: Raw | None) -> Raw | None:
    if live is None:
        return write.before if write.is_pruned else None
    if write.is_pruned:
        return live
    own = dict(_own_fields(write, live))
    is_as_written = len(own) == len(write.written)
    if write.before is None:  # an object that others have changed is shown whole, because a part could mislead
        has_more_data = any(path not in write.written for path in _data_paths(Key.of(live), live))
        return None if is_as_written and not has_more_data else live
    if not own:
        return live
    shown = deepcopy(_without_managed_fields(live))
    for path in (*own, *(_CHANGED_BY_ANY_WRITE if is_as_written else ())):
        _put(shown, path, dig(write.before, *path))
    return shown


def _own_fields(write: OwnWrite, live: Raw) -> Iterator[tuple[Path, Any]]:
    """Yields the fields in which the live object has a written value, each with that value."""
    for path, values in write.written.items():
        matching = [value for value in values if _matches(dig(live, *path), value)]
        if matching:
            yield path, matching[0]


def _matches(live: Any, written: Any) -> bool:
    """Whether a write of this value can have had this result. The API server adds defaults, and drops empty values."""
    if written in (None, "", [], {}) or live is None:
        return not live and not written
    if isinstance(written, dict):  # quantities in `resources` come back in another notation
        members = (item for item in written.items() if item[0] != "resources" and item[1] not in (None, "", [], {}))
        return isinstance(live, dict) and all(_matches(live.get(name), value) for name, value in members)
    if isinstance(written, list):
        return isinstance(live, list) and len(live) == len(written) and all(map(_matches, live, written))
    return str(live) == str(written)


def _manifest_fields(manifest: Raw) -> dict[Path, Any]:
    meta = dict_at(manifest, "metadata")
    stored = with_stored_data(manifest)
    content = {name: value for name, value in stored.items() if name not in ("apiVersion", "kind", "status")}
    content["metadata"] = {name: meta.get(name) for name in ("labels", "annotations")}
    return dict(_flatten(content, ()))


def _flatten(value: Any, path: Path) -> Iterator[tuple[Path, Any]]:
    if isinstance(value, dict):
        for name, member in value.items():
            yield from _flatten(member, (*path, name))
    elif value is not None:
        yield path, value


def _data_paths(key: Key, obj: Raw) -> list[Path]:
    return [(field, name) for field in _DATA_FIELDS if key[:2] in DATA_KINDS for name in dict_at(obj, field)]


def _put(obj: Raw, path: Path, value: Any) -> None:
    """Sets a field. None removes it."""
    *parents, name = path
    if value is None:
        dict_at(obj, *parents).pop(name, None)
        return
    for parent in parents:
        if not isinstance(obj.get(parent), dict):
            obj[parent] = {}
        obj = obj[parent]
    obj[name] = value


def _without_managed_fields(obj: Raw) -> Raw:
    return obj | {"metadata": {name: value for name, value in obj["metadata"].items() if name != "managedFields"}}
