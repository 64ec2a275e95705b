"""Gives the running revision new passwords while another release waits.

The approved templates are gone by then, and the waiting ones must not decide anything. So the passwords are replaced in
the stored manifests, as in a rollback. That is done only if each field that depends on a secret input is known to be
right afterwards, because a Secret with a new password and its old hash would lock the application out. The render of
the waiting release, which has the new passwords, only serves as evidence.
"""

import re
from base64 import b64decode
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.gate.rotation import find_differences, is_rotation
from hooks.component.engine.decide.rollback.passwords import Passwords, with_current_passwords
from hooks.component.engine.read.helm_hooks import events_of
from hooks.component.model.field_paths import differences
from hooks.component.model.redaction import is_secret
from hooks.component.model.secret_fields import FieldsByObject, SecretFields, data_path, object_id

_PLAIN_PASSWORD = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{11,}")
"""Such a password is in no text by chance, and no file format needs to escape it."""
_MAY_BE_HASH = re.compile(r"[A-Za-z0-9+=$]{16,}|\$\w{1,8}\$|[0-9a-f]{8,}")
_UPGRADE_EVENTS = frozenset({"pre-upgrade", "post-upgrade"})


def rotate_passwords(
    running: Sequence[Raw], fields: FieldsByObject, passwords: Passwords, waiting: Sequence[Raw]
) -> list[Raw] | None:
    """Returns the manifests with the current passwords, or None if that is not known to be safe."""
    rotated = with_current_passwords(running, fields, passwords, applied=())
    if not is_rotation(find_differences(running, rotated), has_approved_templates=True):
        return None
    evidence = {_identify(obj): obj for obj in waiting}
    for before, after in zip(running, rotated, strict=True):
        if after != before and events_of(before) & _UPGRADE_EVENTS:
            return None  # only an upgrade would write it
        secret = fields.get(object_id(before))
        if secret and not _are_fields_right(before, after, evidence.get(_identify(before)), secret, passwords):
            return None
    return rotated


def _identify(obj: Raw) -> tuple[str, object]:
    return object_id(obj), obj["metadata"].get("namespace")


def _are_fields_right(before: Raw, after: Raw, waiting: Raw | None, secret: SecretFields, passwords: Passwords) -> bool:
    old_fields, new_fields = _read_fields(before), _read_fields(after)
    waiting_fields = _read_fields(waiting) if waiting else {}
    for path in filter(secret.covers, old_fields):
        old, new, rendered = old_fields[path], new_fields.get(path), waiting_fields.get(path)
        if new == rendered:
            continue
        if new == old:
            is_right = isinstance(old, str) and _comes_from_other_value(old, passwords)
        else:  # outside of Secrets, `is_rotation` has accepted only checksums
            is_right = not is_secret(before) or (rendered != old and _is_simple_replacement(old, new, passwords))
        if not is_right:
            return False
    return True


def _comes_from_other_value(text: str, passwords: Passwords) -> bool:
    """Says whether a field is another value of the Secrets, or has one, and nothing that could be a hash."""
    if text.strip() in passwords.all_values:
        return True
    return any(value in text for value in passwords.all_values) and not _MAY_BE_HASH.search(text)


def _is_simple_replacement(old: Any, new: Any, passwords: Passwords) -> bool:
    """Says whether the field is a password, or contains only passwords that need no escaping."""
    if (str(old).strip(), str(new).strip()) in passwords.changed:
        return True
    return all(_PLAIN_PASSWORD.fullmatch(password) for pair in passwords.changed for password in pair)


def _read_fields(obj: Raw) -> Mapping[str, Any]:
    """Returns the innermost fields by their path in the live object. The data of a Secret is decoded."""
    found = {}
    for path, _, value in differences(None, obj):
        found[data_path(obj, path)] = value
        if is_secret(obj) and path.startswith("data."):
            with suppress(ValueError, TypeError):
                found[path] = b64decode(value).decode()
    return found
