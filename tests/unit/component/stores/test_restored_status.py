"""What a Component takes over when it finds the release of an earlier Component with its name."""

import pytest

from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.restore import needs_restore, restore_status, with_former_cluster
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.pruning.keep_or_delete import DeleteReason, Verdict, decide_deletion
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.engine.observe.ownership import refuses_adoption
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.model.names import DIGEST, LOCAL, ROLLBACK
from hooks.component.model.owners import owner_id
from hooks.component.model.policies import AdoptionPolicy
from hooks.component.stored.release import OBJECTS_KEY, pack_json
from tests.unit.component.engine.deletions import EARLIER, NOW, OTHER, OURS, PVC, component, live, policies, record
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE
from tests.unit.component.stores.prepared_stores import (
    KEY,
    OTHER_KEY,
    PreparedStores,
    login,
    operation,
    release_record,
    release_secret,
    status,
)

FORMER = owner_id("c0", "home", "app")
WEB = live("Deployment", "web", {DIGEST: "applied"}, owner=FORMER)
VOLUME = live(PVC, "volume", owner=FORMER)
CONFIG = live("ConfigMap", "config", owner=FORMER)
LOGIN = live("Secret", "login", owner=FORMER)
JOB = live("Job", "job", owner=FORMER)


def listed(obj, phase="Ready", **fields):
    return record(obj, since=None, phase=phase, **fields).model_dump(mode="json")


async def restore(items, *objects, failures=None, cluster=FORMER.cluster, **fields):
    """Returns the outcome, and the patches by the names of their objects."""
    stored = release_secret({OBJECTS_KEY: pack_json(items)}, uid="uid-earlier", cluster=cluster, **fields)
    stores = PreparedStores(stored, *objects, failures=failures)
    release = await stores.load()
    owner = with_former_cluster(component(annotations={ROLLBACK: "1"}), release, stores.target)
    outcome = await restore_status(PassContext(owner, release, stores.target, stores))
    return outcome, stores.cluster.patches


@pytest.mark.parametrize(
    ("owner", "is_needed"),
    [
        (component(uid="uid-new"), True),
        (component(), False),
        (component(record(WEB), uid="uid-new"), False),
        (component(uid="uid-new", status={"createdAt": format_time(NOW)}), False),
        (component(uid="uid-new", status=status(operation=operation())), False),
    ],
)
def test_only_a_new_component_without_a_status_is_restored(owner, is_needed):
    assert needs_restore(owner, Release(record=release_record())) == is_needed
    assert not needs_restore(owner, Release())


@pytest.mark.parametrize(
    ("stored", "server", "holder", "is_adopted"),
    [
        ({"cluster": "c0"}, LOCAL, FORMER, True),
        ({"former_cluster": "c0"}, LOCAL, FORMER, True),
        ({}, LOCAL, FORMER, False),
        ({"cluster": "c0"}, "https://far.test", FORMER, False),
        ({"cluster": "c0"}, LOCAL, owner_id("c2", "home", "app"), False),
        ({"cluster": "c0"}, LOCAL, owner_id("c0", "away", "app"), False),
        ({"cluster": "c0"}, LOCAL, owner_id("c0", "home", "other"), False),
    ],
)
async def test_a_restored_component_adopts_only_its_own_former_local_objects(stored, server, holder, is_adopted):
    stores = PreparedStores()
    target = stores.target._replace(location=ClusterLocation(server, OURS.cluster))
    restored = with_former_cluster(component(), Release(record=release_record(**stored)), target)
    owner = await read_owner(restored, stores.kube)
    assert refuses_adoption(live(PVC, owner=holder), owner, AdoptionPolicy.IF_UNOWNED) != is_adopted


@pytest.mark.parametrize("failures", [{}, {f"list {PVC}": FORBIDDEN}])
async def test_a_listed_object_is_taken_only_if_it_has_the_former_label_and_is_not_being_deleted(failures):
    objects = [
        VOLUME,
        live(PVC, "taken"),
        live(PVC, "foreign", owner=OTHER),
        live(PVC, "unowned", owner=None),
        live(PVC, "terminating", owner=FORMER, deleting=True),
    ]
    outcome, patches = await restore(list(map(listed, objects)), *objects, failures=failures)
    assert patches == {"volume": {"metadata": OURS.metadata}}
    assert [item.name for item in outcome.changes.inventory] == ["volume", "taken"]


