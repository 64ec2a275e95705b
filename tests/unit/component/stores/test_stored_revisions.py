"""Which revisions the release Secret keeps, and at which of them the status points."""

from hashlib import shake_128

import pytest

from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers import storing
from hooks.component.controllers.running import read_running
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.engine.conversion.hooks_secret import HOOKS_SECRET_TYPE
from hooks.component.model.faults import FaultError
from hooks.component.model.status import HOOKS_PENDING, Revision, StoredRelease
from hooks.component.stored import release as release_format
from hooks.component.stored.release import digest_of, pack_json
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import component
from tests.unit.component.engine.manifests import config_map
from tests.unit.component.engine.prepared_cluster import FORBIDDEN
from tests.unit.component.stores.prepared_stores import (
    RELEASE_NAME,
    PreparedStores,
    after,
    hook,
    operation,
    release_secret,
    secret,
    status,
    with_parts,
)

SIZE = 4000
"""The incompressible bytes in the object of `version`. All other parts of the Secret together are smaller."""
UPGRADE = operation("Objects", 2)
DELETE_HOOK = hook("pre-delete")
WITH_DELETE_HOOK = operation(deleteHooksIn=["home"])
LOOKUP = [("object", "v1", "ConfigMap", "home", "a", "")]


def version(number):
    return config_map(data={"content": shake_128(bytes([number])).hexdigest(SIZE)})


def make_room(monkeypatch, revisions):
    monkeypatch.setattr(storing, "MAX_SECRET_BYTES", int(SIZE * (0.75 + 1.25 * revisions)))


async def running_objects(stores, owner):
    found = await read_running(await stores.context(owner))
    return found and found.objects


# The order of priority


@pytest.mark.parametrize(("room", "kept"), [(5, "12345"), (4, "1235"), (3, "235"), (2, "35"), (1, "5"), (0, "")])
async def test_the_running_revision_comes_first_then_the_finished_one_and_the_newest_history(monkeypatch, room, kept):
    stores, history, digests, owner = PreparedStores(), (), {}, component()
    for number, stage in enumerate(("Done", "Done", "Done", "Objects"), 1):
        stored = await stores.store(version(number), owner=owner, during=operation(stage, number))
        digests[number] = stored.target
        if number < 3:
            history += (Revision(revision=number, secret=RELEASE_NAME, digest=stored.target),)
        owner = after(stored, operation(stage, number), history=history)

    make_room(monkeypatch, room)
    writer = await stores.write(version(5), owner=owner, during=operation("Objects", 5))
    digests[5] = writer.status.target
    assert "".join(str(number) for number, digest in digests.items() if digest in stores.get_secret()["data"]) == kept
    assert writer.status.applied == (digests[3] if "3" in kept else None)
    for entry in writer.history:
        is_kept = str(entry.revision) in kept
        assert (bool(entry.secret), bool(entry.digest), not entry.message) == (is_kept, is_kept, is_kept)


async def test_the_revision_of_the_stored_status_is_kept_until_the_status_points_at_the_next_one():
    stores, finished = PreparedStores(), operation("Done", 2)
    first = await stores.store(version(1))
    second = await stores.store(version(2), owner=after(first), during=finished)
    assert await stores.read_manifests(first.target) == [version(1)]
    await stores.store(version(2), owner=after(second, finished), during=finished)
    assert await stores.read_manifests(first.target) is None


async def test_a_changed_revision_is_stored_again():
    stores = PreparedStores()
    stored = await stores.store(version(1))
    stores.put(with_parts(stores.get_secret(), {stored.target: b"changed"}))
    assert await running_objects(stores, after(stored)) is None
    assert await running_objects(stores, after(await stores.store(version(1), owner=after(stored)))) == [version(1)]


# A release that cannot be stored


@pytest.mark.parametrize("stage", ["Objects", "Done"])
@pytest.mark.parametrize("cause", ["cannot be written", "when compressed"])
async def test_a_release_that_is_not_stored_is_never_repaired_from_the_one_before(monkeypatch, cause, stage):
    stores, upgrade = PreparedStores(), operation(stage, 2)
    first = await stores.store(config_map())
    if cause == "cannot be written":
        stores.cluster.failures["replace Secret"] = FORBIDDEN
    else:
        make_room(monkeypatch, 0)
    owner = after(first)
    for _ in range(2):
        stored = await stores.store(version(2), owner=owner, during=upgrade)
        owner = after(stored, upgrade)
        assert cause in stored.problem
        assert (stored.target, stored.applied) == (None, first.target if stage == "Objects" else None)
        assert await running_objects(stores, owner) is None


