"""Damaged text is never written. An object that has it already is kept, and the status names its file."""

from __future__ import annotations

import asyncio
import json
from pathlib import Path

import pytest
import yaml

from hooks.__main__ import main
from hooks.component.model.names import MOVED, TEST_AT
from tests.support import sops
from tests.support.component.app import deployment
from tests.support.component.backups import back_up, restore
from tests.support.component.commands import Commands
from tests.support.component.flux_objects import installed_by_flux
from tests.support.component.plans import plan
from tests.support.component.rollbacks import config_map_text, roll_back
from tests.support.component.running import running_components
from tests.support.component.runs import with_helm_annotations
from tests.support.component.scenarios_transitions import with_metadata
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.rendering import chart

LOGIN = config_map("login", text="postgres://{{ .username }}:{{ .password }}@db/shop")
SAME_LOGIN = config_map("login", text="postgres://:@db/shop")
WARNING = "A template printed a missing value in 0.yaml:3 (spec.skipTemplates turns templates off)"
REFUSAL = "would get damaged text"
VARIABLES = {"postBuild": {"substitute": {"DOMAIN": "example.com"}}}
PROFILE = {"profile": "recommended-v1"}
SCRIPT = 'rm -rf "${CACHE_DIR}/"*'


def text_secret(text: str) -> str:
    return yaml.safe_dump({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "stringData": {"t": text}})


async def install_damaged(user, *others: str, **spec) -> None:
    """Leaves the object as an operator without the check would have applied it."""
    await user.install(SAME_LOGIN, *others, **spec)
    await user.install(LOGIN, *others, as_revision=2, **spec)


@pytest.mark.core
async def test_damaged_text_is_never_written_or_quoted_and_real_templates_and_variables_work(user) -> None:
    cases = {
        "url": (config_map("a", text="postgres://{{ .username }}:{{ .password }}@db"), {}),
        "password": (text_secret("x9{{.k}}Zq!"), {}),
        "legend": (config_map("a", text='{"legendFormat": "{{namespace}}"}'), {}),
        "typo": (config_map("a", text="host={{ .dbhost }}"), {"values": {"dbHost": "db"}}),
        "script": (config_map("a", text=SCRIPT), VARIABLES),
        "required": (config_map("a", text="token=${TOKEN:?is missing}"), VARIABLES),
        "dollars": (text_secret("pa$$w0rd"), VARIABLES),
        "backslashes": (text_secret(r"pa\\w0rd"), VARIABLES),
        "unrendered": (text_secret("{{ randAlphaNum 24 }}"), {"skipTemplates": True}),
    }
    for name, (manifest, spec) in cases.items():
        await user.apply(blueprint(name, manifest), component(name, **spec))
    await user.install(config_map("good", text="{{ .host }}.${DOMAIN} $$1"), values={"host": "db"}, **VARIABLES)
    assert await config_map_text(user, "good") == "db.example.com $1"
    for name in cases:
        message = await user.until_state("Error", name, REFUSAL)
        assert "0.yaml:" in message
        assert not any(word in message for word in ("w0rd", "Zq!", "postgres"))
    assert await user.get("ConfigMap", "a") is await user.get("Secret", "a") is None


@pytest.mark.parametrize("manifest", [config_map("a", text="${TOKEN:?is missing}"), text_secret("pa$$w0rd")])
async def test_the_profile_refuses_too(user, manifest) -> None:
    await user.deploy(manifest, **PROFILE, **VARIABLES)
    await user.until_status("Error", REFUSAL)


async def test_a_decrypted_password_is_refused_with_its_line(user) -> None:
    key = sops.age_key()
    encrypted = sops.encrypted("a.yaml", text_secret("pa$$w0rd"), key, "--encrypted-regex", "^stringData$")
    await user.apply(secret("keys", **{"key.agekey": key.private.decode()}))
    await user.deploy(encrypted.decode(), decryption={"secretRef": {"name": "keys"}}, **VARIABLES)
    await user.until_status("Error", "changed $$ to $ in 0.yaml:6")


@pytest.mark.quick
async def test_nothing_of_a_refused_commit_is_written_or_pruned(user) -> None:
    await user.install(config_map("login", text="good"), config_map("a", text="1"), config_map("old"))
    await user.set_manifests(LOGIN, config_map("a", text="2"), config_map("new"))
    await user.until_status("Error", f"ConfigMap default/login {REFUSAL}. {WARNING}")
    await asyncio.sleep(120)
    assert [await config_map_text(user, name) for name in ("login", "a", "old")] == ["good", "1", "hello"]
    assert await user.get("ConfigMap", "new") is None


