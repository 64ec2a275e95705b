"""Tests which changes count as an installation of a chart, as an upgrade, or as neither."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component.app import deployment
from tests.support.component.rollbacks import config_map_text
from tests.support.component.runs import hook_job, start_new_revision
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, config_map_template, in_folder

RELEASE_INFO = config_map_template("cat .Release.Revision .Release.IsInstall .Release.IsUpgrade")
DATABASE_SECRET = """
{{- if and .Release.IsUpgrade (not (lookup "v1" "Secret" .Release.Namespace "db")) }}{{ fail "no password" }}{{ end }}
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {size: {{ required "size is needed" .Values.size | quote }} }
"""


@pytest.mark.quick
async def test_each_operation_is_an_installation_until_one_has_succeeded(user) -> None:
    files = chart(db=DATABASE_SECRET, a=RELEASE_INFO, web=deployment("web", ready_after="{{ .Values.takes }}"))
    await user.deploy_files(files)
    await user.until_status("Error", "size is needed")
    await user.deploy_files(files, values={"size": 1, "takes": "never"})
    await until_rendered_text(user, "1 true false")  # the text of RELEASE_INFO
    await user.install_files(files, as_revision=3, values={"size": 1, "takes": "0s"})
    await until_rendered_text(user, "1 true false", within=0)
    await user.install_files(files, as_revision=4, values={"size": 2, "takes": "0s"})
    await until_rendered_text(user, "4 false true", within=0)
    operation = (await user.status())["operation"]
    assert (operation["type"], operation["stage"], operation["revision"]) == ("Upgrade", "Done", 4)


@pytest.mark.parametrize("is_chart", [True, False])
async def test_only_other_values_or_files_start_an_upgrade(user, runs, is_chart) -> None:
    chart_files = chart(hook=hook_job("hook", "pre-upgrade"), a=config_map_template("cat .Release.Revision now"))
    chart_files[".helmignore"] = "*.md"
    files = in_folder("app", chart_files if is_chart else {"a.yaml": config_map_template("now")})
    hooks_of_upgrade = ["hook"] if is_chart else []
    spec = {"path": "app", "valuesFrom": [{"name": "values"}], "requeueInterval": "10s"}

    async def text_and_hooks_after(change) -> tuple[str, list[str]]:
        revision = (await user.status())["revision"]
        await asyncio.sleep(60)
        await change
        await user.until_ready(revision + 1)
        return await config_map_text(user, "shown"), runs.take_started()  # the hook Jobs started since the last call

    async def suspend_and_resume() -> None:
        await user.patch("Component", "app", {"spec": {"suspend": True}})
        await user.until_status("Pending/Suspended")
        await user.patch("Component", "app", {"spec": {"suspend": None}})

    await user.apply(secret("values", values="a: 1"))
    await user.install_files(files, **spec)
    text, started = await text_and_hooks_after(user.apply(secret("values", values="a: 2")))
    assert started == hooks_of_upgrade
    files |= {"docs/readme.txt": "more"} | ({"app/README.md": "ignored"} if is_chart else {})
    assert await text_and_hooks_after(user.deploy_files(files, **spec)) == (text, [])
    assert await text_and_hooks_after(start_new_revision(user)) == (text, [])  # changes only an annotation
    assert await text_and_hooks_after(suspend_and_resume()) == (text, [])
    assert await text_and_hooks_after(user.apply(secret("values", values="# the same\n{a: 2}"))) == (text, [])
    assert await text_and_hooks_after(user.deploy_files(files, **spec, timeout="1h")) == (text, [])
    files["app/templates/b.yaml"] = config_map("b")
    later, started = await text_and_hooks_after(user.deploy_files(files, **spec, timeout="1h"))
    assert (later != text, started) == (True, hooks_of_upgrade)


async def test_undoing_a_change_that_failed_to_render_runs_no_upgrade_hook(user, runs) -> None:
    files = chart(db=DATABASE_SECRET, hook=hook_job("hook", "pre-upgrade"))
    for values, state in (({"size": 1}, "Ready"), ({}, "Error"), ({"size": 1}, "Ready")):
        await user.deploy_files(files, values=values)
        await user.until_status(state)
    assert runs.take_started() == []


@pytest.mark.core
async def test_files_with_the_same_result_do_not_change_the_revision_in_a_later_pass(user):
    files = chart(a=config_map("a", text="{{ .Release.Revision }}"))
    await user.install_files(files | {"values.yaml": "# first"})
    await user.install_files(files | {"values.yaml": "# second"}, as_revision=2)
    await asyncio.sleep(700)
    assert (await user.live("ConfigMap", "a"))["data"]["text"] == "1"
