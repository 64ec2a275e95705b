"""A render keeps the passwords that exist, or asks before it changes them."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.component.controllers.desired.existing_values import read_existing_values
from hooks.component.controllers.desired.random_seed import NEW_KEY
from hooks.component.controllers.desired.state import render_desired
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.faults import Fault
from hooks.component.model.names import DROPPED, HOOK
from hooks.component.model.owners import owner_id
from hooks.component.model.status import OperationType
from hooks.component.names import KEY_SECRET
from hooks.component.render.pool import SlowRenderError
from hooks.component.stored.release import RECORD_KEY, VALUES_KEY, PrivateState, read_record
from tests.support.component.password_charts import HASHED, keys, looked_up
from tests.unit.component.desired.installation import EXISTING, Installation, encode, existing_secret, password_of
from tests.unit.component.engine.deletions import EARLIER, NOW, OTHER, OURS, record
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE
from tests.unit.component.stores.prepared_stores import RELEASE_NAME, secret

GENERATED = keys("word")
LONGER = keys("word", value="randAlpha 20")
LONGEST = keys("word", value="randAlpha 30")
SUPPLIED = keys("word", value=f'"{EXISTING}"')
LOOKED_UP = looked_up("word").replace('"default"', '"home"')
UNWRITTEN = {"since": None, "phase": "ScheduledForApplication"}


def as_hook(template, events="pre-install,pre-upgrade"):
    hook = template.replace("{name: db}", f'{{name: db, annotations: {{{HOOK}: "{events}"}}}}')
    return hook + keys("text", value="1", name="other")


def as_config_map(template):
    return template.replace("Secret", "ConfigMap").replace("stringData", "data")


def written_by(manager, time):
    return {"creationTimestamp": format_time(NOW), "managedFields": [{"manager": manager, "time": format_time(time)}]}


async def installed(template=GENERATED, **spec):
    """Returns the installation and its password."""
    app = Installation(**spec)
    return app, password_of(await app.apply(template))


# Objects that the Component has not written


@pytest.mark.parametrize(
    ("owner", "is_recorded", "is_kept"),
    [
        (None, False, True),
        (OURS, False, True),
        (owner_id("former-cluster", "home", "app"), False, True),
        (OTHER, False, False),
        (OTHER, True, True),
    ],
)
async def test_an_existing_password_is_kept_but_not_copied_from_another_owner(owner, is_recorded, is_kept):
    existing = existing_secret(owner=owner)
    app = Installation(existing)
    if is_recorded:
        app.records = [record(existing, **UNWRITTEN)]
    assert (password_of(await app.render(GENERATED)) == EXISTING) == is_kept


@pytest.mark.parametrize("is_recorded", [True, False])
async def test_a_stored_seed_does_not_overwrite_an_object_that_is_still_to_be_adopted(is_recorded):
    app, _ = await installed()
    app.edit_password(EXISTING)
    waiting = record(existing_secret(), digest=app.records[0].digest, **UNWRITTEN)
    app.records = [waiting] if is_recorded else []
    assert password_of(await app.render(GENERATED)) == EXISTING


@pytest.mark.parametrize(
    ("template", "metadata", "is_kept"),
    [
        (as_hook(GENERATED), written_by("helm", NOW), False),
        (as_hook(GENERATED), written_by("helm", EARLIER), True),
        (as_hook(GENERATED), written_by("kubectl", NOW), True),
        (GENERATED, written_by("helm", NOW), True),
    ],
    ids=["leftover", "restored", "created-by-hand", "no-hook"],
)
async def test_an_installation_replaces_only_the_password_of_a_leftover_hook(template, metadata, is_kept):
    app = Installation(existing_secret(**metadata))
    assert (password_of(await app.render(template)) == EXISTING) == is_kept


@pytest.mark.parametrize(("event", "asks"), [("pre-upgrade", True), ("pre-install", False)])
async def test_an_upgrade_asks_about_the_password_of_a_hook_that_runs(event, asks):
    app = Installation(existing_secret(**written_by("helm", NOW)))
    await app.apply(keys("text", value="1", name="other"))
    assert await app.asks_about(as_hook(LONGER, event)) == asks


async def test_a_password_is_kept_although_another_one_must_be_replaced():
    app = Installation(existing_secret() | {"data": encode(word=EXISTING, other="short")})
    template = keys("word", "other")
    await app.confirm(template)
    assert password_of(await app.render(template)) == EXISTING


@pytest.mark.parametrize("failure", [UNAVAILABLE, FORBIDDEN])
async def test_an_unreadable_object_does_not_count_as_missing(failure):
    app, _ = await installed()
    app.cluster.failures["get ConfigMap"] = failure
    config_map = as_config_map(keys("token", name="new"))
    with pytest.raises(RequestFailed):
        await app.render(GENERATED + config_map)


async def test_an_existing_password_is_read_from_the_namespace_of_its_manifest():
    app = Installation(existing_secret(namespace="away"), existing_secret("Unrelated"))
    template = GENERATED.replace("{name: db}", "{name: db, namespace: away}")
    assert password_of(await app.render(template)) == EXISTING


async def test_a_caller_that_cannot_ask_gets_a_fault():
    app = Installation(existing_secret("short"))
    assert isinstance(await app.render(GENERATED, render_desired), Fault)


# Confirmations and waivers


async def test_a_confirmation_allows_only_the_manifest_for_which_it_was_given():
    app, _ = await installed()
    await app.confirm(LONGER)
    assert not await app.asks_about(LONGER)
    assert await app.asks_about(LONGEST)


async def test_a_confirmation_allows_only_the_object_and_the_keys_for_which_it_was_given():
    app = Installation(existing_secret("short"))
    template = keys("word", "other")
    await app.confirm(template)
    assert not await app.asks_about(template)
    app.get_secret("db").update(existing_secret("short", uid="uid-restored"))
    assert await app.asks_about(template)
    app.get_secret("db").update(existing_secret(), data=encode(other="short"))
    assert await app.asks_about(template)


async def test_a_value_of_helm_that_no_longer_exists_is_replaced_only_after_a_confirmation():
    app, _ = await installed()
    render = app.steps.render

    async def render_with_loss(*arguments):
        result = await render(*arguments)
        return result._replace(generated=result.generated._replace(lost_by_helm=tuple(lost)))

    lost = ["word in Secret home/db"]
    app.steps.render = render_with_loss
    await app.confirm(GENERATED)
    assert not await app.asks_about(GENERATED)
    lost.append("other in Secret home/db")
    assert await app.asks_about(GENERATED)


@pytest.mark.parametrize(("has_fingerprint", "asks"), [(False, False), (True, True)])
async def test_the_unstable_values_of_saps_operator_are_replaced_only_once(has_fingerprint, asks):
    app, _ = await installed()
    app.delete_secret(RELEASE_NAME)
    app.status["releaseService"] = "sap"
    if not has_fingerprint:
        del app.status["keyFingerprint"]
    assert await app.asks_about(LONGER) == asks


async def test_a_confirmed_new_key_replaces_the_values_without_a_second_question():
    template = keys("word", value=HASHED)
    app, password = await installed(template)
    app.delete_secret(RELEASE_NAME)
    app.delete_secret(KEY_SECRET, "operator")
    assert isinstance(await app.render(template), Fault)
    app.annotate(Confirmation(NEW_KEY, app.status["keyFingerprint"]).token)
    assert password_of(await app.render(template)) != password


@pytest.mark.parametrize(
    ("version", "asks"), [(("uid-db", ""), False), (("uid-old", ""), True), (("uid-db", "old"), True)]
)
async def test_the_confirmation_of_an_older_release_allows_only_one_version_of_the_object(version, asks):
    app = Installation(existing_secret("short"))
    app.annotate(Confirmation(NEW_KEY, [version]).token)
    assert await app.asks_about(GENERATED) == asks


# Upgrades


@pytest.mark.parametrize(("first", "is_kept"), [(SUPPLIED, False), (LOOKED_UP, True)], ids=["supplied", "looked-up"])
async def test_a_generated_value_replaces_a_supplied_one_but_not_one_that_a_lookup_has_kept(first, is_kept):
    app = Installation(existing_secret())
    await app.apply(first)
    app.delete_secret("db")
    assert (password_of(await app.render(GENERATED)) == EXISTING) == is_kept


async def test_a_release_that_does_not_record_its_lookups_may_have_kept_a_password():
    app = Installation(existing_secret())
    await app.apply(LOOKED_UP)
    stored = app.get_secret(RELEASE_NAME)
    older = read_record(stored).model_copy(update={"looks_up_secrets": None})
    stored["data"] |= encode(**{RECORD_KEY: older.pack().decode()})
    assert password_of(await app.render(GENERATED)) == EXISTING


async def test_without_the_release_an_existing_value_does_not_count_as_supplied():
    app, _ = await installed(as_config_map(SUPPLIED))
    app.delete_secret(RELEASE_NAME)
    assert password_of(await app.render(as_config_map(GENERATED))) == EXISTING


async def test_a_component_that_has_generated_values_asks_before_it_replaces_a_value_of_unknown_origin():
    other = keys("token", name="other")
    app, _ = await installed(SUPPLIED + other)
    assert await app.asks_about(GENERATED + other)


async def test_an_edit_of_an_applied_password_is_drift_even_without_the_release():
    app, password = await installed()
    app.delete_secret(RELEASE_NAME)
    app.edit_password(EXISTING)
    assert password_of(await app.render(GENERATED)) == password


async def test_a_secret_that_was_lost_with_the_release_is_created_again_only_if_it_is_the_same():
    app, password = await installed()
    app.delete_secret(RELEASE_NAME)
    app.delete_secret("db")
    assert password_of(await app.render(GENERATED)) == password
    assert await app.asks_about(keys("other", "word"))


async def test_the_stored_seeds_keep_a_password_after_the_loss_of_the_key():
    app, password = await installed()
    app.delete_secret(KEY_SECRET, "operator")
    assert password_of(await app.render(keys("other", "word"))) == password


async def test_an_empty_render_does_not_prune_the_passwords():
    app, _ = await installed()
    assert isinstance(await app.render(""), Fault)


async def test_a_slow_render_ends_the_pass_and_names_its_own_templates_as_the_cause():
    async def render_too_slowly(*_):
        raise SlowRenderError

    app = Installation()
    app.steps.render = render_too_slowly
    with pytest.raises(RequestFailed) as raised:
        await app.render(GENERATED)
    assert "this Component's templates" in raised.value.failure.text
    assert not raised.value.failure.permanent


async def test_the_check_gets_the_stored_values_of_an_object_that_the_render_drops():
    app, password = await installed()
    desired = await app.render(keys("token", value='genPrivateKey "ecdsa"', name="other"))
    existing = await read_existing_values(await app.context(app.component), desired)
    stored = {holder.name: holder.stored for holder in existing.holders(desired)}
    assert stored["Secret", "", "db"]["/data/word"] == password


async def test_a_plan_without_the_key_asks_about_stored_values():
    app, _ = await installed()
    app.has_random_key = lambda: False
    assert await app.asks_about(LONGER)


# Renames, backups and edited releases


def rename(app):
    """Marks the Component as dropped, and continues with a new Component."""
    app.metadata["labels"] = {DROPPED: "true"}
    dropped = app.component.raw
    app.cluster.objects[Key.of(dropped)] = dropped
    app.metadata = {"name": "renamed", "uid": "uid-renamed"}
    app.records = []
    app.status = {}


async def edit_plain_values(app):
    """Chooses the password in the release, as anybody can who may write the Secrets of the Component's Namespace."""
    release = await app.load()
    calls = {position: call._replace(value=EXISTING) for position, call in release.private.calls.items()}
    edited = secret(RELEASE_NAME, {VALUES_KEY: PrivateState(calls).pack()})
    app.get_secret()["data"] |= edited["data"]


