"""Tests that no text in an annotation stops a reconcile, and that the object and its owner can still be deleted."""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.reports import parse_log
from tests.support.system import System, running_system

FAR_FUTURE = "9999-12-31T23:59:59Z"
INVALID_VALUES: dict[str, str] = {
    "timeout": "9" * 25 + "h",
    "create-pending": f"{FAR_FUTURE} {{uid}}",
    "created-id": "../../x {uid}",
    "installation": "{uid}",
    "resource-path": "/projects/../.. {uid}",
    "resource-account": " {uid}",
    "owner-tag": "k8s {uid}",
    "adopting": " {uid}",
    "reconcile-at": "\u202e" * 300,
    "used-by": "x" * 5000,
    "owner-references": "{not json",
}
"""An invalid value for each annotation. The test replaces `{uid}` by the UID of the object."""


@pytest.mark.parametrize("name", INVALID_VALUES)
async def test_any_value_of_an_annotation_leaves_the_object_manageable(name: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        uid = (await live_subject(system, "VPC"))["metadata"]["uid"]
        value = INVALID_VALUES[name].replace("{uid}", uid)
        await system.patch("VPC", "shop", {"metadata": {"annotations": {f"arubacloud.com/{name}": value}}})
        await system.until(lambda: was_reconciled(system), within=60)
        await system.delete("Project", "shop")
        # The annotation `installation` names the operator that manages the object; "this" means the running one.
        await system.annotate("VPC", "shop", installation="this", delete_policy="orphan")
        await system.annotate("Project", "shop", delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, "Project"), within=700, every=2)
        assert [record for record in parse_log(system.log) if record["level"] == "ERROR"] == []


async def was_reconciled(system: System) -> bool:
    """Whether a reconcile has seen the present version of the object."""
    version = (await live_subject(system, "VPC"))["metadata"]["resourceVersion"]
    return f'"resourceVersion": "{version}"' in system.log.getvalue()


async def test_a_pending_create_with_a_time_in_the_future_counts_as_lost() -> None:
    """The clock was an hour ahead and was corrected. The object waits for a minute, not for an hour."""
    async with running_system() as system:
        await kinds.apply_with_create_fault(system, "VPC", {"drop": "before"}, times=1)  # the cloud never gets it
        await system.until(lambda: kinds.was_create_sent(system, "VPC"), within=20)
        uid = (await live_subject(system, "VPC"))["metadata"]["uid"]
        # The annotation holds the time of the create request and the object's UID.
        await system.annotate("VPC", "shop", create_pending=f"2026-07-01T09:00:10Z {uid}")  # the clock shows 08:00
        await system.until(system.all_active, within=200)
        assert len(await kinds.resources_ever_created(system, "VPC")) == 1
