"""An older release changes neither flavor, address nor billing period of a DBaaS. An upgrade must not begin that."""

import pytest

from tests.compat.cloud_state import find_writes, reconcile_now
from tests.compat.trees import Tree
from tests.compat.upgrade import upgrade_cluster
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, ref
from tests.support.releases import BEFORE_DATABASE_SERVER_EDITS, extract_release

pytestmark = [pytest.mark.sweep, pytest.mark.real_time, pytest.mark.kinds("DBaaS", "ElasticIP")]
DBAAS = "DBaaS"
RESIZED = {"properties": {"flavor": {"name": "DBO8A16"}, "billingPlan": {"billingPeriod": "Year"}}}
REASONS = {
    "resized": "ChangeRefused",  # in the console
    "edited": "ChangeRefused",  # the same, and then the spec got a third flavor
    "redirected": "ChangeRefused",  # to another address
    "unnoticed": "ChangeRefused",  # resized while no operator was running
    "matching": "Available",
}


async def test_differences_that_the_release_has_left_cause_no_write_until_an_edit(home, checkout, tmp_path):
    release = Tree(extract_release(BEFORE_DATABASE_SERVER_EDITS, tmp_path / "release", ".", ":!tests"), home)
    async with upgrade_cluster("aruba", tmp_path) as cluster:
        async with cluster.running(release):
            ids = await create_servers(cluster)
        await cluster.admin("POST", f"resources/{ids['unnoticed']}", RESIZED)
        last_call = await last_call_number(cluster)

        async with cluster.running(checkout):
            for request in ("upgraded", "again"):
                await reconcile_now(cluster, await cluster.list(DBAAS), request)
            servers = await cluster.list(DBAAS)
            assert {item["metadata"]["name"]: condition(item, "Ready")["reason"] for item in servers} == REASONS
            assert await find_writes(cluster, last_call) == []

            await cluster.patch(DBAAS, "redirected", {"spec": {"elasticIPReference": ref("first")}})
            await cluster.until_reason(DBAAS, "redirected", "Available")
            assert await find_writes(cluster, last_call) == []
            await cluster.patch(DBAAS, "redirected", {"spec": {"elasticIPReference": ref("second")}})
            await cluster.until_reason(DBAAS, "redirected", "Updating")
            await cluster.until_reason(DBAAS, "redirected", "Available")
            assert len(await find_writes(cluster, last_call)) == 1


async def create_servers(cluster):
    """Lets the release bring each server into its state, and returns their IDs by name."""
    addresses = [cloud_object("ElasticIP", name, kinds.subject("ElasticIP")["spec"]) for name in ("first", "second")]
    servers = {name: cloud_object(DBAAS, name, kinds.subject(DBAAS)["spec"]) for name in REASONS}
    servers["redirected"]["spec"]["elasticIPReference"] = ref("first")
    await cluster.apply_until_active(*kinds.prerequisites(DBAAS), *addresses, *servers.values())
    ids = {row["name"]: row["id"] for row in await cluster.resources(DBAAS)}
    for name in ("resized", "edited"):
        await cluster.admin("POST", f"resources/{ids[name]}", RESIZED)
    await reconcile_now(cluster, list(servers.values()), "resized")
    await cluster.patch(DBAAS, "edited", {"spec": {"flavorName": "DBO4A8"}})
    await cluster.patch(DBAAS, "redirected", {"spec": {"elasticIPReference": ref("second")}})
    await reconcile_now(cluster, list(servers.values()), "edited")
    for name in ("resized", "edited", "redirected"):
        await cluster.until_reason(DBAAS, name, "ChangeRefused")
    return ids
