"""Renews the random values with which a template forces a restart of Pods or a new run of a Job.

Random values are stable, so that passwords never change. But charts also write `rollme: {{ randAlphaNum 5 }}` into a
Pod template, or a random suffix into the name of a Job, and expect a new value in each upgrade. Such calls are
recognized by where their result appears, because a template does not say what a value is for. A second render with new
results for them must change nothing else.

The new results follow from the revision number of the upgrade. So a restore that loses this number restarts Pods once.
"""

import json
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from typing import Any

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import POD_METADATA, RUN_KINDS, has_ttl
from hooks.component.model.names import HOOK
from hooks.component.render.fault import BadInput
from hooks.component.render.text_warnings import manifest_name

_PREFIX_LENGTH = 4
"""Templates shorten random values, so only this many characters are searched for."""


def renew_triggers(
    objects: list[Raw], results: Mapping[str, str], render: Callable[[frozenset[str]], list[Raw]]
) -> list[Raw]:
    """Returns the objects with new triggers. `results` has the value of each call; `render` renews the given calls."""
    if not results:
        return objects
    triggers = json.dumps([list(_triggers(obj)) for obj in objects]).lower()
    secrets = "\n".join(text for obj in objects for text in _secret_values(obj))
    calls = frozenset(call for call, text in results.items() if _appears_in(triggers, text) and text not in secrets)
    if not calls:
        return objects
    try:
        renewed = render(calls)
    except BadInput:  # the templates accept the stable values
        return objects
    return renewed if _stable_parts(objects, renewed) == _stable_parts(renewed, objects) else objects


def _appears_in(triggers: str, text: str) -> bool:
    data = text.encode(errors="replace")
    forms = (text[:_PREFIX_LENGTH], b64encode(data).decode()[:_PREFIX_LENGTH], sha256(data).hexdigest()[:8])
    return bool(text) and any(json.dumps(form)[1:-1].lower() in triggers for form in forms)


def _secret_values(obj: Raw) -> Iterator[str]:
    if obj.get("kind") != "Secret":
        return
    yield from map(str, dict_at(obj, "stringData").values())
    for value in dict_at(obj, "data").values():
        with suppress(ValueError):
            yield b64decode(str(value)).decode(errors="replace")


def _triggers(obj: Raw) -> Iterator[Any]:
    """Yields the values whose change restarts Pods or runs a Job. A Helm hook runs in each upgrade anyway."""
    if HOOK in annotations_of(obj):
        return
    if _runs_once(obj):
        yield manifest_name(obj).name
    if not _runs_once(obj) or has_ttl(obj):
        found: list[Any] = []
        _without_pod_metadata(obj.get("spec"), found)
        yield from (list(dict_at(metadata).values()) for metadata in found)


def _stable_parts(objects: Sequence[Raw], others: Sequence[Raw]) -> list[str]:
    """Returns all that must be equal in both renders. A Job that keeps its name and stays cannot be changed."""
    other_runs = {manifest_name(obj).name for obj in others if _runs_once(obj)}
    parts = []
    for obj in objects:
        if not _runs_once(obj):
            parts.append(obj | {"spec": _without_pod_metadata(obj.get("spec"), [])})
        elif manifest_name(obj).name in other_runs and not has_ttl(obj) and HOOK not in annotations_of(obj):
            parts.append(obj)
    return sorted(json.dumps(part, sort_keys=True) for part in parts)


def _without_pod_metadata(value: Any, removed: list[Any], path: tuple[str, ...] = ()) -> Any:
    """Returns a spec without the annotations and labels of its Pods, and adds them to `removed`.

    Lists are not entered: the only metadata in them is that of `volumeClaimTemplates`, which cannot be changed.
    """
    if not isinstance(value, dict):
        return value
    kept = {}
    for name, member in value.items():
        if name in POD_METADATA or (*path[-2:], name) == ("template", "metadata", "labels"):
            removed.append(member)
        else:
            kept[name] = _without_pod_metadata(member, removed, (*path, name))
    return kept


def _runs_once(obj: Raw) -> bool:
    return manifest_name(obj)[:2] in RUN_KINDS
