"""Generated passwords, which derive from the operator's random key, change only if the user confirms it."""

from __future__ import annotations

from base64 import b64encode

import pytest

from hooks.component.model.names import CONFIRM  # the annotation with which a user confirms a step
from hooks.component.names import KEY_SECRET, NAMESPACE  # the Secret with the random key, and its Namespace
from tests.support.component.app import AppUser, confirm_as_advised  # sets CONFIRM as a message advises
from tests.support.component.cluster import KUBE
from tests.support.component.faults import refuse
from tests.support.component.plans import plan
from tests.support.component.user import blueprint, component, config_map
from tests.support.rendering import chart

PASSWORD_TEMPLATE = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: a{{ randAlphaNum 20 }}\n"
OTHER_KEY = b64encode(b"k" * 32).decode()


async def password(user: AppUser, name: str = "db") -> str:
    return str((await user.live("Secret", name))["data"]["word"])


async def deploy_password(user: AppUser) -> str:
    await user.install(PASSWORD_TEMPLATE, requeueInterval="5s")
    return await password(user)


async def swap_random_key(user: AppUser, key: str | None) -> str | None:
    """Replaces or deletes the operator's key, from which it derives random values. Returns the previous key."""
    if old := await user.get("Secret", KEY_SECRET, NAMESPACE):
        await user.delete("Secret", KEY_SECRET, NAMESPACE)
    if key is not None:
        metadata = {"name": KEY_SECRET, "namespace": NAMESPACE}
        await user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": {"key": key}})
    return old and old["data"]["key"]


async def forget_fingerprint(user: AppUser) -> None:
    """Removes `keyFingerprint`, which identifies the key and UID behind the passwords. Older operators stored none."""
    await user.set_status("Component", "app", keyFingerprint=None)


@pytest.mark.quick
@pytest.mark.parametrize(("key", "text"), [(None, "is missing"), (OTHER_KEY, "does not contain the random key")])
async def test_a_lost_key_stops_the_component_until_it_is_restored(user, key, text) -> None:
    before = await deploy_password(user)
    saved = await swap_random_key(user, key)
    message = await user.until_status("Error", text)
    assert (await plan(user, component("app"))).says(message)
    await user.clock.sleep(60)
    assert await swap_random_key(user, saved) == key, "the operator has not replaced the key"
    await user.until_status("Ready")
    assert await password(user) == before


@pytest.mark.parametrize("key", [None, OTHER_KEY])
async def test_a_confirmation_accepts_one_new_key_and_not_the_next_loss_of_the_key(user, key) -> None:
    before = await deploy_password(user)
    await swap_random_key(user, key)
    await confirm_as_advised(user, await user.until_status("Error", f"{CONFIRM}=new-key:"))
    await user.until_status("Ready")
    assert (second := await password(user)) != before
    await swap_random_key(user, None)
    await user.until_status("Error", "is missing")
    assert await password(user) == second


async def test_a_short_key_is_refused(user) -> None:
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    await swap_random_key(user, b64encode(b"k" * 31).decode())
    await user.deploy(PASSWORD_TEMPLATE)
    await user.until_status("Error", "needs 32 random bytes")
    assert await user.get("Secret", "db") is None


async def test_only_a_component_with_random_functions_has_a_fingerprint(user) -> None:
    await user.install(PASSWORD_TEMPLATE.replace("{{ randAlphaNum 20 }}", "fixed"))
    assert "keyFingerprint" not in await user.status()
    await user.set_manifests(PASSWORD_TEMPLATE)
    await user.until_ready(revision=2)
    assert "keyFingerprint" in await user.status()


async def test_the_status_of_an_older_release_gets_the_key_fingerprint_without_a_write_to_the_secret(user) -> None:
    await deploy_password(user)
    before, fingerprint = await user.live("Secret", "db"), (await user.status())["keyFingerprint"]
    await forget_fingerprint(user)
    await user.clock.sleep(30)
    assert (await user.status())["keyFingerprint"] == fingerprint
    assert await user.live("Secret", "db") == before


async def test_a_key_that_was_lost_before_the_status_had_a_fingerprint_overwrites_no_password(user) -> None:
    before = await deploy_password(user)
    await forget_fingerprint(user)
    saved = await swap_random_key(user, OTHER_KEY)
    await user.until_status("Error", "would overwrite those in Secret default/db")
    await swap_random_key(user, saved)
    await user.until_status("Ready")
    assert await password(user) == before


@pytest.mark.quick
async def test_a_new_component_does_not_overwrite_a_password_that_it_finds(user) -> None:
    await user.apply(PASSWORD_TEMPLATE.replace("{{ randAlphaNum 20 }}", "old"), config_map("plain", text="old"))
    before = await password(user)
    await user.deploy(PASSWORD_TEMPLATE, config_map("plain"))
    message = await user.until_status("Error", "would overwrite those in Secret default/db. ")
    assert await password(user) == before
    await confirm_as_advised(user, message)
    await user.until_status("Ready")
    assert await password(user) != before


