"""When a chart is installed, and when it is upgraded."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component.app import deployment
from tests.support.component.runs import hook_job, running_with_recorder, touch_component
from tests.support.component.scenarios_rendering import until_text
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, config_map_template

RELEASE = config_map_template("cat .Release.Revision .Release.IsInstall .Release.IsUpgrade")
DATABASE = """
{{- if and .Release.IsUpgrade (not (lookup "v1" "Secret" .Release.Namespace "db")) }}{{ fail "no password" }}{{ end }}
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {size: {{ required "size is needed" .Values.size | quote }} }
"""


@pytest.mark.quick
async def test_it_is_an_installation_until_one_has_succeeded() -> None:
    files = chart(db=DATABASE, a=RELEASE, web=deployment("web", ready_after="{{ .Values.takes }}"))
    async with running_with_recorder() as (user, _):
        await user.deploy_files(files)
        await user.until_status("Error", "size is needed")
        await user.deploy_files(files, values={"size": 1, "takes": "never"})
        await until_text(user, "1 true false")
        await user.deploy_files(files, values={"size": 1, "takes": "0s"})
        await user.until_ready(3)
        await until_text(user, "1 true false", within=0)
        await user.deploy_files(files, values={"size": 2, "takes": "0s"})
        await user.until_ready(4)
        await until_text(user, "4 false true", within=0)
        operation = (await user.status())["operation"]
        assert (operation["type"], operation["stage"], operation["revision"]) == ("Upgrade", "Done", 4)


@pytest.mark.quick
@pytest.mark.parametrize("is_chart", [True, False])
async def test_only_other_values_or_files_start_an_upgrade(is_chart: bool) -> None:
    own = chart(hook=hook_job("hook", "pre-upgrade"), a=config_map_template("cat .Release.Revision now")) | {
        ".helmignore": "*.md"
    }
    files = {
        f"app/{name}": text for name, text in (own if is_chart else {"a.yaml": config_map_template("now")}).items()
    }
    spec = {"path": "app", "valuesFrom": [{"name": "values"}], "requeueInterval": "10s"}
    async with running_with_recorder() as (user, runs):

        async def after(change) -> tuple[str, list[str]]:
            revision = (await user.status())["revision"]
            await asyncio.sleep(60)
            await change
            await user.until_ready(revision + 1)
            return (await user.live("ConfigMap", "shown"))["data"]["text"], runs.take_started()

        async def suspend_and_resume() -> None:
            await user.patch("Component", "app", {"spec": {"suspend": True}})
            await user.until_status("Pending/Suspended")
            await user.patch("Component", "app", {"spec": {"suspend": None}})

        await user.apply(secret("values", values="a: 1"))
        await user.deploy_files(files, **spec)
        await user.until_ready()
        text, ran = await after(user.apply(secret("values", values="a: 2")))
        assert ran == ["hook"] * is_chart
        files |= {"docs/readme.txt": "more"} | ({"app/README.md": "ignored"} if is_chart else {})
        assert await after(user.deploy_files(files, **spec)) == (text, [])
        assert await after(touch_component(user)) == (text, [])
        assert await after(suspend_and_resume()) == (text, [])
        assert await after(user.apply(secret("values", values="# the same\n{a: 2}"))) == (text, [])
        assert await after(user.deploy_files(files, **spec, timeout="1h")) == (text, [])
        files["app/templates/b.yaml"] = config_map("b")
        later, ran = await after(user.deploy_files(files, **spec, timeout="1h"))
        assert (later != text, ran) == (True, ["hook"] * is_chart)


async def test_a_change_that_is_undone_before_it_renders_starts_nothing() -> None:
    files = chart(db=DATABASE, hook=hook_job("hook", "pre-upgrade"))
    async with running_with_recorder() as (user, runs):
        for values, state in (({"size": 1}, "Ready"), ({}, "Error"), ({"size": 1}, "Ready")):
            await user.deploy_files(files, values=values)
            await user.until_status(state)
        assert runs.take_started() == []
