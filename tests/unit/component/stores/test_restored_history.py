"""A restored Component gets only those revisions that the operator has sealed for a Component with its name."""

import pytest

from hooks.component.controllers.restored_history import restore_history
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.engine.decide.rollback.history import add_revision
from hooks.component.model.status import Revision
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import component
from tests.unit.component.stores.prepared_stores import (
    KEY,
    OTHER_KEY,
    PreparedStores,
    login,
    operation,
    release_record,
    secret,
)

FIRST, SECOND = "component-history-uid-earlier-1", "component-history-uid-earlier-2"


async def backup(versions="AB", key=KEY, **metadata):
    """Returns the Secrets of a history with one revision for each letter."""
    stores, history = PreparedStores(key=key), ()
    for number, version in enumerate(versions, 1):
        owner = component(uid="uid-earlier", status={"history": [item.model_dump() for item in history]}, **metadata)
        entry = Revision(revision=number, manifests=version)
        manifests = StoredRevision([login(version)], None, "home")
        name, digest = await stores.history.write(owner, manifests, {}, entry)
        history = add_revision(history, entry.model_copy(update={"secret": name, "digest": digest}))
    return [stores.get_secret(entry.secret) for entry in history]


async def restore(*secrets, key=KEY, limit=5, **record):
    """Returns the numbers of the restored revisions, the deleted Secrets, and the messages of the Events."""
    stores, events = PreparedStores(*secrets, key=key), []
    stores.cluster.record_event = lambda *event: events.append(event[-1])
    owner = component(spec={"rollback": {"history": limit}} if limit else {})
    history = await restore_history(owner, release_record(**{"uid": "uid-earlier"} | record), stores)
    return [entry.revision for entry in history], stores.cluster.deleted, events


async def test_the_newest_index_restores_the_history():
    assert await restore(*await backup("ABC")) == ([1, 2, 3], [], [])


async def test_the_record_has_the_order_of_use_and_the_names_from_before_an_earlier_restore():
    assert await restore(*await backup(), uid="uid-later", history={2: SECOND, 1: FIRST}) == ([2, 1], [], [])
    assert await restore(*await backup("ABC"), history={2: SECOND, 1: FIRST}) == ([2, 1, 3], [], [])


async def test_a_revision_that_was_surplus_is_no_loss():
    assert await restore(*await backup("AAB")) == ([2, 3], [FIRST], [])
    assert await restore((await backup())[1], limit=1) == ([2], [], [])


async def test_changed_manifests_are_not_restored():
    first, second = await backup()
    changed = first | {"data": first["data"] | {"manifests": second["data"]["manifests"]}}
    numbers, deleted, [event] = await restore(changed, second)
    assert (numbers, deleted, event.endswith("missing or changed: 1")) == ([2], [FIRST], True)


@pytest.mark.parametrize("written", [{"key": OTHER_KEY}, {"key": b"short"}, {"name": "other"}])
async def test_an_index_with_another_key_or_for_another_component_restores_nothing(written):
    numbers, deleted, [event] = await restore(*await backup(**written))
    assert (numbers, deleted, event.startswith("The history was not restored")) == ([], [FIRST, SECOND], True)


async def test_nothing_is_restored_without_the_key():
    numbers, _, events = await restore(*await backup(), key=None)
    assert (numbers, len(events)) == ([], 1)


async def test_a_restore_deletes_no_secret_of_another_type_or_component():
    others = secret("login", {}), secret("component-history-uid-other-1", {}, SECRET_TYPE)
    assert (await restore(*others, history={1: "login"}))[1] == []


@pytest.mark.parametrize(
    "case", [{"limit": 0}, {"operation": NO_OPERATION}, {"operation": operation("PreHooks", type="Install")}]
)
async def test_no_loss_is_reported_if_there_was_no_history(case):
    assert await restore(**case) == ([], [], [])


@pytest.mark.parametrize("last", [operation("PreHooks"), operation(type="Install")])
async def test_a_loss_is_reported_if_a_revision_has_been_ready(last):
    assert len((await restore(operation=last))[2]) == 1


async def test_a_history_that_was_turned_off_keeps_its_last_revision_for_a_rollback_in_effect():
    assert await restore(*await backup(), limit=0, history={2: SECOND, 1: FIRST}) == ([1], [SECOND], [])


async def test_a_revision_that_was_never_stored_remains_listed():
    stores, owner = PreparedStores(), component(uid="uid-earlier", status={"history": [{"revision": 1}]})
    await stores.history.write(owner, StoredRevision([], None, "home"), {}, Revision(revision=2))
    assert await restore(stores.get_secret(FIRST)) == ([1, 2], [], [])
