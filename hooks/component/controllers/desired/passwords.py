"""Keeps an upgrade from changing a generated password, or from giving it to another account, with the same seed.

A random value follows from the position of its call. So a new key, another entry in a loop, or a call that a `lookup`
makes unnecessary shifts the later values.
"""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from collections.abc import Awaitable, Callable, Container, Iterable, Mapping
from contextlib import suppress
from datetime import timedelta
from typing import NamedTuple

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.component.controllers.desired.random_seed import RandomSeed
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.engine.decide.ignored_fields import with_live_values
from hooks.component.engine.decide.managed_fields import HELM_MANAGERS
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import kinds, remedies
from hooks.component.model.faults import Fault, refused
from hooks.component.model.messages import explain
from hooks.component.model.names import OWNER_ID, SAP_OPERATOR_NAME
from hooks.component.model.status import Key
from hooks.component.render.job import Redrawn, value_fingerprint
from hooks.component.sources.secrets import CONFIG_MAP, SECRET
from hooks.kube.dynamic import ClusterClient

MIN_PASSWORD_LENGTH = 4
"""A shorter random value, such as a small number, may equal a fixed one by chance."""
LABEL_LENGTH = 16
"""How many characters before a generated value identify its place in a text."""
_WORD = re.compile(rb"[A-Za-z0-9]{%d,}" % MIN_PASSWORD_LENGTH)
_FOLLOWS_ARGUMENTS = re.compile(rb"(?s)-----BEGIN.*?-----END|LS0tLS1CRUdJTi[\w+/]*|\$2[aby]\$\d\d\$[\w./]{53}")
"""A key or certificate, also in base64, or a bcrypt hash. They use the seed, but must follow their arguments."""
PASSWORD_HOLDERS = {(resource.group, resource.kind): resource for resource in (SECRET, CONFIG_MAP)}
MIN_UNIQUE_LENGTH = 8
"""A random value of this length does not stand in a second place by chance."""
_HOOK_MANAGERS = (SAP_OPERATOR_NAME, *HELM_MANAGERS)
_CREATE_DURATION = timedelta(seconds=2)
"""The API server dates the entry in `managedFields` before admission, and the object after it."""
RenderReseeded = Callable[[], Awaitable[Mapping[Key, Dependent] | KubeFailure]]
"""Renders with another seed. If the templates fail, there are no objects, and every value counts as generated."""
Place = tuple[Key, str]
"""An object, and a key of its data."""


class Reuse(NamedTuple):
    """A generated value that `place` would get, although the live key `source` has it."""

    place: Place
    source: Place
    value: bytes
    is_looked_up: bool
    """The source keeps the value through a `lookup`, so its own call no longer runs, or no longer counts."""


async def protect_passwords(
    component: Component,
    desired: Desired,
    replaceable: Container[Key],
    render_reseeded: RenderReseeded,
    render_redrawn: Callable[[Redrawn], Awaitable[Desired | Fault | KubeFailure]],
    client: ClusterClient,
    deadline: Deadline,
) -> Desired | Fault | KubeFailure:
    """Draws another value where a lookup has kept the first one. Any other change or reuse needs a confirmation.

    The values in the objects `replaceable` may change without one.
    """
    reuses = await _find_reused(component, desired, render_reseeded, client, deadline)
    if isinstance(reuses, KubeFailure):
        return reuses
    results = _results(desired)
    avoidable = [reuse for reuse in reuses if reuse.is_looked_up and reuse.value in results]
    if avoidable:
        redrawn = await render_redrawn(tuple((reuse.value.decode(), _describe(reuse.place)) for reuse in avoidable))
        if not isinstance(redrawn, Desired):
            return redrawn
        desired = redrawn._replace(restored_hooks=desired.restored_hooks)
        renewed_places = {reuse.place for reuse in avoidable}
        reuses = [reuse for reuse in reuses if reuse.place not in renewed_places]
    replaced = await _find_replaced(component, desired, render_reseeded, client, deadline)
    if isinstance(replaced, KubeFailure):
        return replaced
    replaced = {place: version for place, version in replaced.items() if place[0] not in replaceable}
    change = "generate another value for" if replaced else "use a generated value again, for"
    changes = {_describe(place): version for place, version in replaced.items()} or {
        f"{_describe(place)} (as in {_describe(source)})": desired.objects[place[0]].digest
        for place, source, *_ in reuses
    }
    confirmation = Confirmation("new-passwords", sorted(changes.items()))
    if not changes or confirmation.is_given(component):
        return desired
    reason = "a call of a random function is new, has moved, or is in a changed text of tpl"
    recorded = {item.key for item in component.status.inventory}
    if not recorded or any(key not in recorded for key, _ in replaced):
        reason = "the existing value comes from Helm, a backup or other templates"
    cause = f"the upgrade would {change} {list_first(list(changes))}, because {reason}"
    return _ask_for_values(component, cause, confirmation)


