"""`tree`, `why` and `doctor` show states in colour, but only on a terminal and without NO_COLOR."""

import io
import re
from contextlib import redirect_stdout

import pytest

from hooks.cli.inspection.finding import fail, ok, warn
from tests.support.component.commands import Commands
from tests.support.component.running import running_components
from tests.support.component.user import blueprint, component, config_map

PAINTED = re.compile(r"\x1b\[(\d+)m([^\x1b]*)\x1b\[0m")
RED, GREEN, YELLOW = "31", "32", "33"
HOSTILE = "\x1b[35mmagenta\x1b[0m"


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.fixture(autouse=True)
def terminal_with_colours(monkeypatch):
    monkeypatch.delenv("NO_COLOR", raising=False)
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("COLUMNS", "80")


@pytest.mark.core
@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("component tree", [(RED, "Error"), (RED, "False"), *[(GREEN, "Ready"), (GREEN, "True")] * 2]),
        ("component why good", [(GREEN, "Ready")]),
        ("component why bad", [(RED, "Error")]),
    ],
)
async def test_colours_mark_the_states_and_change_nothing_else(line, expected, monkeypatch):
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(blueprint("good", config_map("a")), component("good"))
        await user.apply(blueprint("bad", '{{ fail "\\x1b[35mmagenta\\x1b[0m" }}'), component("bad"))
        await user.until_state("Ready", "good")
        await user.until_state("Error", "bad")
        run = Commands(user)
        coloured = await run(line, output=Terminal())
        assert PAINTED.findall(coloured) == expected
        assert "\x1b" not in await run(line)
        monkeypatch.setenv("NO_COLOR", "1")
        assert await run(line, output=Terminal()) == PAINTED.sub(r"\2", coloured)


@pytest.mark.quick
def test_doctor_colours_the_level_of_a_finding(monkeypatch):
    def printed(stream):
        with redirect_stdout(stream):
            for finding in (ok("ok so far"), warn(HOSTILE), fail("a long text " * 10, "mend it")):
                finding.print()
        return stream.getvalue()

    coloured = printed(Terminal())
    assert PAINTED.findall(coloured) == [(GREEN, "ok"), (YELLOW, "warn"), (RED, "fail")]
    assert "\x1b" not in printed(io.StringIO())
    monkeypatch.setenv("NO_COLOR", "1")
    assert printed(Terminal()) == PAINTED.sub(r"\2", coloured)