@pytest.mark.core
async def test_an_applied_object_is_kept_and_repaired_until_its_content_would_change(user) -> None:
    await install_damaged(user)
    status = await user.status()
    assert WARNING in status["conditions"][0]["message"]

    await user.restart_hooks()
    await asyncio.sleep(1500)  # two periodic passes
    assert await user.status() == status
    explanation = " ".join((await Commands(user)("component why app")).split())
    assert WARNING in explanation
    assert "No action is needed" not in explanation

    await user.delete("ConfigMap", "login")
    await user.install(LOGIN + "---\n" + config_map("a"), as_revision=3)
    assert await config_map_text(user, "login") == "postgres://:@db/shop"

    await user.set_manifests(LOGIN.replace("shop", "blog"))
    await user.until_status("Error", REFUSAL)
    await user.deploy(LOGIN, skipTemplates=True)
    await user.until_status("Ready")
    assert await user.message() == "All objects are ready (1)"


@pytest.mark.parametrize(
    "annotations", [{"drift": "correct"}, {"reconcile_policy": "on-object-or-component-change"}], ids=str
)
async def test_an_edited_object_gets_its_applied_text_again(user, annotations) -> None:
    await user.install(config_map("a", text="a", **annotations))
    await user.patch("ConfigMap", "a", {"data": {"text": "edited"}})
    await user.install(config_map("a", text="a{{ .x }}", **annotations), as_revision=2)
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "a", within=900)


@pytest.mark.quick
async def test_an_object_that_is_recorded_but_not_written_is_refused(user) -> None:
    first = deployment("web", apply_order=-1)  # it never becomes ready
    await user.deploy(first, SAME_LOGIN)
    await user.until_live("Deployment", "web")
    await user.set_manifests(first, LOGIN)
    await user.until_status("Error", REFUSAL)


@pytest.mark.quick
async def test_a_lookup_cannot_add_a_damaged_object(user) -> None:
    found = '{{ if lookup "v1" "Secret" "default" "switch" }}\n' + LOGIN + "{{ end }}"
    await user.install(config_map("a"), found, requeueInterval="5s")
    await user.apply(secret("switch"))
    await user.until_status("Error", REFUSAL)


@pytest.mark.quick
async def test_a_paused_object_cannot_get_damaged_text_later(user) -> None:
    await user.install(config_map("login"))
    await user.annotate("ConfigMap", "login", {"kustomize.toolkit.fluxcd.io/reconcile": "disabled"})
    await user.set_manifests(LOGIN)
    await user.until_status("Error", REFUSAL)


async def test_a_rollback_keeps_the_object_and_a_damaged_commit_does_not_end_it(user) -> None:
    await install_damaged(user, config_map("a", text="1"), rollback={"history": 3})
    await user.set_manifests(LOGIN, config_map("a", text="2"))
    await user.until_ready(3)
    await roll_back(user, (await user.status())["history"][-2]["revision"])
    await user.set_manifests(LOGIN.replace("shop", "blog"), config_map("a", text="3"))
    await user.until_status("Pending/RolledBack", REFUSAL)
    assert await config_map_text(user) == "1"
    await user.set_manifests(LOGIN, config_map("a", text="3"))
    await user.until_status("Ready", WARNING)


@pytest.mark.parametrize("has_objects", [True, pytest.param(False, marks=pytest.mark.core)])
async def test_a_restore_brings_the_object_back(has_objects) -> None:
    async with running_components() as cluster:
        await install_damaged(cluster.user())
        backup = [item for item in await back_up(cluster) if has_objects or item["kind"] != "ConfigMap"]
    async with running_components() as cluster:
        user = cluster.user()
        await restore(cluster, backup)
        await user.until_status("Ready", WARNING)
        assert await config_map_text(user, "login") == "postgres://:@db/shop"
        await user.set_manifests(LOGIN, config_map("new", text="{{ .x }}"))
        await user.until_status("Error", f"because ConfigMap default/new {REFUSAL}")


