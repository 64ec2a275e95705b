"""A Component keeps working after a CRD drops an API version, also if it takes over a release of the real Helm."""

from __future__ import annotations

from functools import partial
from pathlib import Path

import pytest

from tests.e2e.components import real_components, run_concurrently
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.install_environment import AdminShell
from tests.support.component.app import AppUser
from tests.support.component.scenarios_versions import CHART, NEW, OLD, SCENARIOS, Gadgets, check_takeover
from tests.support.rendering import chart
from tests.support.types import Object

pytestmark = pytest.mark.real_time


async def test_a_removed_api_version_blocks_nothing(cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(cluster, tmp_path)

    async def helm_install(name: str, files: Object, flags: str, values: Object) -> None:
        for path, content in sorted(files.items()):
            shell.write(f"{name}/{path}", content)
        shell.write(f"{name}.yaml", values)
        await shell.sh(f"helm install {name} ./{name} -f {name}.yaml {flags}")

    async def take_over_release(flags: str, user: AppUser, name: str) -> None:
        await check_takeover(Gadgets(user, name), partial(helm_install, name, CHART, flags))  # CHART renders its values

    async def take_over_with_new_api_version(user: AppUser, name: str) -> None:
        gadgets = Gadgets(user, name)  # a CRD of this scenario, with the versions OLD (v1beta1) and NEW (v1)
        await gadgets.install()
        await helm_install(name, chart(old=gadgets.manifest(OLD, "a")), flags="", values={})
        await gadgets.remove_old_version()
        await gadgets.deploy(1, gadgets.manifest(NEW, "a", {"extra": 2}))  # as revision 1
        assert await gadgets.spec("a") == {"extra": 2, "mode": "auto"}  # `mode` is a default of the CRD

    scenarios = SCENARIOS | {
        "server-side": partial(take_over_release, "--server-side=true"),
        "client-side": partial(take_over_release, "--server-side=false"),
        "corrected-chart": take_over_with_new_api_version,  # the chart replaces a removed API version
    }
    async with real_components(cluster, tmp_path) as user:
        await run_concurrently(user, scenarios)
