"""No text in an annotation stops a pass: it is reported, and the object and its owner can still be deleted."""

from __future__ import annotations

import json
from typing import Any

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.go_operator import post_of
from tests.support.house import House
from tests.support.kinds import absent, shown
from tests.support.running_house import running_house

Object = dict[str, Any]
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


def errors(house: House) -> list[str]:
    return [line for line in house.log.getvalue().splitlines() if json.loads(line)["level"] == "ERROR"]


@pytest.mark.parametrize("name", VALUES)
async def test_any_value_of_an_annotation_leaves_the_object_manageable(name: str) -> None:
    async with running_house() as house:
        await kinds.active(house, "VPC")
        uid = (await shown(house, "VPC"))["metadata"]["uid"]
        value = VALUES[name].replace("{uid}", uid)
        await house.patch("VPC", "shop", {"metadata": {"annotations": {f"arubacloud.com/{name}": value}}})
        await house.until(lambda: _noticed(house), within=60)
        await house.delete("Project", "shop")
        await house.patch("VPC", "shop", annotations_patch(installation="this", delete_policy="orphan"))
        await house.patch("Project", "shop", annotations_patch(delete_policy="orphan"))
        await house.until(lambda: absent(house, "Project"), within=700, every=2)
        assert errors(house) == []


async def _noticed(house: House) -> bool:
    """Whether a pass has seen the present version of the object."""
    version = (await shown(house, "VPC"))["metadata"]["resourceVersion"]
    return f'"resourceVersion": "{version}"' in house.log.getvalue()


async def test_a_create_mark_from_the_future_counts_as_lost() -> None:
    """The clock was an hour ahead and was corrected. The object waits for one window, not for an hour."""
    async with running_house() as house:
        item = await kinds.prepared(house, "VPC")
        await house.faults({"match": post_of("VPC"), "times": 1, "then": {"drop": "before"}})
        await house.apply(item)
        await house.until(lambda: kinds.posted(house, "VPC"), within=20)
        uid = (await shown(house, "VPC"))["metadata"]["uid"]
        await house.patch("VPC", "shop", annotations_patch(create_pending=f"2026-07-01T09:00:10Z {uid}"))
        await house.until(house.all_active, within=200)
        assert len(await kinds.ever(house, "VPC")) == 1
