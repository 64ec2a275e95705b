"""`kubectl replace` during a create must not lose or duplicate a resource.

It removes the operator's annotations and labels and Metacontroller's finalizer, possibly while a POST is in progress. A
missing create-pending annotation then does not mean that no POST was sent (protocol §6).
"""

from __future__ import annotations

import asyncio
from collections import Counter

import pytest

from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.support.apply_and_delete import all_settled, apply_all, seeded_rng, until_all_deleted
from tests.support.checks import is_settled, owner_tags
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object

STEPS = range(1, 15)
"""More steps than a create has writes. If there are fewer writes, the object is replaced at the end."""
LABELS = {"app": "shop"}


class Replacer:
    """Replaces each watched object right after its k-th write, while the operator continues."""

    def __init__(self, system: System) -> None:
        self.system = system
        self.answers: list[int] = []
        self.left: dict[tuple[str, str], tuple[Object, set[int]]] = {}
        self._writes: Counter[tuple[str, str]] = Counter()
        self._tasks: set[asyncio.Task[None]] = set()
        system.kubernetes._store.observers.append(self._see)

    def watch(self, item: Object, *after: int) -> None:
        self.left[item["kind"], name_of(item)] = (item, set(after))

    def _see(self, table: str, change: StoreEvent) -> None:
        key = change.new.get("kind", ""), name_of(change.new)
        if key not in self.left or change.verb == "DELETED":
            return
        self._writes[key] += 1
        item, after = self.left[key]
        if self._writes[key] in after:
            after.discard(self._writes[key])
            task = asyncio.get_running_loop().create_task(self._replace(item))
            self._tasks.add(task)

    async def _replace(self, item: Object) -> None:
        """Retries after a conflict, as a user does."""
        while (answer := await self.system.replace(item)) == 409:
            pass
        self.answers.append(answer)

    async def rest(self) -> None:
        """Replaces the objects that had fewer writes."""
        for item, after in self.left.values():
            if after:
                await self._replace(item)
                after.clear()
        await asyncio.gather(*self._tasks)
        assert set(self.answers) == {200}


async def whole(system: System, items: list[Object]) -> None:
    """Checks that every object has exactly one resource, and has its labels and annotations again."""
    await system.until(lambda: all_settled(system), within=300)
    await asyncio.sleep(100)
    rows = await system.resources()
    for item in items:
        live = await system.get(item["kind"], name_of(item))
        assert live is not None
        assert is_settled(live), live["status"]
        mine = [row for row in rows if row["id"] == live["status"]["resourceID"]]
        assert len(mine) == 1
        assert len([row for row in rows if owner_tags(row) & owner_tags(mine[0])]) == 1
        await claimed(system, live)


async def claimed(system: System, live: Object) -> None:
    owner = await system.get("Project", "shop")
    assert owner is not None
    labels, annotations = live["metadata"]["labels"], live["metadata"]["annotations"]
    assert labels["arubacloud.com/owner-project"] == owner["metadata"]["uid"]
    assert owner["metadata"]["uid"] in annotations["arubacloud.com/owner-references"]
    assert labels["app"] == "shop", "the user's own label stays"
    assert live["metadata"]["finalizers"] == [f"metacontroller.io/compositecontroller-{_plural(live)}.arubacloud.com"]


def _plural(item: Object) -> str:
    return f"{item['kind'].lower()}s"


def labelled(item: Object) -> Object:
    item["metadata"]["labels"] = dict(LABELS)
    return item


async def test_a_vpc_is_replaced_after_each_write_of_its_create() -> None:
    async with running_system() as system:
        replacer = Replacer(system)
        await apply_all(system, stack_of("project"), seeded_rng(0))
        spec = {"projectReference": ref("shop"), "tenant": "ARU-000001"}
        vpcs = [labelled(cloud_object("VPC", f"net-{k}", spec)) for k in STEPS]
        for k, vpc in zip(STEPS, vpcs, strict=True):
            replacer.watch(vpc, k)
        await system.apply(*vpcs)
        await system.until(lambda: all_settled(system), within=300)
        await replacer.rest()
        await whole(system, vpcs)
        assert len(await system.calls(method="POST")) == 1 + len(vpcs)
        await system.delete("Project", "shop")
        await until_all_deleted(system)


@pytest.mark.parametrize("gap", [2, 1, 3])
async def test_a_vpc_is_replaced_twice_during_its_create(gap: int) -> None:
    async with running_system() as system:
        replacer = Replacer(system)
        await apply_all(system, stack_of("project"), seeded_rng(0))
        spec = {"projectReference": ref("shop"), "tenant": "ARU-000001"}
        vpcs = [labelled(cloud_object("VPC", f"net-{k}", spec)) for k in STEPS]
        for k, vpc in zip(STEPS, vpcs, strict=True):
            replacer.watch(vpc, k, k + gap)
        await system.apply(*vpcs)
        await system.until(lambda: all_settled(system), within=300)
        await replacer.rest()
        await whole(system, vpcs)
        await system.delete("Project", "shop")
        await until_all_deleted(system)


async def test_a_server_is_replaced_after_each_write_of_its_create() -> None:
    """Each server has its own boot and data volume. All share one network."""
    async with running_system() as system:
        replacer = Replacer(system)
        items = stack_of("full")
        template = items.pop()
        assert template["kind"] == "CloudServer"
        volumes = [item for item in items if item["kind"] == "BlockStorage"]
        common = [item for item in items if item["kind"] not in ("BlockStorage", "ElasticIP")]
        await apply_all(system, common, seeded_rng(0))
        servers = []
        for k in STEPS:
            boot, data = (cloud_object("BlockStorage", f"{name_of(v)}-{k}", v["spec"]) for v in volumes)
            references = {"bootVolumeReference": ref(name_of(boot)), "dataVolumeReferences": [ref(name_of(data))]}
            spec = {key: value for key, value in template["spec"].items() if key != "elasticIPReference"} | references
            servers.append(labelled(cloud_object("CloudServer", f"web-{k}", spec)))
            replacer.watch(servers[-1], k)
            await system.apply(boot, data, servers[-1])
        await system.until(lambda: all_settled(system), within=300)
        await replacer.rest()
        await whole(system, servers)
        assert len(await system.resources("CloudServer")) == len(servers)
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=600)


async def test_the_project_is_deleted_before_a_replaced_child_has_its_labels_again() -> None:
    """The child has a resource inside the project, so it is deleted with the project even without the label."""
    async with running_system() as system:
        items = stack_of("vpc")
        await apply_all(system, items, seeded_rng(0))
        system.net.cut(HOOKS)
        assert await system.replace(labelled(items[1])) == 200
        await asyncio.sleep(1)
        await system.delete("Project", "shop")
        await asyncio.sleep(1)
        replica = system.start_hooks()
        await until_all_deleted(system, within=120)
        replica.limiter.cancel_all()
