"""What ends a pass before it writes an object or stores a Helm hook."""

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers import operations
from hooks.component.controllers.reconcile import apply_component
from hooks.component.engine.report.outcome import failed
from hooks.component.model.dependencies import check_dependency_names, dependency_names
from hooks.component.model.faults import refused
from hooks.component.model.keys import entry_of
from hooks.component.model.names import DROPPED
from hooks.component.model.owners import owner_id
from hooks.component.model.status import Reason
from hooks.component.stored.release import OBJECTS_KEY, pack_json
from tests.unit.component.engine.deletions import OTHER, PVC, component, live, record
from tests.unit.component.engine.prepared_cluster import UNAVAILABLE
from tests.unit.component.stores.prepared_passes import PassPorts, returning
from tests.unit.component.stores.prepared_stores import after, hook, login, operation, release_secret

TAKEN = live("Secret", "login", owner=OTHER)


async def test_a_dropped_component_applies_nothing_after_a_handover():
    owner = component(record(TAKEN, since=None), labels={DROPPED: "true"})
    assert (await apply_component(owner, PassPorts(TAKEN))).reason is Reason.HANDED_OVER


async def test_a_restored_component_takes_its_objects_and_its_seed_before_it_renders():
    volume = live(PVC, owner=owner_id("c0", "home", "app"))
    parts = {OBJECTS_KEY: pack_json([record(volume, since=None).model_dump(mode="json")])}
    ports = PassPorts(volume, release_secret(parts, uid="uid-earlier", cluster="c0", fingerprint="a.b"))
    outcome = await apply_component(component(), ports)
    assert outcome.changes.fields["keyFingerprint"] == "a.b"
    assert ports.writes == [f"patch {PVC}"]


@pytest.mark.parametrize("hooks", [[], [hook("pre-delete")], [hook("pre-upgrade")]])
async def test_a_conflict_with_another_owner_stores_and_runs_nothing(hooks):
    ports = PassPorts(TAKEN)
    outcome = await ports.roll_out(login(), *hooks)
    assert outcome.progress.cannot_start
    assert ports.writes == []


async def test_a_rollback_does_not_take_back_an_object_that_has_moved_to_another_component():
    owner = component(spec={"adoptionPolicy": "Always"})
    outcome = await PassPorts(TAKEN).roll_out(login(), owner=owner, during=operation("Objects", rollback={"to": 1}))
    assert outcome.changes.inventory == ()


async def test_a_password_is_not_applied_before_its_seed_is_stored():
    ports = PassPorts(failures={"create Secret": UNAVAILABLE})
    with pytest.raises(RequestFailed):
        await ports.roll_out(login(), owner=component(record(TAKEN, since=None)))
    assert ports.writes == ["create Secret"]


async def test_a_hook_that_may_depend_on_a_lookup_is_stored_before_it_runs():
    ports = PassPorts()
    outcome = await ports.roll_out(hook("pre-upgrade"), queries=[("object", "v1", "Secret", "home", "login", "")])
    assert await ports.read_hooks(after(outcome.changes.release, outcome.changes.operation)) == [hook("pre-upgrade")]
    assert outcome.changes.hooks == ()
    assert ports.writes == ["create Secret"]


@pytest.mark.parametrize(
    ("namespace", "setting", "is_allowed"), [("home", False, True), ("away", True, True), ("away", False, False)]
)
def test_a_dependency_in_another_namespace_needs_the_setting(namespace, setting, is_allowed):
    raw = component(spec={"dependencies": [{"name": "db", "namespace": namespace}]}).raw
    assert (check_dependency_names(raw, setting) is None) == is_allowed
    assert bool(dependency_names(raw, setting)) == is_allowed


@pytest.mark.parametrize(("can_render", "offered"), [(True, (entry_of(Key("", PVC, "home", "dropped")),)), (False, ())])
async def test_a_waiting_component_offers_only_what_a_successful_render_lacks(monkeypatch, can_render, offered):
    ports = PassPorts()
    rendered = await ports.desired(login()) if can_render else refused("a lookup has failed")
    monkeypatch.setattr(operations, "render_or_ask", returning(rendered))
    owner = component(record(TAKEN, since=None), record(live(PVC, "dropped"), since=None))
    inputs = SimpleNamespace(digest="version")
    outcome = await operations._announce_change(await ports.context(owner), failed("waiting"), inputs)
    change = outcome.changes.pending_change
    assert (change.dropped, change.added is not None) == (offered, can_render)
