"""The last release that used version 1.0 of the API for databases leaves servers without their public addresses."""

from __future__ import annotations

from base64 import b64decode

import pytest

from tests.compat.cloud_state import reconcile_now, until_active
from tests.compat.trees import Tree
from tests.compat.upgrade import upgrade_cluster
from tests.support import databases, kinds
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, ref
from tests.support.releases import extract_release

pytestmark = [pytest.mark.sweep, pytest.mark.real_time]
RELEASE = "9e2089c4"


async def test_an_upgrade_attaches_the_address_and_keeps_the_server(checkout, home, tmp_path, tmp_path_factory):
    release = Tree(extract_release(RELEASE, tmp_path_factory.mktemp("release"), ".", ":!tests"), home)
    address = cloud_object("ElasticIP", "public", kinds.subject("ElasticIP")["spec"])
    server = kinds.subject("DBaaS", elasticIPReference=ref("public"), highAvailability=None)
    grant = kinds.subject("DBaaSGrant", connectionSecret={"name": "login"})
    async with upgrade_cluster("aruba", tmp_path) as cluster:
        await cluster.set_quirks(oldAddressIgnored=True)
        async with cluster.running(release):
            await databases.set_password(cluster, databases.valid_password(1))
            await cluster.apply_until_active(*kinds.prerequisites("DBaaS"), address, server)
            await cluster.apply_until_active(databases.database(), databases.dbaas_user(), grant)
            stored = await cluster.status("DBaaS", "shop")
        assert [row["state"] for row in await cluster.resources("ElasticIP")] == ["NotUsed"]
        since = await last_call_number(cluster)

        async with cluster.running(checkout):
            await cluster.until(lambda: cluster.writes(since))
            await reconcile_now(cluster, [server], "upgraded")
            await until_active(cluster, server, grant)
            status = await cluster.status("DBaaS", "shop")

            async def public_host() -> str | None:
                return (await cluster.user.live("Secret", "login"))["data"].get("publicHost")

            assert b64decode(await cluster.until(public_host)).decode() == stored["publicIP"]
        assert [row["state"] for row in await cluster.resources("ElasticIP")] == ["Used"]
        assert [call["method"] for call in await cluster.writes(since)] == ["PUT"]
        for field in ("resourceID", "privateIP", "publicIP", "appliedSpec"):
            assert status[field] == stored[field]
