"""A restored Component gets only those revisions that the operator has listed for a Component with its name.

The list is in the signed record of the release. Earlier releases have sealed an index in each Secret of the history.
"""

import json

import pytest

from hooks.component.controllers.restore import restore_status
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE, next_secret_name
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.engine.decide.rollback.history import add_revision
from hooks.component.model.status import Revision
from hooks.component.stored.release import RECORD_KEY, pack_json
from hooks.component.stored.revision import StoredRevision
from hooks.component.stored.sealing import seal
from tests.unit.component.engine.deletions import component
from tests.unit.component.stores.prepared_stores import (
    KEY,
    OTHER_KEY,
    RELEASE_NAME,
    PreparedStores,
    login,
    operation,
    release_record,
    release_secret,
    secret,
    status,
    with_parts,
)

FIRST, SECOND = "component-history-uid-earlier-1", "component-history-uid-earlier-2"


def earlier(history, **metadata):
    return component(status=status(history=history), **{"uid": "uid-earlier"} | metadata)


async def write_history(versions, history=()):
    """Adds one revision for each letter. Yields its Secret, and the history that ends with it."""
    stores = PreparedStores()
    for version in versions:
        name, revision = next_secret_name(earlier(history)), StoredRevision([login(version)], None, "home")
        digest = await stores.revisions.write(earlier(history), name, revision, is_sealed=False)
        entry = Revision(revision=len(history) + 1, manifests=version, secret=name, digest=digest)
        history = add_revision(history, entry)
        yield stores.get_secret(name), history


async def signed_backup(versions="AB", history=(), order=(), key=KEY, **metadata):
    """Returns the release Secret and the Secrets of the history. `order` has the revisions that were used first."""
    written = [pair async for pair in write_history(versions, history)]
    history = written[-1][1]
    history = (*(history[number - 1] for number in order), *(item for item in history if item.revision not in order))
    writer = await PreparedStores(key=key).write(login(), owner=earlier(history, **metadata))
    return [release_secret() | {"data": writer.release.secret["data"]}, *(one for one, _ in written)]


async def old_backup(versions="AB", history=(), order=(), key=KEY, name="app", uid="uid-earlier"):
    """Works like `signed_backup`, in the format of earlier releases."""
    secrets = []
    async for stored, entries in write_history(versions, history):
        index = pack_json([entry.model_dump(mode="json", exclude_defaults=True) for entry in entries])
        secrets.append(with_parts(stored, {"sealed-index": seal(key, f"history of home/{name}", index)}))
    names = {number: f"component-history-uid-earlier-{number}" for number in order}
    record = release_record(uid=uid).model_dump(mode="json", exclude_defaults=True) | {"history": names}
    return [release_secret({RECORD_KEY: json.dumps(record).encode()}), *secrets]


in_both_formats = pytest.mark.parametrize("backup", [signed_backup, old_backup])


async def restore(*secrets, key=KEY, limit=5):
    """Returns the numbers of the restored revisions, the deleted Secrets, and the messages of the Events."""
    stores = PreparedStores(*secrets, key=key)
    owner = component(spec={} if limit is None else {"rollback": {"history": limit}})
    outcome = await restore_status(await stores.context(owner))
    return [entry.revision for entry in outcome.changes.history], stores.cluster.deleted, stores.events


@in_both_formats
async def test_the_history_is_restored(backup):
    assert await restore(*await backup("ABC")) == ([1, 2, 3], [], [])


@in_both_formats
async def test_the_record_has_the_order_of_use_and_the_names_from_before_an_earlier_restore(backup):
    assert await restore(*await backup(order=(2, 1), uid="uid-later")) == ([2, 1], [], [])
    assert await restore(*await backup("ABC", order=(2, 1))) == ([2, 1, 3], [], [])


@in_both_formats
async def test_a_revision_that_was_surplus_is_no_loss(backup):
    assert await restore(*await backup("AAB")) == ([2, 3], [FIRST], [])
    release, _, second = await backup()
    assert await restore(release, second, limit=1) == ([2], [], [])


@in_both_formats
async def test_changed_manifests_are_not_restored(backup):
    release, first, second = await backup()
    changed = first | {"data": first["data"] | {"manifests": second["data"]["manifests"]}}
    numbers, deleted, [event] = await restore(release, changed, second)
    assert (numbers, deleted, event.endswith("missing or changed: 1")) == ([2], [FIRST], True)


@in_both_formats
@pytest.mark.parametrize("written", [{"key": OTHER_KEY}, {"name": "other"}])
async def test_a_list_with_another_key_or_for_another_component_restores_nothing(backup, written):
    numbers, deleted, [event] = await restore(*await backup(**written))
    assert (numbers, deleted, event.startswith("The history was not restored")) == ([], [FIRST, SECOND], True)


@in_both_formats
async def test_nothing_is_restored_without_the_key(backup):
    numbers, _, events = await restore(*await backup(), key=None)
    assert (numbers, len(events)) == ([], 1)


async def test_an_unsigned_record_restores_nothing():
    release, *secrets = await signed_backup()
    del release["data"]["signature"]
    numbers, _, events = await restore(release, *secrets)
    assert (numbers, len(events)) == ([], 1)


@pytest.mark.parametrize(("is_intact", "numbers"), [(True, [1]), (False, [])])
async def test_the_default_history_is_restored_from_the_release_secret(is_intact, numbers):
    stores = PreparedStores()
    stored = await stores.store(login("old"), owner=earlier(()))
    entry = Revision(revision=1, secret=RELEASE_NAME, digest=stored.target)
    await stores.store(login("new"), owner=earlier((entry,)), during=operation("Objects", 2))
    release = stores.get_secret() if is_intact else with_parts(stores.get_secret(), {entry.digest: b"changed"})
    restored, deleted, events = await restore(release, limit=None)
    assert (restored, deleted, bool(events)) == (numbers, [], not is_intact)


async def test_a_restore_deletes_no_secret_of_another_type_or_component():
    others = secret("login", {}), secret("component-history-uid-other-1", {}, SECRET_TYPE)
    release = release_secret(uid="uid-earlier", revisions=[{"revision": 1, "secret": "login"}])
    assert (await restore(release, *others))[1] == []


@pytest.mark.parametrize(
    ("last", "limit"),
    [(operation(), None), (operation(), 0), (NO_OPERATION, 5), (operation("PreHooks", type="Install"), 5)],
)
async def test_no_loss_is_reported_if_there_was_no_history(last, limit):
    assert await restore(release_secret(uid="uid-earlier", operation=last), limit=limit) == ([], [], [])


@pytest.mark.parametrize("last", [operation("PreHooks"), operation(type="Install")])
async def test_a_loss_is_reported_if_a_revision_has_been_ready(last):
    assert len((await restore(release_secret(uid="uid-earlier", operation=last)))[2]) == 1


@in_both_formats
async def test_a_history_that_was_turned_off_keeps_its_last_revision_for_a_rollback_in_effect(backup):
    assert await restore(*await backup(order=(2, 1)), limit=0) == ([1], [SECOND], [])


@in_both_formats
async def test_a_revision_that_was_never_stored_remains_listed(backup):
    assert await restore(*await backup("B", history=(Revision(revision=1),))) == ([1, 2], [], [])