async def test_a_refused_write_keeps_the_pointer_to_a_revision_that_is_stored_already():
    stores = PreparedStores()
    stored = await stores.store(version(2), during=UPGRADE)
    stores.cluster.failures["replace Secret"] = FORBIDDEN
    finished = operation("Done", 2, deleteHooksIn=["home"])
    refused = await stores.store(version(2), owner=after(stored, UPGRADE), during=finished)
    assert refused.problem
    assert await running_objects(stores, after(refused, finished)) == [version(2)]


async def test_a_release_that_is_too_large_is_packed_only_once(monkeypatch):
    make_room(monkeypatch, 0)
    stores = PreparedStores()
    stored = await stores.store(version(1))
    monkeypatch.setattr(storing, "pack_revision", None)
    assert await stores.store(version(1), owner=after(stored)) == stored


# Helm hooks

NEEDED_HOOKS = [
    (DELETE_HOOK, {"during": WITH_DELETE_HOOK}),
    (hook("post-upgrade"), {"during": operation("Objects"), "queries": LOOKUP}),
]


@pytest.mark.parametrize(("manifest", "arguments"), NEEDED_HOOKS, ids=["deletion", "lookup"])
async def test_a_release_that_is_too_large_stores_only_the_hooks_that_are_needed(monkeypatch, manifest, arguments):
    make_room(monkeypatch, 0)
    stores = PreparedStores()
    stored = await stores.store(version(1), manifest, **arguments)
    owner = after(stored, arguments["during"])
    assert await stores.read_manifests(stored.hooks) == [manifest]
    assert await stores.read_hooks(owner) == [manifest]
    assert await running_objects(stores, owner) is None
    assert await stores.store(version(1), manifest, owner=owner, **arguments) == stored


async def test_hooks_that_the_next_render_gives_again_need_not_be_stored(monkeypatch):
    make_room(monkeypatch, 0)
    assert (await PreparedStores().store(version(1), hook("post-upgrade"), during=UPGRADE)).hooks is None
    refusing = PreparedStores(failures={"create Secret": FORBIDDEN})
    assert (await refusing.store(hook("post-upgrade"), during=UPGRADE)).problem


async def test_the_delete_hooks_of_a_large_release_are_stored_when_they_are_no_longer_skipped(monkeypatch):
    make_room(monkeypatch, 0)
    stores = PreparedStores()
    skipped = await stores.store(version(1), DELETE_HOOK, owner=component(spec={"skipHooks": True}))
    stored = await stores.store(version(1), DELETE_HOOK, owner=after(skipped), during=WITH_DELETE_HOOK)
    assert await stores.read_hooks(after(stored, WITH_DELETE_HOOK)) == [DELETE_HOOK]


@pytest.mark.parametrize(("manifest", "arguments"), NEEDED_HOOKS, ids=["deletion", "lookup"])
async def test_a_pass_ends_if_needed_hooks_are_refused_or_too_large(monkeypatch, manifest, arguments):
    with pytest.raises(RequestFailed, match="cannot store the hooks"):
        await PreparedStores(failures={"create Secret": FORBIDDEN}).store(manifest, **arguments)
    make_room(monkeypatch, 0)
    monkeypatch.setattr(release_format, "MAX_HOOK_BYTES", 1)
    with pytest.raises(FaultError, match="hooks take"):
        await PreparedStores().store(version(1), manifest, **arguments)


@pytest.mark.parametrize("room", [0, 2])
async def test_the_old_hooks_are_kept_until_the_status_points_at_the_new_hooks(monkeypatch, room):
    make_room(monkeypatch, room)
    stores, new_hook = PreparedStores(), hook("post-delete")
    before = after(await stores.store(version(1), DELETE_HOOK, during=WITH_DELETE_HOOK), WITH_DELETE_HOOK)
    upgrade = operation("Done", 2, deleteHooksIn=["home"])
    stored = await stores.store(version(2), new_hook, owner=before, during=upgrade)
    assert await stores.read_hooks(before) == [DELETE_HOOK]
    assert await stores.read_hooks(after(stored, upgrade)) == [new_hook]


async def test_the_hooks_with_which_an_operation_began_replace_those_of_a_later_render():
    stores = PreparedStores()
    desired = (await stores.desired(hook("post-delete")))._replace(kept_hooks=[DELETE_HOOK])
    writer = ReleaseWriter(await stores.context(), desired)
    await writer.store(operation())
    assert await stores.read_hooks(after(writer.status)) == [DELETE_HOOK]


# What earlier releases have stored

