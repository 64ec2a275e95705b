"""When a pass may write objects although the stored status lacks their operation or their records (inventory §3.2)."""

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.reconcile import _begins_at_once
from hooks.component.controllers.release import roll_out
from hooks.component.controllers.rollback.roll_back import has_shown_inputs
from hooks.component.model.names import OWNER_ID, PARENT_ROLLBACK, RECONCILE_AT, ROLLBACK
from hooks.component.model.status import SourceStatus
from hooks.component.stored.release import read_items
from tests.unit.component.engine.deletions import EARLIER, OTHER, component, live, record
from tests.unit.component.engine.manifests import config_map
from tests.unit.component.engine.prepared_cluster import FORBIDDEN
from tests.unit.component.stores.prepared_passes import PassPorts
from tests.unit.component.stores.prepared_stores import LOCATION, NO_VALUES, SOURCE, begun, login, operation, status

UPGRADE = operation("PreHooks", 2)
KEY = Key("", "ConfigMap", "home", "a")
NEEDED = record(live("ConfigMap"), since=None, phase="Ready", lastAppliedAt=EARLIER)


def installed(*records, last=None):
    return component(*records, status=status(operation=last or operation(), sourceRef=SOURCE))


async def upgrade(ports, owner, during=UPGRADE):
    return await ports.roll_out(config_map(), owner=owner, during=during, values=NO_VALUES)


def only_stores(ports, outcome, during=UPGRADE):
    """Says whether the pass has written no object, and replies with the operation and the record."""
    is_stored = outcome.changes.operation == during and [item.key for item in outcome.changes.inventory] == [KEY]
    return is_stored and all(write.endswith(" Secret") for write in ports.writes)


@pytest.mark.parametrize("owner", [component(status=status(sourceRef=SOURCE)), installed(), installed(NEEDED)])
async def test_the_first_pass_of_an_operation_creates_an_object_after_it_has_signed_the_record(owner):
    ports = PassPorts()
    apply, secrets = ports.cluster.apply, []

    async def note_secret(resource, obj):
        secrets.append(await ports.load())
        return await apply(resource, obj)

    ports.cluster.apply = note_secret
    await upgrade(ports, owner)
    assert KEY in ports.cluster.objects
    release = secrets[-1]
    assert await ports.releases.is_signed(owner, release)
    assert release.record.begun == begun(UPGRADE)
    assert [item.key for item in read_items(release.secret)] == [KEY]


@pytest.mark.parametrize("records", [[], [NEEDED]], ids=["new", "recorded"])
@pytest.mark.parametrize("options", [{"key": b"short"}, {"failures": {"create Secret": FORBIDDEN}}], ids=list)
async def test_without_a_signed_record_the_status_must_have_the_operation_first(options, records):
    ports = PassPorts(**options)
    assert only_stores(ports, await upgrade(ports, installed(*records)))
    await upgrade(ports, installed(NEEDED, last=UPGRADE))
    assert KEY in ports.cluster.objects


@pytest.mark.parametrize(
    ("owner", "existing", "during"),
    [
        (installed(), [live("ConfigMap", owner=None)], UPGRADE),
        (installed(record(live("ConfigMap"))), [], UPGRADE),
        (installed(last=UPGRADE), [], UPGRADE),
        (component(status=status(operation=operation())), [], UPGRADE),
        (installed(), [], operation("PreHooks", 2, rollback={"to": 1})),
        (installed(), [], operation("PreHooks", 2, parentRollback=True)),
        (installed(last=operation(rollback={"to": 1})), [], UPGRADE),
    ],
    ids=["adopted", "dropped", "same operation", "no source", "rollback", "rollback of a parent", "after a rollback"],
)
async def test_a_record_that_the_secret_cannot_replace_is_stored_in_the_status_first(owner, existing, during):
    ports = PassPorts(*existing)
    outcome = await upgrade(ports, owner, during)
    assert only_stores(ports, outcome, during)
    assert outcome.changes.location == LOCATION
    assert (await ports.load()).record.begun is None


async def test_a_stored_revision_begins_only_after_the_status_has_its_operation():
    ports, owner = PassPorts(), installed()
    desired = await ports.desired(config_map(), during=UPGRADE)
    outcome = await roll_out(await ports.context(owner), desired._replace(is_held=True))
    assert only_stores(ports, outcome)


async def test_an_upgrade_whose_new_object_has_another_owner_does_not_begin():
    ports = PassPorts(live("Secret", "login", owner=OTHER))
    outcome = await ports.roll_out(config_map(), login(), owner=installed(NEEDED), during=UPGRADE)
    assert outcome.progress.cannot_start
    assert (outcome.changes.operation, outcome.changes.release, ports.writes) == (None, None, [])


# The inputs

INPUTS = SimpleNamespace(digest="new", source=SimpleNamespace(status=SourceStatus(artifact={"digest": "commit"})))
READY = status(processingDigest="old", state="Ready", operation=operation())


@pytest.mark.parametrize(
    ("fields", "annotations", "expected"),
    [
        ({}, {}, True),
        (READY, {}, True),
        (READY | {"processingDigest": "new"}, {}, False),
        (READY | {"state": "Error"}, {}, False),
        (READY | {"state": "Processing"}, {}, False),
        (READY | {"state": "Error"}, {ROLLBACK: "1"}, True),
        (READY | {"state": "Error", "rollbackRequest": "1"}, {ROLLBACK: "1"}, False),
        (READY, {RECONCILE_AT: "now"}, False),
        (READY | {"lastHandledReconcileAt": "now"}, {RECONCILE_AT: "now"}, True),
    ],
)
async def test_new_inputs_begin_at_once_in_a_new_or_ready_component_and_for_a_rollback(fields, annotations, expected):
    ports = PassPorts()
    assert await _begins_at_once(component(status=fields, annotations=annotations), INPUTS, ports) == expected
    assert ports.cluster.requests == []


@pytest.mark.parametrize(("labels", "expected"), [({}, True), ({PARENT_ROLLBACK: "true"}, False), (None, False)])
async def test_a_child_does_not_begin_at_once_if_its_parent_has_just_been_rolled_back(labels, expected):
    metadata = {"annotations": {OWNER_ID: OTHER.text}, "labels": {OWNER_ID: OTHER.label}}
    child, ports = component(status=READY, **metadata), PassPorts()
    if labels is not None:
        ports.put(component(**metadata | {"labels": metadata["labels"] | labels}).raw)
    assert await _begins_at_once(child, INPUTS, ports) == expected


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, True),
        ({"lastAttemptedDigest": "earlier commit"}, False),
        ({"observedGeneration": 3}, False),
        ({"processingDigest": "applied"}, False),
        ({"operation": None}, False),
    ],
    ids=["shown", "later commit", "later spec", "applied", "not installed"],
)
def test_a_rollback_rejects_unapplied_inputs_only_if_the_status_has_shown_them(changes, expected):
    fields = {"processingDigest": "shown", "observedGeneration": 4, "lastAttemptedDigest": "commit"}
    fields |= {"operation": operation(processingDigest="applied")}
    assert has_shown_inputs(component(status=status(**fields | changes), generation=4), INPUTS) == expected
