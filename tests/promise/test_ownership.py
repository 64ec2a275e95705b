"""The promises EN-03 to EN-09 of aruba-operator.md, about the topic "Resource Ownership".

The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
"""

from __future__ import annotations

import json

import pytest

from hooks.aruba.model.annotations import user_label  # the label `uses-...` for the UID of a used object
from tests.promise.histories import has_phase, until_phase
from tests.promise.owners import OWNERS, schemas
from tests.support.history import History, ObjectVersion, arrival_time
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

PARENT_FIELDS = {"Project": "projectReference", "VPC": "vpcReference", "SecurityGroup": "securityGroupReference"}
USED_BY_SERVER = {
    "vpcReference": "VPC",
    "subnetReferences": "Subnet",
    "securityGroupReferences": "SecurityGroup",
    "keyPairReference": "KeyPair",
    "bootVolumeReference": "BlockStorage",
    "dataVolumeReferences": "BlockStorage",
    "elasticIPReference": "ElasticIP",
}


def last_active_versions(lifecycle: History) -> list[ObjectVersion]:
    """Returns the last version of every object before its Project is deleted."""
    return [
        [each for each in versions if each.at <= lifecycle.marks["delete"]][-1]  # `marks` has the time of each step
        for versions in lifecycle.objects().values()
    ]


def owner(version: ObjectVersion) -> dict[str, str] | None:
    """Returns the object's owner from the annotation `owner-references`. The label `owner-<kind>` must agree."""
    named = json.loads(version.meta.get("annotations", {}).get("arubacloud.com/owner-references", "[]"))
    labels = {k: v for k, v in version.meta.get("labels", {}).items() if k.startswith("arubacloud.com/owner-")}
    assert labels == {f"arubacloud.com/owner-{entry['kind'].lower()}": entry["uid"] for entry in named}
    assert len(named) <= 1
    return named[0] if named else None


@pytest.mark.promise("EN-03")
def test_kinds_form_one_hierarchy(lifecycle: History) -> None:
    owners = {version.kind: named["kind"] for version in last_active_versions(lifecycle) if (named := owner(version))}
    assert owners == OWNERS
    for kind in OWNERS:
        ancestors = [kind]
        while ancestors[-1] in owners:
            ancestors.append(owners[ancestors[-1]])
            assert len(ancestors) <= len(OWNERS), f"a cycle: {ancestors}"
        assert ancestors[-1] == "Project"


@pytest.mark.promise("EN-04")
def test_every_child_names_its_parent_by_a_reference_field(lifecycle: History) -> None:
    for kind, parent in OWNERS.items():
        # A server may omit its Project, which then comes from its VPC.
        assert PARENT_FIELDS[parent] in schemas()[kind]["properties" if kind == "CloudServer" else "required"]
    for version in last_active_versions(lifecycle):
        named = owner(version)
        if named is not None:
            reference = version.object["spec"][PARENT_FIELDS[named["kind"]]]
            assert reference == {"name": named["name"], "namespace": named["namespace"]}


@pytest.mark.promise("EN-05")
def test_cascade_delete_removes_children_before_the_parent(lifecycle: History) -> None:
    deleted = [call["path"] for call in lifecycle.sent("DELETE")]  # `sent` returns calls to the cloud
    ids = {(version.kind, version.name): version.status["resourceID"] for version in last_active_versions(lifecycle)}
    position = {key: next(i for i, path in enumerate(deleted) if path.endswith(ids[key])) for key in ids}
    deleted_at = {row["id"]: row["deletedAt"] for row in lifecycle.resources}
    assert len(deleted) == len(ids) == 11  # the objects of the stack
    for version in last_active_versions(lifecycle):
        named = owner(version)
        if named is not None:
            parent = (named["kind"], named["name"])
            assert position[version.kind, version.name] < position[parent]
            assert deleted_at[ids[version.kind, version.name]] < lifecycle.sent("DELETE")[position[parent]]["time"], (
                "a child is gone before its parent is deleted"
            )


