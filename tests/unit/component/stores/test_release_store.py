"""Which parts of a release's Secret the operator trusts, and which Secrets it may overwrite or delete."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.conversion.hooks_secret import HOOKS_SECRET_TYPE
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.stored.own_writes import OwnWrite, OwnWrites
from hooks.component.stored.release import (
    NOTES_KEY,
    RECORD_KEY,
    SEALED_KEY,
    SIGNATURE_KEY,
    VALUES_KEY,
    digest_of,
    pack_json,
    read_part,
    release_secret_name,
)
from hooks.component.stored.sealing import seal, unseal
from tests.unit.component.engine.deletions import component, live
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE
from tests.unit.component.stores.prepared_stores import (
    KEY,
    NO_VALUES,
    OTHER_KEY,
    OTHER_VALUES,
    RELEASE_NAME,
    VALUES,
    PreparedStores,
    begun,
    is_redacted,
    login,
    operation,
    release_record,
    release_secret,
    secret,
    status,
)

SEALED = {SEALED_KEY: seal(KEY, "home/app", VALUES.pack())}
PLAIN = {VALUES_KEY: VALUES.pack()}
HOOKS = pack_json([login()])
WITH_HOOKS = status(operation=operation(storedHooks=digest_of(HOOKS)))
"""The status of an earlier release, which has stored the Helm hooks separately."""

# Sealing


def test_the_format_of_sealed_data_never_changes():
    sealed = bytes.fromhex("e4bf2768074bac5e49b77eb008b17754d722551d")
    assert seal(KEY, "home/app", b"seed") == sealed
    assert unseal(KEY, "home/app", sealed) == b"seed"


@pytest.mark.parametrize("sealed", [b"", b"plain", SEALED[SEALED_KEY][:-1], SEALED[SEALED_KEY] + b"x"], ids=len)
def test_changed_data_cannot_be_unsealed(sealed):
    assert unseal(KEY, "home/app", sealed) is None


@pytest.mark.parametrize(
    ("reader", "key", "values"),
    [
        (component(), KEY, VALUES),
        (component(uid="uid-restored"), KEY, VALUES),
        (component(namespace="away"), KEY, NO_VALUES),
        (component(name="other"), KEY, NO_VALUES),
        (component(), OTHER_KEY, NO_VALUES),
        (component(), None, NO_VALUES),
    ],
)
async def test_sealed_values_need_the_same_namespace_name_and_key(reader, key, values):
    sealed = await PreparedStores().releases.seal(component(), VALUES.pack())
    copied = Release(release_secret({SEALED_KEY: sealed}), private=OTHER_VALUES, is_verified=False)
    verified = await PreparedStores(key=key).releases.verify(reader, copied)
    assert verified.private == values
    assert verified.is_verified


@pytest.mark.parametrize("key", [b"", KEY[:-1]])
async def test_nothing_is_sealed_with_a_short_key(key):
    with pytest.raises(RequestFailed) as raised:
        await PreparedStores(key=key).releases.seal(component(), b"seed")
    assert raised.value.failure.permanent


async def test_the_first_seal_creates_an_immutable_key():
    stores = PreparedStores(key=None)
    sealed = await stores.releases.seal(component(), b"seed")
    [created] = stores.cluster.objects.values()
    assert created["immutable"]
    assert unseal(read_part(created, "key"), "home/app", sealed) == b"seed"


async def test_a_replica_uses_the_key_that_another_has_created_first():
    assert await PreparedStores().releases.key.create() == KEY


async def test_a_key_that_could_not_be_stored_is_not_used():
    stores = PreparedStores(key=None, failures={"create Secret": UNAVAILABLE})
    with pytest.raises(RequestFailed):
        await stores.releases.key.create()


# Reading


@pytest.mark.parametrize(
    ("parts", "values", "is_verified"),
    [
        (SEALED, VALUES, True),
        (PLAIN, VALUES, False),
        (SEALED | {VALUES_KEY: OTHER_VALUES.pack()}, OTHER_VALUES, False),
        (SEALED | {VALUES_KEY: b"damaged"}, VALUES, True),
        ({}, NO_VALUES, True),
    ],
)
async def test_plain_values_never_count_as_verified(parts, values, is_verified):
    release = await PreparedStores(release_secret(parts)).load()
    assert (release.private, release.is_verified) == (values, is_verified)


@pytest.mark.parametrize(
    ("obj", "has_content", "is_trusted"),
    [
        (live("Secret"), True, True),
        (live("ConfigMap"), False, True),
        (live("ConfigMap"), True, False),
        (live("Secret") | {"apiVersion": "x.io/v1"}, True, False),
        (live("Secret", namespace="away"), True, False),
        (live("Secret", namespace="away"), False, False),
    ],
)
async def test_the_plain_copy_supplies_the_content_only_of_secrets_in_its_namespace(obj, has_content, is_trusted):
    write = OwnWrite(obj if has_content else None, {})
    values = VALUES._replace(own_writes=OwnWrites(1, {Key.of(obj): write}))
    parts = {VALUES_KEY: values.pack()}
    unsealed = await PreparedStores(release_secret(parts)).load()
    assert bool(unsealed.private.own_writes.by_key) == is_trusted
    assert unsealed.private.calls == VALUES.calls
    assert not unsealed.is_verified

    parts[SEALED_KEY] = seal(KEY, "home/app", values.pack())
    sealed = await PreparedStores(release_secret(parts)).load()
    assert sealed.private == values


@pytest.mark.parametrize("failures", [{1: UNAVAILABLE}, {2: UNAVAILABLE}, {2: FORBIDDEN}])
async def test_a_failed_read_of_the_release_or_the_key_does_not_count_as_missing_values(failures):
    with pytest.raises(RequestFailed):
        await PreparedStores(release_secret(SEALED), failures=failures).load()


@pytest.mark.parametrize(
    ("stored", "current", "is_used"),
    [
        ({}, {}, True),
        ({}, status(operation=operation()), True),
        ({}, status(operation=operation("Objects", 2)), True),
        ({}, status(operation=operation("Done", 2)), False),
        ({}, status(operation=operation("Done", 2), release={"target": "digest"}), False),
        ({}, status(operation=operation("Done", 2), release={"problem": "it cannot be written"}), True),
        ({"fingerprint": "a"}, {"keyFingerprint": "b"}, True),
        ({"uid": "earlier"}, {"keyFingerprint": "b"}, True),
        ({"uid": "earlier", "fingerprint": "a"}, {}, True),
        ({"uid": "earlier", "fingerprint": "a"}, {"keyFingerprint": "a"}, True),
        ({"uid": "earlier", "fingerprint": "a"}, {"keyFingerprint": "b"}, False),
    ],
)
async def test_stored_values_are_used_unless_an_older_operator_may_have_replaced_them(stored, current, is_used):
    release = await PreparedStores(release_secret(PLAIN, **stored)).load(component(status=current))
    assert (release.private == VALUES) == is_used
    assert bool(release.secret["data"]) == is_used


async def test_hooks_and_manifests_that_do_not_match_their_digest_are_ignored():
    stores = PreparedStores(release_secret({digest_of(HOOKS): pack_json([login("changed")])}))
    assert await stores.read_hooks(component(status=WITH_HOOKS)) is None
    assert await stores.read_manifests(digest_of(HOOKS)) is None


@pytest.mark.parametrize(
    "stored",
    [
        release_secret({digest_of(HOOKS): HOOKS}),
        release_secret({f"sealed-{digest_of(HOOKS)}": seal(KEY, "home/app", HOOKS)}),
        secret("component-hooks-uid-app", {digest_of(HOOKS): HOOKS}, HOOKS_SECRET_TYPE),
    ],
)
async def test_the_passwords_in_stored_hooks_are_redacted(stored):
    stores = PreparedStores(stored)
    owner = component(status=WITH_HOOKS)
    assert (await stores.releases.read_hooks(owner, await stores.load())).objects == [login()]
    assert is_redacted(owner)


def test_components_with_long_names_do_not_share_a_release():
    names = {release_secret_name("a" * 252 + last) for last in "bc"}
    assert [len(name) for name in names] == [253, 253]


# Writing and deleting


async def test_a_users_secret_with_the_name_of_the_release_is_neither_read_nor_overwritten():
    users_secret = release_secret(PLAIN) | {"type": "Opaque"}
    stores = PreparedStores(users_secret)
    assert (await stores.load()).private == NO_VALUES
    assert (await stores.store(login())).problem
    assert stores.get_secret() == users_secret


@pytest.mark.parametrize("name", [RELEASE_NAME, "component-hooks-uid-app"])
async def test_a_users_secret_with_the_name_of_a_store_is_not_deleted(name):
    stores = PreparedStores(secret(name, {}))
    await stores.releases.delete(component(status=WITH_HOOKS), stores.get_secret(), keeps_values=False)
    assert stores.cluster.deleted == []


@pytest.mark.parametrize("existing", [[], [release_secret()]])
async def test_only_the_first_of_two_replicas_can_store_its_values(existing):
    stores = PreparedStores(*existing)
    release = await stores.load()
    await stores.releases.write(component(), release, {VALUES_KEY: b"first"})
    with pytest.raises(RequestFailed) as raised:
        await stores.releases.write(component(), release, {VALUES_KEY: b"second"})
    assert not raised.value.failure.permanent
    assert read_part(stores.get_secret(), VALUES_KEY) == b"first"


@pytest.mark.parametrize("parts", [PLAIN, SEALED, PLAIN | SEALED])
async def test_a_deletion_that_keeps_the_values_removes_everything_else(parts):
    pointers = {"release": {"target": "digest"}, "revisions": [{"revision": 1}], "begun": begun(operation())}
    stores = PreparedStores(release_secret(parts | {NOTES_KEY: b"notes", SIGNATURE_KEY: b"signature"}, **pointers))
    await stores.releases.delete(component(), stores.get_secret(), keeps_values=True)
    release = await stores.load(component(uid="uid-next"))
    assert release.private == VALUES
    assert release.record == release_record(operation=NO_OPERATION)
    assert release.secret["data"].keys() == {RECORD_KEY, *parts}


@pytest.mark.parametrize(("parts", "keeps_values"), [(PLAIN, False), ({}, True)])
async def test_a_release_without_values_to_keep_is_deleted(parts, keeps_values):
    stores = PreparedStores(release_secret(parts))
    await stores.releases.delete(component(), stores.get_secret(), keeps_values=keeps_values)
    assert stores.cluster.deleted == [RELEASE_NAME]
