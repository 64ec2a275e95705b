"""The signature of a release's record, and the operation that a pass recovers from it after a lost reply."""

from unittest.mock import AsyncMock

import pytest

from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.controllers.deletion.finalize import delete_component
from hooks.component.controllers.reconcile import apply_component
from hooks.component.controllers.recovery import recover_status
from hooks.component.controllers.stores.releases import Release
from hooks.component.model.status import OperationStage, Phase, Reason, Revision
from hooks.component.stored.release import OBJECTS_KEY, RECORD_KEY, SIGNATURE_KEY, pack_json, read_items, read_part
from hooks.component.stored.sealing import sign
from tests.unit.component.engine.deletions import EARLIER, NOW, OTHER, OURS, component, live, record
from tests.unit.component.engine.manifests import config_map, manifest
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE
from tests.unit.component.stores.prepared_passes import PassPorts
from tests.unit.component.stores.prepared_stores import (
    KEY,
    LOCATION,
    NO_VALUES,
    OTHER_KEY,
    SOURCE,
    PreparedStores,
    after,
    begun,
    login,
    operation,
    release_record,
    status,
    with_parts,
)

UPGRADE = operation("PreHooks", 2, processingDigest="version", startedAt=EARLIER)
FOREIGN_RECORDS = pack_json([record(live("Secret", "foreign"), since=None).model_dump(mode="json")])


async def begin(stores, *manifests, during=UPGRADE, **arguments):
    """Stores what a pass stores when it begins an operation. It has no generated values, which would need the key."""
    return await stores.write(*manifests or [login()], during=during, begins=True, values=NO_VALUES, **arguments)


async def is_signed(stored, owner=None, **options):
    return await PreparedStores(**options).releases.is_signed(owner or component(), Release(stored))


# The signature


def test_the_format_of_a_signature_never_changes():
    signature = "df2857d1af29befcb6bb80a2998659ce3de6700709dec775ccde110f69c07bb0"
    assert sign(KEY, "home/app", b"record", b"objects").hex() == signature


def test_no_bytes_can_move_from_one_signed_part_to_the_next():
    assert sign(KEY, "home/app", b"ab", b"c") != sign(KEY, "home/app", b"a", b"bc")


@pytest.mark.parametrize(
    ("reader", "key", "is_valid"),
    [
        (component(), KEY, True),
        (component(uid="uid-restored"), KEY, True),
        (component(namespace="away"), KEY, False),
        (component(name="other"), KEY, False),
        (component(), OTHER_KEY, False),
        (component(), None, False),
    ],
)
async def test_a_signature_needs_the_same_namespace_name_and_key(reader, key, is_valid):
    writer = await begin(PreparedStores())
    assert await is_signed(writer.release.secret, reader, key=key) == is_valid


@pytest.mark.parametrize(
    "parts", [{RECORD_KEY: release_record().pack()}, {OBJECTS_KEY: FOREIGN_RECORDS}, {SIGNATURE_KEY: b""}], ids=list
)
async def test_the_signature_covers_the_record_and_the_objects(parts):
    writer = await begin(PreparedStores())
    assert not await is_signed(with_parts(writer.release.secret, parts))


@pytest.mark.parametrize("key", [b"", KEY[:-1]], ids=len)
async def test_a_short_key_neither_makes_nor_proves_a_signature(key):
    writer = await begin(PreparedStores(key=key))
    stored = writer.release.secret
    assert SIGNATURE_KEY not in stored["data"]
    assert not writer.is_recoverable

    guessed = sign(key, "home/app", read_part(stored, RECORD_KEY), read_part(stored, OBJECTS_KEY))
    assert not await is_signed(with_parts(stored, {SIGNATURE_KEY: guessed}), key=key)


@pytest.mark.parametrize(("fields", "creates_key"), [({}, True), ({"keyFingerprint": "a.b"}, False)])
async def test_a_signature_creates_the_key_unless_the_component_has_passwords_of_a_lost_one(fields, creates_key):
    stores = PreparedStores(key=None)
    writer = await begin(stores, owner=component(status=fields))
    assert writer.status.target
    assert writer.is_recoverable == creates_key
    assert bool(await stores.releases.key.read()) == creates_key


async def test_a_refused_key_means_no_signature_but_an_unavailable_one_ends_the_pass():
    stored = (await begin(PreparedStores())).release.secret
    parts = {RECORD_KEY: b"", OBJECTS_KEY: b""}
    assert await PreparedStores(failures={"get Secret": FORBIDDEN}).releases.sign(component(), parts) is None
    assert not await is_signed(stored, failures={"get Secret": FORBIDDEN})
    with pytest.raises(RequestFailed):
        await is_signed(stored, failures={"get Secret": UNAVAILABLE})


@pytest.mark.parametrize("stage", [OperationStage.PRE_HOOKS, OperationStage.DONE])
async def test_the_operator_never_signs_what_somebody_else_has_put_into_the_record(stage):
    stores = PreparedStores()
    writer = await begin(stores)
    planted = {"begun": begun(operation("PreHooks", 9)), "revisions": (Revision(revision=8, secret="planted"),)}
    changed = writer.release.record.model_copy(update=planted)
    stores.put(with_parts(stores.get_secret(), {RECORD_KEY: changed.pack()}))
    owner = after(writer.status, UPGRADE)
    await stores.store(login(), owner=owner, during=UPGRADE.with_stage(stage), values=NO_VALUES)
    release = await stores.load()
    assert await is_signed(release.secret)
    assert (release.record.begun, release.record.revisions) == (None, ())


