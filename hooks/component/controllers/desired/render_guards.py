"""Blocks pruning and overwriting when a valid render may be incomplete, or would change generated values.

Without a fingerprint, a second render with another seed shows which fields are generated, and these must agree with the
live objects.
"""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from collections.abc import Awaitable, Callable, Container, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.component.controllers.desired.random_seed import NEW_KEY
from hooks.component.engine.decide.ignored_fields import with_live_values
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.faults import Fault, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.messages import explain
from hooks.component.model.names import DIGEST
from hooks.component.model.status import Item, Key
from hooks.component.names import KEY_SECRET
from hooks.component.render.process import RenderResult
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


def check_complete(
    component: Component,
    rendered: RenderResult,
    desired: Mapping[Key, Dependent],
    hook_names: Container[tuple[str, str]],
) -> Fault | None:
    """Refuses a source without manifests, and changes that may be caused by an unavailable API group."""
    needed = [item for item in component.status.inventory if item.is_needed]
    dropped = [item for item in needed if item.key not in desired and (item.kind, item.name) not in hook_names]
    # A chart without templates still has its folder crds.
    if rendered.blank and any(not desired or item.key[:2] != CRD for item in dropped):
        written = sorted((item.key, str(item.lastAppliedAt)) for item in dropped)
        confirmation = Confirmation("empty", [component.uid, component.status.lastAppliedRevision, written])
        if not confirmation.is_given(component):
            path = component.spec.path if component.spec else None
            subject = f'spec.path "{path}" of the source' if path else "the source"
            cause = f"{subject} has no manifest, so {_format_keys(dropped)} would be removed"
            confirm = confirmation.advise(component, remedies.CONFIRM_DELETION, objects="the objects")
            return refused(explain(cause, component.advisor.for_component(remedies.RESTORE_FILES), confirm))
    changed = [item for item in needed if item.key in desired and desired[item.key].digest != item.digest]
    if rendered.unavailable and (dropped or changed):
        return refused(
            "the templates use the list of available APIs, which is incomplete while "
            f"{list_first(rendered.unavailable)} is down. Applying them now would remove or change "
            f"{_format_keys([*dropped, *changed])}: repair or delete the APIService"
        )
    return None


def find_unknown_seed_objects(component: Component, desired: Mapping[Key, Dependent]) -> list[Dependent]:
    """Returns the dependents that may hold values from another seed, given that the status has no fingerprint.

    The fingerprint is missing after a restore, and if the key was lost before the status had this field.
    """
    status, meta = component.status, component.raw["metadata"]
    created = component.created
    records = {item.key: item for item in status.inventory}
    applied = status.appliedGeneration, status.lastAppliedDigest
    edited = applied != (meta.get("generation"), status.lastAttemptedDigest)

    def is_expected_change(dependent: Dependent, item: Item | None) -> bool:
        """True if the object is unchanged or was edited, or if SAP's operator regenerated its values in each pass."""
        if item is None:
            return False
        restored = created and item.lastAppliedAt and item.lastAppliedAt < created
        return item.digest == dependent.digest or bool(status.releaseService) or (edited and not restored)

    return [dependent for key, dependent in desired.items() if not is_expected_change(dependent, records.get(key))]


async def check_overwrites(
    component: Component,
    dependents: Sequence[Dependent],
    reseeded: Mapping[Key, Dependent],
    client: ClusterClient,
    deadline: Deadline,
) -> Fault | KubeFailure | None:
    """Refuses to replace a live value with a generated one. `reseeded` are the objects rendered with another seed."""
    resources = await client.resources(deadline)
    if isinstance(resources, KubeFailure):
        return resources
    at_risk: dict[Key, Raw] = {}
    for dependent in dependents:
        key, body = dependent.key, _lasting_fields(dependent.body)
        other_body = _lasting_fields(variant.body) if (variant := reseeded.get(key)) else None
        if body != other_body and (resource := resources.find_any_version(key.group, key.kind, dependent.version)):
            live = await client.get(resource, key.namespace, key.name, deadline)
            if isinstance(live, KubeFailure):
                return live
            if live and _would_overwrite(body, other_body, live):
                at_risk[key] = live["metadata"]
    versions = sorted((meta["uid"], (meta.get("annotations") or {}).get(DIGEST, "")) for meta in at_risk.values())
    confirmation = Confirmation(NEW_KEY, versions)
    if not at_risk or confirmation.is_given(component):
        return None
    message = explain(
        f"newly generated values would overwrite those in {list_first([str(key) for key in at_risk])}",
        component.advisor.for_component(remedies.PASS_VALUES),
        component.advisor.for_component(remedies.RESTORE_FINGERPRINT, secret=KEY_SECRET),
        confirmation.advise(component, remedies.CONFIRM_NEW_VALUES),
    )
    return refused(message)


