"""No text in an annotation stops a pass: it is reported, and the object and its owner can still be deleted."""

from __future__ import annotations

import json

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.go_operator import match_create
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.system import System, running_system

FAR = "9999-12-31T23:59:59Z"
VALUES: dict[str, str] = {
    "timeout": "9" * 25 + "h",
    "create-pending": f"{FAR} {{uid}}",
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


def errors(system: System) -> list[str]:
    return [line for line in system.log.getvalue().splitlines() if json.loads(line)["level"] == "ERROR"]


@pytest.mark.parametrize("name", VALUES)
async def test_any_value_of_an_annotation_leaves_the_object_manageable(name: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        uid = (await live_subject(system, "VPC"))["metadata"]["uid"]
        value = VALUES[name].replace("{uid}", uid)
        await system.patch("VPC", "shop", {"metadata": {"annotations": {f"arubacloud.com/{name}": value}}})
        await system.until(lambda: _noticed(system), within=60)
        await system.delete("Project", "shop")
        await system.patch("VPC", "shop", annotations_patch(installation="this", delete_policy="orphan"))
        await system.patch("Project", "shop", annotations_patch(delete_policy="orphan"))
        await system.until(lambda: is_subject_gone(system, "Project"), within=700, every=2)
        assert errors(system) == []


async def _noticed(system: System) -> bool:
    """Whether a pass has seen the present version of the object."""
    version = (await live_subject(system, "VPC"))["metadata"]["resourceVersion"]
    return f'"resourceVersion": "{version}"' in system.log.getvalue()


async def test_a_create_mark_from_the_future_counts_as_lost() -> None:
    """The clock was an hour ahead and was corrected. The object waits for one window, not for an hour."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "VPC")
        await system.inject_faults({"match": match_create("VPC"), "times": 1, "then": {"drop": "before"}})
        await system.apply(item)
        await system.until(lambda: kinds.was_create_sent(system, "VPC"), within=20)
        uid = (await live_subject(system, "VPC"))["metadata"]["uid"]
        await system.patch("VPC", "shop", annotations_patch(create_pending=f"2026-07-01T09:00:10Z {uid}"))
        await system.until(system.all_active, within=200)
        assert len(await kinds.resources_ever_created(system, "VPC")) == 1