@pytest.mark.promise("EN-06")
async def test_each_owner_is_deleted_with_its_children() -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("network-and-volume"))
        left = ["Project", "VPC", "Subnet", "SecurityGroup", "SecurityRule", "BlockStorage"]
        for parent, deleted_kinds in [
            ("SecurityGroup", {"SecurityGroup", "SecurityRule"}),
            ("VPC", {"VPC", "Subnet"}),
            ("Project", {"Project", "BlockStorage"}),
        ]:
            await system.delete(parent, "shop")
            left = [kind for kind in left if kind not in deleted_kinds]
            await system.until_gone(parent, "shop")
            await system.until(lambda: _has_only_active(system, set(left)), within=1)  # noqa: B023
            assert {row["kind"] for row in await system.resources()} == set(left)


async def _has_only_active(system: System, kinds: set[str]) -> bool:
    items = await system.objects()
    current = all(item["status"]["phase"] == "Active" for item in items)
    return current and {item["kind"] for item in items} == kinds


@pytest.mark.promise("EN-07")
def test_a_server_is_owned_by_its_project_and_refers_to_others(lifecycle: History) -> None:
    versions = {(version.kind, version.name): version for version in last_active_versions(lifecycle)}
    server = versions["CloudServer", "shop"]
    named = owner(server)
    assert named is not None
    assert (named["kind"], named["uid"]) == ("Project", versions["Project", "shop"].meta["uid"])
    used = {label for label in server.meta["labels"] if label.startswith("arubacloud.com/uses-")}
    others = [(kind, "shop") for kind in ("VPC", "Subnet", "SecurityGroup", "KeyPair", "BlockStorage", "ElasticIP")]
    assert used == {user_label(versions[key].meta["uid"]) for key in [*others, ("BlockStorage", "shop-data")]}


@pytest.mark.promise("EN-08")
def test_a_server_uses_network_group_key_volume_and_address(lifecycle: History) -> None:
    properties = schemas()["CloudServer"]["properties"]
    fields = {name for name in properties if name.endswith(("Reference", "References"))}
    assert fields == {"projectReference", *USED_BY_SERVER}
    ids = {(version.kind, version.name): version.status["resourceID"] for version in last_active_versions(lifecycle)}
    (post,) = lifecycle.sent("POST", "cloudServers")[:1]  # the create; the second POST attaches a volume
    body = post["requestBody"]["properties"]
    single = {"vpc": "VPC", "keyPair": "KeyPair", "bootVolume": "BlockStorage", "elasticIp": "ElasticIP"}
    assert {name: body[name]["uri"].rsplit("/", 1)[1] for name in single} == {
        name: ids[kind, "shop"] for name, kind in single.items()
    }
    for name, kind in {"subnets": "Subnet", "securityGroups": "SecurityGroup"}.items():
        assert [item["uri"].rsplit("/", 1)[1] for item in body[name]] == [ids[kind, "shop"]]
    (attach,) = lifecycle.sent("POST", "attachDetachDataVolumes")
    assert [v["uri"].rsplit("/", 1)[1] for v in attach["requestBody"]["volumesToAttach"]] == [
        ids["BlockStorage", "shop-data"]
    ]
    assert arrival_time(attach) > arrival_time(post)


@pytest.mark.promise("EN-09")
async def test_deleting_what_a_server_uses_does_not_delete_the_server() -> None:
    """Everything that the server uses waits in Deleting and names the server."""
    async with running_system() as system:
        await system.apply_until_active(*stack_of("full"))
        (server,) = await system.resources("CloudServer")
        for kind in ("VPC", "KeyPair", "BlockStorage", "ElasticIP"):
            await system.delete(kind, "shop")
        for kind in ("VPC", "KeyPair", "BlockStorage", "ElasticIP"):
            await until_phase(system, kind, "shop", "Deleting")
            message = (await system.status(kind, "shop"))["message"]
            assert message.startswith("Still used by CloudServer default/shop"), f"{kind}: {message}"
        for kind in ("Subnet", "SecurityGroup"):  # the contents of the network stay until the server is gone
            assert await has_phase(system, kind, "shop", "Active")
        item = await until_phase(system, "CloudServer", "shop", "Active", within=0)
        assert "deletionTimestamp" not in item["metadata"]
        assert [row["id"] for row in await system.resources("CloudServer")] == [server["id"]]
        assert await system.calls(method="DELETE") == []
