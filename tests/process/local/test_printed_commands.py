"""Runs the commands that `make local` prints, on a laptop whose proxy cannot be reached."""

from __future__ import annotations

import json
import re
from contextlib import closing

import pytest

from hooks.cli.commands.local.aruba import shell_exports
from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.process.local.reader import GuideReader

UNREACHABLE_PROXY = {
    "http_proxy": "http://127.0.0.1:1",
    "all_proxy": "socks5://127.0.0.1:1",
    "no_proxy": "",
    "NO_PROXY": "",
}
OLD_EXPORTS = shell_exports(f"http://127.0.0.1:1{ADMIN_PATH}", {})
"""What a terminal still has from the file `env` of an earlier start."""


@pytest.fixture
def laptop(checkout):  # `checkout` is a temporary folder with links to this repository
    """A user's terminals, with a proxy that cannot be reached and the variables of an earlier `make local`."""
    with closing(GuideReader(checkout, **UNREACHABLE_PROXY, **OLD_EXPORTS)) as reader:
        yield reader


def start_and_read_commands(laptop: GuideReader, command: str) -> list[str]:
    laptop.start(command)  # in a first terminal; `laptop.run` uses a second terminal
    load_variables, *commands = re.findall(r"^  (\S.*)", laptop.output.partition("Press Ctrl-C")[0], re.MULTILINE)
    laptop.export(load_variables)  # `laptop` runs this line before each later command
    return commands


def test_the_printed_commands_lead_to_a_running_server(laptop, checkout):
    apply, wait, get, delete = start_and_read_commands(laptop, "make local")
    assert re.search(r"shop-web +Active", laptop.run(f"{apply}\n{wait}\n{get}"))
    laptop.run("kubectl wait --for=condition=Ready securityrules.arubacloud.com --all --timeout=90s")
    laptop.run(apply.replace("kubectl apply", "aruba-hooks plan"))
    laptop.run(delete)
    laptop.interrupt()
    assert "CloudServer default/shop-web" in laptop.output
    assert '"level"' not in laptop.output  # the JSON lines go only to the file
    log = [json.loads(line) for line in (checkout / ".local-state/aruba/log").read_text().splitlines()]
    assert "INFO" in {line["level"] for line in log}


@pytest.mark.parametrize("operator", ["component", "both"])
@pytest.mark.sample(1)
def test_the_printed_commands_work_with_components(laptop, operator):
    *steps, delete = start_and_read_commands(laptop, f"make local OPERATOR={operator}")
    assert "Edited" not in laptop.run("\n".join([*steps, "aruba-hooks tree"]))  # `tree` finds no drift
    laptop.run(delete)
    # The user's own python is not replaced, and the commands work without another folder that has them.
    added = laptop.run('ls "${PATH%%:*}"').split()  # the folder that local mode puts first in PATH
    assert [name for name in added if not name.startswith("kubectl")] == ["aruba-hooks"]
    assert "No Components" in laptop.run('PATH="${PATH%%:*}:/usr/bin:/bin" kubectl component tree')
    laptop.interrupt()
    assert "Traceback" not in laptop.output


def test_an_error_at_the_start_is_on_the_terminal(laptop):  # "fastest" is not a valid value of TIMINGS
    assert re.search("^local: .*fastest", laptop.run("! make local TIMINGS=fastest 2>&1"), re.MULTILINE)


def test_the_printed_exports_neither_contain_nor_replace_the_users_own_credentials():
    assert "ARUBA_CLIENT_SECRET" in OLD_EXPORTS
    assert "ARUBA_CLIENT_SECRET" not in shell_exports(
        f"http://127.0.0.1:2{ADMIN_PATH}", {"ARUBA_CLIENT_SECRET": "example"}
    )
