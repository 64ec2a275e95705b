"""A rollback applies only what the operator has stored, and the history deletes only its own Secrets."""

import pytest

from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.stores.releases import Release
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE, next_secret_name
from hooks.component.model.faults import FaultError
from hooks.component.model.status import Revision
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import component
from tests.unit.component.engine.manifests import config_map
from tests.unit.component.engine.prepared_cluster import UNAVAILABLE
from tests.unit.component.stores.prepared_stores import OTHER_KEY, PASSWORD, PreparedStores, is_redacted, login, secret

FIRST = "component-history-uid-app-1"
SECOND = "component-history-uid-app-2"


async def write_revision(stores, obj, owner=None, is_sealed=False):
    owner = owner or component()
    name = next_secret_name(owner)
    digest = await stores.revisions.write(owner, name, StoredRevision([obj], None, "home"), is_sealed=is_sealed)
    return Revision(revision=1, secret=name, digest=digest)


async def test_a_revision_whose_secret_was_changed_or_deleted_is_refused():
    changed = PreparedStores()
    entry = await write_revision(changed, login())
    await write_revision(changed, login("changed"))
    for stores in (changed, PreparedStores()):
        for read in (stores.releases.read, stores.releases.check):
            with pytest.raises(FaultError, match="missing or changed"):
                await read(component(), Release(), entry)
        assert await stores.releases.find(component(), Release(), entry) is None


async def test_a_sealed_revision_needs_the_same_name_and_key():
    stores = PreparedStores()
    entry = await write_revision(stores, login(), is_sealed=True)
    assert (await stores.releases.read(component(), Release(), entry)).objects == [login()]
    other_key = PreparedStores(stores.get_secret(FIRST), key=OTHER_KEY)
    for reader, owner in ((stores, component(name="other")), (other_key, component())):
        with pytest.raises(FaultError, match="is encrypted"):
            await reader.releases.read(owner, Release(), entry)


async def test_a_users_secret_with_the_name_of_a_revision_is_not_overwritten():
    stores = PreparedStores(secret(FIRST, {}))
    with pytest.raises(FaultError, match="another type"):
        await write_revision(stores, login())
    assert stores.get_secret(FIRST) == secret(FIRST, {})


async def test_a_revision_in_the_status_is_not_overwritten():
    stores = PreparedStores()
    entry = await write_revision(stores, login())
    owner = component(status={"history": [entry.model_dump()]})
    await write_revision(stores, login("next"), owner)
    assert (await stores.releases.read(owner, Release(), entry)).objects == [login()]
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
    await stores.releases.read(reader, Release(), entry)
    assert is_redacted(reader)


async def test_clearing_the_history_keeps_a_users_secret_even_if_the_status_names_it():
    stores = PreparedStores(secret("login", {}), secret(FIRST, {}, SECRET_TYPE), secret(SECOND, {}, SECRET_TYPE))
    history = [{"revision": 1, "secret": "login"}, {"revision": 2, "secret": FIRST}]
    await stores.revisions.clear_history(component(status={"history": history}))
    assert stores.cluster.deleted == [FIRST, SECOND]


async def test_clearing_the_history_deletes_the_secrets_from_before_a_restore():
    earlier = "component-history-uid-earlier-3"
    stores = PreparedStores(secret(earlier, {}, SECRET_TYPE))
    await stores.revisions.clear_history(component(status={"history": [{"revision": 1, "secret": earlier}]}))
    assert stores.cluster.deleted == [earlier]


@pytest.mark.parametrize("key", [b"short", None])
async def test_a_plain_revision_is_stored_without_a_usable_key(key):
    stores = PreparedStores(key=key)
    await write_revision(stores, login())
    assert set(stores.get_secret(FIRST)["data"]) == {"manifests"}
