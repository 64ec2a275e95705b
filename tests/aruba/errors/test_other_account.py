"""The operator uses the API key of another account for a while.

That account does not see the resources, and its answers prove nothing about them.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import assert_no_duplicates
from tests.support.console import last_call_number
from tests.support.empty_tenant import another_project, faults_hiding_project
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject, subject_message
from tests.support.shop import resource_ids
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

OTHER_KEY = {"ARUBA_CLIENT_ID": "other-account", "ARUBA_CLIENT_SECRET": "other-secret"}


def restart_with_environ(system: System, environ: dict[str, str]) -> None:
    system.operator.limiter.cancel_all()  # ends the running passes
    system.environ = environ
    system.operator = system.start_hooks()


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_wanted_resource_keeps_its_id_with_a_wrong_key(kind: str) -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:  # frequent reads of the cloud
        await system.apply(another_project())  # the account still shows this project
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.inject_faults(*await faults_hiding_project(system))  # hides only the subject's project, `shop`
        await system.until(lambda: has_ready_reason(system, kind, "TenantUnreadable"), within=100)
        await asyncio.sleep(100)
        assert (await live_subject(system, kind))["status"]["resourceID"] == resource
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=100)
        assert await system.writes(since) == []
        await assert_no_duplicates(system)


@pytest.mark.sample(1)
@pytest.mark.core
@pytest.mark.parametrize("kind", kinds.WITH_ID)  # the kinds whose resources have an ID
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_the_key_of_another_account_never_proves_that_a_resource_is_gone(kind: str) -> None:
    """It does not matter for how long the key is in use. The deletion finishes when the right key is back."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.admin("POST", "tokens", {"clients": {"other-account": "other-secret"}})
        await system.admin("POST", "resources", {"kind": "Project", "name": "theirs"})  # the other account's project
        await system.inject_faults(*await faults_hiding_project(system))
        right_environ = dict(system.environ)
        restart_with_environ(system, right_environ | OTHER_KEY)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        assert not await is_subject_gone(system, kind)
        assert "until that API key is restored" in await subject_message(system, kind)
        await system.admin("DELETE", "faults")
        restart_with_environ(system, right_environ)
        await system.until(lambda: is_subject_gone(system, kind), within=100)
        assert resource not in await resource_ids(system)
