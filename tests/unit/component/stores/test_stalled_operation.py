"""Which missing objects are created from the stored release while an upgrade has stopped before its objects."""

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.desired.rendering import _read_missing_secret
from hooks.component.controllers.stalled import create_missing, is_stalled
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.report.outcome import Progress, StatusChanges, failed
from hooks.component.model.names import DROPPED
from hooks.component.model.status import Revision, State
from hooks.component.stored.release import read_part
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import EARLIER, OTHER, OURS, component, live, record
from tests.unit.component.engine.manifests import config_map, manifest
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE
from tests.unit.component.stores.prepared_passes import PassPorts, returning
from tests.unit.component.stores.prepared_stores import PreparedStores, hook, login, operation, status

UPGRADE = operation("PreHooks", 2)
MANIFESTS = (config_map("unrecorded"), manifest("Job", "job", "batch/v1"))


def applied(kind="Secret", name="login", **fields):
    defaults = {"since": None, "phase": "Ready", "lastAppliedAt": EARLIER}
    return record(live(kind, name), **defaults | fields)


def hook_run(name="hook", **run):
    return applied("Job", name, hook={"id": "run", "operation": UPGRADE.revision} | run)


async def begin_upgrade(stores, *records, has_finished=True, **fields):
    """Returns the Component during an upgrade from the password `old` to `new`."""
    stored = await stores.store(login("old"), *MANIFESTS)
    installed = component(status=status(release=stored, operation=operation()) if has_finished else {})
    stored = await stores.store(login("new"), *MANIFESTS, owner=installed, during=UPGRADE)
    return component(*records, status=status(release=stored, operation=UPGRADE), **fields)


async def repair(*records, existing=(), is_preview=False, **fields):
    """Returns the objects that the repair writes."""
    stores = PreparedStores(*existing)
    owner = await begin_upgrade(stores, *records, **fields)
    before = list(stores.cluster.objects.values())
    stores.cluster.is_preview = is_preview
    desired = await stores.desired(login("new"), *MANIFESTS, owner=owner, during=UPGRADE)
    rollout = Rollout(stores.cluster, stores.cluster, "version")
    await create_missing(await stores.context(owner), desired, failed("a hook has failed"), rollout)
    assert stores.cluster.deleted == []
    return [obj for obj in stores.cluster.objects.values() if obj not in before]


@pytest.mark.parametrize(("phase", "password"), [("Ready", "new"), ("ScheduledForApplication", "old")])
async def test_a_missing_secret_gets_the_password_and_the_namespace_that_it_had(phase, password):
    [created] = await repair(applied(phase=phase), spec={"namespace": "edited"})
    assert read_part(created, "password") == password.encode()
    assert created["metadata"]["namespace"] == "home"


@pytest.mark.parametrize(
    "item",
    [
        applied(since=EARLIER),
        applied(lastAppliedAt=None),
        applied(phase="Completed"),
        applied("Job", "job"),
        applied(name="other"),
    ],
    ids=["dropped", "unwritten", "purged", "job", "unknown"],
)
async def test_only_a_lasting_object_of_the_running_version_is_created(item):
    assert await repair(item) == []


@pytest.mark.parametrize("owner", [OURS, OTHER, None])
async def test_an_existing_object_is_not_changed(owner):
    assert await repair(applied(), existing=[live("Secret", "login", owner=owner)]) == []


@pytest.mark.parametrize(
    ("since", "existing"),
    [(EARLIER, []), (None, [live("ConfigMap", "unrecorded", owner=OTHER)])],
    ids=["dropped", "taken"],
)
async def test_an_object_that_is_left_alone_does_not_stop_the_repair_of_another(since, existing):
    [created] = await repair(applied(), applied("ConfigMap", "unrecorded", since=since), existing=existing)
    assert created["metadata"]["name"] == "login"


async def test_an_object_that_has_returned_since_the_first_read_is_not_changed(monkeypatch):
    monkeypatch.setattr(Rollout, "find_existing", returning(SimpleNamespace(live={})))
    assert await repair(applied(), existing=[live("Secret", "login")]) == []


async def test_a_component_that_offers_its_objects_creates_nothing():
    assert await repair(applied(), labels={DROPPED: "true"}) == []


async def test_the_newest_revision_of_the_history_replaces_a_finished_one_that_had_no_room():
    stores, history = PreparedStores(), []
    for number, password in enumerate(("older", "old"), 1):
        name, revision = f"history-{number}", StoredRevision([login(password)], None, "home")
        digest = await stores.revisions.write(component(), name, revision, is_sealed=False)
        history.append(Revision(revision=number, secret=name, digest=digest))
    finished = await stores.releases.read_finished(component(status=status(history=tuple(history))), Release())
    assert finished.objects == [login("old")]


async def test_a_preview_creates_nothing():
    assert await repair(applied(), is_preview=True) == []


async def test_an_object_that_the_upgrade_has_not_written_never_gets_its_new_manifest():
    assert await repair(applied(phase="ScheduledForApplication"), has_finished=False) == []


@pytest.mark.parametrize("failure", [None, FORBIDDEN, UNAVAILABLE])
async def test_a_rollout_whose_pre_hook_has_failed_creates_what_is_missing_and_keeps_its_records(failure):
    ports = PassPorts()
    owner = await begin_upgrade(ports, applied(phase="ScheduledForApplication"))
    ports.cluster.failures["apply Secret"] = failure
    failed_job = {"status": {"conditions": [{"type": "Failed", "status": "True"}]}}
    job = hook("pre-upgrade") | {"apiVersion": "batch/v1", "kind": "Job"}
    for _ in range(4):  # the passes record the hook, create it, store its failure, and report that
        if created := ports.cluster.objects.get(Key("batch", "Job", "home", "hook")):
            assert ports.get_secret("login") is None
            ports.put(created | failed_job)
        outcome = await ports.roll_out(login("new"), job, owner=owner, during=UPGRADE)
        fields = status(release=outcome.changes.release, operation=outcome.changes.operation)
        owner = component(*outcome.changes.inventory, *outcome.changes.hooks, status=fields)
    assert outcome.state is State.ERROR
    assert [item.name for item in outcome.changes.inventory] == ["login"]
    assert read_part(ports.get_secret("login"), "password") == (b"" if failure else b"old")
    assert ("was repaired" in outcome.message.cause) == (not failure)


@pytest.mark.parametrize(
    ("during", "state", "waits", "expected"),
    [
        (UPGRADE, State.ERROR, False, True),
        (UPGRADE, State.PROCESSING, False, False),
        (operation("Objects", nothingWritten=True), State.ERROR, False, True),
        (operation("Objects", nothingWritten=True), State.ERROR, True, False),
        (operation("Objects"), State.ERROR, False, False),
        (operation("PostHooks"), State.ERROR, False, False),
        (None, State.ERROR, False, False),
    ],
)
def test_only_an_operation_that_has_failed_before_its_objects_is_stalled(during, state, waits, expected):
    outcome = failed("refused").merge(StatusChanges(operation=during), Progress(waits_for_objects=waits))
    assert is_stalled(outcome._replace(state=state)) == expected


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
def test_nothing_is_created_while_a_hook_may_have_deleted_it_on_purpose(hooks, is_repaired):
    assert is_stalled(failed("timeout").merge(StatusChanges(operation=UPGRADE, hooks=tuple(hooks)))) == is_repaired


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
    found = await _read_missing_secret(await stores.context(owner), OURS, applied().key)
    assert read_part(found, "password") == password
