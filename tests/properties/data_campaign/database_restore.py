"""A DBaaSRestore and its consent (allow-restore) stay in Git through renames and a lost cluster. It may run once."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from tests.properties.data_campaign.harness import DataHarness
from tests.properties.data_campaign.repository import Change, identity
from tests.properties.driver.result import ViolationError
from tests.support.checks import condition
from tests.support.manifests import cloud_object, ref
from tests.support.types import Object

KIND, NAME = "DBaaSRestore", "undo"
FINAL_REASONS = ("Available", "MayHaveRun", "ConsentMissing")


async def run_once(harness: DataHarness) -> None:
    """Applies the restore before its consent, and then allows it."""
    async with _applied(harness):
        harness.observer.allowed_restores = 1
        async with harness.cluster.with_faults(seconds=8.0):
            await harness.annotate(harness.git.entries["database"], {"allow-restore": NAME})
        await _until_reason(harness, ("Available", "MayHaveRun"))
    harness.observer.allowed_restores = harness.observer.restore_request_count()
    if not harness.observer.allowed_restores:  # a kill before the request: the user gives up
        await harness.annotate(harness.git.entries["database"], {"allow-restore": None})


async def apply_again(harness: DataHarness) -> None:
    """Lets the deployment tool bring the manifest back, while the database's manifest still has the consent."""
    async with _applied(harness):
        await harness.wait_and_check(seconds=5.0)


@asynccontextmanager
async def _applied(harness: DataHarness) -> AsyncIterator[None]:
    manifest = _manifest(harness)
    async with harness.cluster.with_faults(seconds=4.0):
        await harness.cluster.send(Change(before=None, after=manifest))
    await _until_reason(harness, FINAL_REASONS)
    yield
    await harness.cluster.send(Change(manifest, after=None))
    await harness.until(harness.find_difference)


def _manifest(harness: DataHarness) -> Object:
    roles = {"backupReference": "dump", "databaseReference": "database"}
    spec = {field: ref(harness.git.entries[role].name, harness.git.namespace) for field, role in roles.items()}
    return cloud_object(KIND, NAME, spec, harness.git.namespace)


async def _until_reason(harness: DataHarness, reasons: tuple[str, ...]) -> None:
    async def find_problem() -> str | None:
        live = (await harness.cluster.objects()).get(identity(_manifest(harness)))
        reason = condition(live, "Ready").get("reason")
        if reason == "Available" and not harness.observer.restore_request_count():
            raise ViolationError("the restore is Ready, but was never sent")
        return None if reason in reasons else f"the restore shows {reason}"

    await harness.until(find_problem)