@pytest.mark.parametrize("is_renamed", [False, True])
async def test_an_edited_release_cannot_choose_a_password_in_another_namespace(is_renamed):
    app, password = await installed(namespace="away")
    await edit_plain_values(app)
    if is_renamed:
        rename(app)
    assert password_of(await app.render(GENERATED)) == password


@pytest.mark.parametrize("has_release", [True, False])
async def test_a_renamed_component_upgrades_with_the_passwords_of_its_predecessor(has_release):
    template = keys("word", value=HASHED)
    app, password = await installed(template)
    if not has_release:
        app.delete_secret(RELEASE_NAME)
    rename(app)
    first = await app.render(template)
    assert password_of(first) == password
    assert first.operation.type is OperationType.UPGRADE
    app.records = [record(existing_secret(), **UNWRITTEN)]
    assert password_of(await app.render(template)) == password


async def test_a_component_that_has_applied_its_own_passwords_does_not_inherit_others():
    old, _ = await installed()
    rename(old)
    app = Installation()
    app.metadata = old.metadata
    password = password_of(await app.apply(GENERATED))
    app.cluster.objects = old.cluster.objects | app.cluster.objects
    app.delete_secret("component-release-renamed")
    assert password_of(await app.render(GENERATED)) == password


async def test_the_fingerprint_of_a_backup_brings_its_passwords_back():
    original, password = await installed()
    app = Installation()
    app.metadata["uid"] = "uid-restored"
    assert password_of(await app.apply(GENERATED)) != password
    app.annotate(f"restored:{original.status['keyFingerprint']}")
    assert password_of(await app.render(GENERATED)) == password