async def with_restored_hooks(desired: Desired, client: ClusterClient, deadline: Deadline) -> Desired | KubeFailure:
    """Marks the Helm hooks whose Secrets exist, although neither the operator nor Helm has written them here.

    A hook that does not run now counts only if an operator once wrote its Secret. A user may have made it instead.
    """
    running = desired.running_hooks
    keys = filter(_is_secret, dict.fromkeys((*running, *(hook.key for hook in desired.secret_hooks))))
    found = await gather_or_fail(client.get(SECRET, key.namespace, key.name, deadline) for key in keys)
    if isinstance(found, KubeFailure):
        return found

    def is_restored(live: Raw) -> bool:
        """A restore may bring back `managedFields`. Their entries are then older than the Secret."""
        meta = live["metadata"]
        if Key.of(live) not in running and OWNER_ID not in dict_at(meta, "annotations"):
            return False
        created = parse_time(meta.get("creationTimestamp"))
        entries = (entry for entry in meta.get("managedFields") or () if entry.get("manager") in _HOOK_MANAGERS)
        times = filter(None, (parse_time(entry.get("time")) for entry in entries))
        return created is None or all(time + _CREATE_DURATION < created for time in times)

    return desired._replace(restored_hooks=frozenset(Key.of(live) for live in found if live and is_restored(live)))


async def check_helm_passwords(
    component: Component, desired: Desired, seed: RandomSeed, client: ClusterClient, deadline: Deadline
) -> Fault | KubeFailure | None:
    """Refuses to write the operator's own value in place of a password of Helm whose Secret or key is gone."""
    takeover = desired.operation.takeover
    if not (takeover and takeover.values):
        return None
    if isinstance(seed_bytes := await seed.read(), KubeFailure):
        return seed_bytes
    sources, lost = {kept.replaces: kept for kept in takeover.values}, set()
    for (key, name), text in _secret_texts(desired.objects).items():
        if not (kept := sources.get(value_fingerprint(seed_bytes, text))):
            continue
        found = await gather_or_fail(client.get(SECRET, item.namespace, item.name, deadline) for item in (kept, key))
        if isinstance(found, KubeFailure):
            return found
        source, live = (_contents(obj or {}) for obj in found)
        if kept.key not in source and live.get(name) != text:
            lost.add(f"{kept.key} in Secret {kept.namespace}/{kept.name}")
    confirmation = Confirmation("helm-passwords", [component.uid, sorted(lost)])
    if not lost or confirmation.is_given(component):
        return None
    cause = (
        f"Helm had generated {list_first(sorted(lost))}, which no longer exists. The operator cannot generate the same "
        "value, but Helm's saved records, a backup or a renamed Secret may have it"
    )
    return _ask_for_values(component, cause, confirmation)


def _ask_for_values(component: Component, cause: str, confirmation: Confirmation) -> Fault:
    keep = component.advisor.for_component(remedies.PASS_VALUES)
    return refused(explain(cause, keep, confirmation.advise(component, remedies.CONFIRM_NEW_VALUES)))


def _results(desired: Desired) -> list[bytes]:
    return sorted(text.encode() for text in desired.rendered.random_values if len(text) >= MIN_PASSWORD_LENGTH)


def _describe(place: Place) -> str:
    return f"{place[1]} in {place[0]}"


async def _find_replaced(
    component: Component, desired: Desired, render_reseeded: RenderReseeded, client: ClusterClient, deadline: Deadline
) -> dict[Place, str] | KubeFailure:
    """Finds the keys of Secrets and ConfigMaps that would get another generated value, each with its version.

    That includes objects that the Component is about to write for the first time, because they may exist already.
    """
    holders, results = desired.password_holders, _results(desired)
    # If the manifests show every result, all else that depends on the seed, such as a checksum, only follows them.
    reseeded: Mapping[Key, Dependent] | KubeFailure | None = holders if _are_all_shown(results, holders) else None
    results = [*results, *map(b64encode, results)]
    changes: dict[Place, str] = {}
    digests = {item.key: item.digest for item in component.status.inventory}
    # A restored Component has no inventory, and has forgotten which of its passwords Helm had generated.
    checked = holders if _is_restored(component) else {*desired.objects, *desired.restored_hooks, *digests}
    for key, holder in holders.items():
        resource = PASSWORD_HOLDERS.get(key[:2])
        if not (results and resource and key in checked) or holder.digest == digests.get(key) or holder.create_only:
            continue
        live = await client.get(resource, key.namespace, key.name, deadline)
        if isinstance(live, KubeFailure):
            return live
        wanted = _contents(with_live_values(holder, live).body) if live else {}
        for name, old in _contents(live or {}).items():
            if (new := wanted.get(name, old)) == old:
                continue
            if isinstance(reseeded := await render_reseeded() if reseeded is None else reseeded, KubeFailure):
                return reseeded
            other = _contents(reseeded[key].body).get(name, b"") if key in reseeded else b""
            if any(_replaces_value(old, new, value) for value in (*results, *_derived_words(new, other))):
                changes[key, name] = f"{dig(live, 'metadata', 'uid')} {holder.digest}"
    return changes