async def test_a_new_component_needs_no_confirmation_for_a_password_that_it_never_updates(user) -> None:
    await user.apply(PASSWORD_TEMPLATE.replace("{{ randAlphaNum 20 }}", "old"))
    before = await password(user)
    annotations = "annotations: {kustomize.toolkit.fluxcd.io/ssa: IfNotPresent}"
    await user.install(PASSWORD_TEMPLATE.replace("name: db", f"name: db, {annotations}"))
    assert await password(user) == before


async def test_a_copied_fingerprint_does_not_reveal_the_password_of_another_component(user) -> None:
    before = await deploy_password(user)
    other = component("other")  # it claims to be `app`, restored from a backup
    other["metadata"]["annotations"] = {CONFIRM: f"restored:{(await user.status())['keyFingerprint']}"}
    await user.apply(blueprint("other", PASSWORD_TEMPLATE.replace("db", "copy")), other)
    message = await user.until_state("Error", "other", "does not contain the random key")
    await confirm_as_advised(user, message, "other")  # the advised value still has the token `restored:...`
    await user.until_state("Ready", "other")
    assert await password(user, "copy") != before


async def test_a_plan_needs_no_permission_to_read_the_key(cluster, user) -> None:
    await deploy_password(user)

    refuse(cluster, method="", path=f"{KEY_SECRET}$", host=KUBE)  # responds with 403 to any method
    output = await plan(user, component("app"))
    assert (output.code, output.says("may wrongly appear as changed")) == (0, True)


@pytest.mark.parametrize("has_fingerprint", [True, False])
async def test_a_component_that_is_restored_with_its_status_keeps_its_passwords(user, has_fingerprint) -> None:
    """Its UID is new, and its generation begins at 1 again."""
    await deploy_password(user)
    await user.apply(component("app", deletePolicy="Orphan"))
    await user.until_ready(revision=2)
    before, status = await password(user), await user.status()
    await user.delete_and_wait("Component", "app")
    await user.apply(component("app", suspend=True))
    await user.until_status("Pending/Suspended")
    await user.set_status("Component", "app", **status | ({} if has_fingerprint else {"keyFingerprint": None}))
    for edit in range(2):
        await user.apply(component("app", values={"a": edit}))
        await user.until_status(*(("Ready",) if has_fingerprint else ("Error", "would overwrite")))
    assert await password(user) == before


def secret_with(*lines: str) -> str:
    return "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n" + "\n".join(lines) + "\n"


def passwords_template(*names: str) -> str:
    users = " ".join(f'"{name}"' for name in names)
    return secret_with(
        "stringData:", f"{{{{- range list {users} }}}}", "  {{ . }}: {{ randAlpha 9 | quote }}", "{{- end }}"
    )


ENCODED_PASSWORD = "  word: {{ randAlpha 9 | b64enc }}"


@pytest.mark.quick
@pytest.mark.parametrize(
    ("old", "new"),
    [
        (passwords_template("word"), passwords_template("analytics", "word")),
        (passwords_template("analytics", "word"), passwords_template("word")),
        (
            secret_with("data:", ENCODED_PASSWORD),
            secret_with("data:", "  a: {{ randAlpha 5 | b64enc }}", ENCODED_PASSWORD),
        ),
        tuple(
            secret_with("stringData:", f'  word: {{{{ tpl "log={level}\\nword={{{{ randAlpha 9 }}}}" . | quote }}}}')
            for level in ("info", "debug")
        ),
        tuple(
            secret_with("stringData:", *(f"  {key}: a{{{{ randAlpha 20 | sha256sum }}}}" for key in keys))
            for keys in (["word"], ["analytics", "word"])
        ),
        (
            secret_with("stringData:", "  word: password={{ randAlpha 9 }}"),
            secret_with("stringData:", "  a: {{ randAlpha 5 }}", "  word: password = {{ randAlpha 9 }}"),
        ),
    ],
    ids=["new entry", "removed entry", "new call", "inside a changed text of tpl", "hashed value", "changed label"],
)
async def test_an_upgrade_that_would_change_a_generated_password_needs_a_confirmation(user, old, new) -> None:
    await user.install(old)
    before = await password(user)
    await user.deploy(new)
    message = await user.until_status("Error", "would generate another value for word in Secret default/db")
    assert await password(user) == before
    await confirm_as_advised(user, message)
    await user.until_status("Ready")
    assert await password(user) != before


