"""What a pass stores in the release, and what the readers of the Component's Secrets can see of it."""

import pytest

from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.component.controllers import storing
from hooks.component.controllers.desired.secret_inputs import may_store_notes
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.model.names import HOOK, MOVED
from hooks.component.stored.release import (
    OBJECTS_KEY,
    RECORD_KEY,
    SEALED_KEY,
    SIGNATURE_KEY,
    VALUES_KEY,
    read_items,
    read_part,
    read_stored_notes,
)
from hooks.component.stored.revision import SEALED_PREFIX
from tests.unit.component.engine.deletions import EARLIER, NOW, component, live, record
from tests.unit.component.engine.manifests import config_map, manifest
from tests.unit.component.engine.prepared_cluster import UNAVAILABLE
from tests.unit.component.stores.prepared_stores import (
    NO_VALUES,
    OTHER_VALUES,
    PASSWORD,
    REMOTE,
    VALUES,
    PreparedStores,
    after,
    login,
    operation,
    release_record,
    release_secret,
    status,
)


def hook_secret(**metadata):
    return login() | {"metadata": {"name": "hook", "annotations": {HOOK: "pre-install"}, **metadata}}


def lookup(kind, namespace, kubeconfig=""):
    return {"queries": [("object", "v1", kind, namespace, "a", kubeconfig)]}


@pytest.mark.parametrize(
    ("other", "render", "is_readable"),
    [
        (config_map(), {}, True),
        (manifest("Namespace", "away"), {}, True),
        (hook_secret(), {}, True),
        (config_map(namespace="away"), {}, False),
        (login(namespace="away"), {}, False),
        (config_map(), {"namespace": "away"}, False),
        (hook_secret(namespace="away"), {}, False),
        (hook_secret(), {"namespace": "away"}, False),
        (config_map(), {"owner": component(spec=REMOTE)}, False),
    ],
)
async def test_values_and_manifests_for_another_namespace_or_cluster_need_the_key(other, render, is_readable):
    stores = PreparedStores()
    stored = await stores.store(login(namespace="home"), other, **render)
    assert (await stores.load()).private == VALUES
    assert login(namespace="home") in await stores.read_manifests(stored.target)

    without_key = PreparedStores(stores.get_secret(), key=None)
    assert ((await without_key.load()).private == VALUES) == is_readable
    assert bool(await without_key.read_manifests(stored.target)) == is_readable


async def test_manifests_that_may_repeat_a_secret_of_another_namespace_need_the_key():
    stores = PreparedStores()
    stored = await stores.store(config_map(), **lookup("Secret", "away"))
    assert await stores.read_manifests(stored.target) == [config_map()]
    assert await PreparedStores(stores.get_secret(), key=None).read_manifests(stored.target) is None


async def test_the_plain_copies_are_removed_when_the_same_objects_move_to_another_cluster():
    stores = PreparedStores()
    remote = await stores.store(login())
    for _ in range(2):  # the first pass keeps the revision at which the stored status points
        remote = await stores.store(login(), owner=component(spec=REMOTE, status=status(release=remote)))
        assert VALUES_KEY not in stores.get_secret()["data"]
    assert stores.get_secret()["data"].keys() == {RECORD_KEY, OBJECTS_KEY, SIGNATURE_KEY, SEALED_KEY, remote.target}
    assert read_part(stores.get_secret(), remote.target).startswith(SEALED_PREFIX)


@pytest.mark.parametrize(
    ("other", "render", "is_stored"),
    [
        (login(), {}, True),
        (config_map(namespace="away"), lookup("ConfigMap", "away"), True),
        (login(), lookup("Secret", "home"), True),
        (login(namespace="away"), {}, False),
        (hook_secret(namespace="away"), {}, False),
        (config_map(), {"namespace": "away"}, False),
        (login(), {"owner": component(spec=REMOTE)}, False),
        (login(), lookup("Secret", "away"), False),
        (login(), lookup("Secret", ""), False),
        (login(), lookup("Secret", "home", "a kubeconfig"), False),
    ],
)
async def test_notes_are_withheld_if_they_could_repeat_a_secret_from_elsewhere(other, render, is_stored):
    desired = await PreparedStores().desired(other, **render)
    assert may_store_notes(render.get("owner", component()), desired.rendered, desired.namespace) == is_stored


@pytest.mark.parametrize(("rendered", "allowed"), [(PASSWORD, PASSWORD), (PASSWORD, ""), ("", "")])
async def test_only_the_notes_of_the_revision_are_stored_and_not_those_of_the_render(rendered, allowed):
    stores = PreparedStores()
    desired = await stores.desired(login(), notes=rendered)
    desired = desired._replace(revision=desired.revision._replace(notes=allowed))
    await ReleaseWriter(await stores.context(), desired).store(operation())
    release = await stores.load()
    assert read_stored_notes(release.secret) == allowed
    assert release.record.withholds_notes == (rendered != allowed)


@pytest.mark.parametrize("values", [VALUES, OTHER_VALUES])
async def test_an_upgrade_stores_both_copies_of_its_values(values):
    stores = PreparedStores()
    first = await stores.store(login())
    await stores.store(login(), owner=after(first), values=values, during=operation("Objects", 2))
    release = await stores.load()
    assert read_part(release.secret, VALUES_KEY) == values.pack()
    assert (await stores.releases.verify(component(), release)).private == values


@pytest.mark.parametrize(("uid", "sealed"), [("uid-app", NO_VALUES), ("uid-before-the-restore", VALUES)])
async def test_unchanged_plain_values_are_sealed_only_after_a_restore(uid, sealed):
    stores = PreparedStores(release_secret({VALUES_KEY: VALUES.pack()}, uid=uid))
    await stores.store(login())
    assert (await stores.releases.verify(component(), await stores.load())).private == sealed


