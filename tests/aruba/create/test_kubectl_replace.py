"""`kubectl replace` during a create must not lose or duplicate a resource.

It removes the operator's annotations and labels and Metacontroller's finalizer, possibly while a POST is in progress. A
missing create-pending annotation then does not mean that no POST was sent (protocol §6).
"""

from __future__ import annotations

import asyncio
from collections import Counter

import pytest

from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.support.apply_and_delete import all_active_and_ready, apply_all, seeded_rng, until_all_deleted
from tests.support.checks import is_active_and_ready, owner_tags
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, PLURALS, System, running_system
from tests.support.types import Object

WRITE_NUMBERS = range(1, 15)
"""The numbers of the writes after which an object is replaced. An object with fewer writes is replaced at the end."""
LABELS = {"app": "shop"}


class Replacer:
    """Does `kubectl replace` on each watched object right after chosen writes to it, while the operator continues."""

    def __init__(self, system: System) -> None:
        self.system = system
        self.status_codes: list[int] = []
        self.pending: dict[tuple[str, str], tuple[Object, set[int]]] = {}  # the manifest, and the write numbers left
        self._writes: Counter[tuple[str, str]] = Counter()
        self._tasks: set[asyncio.Task[None]] = set()
        system.kubernetes._store.observers.append(self._on_write)  # the simulated API server calls it on each write

    def watch(self, item: Object, *write_numbers: int) -> None:
        self.pending[item["kind"], name_of(item)] = (item, set(write_numbers))

    def _on_write(self, table: str, change: StoreEvent) -> None:
        key = change.new.get("kind", ""), name_of(change.new)
        if key not in self.pending or change.verb == "DELETED":
            return
        self._writes[key] += 1
        item, after = self.pending[key]
        if self._writes[key] in after:
            after.discard(self._writes[key])
            task = asyncio.get_running_loop().create_task(self._replace(item))
            self._tasks.add(task)

    async def _replace(self, item: Object) -> None:
        while (code := await self.system.replace(item)) == 409:  # retries after a conflict, as a user does
            pass
        self.status_codes.append(code)

    async def replace_remaining(self) -> None:
        """Replaces the objects that never reached one of their write numbers."""
        for item, after in self.pending.values():
            if after:
                await self._replace(item)
                after.clear()
        await asyncio.gather(*self._tasks)
        assert set(self.status_codes) == {200}


async def assert_one_resource_each(system: System, items: list[Object]) -> None:
    """Checks that every object has exactly one resource, and has its labels and annotations again."""
    await system.until(lambda: all_active_and_ready(system), within=300)
    await asyncio.sleep(100)  # longer than the setting propagation-window (60 s)
    rows = await system.resources()
    for item in items:
        live = await system.get(item["kind"], name_of(item))
        assert live is not None
        assert is_active_and_ready(live), live["status"]
        own_rows = [row for row in rows if row["id"] == live["status"]["resourceID"]]
        assert len(own_rows) == 1
        assert len([row for row in rows if owner_tags(row) & owner_tags(own_rows[0])]) == 1
        await assert_metadata_restored(system, live)


async def assert_metadata_restored(system: System, live: Object) -> None:
    owner = await system.get("Project", "shop")
    assert owner is not None
    labels, annotations = live["metadata"]["labels"], live["metadata"]["annotations"]
    assert labels["arubacloud.com/owner-project"] == owner["metadata"]["uid"]
    assert owner["metadata"]["uid"] in annotations["arubacloud.com/owner-references"]
    assert labels["app"] == "shop", "the user's own label stays"
    assert live["metadata"]["finalizers"] == [
        f"metacontroller.io/compositecontroller-{PLURALS[live['kind']]}.arubacloud.com"
    ]


def with_labels(item: Object) -> Object:
    item["metadata"]["labels"] = dict(LABELS)
    return item


@pytest.mark.parametrize("gap", [0, 1, 2, 3])
@pytest.mark.sample(2)
async def test_a_vpc_has_one_resource_after_a_replace_at_any_write_of_its_create(gap: int) -> None:
    """VPC number k is replaced after its write number k, and again `gap` writes later unless `gap` is 0."""
    async with running_system(kinds=["VPC"]) as system:
        replacer = Replacer(system)
        await apply_all(system, stack_of("project"), seeded_rng(0))  # in random order; waits until Ready
        spec = {"projectReference": ref("shop"), "tenant": "ARU-000001"}
        vpcs = [with_labels(cloud_object("VPC", f"net-{k}", spec)) for k in WRITE_NUMBERS]
        for k, vpc in zip(WRITE_NUMBERS, vpcs, strict=True):
            replacer.watch(vpc, k, k + gap)
        await system.apply(*vpcs)
        await system.until(lambda: all_active_and_ready(system), within=300)
        await replacer.replace_remaining()
        await assert_one_resource_each(system, vpcs)
        assert len(await system.calls(method="POST")) == 1 + len(vpcs)  # with the Project
        await system.delete("Project", "shop")
        await until_all_deleted(system)


@pytest.mark.parametrize("offset", range(3))
@pytest.mark.sample(1)
async def test_a_server_has_one_resource_after_a_replace_at_any_write_of_its_create(offset: int) -> None:
    """Each server has its own boot and data volume. All share one network. Each case takes every third write."""
    async with running_system() as system:
        replacer = Replacer(system)
        items = stack_of("full")
        template = items.pop()
        assert template["kind"] == "CloudServer"
        volumes = [item for item in items if item["kind"] == "BlockStorage"]
        common = [item for item in items if item["kind"] not in ("BlockStorage", "ElasticIP")]
        await apply_all(system, common, seeded_rng(0))
        servers = []
        for k in WRITE_NUMBERS[offset::3]:
            boot, data = (cloud_object("BlockStorage", f"{name_of(volume)}-{k}", volume["spec"]) for volume in volumes)
            references = {"bootVolumeReference": ref(name_of(boot)), "dataVolumeReferences": [ref(name_of(data))]}
            spec = {key: value for key, value in template["spec"].items() if key != "elasticIPReference"} | references
            servers.append(with_labels(cloud_object("CloudServer", f"web-{k}", spec)))
            replacer.watch(servers[-1], k)
            await system.apply(boot, data, servers[-1])
        await system.until(lambda: all_active_and_ready(system), within=300)
        await replacer.replace_remaining()
        await assert_one_resource_each(system, servers)
        assert len(await system.resources("CloudServer")) == len(servers)
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=600)


async def test_a_replaced_child_without_its_labels_is_deleted_with_its_project() -> None:
    async with running_system() as system:
        items = stack_of("vpc")
        await apply_all(system, items, seeded_rng(0))
        system.net.cut(HOOKS)  # the webhooks are unreachable
        assert await system.replace(with_labels(items[1])) == 200  # the VPC
        await asyncio.sleep(1)
        await system.delete("Project", "shop")
        await asyncio.sleep(1)
        replica = system.start_hooks()
        await until_all_deleted(system, within=120)
        replica.limiter.cancel_all()  # ends its running passes