async def test_a_begun_operation_is_never_signed_with_records_from_the_secret():
    stores = PreparedStores()
    writer = await begin(stores)
    stores.put(with_parts(stores.get_secret(), {OBJECTS_KEY: FOREIGN_RECORDS}))
    await begin(stores, owner=after(writer.status))
    assert [item.name for item in read_items(stores.get_secret())] == ["login"]


async def test_an_operation_that_the_status_has_by_now_costs_no_write():
    stores = PreparedStores()
    first = await begin(stores)
    second = await stores.write(login(), owner=after(first.status, UPGRADE), during=UPGRADE, values=NO_VALUES)
    assert stores.get_secret() == first.release.secret
    assert not second.is_recoverable


# The recovery


async def recover(stores, owner):
    return await recover_status(owner, await stores.load(owner), stores)


@pytest.mark.parametrize(
    ("fields", "is_lost"),
    [
        ({}, True),
        (status(revision=1, operation=operation()), True),
        (status(revision=2, operation=operation()), True),
        (status(revision=3, operation=operation()), False),
        (status(revision=2, operation=UPGRADE), False),
        (status(operation=operation("Objects", 3)), False),
    ],
)
async def test_an_operation_is_recovered_only_if_the_status_has_neither_it_nor_a_later_revision(fields, is_lost):
    stores = PreparedStores()
    await begin(stores)
    assert bool(await recover(stores, component(status=fields))) == is_lost


async def test_nothing_is_recovered_without_a_begun_operation():
    stores = PreparedStores()
    assert await recover(stores, component()) is None
    await stores.store(login(), during=UPGRADE)
    assert await recover(stores, component()) is None


async def test_the_operation_of_an_earlier_component_is_not_recovered():
    stores = PreparedStores()
    await begin(stores, owner=component(uid="uid-earlier"))
    assert await recover(stores, component()) is None


async def plant_record(*objects, **options):
    ports = PassPorts(*objects, **options)
    await begin(ports)
    ports.put(with_parts(ports.get_secret(), {OBJECTS_KEY: FOREIGN_RECORDS}))
    return ports


@pytest.mark.parametrize(("owner", "recorded"), [(OURS, ["foreign"]), (OTHER, []), (None, [])])
async def test_a_changed_record_gives_only_objects_that_the_component_owns_and_no_operation(owner, recorded):
    # Without the permission to list, no label selector leaves out the objects of others.
    ports = await plant_record(live("Secret", "foreign", owner=owner), failures={"list Secret": FORBIDDEN})
    changes = (await recover(ports, component(status=status(revision=1)))).changes
    assert [(item.name, item.vanished) for item in changes.inventory] == [(name, True) for name in recorded]
    assert (changes.operation, changes.release, changes.fields) == (None, None, {"revision": 3})


async def test_a_changed_record_cannot_choose_the_next_number():
    assert await recover(await plant_record(), component()) is None


async def test_a_changed_record_that_names_a_forbidden_object_blocks_nothing():
    ports = await plant_record()
    ports.steps.resolve_cluster = AsyncMock(side_effect=RequestRefused(FORBIDDEN))
    assert await recover(ports, component(status=status(revision=1))) is None


async def test_a_record_without_a_signature_costs_no_number():
    ports = PassPorts(key=b"short")
    await begin(ports)
    assert await recover(ports, component(status=status(revision=1))) is None


@pytest.mark.parametrize(("started_at", "time"), [(EARLIER, EARLIER), (None, NOW)])
async def test_the_recovery_stores_what_the_lost_reply_would_have_said(started_at, time):
    stores, upgrade = PreparedStores(), UPGRADE.model_copy(update={"startedAt": started_at})
    writer = await begin(stores, during=upgrade, fingerprint="a.b")
    changes = (await recover(stores, component())).changes
    assert (changes.operation, changes.release) == (upgrade, writer.status)
    assert (changes.attempt, changes.location, changes.fingerprint) == (("version", SOURCE, time), LOCATION, "a.b")


async def test_the_recovery_adds_unwritten_records_and_changes_no_other():
    stores = PreparedStores()
    job = manifest("Job", "job", "batch/v1", spec={"ttlSecondsAfterFinished": 0})
    await begin(stores, login(), config_map("new"), job)
    known = record(live("Secret", "login"), since=None, phase="Ready"), record(live("ConfigMap", "dropped"))
    first, second, *new = (await recover(stores, component(*known))).changes.inventory
    assert (first, second) == known
    unwritten = (Phase.SCHEDULED_FOR_APPLICATION, "", None)
    assert {item.name: (item.phase, item.digest, item.since) for item in new} == {"new": unwritten, "job": unwritten}


@pytest.mark.parametrize("run_pass", [apply_component, delete_component])
async def test_a_pass_that_recovers_an_operation_does_nothing_else(run_pass):
    ports = PassPorts()
    await begin(ports)
    ports.cluster.requests.clear()
    outcome = await run_pass(component(), ports)
    assert (outcome.reason, outcome.changes.operation, ports.writes) == (Reason.RESTARTING, UPGRADE, [])
