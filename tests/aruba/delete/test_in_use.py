"""Tests that what a server uses is kept until the server detaches it or is deleted (protocol §9.1)."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import USED_BY  # the annotation that names the servers that use a resource
from tests.support.adoption import with_resource_id
from tests.support.checks import assert_no_leftovers, condition, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.manifests import ref
from tests.support.stacks import stack_of
from tests.support.system import SERVER_KINDS, System, running_system

SERVER = "CloudServer default/shop"
USED_OBJECTS = [
    ("VPC", "shop"),
    ("Subnet", "shop"),
    ("SecurityGroup", "shop"),
    ("KeyPair", "shop"),
    ("BlockStorage", "shop"),
    ("BlockStorage", "shop-data"),
    ("ElasticIP", "shop"),
]
"""Everything that the server of the stack `full` uses."""
DETACHABLE = {"dataVolumeReferences": ("BlockStorage", "shop-data"), "elasticIPReference": ("ElasticIP", "shop")}
"""What a server can detach, by the field of its spec."""


async def create_server_stack(system: System) -> int:
    """Creates a server with all that it can use. Returns the number of the last call to the cloud."""
    await system.apply_until_active(*stack_of("full"))
    await asyncio.sleep(20)
    return await last_call_number(system)


async def is_in_use(system: System, kind: str, name: str) -> bool:
    return condition(await system.get(kind, name) or {}, "Ready").get("reason") == "InUse"


async def used_by(system: System, kind: str, name: str) -> str | None:
    item = await system.get(kind, name) or {"metadata": {}}
    return item["metadata"].get("annotations", {}).get(USED_BY)


@pytest.mark.kinds(*SERVER_KINDS)
@pytest.mark.every_kind("BlockStorage", "ElasticIP", "VPC")
@pytest.mark.parametrize(("kind", "name"), USED_OBJECTS)
async def test_the_deletion_of_a_resource_in_use_waits(kind: str, name: str) -> None:
    """The object names the server, which does not change. When the server is gone, the deletion continues."""
    async with running_system() as system:
        since = await create_server_stack(system)
        await system.delete(kind, name)
        await system.until_reason(kind, name, "InUse", within=5)
        await asyncio.sleep(700 if name == "shop-data" else 60)  # one case outlasts the phase timeout of 600 s
        message = (await system.status(kind, name))["message"]
        assert (
            message
            == f"Still used by {SERVER}. Remove the reference from its spec, or delete it if you no longer need it"
        )
        assert is_active_and_ready(await system.get("CloudServer", "shop") or {})
        assert await system.writes(since) == []
        await system.delete("CloudServer", "shop")

        async def message_has_no_advice() -> bool:
            return bool((await system.status(kind, name))["message"] == f"Still used by {SERVER}")

        await system.until(message_has_no_advice, within=5)
        await system.until_gone("CloudServer", "shop", within=30)
        await system.until_gone(kind, name, within=30)


@pytest.mark.sample(2)
@pytest.mark.parametrize("first_change", ["edit", "deletion"])
@pytest.mark.parametrize("field", sorted(DETACHABLE))
async def test_a_deletion_continues_when_the_server_detaches_the_resource(field: str, first_change: str) -> None:
    """The server detaches the resource, and then it is deleted; also if edit and deletion arrive together."""
    kind, name = DETACHABLE[field]
    async with running_system() as system:
        since = await create_server_stack(system)
        if first_change == "deletion":
            await system.delete(kind, name)
            await asyncio.sleep(30)
        await system.patch("CloudServer", "shop", {"spec": {field: None}})
        if first_change == "edit":
            await system.delete(kind, name)
        await system.until_gone(kind, name, within=15)
        detach, delete = await system.writes(since)
        assert (detach["method"], detach["status"], delete["method"], delete["status"]) == ("POST", 202, "DELETE", 202)
        await system.until(system.all_active)


@pytest.mark.sample(1)
@pytest.mark.parametrize("field", sorted(DETACHABLE))
async def test_a_resource_that_is_being_deleted_is_not_attached(field: str) -> None:
    """An edit names an address or volume that is being deleted. The server says so and keeps running."""
    kind, name = DETACHABLE[field]
    async with running_system() as system:
        items = stack_of("full")
        [server] = [item for item in items if item["kind"] == "CloudServer"]
        reference = server["spec"].pop(field)
        await system.apply_until_active(*items)
        await system.annotate(kind, name, deletion_protection="true")
        since = await last_call_number(system)
        await system.delete(kind, name)
        await system.patch("CloudServer", "shop", {"spec": {field: reference}})
        await asyncio.sleep(60)
        item = await system.get("CloudServer", "shop") or {}
        assert (item["status"]["phase"], condition(item, "Ready")["status"]) == ("Active", "False")
        assert item["status"]["message"] == (
            f"Waiting: {kind} default/{name} is being deleted. Refer to another object in spec.{field}, or create the "
            "object again after its deletion"
        )
        assert await system.writes(since) == []


async def test_an_elastic_ip_is_not_replaced_by_one_that_is_being_deleted() -> None:
    async with running_system() as system:
        await create_server_stack(system)
        [address] = [item for item in stack_of("full") if item["kind"] == "ElasticIP"]
        await system.apply_until_active({**address, "metadata": {"name": "next", "namespace": "default"}})
        since = await last_call_number(system)
        await system.annotate("ElasticIP", "next", deletion_protection="true")
        await system.delete("ElasticIP", "next")
        await system.patch("CloudServer", "shop", {"spec": {"elasticIPReference": ref("next")}})
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert "ElasticIP default/next is being deleted" in (await system.status("CloudServer", "shop"))["message"]


@pytest.mark.parametrize("deleted", [False, True])
async def test_a_protected_server_protects_what_it_uses(deleted: bool) -> None:
    """This also applies while the protection blocks the deletion of the server itself."""
    async with running_system() as system:
        since = await create_server_stack(system)
        await system.annotate("CloudServer", "shop", deletion_protection="true")
        if deleted:
            await system.delete("CloudServer", "shop")
        for kind, name in USED_OBJECTS:
            await system.delete(kind, name)
        await asyncio.sleep(60)
        for kind, name in USED_OBJECTS:  # the subnet and the group are deleted together with their VPC
            assert await is_in_use(system, kind, name) or kind in ("Subnet", "SecurityGroup"), f"{kind} {name}"
        assert await system.writes(since) == []
        await system.annotate("CloudServer", "shop", deletion_protection=None)
        if deleted:
            await system.until_gone("CloudServer", "shop", within=60)
            await system.until_gone("BlockStorage", "shop-data", within=60)


@pytest.mark.core
async def test_volumes_and_addresses_name_their_users() -> None:
    """The annotation `used-by` names the server once it is Active, and is removed when its deletion starts."""
    async with running_system() as system:
        await create_server_stack(system)
        for item in await system.objects():
            expected = SERVER if item["kind"] in ("BlockStorage", "ElasticIP") else None
            assert await used_by(system, item["kind"], item["metadata"]["name"]) == expected, item["kind"]
        await system.annotate("CloudServer", "shop", deletion_protection="true")
        await system.delete("CloudServer", "shop")
        await asyncio.sleep(1)
        for item in await system.objects():
            assert await used_by(system, item["kind"], item["metadata"]["name"]) is None


async def test_a_volume_names_all_servers_that_want_it() -> None:
    """The second server waits for the volume, which would otherwise be deleted before it gets it."""
    async with running_system() as system:
        items = stack_of("full")
        await system.apply_until_active(*items)
        [server] = [item for item in items if item["kind"] == "CloudServer"]
        [boot, _] = [item for item in items if item["kind"] == "BlockStorage"]
        spec = {**server["spec"], "bootVolumeReference": ref("second")}
        spec.pop("elasticIPReference")
        await system.apply({**boot, "metadata": {"name": "second", "namespace": "default"}})
        await system.apply({**server, "metadata": {"name": "second", "namespace": "default"}, "spec": spec})
        await asyncio.sleep(60)
        assert await used_by(system, "BlockStorage", "shop-data") == f"CloudServer default/second, {SERVER}"


async def test_cloud_state_and_used_by_are_updated_within_seconds() -> None:
    """`kubectl get -o wide` shows which server uses a volume or address, and no server after a detach."""
    async with running_system() as system:
        await system.apply_until_active(*stack_of("full"))
        await asyncio.sleep(3)
        usage = {item: await state_and_user(system, *item) for item in (*DETACHABLE.values(), ("BlockStorage", "shop"))}
        assert set(usage.values()) == {("Used", "default/shop")}, usage
        await system.patch("CloudServer", "shop", {"spec": dict.fromkeys(DETACHABLE)})
        await system.until(lambda: has_detached_volumes(system), within=20)
        await asyncio.sleep(3)
        assert {await state_and_user(system, *item) for item in DETACHABLE.values()} == {("NotUsed", None)}
        await system.delete("CloudServer", "shop")
        await system.until_gone("CloudServer", "shop", within=30)
        await asyncio.sleep(3)
        assert await state_and_user(system, "BlockStorage", "shop") == ("NotUsed", None)


async def state_and_user(system: System, kind: str, name: str) -> tuple[str, str | None]:
    status = await system.status(kind, name)
    return status["cloudState"], status.get("usedBy")


async def has_detached_volumes(system: System) -> bool:
    status = await system.status("CloudServer", "shop")
    return is_active_and_ready(await system.get("CloudServer", "shop") or {}) and not status.get("dataVolumeIDs")


async def test_used_objects_and_their_users_do_not_trigger_each_other_endlessly() -> None:
    """A change of a server starts passes of the objects that it uses, and the reverse. These passes must end."""
    async with running_system() as system:
        await create_server_stack(system)
        calls = system.metacontroller.calls.total()  # the number of webhook calls
        await system.patch("CloudServer", "shop", {"metadata": {"labels": {"team": "shop"}}})
        await asyncio.sleep(20)
        assert system.metacontroller.calls.total() - calls < 40  # a few calls for each object


async def test_the_deletion_of_a_volume_in_use_can_be_taken_back() -> None:
    """Orphans the volume and adopts it again, as docs/troubleshooting.md says. Nothing is written to the cloud."""
    async with running_system() as system:
        since = await create_server_stack(system)
        [volume] = [item for item in stack_of("full") if item["metadata"]["name"] == "shop-data"]
        resource = (await system.status("BlockStorage", "shop-data"))["resourceID"]
        await system.delete("BlockStorage", "shop-data")
        await system.until_reason("BlockStorage", "shop-data", "InUse", within=5)
        await system.annotate("BlockStorage", "shop-data", delete_policy="orphan")
        await system.until_gone("BlockStorage", "shop-data", within=5)
        await system.apply(with_resource_id(volume, resource, adoption_policy="always", delete_policy="delete"))
        await system.until(system.all_active, within=30)
        await asyncio.sleep(60)
        assert is_active_and_ready(await system.get("CloudServer", "shop") or {})
        assert await system.writes(since) == []
        assert await used_by(system, "BlockStorage", "shop-data") == SERVER


async def test_a_namespace_is_deleted_with_everything_in_it() -> None:
    """Server, volumes and network are deleted at the same moment. Nothing is detached, and nothing is left."""
    async with running_system() as system:
        await system.apply_until_active(*stack_of("full", namespace="shop"))
        since = await last_call_number(system)
        response = await system.kube.delete("/api/v1/namespaces/shop")
        assert response.status_code == 200
        await system.until(system.all_gone, within=120)
        assert {row["method"] for row in await system.writes(since)} == {"DELETE"}
        await assert_no_leftovers(system)
