from __future__ import annotations

import shutil
from contextlib import AsyncExitStack
from functools import partial

from hooks.cli.commands.local.repository import read_repository
from hooks.cli.commands.local.stack import serve_app, start_task
from hooks.common.clock import SystemClock
from hooks.fakes.source_controller import SourceController
from tests.e2e.flux.definitions import flux_definitions
from tests.e2e.install_command import API_KEY_FLAGS, write_settings_file
from tests.e2e.install_environment import FAST_METACONTROLLER_FLAGS, InstallEnvironment
from tests.e2e.pages import follow_page
from tests.support.pages import GET_STARTED, REPO_ROOT, steps

PAGE = "docs/start/shop.md"


async def install(env: InstallEnvironment, stack: AsyncExitStack) -> None:
    """Follows the guide's installation, with Flux's CRD and a fake source controller in place of Flux."""
    flux_urls: list[str] = []

    async def install_flux(_command: str) -> str:
        await env.sh("kubectl create namespace flux-system")
        env.write("flux.yaml", *flux_definitions("GitRepository"))
        await env.sh(
            "kubectl apply --server-side -f flux.yaml && kubectl wait --for=condition=Established -f flux.yaml"
        )
        flux = SourceController(partial(read_repository, env.folder / "shop", env.folder), env.kube, SystemClock())
        flux_urls.append(await serve_app(stack, flux))
        start_task(stack, flux.run(flux_urls[0]))
        return ""

    async def install_operators(command: str) -> str:
        """Also does what "Get started" says, in the same run, which saves a second start of all Pods."""
        (first,) = (step.text for step in steps(GET_STARTED, "6./Install the operators"))
        server = f"--set 'component.options.artifactServers={{{flux_urls[0]}}}'"
        options = command.removeprefix("aruba-hooks install")
        return await env.sh(f"{first} {options} {server} --values settings.yaml {API_KEY_FLAGS}")

    shutil.copytree(REPO_ROOT / "examples/shop", env.folder / "shop")
    write_settings_file(env, metacontroller={"args": FAST_METACONTROLLER_FLAGS})  # writes settings.yaml
    instead = {"flux install": install_flux, "aruba-hooks install": install_operators}  # run in place of these commands
    output = await follow_page(env, PAGE, ["2. Move it to a cluster", "Check the result"], instead)
    assert "last-applied-configuration" not in output  # kubectl's warning about objects that `install` has created