async def _find_reused(
    component: Component, desired: Desired, render_reseeded: RenderReseeded, client: ClusterClient, deadline: Deadline
) -> list[Reuse] | KubeFailure:
    """Finds the keys of Secrets that would get the generated value of another key.

    A chart may put one value in several places. Then all of them change with the seed. A renamed Secret keeps its keys.
    """
    objects, results = desired.objects, _results(desired)
    digests = {item.key: item.digest for item in component.status.inventory if _is_secret(item.key)}
    wanted = _secret_texts(objects)
    edited = {place: text for place, text in wanted.items() if objects[place[0]].digest != digests.get(place[0])}
    # The whole text counts too, because a template may have transformed the result.
    written = [
        (place, value) for place, text in edited.items() for value in dict.fromkeys((*results, text)) if value in text
    ]
    written = [(place, value) for place, value in written if results and len(value) >= MIN_UNIQUE_LENGTH]
    keys = [key for key in (objects if _is_restored(component) else digests) if written and _is_secret(key)]
    found = await gather_or_fail(client.get(SECRET, key.namespace, key.name, deadline) for key in keys)
    if isinstance(found, KubeFailure):
        return found
    live = {(Key.of(obj), name): text for obj in found if obj for name, text in _contents(obj).items()}
    reuses = []
    probe: Mapping[Key, Dependent] | KubeFailure | None = None
    for place, value in written:
        sources = [source for source, text in live.items() if value in text]
        if not sources or place in sources:
            continue
        if remaining := [source for source in sources if value in wanted.get(source, b"")]:
            if isinstance(probe := await render_reseeded() if probe is None else probe, KubeFailure):
                return probe
            reseeded = _secret_texts(probe)
            is_kept = all(value in reseeded.get(source, b"") for source in remaining)
            if value not in reseeded.get(place, b"") and (is_kept or not reseeded):
                reuses.append(Reuse(place, remaining[0], value, is_looked_up=is_kept))
        elif value in results and all(name != place[1] for _, name in sources):
            reuses.append(Reuse(place, sources[0], value, is_looked_up=False))
    return reuses


def _is_restored(component: Component) -> bool:
    """Whether the fingerprint, which the caller has checked, is all that the Component knows of its past."""
    return not (component.status.inventory or component.status.operation)


def _is_secret(key: Key) -> bool:
    return key[:2] == kinds.SECRET


def _secret_texts(objects: Mapping[Key, Dependent]) -> dict[Place, bytes]:
    secrets = ((key, obj.body) for key, obj in objects.items() if _is_secret(key))
    return {(key, name): text for key, obj in secrets for name, text in _contents(obj).items()}


def _are_all_shown(values: Iterable[bytes], desired: Mapping[Key, Dependent]) -> bool:
    holders = (holder.body for key, holder in desired.items() if key[:2] in PASSWORD_HOLDERS)
    texts = [text for body in holders for text in _contents(body).values()]
    return all(any(value in text for text in texts) for value in values)


def _derived_words(text: bytes, reseeded: bytes) -> set[bytes]:
    """Returns the words that change with the seed, such as a random value in lower case or its hash."""
    return set(_WORD.findall(_FOLLOWS_ARGUMENTS.sub(b"", text))) - set(_WORD.findall(reseeded))


def _replaces_value(old: bytes, new: bytes, generated: bytes) -> bool:
    """Whether the generated value in `new` takes the place of another value in `old`.

    It does if it follows a label, such as `password=`, that had another value. The label may have changed too, so a new
    value also replaces a word of its length that is gone.
    """
    before, found, _ = new.partition(generated)
    label = before.rpartition(b"\n")[2][-LABEL_LENGTH:]
    if not found or set(old.splitlines()) <= set(new.splitlines()):
        return False
    if label in old:
        return label + generated not in old
    lost_words = set(_WORD.findall(old)) - set(_WORD.findall(new))
    return generated not in old and any(len(word) == len(generated) for word in lost_words)


def _contents(obj: Raw) -> dict[str, bytes]:
    """Returns the decoded data of a Secret or ConfigMap. Invalid base64 is left out: the API server refuses it."""
    is_secret, contents = obj.get("kind") == "Secret", {}
    for name, value in dict_at(with_string_data_encoded(obj) if is_secret else obj, "data").items():
        with suppress(ValueError):
            contents[name] = b64decode(str(value or "")) if is_secret else str(value or "").encode()
    return contents


def with_string_data_encoded(body: Raw) -> Raw:
    texts, data = body.get("stringData"), body.get("data") or {}
    if body["kind"] != "Secret" or not isinstance(texts, dict) or not isinstance(data, dict):
        return body
    return body | {"data": data | {name: b64encode(str(text).encode()).decode() for name, text in texts.items()}}