async def test_a_renamed_folder_keeps_a_password_whose_call_has_moved():
    app, password = await installed({"db.yaml": GENERATED})
    rename(app)
    assert password_of(await app.render({"db.yaml": keys("other", "word")})) == password


async def test_the_fingerprint_of_a_backup_does_not_replace_a_password_that_was_kept():
    original, _ = await installed()
    app = Installation(existing_secret())
    app.metadata["uid"] = "uid-restored"
    await app.apply(GENERATED)
    app.annotate(f"restored:{original.status['keyFingerprint']}")
    assert password_of(await app.render(GENERATED)) == EXISTING


async def test_a_renamed_chart_without_generated_values_is_not_installed_again():
    app, _ = await installed(SUPPLIED)
    rename(app)
    assert (await app.render(SUPPLIED)).operation.type is OperationType.UPGRADE


async def test_values_that_cannot_be_verified_do_not_make_up_for_a_lost_key():
    app, _ = await installed(namespace="away")
    await edit_plain_values(app)
    app.delete_secret(KEY_SECRET, "operator")
    assert isinstance(await app.render(GENERATED), Fault)


# Lookups


async def test_a_lookup_keeps_a_password_that_was_changed_by_hand():
    app, password = await installed(LOOKED_UP)
    assert password_of(await app.render(LOOKED_UP)) == password
    app.edit_password(EXISTING)
    assert password_of(await app.apply(LOOKED_UP)) == EXISTING
    app.delete_secret("db")
    assert password_of(await app.render(LOOKED_UP)) == EXISTING


