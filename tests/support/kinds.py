"""One object of each kind, called the subject, and the objects that it needs to become Active.

Most come from the Go operator's fixture sets, so the tests run on manifests that users have.
"""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from typing import Any

from hooks.aruba.kinds import discover
from tests.support.checks import condition
from tests.support.manifests import fixture_set, make, ref
from tests.support.system import System

Object = dict[str, Any]
KINDS = {kind.names.kind: kind for kind in discover()}
ALL = sorted(KINDS)
CHILDREN = [name for name in ALL if name != "Project"]
STATEFUL = [name for name in ALL if name not in ("Project", "KeyPair")]
"""Kinds whose resources report a state. The others are ready as soon as they exist."""
TAGGED = [name for name in ALL if name not in ("KeyPair", "CloudServer")]
"""Kinds whose tags can be changed."""
COPIES = ["Backup", "Snapshot"]
"""Kinds that are made from a volume. The Go operator does not have them."""
OF_GO = [name for name in ALL if name not in COPIES]
_COPY = {
    "tenant": "ARU-000001",
    "region": "ITBG-Bergamo",
    "tags": ["nightly", "of-the-shop"],
    "projectReference": ref("shop"),
    "volumeReference": ref("shop"),
}
_POOL = [
    *fixture_set("Test9"),
    make("Snapshot", "shop", _COPY),
    make("Backup", "shop", _COPY | {"type": "Full", "retentionDays": 7}),
]


def subject(kind: str, **spec: Any) -> Object:
    """Returns the set's object of this kind, with some fields of the spec replaced."""
    item = deepcopy(next(item for item in _POOL if item["kind"] == kind))
    item["spec"] |= spec
    return item


def needs(kind: str) -> list[Object]:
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
    for field in KINDS[item["kind"]].references:
        value = item["spec"].get(field.name)
        for one in value if isinstance(value, list) else [value]:
            if one is not None and field.to is not None:
                yield subject(field.to.kind)


def name(kind: str) -> str:
    return str(subject(kind)["metadata"]["name"])


def collection(kind: str) -> str:
    """Returns a pattern for the path of a kind's collection, for faults."""
    return f"/{KINDS[kind].collection.name}$"


async def prepared(system: System, kind: str) -> Object:
    """Creates everything that the subject needs. Returns the subject, which is not applied yet."""
    await system.apply(*needs(kind))
    await system.until(system.all_active)
    return subject(kind)


async def active(system: System, kind: str) -> str:
    """Creates the subject and waits until it is Active. Returns the ID of its resource."""
    await system.apply(await prepared(system, kind))
    await system.until(system.all_active)
    return str((await system.status(kind, name(kind)))["resourceID"])


async def posts(system: System, kind: str) -> list[Object]:
    """Returns every POST for the subject's resource."""
    segment = f"/{KINDS[kind].collection.name}"
    wanted = name(kind)
    rows = [row for row in await system.calls(method="POST") if row["path"].endswith(segment)]
    return [row for row in rows if row["requestBody"]["metadata"]["name"] == wanted]


async def ever(system: System, kind: str) -> list[Object]:
    """Returns all resources that the subject has or had."""
    return [row for row in await system.resources(kind, everything=True) if row["name"] == name(kind)]


async def deletes(system: System, kind: str = "") -> list[str]:
    """Returns the paths of all DELETE calls in order, for one kind or for all."""
    paths = [str(row["path"]) for row in await system.calls(method="DELETE")]
    return [path for path in paths if not kind or path.split("/")[-2] == KINDS[kind].collection.name]


def rest(kind: str) -> str:
    """Returns the final state of the kind's resources in the simulated cloud."""
    return "NotUsed" if kind in ("ElasticIP", "BlockStorage") else "Active"


async def shown(system: System, kind: str) -> Object:
    """Returns the live subject, or an empty object if it is gone."""
    return await system.get(kind, name(kind)) or {}


async def absent(system: System, kind: str) -> bool:
    return await shown(system, kind) == {}


async def reason_is(system: System, kind: str, reason: str) -> bool:
    """Whether the subject's condition Ready has this reason."""
    return bool(condition(await shown(system, kind), "Ready").get("reason") == reason)


async def posted(system: System, kind: str) -> bool:
    """Whether a create was sent for this kind."""
    return bool(await posts(system, kind))
