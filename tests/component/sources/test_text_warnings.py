"""The status and the commands name the files whose text a render has changed, and the setting that prevents it."""

from __future__ import annotations

import asyncio
import json
from pathlib import Path

import pytest

from hooks.__main__ import main
from tests.support.component.app import deployment
from tests.support.component.commands import Commands
from tests.support.component.plans import plan
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import blueprint, component, config_map

LOGIN = config_map("login", text="postgres://{{ .username }}:{{ .password }}@db/shop")
WARNING = "A template printed a missing value in 0.yaml:3 (spec.skipTemplates turns templates off)"


@pytest.mark.quick
async def test_a_ready_component_keeps_its_warning_until_the_cause_is_gone(user) -> None:
    await user.install(LOGIN)
    assert await config_map_text(user, "login") == "postgres://:@db/shop"
    status = await user.status()
    assert WARNING in status["conditions"][0]["message"]

    await user.restart_hooks()
    await asyncio.sleep(1500)  # two periodic passes
    assert await user.status() == status
    explanation = " ".join((await Commands(user)("component why app")).split())
    assert WARNING in explanation
    assert "No action is needed" not in explanation

    await user.install(LOGIN, as_revision=2, skipTemplates=True)
    assert await user.message() == "All objects are ready (1)"


async def test_the_warning_stays_while_objects_start(user) -> None:
    await user.deploy(LOGIN, deployment("web"))
    await user.until_live("Deployment", "web")
    await user.until_status("Processing", WARNING)


async def test_the_status_names_the_file_but_not_the_text_of_a_secret(user) -> None:
    login = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {word: 'open$$sesame'}}"
    await user.install(login, postBuild={"substitute": {"A": "a"}})
    assert "Substitution changed $$ to $ in 0.yaml" in await user.message()
    assert "sesame" not in json.dumps(await user.status())


@pytest.mark.parametrize("is_installed", [False, True])
async def test_a_plan_has_the_warning_and_succeeds(user, is_installed) -> None:
    manifests = (LOGIN,) if is_installed else (LOGIN, deployment("web"))
    if is_installed:
        await user.install(*manifests)
    output = await plan(user, blueprint("app", *manifests), component("app"))
    assert output.says(WARNING)
    assert output.code == 0


@pytest.mark.quick
def test_check_shows_each_warning_at_its_file_and_succeeds(run_check, capsys) -> None:
    app = component("app", sourceRef={"fluxGitRepository": {"name": "all"}}, path="app")
    app["spec"]["postBuild"] = {"substitute": {"A": "a"}}
    files = {"app.yaml": json.dumps(app), "app/a.yaml": LOGIN, "app/b.yaml": config_map("b", text=r"a\/b")}
    assert run_check(files)[0] == []
    assert main(["check"]) == 0
    *_, first, second, summary = capsys.readouterr().out.splitlines()
    assert first.startswith("app/a.yaml:3: warning: Component default/app: A template printed a missing value")
    assert second.startswith("app/b.yaml:1: warning: Component default/app: Substitution removed backslashes")
    assert summary.endswith(", warnings: 2")
    assert main(["check", "-o", "github", str(Path("app/a.yaml"))]) == 0
    assert "::warning file=app/a.yaml,line=3," in capsys.readouterr().out
