"""What the rollout of the running revision repairs and leaves alone while the wanted release cannot start."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.running import describe_unstored, repair_running
from hooks.component.engine.report.outcome import StatusChanges, failed
from hooks.component.model.keys import entry_of
from hooks.component.model.names import DROPPED
from hooks.component.model.status import PendingChange, Phase, State
from hooks.component.stored.release import read_part
from tests.unit.component.engine.deletions import EARLIER, NOW, component, live, record
from tests.unit.component.engine.manifests import config_map, manifest
from tests.unit.component.engine.prepared_cluster import FORBIDDEN
from tests.unit.component.stores.prepared_passes import PassPorts
from tests.unit.component.stores.prepared_stores import SOURCE, login, operation, status, with_parts

BLOCKED = failed("no source")
CONFIG = Key("", "ConfigMap", "home", "a")
OFFER = PendingChange(processingDigest="next", dropped=(entry_of(CONFIG),))


class Running(PassPorts):
    """A Component whose installation has finished. `records` and `fields` are its status."""

    async def install(self, *manifests, **render):
        owner = component(status=status(sourceRef=SOURCE))
        changes = (await self.roll_out(*manifests, owner=owner, **render)).changes
        self.records = list(changes.inventory)
        self.fields = status(operation=operation(), release=changes.release, history=changes.history)
        return self

    def lose(self, name):
        self.cluster.objects = {key: obj for key, obj in self.cluster.objects.items() if key.name != name}

    async def repair(self, blocked=BLOCKED, **arguments):
        owner = component(*self.records, status=self.fields, **arguments)
        self.cluster.requests.clear()
        return await repair_running(PassContext(owner, await self.load(), self.target, self), blocked)


async def without_config_map():
    running = await Running().install(config_map())
    running.lose("a")
    return running


async def test_a_missing_object_returns_to_its_namespace_and_the_message_keeps_its_cause():
    running = await without_config_map()
    outcome = await running.repair(spec={"namespace": "edited"})
    assert (running.writes, CONFIG in running.cluster.objects) == (["apply ConfigMap"], True)
    assert outcome.state is State.ERROR
    assert outcome.message.cause.lower().startswith("no source")
    assert outcome.changes.release.repaired == (str(CONFIG),)


def test_the_message_names_why_a_revision_was_not_stored():
    owner = component(status={"release": {"problem": "The manifests are too large"}})
    assert describe_unstored(owner) == "The manifests are too large"


async def test_without_a_stored_revision_the_message_says_that_nothing_is_repaired():
    running = await without_config_map()
    running.lose("component-release-app")
    outcome = await running.repair()
    assert "is not repaired" in outcome.message.cause
    assert (running.writes, outcome.changes) == ([], StatusChanges())


@pytest.mark.parametrize("is_stored", [False, True])
async def test_an_object_that_is_offered_to_another_component_is_left_alone(is_stored):
    running = await without_config_map()
    running.fields |= status(pendingChange=OFFER if is_stored else None)
    outcome = await running.repair(BLOCKED if is_stored else BLOCKED.merge(StatusChanges(pending_change=OFFER)))
    assert (running.writes, list(outcome.changes.inventory)) == ([], running.records)


@pytest.mark.parametrize("since", [None, EARLIER], ids=["unknown", "dropped"])
async def test_an_object_that_the_revision_lacks_is_not_pruned_and_keeps_its_record(since):
    other = live("ConfigMap", "other")
    running = await Running(other).install(config_map())
    running.records.append(record(other, since=since, phase="Ready", lastAppliedAt=EARLIER))
    outcome = await running.repair()
    assert (running.writes, list(outcome.changes.inventory)) == ([], running.records)


@pytest.mark.parametrize(("phase", "writes"), [(Phase.READY, []), (Phase.CREATING, ["apply Job"])])
async def test_a_job_that_has_finished_does_not_run_again(phase, writes):
    running = await Running().install(manifest("Job", "job", "batch/v1"))
    running.records = [running.records[0].model_copy(update={"phase": phase})]
    running.lose("job")
    await running.repair()
    assert running.writes == writes


@pytest.mark.parametrize(("name", "password"), [("login", b"changed"), ("another", b"rendered")])
async def test_only_a_secret_that_the_chart_looks_up_keeps_a_password_that_was_changed_by_hand(name, password):
    running = await Running().install(login("rendered"), queries=[("object", "v1", "Secret", "home", name, "")])
    running.put(with_parts(running.get_secret("login"), {"password": b"changed"}))
    running.records = [running.records[0].model_copy(update={"due": True, "lastAppliedAt": EARLIER})]
    await running.repair()
    assert read_part(running.get_secret("login"), "password") == password

    running.lose("login")
    await running.repair()
    assert read_part(running.get_secret("login"), "password") == b"rendered"


async def test_a_component_that_its_parent_has_dropped_repairs_nothing():
    running = await without_config_map()
    assert await running.repair(labels={DROPPED: "true"}) == BLOCKED
    assert running.writes == []


async def test_a_preview_repairs_nothing():
    running = await without_config_map()
    running.cluster.is_preview = True
    assert await running.repair() == BLOCKED
    assert running.writes == []


async def during_upgrade():
    running = await Running().install(login("old"))
    upgrade = operation("Objects", 2, startedAt=NOW)
    stored = await running.store(login("new"), owner=component(status=running.fields), during=upgrade)
    running.fields |= status(operation=upgrade, release=stored)
    return running


@pytest.mark.parametrize("is_received", [False, True])
async def test_a_failed_upgrade_is_rolled_back_unless_that_would_prune_what_the_next_commit_has_received(is_received):
    running = await during_upgrade()
    running.cluster.failures["apply Secret"] = FORBIDDEN
    running.records.append(record(live("ConfigMap"), since=None, phase="ScheduledForApplication", received=is_received))
    outcome = await running.repair(spec={"rollback": {"history": 2}})
    assert ("an automatic rollback follows" in outcome.message.cause) != is_received


async def test_an_unfinished_upgrade_continues_with_its_own_revision():
    running = await during_upgrade()
    outcome = await running.repair()
    assert read_part(running.get_secret("login"), "password") == b"new"
    assert outcome.changes.operation.stage == "Done"
    assert [entry.revision for entry in outcome.changes.history] == [1, 2]
