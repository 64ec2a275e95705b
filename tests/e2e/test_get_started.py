"""Follows the page "Get started" on a real control plane: the files of local mode run there unchanged."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.e2e.install_command import API_KEY_FLAGS, write_settings_file
from tests.e2e.install_environment import FAST_METACONTROLLER_FLAGS, install_environment
from tests.e2e.pages import follow_page
from tests.process.local.get_started import STUB_COMMANDS
from tests.support.pages import GET_STARTED, check_output, steps, warnings_in

pytestmark = pytest.mark.real_time


async def test_the_files_of_local_mode_run_in_a_cluster(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        for step in steps(GET_STARTED, "3.", "4."):
            if step.file:
                env.write(step.file, step.text)
        (write_server,) = steps(GET_STARTED, "4./Describe the server")
        await env.sh(STUB_COMMANDS + write_server.text)

        write_settings_file(env, metacontroller={"args": FAST_METACONTROLLER_FLAGS})
        (install,) = steps(GET_STARTED, "6./Install the operators")
        check_output(install, await env.sh(f"{install.text} --values settings.yaml {API_KEY_FLAGS}"))

        printed = await follow_page(env, GET_STARTED, ["6./Apply the same files"])
        assert warnings_in(printed) == []
        assert await env.sh("kubectl get service myapp -o jsonpath={.spec.clusterIP}")
        assert "CloudServer" in {row["kind"] for row in await env.cloud_resources()}

        await follow_page(env, GET_STARTED, ["7. Clean up"])
        assert await env.cloud_resources() == []
