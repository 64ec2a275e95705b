"""Tests how `import` reads a cloud project: each collection once, and owners before their children."""

from __future__ import annotations

from hooks.aruba.importing import FoundResource, read_project
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Listing, Reading
from tests.support.time import EPOCH
from tests.unit.aruba.importing.shop import CATALOG, PATHS, SECURITY_GROUP, VPC, found_resource, shop


class FakeCloud:
    """`full_resources` are the results of GETs. `listed` and `fetched` record the paths that were read."""

    def __init__(self, rows):
        self.rows = {}
        for row in rows.values():
            self.rows.setdefault(row.path, []).append(row.live)
        self.full_resources = {}
        self.incomplete_path = ""
        self.failing_path = ""
        self.listed = []
        self.fetched = []

    async def list_resources(self, path):
        self.listed.append(path)
        if path == self.failing_path:
            return Failure(Cause.FORBIDDEN, "no such right")
        return Listing(tuple(self.rows.get(path, ())), complete=path != self.incomplete_path, started=EPOCH)

    async def get_resource(self, path, resource_id):
        self.fetched.append(f"{path}/{resource_id}")
        return Reading(self.full_resources.get(resource_id), EPOCH)

    async def read_project(self):
        return await read_project(
            Catalog(CATALOG[kind] for kind in PATHS), shop()["p1"], self.list_resources, self.get_resource
        )


async def test_every_collection_is_read_once_and_all_resources_are_found():
    cloud = FakeCloud(shop())  # `shop()` returns the resources of a small project by ID; "p1" is the project
    contents = await cloud.read_project()
    assert {item.live.id for item in contents.found} == set(shop())
    assert sorted(cloud.listed) == sorted(path for kind, path in PATHS.items() if kind != "Project")
    assert cloud.fetched == []
    assert contents.warnings == ()


async def test_the_children_of_each_owner_are_read():
    second = found_resource("VPC", "v2")  # in addition to the VPC v1 with the subnet s1
    inside = found_resource(
        "Subnet", "s2", shop()["s1"].live.body["properties"], path=VPC.replace("v1", "v2") + "/subnets"
    )
    contents = await FakeCloud(shop() | {"v2": second, "s2": inside}).read_project()
    assert {item.live.id: item.ids for item in contents.found}["s2"] == {"project": "p1", "vpc": "v2", "subnet": "s2"}


async def test_a_listed_resource_without_required_values_is_read_with_a_get():
    rows = shop()
    cloud = FakeCloud(rows | {"k1": found_resource("KeyPair", "k1", {}), "k2": found_resource("KeyPair", "k2", {})})
    cloud.full_resources["k1"] = rows["k1"].live
    contents = {item.live.id: item.live for item in (await cloud.read_project()).found}
    assert cloud.fetched == [f"{PATHS['KeyPair']}/k1", f"{PATHS['KeyPair']}/k2"]
    assert contents["k1"].get("value") == "ssh-ed25519 AAAA ops"
    assert contents["k2"].get("value") is None


async def test_deleted_resources_are_skipped_and_invalid_ids_are_reported():
    rows = shop() | {
        "e9": found_resource("ElasticIP", "e9", state="Deleted"),
        "x": found_resource("KeyPair", "../x", {"value": "a"}),
    }
    contents = await FakeCloud(rows).read_project()
    assert {item.live.id for item in contents.found} == set(shop())
    assert contents.warnings == ("KeyPair keypair-../x (../x) is left out: the cloud returns no valid ID for it",)


async def test_an_incomplete_listing_is_reported():
    cloud = FakeCloud(shop())
    cloud.incomplete_path = f"{SECURITY_GROUP}/securityRules"
    assert "securityrules" in (await cloud.read_project()).warnings[0]


async def test_a_failed_list_request_ends_the_reading_of_the_project():
    cloud = FakeCloud(shop())
    cloud.failing_path = PATHS["ElasticIP"]
    assert (await cloud.read_project()).text == f"elasticips at {PATHS['ElasticIP']}: no such right"


def test_a_resource_without_any_fields_can_be_printed():
    assert str(FoundResource(CATALOG["VPC"], PATHS["VPC"], Live({}))) == "VPC without a name ()"
