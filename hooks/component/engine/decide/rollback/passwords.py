"""Gives the manifests of an earlier revision the current passwords of `valuesFrom` and `substituteFrom` Secrets.

Whoever has changed such a password has changed it in the database too, and a rollback cannot undo that. The other
values of these Secrets, such as an image tag, are rolled back.

The revision cannot be rendered again. So an old password is replaced where it is recognized, and otherwise a field
that depends on it is taken from the manifests that were applied last.
"""

import json
import re
from base64 import b64decode, b64encode
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from typing import Any, NamedTuple
from urllib.parse import quote, quote_plus

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.secrets import unwrap_base64
from hooks.component.model.field_paths import differences, join_path, members
from hooks.component.model.passwords import PASSWORD_IN_TEXT, PASSWORD_PATH, is_distinctive
from hooks.component.model.redaction import is_secret
from hooks.component.model.secret_fields import EVERYTHING, FieldsByObject, SecretFields, data_path, object_id

_BASE64 = re.compile(r"[A-Za-z0-9+/]{2,}={0,2}")
_SALTED_HASH = re.compile(r"\$\w{1,8}\$[\w./$+=,]{20,}")
_ENCODED = re.compile(r"[\w+/=-]{16,}")
_CHECKSUM = re.compile("[0-9a-f]{64}")
_MAX_ENCODINGS = 3
_GO_ESCAPES = {ord(character): f"\\u{ord(character):04x}" for character in "<>&"}
"""How `toJson` writes these characters, which connection strings often have."""
_SPELLINGS: tuple[Callable[[str], str], ...] = (
    str.upper,
    str.lower,
    quote_plus,
    lambda text: quote(text, safe=""),
    lambda text: json.dumps(text, ensure_ascii=False)[1:-1].translate(_GO_ESCAPES),
    lambda text: json.dumps(text)[1:-1],
    lambda text: sha256(text.encode()).hexdigest(),
    str,
)
"""If two of them write the old password alike, the later counts, unless the applied manifest uses the other."""


class Passwords(NamedTuple):
    """Passwords by the name of their value or variable."""

    earlier: Mapping[str, str] | None
    """Those of the revision; None if they are unknown."""
    current: Mapping[str, str]
    all_values: Collection[str] = ()
    """The current values of the Secrets, including those that are no passwords."""

    @property
    def changed(self) -> list[tuple[str, str]]:
        """Each earlier password that has another value by now, with that value."""
        pairs = ((old, self.current.get(name, old)) for name, old in (self.earlier or {}).items())
        return sorted({(old, new) for old, new in pairs if old != new})

    @property
    def added(self) -> list[str]:
        """The current passwords of which the revision knows no earlier value."""
        return [value for name, value in self.current.items() if name not in (self.earlier or {})]


def select_passwords(values: Mapping[str, str], objects: Sequence[Raw]) -> dict[str, str]:
    """Returns the values that are named like a password or contain one, or that the objects use as one."""
    used = set()
    for obj in objects if values else ():
        for path, _, text in differences(None, obj):
            if isinstance(text, str) and (_is_secret_data(obj, path) or PASSWORD_PATH.search(path)):
                used.add(unwrap_base64(text) if _is_base64_field(obj, path) else text)
            if isinstance(text, str) and "@" in text:
                used.update(value for value in values.values() if f":{value}@" in text)
    return {
        name: value
        for name, value in values.items()
        if PASSWORD_PATH.search(name) or PASSWORD_IN_TEXT.search(value) or {value, _encode(value)} & used
    }


def with_current_passwords(
    objects: Sequence[Raw], fields: FieldsByObject | None, passwords: Passwords, applied: Sequence[Raw]
) -> list[Raw]:
    """`fields` are the secret fields of `objects`, and `applied` are the manifests that were applied last."""
    if not (passwords.changed or passwords.added):
        return list(objects)
    by_name = {_name(obj): obj for obj in applied}
    updated = []
    for obj in objects:
        secret = EVERYTHING if fields is None else fields.get(object_id(obj), SecretFields())
        updated.append(_Updater(obj, secret, passwords).update(obj, by_name.get(_name(obj)), ""))
    return updated


def _name(obj: Raw) -> tuple[str, object]:
    return object_id(obj), obj["metadata"].get("namespace")


