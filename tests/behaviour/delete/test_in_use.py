"""What a server uses stays attached and stays in the cloud until the server lets go or is gone (protocol §9.1)."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import USED_BY
from tests.support.adoption import annotations_patch, with_resource_id
from tests.support.checks import assert_no_leftovers, condition, is_settled
from tests.support.console import last_call_number
from tests.support.manifests import ref
from tests.support.stacks import stack_of
from tests.support.system import SERVER_KINDS, System, running_system

SERVER = "CloudServer default/shop"
USED = [
    ("VPC", "shop"),
    ("Subnet", "shop"),
    ("SecurityGroup", "shop"),
    ("KeyPair", "shop"),
    ("BlockStorage", "shop"),
    ("BlockStorage", "shop-data"),
    ("ElasticIP", "shop"),
]
"""Everything that the server of full uses."""
LOOSE = {"dataVolumeReferences": ("BlockStorage", "shop-data"), "elasticIPReference": ("ElasticIP", "shop")}
"""What a server can let go, by the field of its spec."""


async def up(system: System) -> int:
    """Creates full. Returns the number of the last call to the cloud."""
    await system.apply(*stack_of("full"))
    await system.until(system.all_active)
    await asyncio.sleep(20)
    return await last_call_number(system)


async def gone(system: System, kind: str, name: str) -> bool:
    return await system.get(kind, name) is None


async def waits(system: System, kind: str, name: str) -> bool:
    return condition(await system.get(kind, name) or {}, "Ready").get("reason") == "InUse"


async def used_by(system: System, kind: str, name: str) -> str | None:
    item = await system.get(kind, name) or {"metadata": {}}
    found: str | None = item["metadata"].get("annotations", {}).get(USED_BY)
    return found


@pytest.mark.quick
@pytest.mark.kinds(*SERVER_KINDS)
@pytest.mark.every_kind("BlockStorage", "ElasticIP")
@pytest.mark.parametrize(("kind", "name"), USED)
async def test_a_resource_in_use_stays(kind: str, name: str) -> None:
    """Its deletion names the server and waits. The server does not change. When it is gone, the deletion goes on."""
    async with running_system() as system:
        since = await up(system)
        await system.delete(kind, name)
        await system.until(lambda: waits(system, kind, name), within=5)
        await asyncio.sleep(700)
        message = (await system.status(kind, name))["message"]
        assert message == f"Still used by {SERVER}. Delete it first, or remove the reference from its spec"
        assert is_settled(await system.get("CloudServer", "shop") or {})
        assert await system.writes(since) == []
        await system.delete("CloudServer", "shop")

        async def asks_for_nothing() -> bool:
            return bool((await system.status(kind, name))["message"] == f"Still used by {SERVER}")

        await system.until(asks_for_nothing, within=5)
        await system.until(lambda: gone(system, "CloudServer", "shop"), within=30)
        await system.until(lambda: gone(system, kind, name), within=30)


@pytest.mark.parametrize("first", ["edit", "deletion"])
@pytest.mark.parametrize("field", sorted(LOOSE))
async def test_a_deletion_goes_on_when_the_server_lets_go(field: str, first: str) -> None:
    """The server detaches the resource, and then it is deleted; also if edit and deletion arrive together."""
    kind, name = LOOSE[field]
    async with running_system() as system:
        since = await up(system)
        if first == "deletion":
            await system.delete(kind, name)
            await asyncio.sleep(30)
        await system.patch("CloudServer", "shop", {"spec": {field: None}})
        if first == "edit":
            await system.delete(kind, name)
        await system.until(lambda: gone(system, kind, name), within=15)
        detach, delete = await system.writes(since)
        assert (detach["method"], detach["status"], delete["method"], delete["status"]) == ("POST", 202, "DELETE", 202)
        await system.until(system.all_active)


@pytest.mark.parametrize("field", sorted(LOOSE))
async def test_a_resource_in_deletion_is_not_attached(field: str) -> None:
    """An edit names an address or volume that is being deleted. The server says so and keeps running."""
    kind, name = LOOSE[field]
    async with running_system() as system:
        items = stack_of("full")
        [server] = [item for item in items if item["kind"] == "CloudServer"]
        wish = server["spec"].pop(field)
        await system.apply(*items)
        await system.until(system.all_active)
        await system.patch(kind, name, annotations_patch(deletion_protection="true"))
        since = await last_call_number(system)
        await system.delete(kind, name)
        await system.patch("CloudServer", "shop", {"spec": {field: wish}})
        await asyncio.sleep(60)
        item = await system.get("CloudServer", "shop") or {}
        assert (item["status"]["phase"], condition(item, "Ready")["status"]) == ("Active", "False")
        assert item["status"]["message"] == (
            f"Waiting: {kind} default/{name} is being deleted. Refer to another object in spec.{field}, or create the "
            "object again after its deletion"
        )
        assert await system.writes(since) == []


async def test_an_address_is_not_replaced_by_one_in_deletion() -> None:
    """The server keeps its address until the new one can be attached."""
    async with running_system() as system:
        await up(system)
        [address] = [item for item in stack_of("full") if item["kind"] == "ElasticIP"]
        await system.apply({**address, "metadata": {"name": "next", "namespace": "default"}})
        await system.until(system.all_active)
        since = await last_call_number(system)
        await system.patch("ElasticIP", "next", annotations_patch(deletion_protection="true"))
        await system.delete("ElasticIP", "next")
        await system.patch("CloudServer", "shop", {"spec": {"elasticIPReference": ref("next")}})
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert "ElasticIP default/next is being deleted" in (await system.status("CloudServer", "shop"))["message"]


@pytest.mark.parametrize("order", [1, -1])
async def test_server_and_resources_are_deleted_together(order: int) -> None:
    """In any order, nothing is detached first and nothing is left."""
    async with running_system() as system:
        since = await up(system)
        for kind, name in [("CloudServer", "shop"), *USED][::order]:
            await system.delete(kind, name)
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=60)
        assert {row["method"] for row in await system.writes(since)} == {"DELETE"}
        await assert_no_leftovers(system)


@pytest.mark.parametrize("deleted", [False, True])
async def test_a_protected_server_protects_what_it_uses(deleted: bool) -> None:
    """Also while the server itself is in deletion and its protection holds it."""
    async with running_system() as system:
        since = await up(system)
        await system.patch("CloudServer", "shop", annotations_patch(deletion_protection="true"))
        if deleted:
            await system.delete("CloudServer", "shop")
        for kind, name in USED:
            await system.delete(kind, name)
        await asyncio.sleep(300)
        for kind, name in USED:
            assert await waits(system, kind, name) or kind in ("Subnet", "SecurityGroup"), f"{kind} {name}"
        assert await system.writes(since) == []
        await system.patch("CloudServer", "shop", annotations_patch(deletion_protection=None))
        if deleted:
            await system.until(lambda: gone(system, "CloudServer", "shop"), within=60)
            await system.until(lambda: gone(system, "BlockStorage", "shop-data"), within=60)


async def test_volumes_and_addresses_name_their_users() -> None:
    """The annotation is there when the server is Active, and disappears when its deletion starts."""
    async with running_system() as system:
        await up(system)
        for item in await system.objects():
            named = SERVER if item["kind"] in ("BlockStorage", "ElasticIP") else None
            assert await used_by(system, item["kind"], item["metadata"]["name"]) == named, item["kind"]
        await system.patch("CloudServer", "shop", annotations_patch(deletion_protection="true"))
        await system.delete("CloudServer", "shop")
        await asyncio.sleep(1)
        assert {await used_by(system, item["kind"], item["metadata"]["name"]) for item in await system.objects()} == {
            None
        }


async def test_a_volume_names_all_servers_that_want_it() -> None:
    """The second server waits for the volume, which would otherwise be deleted before it gets it."""
    async with running_system() as system:
        items = stack_of("full")
        await system.apply(*items)
        await system.until(system.all_active)
        [server] = [item for item in items if item["kind"] == "CloudServer"]
        [boot, _] = [item for item in items if item["kind"] == "BlockStorage"]
        spec = {**server["spec"], "bootVolumeReference": ref("second")}
        spec.pop("elasticIPReference")
        await system.apply({**boot, "metadata": {"name": "second", "namespace": "default"}})
        await system.apply({**server, "metadata": {"name": "second", "namespace": "default"}, "spec": spec})
        await asyncio.sleep(60)
        assert (
            await used_by(system, "BlockStorage", "shop-data") == "CloudServer default/second, CloudServer default/shop"
        )


async def test_state_and_user_are_shown_within_seconds() -> None:
    """`kubectl get -o wide` shows who uses a volume or address, and that nobody does when the server let go."""
    async with running_system() as system:
        await system.apply(*stack_of("full"))
        await system.until(system.all_active)
        await asyncio.sleep(3)
        shown = {item: await _use(system, *item) for item in (*LOOSE.values(), ("BlockStorage", "shop"))}
        assert set(shown.values()) == {("Used", "default/shop")}, shown
        await system.patch("CloudServer", "shop", {"spec": dict.fromkeys(LOOSE)})
        await system.until(lambda: _lets_go(system), within=20)
        await asyncio.sleep(3)
        assert {await _use(system, *item) for item in LOOSE.values()} == {("NotUsed", None)}
        await system.delete("CloudServer", "shop")
        await system.until(lambda: gone(system, "CloudServer", "shop"), within=30)
        await asyncio.sleep(3)
        assert await _use(system, "BlockStorage", "shop") == ("NotUsed", None)


async def _use(system: System, kind: str, name: str) -> tuple[str, str | None]:
    status = await system.status(kind, name)
    return status["cloudState"], status.get("usedBy")


async def _lets_go(system: System) -> bool:
    status = await system.status("CloudServer", "shop")
    return is_settled(await system.get("CloudServer", "shop") or {}) and not status.get("dataVolumeIDs")


async def test_a_set_in_use_comes_to_rest() -> None:
    """Used objects and their users wake each other. After a change, no call follows until the next resync."""
    async with running_system() as system:
        await up(system)
        calls = system.metacontroller.calls.total()
        await system.patch("CloudServer", "shop", {"metadata": {"labels": {"team": "shop"}}})
        await asyncio.sleep(20)
        assert system.metacontroller.calls.total() - calls < 40


async def test_the_deletion_of_a_volume_in_use_can_be_taken_back() -> None:
    """As docs/troubleshooting.md says. The server runs on, and nothing is sent to the cloud."""
    async with running_system() as system:
        since = await up(system)
        [volume] = [item for item in stack_of("full") if item["metadata"]["name"] == "shop-data"]
        resource = (await system.status("BlockStorage", "shop-data"))["resourceID"]
        await system.delete("BlockStorage", "shop-data")
        await system.until(lambda: waits(system, "BlockStorage", "shop-data"), within=5)
        await system.patch("BlockStorage", "shop-data", annotations_patch(delete_policy="orphan"))
        await system.until(lambda: gone(system, "BlockStorage", "shop-data"), within=5)
        await system.apply(with_resource_id(volume, resource, adoption_policy="always", delete_policy="delete"))
        await system.until(system.all_active, within=30)
        await asyncio.sleep(60)
        assert is_settled(await system.get("CloudServer", "shop") or {})
        assert await system.writes(since) == []
        assert await used_by(system, "BlockStorage", "shop-data") == SERVER


async def test_a_namespace_is_deleted_with_everything_in_it() -> None:
    """Server, volumes and network are deleted at the same moment. Nothing is detached, and nothing is left."""
    async with running_system() as system:
        await system.apply(*stack_of("full", namespace="shop"))
        await system.until(system.all_active)
        since = await last_call_number(system)
        answer = await system.kube.delete("/api/v1/namespaces/shop")
        assert answer.status_code == 200
        await system.until(system.all_gone, within=120)
        assert {row["method"] for row in await system.writes(since)} == {"DELETE"}
        await assert_no_leftovers(system)
