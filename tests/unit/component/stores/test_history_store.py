"""A rollback applies only what the operator has stored, and the history deletes only its own Secrets."""

import pytest

from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE, HistoryStore
from hooks.component.model.faults import FaultError
from hooks.component.model.status import Revision
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import component
from tests.unit.component.engine.manifests import config_map
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE
from tests.unit.component.stores.prepared_stores import PASSWORD, PreparedStores, is_redacted, login, secret

FIRST = "component-history-uid-app-1"
SECOND = "component-history-uid-app-2"


async def write_revision(stores, obj, owner=None):
    manifests = StoredRevision([obj], None, "home")
    name, digest = await stores.history.write(owner or component(), manifests, {}, Revision(revision=1))
    return Revision(revision=1, secret=name, digest=digest)


async def test_a_revision_whose_secret_was_changed_or_deleted_is_refused():
    changed = PreparedStores()
    entry = await write_revision(changed, login())
    await write_revision(changed, login("changed"))
    for stores in (changed, PreparedStores()):
        with pytest.raises(FaultError):
            await stores.history.read(component(), entry)
        assert await stores.history.read_with_values(component(), entry) is None


async def test_a_revision_in_the_status_is_not_overwritten():
    stores = PreparedStores()
    entry = await write_revision(stores, login())
    owner = component(status={"history": [entry.model_dump()]})
    await write_revision(stores, login("next"), owner)
    assert (await stores.history.read(owner, entry)).objects == [login()]
    assert stores.get_secret(SECOND)["type"] == SECRET_TYPE
    assert "ownerReferences" not in stores.get_secret(SECOND)["metadata"]  # it would be stale after a restore


async def test_a_failed_write_records_no_revision():
    with pytest.raises(RequestFailed):
        await write_revision(PreparedStores(failures={"create Secret": UNAVAILABLE}), login())


@pytest.mark.parametrize("obj", [login(), config_map(data={"url": f"db://app:{PASSWORD}@db"})])
async def test_a_rollback_redacts_the_passwords_of_its_revision(obj):
    stores = PreparedStores()
    writer = component()
    writer.redactor.learn_texts([PASSWORD])
    entry = await write_revision(stores, obj, writer)
    reader = component()
    await stores.history.read(reader, entry)
    assert is_redacted(reader)


async def test_clearing_the_history_keeps_a_users_secret_even_if_the_status_names_it():
    stores = PreparedStores(secret("login", {}), secret(FIRST, {}, SECRET_TYPE), secret(SECOND, {}, SECRET_TYPE))
    history = [{"revision": 1, "secret": "login"}, {"revision": 2, "secret": FIRST}]
    await stores.history.clear(component(status={"history": history}))
    assert stores.cluster.deleted == [FIRST, SECOND]


async def test_clearing_the_history_deletes_the_secrets_from_before_a_restore():
    earlier = "component-history-uid-earlier-3"
    stores = PreparedStores(secret(earlier, {}, SECRET_TYPE))
    await stores.history.clear(component(status={"history": [{"revision": 1, "secret": earlier}]}))
    assert stores.cluster.deleted == [earlier]


async def test_a_revision_is_stored_without_an_index_if_the_key_is_damaged_or_refused():
    refused = PreparedStores()
    refused.history = HistoryStore(refused.cluster, PreparedStores(failures={"get Secret": FORBIDDEN}).releases.key)
    for stores in (PreparedStores(key=b"short"), refused):
        await write_revision(stores, login())
        assert set(stores.get_secret(FIRST)["data"]) == {"manifests", "value-digests"}
