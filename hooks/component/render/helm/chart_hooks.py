"""Translates Helm's annotations for hooks and kept resources into the operator's waves and policies."""

from __future__ import annotations

import re
from typing import Any

from hooks.component.model import names
from hooks.component.render.fault import BadInput

HOOK = "helm.sh/hook"
WEIGHT = "helm.sh/hook-weight"
DELETION = "helm.sh/hook-delete-policy"

HEAVIEST = 100
"""Hooks take the waves from -201 to -1 and from 1 to 201, around wave 0 of the other objects."""
_INSTALL = frozenset({"pre-install", "post-install"})
_UPGRADE = frozenset({"pre-upgrade", "post-upgrade"})
_NEVER_RUN = frozenset({"test", "test-success", "test-failure", "pre-rollback", "post-rollback"})


def translated(objects: list[dict[str, Any]], revision: int) -> list[dict[str, Any]]:
    """Returns the objects of a chart that belong to this revision, with the operator's annotations."""
    kept = []
    for item in objects:
        meta = item.get("metadata")
        if isinstance(meta, dict) and isinstance(meta.get("annotations"), dict):
            try:
                added = _annotations(meta["annotations"], revision)
            except BadInput as fault:
                raise BadInput(f"{item['kind']} {meta.get('name')}: {fault}") from None
            if added is None:
                continue
            meta["annotations"] |= added
        kept.append(item)
    return kept


def _annotations(given: dict[str, Any], revision: int) -> dict[str, str] | None:
    for name in given:
        if name.startswith(names.PREFIX) and name not in (names.DISABLE_SUBSTITUTION, names.MOVED):
            raise BadInput(f"a chart must not set the annotation {name}: add it with spec.postBuild.patches")
    added = {names.DELETE_POLICY: "orphan"} if _words(given, names.RESOURCE_POLICY, {"keep"}) else {}
    types = _words(given, HOOK, {*_INSTALL, *_UPGRADE, *_NEVER_RUN})
    if not types:
        return added
    running = (types & _UPGRADE if revision > 1 else None) or types & _INSTALL
    return added | _hook(given, running) if running else None


def _hook(given: dict[str, Any], types: set[str]) -> dict[str, str]:
    weight = str(given.get(WEIGHT) or 0).strip()
    if not re.fullmatch(r"[+-]?\d{1,9}", weight) or abs(int(weight)) > HEAVIEST:
        raise BadInput(f'{WEIGHT} is "{weight}", but must be a whole number from -{HEAVIEST} to {HEAVIEST}')
    moments = {name.partition("-")[0] for name in types}
    added = {
        names.RECONCILE_POLICY: "on-object-or-component-change" if types & _UPGRADE else "once",
        names.APPLY_ORDER: str(int(weight) + (-HEAVIEST - 1 if "pre" in moments else HEAVIEST + 1)),
    }
    deletion = _words(given, DELETION, {"before-hook-creation", "hook-succeeded"})
    if not deletion or "before-hook-creation" in deletion:
        added[names.UPDATE_POLICY] = "recreate"
    if "hook-succeeded" in deletion:
        added[names.PURGE_ORDER] = str(2 * HEAVIEST + 1 if "post" in moments else -1)
    return added


def _words(given: dict[str, Any], name: str, supported: set[str]) -> set[str]:
    words = {word.strip().lower() for word in str(given.get(name) or "").split(",")} - {""}
    if others := sorted(words - supported):
        raise BadInput(
            f'the operator does not support "{others[0]}" in the annotation {name}: '
            "change the chart, or switch this object off in its values"
        )
    return words
