"""The state that a migration must not change: CRDs, objects and IDs."""

from __future__ import annotations

import json

from tests.e2e.gooperator.left import One, leave, make_resources, tree
from tests.e2e.site import Site
from tests.support.adoption import Key, kind_and_name
from tests.support.kinds import GO_OPERATOR_KINDS
from tests.support.system import GROUP, PLURALS
from tests.support.types import Object

KINDS = [f"{PLURALS[kind]}.{GROUP}" for kind in GO_OPERATOR_KINDS]


class Before:
    """A cluster with objects of the Go operator, and the state that must stay the same."""

    def __init__(self, here: Site, ones: list[One], ids: dict[Key, str]) -> None:
        self.here = here
        self.ones = ones
        self.ids = ids
        self.uids: dict[Key, str] = {}
        self.kinds = ""

    async def note(self) -> None:
        self.uids = {kind_and_name(item): item["metadata"]["uid"] for item in await objects(self.here)}
        self.kinds = await kinds(self.here)

    async def unchanged(self, *, gone: bool = False) -> None:
        """Checks that CRDs, objects and IDs are unchanged. With `gone`, objects in deletion must have disappeared."""
        assert await kinds(self.here) == self.kinds
        now = {kind_and_name(item): item for item in await objects(self.here)}
        left = [one for one in self.ones if not (gone and one.going)]
        assert {name: item["metadata"]["uid"] for name, item in now.items()} == {
            kind_and_name(item.item): self.uids[kind_and_name(item.item)] for item in left
        }
        for entry in left:
            shown = now[kind_and_name(entry.item)]["status"].get("resourceID")
            assert shown == self.ids.get(kind_and_name(entry.item)) or not entry.left.known, now[
                kind_and_name(entry.item)
            ]["status"]


async def objects(here: Site) -> list[Object]:
    return list(json.loads(await here.sh(f"kubectl get {','.join(KINDS)} -A -o json"))["items"])


async def kinds(here: Site) -> str:
    """Returns the UIDs of the CRDs. Fails if one is missing or being deleted."""
    found = await here.sh(f"kubectl get crd {' '.join(KINDS)} -o json")
    items = json.loads(found)["items"]
    assert not [item for item in items if item["metadata"].get("deletionTimestamp")], found
    return " ".join(item["metadata"]["uid"] for item in items)


async def left_by_go(here: Site) -> Before:
    """Creates objects in all phases and their resources. The operator must be installed."""
    ones = tree()
    before = Before(here, ones, await make_resources(here, ones))
    await leave(here, ones, before.ids)
    await before.note()
    return before


def conditions(item: Object) -> dict[str, Object]:
    return {condition["type"]: condition for condition in item.get("status", {}).get("conditions", [])}


async def told(here: Site) -> dict[Key, tuple[str, str, str]]:
    """Returns phase, reason of Ready and message of each object, empty if they are not set yet."""
    now = {}
    for item in await objects(here):
        status, ready = item["status"], conditions(item).get("Ready", {})
        now[kind_and_name(item)] = (status.get("phase", ""), ready.get("reason", ""), status.get("message", ""))
    return now
