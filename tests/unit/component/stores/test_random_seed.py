"""A Component keeps its seed through a restore or a rename, and cannot get the seed of another Component."""

import pytest

from hooks.component.controllers.desired.random_seed import NEW_KEY, RandomSeed
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.stores.releases import Release
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.names import CONFIRM
from hooks.component.render.fault import BadInput
from tests.unit.component.engine.deletions import component
from tests.unit.component.stores.prepared_stores import KEY, OTHER_KEY, VALUES, PreparedStores

# Literal values for home/app and `KEY`: another derivation would change the passwords of existing Components.
SEED = bytes.fromhex("a49d6e0dc229cbb7be4670569b41e13af33346b3ba6f2dc830a7e5e60953f297")
FINGERPRINT = "uid-app.c0c0d28b708273122dd7b6a81c9f7243"
INSTALLED = {"keyFingerprint": FINGERPRINT}
FROM_BACKUP = {CONFIRM: f"restored:{FINGERPRINT}"}


def seed_of(owner, key=KEY, predecessor=None, has_stored_seeds=False):
    release = Release(private=VALUES) if has_stored_seeds else Release()
    return RandomSeed(PassContext(owner, release, None, PreparedStores(key=key)), predecessor)


@pytest.mark.parametrize(
    "owner",
    [component(), component(uid="uid-new", status=INSTALLED), component(uid="uid-new", annotations=FROM_BACKUP)],
)
async def test_a_component_gets_the_same_seed_after_a_restore(owner):
    seed = seed_of(owner)
    assert await seed.read() == SEED
    assert seed.fingerprint == FINGERPRINT
    assert not seed.is_replaced_by_backup


async def test_the_seed_of_a_backup_replaces_a_seed_that_was_used_before_the_annotation():
    first = seed_of(component(uid="uid-new"))
    assert await first.read() != SEED
    assert not first.is_replaced_by_backup
    second = seed_of(component(uid="uid-new", status={"keyFingerprint": first.fingerprint}, annotations=FROM_BACKUP))
    assert await second.read() == SEED
    assert second.is_replaced_by_backup


@pytest.mark.parametrize("identity", [{"name": "other"}, {"namespace": "away"}])
@pytest.mark.parametrize("copied", [{"status": INSTALLED}, {"annotations": FROM_BACKUP}])
async def test_a_copied_fingerprint_does_not_give_the_seed_to_another_component(identity, copied):
    other = component(uid="uid-other", **identity, **copied)
    with pytest.raises(BadInput):
        await seed_of(other).read()
    assert await seed_of(other, has_stored_seeds=True).read() != SEED


@pytest.mark.parametrize(("key", "current"), [(None, INSTALLED), (OTHER_KEY, INSTALLED), (KEY[:-1], {})])
async def test_a_lost_or_damaged_key_stops_the_render_and_is_not_replaced(key, current):
    stores = PreparedStores(key=key)
    with pytest.raises(BadInput):
        await RandomSeed(await stores.context(component(status=current))).read()
    assert await stores.releases.key.read() == key


@pytest.mark.parametrize("key", [None, OTHER_KEY])
async def test_a_new_key_needs_the_confirmation_for_the_current_fingerprint(key):
    confirmed = {CONFIRM: Confirmation(NEW_KEY, FINGERPRINT).token}
    seed = seed_of(component(status=INSTALLED, annotations=confirmed), key)
    assert await seed.read() != SEED
    with pytest.raises(BadInput):
        await seed_of(component(status={"keyFingerprint": seed.fingerprint}, annotations=confirmed)).read()


@pytest.mark.parametrize("key", [None, OTHER_KEY])
async def test_stored_seeds_work_with_any_key_and_keep_the_fingerprint_of_the_lost_key(key):
    seed = seed_of(component(status=INSTALLED), key, has_stored_seeds=True)
    await seed.read()
    assert seed.fingerprint == FINGERPRINT


@pytest.mark.parametrize(
    ("predecessor", "is_inherited"),
    [(component(status=INSTALLED), True), (component(name="other", status=INSTALLED), False), (component(), False)],
)
async def test_a_renamed_component_inherits_only_the_predecessors_own_seed(predecessor, is_inherited):
    def renamed(fingerprint):
        return component(name="new", uid="uid-new", status={"keyFingerprint": fingerprint})

    before = seed_of(renamed(None))
    await before.read()
    during = seed_of(renamed(before.fingerprint), predecessor=predecessor)
    assert (await during.read() == SEED) == is_inherited
    afterwards = seed_of(renamed(during.fingerprint))
    assert (await afterwards.read() == SEED) == is_inherited
