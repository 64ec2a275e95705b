"""Scenarios that run on every backend: the simulated system, local mode and a real API server.

Each takes a system and checks the simulated cloud. They include the Go operator's acceptance tests, even the
one with data volumes that the Go operator cannot pass.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

from hooks.common.clock import seeded_random
from tests.support.apply_and_delete import apply_all, delete_all, until_all_deleted
from tests.support.checks import assert_no_rejected_writes, is_active_and_ready
from tests.support.go_manifests import ACCEPTANCE_SETS, read_manifests
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, name_of, references, spread_over_namespaces
from tests.support.stacks import stack_of
from tests.support.system import System
from tests.support.types import MERGE_PATCH_HEADERS, Object

Scenario = Callable[[System], Awaitable[None]]
IN_PROJECT = ("projectID",)
IN_VPC = (*IN_PROJECT, "vpcID")
STATUS_IDS = {
    "Project": (),
    "VPC": IN_PROJECT,
    "KeyPair": IN_PROJECT,
    "ElasticIP": IN_PROJECT,
    "BlockStorage": IN_PROJECT,
    "Subnet": IN_VPC,
    "SecurityGroup": IN_VPC,
    "SecurityRule": (*IN_VPC, "securityGroupID"),
    "CloudServer": (*IN_VPC, "bootVolumeID", "keyPairID", "subnetIDs", "securityGroupIDs", "volumeIDs"),
}
"""The status fields with the IDs of other resources that each kind must have."""
ONE_BY_ONE = ("01-ProjectOnly", "02-NetworkBasic", "03-NetworkWithSecurity", "04-StorageBasic", "06-NetworkComplete")
"""The Go operator's acceptance tests that apply one object after the other."""
TOGETHER = ("05-StorageMulti", "07-Compute", "08-ComputeWithDataVolumes")
"""Its acceptance tests that apply all objects at once."""


async def assert_status_ids(system: System) -> None:
    """Checks that each status has the IDs that the Go operator shows, and that they match the references."""
    items = await system.objects()
    known = {(i["kind"], i["metadata"]["namespace"], name_of(i)): i["status"]["resourceID"] for i in items}
    for item in items:
        assert [name for name in STATUS_IDS[item["kind"]] if not item["status"].get(name)] == [], item["kind"]
        wanted: dict[str, set[str]] = {}
        for field, ref in references(item):
            target = known[KIND_BY_REFERENCE_FIELD[field], ref["namespace"], ref["name"]]
            wanted.setdefault(field.replace("Reference", "ID"), set()).add(target)
        assert {name: _as_set(item["status"].get(name)) for name in wanted} == wanted, item["kind"]
        assert len(set(known.values())) == len(items), "no two objects share a resource"


def _as_set(value: Any) -> set[str]:
    return set(value) if isinstance(value, list) else {value}


async def create_and_delete_shuffled(system: System, items: list[Object], seed: int) -> None:
    """Applies everything in random order, then deletes everything in random order."""
    rng = seeded_random(seed)
    await apply_all(system, items, rng)
    await assert_status_ids(system)
    assert len(await system.resources()) == len(items)
    await delete_all(system, rng)
    await assert_no_rejected_writes(system)
    posts = [c for c in await system.writes() if c["method"] == "POST" and not c["path"].endswith("Volumes")]
    assert len(posts) == len(items), "one POST for each object, besides the attachment of volumes"


def acceptance_test(name: str) -> list[Object]:
    """Returns our manifests for one of the Go operator's end-to-end tests, in the Namespace that the test uses."""
    namespace = "default" if name in ("07-Compute", "08-ComputeWithDataVolumes") else "aruba-system"
    return read_manifests(ACCEPTANCE_SETS[name], namespace)