SEPARATE_HOOKS = pack_json([DELETE_HOOK])
CONVERTED = operation(deleteHooksIn=["home"], storedHooks=digest_of(SEPARATE_HOOKS))
HOOKS_SECRET = secret("component-hooks-uid-app", {CONVERTED.storedHooks: SEPARATE_HOOKS}, HOOKS_SECRET_TYPE)


async def convert(stores, during=CONVERTED):
    """Returns the Component after the first pass that stores a revision."""
    owner = after(None, during)
    writer = ReleaseWriter(await stores.context(owner), await stores.desired(DELETE_HOOK))
    continued = await writer.store(during)
    return after(writer.status, continued)


@pytest.mark.parametrize(("failure", "deleted"), [(None, ["component-hooks-uid-app"]), (FORBIDDEN, [])])
async def test_the_hooks_of_an_older_operator_are_deleted_only_after_they_were_copied(failure, deleted):
    stores = PreparedStores(HOOKS_SECRET, failures={"create Secret": failure})
    owner = await convert(stores)
    assert stores.cluster.deleted == deleted
    assert bool(owner.status.operation.storedHooks) == bool(failure)
    assert await stores.read_hooks(owner) == [DELETE_HOOK]


@pytest.mark.parametrize("stored", [HOOKS_SECRET, release_secret({CONVERTED.storedHooks: SEPARATE_HOOKS})])
async def test_the_hooks_of_an_older_operator_are_found_if_the_reply_after_their_conversion_is_lost(stored):
    stores = PreparedStores(stored)
    await convert(stores)
    assert await stores.read_hooks(after(None, CONVERTED)) == [DELETE_HOOK]
    assert await PreparedStores(stores.get_secret(), key=None).read_hooks(after(None, CONVERTED)) is None


async def test_hooks_that_an_older_operator_has_not_stored_yet_do_not_count_as_stored():
    stores = PreparedStores(failures={"create Secret": FORBIDDEN})
    with pytest.raises(RequestFailed, match="cannot store the hooks"):
        await convert(stores, CONVERTED.model_copy(update={"storedHooks": HOOKS_PENDING}))


async def test_the_manifests_of_a_converted_status_do_not_count_as_a_revision_without_hooks():
    stores = PreparedStores()
    stored = await stores.store(config_map())
    assert await stores.read_hooks(after(StoredRelease(target=stored.target))) is None


async def test_the_running_revision_of_a_rollback_is_that_of_the_history():
    stores, name = PreparedStores(), "component-history-uid-app-1"
    digest = await stores.revisions.write(component(), name, StoredRevision([version(1)], (), "home"), is_sealed=False)
    rejected = await stores.store(version(2), during=UPGRADE)
    history = (Revision(revision=1, secret=name, digest=digest),)
    owner = after(rejected, operation("PreHooks", 3, rollback={"to": 1}), history=history)
    assert await running_objects(stores, owner) == [version(1)]


@pytest.mark.parametrize(
    ("pointer", "last", "passed", "expected"),
    [
        ({"revision": 1}, operation(), None, "release"),
        ({"revision": 1}, operation("PreHooks"), 1, "release"),
        ({"revision": 1, "target": None}, operation(), 1, "gate"),
        ({"revision": 1, "target": None}, operation(), 2, None),
        ({"revision": 1}, operation(rollback={"to": 1}), 1, None),
        ({"revision": 1}, operation("Objects", 2), None, None),
        ({"revision": 1}, operation("Objects", 2), 2, "gate"),
        ({"revision": 2}, operation(), None, None),
        ({}, operation(), None, "release"),
        ({}, operation(), 1, "gate"),
        ({}, operation("Objects"), None, None),
        ({}, operation("Objects"), 1, "gate"),
        ({"problem": "it cannot be written"}, operation(), None, None),
        ({"revision": 1}, None, 1, None),
    ],
)
async def test_only_a_revision_that_belongs_to_the_last_operation_is_running(pointer, last, passed, expected):
    """A pointer without a revision is that of a converted status."""
    stores, name = PreparedStores(), "component-gate-app-1"
    stored = StoredRelease(**{"target": (await stores.store(config_map("release"))).target} | pointer)
    copy = StoredRevision([config_map("gate")], (), "home")
    digest = await stores.revisions.write(component(), name, copy, is_sealed=False)
    gate = passed and {"passed": {"revision": passed, "secret": name, "digest": digest, "manifests": ""}}
    owner = component(status=status(release=stored, operation=last, gate=gate))
    assert await running_objects(stores, owner) == (expected and [config_map(expected)])
