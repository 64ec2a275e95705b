"""Reads the operator's annotations on a manifest."""

import re
from collections.abc import Callable, Mapping
from datetime import timedelta
from functools import partial
from typing import TypeVar

from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_duration
from hooks.component.model.faults import format_value
from hooks.component.model.gitops_annotations import forbids_deletion, is_skipped, update_policy
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import DELETE_POLICY, DIGEST, MOVED, UPDATE_POLICY
from hooks.component.model.policies import DeletePolicy, P, UpdatePolicy, read_policy

MIN_WAVE, MAX_WAVE = -32768, 32767
"""Range of waves."""

_INTEGER = re.compile(r"[-+]?[0-9]{1,9}")
T = TypeVar("T")


class AnnotationReader:
    """Reads the annotations of one manifest. An empty value counts as absent; `faults` collects the invalid ones."""

    def __init__(self, values: Mapping[str, str]) -> None:
        self._values = values
        self.faults: list[str] = []

    def policy(self, name: str, default: P) -> P:
        return self._read(name, partial(read_policy, type(default)), default)

    def flag(self, name: str) -> bool:
        return self._read(name, _parse_flag, False)

    def order(self, name: str) -> int | None:
        return self._read(name, _parse_order, None)

    def interval(self, name: str, default: timedelta) -> timedelta:
        return self._read(name, read_interval, default)

    def is_unmanaged(self, manifest: Raw) -> bool:
        return self.flag(MOVED) or is_skipped(manifest)

    def update_policy(self, manifest: Raw, default: UpdatePolicy) -> UpdatePolicy:
        """Our annotation wins over those of other tools."""
        return self.policy(UPDATE_POLICY, update_policy(manifest) or default)

    def _read(self, name: str, parse: Callable[[str], T | None], default: T) -> T:
        text = self._values.get(name, "").strip()
        if not text:
            return default
        try:
            value = parse(text)
        except ValueError as error:
            self.faults.append(f"the annotation {name} is {format_value(text)}: {error}")
            return default
        return default if value is None else value


def _parse_flag(text: str) -> bool:
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    raise ValueError('expected "true" or "false"')


def own_delete_policy(obj: Raw) -> DeletePolicy | None:
    """Returns the delete policy that a manifest or live object sets for itself, also with annotations of other tools.

    The most careful policy wins, and an unreadable value keeps the object.
    """
    try:
        own = read_policy(DeletePolicy, str((obj["metadata"].get("annotations") or {}).get(DELETE_POLICY, "")))
    except ValueError:
        return DeletePolicy.ORPHAN
    keeps = (forbids_deletion(obj, deleting) or bool(own and own.keeps(deleting)) for deleting in (False, True))
    on_apply, on_delete = keeps
    if on_apply:
        return DeletePolicy.ORPHAN if on_delete else DeletePolicy.ORPHAN_ON_APPLY
    return DeletePolicy.ORPHAN_ON_DELETE if on_delete else own


def has_keep_policy(obj: Raw) -> bool:
    """Says whether the object's own delete policy keeps it in some case."""
    return own_delete_policy(obj) not in (None, DeletePolicy.DELETE)


def applied_digest(live: Raw) -> object:
    """Returns the digest of the manifest that was last applied to a live object."""
    return annotations_of(live).get(DIGEST)


def _parse_order(text: str) -> int:
    if _INTEGER.fullmatch(text) and MIN_WAVE <= int(text) <= MAX_WAVE:
        return int(text)
    raise ValueError(f"expected an integer from {MIN_WAVE} to {MAX_WAVE}")


def read_interval(text: str) -> timedelta | None:
    """Parses a duration. Returns None for 0, which means the default. Raises ValueError if it is invalid."""
    try:
        return parse_duration(text) or None
    except ValueError:
        raise ValueError("expected a duration such as 90s, 10m or 1h30m") from None
