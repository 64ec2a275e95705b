"""Scenarios that run on every backend: the simulated system, local mode and a real API server.

Each takes a house and checks the simulated cloud. They include the Go operator's acceptance tests (go §4.2), even the
one with data volumes that the Go operator cannot pass.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

import yaml

from hooks.clock import seeded
from tests.support.apply_and_delete import apply_all, delete_all, ended
from tests.support.checks import no_refusals, settled
from tests.support.house import House
from tests.support.manifests import SAMPLES, TARGETS, filled, fixture_set, name_of, references, spread

Object = dict[str, Any]
Scenario = Callable[[House], Awaitable[None]]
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
ONE_BY_ONE = ("01-ProjectOnly", "02-NetworkBasic", "03-NetworkWithSecurity", "04-StorageBasic", "06-NetworkComplete")
TOGETHER = ("05-StorageMulti", "07-Compute", "08-ComputeWithDataVolumes")


async def ids_are_right(house: House) -> None:
    """Checks that the status has the IDs of go §4.1 and that each is the resourceID of the referenced object."""
    items = await house.objects()
    known = {(i["kind"], i["metadata"]["namespace"], name_of(i)): i["status"]["resourceID"] for i in items}
    for item in items:
        assert [name for name in STATUS_IDS[item["kind"]] if not item["status"].get(name)] == [], item["kind"]
        wanted: dict[str, set[str]] = {}
        for field, ref in references(item):
            target = known[TARGETS[field], ref["namespace"], ref["name"]]
            wanted.setdefault(field.replace("Reference", "ID"), set()).add(target)
        assert {name: _as_set(item["status"].get(name)) for name in wanted} == wanted, item["kind"]
        assert len(set(known.values())) == len(items), "no two objects share a resource"


def _as_set(value: Any) -> set[str]:
    return set(value) if isinstance(value, list) else {value}


async def whole(house: House, items: list[Object], seed: int) -> None:
    """Applies everything in random order, then deletes everything in random order."""
    chance = seeded(seed)
    await apply_all(house, items, chance)
    await ids_are_right(house)
    assert len(await house.resources()) == len(items)
    await delete_all(house, chance)
    await no_refusals(house)
    posts = [c for c in await house.writes() if c["method"] == "POST" and not c["path"].endswith("Volumes")]
    assert len(posts) == len(items), "one POST each, and none more"


def acceptance_test(name: str) -> list[Object]:
    """Returns the manifests of one of the Go operator's end-to-end tests, in the Namespace that the test uses."""
    files = yaml.safe_load((SAMPLES / "fixture-sets.yaml").read_text())["e2e"][name]
    space = "default" if name in ("07-Compute", "08-ComputeWithDataVolumes") else "aruba-system"
    return [item for file in files for item in filled(file, "aruba-test", space, "ARU-000001")]


async def one_by_one(house: House, items: list[Object]) -> None:
    """Applies the objects one after the other, and deletes them one after the other in reverse order."""
    for item in items:
        await house.apply(item)
        await _active(house, item)
    for item in reversed(items):
        await house.delete(item["kind"], name_of(item), item["metadata"]["namespace"])
        await house.until(lambda item=item: _gone(house, item), within=120)
    await ended(house)


async def together(house: House, items: list[Object]) -> None:
    """Applies all objects at once and deletes them in reverse order without waiting."""
    await house.apply(*items)
    for item in items:
        await _active(house, item)
    await ids_are_right(house)
    for item in reversed(items):
        await house.delete(item["kind"], name_of(item), item["metadata"]["namespace"])
    await ended(house)


async def _active(house: House, item: Object) -> None:
    space = item["metadata"]["namespace"]

    async def active() -> bool:
        return settled(await house.get(item["kind"], name_of(item), space) or {})

    await house.until(active, within=120)
    assert (await house.status(item["kind"], name_of(item), space))["resourceID"]


async def _gone(house: House, item: Object) -> bool:
    return await house.get(item["kind"], name_of(item), item["metadata"]["namespace"]) is None


async def set_test10(house: House) -> None:
    await whole(house, fixture_set("Test10"), 10)


async def three_namespaces(house: House) -> None:
    await whole(house, spread(fixture_set("Test10"), ["net", "apps", "keys"]), 4)


async def project_alone(house: House) -> None:
    """S21: deleting the Project deletes all its children first, in two Namespaces."""
    await apply_all(house, spread(fixture_set("Test10"), ["net", "apps"]), seeded(21))
    project = next(item for item in await house.objects() if item["kind"] == "Project")
    await house.delete("Project", name_of(project), project["metadata"]["namespace"])
    await ended(house)
    await no_refusals(house)


async def namespace_alone(house: House) -> None:
    """Cases 10, 61: deleting the Namespace deletes all its objects. It is gone when the cloud resources are gone."""
    items = spread(fixture_set("Test5"), ["team-a"])
    await apply_all(house, items, seeded(61))
    answer = await house.kube.delete("/api/v1/namespaces/team-a")
    assert answer.status_code in (200, 202), answer.text
    await ended(house)

    async def no_namespace() -> bool:
        return (await house.kube.get("/api/v1/namespaces/team-a")).status_code == 404

    await house.until(no_namespace, within=60)


async def changes(house: House) -> None:
    """An edit reaches the cloud and the object is Active again. An edit of an immutable field is rejected."""
    await apply_all(house, fixture_set("Test6"), seeded(16))
    before = len(await house.writes())
    await house.patch("VPC", "shop", {"spec": {"tags": ["edited-tag"]}})

    async def edited() -> bool:
        item = await house.get("VPC", "shop") or {}
        return settled(item) and item["status"]["observedGeneration"] == item["metadata"]["generation"] == 2

    await house.until(edited, within=60)
    (write,) = (await house.writes())[before:]
    assert (write["method"], write["requestBody"]["metadata"]["tags"][0]) == ("PUT", "edited-tag")
    url = f"{house.path({'kind': 'Subnet', 'metadata': {}})}/shop"
    headers = {"Content-Type": "application/merge-patch+json"}
    answer = await house.kube.patch(url, json={"spec": {"cidr": "10.99.0.0/24"}}, headers=headers)
    assert answer.status_code == 422, answer.text
    assert "spec.cidr" in answer.json()["message"]
    await delete_all(house, seeded(17))


SCENARIOS: dict[str, Scenario] = {
    **{name: (lambda house, name=name: one_by_one(house, acceptance_test(name))) for name in ONE_BY_ONE},
    **{name: (lambda house, name=name: together(house, acceptance_test(name))) for name in TOGETHER},
    "set Test10": set_test10,
    "three namespaces": three_namespaces,
    "project alone": project_alone,
    "namespace alone": namespace_alone,
    "changes": changes,
}
"""By name, for the test of each backend."""