async def test_the_record_has_what_a_restore_needs_to_render_the_same_manifests():
    fields = {"revision": 5, "releaseService": "Helm", "keyFingerprint": "a.b", "createdAt": format_time(EARLIER)}
    stores = PreparedStores()
    owner = component(status=fields)._replace(former_cluster="c0")
    stored = await stores.store(login(), owner=owner)
    assert (await stores.load()).record == release_record(
        release=stored,
        looks_up_secrets=False,
        revision=5,
        service="Helm",
        fingerprint="a.b",
        created=EARLIER,
        former_cluster="c0",
    )


async def test_the_record_omits_the_delete_hooks_and_the_text_of_a_failure():
    stores = PreparedStores()
    rollback = operation("Objects", storedHooks="a", deleteHooksIn=["home"], rollback={"to": 1, "failure": PASSWORD})
    await stores.store(login(), during=rollback)
    assert (await stores.load()).record.operation == operation("PreHooks", rollback={"to": 1, "failure": ""})


async def test_only_objects_that_run_once_are_listed_with_their_digest():
    stores = PreparedStores()
    job = manifest("Job", "job", "batch/v1", spec={"ttlSecondsAfterFinished": 0})
    placeholder = config_map() | {"metadata": {"name": "moved", "annotations": {MOVED: "true"}}}
    await stores.store(login(), job, config_map("purged", purge_order="0"), placeholder)
    listed = {item.name: (item.phase, bool(item.digest)) for item in read_items(stores.get_secret())}
    assert listed == {"login": ("Ready", False), "job": ("Completed", True), "purged": ("Completed", True)}


async def test_the_running_manifests_are_kept_until_an_upgrade_has_finished():
    stores = PreparedStores()
    owner = after(await stores.store(login("running")))
    for revision, password in ((2, "broken"), (2, "broken"), (3, "corrected")):
        upgrade = operation("Objects", revision)
        stored = await stores.store(login(password), owner=owner, during=upgrade)
        assert await stores.read_manifests(stored.applied) == [login("running")]
        assert await stores.read_manifests(stored.target) == [login(password)]
        assert [item.name for item in read_items(stores.get_secret())] == ["login"]
        owner = after(stored, upgrade)
    await stores.store(login("corrected"), owner=owner, during=operation("Done", 3))
    assert await stores.read_manifests(stored.applied) is None


async def test_the_values_are_stored_even_if_the_manifests_do_not_fit(monkeypatch):
    monkeypatch.setattr(storing, "MAX_SECRET_BYTES", 1)
    stores = PreparedStores()
    stored = await stores.store(login())
    assert stored.problem
    assert stores.get_secret()["data"].keys() == {RECORD_KEY, OBJECTS_KEY, SIGNATURE_KEY, VALUES_KEY, SEALED_KEY}


async def test_a_write_that_fails_temporarily_ends_the_pass():
    with pytest.raises(RequestFailed):
        await PreparedStores(failures={"create Secret": UNAVAILABLE}).store(login())


async def test_the_first_pass_after_an_operator_upgrade_stores_the_running_revision():
    stores = PreparedStores()
    owner = component(record(live("Secret", "login"), since=None, lastAppliedAt=NOW))
    stored = await stores.store(login(), owner=owner, during=operation(converted={"defersRelease": True}))
    assert await stores.read_manifests(stored.target) == [login()]


async def test_an_upgrade_records_its_own_revision_and_seed():
    stores = PreparedStores(release_secret(fingerprint="old"))
    owner = component(status={"keyFingerprint": "old"})
    await stores.store(owner=owner, during=operation("Done", 2), fingerprint="new")
    stored = (await stores.load()).record
    assert (stored.revision, stored.fingerprint) == (2, "new")


@pytest.mark.parametrize("stage", ["Objects", "Done"])
async def test_a_repeated_pass_does_not_change_a_finished_release(stage):
    stores = PreparedStores()
    stored = await stores.store(login())
    finished = stores.get_secret()
    await stores.store(login(), owner=component(status=status(release=stored, revision=2)), during=operation(stage))
    assert stores.get_secret() == finished


async def test_a_lost_release_is_written_again_completely():
    before = PreparedStores()
    stored = await before.store(login())
    stores = PreparedStores()
    assert await stores.store(login(), owner=after(stored)) == stored
    assert stores.get_secret()["data"] == before.get_secret()["data"]
    assert (before.events, len(stores.events)) == ([], 1)


@pytest.mark.parametrize("policy", ["on-object-change", "once"])
async def test_both_versions_are_stored_if_the_status_already_has_the_new_operation(policy):
    old, new = (config_map(data={"version": version}, reconcile_policy=policy) for version in "12")
    stores = PreparedStores()
    upgrade = operation("PreHooks", 2)
    owner = after(await stores.store(old), upgrade)
    stored = await stores.store(new, owner=owner, during=upgrade)
    assert await stores.read_manifests(stored.applied) == [old]
    assert await stores.read_manifests(stored.target) == [new]


@pytest.mark.parametrize(("name", "is_own"), [("login", True), ("another", False)])
async def test_the_release_records_whether_a_lookup_may_have_kept_a_password(name, is_own):
    stores = PreparedStores(release_secret(looks_up_secrets=not is_own))
    await stores.store(login(), queries=[("object", "v1", "Secret", "home", name, "")])
    assert (await stores.load()).record.looks_up_secrets is is_own


async def test_a_rollback_does_not_claim_that_its_manifests_were_rendered_without_lookups():
    stores = PreparedStores()
    await stores.store(login(), during=operation(rollback={"to": 1}))
    assert (await stores.load()).record.looks_up_secrets is None
