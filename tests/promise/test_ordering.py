"""The promises EN-34 to EN-40 of aruba-operator.md, about the topic "Creation Ordering".

The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
"""

from __future__ import annotations

import asyncio
from datetime import datetime, timedelta

import pytest

from tests.promise.histories import until_phase
from tests.promise.timeline import create_and_delete_times
from tests.support.history import History, first_in_phase
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, project, references, vpc
from tests.support.stacks import stack_of
from tests.support.system import running_system
from tests.support.types import Object

PARALLEL_TOLERANCE = timedelta(seconds=0.5)


def create_time(lifecycle: History, kind: str, name: str = "shop") -> datetime:
    created, _deleted = create_and_delete_times(lifecycle, kind, name)
    return created


def active_time(lifecycle: History, kind: str, name: str = "shop") -> datetime:
    return first_in_phase(lifecycle.of(kind, name), "Active").at  # `of` returns the recorded versions of an object


def dependencies_of(item: Object) -> list[tuple[str, str]]:
    """Returns kind and name of what must be Active before the object is created. Data volumes are attached later."""
    return [
        (KIND_BY_REFERENCE_FIELD[field], reference["name"])
        for field, reference in references(item)
        if field != "dataVolumeReferences"
    ]


@pytest.mark.promise("EN-34")
def test_creation_follows_dependency_order(lifecycle: History) -> None:
    """The objects are applied in reverse order. Their resources are still created in order of dependency."""
    for (kind, name), versions in lifecycle.objects().items():
        for other in dependencies_of(versions[0].object):
            assert active_time(lifecycle, *other) < create_time(lifecycle, kind, name), f"{kind} {name} before {other}"
    assert [c["status"] for c in lifecycle.sent("POST")] == [201] * 11 + [202]  # the cloud: 11 creates, 1 attach


@pytest.mark.promise("EN-35")
def test_pending_until_all_references_are_active(lifecycle: History) -> None:
    """An object stays Pending until its last reference is Active, and continues within a second."""
    for (kind, name), versions in lifecycle.objects().items():
        others = dependencies_of(versions[0].object)
        if not others:
            continue
        last = max(active_time(lifecycle, *other) for other in others)
        waiting = [version.phase for version in versions if version.phase and version.at < last]
        assert set(waiting) == {"Pending"}, f"{kind} {name}"
        assert last <= first_in_phase(versions, "Creating").at < last + timedelta(seconds=1), f"{kind} {name}"


@pytest.mark.promise("EN-36")
async def test_the_project_comes_first(lifecycle: History) -> None:
    """While the Project is not Active, no other resource is requested."""
    posts = lifecycle.sent("POST")
    assert posts[0]["path"] == "/projects"
    async with running_system() as system:
        await system.inject_faults(
            {"match": {"method": "POST", "path": "projects$"}, "times": None, "then": {"status": 503}}
        )
        await system.apply(*reversed(stack_of("no-server")))  # a network, volume, address and key pair
        await asyncio.sleep(90)
        assert {call["path"] for call in await system.calls()} == {"/projects"}
        others = [item for item in await system.objects() if item["kind"] != "Project"]
        assert {item["status"]["phase"] for item in others} == {"Pending"}
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=180)


@pytest.mark.promise("EN-37")
async def test_a_vpc_waits_for_its_project() -> None:
    async with running_system() as system:
        await system.apply(vpc())
        await asyncio.sleep(60)
        status = await system.status("VPC", "net-a")
        assert status["phase"] == "Pending"
        assert status["message"] == (
            "Waiting: Project default/prj-a does not exist. Create the missing object, or correct spec.projectReference"
        )
        assert await system.calls() == []
        await system.apply(project())
        await system.until(system.all_active, within=10)


@pytest.mark.promise("EN-38")
def test_five_kinds_wait_for_their_parents_and_start_in_parallel(lifecycle: History) -> None:
    under_project = [
        ("BlockStorage", "shop"),
        ("BlockStorage", "shop-data"),
        ("KeyPair", "shop"),
        ("ElasticIP", "shop"),
    ]
    under_vpc = [("Subnet", "shop"), ("SecurityGroup", "shop")]
    for parent, group in [("Project", [*under_project, ("VPC", "shop")]), ("VPC", under_vpc)]:
        starts = [create_time(lifecycle, *item) for item in group]
        assert active_time(lifecycle, parent) < min(starts)
        assert max(starts) < active_time(lifecycle, parent) + PARALLEL_TOLERANCE, "none waits for another"
        assert max(starts) < min(active_time(lifecycle, *item) for item in group)


@pytest.mark.promise("EN-39")
async def test_a_rule_waits_for_its_group() -> None:
    async with running_system() as system:
        items = stack_of("rules")
        group = next(item for item in items if item["kind"] == "SecurityGroup")
        await system.apply(*[item for item in items if item is not group])
        await until_phase(system, "VPC", "shop", "Active")
        await asyncio.sleep(60)
        for rule in await system.list("SecurityRule"):
            assert rule["status"]["phase"] == "Pending"
            assert rule["status"]["message"] == (
                "Waiting: SecurityGroup default/shop does not exist. Create the missing object, or correct "
                "spec.securityGroupReference"
            )
        assert await system.calls(path="securityGroups") == []
        await system.apply(group)
        await system.until(system.all_active, within=10)
        posts = [call["path"].rsplit("/", 1)[1] for call in await system.calls(method="POST")]
        assert posts == ["projects", "vpcs", "securityGroups", "securityRules", "securityRules"]


SERVER_DEPENDENCIES = ["Project", "KeyPair", "BlockStorage", "VPC", "Subnet", "SecurityGroup", "ElasticIP"]


@pytest.mark.promise("EN-40")
async def test_a_server_waits_for_all_it_refers_to() -> None:
    """The server names each of the seven missing objects. A server without an elastic IP does not wait for one."""
    async with running_system() as system:
        items = [*stack_of("server"), *_server_without_address()]
        await system.apply(*[item for item in items if item["kind"] == "CloudServer"])
        for kind in SERVER_DEPENDENCIES:
            await asyncio.sleep(10)
            status = await system.status("CloudServer", "shop")
            assert status["phase"] == "Pending"
            missing = {
                f"{item} default/shop does not exist" for item in SERVER_DEPENDENCIES[SERVER_DEPENDENCIES.index(kind) :]
            }
            assert set(status["message"].removeprefix("Waiting: ").partition(". ")[0].split("; ")) == missing
            await system.apply(*[item for item in items if item["kind"] == kind])
        await system.until(system.all_active)
        posts = [c["requestBody"]["metadata"]["name"] for c in await system.calls(method="POST", path="cloudServers")]
        assert posts == ["bare", "shop"]  # "bare" has no elastic IP, which is applied last


def _server_without_address() -> list[Object]:
    """Returns a second server with its own boot volume and without an elastic IP."""
    server, boot = (_renamed_copy("bare", kind) for kind in ("CloudServer", "BlockStorage"))
    del server["spec"]["elasticIPReference"]
    server["spec"]["bootVolumeReference"]["name"] = "bare"
    return [server, boot]


def _renamed_copy(name: str, kind: str) -> Object:
    item = next(item for item in stack_of("server") if item["kind"] == kind)
    item["metadata"]["name"] = name
    return item
