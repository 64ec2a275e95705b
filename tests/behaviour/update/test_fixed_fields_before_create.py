"""Immutable fields before the create: a rejected value can be corrected."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support import kinds
from tests.support.edits import attempt, edit, present, up_to_date
from tests.support.fixed_fields import FIXED, GOOD, WRONG, extras, spec_with
from tests.support.go_operator import post_of, standing, until_standing
from tests.support.house import House
from tests.support.kinds import shown
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]


def refusal(field: str) -> Object:
    """Returns a response that rejects a create because of this field."""
    errors = [{"field": field.rpartition(".")[2], "message": "is not liked today"}]
    return {"status": 400, "body": {"title": "Bad Request", "status": 400, "errors": errors}}


async def world_for(house: House, kind: str, field: str) -> None:
    """Creates everything that the subject and other values of the field need."""
    names = {value["name"] for value in values_of(kind, field) if isinstance(value, dict)}
    found = [item for name in sorted(names) for item in extras(kind, field, name)]
    await house.apply(*kinds.needs(kind), *found)
    await house.until(house.all_active)


def values_of(kind: str, field: str) -> list[Any]:
    """Returns the other values that a test uses."""
    wrong, good = WRONG.get((kind, field)), GOOD.get((kind, field))
    return [value for value in (wrong and wrong.value, good) if value is not None]


def test_every_immutable_field_has_values() -> None:
    """A new immutable field needs values in tests/support/fixed_fields.py."""
    assert [one for one in FIXED if one not in WRONG and one not in GOOD] == []
    assert {kind for kind, _ in FIXED} == set(kinds.CHILDREN)


class Subject:
    """Edits the subject and counts the creates that the cloud must have rejected."""

    def __init__(self, house: House, kind: str, field: str) -> None:
        self.house, self.kind, self.field = house, kind, field
        self.uid = ""
        self.refused = 0

    async def set_value(self, value: Any) -> None:
        """Creates the subject with the value, or edits it."""
        if self.uid:
            await edit(self.house, self.kind, self.field, value)
            return
        await self.house.apply(spec_with(self.kind, self.field, value))
        self.uid = (await shown(self.house, self.kind))["metadata"]["uid"]

    async def fails(self, reason: str, told: str) -> None:
        """Checks that the object failed for this reason, and that a rule's rejection sends no POST."""
        self.refused += reason == "ValidationFailed"

        async def failed() -> bool:
            status = (await shown(self.house, self.kind)).get("status", {})
            return status.get("phase") == "Failed" and told in status["message"]

        await self.house.until(failed, within=20)
        assert await standing(self.house, self.kind) == f"Failed/{reason}"
        assert [call["status"] for call in await kinds.posts(self.house, self.kind)] == [400] * self.refused

    async def is_created(self) -> None:
        await self.house.until(lambda: up_to_date(self.house, self.kind), within=20)
        item = await shown(self.house, self.kind)
        assert item["metadata"]["uid"] == self.uid
        assert [row["id"] for row in await kinds.ever(self.house, self.kind)] == [item["status"]["resourceID"]]
        assert [call["status"] for call in await kinds.posts(self.house, self.kind)] == [400] * self.refused + [201]


@pytest.mark.parametrize(("kind", "field"), FIXED)
async def test_a_rejected_value_can_be_corrected(kind: str, field: str) -> None:
    """A rule or the cloud rejects the value several times. The API server accepts every correction.

    In the end the same object has exactly one resource.
    """
    own, good, wrong = present(kind, field), GOOD.get((kind, field)), WRONG.get((kind, field))
    async with running_house() as house:
        await world_for(house, kind, field)
        subject = Subject(house, kind, field)
        if wrong is not None:
            await subject.set_value(wrong.value)
            await subject.fails(wrong.reason, wrong.told)
        await house.faults({"match": post_of(kind), "times": 1, "then": refusal(field)})
        await subject.set_value(own)
        await subject.fails("ValidationFailed", f"{field.rpartition('.')[2]}: is not liked today")
        if good is None:
            await subject.set_value(wrong.value)
            await subject.fails(wrong.reason, wrong.told)
        await subject.set_value(own if good is None else good)
        await subject.is_created()


async def test_a_projects_tenant_cannot_be_corrected() -> None:
    """This is the only exception (protocol §14). The API server rejects the edit even without a resource."""
    async with running_house() as house:
        await house.faults({"match": post_of("Project"), "then": refusal("name")})
        await house.apply(kinds.subject("Project"))
        await until_standing(house, "Project", "Failed/ValidationFailed")
        for tenant in ("ARU-000002", None):
            answer = await attempt(house, "Project", {"tenant": tenant})
            assert answer.status_code == 422
            assert "spec.tenant" in answer.json()["message"]
