"""The state that a migration must not change: CRDs, objects and IDs."""

from __future__ import annotations

import json
from typing import NamedTuple

from tests.e2e.gooperator.objects import GoObject, create_objects, make_resources, sample_objects
from tests.e2e.install_environment import InstallEnvironment
from tests.support.adoption import Key, kind_and_name
from tests.support.checks import condition
from tests.support.kinds import GO_OPERATOR_KINDS
from tests.support.system import GROUP, PLURALS
from tests.support.types import Object

CRD_NAMES = [f"{PLURALS[kind]}.{GROUP}" for kind in GO_OPERATOR_KINDS]


class ReportedState(NamedTuple):
    phase: str
    reason: str  # of the condition Ready
    message: str = ""


class Baseline:
    """A cluster with objects of the Go operator, and the state that must stay the same."""

    def __init__(self, env: InstallEnvironment, go_objects: list[GoObject], ids: dict[Key, str]) -> None:
        self.env = env
        self.go_objects = go_objects
        self.ids = ids
        self.uids: dict[Key, str] = {}
        self.crd_uids = ""

    async def record(self) -> None:
        self.uids = {kind_and_name(item): item["metadata"]["uid"] for item in await list_objects(self.env)}
        self.crd_uids = await crd_uids(self.env)

    async def assert_unchanged(self, *, deletions_finished: bool = False) -> None:
        """Checks that CRDs, objects and IDs are unchanged, apart from the objects whose deletion has finished."""
        assert await crd_uids(self.env) == self.crd_uids
        now = {kind_and_name(item): item for item in await list_objects(self.env)}
        remaining = (entry for entry in self.go_objects if not (deletions_finished and entry.is_deleting))
        states = {kind_and_name(entry.item): entry.state for entry in remaining}
        assert {key: item["metadata"]["uid"] for key, item in now.items()} == {key: self.uids[key] for key in states}
        for key, state in states.items():
            assert now[key]["status"].get("resourceID") == self.ids.get(key) or not state.has_id, now[key]["status"]


async def list_objects(env: InstallEnvironment) -> list[Object]:
    return list(await env.items(f"{','.join(CRD_NAMES)} -A"))


async def crd_uids(env: InstallEnvironment) -> str:
    """Returns the UIDs of the CRDs. Fails if a CRD is missing or being deleted."""
    found = await env.sh(f"kubectl get crd {' '.join(CRD_NAMES)} -o json")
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


async def read_states(env: InstallEnvironment) -> dict[Key, ReportedState]:
    """A field is empty if the status does not have it yet."""
    now = {}
    for item in await list_objects(env):
        status, reason = item["status"], condition(item, "Ready").get("reason", "")
        now[kind_and_name(item)] = ReportedState(status.get("phase", ""), reason, status.get("message", ""))
    return now