@pytest.mark.quick
@pytest.mark.parametrize(("applied", "state"), [("password=pa$w0rd", "Ready"), ("password=pa$$w0rd", "Error")])
async def test_a_takeover_from_flux_keeps_what_flux_has_applied(user, applied, state) -> None:
    await installed_by_flux(user, "Kustomization", config_map("a", text=applied))
    await user.deploy(config_map("a", text="password=pa$$w0rd"), **VARIABLES)
    await user.until_status(state, "Substitution changed $$ to $ in 0.yaml:3")
    assert await config_map_text(user) == applied


@pytest.mark.core
@pytest.mark.parametrize("event", ["post-install", "pre-delete", "pre-rollback"])
async def test_a_damaged_helm_hook_stops_the_release_but_a_missing_value_of_a_chart_does_not(user, event) -> None:
    files = chart(a=config_map("a", text="a{{ .Values.x }}"))
    hook = {"templates/hook.yaml": with_helm_annotations(config_map("hook", text=SCRIPT), hook=event)}
    await user.deploy_files(files | hook, rollback={"history": 3}, **VARIABLES)
    await user.until_status("Error", "CACHE_DIR in templates/hook.yaml:3")
    assert await user.get("ConfigMap", "a") is None
    await user.deploy_files(files | hook, rollback={"history": 3}, skipHooks=True, **VARIABLES)
    await user.until_status("Ready")
    assert await config_map_text(user) == "a"


@pytest.mark.core
async def test_a_helm_hook_that_has_run_with_the_text_runs_again(user) -> None:
    def files(script: str, version: str):
        events = {"hook": "pre-install,pre-upgrade", "hook_delete_policy": "hook-succeeded"}
        return chart(a=config_map("a", text=version), h=with_helm_annotations(config_map("h", text=script), **events))

    await user.install_files(files("a${X:-}", "1"), **VARIABLES)
    await user.install_files(files("a${X}", "2"), as_revision=2, **VARIABLES)
    await user.deploy_files(files("b${X}", "3"), **VARIABLES)
    await user.until_status("Error", REFUSAL)


@pytest.mark.core
async def test_a_damaged_test_of_a_chart_fails_without_running(user) -> None:
    test = with_helm_annotations(config_map("test", text=SCRIPT), hook="test")
    await user.install_files(chart(a=config_map("a"), test=test), **VARIABLES)
    await user.annotate("Component", "app", {TEST_AT: "now"})
    await user.until_live("Component", "app", lambda live: live["status"].get("tests", {}).get("result"))
    status = await user.status()
    assert (status["state"], REFUSAL in status["tests"]["message"]) == ("Ready", True)
    assert await user.get("ConfigMap", "test") is None


async def test_a_parent_does_not_damage_the_files_of_its_child(user) -> None:
    child = json.dumps(blueprint("child", LOGIN)), json.dumps(component("child", values={"username": "a"}))
    await user.deploy(*child)
    await user.until_status("Error", f"Blueprint default/child {REFUSAL}")
    await user.deploy(*child, skipTemplates=True)
    await user.until(lambda: user.get("Component", "child"))
    await user.until_state("Error", "child", WARNING)


async def test_an_object_that_is_not_applied_does_not_count(user) -> None:
    await user.install(config_map("a"), with_metadata(LOGIN, **{MOVED: "true"}))


@pytest.mark.parametrize("is_installed", [False, True])
async def test_a_plan_fails_unless_the_object_is_applied(user, is_installed) -> None:
    if is_installed:
        await install_damaged(user)
    output = await plan(user, blueprint("app", LOGIN, deployment("web")), component("app"))
    assert output.says(WARNING)
    assert output.says(REFUSAL) != is_installed
    assert (output.code == 0) == is_installed


@pytest.mark.quick
def test_check_shows_each_error_at_its_file(run_check, capsys) -> None:
    app = component("app", sourceRef={"fluxGitRepository": {"name": "all"}}, path="app", **VARIABLES)
    files = {"app.yaml": json.dumps(app), "app/a.yaml": LOGIN, "app/b.yaml": config_map("b", text=r"a\/b")}
    first, second = run_check(files)[0]
    assert first.startswith("app/a.yaml:3: Component default/app: A template printed a missing value")
    assert second.startswith("app/b.yaml:3: Component default/app: Substitution removed backslashes")
    assert main(["check", "-o", "github", str(Path("app/a.yaml"))]) == 1
    assert "::error file=app/a.yaml,line=3," in capsys.readouterr().out
