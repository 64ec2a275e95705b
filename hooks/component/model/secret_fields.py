"""Finds the fields of manifests that depend on secret inputs, by comparing them with a decoy render (`render.decoy`).

The operator stores the result with the manifests, because their inputs may be gone when a plan or a rollback needs it.
"""

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from hashlib import sha256
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.model.field_paths import join_path, members, outer_paths
from hooks.component.model.redaction import REDACTED, Redactor, is_secret

_MAX_REDACTED_PARTS = 50
"""Further secret lines of a field are hidden as a whole, because each is compared with all others."""


class SecretFields(NamedTuple):
    """The secret fields of one object."""

    public_parts: Mapping[str, Collection[str]] = {}
    """By the path of each secret field: the digests of its lines or list items that are not secret."""
    secret_names: Collection[str] = ()
    """The members whose name is secret too, each as the path of its parent, a line break, and its own path."""

    @property
    def hides_all(self) -> bool:
        return "" in self.public_parts

    def union(self, other: "SecretFields") -> "SecretFields":
        both = self.public_parts.keys() & other.public_parts.keys()
        common = {path: sorted({*self.public_parts[path]} & {*other.public_parts[path]}) for path in both}
        names = sorted({*self.secret_names, *other.secret_names})
        return SecretFields({**self.public_parts, **other.public_parts, **common}, names)

    def covers(self, path: str) -> bool:
        return any(outer in self.public_parts for outer in outer_paths(path))

    def has_field_inside(self, path: str) -> bool:
        return any(secret.startswith((f"{path}.", f"{path}[")) for secret in self.public_parts)

    def mask(self, path: str, part: str, redactor: Redactor) -> str:
        """Returns a line or a list item of a field, as far as it may be shown."""
        redacted = redactor.redact_value(part)
        if not self.covers(path):
            return redacted
        public = () if self.hides_all else self.public_parts.get(path, ())
        return redacted if _digest(part) in public or _digest(redacted) in public else REDACTED

    def mask_path(self, path: str) -> str:
        for parent, _, member in (name.partition("\n") for name in self.secret_names):
            if member in outer_paths(path):
                return join_path(parent, f".{REDACTED}")
        return path

    def has_secret_names(self, path: str) -> bool:
        return self.hides_all or any(name.partition("\n")[0] == path for name in self.secret_names)


EVERYTHING = SecretFields({"": ()})
FieldsByObject = Mapping[str, SecretFields]
"""By `object_id`. An object without secret fields is left out."""


def object_id(obj: Raw) -> str:
    """Has no Namespace, because a manifest may leave that out. Objects with the same ID share their secret fields."""
    return f"{obj.get('kind')}/{dict_at(obj, 'metadata').get('name')}"


def data_path(obj: Raw, path: str) -> str:
    """Returns the path that a field of a manifest has in the live object."""
    return path.replace("stringData", "data", 1) if is_secret(obj) and path.startswith("stringData") else path


def find_secret_fields(objects: Sequence[Raw], decoys: Sequence[Raw], redactor: Redactor) -> FieldsByObject:
    """Compares the objects of a render with their decoys. An object without a decoy is secret as a whole."""
    found: dict[str, SecretFields] = {}
    for obj, decoy in _pair(objects, decoys):
        fields = EVERYTHING if decoy is None else _compare(obj, decoy, redactor)
        if fields.public_parts:
            found[object_id(obj)] = fields.union(found.get(object_id(obj), SecretFields()))
    return found


def find_unknown_texts(live: Raw, manifest: Raw) -> SecretFields:
    """Returns the texts that only the live object has. Nothing is known about their inputs, so they count as secret."""
    differing = _differing(live, manifest, "")
    texts = ((path, value, known) for _, path, value, known in differing if isinstance(value, str | list))
    return SecretFields({path: _common_parts(value, known, Redactor()) for path, value, known in texts})


def parts_of(value: Any) -> list[str]:
    """Returns the lines of a text, or the items of a list."""
    if isinstance(value, list):
        return [item if isinstance(item, str) else json.dumps(item, ensure_ascii=False) for item in value]
    return value.splitlines() if isinstance(value, str) else []


def _pair(objects: Sequence[Raw], decoys: Sequence[Raw]) -> Iterator[tuple[Raw, Raw | None]]:
    """Pairs by name, and the rest by kind and order. A wrong pair only hides more, because no decoy has a secret."""
    names = set(map(object_id, objects))
    candidates: dict[object, list[Raw]] = defaultdict(list)
    for decoy in decoys:
        candidates[object_id(decoy) if object_id(decoy) in names else decoy.get("kind")].append(decoy)
    for obj in objects:
        fitting = candidates[object_id(obj)] or candidates[obj.get("kind")]
        yield obj, fitting.pop(0) if fitting else None


def _compare(obj: Raw, decoy: Raw, redactor: Redactor) -> SecretFields:
    public_parts, names = {}, []
    for parent, path, value, other in _differing(obj, decoy, ""):
        field = data_path(obj, path)
        is_data = is_secret(obj) and field.startswith("data.")
        public_parts[field] = [] if is_data else _common_parts(value, other, redactor)
        if parent is not None:
            names.append(f"{'data' if is_data else parent}\n{field}")
    return SecretFields(public_parts, names)


def _differing(value: Any, other: Any, path: str) -> Iterator[tuple[str | None, str, Any, Any]]:
    """Yields the fields of `value` that `other` lacks or has differently: a parent, the path, and both values.

    The parent is None unless `other` lacks the field. The fields inside of a missing field are yielded too.
    """
    if value == other or value is None:
        return
    own, others = members(value), members(other) or {}
    if own is None:
        yield None, path, value, other
        return
    for step, member in own.items():
        if step not in others and other is not None:
            yield path, join_path(path, step), None, None
        yield from _differing(member, others.get(step), join_path(path, step))


def _common_parts(value: Any, other: Any, redactor: Redactor) -> list[str]:
    """A line that quotes a secret verbatim counts in its redacted form, if the rest of the line is in both values."""
    own, others = dict.fromkeys(parts_of(value)), dict.fromkeys(parts_of(other))
    changed = [part for part in others if part not in own][:_MAX_REDACTED_PARTS]
    redacted = map(redactor.redact_value, [part for part in own if part not in others][:_MAX_REDACTED_PARTS])
    fitting = (part for part in redacted if any(_has_pieces(text, part.split(REDACTED)) for text in changed))
    return sorted(map(_digest, {*(own.keys() & others.keys()), *fitting}))


def _has_pieces(text: str, pieces: Sequence[str]) -> bool:
    """Says whether the text consists of these pieces, with anything between them."""
    if len(pieces) == 1 or not (text.startswith(pieces[0]) and text.endswith(pieces[-1])):
        return False
    position = 0
    for piece in pieces:
        if (position := text.find(piece, position)) < 0:
            return False
        position += len(piece)
    return True


def _digest(part: str) -> str:
    return sha256(part.encode(errors="replace")).hexdigest()[:8]


def read_secret_fields(plain: Mapping[str, Iterable[Any]]) -> FieldsByObject:
    """Reads the fields from the form that JSON gives them."""
    return {name: SecretFields(*fields) for name, fields in plain.items()}