@pytest.mark.parametrize("fallback", ['"bmV3"', 'fail "no password"'])
async def test_a_copied_password_is_kept_when_its_original_is_deleted(fallback):
    lookups = '{{ $found := or (lookup "v1" "Secret" "home" "db") (lookup "v1" "Secret" "home" "legacy") }}\n'
    template = lookups + keys("word", value=f'or (dig "data" "word" "" $found) ({fallback}) | b64dec')
    app = Installation(secret("legacy", {"word": EXISTING.encode()}))
    await app.apply(template)
    app.delete_secret("legacy")
    assert password_of(await app.render(template)) == EXISTING
    app.delete_secret("db")
    assert password_of(await app.render(template)) == EXISTING


async def test_a_chart_that_rotates_a_value_does_so_once_in_each_operation():
    template = keys("word", value='print (dig "data" "word" "" (lookup "v1" "Secret" "home" "db") | b64dec) "x"')
    upgraded = template + "type: Opaque\n"
    app = Installation()
    applied = [password_of(await app.apply(version)) for version in (template, template, upgraded, upgraded)]
    assert applied == ["x", "x", "xx", "xx"]


async def test_a_chart_can_copy_its_new_password_into_another_object():
    lookup = 'dig "data" "word" "" (lookup "v1" "Secret" "home" "first") | b64dec'
    template = keys("word", value=f'"{EXISTING}"', name="first") + keys("word", value=lookup)
    app, _ = await installed(template)
    assert password_of(await app.render(template)) == EXISTING


async def test_a_chart_that_stops_looking_a_password_up_does_not_return_to_the_generated_one():
    value = 'dig "data" "word" "" (lookup "v1" "Secret" "home" "db") | b64dec | default (randAlpha 9)'
    template = keys("word", value=value)
    app, _ = await installed(template)
    app.edit_password(EXISTING)
    await app.apply(template)
    assert await app.asks_about(template.replace('"db"', '"no"'))


async def test_a_chart_asks_if_it_could_keep_a_copied_password_only_by_changing_another_value():
    lookups = '{{ $own := lookup "v1" "Secret" "home" "db" }}{{ $old := lookup "v1" "Secret" "home" "legacy" }}\n'
    copied = keys("word", value='dig "data" "word" "bmV3" (or $own $old) | b64dec')
    template = lookups + copied + "  first: {{ empty $own | quote }}\n"
    app = Installation(secret("legacy", {"word": EXISTING.encode()}))
    await app.apply(template)
    app.delete_secret("legacy")
    assert await app.asks_about(template)
