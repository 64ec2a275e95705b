"""Objects whose readiness the annotation `status-hint` describes."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model import names
from tests.support.component.app import WIDGET_GROUP, AppUser, widget
from tests.support.component.recording import COMPONENTS_PATH  # the API path of the Components in `default`
from tests.support.component.user import crd_manifest
from tests.support.types import Object


def _condition(condition_type: str, status: str = "True", **more: object) -> Object:
    return {"type": condition_type, "status": status, **more}


async def assert_stays_unready(user: AppUser, why: str) -> None:
    await asyncio.sleep(12)
    assert (await user.status())["state"] == "Processing"
    assert await user.message() == f"Widget default/one is not ready: {why}"


@pytest.mark.component_scenario(49)
async def test_the_condition_ready_is_expected(user) -> None:
    await user.deploy(crd_manifest(WIDGET_GROUP), widget("one", status_hint="has-ready-condition"))
    await user.until_live("Widget", "one")
    await assert_stays_unready(user, "condition Ready is Unknown")
    await user.set_status("Widget", "one", conditions=[_condition("Ready")])
    await user.until_ready()


@pytest.mark.component_scenario(49)
async def test_more_conditions_are_expected(user) -> None:
    await user.deploy(crd_manifest(WIDGET_GROUP), widget("one", status_hint="conditions=Synced;Healthy"))
    await user.until_live("Widget", "one")
    await user.set_status("Widget", "one", conditions=[_condition("Synced")])
    await assert_stays_unready(user, "condition Healthy is not True")
    await user.set_status("Widget", "one", conditions=[_condition("Synced"), _condition("Healthy")])
    await user.until_ready()


@pytest.mark.component_scenario(49)
async def test_an_unknown_hint_is_an_error(user) -> None:
    await user.deploy(crd_manifest(WIDGET_GROUP), widget("one", status_hint="is-nice"))
    await user.until_status("Error/Error")  # state/reason
    assert (await user.message()).startswith("Widget one: ")
    assert names.STATUS_HINT in await user.message()
    assert "is-nice" in await user.message()
    await user.set_manifests(crd_manifest(WIDGET_GROUP), widget("one"))
    await user.until_ready(revision=2)


@pytest.mark.component_scenario(50)
async def test_a_status_that_is_older_than_the_spec_is_not_ready(user) -> None:
    await user.deploy(crd_manifest(WIDGET_GROUP), widget("one", status_hint="has-observed-generation"))
    await user.until_live("Widget", "one")
    await assert_stays_unready(user, "its controller has not yet seen the latest change")
    await user.set_status("Widget", "one", observedGeneration=1)
    await user.until_ready()
    await user.set_manifests(crd_manifest(WIDGET_GROUP), widget("one", size=2))
    await user.until_live("Widget", "one", lambda live: live["metadata"]["generation"] == 2)
    await assert_stays_unready(user, "its controller has not yet seen the latest change")
    await user.set_status("Widget", "one", observedGeneration=2)
    await user.until_ready(revision=2)


async def test_a_status_that_changes_all_the_time_does_not_start_a_pass_each_time(cluster, user) -> None:
    """Each pass reads all objects, so a changed message alone must not start a pass."""
    await user.deploy(crd_manifest(WIDGET_GROUP), widget("one", status_hint="has-ready-condition"))
    await user.until_live("Widget", "one")
    cluster.requests.clear()
    for number in range(100):
        await user.set_status("Widget", "one", conditions=[_condition("Ready", "False", message=f"step {number}")])
        await asyncio.sleep(0.3)
    assert cluster.requests.count(("GET", f"{COMPONENTS_PATH}/app")) < 90  # fewer passes than the 100 changes
    await user.set_status("Widget", "one", conditions=[_condition("Ready")])
    await user.until_ready(within=1.5)