class _Updater:
    """Updates the fields of one object."""

    def __init__(self, obj: Raw, fields: SecretFields, passwords: Passwords) -> None:
        self._obj = obj
        self._fields = fields
        changed = passwords.changed
        self._new = [new for _, new in changed]
        self._added = passwords.added
        self._all_values = passwords.all_values
        uses = Counter([*(old for old, _ in changed), *passwords.current.values()])
        self._distinctive = [(old, new) for old, new in changed if is_distinctive(old) and uses[old] == 1]
        changes = Counter(old for old, _ in changed)
        self._ordinary = [
            (old, new) for old, new in changed if changes[old] == 1 and (old, new) not in self._distinctive
        ]

    def update(self, value: Any, applied: Any, path: str) -> Any:
        if isinstance(value, str):
            update = self._update_base64 if _is_base64_field(self._obj, path) else self._update_text
            return update(value, applied if isinstance(applied, str) else None, path)
        parts, applied_parts = members(value), members(applied) or {}
        if isinstance(value, dict):
            return {
                name: self.update(member, applied_parts.get(f".{name}"), join_path(path, f".{name}"))
                for name, member in value.items()
            }
        if not isinstance(value, list):
            return value
        if parts is not None:
            items = zip(parts, value, strict=True)
            return [self.update(item, applied_parts.get(step), join_path(path, step)) for step, item in items]
        others = applied if isinstance(applied, list) and len(applied) == len(value) else [None] * len(value)
        return [self.update(item, other, path) for item, other in zip(value, others, strict=True)]

    def _update_base64(self, text: str, applied: str | None, path: str) -> str:
        """Finds passwords across line breaks. A value that a manifest has already keeps its lines, and its digest."""
        spellings = {unwrap_base64(wrapped): wrapped for wrapped in (applied or "", text)}
        updated = self._update_text(unwrap_base64(text), applied and unwrap_base64(applied), path)
        return spellings.get(updated, updated)

    def _update_text(self, text: str, applied: str | None, path: str) -> str:
        if path in ("metadata.name", "metadata.namespace"):
            return text
        is_data = _is_secret_data(self._obj, path)
        if self._new and self._fields.covers(data_path(self._obj, path)):
            text = self._replace_changed(text, applied, path)
        if applied is None or applied == text:
            return text
        # A longer text may have got its password with the very change that is rolled back.
        is_one_line = "\n" not in ((is_data and _decode(applied)) or applied).strip()
        added = self._added if is_one_line or self._fields.hides_all else ()
        required = [password for password in added if is_data or is_distinctive(password)]
        return applied if _lacks(text, applied, required) else text

    def _replace_changed(self, text: str, applied: str | None, path: str) -> str:
        """A password such as `postgres` may be in a text by chance, so it needs more evidence than a random one."""
        is_certain = not self._fields.hides_all
        is_data = _is_secret_data(self._obj, path)
        example = (is_data and _decode(applied or "")) or applied or ""
        updated = _replace(text, _spell(self._distinctive, example))
        if is_certain and text != applied:
            updated = _replace(updated, _spell(self._ordinary, example), once=True)
        if is_certain and "template.metadata.annotations" in path and updated == text and _CHECKSUM.fullmatch(text):
            # The Pods must restart, whichever of the two checksums they have.
            return sha256(json.dumps([text, self._new]).encode()).hexdigest()
        if applied is None or applied == text:
            return updated
        if _lacks(updated, applied, [new for new in self._new if is_certain or is_data or is_distinctive(new)]):
            return applied
        if not is_certain or updated != text or example in self._all_values:
            return updated
        return applied if _is_opaque(text, is_data) and _is_opaque(applied, is_data) else text


def _is_opaque(text: str, is_secret_data: bool) -> bool:
    """Recognizes a hash or an encoding, in which no password can be found."""
    plain = (_decode(text) if is_secret_data else None) or text
    return bool(_SALTED_HASH.search(plain) or _ENCODED.fullmatch(plain))


def _is_base64_field(obj: Raw, path: str) -> bool:
    return path.startswith("data." if is_secret(obj) else "binaryData.")


def _is_secret_data(obj: Raw, path: str) -> bool:
    return is_secret(obj) and data_path(obj, path).startswith("data.")


def _lacks(text: str, applied: str, passwords: Sequence[str]) -> bool:
    """Says whether the applied text has one of these passwords, and the other text does not."""
    removals = (_spell([(password, "")]) for password in passwords)
    return any(_replace(applied, removal) != applied and _replace(text, removal) == text for removal in removals)


def _spell(changed: Sequence[tuple[str, str]], example: str = "") -> dict[str, str]:
    """Returns the usual spellings of each old password, with that of the new one. `example` has new passwords."""
    pairs = [(spell(old), spell(new)) for old, new in changed for spell in _SPELLINGS]
    return dict(pairs) | {old: new for old, new in pairs if new in example}


def _replace(text: str, spelled: Mapping[str, str], *, once: bool = False, levels: int = _MAX_ENCODINGS) -> str:
    """Replaces passwords, also inside of base64. With `once`, only those that occur once."""
    found = [old for old in spelled if (text.count(old) == 1 if once else old in text)]
    if found:
        pattern = "|".join(map(re.escape, sorted(found, key=len, reverse=True)))
        text = re.sub(pattern, lambda match: spelled[match[0]], text)

    def replace_encoded(match: re.Match[str]) -> str:
        decoded = _decode(match[0])
        if decoded is None or (updated := _replace(decoded, spelled, once=once, levels=levels - 1)) == decoded:
            return match[0]
        return _encode(updated)

    return _BASE64.sub(replace_encoded, text) if levels and spelled else text


def _encode(text: str) -> str:
    return b64encode(text.encode()).decode()


def _decode(text: str) -> str | None:
    with suppress(ValueError):
        return b64decode(text, validate=True).decode()
    return None