async def test_restored_data_is_pruned_only_after_a_confirmation():
    outcome, _ = await restore([listed(VOLUME)], VOLUME)
    assert (
        decide_deletion(DeleteReason.PRUNE, outcome.changes.inventory[0], VOLUME, policies()).verdict
        is Verdict.AFTER_CONSENT
    )


async def test_objects_that_were_left_behind_in_the_same_cluster_are_not_recorded_for_pruning():
    outcome, _ = await restore([listed(VOLUME)], live(PVC, "volume"), cluster=OURS.cluster)
    assert outcome.changes.inventory == ()


@pytest.mark.parametrize("call", ["list Deployment", "patch Deployment"])
async def test_a_failed_request_ends_the_restore(call):
    with pytest.raises(RequestFailed):
        await restore([listed(WEB)], WEB, failures={call: UNAVAILABLE})


async def test_a_restore_keeps_the_inputs_of_the_render_and_repeats_no_rollback():
    outcome, _ = await restore([listed(WEB)], WEB, created=EARLIER, revision=4, service="Helm", fingerprint="a.b")
    inputs = {"createdAt": format_time(EARLIER), "revision": 4, "releaseService": "Helm", "keyFingerprint": "a.b"}
    assert outcome.changes.fields.items() >= inputs.items()
    assert outcome.changes.inventory[0].digest == "applied"
    assert outcome.changes.handled_rollback == "1"


@pytest.mark.parametrize(
    ("key", "exists", "is_running"),
    [(KEY, True, True), (OTHER_KEY, True, False), (None, True, False), (KEY, False, False)],
    ids=["signed", "other key", "no key", "not installed"],
)
async def test_only_a_signed_record_of_an_existing_application_gives_a_running_revision(key, exists, is_running):
    earlier = PreparedStores()
    stored = await earlier.store(login(), owner=component(uid="uid-earlier"))
    stores = PreparedStores(earlier.get_secret(), key=key)
    if exists:
        stores.put(live("Secret", "login"))
    outcome = await restore_status(await stores.context())
    assert bool(outcome.changes.operation) == exists
    assert outcome.changes.release == (stored if is_running else None)


@pytest.mark.parametrize(
    ("items", "existing", "is_installed"),
    [
        ([listed(WEB), listed(CONFIG)], WEB, True),
        ([listed(WEB), listed(CONFIG)], CONFIG, False),
        ([listed(VOLUME), listed(CONFIG)], CONFIG, True),
        ([listed(VOLUME), listed(CONFIG)], VOLUME, False),
        ([listed(LOGIN), listed(WEB)], LOGIN, False),
        ([listed(LOGIN, deletePolicy="Orphan"), listed(CONFIG)], LOGIN, False),
        ([listed(VOLUME), listed(JOB, "Completed")], VOLUME, True),
    ],
)
async def test_the_operation_continues_only_if_the_application_exists(items, existing, is_installed):
    outcome, _ = await restore(items, existing)
    assert bool(outcome.changes.operation) == is_installed
    assert bool(outcome.changes.fields["revision"]) == is_installed


@pytest.mark.parametrize(
    ("existing", "stage", "phases"),
    [
        ([WEB], "Done", [("job", "Completed"), ("web", "Creating")]),
        ([WEB, JOB], "Done", [("job", "Creating"), ("web", "Creating")]),
        ([WEB], "PreHooks", [("web", "Creating")]),
        ([], "Done", []),
    ],
)
async def test_a_job_that_has_run_for_the_restored_application_does_not_run_again(existing, stage, phases):
    items = [listed(JOB, "Completed"), listed(WEB), listed(CONFIG)]
    outcome, _ = await restore(items, *existing, operation=operation(stage))
    assert [(item.name, item.phase) for item in outcome.changes.inventory] == phases
