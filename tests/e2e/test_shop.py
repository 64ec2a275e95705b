"""The life of examples/shop on a real control plane, with the commands of its guide."""

from __future__ import annotations

import asyncio
import json
import shutil
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

import pytest
import yaml

from hooks.aruba.model.marks import CONNECTION
from hooks.cli.local.repository import read_repository
from hooks.cli.local.stack import serve_app, start_task
from hooks.common.clock import SystemClock
from hooks.fakes.aruba_cloud import ADMIN_PATH
from hooks.fakes.source_controller import SourceController
from tests.e2e.flux.definitions import flux_definitions
from tests.e2e.pages import walk
from tests.e2e.site import Site, site
from tests.e2e.test_databases import AS_HOOKS, OFF
from tests.e2e.test_install_command import FAST, KEY, write_settings
from tests.support.pages import TOP

pytestmark = pytest.mark.real_time

PAGE = "docs/start/shop.md"
PROD = "kubectl -n shop-prod"


async def install(here: Site, stack: AsyncExitStack) -> None:
    """The fake source controller writes to Flux's real CRD."""

    async def install_flux(_command: str) -> str:
        here.write("flux.yaml", *flux_definitions("GitRepository"))
        await here.sh(
            "kubectl apply --server-side -f flux.yaml && kubectl wait --for=condition=Established -f flux.yaml"
        )
        flux = SourceController(partial(read_repository, here.folder / "shop", here.folder), here.kube, SystemClock())
        start_task(stack, flux.run(await serve_app(stack, flux)))
        return ""

    async def install_operators(command: str) -> str:
        return await here.sh(f"{command} --values settings.yaml {KEY}")

    shutil.copytree(TOP / "examples/shop", here.folder / "shop")
    here.keys()
    write_settings(here, metacontroller={"args": FAST})
    instead = {"flux install": install_flux, "aruba-hooks install": install_operators}
    await walk(here, PAGE, ["2. Move it to a cluster", "Check the result"], instead)


async def assert_the_access_to_secrets_is_narrow(here: Site) -> None:
    for write in ("create secret generic other", "annotate secret shop-password a=b", "delete secret shop-password"):
        assert f"only Secrets of the type {CONNECTION}" in await here.sh(f"{AS_HOOKS} -n shop-dev {write}", fails=True)
    for read in ("-n shop-dev get secrets", "-n aruba-system get secret aruba-hook-token"):
        assert "Forbidden" in await here.sh(f"{AS_HOOKS} {read}", fails=True)


def edit_prod(here: Site, **values: object) -> None:
    component = yaml.safe_load((here.folder / "shop/environments/prod.yaml").read_text())
    component["spec"]["values"] |= values
    here.write("shop/environments/prod.yaml", component)


async def wait_for(here: Site, namespace: str, name: str, state: str) -> None:
    await here.sh(
        f"kubectl -n {namespace} wait component/{name} --for=jsonpath='{{.status.state}}'={state} --timeout=90s"
    )


async def pods(here: Site) -> dict[str, str]:
    """Returns the image of each Pod of prod that is not ending, by its name."""
    items = (await here.kube.get("/api/v1/namespaces/shop-prod/pods")).json()["items"]
    live = (item for item in items if "deletionTimestamp" not in item["metadata"])
    return {item["metadata"]["name"]: item["spec"]["containers"][0]["image"] for item in live}


async def resource_ids(here: Site, namespace: str, kinds: str = "aruba") -> set[str]:
    items = json.loads(await here.sh(f"kubectl -n {namespace} get {kinds} -o json"))["items"]
    return {item["status"]["resourceID"] for item in items if "resourceID" in item["status"]}


async def password(here: Site, secret: str) -> str:
    return await here.sh(f"{PROD} get secret {secret} --template='{{{{.data.password | base64decode}}}}'")


async def resources_of(here: Site, project: str) -> dict[str, str]:
    """Returns the kind of each cloud resource in the project, by its ID."""
    return {row["id"]: row["kind"] for row in await here.resources() if row["projectId"] == project}


async def prints(here: Site, command: str, text: str) -> bool:
    return text in await here.sh(f"{command} || true")


async def lose_and_restore_data(here: Site, project: str) -> None:
    resources = await resources_of(here, project)
    [database] = (item for item in here.simulator.world.store if resources.get(item.id) == "DBaaSDatabase")
    database.hidden["data"] = "orders"

    async def restore_after_a_loss(command: str) -> str:
        database.hidden["data"] = "nothing"
        return await here.sh(command)

    await walk(here, PAGE, ["Restore the database"], {"kind: DBaaSRestore": restore_after_a_loss})
    assert database.hidden["data"] == "orders"


async def test_the_life_of_the_shop(tmp_path: Path) -> None:
    async with site(tmp_path) as here, AsyncExitStack() as stack:
        await install(here, stack)
        await assert_the_access_to_secrets_is_narrow(here)
        await here.sh("kubectl -n shop-dev annotate backupschedule nightly arubacloud.com/run-at=now")
        [project] = await resource_ids(here, "shop-prod", "projects")
        created, writes = await resources_of(here, project), await here.writes()

        edit_prod(here, image="nginx:1.29")
        await walk(here, PAGE, ["Promote a version"])
        await wait_for(here, "shop-prod", "shop", "Ready")
        promoted = await pods(here)
        assert list(promoted.values()) == ["nginx:1.29"] * 2

        edit_prod(here, image="misspelt:1.30")
        await here.until(lambda: prints(here, "kubectl component why shop -n shop-prod", "ImagePullBackOff"))
        await walk(here, PAGE, ["Roll back"])
        assert await pods(here) == promoted
        edit_prod(here, image="nginx:1.29")
        await wait_for(here, "shop-prod", "shop", "Ready")
        assert [write for write in (await here.writes())[len(writes) :] if project in write] == []

        old_password = await password(here, "shop-database")
        await walk(here, PAGE, ["Change the password"])

        await here.sh("mv shop/environments/prod.yaml .")
        await wait_for(here, "default", "environments", "Error")
        await here.sh("mv prod.yaml shop/environments")
        await wait_for(here, "default", "environments", "Ready")

        assert await resource_ids(here, "shop-dev", "dbaasbackups")
        await asyncio.gather(lose_and_restore_data(here, project), walk(here, PAGE, ["Remove an environment"]))
        left = {row["id"]: row["kind"] for row in await here.resources()}
        [backup] = await resource_ids(here, "shop-prod", "dbaasbackups")
        assert left == created | {backup: "DBaaSBackup"}
        assert "No resources found" in await here.sh("kubectl -n shop-dev get aruba,secrets,deployments,services")

        # The operators look for a new password twice a minute, so this is checked last.
        async def has_restarted() -> bool:
            running = await pods(here)
            return len(running) == 2 and running.keys().isdisjoint(promoted)

        await here.until(has_restarted)
        await here.sh("kubectl component reconcile shop -n shop-prod --timeout 5m")  # a reapply keeps the password
        [user] = (key for key, kind in created.items() if kind == "DBaaSUser")
        in_cloud = (await here.books.get(f"{ADMIN_PATH}/resources/{user}/password")).json()["password"]
        assert (
            in_cloud == await password(here, "shop-password") == await password(here, "shop-database") != old_password
        )

        assert "kindGroups lacks databases, but the cluster has objects" in await here.sh(OFF, fails=True)
