"""Every kind: import and adoption. A field that the spec leaves unset keeps its value."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from typing import Any

import pytest

from hooks.fakes.aruba_cloud.resource import ResourceStore
from tests.aruba.kinds.data import kind_data, update_advice
from tests.aruba.kinds.null_values import nulls_in
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, set_tunnel_key, with_resource_id
from tests.support.checks import is_active_and_ready
from tests.support.console import last_call_number
from tests.support.edits import (
    cloud_value,
    create_for_edits,
    edit,
    edit_values,
    initial_value,
    is_up_to_date,
    objects_for_edits,
)
from tests.support.fixed_fields import supplied_fields
from tests.support.importing import check_adoption, run_import
from tests.support.kinds import live_subject
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, ref
from tests.support.system import System, running_system
from tests.support.types import Object

FAST_POLLING = {"ARUBA_LISTING_AGE": "10s"}  # the longest time between two checks of an idle object
OPTIONAL_FIELDS = [
    (kind, field.name)
    for kind in kinds.WITH_ID
    for field in kinds.KINDS[kind].fields
    if field.optional and field.compared and "." not in field.name  # the tests remove whole members of a spec
    if field.name not in supplied_fields(kind)  # a reference gives the value of these
    if field.name not in kind_data(kind).paired  # these can be removed only together with another field
]
"""Every field of every kind that a manifest can omit, and that the operator compares with the cloud."""
CONSOLE_CHANGES: dict[Any, Object] = {
    "tags": {"metadata": {"tags": ["from-console", "not-in-git"]}},
    "region": {"metadata": {"location": {"value": "ITMI-Milan"}}},
}
"""Changes in the cloud for the fields that most kinds have. `non_default_values` has those of the other fields."""


def stored_resource(system: System, resource_id: str) -> Object:
    """Returns everything that the simulated cloud stores about a resource."""
    system.simulator.world.settle()
    stored = system.simulator.world.store.find(resource_id)
    assert stored is not None
    return deepcopy(
        {
            "tags": stored.tags,
            "state": stored.state,
            "links": sorted(stored.links),  # the resources that it is linked to
            **stored.overrides,
            **stored.properties,
        }
    )


def copy_of_store(store: ResourceStore) -> ResourceStore:
    """Copies the resources but not their kinds, which the simulated cloud compares by identity."""
    shared = {id(resource.kind): resource.kind for resource in store}
    return deepcopy(store, shared)


class OrphanedResources:
    """Creates the resources for a list of objects once, and gives later systems of the same test a copy of them."""

    def __init__(self) -> None:
        self._saved: dict[str, Any] = {}

    async def add_to(self, system: System, items: list[Object]) -> dict[tuple[str, str], str]:
        """Returns the IDs of the resources by kind and name."""
        world, key = system.simulator.world, repr(items)
        if key in self._saved:
            ids, store, id_generator = self._saved[key]
            world.store = copy_of_store(store)
            world.ids = deepcopy(id_generator)
        else:
            ids = await create_orphaned_resources(system, *items)
            if not await system.resources("ScheduledJob"):  # a copy would lack the timer of its next run
                self._saved[key] = ids, copy_of_store(world.store), deepcopy(world.ids)
        return ids


async def adopt_without_field(system: System, kind: str, field: str, orphaned: OrphanedResources) -> str:
    """Adopts a resource that has a value for this field, with a manifest that omits it. Returns the resource's ID."""
    subject = kinds.subject(kind)
    if field == "dataVolumeReferences":
        subject["spec"][field] = [ref("next")]  # one of the `objects_for_edits`
    items = [*kinds.prerequisites(kind), *objects_for_edits(kind, *({field} & set(KIND_BY_REFERENCE_FIELD))), subject]
    ids = await orphaned.add_to(system, items)
    resource_id = ids[kind, kinds.name(kind)]
    if field not in KIND_BY_REFERENCE_FIELD:  # it is no reference
        await system.admin(
            "POST", f"resources/{resource_id}", CONSOLE_CHANGES.get(field) or kind_data(kind).non_default_values[field]
        )
    subject["spec"].pop(field, None)
    before, since = stored_resource(system, resource_id), await last_call_number(system)
    await system.apply_until_active(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
    await asyncio.sleep(30)  # time for a wrong write
    assert is_active_and_ready(await live_subject(system, kind)), (await live_subject(system, kind))["status"]
    assert (await system.writes(since), stored_resource(system, resource_id)) == ([], before)
    return resource_id


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(8)
async def test_an_imported_resource_is_adopted_without_a_write(kind: str) -> None:
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind))
        result, items = await run_import(system, ids["Project", "shop"])
        assert result.skipped == ()  # `import` has left out no resource
        assert nulls_in([item["spec"] for item in items]) == []
        await check_adoption(system, items)  # applies and deletes the objects; the cloud must not change


