"""Follows the advice of a Component after a rename."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
import yaml

from hooks.cli.previews.remedies import GUARD_BEFORE_MOVE
from hooks.common.advice import Message, Tool
from hooks.common.advice.details import read_message
from hooks.component.model import remedies
from hooks.component.model.names import CONFIRM, PRUNE
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem, as_advice
from tests.advice.shell import run_line
from tests.support.component.app import advised_confirmation
from tests.support.component.cloud_objects import BOOT_DISK, NETWORK, PROJECT, disk, running_both_operators, server
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.running import running_components
from tests.support.component.user import blueprint, component, config_map

RENAMED = {"arubacloud.com/moved-from": "data"}


async def open_problem(user) -> Message:
    """Returns the message of the Component, unless it is Ready without any advice."""
    status = await user.status()
    message = read_message(status, await user.message())
    return message if message.advice or status["state"] != "Ready" else Message()


async def volume_of(platform, name: str) -> str | None:
    return ((await platform.user.get("BlockStorage", name) or {}).get("status") or {}).get("resourceID")


async def rename_without_annotation(platform, version):
    """Renames the volume `data` to `files`. Returns the check that `files` has got the old resource."""
    await platform.deploy(*version("data"))
    await platform.annotate("Component", "app", {PRUNE: "confirm-data"})
    volume = await volume_of(platform, "data")
    await platform.deploy(*version("files"))

    async def has_taken_over() -> bool:
        return await volume_of(platform, "files") == volume

    return has_taken_over


@asynccontextmanager
async def unused_volume(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_both_operators() as platform:
        check = await rename_without_annotation(platform, lambda name: (PROJECT, disk(name)))
        problem = await open_problem(platform.user)
        assert problem.advice[0].name == remedies.NAME_PREDECESSOR.name
        assert "its own new resource must be deleted" in problem.cause
        await platform.deploy(PROJECT, disk("files", RENAMED))
        run = partial(run_line, client=platform.user.client)
        yield ScriptedProblem(partial(open_problem, platform.user), run, apply_again=platform.reapply, check=check)


@asynccontextmanager
async def attached_volume(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    def version(name, annotations=None):
        return *NETWORK, BOOT_DISK, disk(name, annotations), server(dataVolumeReferences=[{"name": name}])

    async with running_both_operators() as platform:

        async def repeat(_advice) -> None:
            await platform.deploy(*version("data"))
            await platform.annotate("Component", "app", {CONFIRM: advised_confirmation(await platform.user.status())})
            await platform.user.until_gone("BlockStorage", "files", within=600)
            await platform.deploy(*version("files", RENAMED))

        check = await rename_without_annotation(platform, version)
        yield ScriptedProblem(partial(open_problem, platform.user), take_manual_steps=repeat, check=check)


@asynccontextmanager
async def chart_with_the_release_in_its_names(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    volume = claim("x").replace("name: x", "name: '{{ .Release.Name }}'")
    files = {"Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "templates/data.yaml": volume}
    async with running_components(prune="confirm-data") as cluster:
        user = cluster.user()

        async def commit(name: str, /, **spec: str) -> None:
            source = {"blueprint": {"name": "chart"}}
            await user.deploy(yaml.safe_dump(component(name, sourceRef=source, path=name, **spec)))
            await asyncio.sleep(60)

        async def has_taken_over() -> bool:
            owner = (await user.live("PersistentVolumeClaim", "shop"))["metadata"]["annotations"].values()
            return any(value.endswith("/default/store") for value in owner)

        in_both_folders = {f"{name}/{path}": text for name in ("shop", "store") for path, text in files.items()}
        await user.apply(blueprint("chart") | {"spec": {"files": in_both_folders}})
        await commit("shop")
        await commit("store")
        yield ScriptedProblem(
            partial(open_problem, user), take_manual_steps=lambda _: commit("store", name="shop"), check=has_taken_over
        )


@asynccontextmanager
async def split_without_the_policy(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    settings = config_map("settings")

    def split(prune: str, suspend: bool = True) -> dict[str, str]:
        """`db` has another source, so `shop` cannot know of the move while `db` is suspended."""
        db = child("db", ".", sourceRef={"blueprint": {"name": "db"}}, suspend=suspend)
        apps = folder("apps", child("shop", prune=prune), db, json.dumps(blueprint("db", claim("data"))))
        return apps | folder("shop", settings)

    whole = folder("shop", settings, claim("data"))
    with TemporaryDirectory() as checkout:
        async with git_team(Path(checkout), folder("apps", child("shop")) | whole, prune="automatic") as team:
            uids, policy = await team.uids(), [""]

            async def message() -> Message:
                planned = json.loads((await team.plan(split(*policy))).json)
                return Message("", as_advice(planned["component"]["remedies"]))

            async def annotate_and_split(advice) -> None:
                policy[:] = [advice.action.rpartition(": ")[2]]
                await team.commit(folder("apps", child("shop", prune=policy[0])) | whole)
                await team.merge(split(*policy))
                await team.commit(split(*policy, suspend=False))

            async def has_same_objects() -> bool:
                return await team.uids() == uids and "db" in await team.states()

            yield ScriptedProblem(message, take_manual_steps=annotate_and_split, check=has_same_objects)


@asynccontextmanager
async def root_with_a_wrong_path(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    root = child("root", "apps")
    with TemporaryDirectory() as checkout:
        async with git_team(Path(checkout), folder("apps", root)) as team:
            team.root = {}
            await team.merge(folder("apps", child("root", "aps")))
            await team.merge(folder("apps", root))

            async def message() -> Message:
                status = await team.status("root")
                return read_message(status, status["conditions"][0]["message"] if status["state"] != "Ready" else "")

            yield ScriptedProblem(message, take_manual_steps=lambda _: team.user.apply(root))


CASES = [
    Case(remedies.REPAIR_ROOT, "wrong path", root_with_a_wrong_path),
    Case(GUARD_BEFORE_MOVE, "split", split_without_the_policy),
    Case(remedies.DELETE_SUCCESSOR, "unused volume", unused_volume, all_advice_destroys_data=True),
    Case(remedies.REPEAT_RENAME, "attached volume", attached_volume),
    Case(remedies.KEEP_RELEASE_NAME, "chart", chart_with_the_release_in_its_names),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_solves_the_problem(case, tool):
    await follow(case, tool)
