"""Refuses a valid render that would delete or overwrite objects only because something is unknown."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Container, Mapping, Sequence
from typing import Any

from hooks.component.controllers.seed import NEW_KEY, RESTORED
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.faults import Fault, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.names import CONFIRM, DIGEST
from hooks.component.model.status import Item, Key
from hooks.component.names import KEY_SECRET
from hooks.component.render.process import Rendered
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of
from hooks.meta.times import parse_time


def incomplete(
    component: Component, rendered: Rendered, desired: Mapping[Key, Dependent], hooks: Container[tuple[str, str]]
) -> Fault | None:
    """Refuses a source without manifests, and changes that may come from an API group that is down."""
    needed = [item for item in component.status.inventory if item.since is None]
    lost = [item for item in needed if item.key not in desired and (item.kind, item.name) not in hooks]
    # A chart without templates still has its folder crds.
    if rendered.blank and any(not desired or item.key[:2] != CRD for item in lost):
        written = sorted((item.key, str(item.lastAppliedAt)) for item in lost)
        emptying = Confirmation("empty", [component.uid, component.status.lastAppliedRevision, written])
        if not emptying.given(component):
            path = component.spec.path if component.spec else None
            where = f'spec.path "{path}" of the source' if path else "the source"
            return refused(
                f"{where} has no manifest, so {_named(lost)} would be removed: restore the files, or correct "
                f"spec.path. If this is intended, {emptying.advice}"
            )
    changed = [item for item in needed if item.key in desired and desired[item.key].digest != item.digest]
    if rendered.unavailable and (lost or changed):
        return refused(
            f"the templates read the list of all APIs, which is incomplete while {some_of(rendered.unavailable)} is "
            f"down, and would remove or change {_named([*lost, *changed])}: repair or delete the APIService"
        )
    return None


def of_unknown_seed(component: Component, desired: Mapping[Key, Dependent]) -> list[Dependent]:
    """Returns the dependents that may exist with values of another seed, if the status has no fingerprint.

    That is so after a restore, and if the key was lost before the status had this field.
    """
    status, meta = component.status, component.raw["metadata"]
    created = parse_time(meta.get("creationTimestamp"))
    records = {item.key: item for item in status.inventory}
    applied = status.appliedGeneration, status.lastAppliedDigest
    edited = applied != (meta.get("generation"), status.lastAttemptedDigest)

    def explained(one: Dependent, item: Item | None) -> bool:
        """Whether the object stays, or changes because of an edit. SAP's operator makes new values in each pass."""
        if item is None:
            return False
        restored = created and item.lastAppliedAt and item.lastAppliedAt < created
        return item.digest == one.digest or bool(status.releaseService) or (edited and not restored)

    return [one for key, one in desired.items() if not explained(one, records.get(key))]


async def overwritten(
    component: Component,
    dependents: Sequence[Dependent],
    others: Mapping[Key, Dependent],
    objects: Objects,
    deadline: Deadline,
) -> Fault | KubeFailure | None:
    """Refuses to replace a value of an existing object by a generated one. `others` were made with another seed."""
    resources = await objects.resources(deadline)
    if isinstance(resources, KubeFailure):
        return resources
    found: dict[Key, Raw] = {}
    for one in dependents:
        key, body = one.key, _as_stored(one.body)
        other = _as_stored(twin.body) if (twin := others.get(key)) else None
        if body != other and (resource := resources.find(key.group, key.kind, one.version)):
            live = await objects.get(resource, key.namespace, key.name, deadline)
            if isinstance(live, KubeFailure):
                return live
            if live and _replaces(body, other, live):
                found[key] = live["metadata"]
    versions = sorted((meta["uid"], (meta.get("annotations") or {}).get(DIGEST, "")) for meta in found.values())
    renewal = Confirmation(NEW_KEY, versions)
    if not found or renewal.given(component):
        return None
    return refused(
        f"newly generated values would overwrite those in {some_of([str(key) for key in found])}. To keep those of "
        "a Helm release, pass them to the chart in spec.valuesFrom. To keep them after a "
        f"restore, restore the Secret {KEY_SECRET} too, and set the annotation {CONFIRM} of the Component to "
        f"{RESTORED}<status.keyFingerprint in the backup>. Or, to replace them, {renewal.advice}"
    )


def _as_stored(body: Raw) -> Raw:
    texts, data = body.get("stringData"), body.get("data") or {}
    if body["kind"] != "Secret" or not isinstance(texts, dict) or not isinstance(data, dict):
        return body
    return body | {"data": data | {name: b64encode(str(text).encode()).decode() for name, text in texts.items()}}


def _replaces(wanted: Any, other: Any, live: Any) -> bool:
    """Says whether a value that depends on the seed is another one in the live object."""
    if wanted == other or live is None:
        return False
    if not isinstance(wanted, dict | list):
        return bool(wanted != live)
    others, lives = _fields(other), _fields(live)
    return any(_replaces(value, others.get(name), lives.get(name)) for name, value in _fields(wanted).items())


def _fields(value: Any) -> dict[Any, Any]:
    return value if isinstance(value, dict) else dict(enumerate(value)) if isinstance(value, list) else {}


def _named(items: Sequence[Item]) -> str:
    return some_of([str(item.key) for item in items])
