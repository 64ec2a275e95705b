"""With the setting database-consent, a team that may use another team's server cannot use the databases in it."""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.checks import whole_message
from tests.support.databases import set_password, valid_password
from tests.support.manifests import cloud_object
from tests.support.system import running_system

pytestmark = pytest.mark.kinds("DBaaSGrant")

OWNERS = {"name": "shop", "namespace": "default"}


async def test_a_grant_needs_the_consent_of_the_database_and_of_the_user():
    async with running_system(environ={"ARUBA_DATABASE_CONSENT": "true"}) as system:
        await set_password(system, valid_password())
        await kinds.create_prerequisites(system, "DBaaSGrant")
        await system.annotate("Namespace", "default", allow_references_from="team")
        before = await system.writes()
        spec = {"databaseReference": OWNERS, "userReference": OWNERS}
        await system.apply(cloud_object("DBaaSGrant", "guest", spec, "team"))
        for kind in ("DBaaSDatabase", "DBaaSUser"):
            refused = await system.until_reason("DBaaSGrant", "guest", "ReferenceNotPermitted", namespace="team")
            assert f"{kind} default/shop is not permitted" in whole_message(refused["status"])
            assert await system.writes() == before
            await system.annotate(kind, "shop", allow_references_from="team")
        await system.until_reason("DBaaSGrant", "guest", "Available", namespace="team")
