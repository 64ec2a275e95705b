"""One object of each kind, called the subject, and the objects that it needs to become Active."""

from __future__ import annotations

import json
from collections.abc import Iterator
from copy import deepcopy
from typing import Any

from hooks.aruba.kinds import discover
from tests.aruba.kinds.data import kind_data
from tests.support import tag_in_name
from tests.support.checks import condition, whole_message
from tests.support.manifests import cloud_object
from tests.support.system import SERVER_KINDS, System
from tests.support.types import Object

KINDS = {kind.names.kind: kind for kind in discover()}
CRD_COUNT = len(KINDS) + 1
"""The kinds of cloud resources, and BackupSchedule."""
BY_NAME = sorted(name for name, kind in KINDS.items() if kind.collection.by_name)
"""Kinds whose resources have no tags and are found by their name. tests/aruba/databases has their tests."""
WITH_ID = sorted(name for name, kind in KINDS.items() if name not in BY_NAME and not kind.invocation)
"""Kinds with a resource that has an ID. An `invocation`, such as DBaaSRestore, is only a request."""
CORE_KINDS = sorted(name for name, kind in KINDS.items() if not kind.group)
"""The kinds that an installation serves if no optional group of kinds is enabled."""
IN_A_PROJECT = [name for name in WITH_ID if name != "Project"]  # kinds that are inside a project
WITH_STATE = [name for name in WITH_ID if kind_data(name).ready_state is not None]
"""Kinds whose resources report a state. The others are ready as soon as they exist."""
WITH_EDITABLE_TAGS = [name for name in WITH_ID if kind_data(name).edits.get("tags")]
"""Kinds whose tags a PUT makes equal to those of the spec."""
GO_OPERATOR_KINDS = sorted(SERVER_KINDS)
"""The kinds that the Go operator has."""


def subject(kind: str, **spec: Any) -> Object:
    """Returns the object of this kind, with some fields of the spec replaced."""
    own = json.loads(json.dumps(kind_data(kind).spec))  # unlike deepcopy, this separates references that are one object
    return cloud_object(kind, name(kind), own | spec)


def prerequisites(kind: str) -> list[Object]:
    """Returns all objects that the subject refers to, directly or indirectly."""
    found: dict[tuple[str, str], Object] = {}
    waiting = [subject(kind)]
    while waiting:
        for target in _referenced(waiting.pop()):
            key = (target["kind"], target["metadata"]["name"])
            if key not in found:
                found[key] = target
                waiting.append(target)
    return list(found.values())


def _referenced(item: Object) -> Iterator[Object]:
    yield from deepcopy(kind_data(item["kind"]).unreferenced_needs)
    for field in KINDS[item["kind"]].references:
        value = item["spec"].get(field.name)
        for entry in value if isinstance(value, list) else [value]:
            if entry is not None and field.to is not None:
                target = subject(field.to.kind)
                if (changes := deepcopy(kind_data(item["kind"]).separate_objects.get(field.name))) is not None:
                    spec = {key: value for key, value in (target["spec"] | changes).items() if value is not None}
                    target = cloud_object(field.to.kind, entry["name"], spec)
                if field.overwrites:  # the target of a restore must allow it
                    target["metadata"]["annotations"] = {"arubacloud.com/allow-restore": item["metadata"]["name"]}
                yield target


def name(kind: str) -> str:
    """Returns the name of the kind's subject."""
    return kind_data(kind).name


def collection_pattern(kind: str) -> str:
    """Returns a pattern for the path of a kind's collection, for faults."""
    return f"/{KINDS[kind].collection.name}$"


async def create_prerequisites(system: System, kind: str) -> Object:
    """Creates everything that the subject needs. Returns the subject, which is not applied yet."""
    await system.apply_until_active(*prerequisites(kind))
    return subject(kind)


async def create_subject(system: System, kind: str) -> str:
    """Creates the subject and waits until it is Active. Returns the ID of its resource."""
    await system.apply_until_active(await create_prerequisites(system, kind))
    return str((await system.status(kind, name(kind)))["resourceID"])


async def create_requests(system: System, kind: str) -> list[Object]:
    """Returns every POST for the subject's resource."""
    segment = f"/{KINDS[kind].collection.name}"
    wanted = name(kind)
    rows = [row for row in await system.calls(method="POST") if row["path"].endswith(segment)]
    return [row for row in rows if tag_in_name.name_and_tags(row["requestBody"])["name"] == wanted]


async def resources_ever_created(system: System, kind: str) -> list[Object]:
    return [row for row in await system.resources(kind, include_deleted=True) if row["name"] == name(kind)]


async def deleted_paths(system: System, kind: str = "") -> list[str]:
    """Returns the paths of all DELETE calls in order, for one kind or for all."""
    paths = [str(row["path"]) for row in await system.calls(method="DELETE")]
    return [path for path in paths if not kind or path.split("/")[-2] == KINDS[kind].collection.name]


def final_state(kind: str) -> str:
    """Returns the final state of the kind's resources in the simulated cloud."""
    return kind_data(kind).ready_state or "Active"


async def live_subject(system: System, kind: str, namespace: str = "default") -> Object:
    """Returns the live subject, or an empty object if it is gone."""
    return await system.get(kind, name(kind), namespace) or {}


async def subject_status(system: System, kind: str, namespace: str = "default") -> Object:
    return await system.status(kind, name(kind), namespace)


async def subject_message(system: System, kind: str, namespace: str = "default") -> str:
    return whole_message(await subject_status(system, kind, namespace))


async def until_message(system: System, kind: str, text: str, within: float | None = None) -> None:
    """Waits until the message in the subject's status contains the text."""

    async def has_text() -> bool:
        return text in await subject_message(system, kind)

    await system.until(has_text, within)


async def allow_risky_deletion(system: System, kind: str) -> None:
    """Gives the consent that a registry needs for a kept volume, and the contents of a KMS for a missing owner."""
    if kind in ("ContainerRegistry", "KMSKey", "KMIP"):
        await system.annotate(kind, name(kind), allow_delete=name(kind))


async def delete_subject(system: System, kind: str, namespace: str = "default", within: float | None = None) -> None:
    await system.delete_and_wait(kind, name(kind), namespace, within)


async def inject_create_fault(system: System, kind: str, then: Object, times: int | None = None) -> None:
    """Applies the fault rule `then`, such as a delay or an error, to `times` creates of this kind, or to all."""
    match = {"method": "POST", "path": collection_pattern(kind)}
    await system.inject_faults({"match": match, "times": times, "then": then})


async def apply_with_create_fault(system: System, kind: str, then: Object, times: int | None = None) -> None:
    """Creates everything that the subject needs, calls `inject_create_fault`, and applies the subject."""
    item = await create_prerequisites(system, kind)
    await inject_create_fault(system, kind, then, times)
    await system.apply(item)


async def assert_created_once(system: System, kind: str) -> None:
    """Checks that one POST created one resource, and that the subject has its ID."""
    assert len(await create_requests(system, kind)) == 1
    [resource] = await resources_ever_created(system, kind)
    assert (await subject_status(system, kind))["resourceID"] == resource["id"]


async def is_subject_gone(system: System, kind: str) -> bool:
    return await live_subject(system, kind) == {}


async def has_ready_reason(system: System, kind: str, reason: str) -> bool:
    """Whether the subject's condition Ready has this reason."""
    return bool(condition(await live_subject(system, kind), "Ready").get("reason") == reason)


async def was_create_sent(system: System, kind: str) -> bool:
    return bool(await create_requests(system, kind))