@pytest.mark.core
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(3)
async def test_adoption_changes_no_field_that_the_manifest_omits(kind: str, subtests: pytest.Subtests) -> None:
    orphaned = OrphanedResources()
    for field in (field for field_kind, field in OPTIONAL_FIELDS if field_kind == kind):
        with subtests.test(field):
            await check_omitted_field(kind, field, orphaned)


@pytest.mark.quick
def test_the_test_data_has_a_non_default_value_for_every_optional_field() -> None:
    for kind, field in OPTIONAL_FIELDS:
        covered = {*CONSOLE_CHANGES, *KIND_BY_REFERENCE_FIELD, *kind_data(kind).non_default_values}
        assert field in covered, f"{update_advice(kind, 'non_default_values')}: {field} is missing"


async def check_omitted_field(kind: str, field: str, orphaned: OrphanedResources) -> None:
    """Neither the adoption nor a PUT for an edit of another field changes the omitted field."""
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await adopt_without_field(system, kind, field, orphaned)
        await set_tunnel_key(system, kind)  # an adopted tunnel refuses changes without its key
        before = stored_resource(system, resource_id)
        for other in sorted(kinds.KINDS[kind].mutable - {field} - set(KIND_BY_REFERENCE_FIELD)):
            value = next(iter(edit_values(kind, other)), initial_value(kind, other))  # the first new value, if any
            await edit(system, kind, other, "Hour" if other == "billingPeriod" else value)
            await system.until(lambda: is_up_to_date(system, kind), within=20)
        now, member = stored_resource(system, resource_id), stored_member_of(kind, field)
        assert now[member] == before[member]


def stored_member_of(kind: str, field: str) -> str:
    """Returns the member of `stored_resource` that holds this field."""
    if field in KIND_BY_REFERENCE_FIELD or field == "powerState":
        return "links" if field in KIND_BY_REFERENCE_FIELD else "state"
    if field == "podCIDR":
        return "podcidr"
    at = kinds.KINDS[kind].by_name[field].at  # its path in the `properties` of the cloud
    return at.path.split(".")[0] if at is not None else "location" if field == "region" else field


REMOVABLE_FIELDS = [(kind, "tags") for kind in kinds.WITH_EDITABLE_TAGS] + [("Project", "description")]


@pytest.mark.every_kind
@pytest.mark.parametrize(("kind", "field"), REMOVABLE_FIELDS)
@pytest.mark.cloud_keeps_tags
async def test_removing_a_field_from_the_manifest_changes_nothing_in_the_cloud(kind: str, field: str) -> None:
    """From then on people may change the field in the cloud. An empty value in the spec clears the cloud's value."""
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await create_for_edits(system, kind)
        before, since = cloud_value(system, kind, resource_id, field), await last_call_number(system)
        assert before
        await edit(system, kind, field, None)
        await system.until(lambda: is_up_to_date(system, kind), within=20)
        assert cloud_value(system, kind, resource_id, field) == before
        console = (
            kind_data(kind).non_default_values[field] if field != "tags" else {"metadata": {"tags": ["from-console"]}}
        )
        await system.admin("POST", f"resources/{resource_id}", console)
        await asyncio.sleep(30)  # time for a wrong write
        assert await system.writes(since) == []
        assert is_active_and_ready(await live_subject(system, kind))
        empty: Any = [] if field == "tags" else ""
        await edit(system, kind, field, empty)
        await system.until(lambda: is_up_to_date(system, kind), within=20)
        assert cloud_value(system, kind, resource_id, field) == empty


async def test_after_adoption_a_schema_default_is_sent_only_once_the_spec_had_another_value() -> None:
    """The cloud has `Month`, and the CRD's default is `Hour`. Only a spec edit from `Month` to `Hour` sends a PUT."""
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await adopt_without_field(system, "ElasticIP", "billingPeriod", OrphanedResources())
        message = (await live_subject(system, "ElasticIP"))["status"]["message"]
        assert "spec.billingPeriod is Hour, the cloud has Month" in message
        since = await last_call_number(system)
        await edit(system, "ElasticIP", "billingPeriod", "Month")
        await system.until(lambda: is_up_to_date(system, "ElasticIP"), within=20)
        assert await system.writes(since) == []
        await edit(system, "ElasticIP", "billingPeriod", "Hour")
        await system.until(lambda: cloud_value(system, "ElasticIP", resource_id, "billingPeriod") == "Hour", within=20)
        assert [call["method"] for call in await system.writes(since)] == ["PUT"]
