"""The state that a migration must not change: CRDs, objects and IDs."""

from __future__ import annotations

import json

from tests.e2e.gooperator.objects import GoObject, create_objects, make_resources, sample_objects
from tests.e2e.install_environment import InstallEnvironment
from tests.support.adoption import Key, kind_and_name
from tests.support.checks import condition
from tests.support.kinds import GO_OPERATOR_KINDS
from tests.support.system import GROUP, PLURALS
from tests.support.types import Object

KINDS = [f"{PLURALS[kind]}.{GROUP}" for kind in GO_OPERATOR_KINDS]


class Baseline:
    """A cluster with objects of the Go operator, and the state that must stay the same."""

    def __init__(self, env: InstallEnvironment, go_objects: list[GoObject], ids: dict[Key, str]) -> None:
        self.env = env
        self.go_objects = go_objects
        self.ids = ids
        self.uids: dict[Key, str] = {}
        self.crd_uids = ""

    async def record(self) -> None:
        self.uids = {kind_and_name(item): item["metadata"]["uid"] for item in await objects(self.env)}
        self.crd_uids = await crd_uids(self.env)

    async def assert_unchanged(self, *, gone: bool = False) -> None:
        """Checks that CRDs, objects and IDs are unchanged. With `gone`, objects in deletion must have disappeared."""
        assert await crd_uids(self.env) == self.crd_uids
        now = {kind_and_name(item): item for item in await objects(self.env)}
        remaining = [stored for stored in self.go_objects if not (gone and stored.is_deleting)]
        assert {name: item["metadata"]["uid"] for name, item in now.items()} == {
            kind_and_name(item.item): self.uids[kind_and_name(item.item)] for item in remaining
        }
        for entry in remaining:
            resource_id = now[kind_and_name(entry.item)]["status"].get("resourceID")
            assert resource_id == self.ids.get(kind_and_name(entry.item)) or not entry.state.has_id, now[
                kind_and_name(entry.item)
            ]["status"]


async def objects(env: InstallEnvironment) -> list[Object]:
    return list(await env.items(f"{','.join(KINDS)} -A"))


async def crd_uids(env: InstallEnvironment) -> str:
    """Returns the UIDs of the CRDs. Fails if a CRD is missing or being deleted."""
    found = await env.sh(f"kubectl get crd {' '.join(KINDS)} -o json")
    items = json.loads(found)["items"]
    assert not [item for item in items if item["metadata"].get("deletionTimestamp")], found
    return " ".join(item["metadata"]["uid"] for item in items)


async def create_baseline(env: InstallEnvironment) -> Baseline:
    """Creates objects in all phases and their resources. The operator must be installed."""
    go_objects = sample_objects()
    baseline = Baseline(env, go_objects, await make_resources(env, go_objects))
    await create_objects(env, go_objects, baseline.ids)
    await baseline.record()
    return baseline


async def read_states(env: InstallEnvironment) -> dict[Key, tuple[str, str, str]]:
    """Returns phase, reason of Ready and message of each object, empty if they are not set yet."""
    now = {}
    for item in await objects(env):
        status, ready = item["status"], condition(item, "Ready")
        now[kind_and_name(item)] = (status.get("phase", ""), ready.get("reason", ""), status.get("message", ""))
    return now