async def test_a_config_map_needs_a_confirmation_to_change_a_generated_value_but_not_to_add_one(user) -> None:
    await user.install(config_map("a", text="id={{ randAlpha 9 }}"))
    await user.deploy(config_map("a", text="log=debug id={{ randAlpha 9 }} more={{ randAlpha 9 }}"))
    await user.until_ready(revision=2)
    await user.deploy(config_map("a", text="log=debug id={{ randAlpha 10 }}"))
    await user.until_status("Error", "would generate another value for text in ConfigMap default/a")


async def test_a_second_line_with_the_same_label_needs_no_confirmation(user) -> None:
    for count in (1, 2):
        await user.deploy(secret_with("stringData:", "  word: |", *["    key={{ randAlpha 9 }}"] * count))
        await user.until_ready(revision=count)


async def test_a_chart_that_fails_with_other_random_values_does_not_change_a_hashed_password(user) -> None:
    """The guard renders with another seed to find transformed values. Here, only the real seed passes the check."""
    first, hashed = "  first: {{ $first := randAlpha 9 }}{{ $first }}", "  word: a{{ randAlpha 20 | sha256sum }}"
    await user.install(secret_with("stringData:", first, hashed))
    expected = (await user.live("Secret", "db"))["data"]["first"]
    check = f'{{{{ if ne (b64enc $first) "{expected}" }}}}{{{{ fail "unexpected value" }}}}{{{{ end }}}}'
    await user.deploy(secret_with("stringData:", first, check, "  a: {{ randAlpha 5 }}", hashed))
    await user.until_status("Error", "would generate another value for word in Secret default/db")


async def test_a_hash_or_certificate_follows_its_arguments_without_a_confirmation(user) -> None:
    for revision, name in enumerate(("old", "new"), start=1):
        certificate = f'(genSelfSignedCert "db" nil (list "{name}") 9).Cert'
        values = {"word": "randAlpha 9", "hash": f'htpasswd "admin" "{name}"', "pem": certificate}
        lines = (f"  {key}: {{{{ {value} | quote }}}}" for key, value in values.items())
        await user.deploy(secret_with("stringData:", *lines))
        await user.until_ready(revision=revision)


async def test_a_checksum_of_a_stable_password_and_a_setting_changes_without_a_confirmation(user) -> None:
    for revision, host in enumerate(("old", "new"), start=1):
        lines = "  word: {{ $word := randAlpha 9 }}{{ $word }}", f'  sum: a{{{{ cat $word "{host}" | sha256sum }}}}'
        await user.deploy(secret_with("stringData:", *lines))
        await user.until_ready(revision=revision)


def looked_up_passwords(*names: str, value: str = "randAlpha 9") -> str:
    """Each user keeps the password that a lookup finds, so only a new user calls the random function."""
    found = '{{ $data := (lookup "v1" "Secret" "default" "db").data | default dict }}'
    entry = "  {{ . }}: {{ if hasKey $data . }}{{ get $data . }}{{ else }}{{ " + value + " | b64enc }}{{ end }}"
    users = " ".join(f'"{name}"' for name in names)
    return secret_with(found, "data:", f"{{{{- range list {users} }}}}", entry, "{{- end }}")


async def test_each_new_user_gets_another_password_than_those_that_a_lookup_keeps(user) -> None:
    names, before = ("word", "guest", "vendor"), {}
    for count in (1, 2, 3):
        await user.install_files(chart(db=looked_up_passwords(*names[:count])), as_revision=count)
        data = (await user.live("Secret", "db"))["data"]
        assert len(set(data.values())) == count
        assert before.items() < (before := data).items()


@pytest.mark.parametrize(
    ("old", "new"),
    [
        tuple(looked_up_passwords(*names, value="randAlpha 9 | sha256sum") for names in (["word"], ["word", "guest"])),
        (passwords_template("word"), passwords_template("guest")),
    ],
    ids=["transformed, beside the old user", "in place of the old user"],
)
async def test_an_upgrade_does_not_give_a_new_user_the_password_of_another(user, old, new) -> None:
    await user.install_files(chart(db=old))
    await user.deploy_files(chart(db=new))
    await user.until_status("Error", "use a generated value again, for guest in Secret default/db (as in word")
    assert list((await user.live("Secret", "db"))["data"]) == ["word"]


async def test_an_upgrade_may_repeat_a_password_in_a_url_and_rename_its_secret(user) -> None:
    first = secret_with("stringData:", "  word: {{ $word := randAlpha 9 }}{{ $word }}")
    second = first + "  url: db://{{ $word }}\n"
    for revision, text in enumerate((first, second, second.replace("name: db", "name: login")), start=1):
        await user.install_files(chart(db=text), as_revision=revision)


async def test_a_further_generated_password_needs_no_confirmation(user) -> None:
    await user.install(passwords_template("word"))
    before = await password(user)
    await user.deploy(passwords_template("word", "zone"))
    await user.until_ready(revision=2)
    assert await password(user) == before