async def apply_one_by_one(system: System, items: list[Object]) -> None:
    """Applies the objects one after the other, and deletes them one after the other in reverse order."""
    for item in items:
        await system.apply(item)
        await _until_active(system, item)
    for item in reversed(items):
        await system.delete_and_wait(item["kind"], name_of(item), item["metadata"]["namespace"], within=120)
    await until_all_deleted(system)


async def apply_together(system: System, items: list[Object]) -> None:
    """Applies all objects at once and deletes them in reverse order without waiting."""
    await system.apply(*items)
    for item in items:
        await _until_active(system, item)
    await assert_status_ids(system)
    for item in reversed(items):
        await system.delete(item["kind"], name_of(item), item["metadata"]["namespace"])
    await until_all_deleted(system)


async def _until_active(system: System, item: Object) -> None:
    namespace = item["metadata"]["namespace"]

    async def active() -> bool:
        return is_active_and_ready(await system.get(item["kind"], name_of(item), namespace) or {})

    await system.until(active, within=120)
    assert (await system.status(item["kind"], name_of(item), namespace))["resourceID"]


async def full_stack(system: System) -> None:
    await create_and_delete_shuffled(system, stack_of("full"), seed=10)


async def three_namespaces(system: System) -> None:
    await create_and_delete_shuffled(system, spread_over_namespaces(stack_of("full"), ["net", "apps", "keys"]), seed=4)


async def delete_only_the_project(system: System) -> None:
    """Deleting the Project deletes all its children first, in two Namespaces."""
    await apply_all(system, spread_over_namespaces(stack_of("full"), ["net", "apps"]), seeded_random(21))
    project = next(item for item in await system.objects() if item["kind"] == "Project")
    await system.delete("Project", name_of(project), project["metadata"]["namespace"])
    await until_all_deleted(system)
    await assert_no_rejected_writes(system)


async def delete_only_the_namespace(system: System) -> None:
    """Deleting the Namespace deletes all its objects. It is gone when the cloud resources are gone."""
    items = spread_over_namespaces(stack_of("network"), ["team-a"])
    await apply_all(system, items, seeded_random(61))
    response = await system.kube.delete("/api/v1/namespaces/team-a")
    assert response.status_code in (200, 202), response.text
    await until_all_deleted(system)

    async def no_namespace() -> bool:
        return (await system.kube.get("/api/v1/namespaces/team-a")).status_code == 404

    await system.until(no_namespace, within=60)


async def edit_specs(system: System) -> None:
    """An edit reaches the cloud and the object is Active again. An edit of an immutable field is rejected."""
    await apply_all(system, stack_of("network-and-volume"), seeded_random(16))
    before = len(await system.writes())
    await system.patch("VPC", "shop", {"spec": {"tags": ["edited-tag"]}})

    async def edited() -> bool:
        item = await system.get("VPC", "shop") or {}
        return is_active_and_ready(item) and item["status"]["observedGeneration"] == item["metadata"]["generation"] == 2

    await system.until(edited, within=60)
    (write,) = (await system.writes())[before:]
    assert (write["method"], write["requestBody"]["metadata"]["tags"][0]) == ("PUT", "edited-tag")
    url = f"{system.path({'kind': 'Subnet', 'metadata': {}})}/shop"
    response = await system.kube.patch(url, json={"spec": {"cidr": "10.99.0.0/24"}}, headers=MERGE_PATCH_HEADERS)
    assert response.status_code == 422, response.text
    assert "spec.cidr" in response.json()["message"]
    await delete_all(system, seeded_random(17))


SCENARIOS: dict[str, Scenario] = {
    **{name: (lambda system, name=name: apply_one_by_one(system, acceptance_test(name))) for name in ONE_BY_ONE},
    **{name: (lambda system, name=name: apply_together(system, acceptance_test(name))) for name in TOGETHER},
    "full stack": full_stack,
    "three namespaces": three_namespaces,
    "project alone": delete_only_the_project,
    "namespace alone": delete_only_the_namespace,
    "changes": edit_specs,
}
"""The scenarios by their names in results.json."""