async def check_passwords_unchanged(
    component: Component,
    desired: Mapping[Key, Dependent],
    random_values: Iterable[str],
    render_reseeded: Callable[[], Awaitable[Mapping[Key, Dependent] | KubeFailure]],
    client: ClusterClient,
    deadline: Deadline,
) -> Fault | KubeFailure | None:
    """Refuses an upgrade that replaces a value in a Secret or ConfigMap by a generated one, with the same seed.

    A value follows from the position of its call. So a new key, or another entry in a loop, shifts the later values.
    """
    results = [text.encode() for text in random_values if len(text) >= MIN_PASSWORD_LENGTH]
    # If the manifests show every result, all else that depends on the seed, such as a checksum, only follows them.
    reseeded: Mapping[Key, Dependent] | KubeFailure | None = {} if _are_all_shown(results, desired) else None
    results += map(b64encode, tuple(results))
    changes: dict[str, str] = {}
    for item in component.status.inventory:
        holder, resource = desired.get(item.key), PASSWORD_HOLDERS.get(item.key[:2])
        if not (results and holder and resource) or holder.digest == item.digest or holder.create_only:
            continue
        live = await client.get(resource, item.key.namespace, item.key.name, deadline)
        if isinstance(live, KubeFailure):
            return live
        wanted = _contents(with_live_values(holder, live).body) if live else {}
        for name, old in _contents(live or {}).items():
            if (new := wanted.get(name, old)) == old:
                continue
            if isinstance(reseeded := await render_reseeded() if reseeded is None else reseeded, KubeFailure):
                return reseeded
            other = _contents(reseeded[item.key].body).get(name, new) if item.key in reseeded else new
            if any(_replaces_value(old, new, value) for value in (*results, *_derived_words(new, other))):
                changes[f"{name} in {item.key}"] = f"{dig(live, 'metadata', 'uid')} {holder.digest}"
    confirmation = Confirmation("new-passwords", sorted(changes.items()))
    if not changes or confirmation.is_given(component):
        return None
    cause = (
        f"the upgrade would generate another value for {list_first(list(changes))}, because a call of a random "
        "function is new, has moved, or is in a changed text of tpl"
    )
    keep = component.advisor.for_component(remedies.PASS_VALUES)
    return refused(explain(cause, keep, confirmation.advise(component, remedies.CONFIRM_NEW_VALUES)))


def _are_all_shown(values: Iterable[bytes], desired: Mapping[Key, Dependent]) -> bool:
    holders = (holder.body for key, holder in desired.items() if key[:2] in PASSWORD_HOLDERS)
    texts = [text for body in holders for text in _contents(body).values()]
    return all(any(value in text for text in texts) for value in values)


def _derived_words(text: bytes, reseeded: bytes) -> set[bytes]:
    """Returns the words that change with the seed, such as a random value in lower case or its hash."""
    return set(_WORD.findall(_FOLLOWS_ARGUMENTS.sub(b"", text))) - set(_WORD.findall(reseeded))


def _replaces_value(old: bytes, new: bytes, generated: bytes) -> bool:
    """Whether the generated value follows a label in `new`, such as `password=`, that has another value in `old`."""
    before, found, _ = new.partition(generated)
    label = before.rpartition(b"\n")[2][-LABEL_LENGTH:]
    return bool(found and old) and label in old and label + generated not in old


def _contents(obj: Raw) -> dict[str, bytes]:
    """Returns the decoded data of a Secret or ConfigMap. Invalid base64 is left out: the API server refuses it."""
    is_secret, contents = obj.get("kind") == "Secret", {}
    for name, value in dict_at(_with_string_data_encoded(obj) if is_secret else obj, "data").items():
        with suppress(ValueError):
            contents[name] = b64decode(str(value or "")) if is_secret else str(value or "").encode()
    return contents


def _with_string_data_encoded(body: Raw) -> Raw:
    texts, data = body.get("stringData"), body.get("data") or {}
    if body["kind"] != "Secret" or not isinstance(texts, dict) or not isinstance(data, dict):
        return body
    return body | {"data": data | {name: b64encode(str(text).encode()).decode() for name, text in texts.items()}}


def _lasting_fields(body: Raw) -> Raw:
    """Leaves out the metadata of a Pod template. A random value there, such as a checksum, only restarts the Pods."""
    if template := dict_at(body, "spec", "template"):
        return body | {"spec": body["spec"] | {"template": template | {"metadata": None}}}
    return _with_string_data_encoded(body)


def _would_overwrite(wanted: Any, reseeded: Any, live: Any) -> bool:
    """Says whether a value that depends on the seed differs from the value in the live object."""
    if wanted == reseeded or live is None:
        return False
    if not isinstance(wanted, dict | list):
        return bool(wanted != live)
    other_fields, live_fields = _children(reseeded), _children(live)
    fields = _children(wanted).items()
    return any(_would_overwrite(value, other_fields.get(name), live_fields.get(name)) for name, value in fields)


def _children(value: Any) -> dict[Any, Any]:
    return value if isinstance(value, dict) else dict(enumerate(value)) if isinstance(value, list) else {}


def _format_keys(items: Sequence[Item]) -> str:
    return list_first([str(item.key) for item in items])
