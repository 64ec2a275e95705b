"""Which missing objects are created from the stored release while an upgrade cannot start."""

import pytest
from hooks.component.controllers.repair import repair_running_version

from hooks.component.controllers.desired.rendering import _read_missing_secret
from hooks.component.engine.report.outcome import failed
from hooks.component.model.names import DROPPED
from hooks.component.stored.release import read_part
from tests.unit.component.engine.deletions import EARLIER, OTHER, OURS, component, live, record
from tests.unit.component.engine.manifests import config_map, manifest
from tests.unit.component.stores.prepared_stores import PreparedStores, login, operation, status

UPGRADE = operation("Objects", 2)
MANIFESTS = (config_map("unrecorded"), manifest("Job", "job", "batch/v1"))


def applied(kind="Secret", name="login", **fields):
    defaults = {"since": None, "phase": "Ready", "lastAppliedAt": EARLIER}
    return record(live(kind, name), **defaults | fields)


def hook_run(name="hook", **run):
    return applied("Job", name, hook={"id": "run", "operation": UPGRADE.revision} | run)


async def begin_upgrade(stores, *records, **fields):
    """Returns the Component during an upgrade from the password `old` to `new`."""
    stored = await stores.store(login("old"), *MANIFESTS)
    installed = component(status=status(release=stored, operation=operation()))
    stored = await stores.store(login("new"), *MANIFESTS, owner=installed, during=UPGRADE)
    return component(*records, status=status(release=stored, operation=UPGRADE), **fields)


async def repair(*records, existing=(), **fields):
    """Returns the objects that the repair writes."""
    stores = PreparedStores(*existing)
    owner = await begin_upgrade(stores, *records, **fields)
    before = list(stores.cluster.objects.values())
    await repair_running_version(owner, failed("no source"), await stores.load(), stores.target, stores)
    assert stores.cluster.deleted == []
    return [obj for obj in stores.cluster.objects.values() if obj not in before]


@pytest.mark.parametrize(("phase", "password"), [("Ready", "new"), ("ScheduledForApplication", "old")])
async def test_a_missing_secret_gets_the_password_and_the_namespace_that_it_had(phase, password):
    [created] = await repair(applied(phase=phase), spec={"namespace": "edited"})
    assert read_part(created, "password") == password.encode()
    assert created["metadata"]["namespace"] == "home"


@pytest.mark.parametrize(
    "item",
    [applied(since=EARLIER), applied(lastAppliedAt=None), applied(phase="Completed"), applied("Job", "job")],
    ids=["dropped", "unwritten", "purged", "job"],
)
async def test_only_a_lasting_object_of_the_running_version_is_created(item):
    assert await repair(item) == []


@pytest.mark.parametrize("owner", [OURS, OTHER, None])
async def test_an_existing_object_is_not_changed(owner):
    assert await repair(applied(), existing=[live("Secret", "login", owner=owner)]) == []


async def test_a_component_that_offers_its_objects_creates_nothing():
    assert await repair(applied(), labels={DROPPED: "true"}) == []


@pytest.mark.parametrize(
    ("hooks", "is_repaired"),
    [
        ([hook_run()], False),
        ([hook_run(), hook_run("other", result="Succeeded")], False),
        ([hook_run(), hook_run("other", result="Failed")], True),
        ([hook_run(result="Succeeded")], True),
        ([hook_run(id="")], True),
        ([hook_run(operation=1)], True),
    ],
)
async def test_nothing_is_created_while_a_hook_may_have_deleted_it_on_purpose(hooks, is_repaired):
    assert bool(await repair(applied(), *hooks)) == is_repaired


@pytest.mark.parametrize(
    ("item", "password"),
    [
        (applied(), b"new"),
        (applied(phase="ScheduledForApplication"), b"old"),
        (applied(name="other"), b""),
        (applied(since=EARLIER), b""),
        (applied(lastAppliedAt=None), b""),
        (applied(phase="Completed"), b""),
    ],
)
async def test_a_lookup_finds_the_last_written_password_of_a_lost_secret(item, password):
    stores = PreparedStores()
    owner = await begin_upgrade(stores, item)
    found = await _read_missing_secret(owner, OURS, await stores.load(), stores, applied().key)
    assert read_part(found, "password") == password
