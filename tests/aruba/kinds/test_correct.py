"""Immutable fields before the create: a rejected value can be corrected."""

from __future__ import annotations

from typing import Any

import pytest

from tests.aruba.kinds.data import SECOND, kind_data, update_advice  # SECOND: a reference to the name `second`
from tests.support import kinds
from tests.support.edits import edit, initial_value, is_up_to_date, try_patch
from tests.support.fixed_fields import IMMUTABLE_FIELDS, extra_objects, immutable_fields, subject_with
from tests.support.go_operator import match_create, phase_and_reason, until_phase
from tests.support.kinds import live_subject
from tests.support.manifests import cloud_object
from tests.support.system import System, running_system
from tests.support.types import Object


def field_error(field: str) -> Object:
    """Returns a response that rejects a create because of this field."""
    errors = [{"field": field.rpartition(".")[2], "message": "is not liked today"}]
    return {"status": 400, "body": {"title": "Bad Request", "status": 400, "errors": errors}}


async def create_objects_for(system: System, kind: str, field: str) -> None:
    """Creates everything that the subject and other values of the field need."""
    names = {value["name"] for value in alternative_values(kind, field) if isinstance(value, dict)}  # of references
    found = [item for name in sorted(names) for item in extra_objects(kind, field, name)]
    if "second" in names:  # a ContainerRegistry needs certain rules, so the second security group gets them too
        rules = [
            item
            for item in kind_data(kind).unreferenced_needs  # objects that the subject needs without referring to them
            if field in item["spec"] and field == "securityGroupReference"
        ]
        found += [
            cloud_object(item["kind"], f"{item['metadata']['name']}-2", item["spec"] | {field: SECOND})
            for item in rules
        ]
    await system.apply_until_active(*kinds.prerequisites(kind), *found)


def alternative_values(kind: str, field: str) -> list[Any]:
    """Returns the invalid and the valid value that the test data has for the field, besides the subject's own."""
    invalid, valid = kind_data(kind).immutable[field]  # each may be None
    return [value for value in (invalid and invalid.value, valid) if value is not None]


@pytest.mark.quick
def test_the_test_data_has_a_value_for_every_immutable_field() -> None:
    for kind, field in IMMUTABLE_FIELDS:
        advice = f"{update_advice(kind, 'immutable')}: {field} needs another value"
        assert field in kind_data(kind).immutable, advice
        assert alternative_values(kind, field), advice
    assert {kind for kind, _ in IMMUTABLE_FIELDS} == set(kinds.IN_A_PROJECT)


class SubjectEditor:
    """Edits one field of the subject. `refused` counts the creates that the cloud must have rejected."""

    def __init__(self, system: System, kind: str, field: str) -> None:
        self.system, self.kind, self.field = system, kind, field
        self.uid = ""
        self.refused = 0

    async def set_value(self, value: Any) -> None:
        """Creates the subject with the value, or edits it."""
        if self.uid:
            await edit(self.system, self.kind, self.field, value)
            return
        await self.system.apply(subject_with(self.kind, self.field, value))
        self.uid = (await live_subject(self.system, self.kind))["metadata"]["uid"]

    async def assert_failed(self, reason: str, message: str) -> None:
        """Checks that the object failed for this reason, and that the operator's own validation prevents the POST."""
        self.refused += reason == "ValidationFailed"  # the reason for a rejection by the cloud

        async def failed() -> bool:
            status = (await live_subject(self.system, self.kind)).get("status", {})
            return status.get("phase") == "Failed" and message in status["message"]

        await self.system.until(failed, within=20)
        assert await phase_and_reason(self.system, self.kind) == f"Failed/{reason}"
        assert await self.create_statuses() == [400] * self.refused

    async def assert_created(self) -> None:
        await self.system.until(lambda: is_up_to_date(self.system, self.kind), within=20)
        item = await live_subject(self.system, self.kind)
        assert item["metadata"]["uid"] == self.uid
        [resource] = await kinds.resources_ever_created(self.system, self.kind)
        assert resource["id"] == item["status"]["resourceID"]
        assert await self.create_statuses() == [400] * self.refused + [201]

    async def create_statuses(self) -> list[int]:
        return [call["status"] for call in await kinds.create_requests(self.system, self.kind)]


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.sample(3)
async def test_a_rejected_value_can_be_corrected(kind: str, subtests: pytest.Subtests) -> None:
    for field in immutable_fields(kind):
        with subtests.test(field):
            await check_correction(kind, field)


async def check_correction(kind: str, field: str) -> None:
    """Checks that the field can be corrected after each rejection, and that the object gets exactly one resource."""
    original, (invalid, valid) = initial_value(kind, field), kind_data(kind).immutable[field]
    async with running_system() as system:
        await create_objects_for(system, kind, field)
        subject = SubjectEditor(system, kind, field)
        if invalid is not None:
            await subject.set_value(invalid.value)
            await subject.assert_failed(invalid.reason, invalid.message)
        await system.inject_faults({"match": match_create(kind), "times": 1, "then": field_error(field)})
        await subject.set_value(original)
        await subject.assert_failed("ValidationFailed", f"{field.rpartition('.')[2]}: is not liked today")
        if valid is None:  # `original` is the only valid value, so the spec must differ from it once more
            await subject.set_value(invalid.value)
            await subject.assert_failed(invalid.reason, invalid.message)
        await subject.set_value(original if valid is None else valid)
        await subject.assert_created()


async def test_a_projects_tenant_cannot_be_corrected() -> None:
    """Unlike all other immutable fields, it is fixed even before a resource exists (protocol §14)."""
    async with running_system() as system:
        await system.inject_faults({"match": match_create("Project"), "then": field_error("name")})
        await system.apply(kinds.subject("Project"))
        await until_phase(system, "Project", "Failed/ValidationFailed")
        for tenant in ("ARU-000002", None):
            response = await try_patch(system, "Project", {"tenant": tenant})
            assert response.status_code == 422
            assert "spec.tenant" in response.json()["message"]
