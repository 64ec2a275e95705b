"""Every kind: create and delete, missing references, immutable fields, a crash after the create (protocol §15.2)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from tests.kinds.samples import KINDS, with_needs
from tests.support.apply_and_delete import all_settled, delete_all, order
from tests.support.checks import no_duplicates, no_refusals, owner_tags, settled
from tests.support.manifests import name_of, references
from tests.support.system import HOOKS, System, running_system

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
COLLECTIONS = {kind.names.kind: kind.collection.path.rpartition("/")[2] for kind in discover()}
IMMUTABLE = {
    "Backup": ("type", "Incremental"),
    "Snapshot": ("volumeReference", {"name": "other", "namespace": "default"}),
    "Project": ("tenant", "other"),
    "VPC": ("region", "ITBG-Other"),
    "Subnet": ("cidr", "10.20.9.0/24"),
    "SecurityGroup": ("region", "ITBG-Other"),
    "SecurityRule": ("port", "8443"),
    "KeyPair": ("value", "ssh-ed25519 AAAAother"),
    "ElasticIP": ("region", "ITBG-Other"),
    "BlockStorage": ("zone", "ITBG-2"),
    "CloudServer": ("flavorName", "CSO4A8"),
}


async def bring_up(system: System, items: list[Object]) -> Object:
    """Creates the objects and waits until all are Active. Returns the last one."""
    await system.apply(*items)
    await system.until(lambda: all_settled(system))
    live = await system.get(items[-1]["kind"], name_of(items[-1]))
    assert live is not None
    return live


async def row_of(system: System, live: Object) -> Object:
    rows = [row for row in await system.resources(live["kind"]) if row["id"] == live["status"]["resourceID"]]
    assert len(rows) == 1
    return rows[0]


@pytest.mark.parametrize("full", [False, True], ids=["minimal", "full"])
@pytest.mark.parametrize("kind", KINDS)
async def test_an_object_is_created_and_deleted(kind: str, full: bool) -> None:
    items = with_needs(kind, full)
    async with running_system() as system:
        live = await bring_up(system, items)
        row = await row_of(system, live)
        assert row["name"] == name_of(live)
        assert len(owner_tags(row)) == 1
        assert set(row["tags"]) - owner_tags(row) == set(live["spec"].get("tags", ()))
        assert len(await system.resources()) == len(items)
        await no_refusals(system)
        await delete_all(system, order(1))


@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind != "Project"])
async def test_an_object_waits_for_its_references(kind: str) -> None:
    """The object is Pending, names what is missing, and sends nothing. It continues soon after the references exist."""
    items = with_needs(kind)
    needs = {f"{target} default/{name_of(i)}" for i in items[:-1] for target in (i["kind"],)}
    direct = {ref["name"] for _, ref in references(items[-1])}
    async with running_system() as system:
        await system.apply(items[-1])
        await asyncio.sleep(40)
        status = await system.status(kind, name_of(items[-1]))
        assert (status["phase"], status.get("resourceID")) == ("Pending", None)
        named = [need for need in needs if need.rpartition("/")[2] in direct]
        assert [need for need in named if need not in status["message"]] == []
        assert await system.calls() == []
        await system.apply(*items[:-1])
        await system.until(lambda: all_settled(system), within=30)
        posts = await system.calls(method="POST", path=COLLECTIONS[kind])
        own = [call for call in posts if call["requestBody"]["metadata"]["name"] == name_of(items[-1])]
        assert len(own) == 1
        await no_refusals(system)


@pytest.mark.parametrize("kind", KINDS)
async def test_an_edit_of_an_immutable_field_is_rejected(kind: str) -> None:
    """Kubernetes rejects the edit and names the field. Nothing is sent to the cloud."""
    field, value = IMMUTABLE[kind]
    items = with_needs(kind, full=True)
    async with running_system() as system:
        live = await bring_up(system, items)
        before = len(await system.writes())
        refused = await system.kube.patch(
            f"{system.path(live)}/{name_of(live)}",
            json={"spec": {field: value}},
            headers={"Content-Type": "application/merge-patch+json"},
        )
        assert refused.status_code == 422, refused.text
        assert f"spec.{field}" in refused.json()["message"]
        await asyncio.sleep(60)
        assert len(await system.writes()) == before
        again = await system.get(kind, name_of(live))
        assert again is not None
        assert settled(again)


@pytest.mark.parametrize("kind", KINDS)
async def test_a_crash_after_the_post_creates_no_second_resource(kind: str) -> None:
    """The response is lost and the process dies. The next replica finds the resource and creates no other."""
    items = with_needs(kind)
    async with running_system() as system:
        if items[:-1]:
            await bring_up(system, items[:-1])
        place = f"{COLLECTIONS[kind]}$"
        await system.faults({"match": {"method": "POST", "path": place}, "times": 1, "then": {"drop": "after"}})
        await system.apply(items[-1])

        async def made() -> bool:
            return any(call["method"] == "POST" for call in await system.calls(path=COLLECTIONS[kind]))

        await system.until(made, every=0.01)
        system.net.cut(HOOKS)
        system.operator.gate.cut_off()
        await asyncio.sleep(3)
        replica = system.start_hooks()
        await system.until(lambda: all_settled(system), within=120)
        posts = await system.calls(method="POST", path=COLLECTIONS[kind])
        own = [c for c in posts if c["requestBody"]["metadata"]["name"] == name_of(items[-1])]
        assert len(own) == 1
        assert len(await system.resources()) == len(items)
        await no_duplicates(system)
        replica.gate.cut_off()
