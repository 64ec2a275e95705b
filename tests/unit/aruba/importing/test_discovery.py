"""Reading a project: each collection once, and owners before their children."""

from __future__ import annotations

from hooks.aruba.importing import read_project
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Listing, Reading
from tests.support.time import EPOCH
from tests.unit.aruba.importing.shop import CATALOG, GROUP, PATHS, VPC, found, shop


class Cloud:
    """A fake cloud; `whole` holds the results of GETs that return more than the listing."""

    def __init__(self, rows):
        self.rows = {}
        for row in rows.values():
            self.rows.setdefault(row.path, []).append(row.live)
        self.whole = {}
        self.incomplete = ""
        self.failing = ""
        self.asked = []
        self.got = []

    async def list_resources(self, path):
        self.asked.append(path)
        if path == self.failing:
            return Failure(Cause.FORBIDDEN, "no such right")
        return Listing(tuple(self.rows.get(path, ())), path != self.incomplete, EPOCH)

    async def get_resource(self, path, resource_id):
        self.got.append(f"{path}/{resource_id}")
        return Reading(self.whole.get(resource_id), EPOCH)

    async def survey(self):
        return await read_project(
            Catalog(CATALOG[kind] for kind in PATHS), shop()["p1"], self.list_resources, self.get_resource
        )


async def test_every_collection_is_read_once_and_all_resources_are_found():
    cloud = Cloud(shop())
    seen = await cloud.survey()
    assert {item.live.id for item in seen.found} == set(shop())
    assert sorted(cloud.asked) == sorted(path for kind, path in PATHS.items() if kind != "Project")
    assert cloud.got == []
    assert seen.warnings == ()


async def test_the_children_of_each_owner_are_read():
    second = found("VPC", "v2")
    inside = found("Subnet", "s2", shop()["s1"].live.body["properties"], path=VPC.replace("v1", "v2") + "/subnets")
    seen = await Cloud(shop() | {"v2": second, "s2": inside}).survey()
    assert {item.live.id: item.ids for item in seen.found}["s2"] == {"project": "p1", "vpc": "v2", "subnet": "s2"}


async def test_a_row_without_required_values_is_read_with_a_get():
    rows = shop()
    cloud = Cloud(rows | {"k1": found("KeyPair", "k1", {}), "k2": found("KeyPair", "k2", {})})
    cloud.whole["k1"] = rows["k1"].live
    seen = {item.live.id: item.live for item in (await cloud.survey()).found}
    assert cloud.got == [f"{PATHS['KeyPair']}/k1", f"{PATHS['KeyPair']}/k2"]
    assert seen["k1"].get("value") == "ssh-ed25519 AAAA ops"
    assert seen["k2"].get("value") is None


async def test_deleted_resources_are_skipped_and_invalid_ids_are_reported():
    rows = shop() | {"e9": found("ElasticIP", "e9", state="Deleted"), "x": found("KeyPair", "../x", {"value": "a"})}
    seen = await Cloud(rows).survey()
    assert {item.live.id for item in seen.found} == set(shop())
    assert seen.warnings == ("KeyPair keypair-../x (../x) is left out: the cloud returns no valid ID for it",)


async def test_an_incomplete_listing_is_reported():
    cloud = Cloud(shop())
    cloud.incomplete = f"{GROUP}/securityRules"
    assert "securityrules" in (await cloud.survey()).warnings[0]


async def test_a_failure_ends_the_survey():
    cloud = Cloud(shop())
    cloud.failing = PATHS["ElasticIP"]
    assert (await cloud.survey()).text == f"elasticips at {PATHS['ElasticIP']}: no such right"


def test_a_row_without_any_fields_can_be_printed():
    from hooks.aruba.importing import FoundResource

    assert str(FoundResource(CATALOG["VPC"], PATHS["VPC"], Live({}))) == "VPC without a name ()"
