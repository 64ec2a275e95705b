"""What `demo` prints if it fails."""

import sys
from argparse import Namespace

from hooks.cli.commands import demo
from hooks.cli.commands.demo import harness


def test_a_stack_that_crashes_shows_its_traceback_line_by_line_and_to_the_end(monkeypatch, capsys):
    crash = r"raise ValueError('long ' * 1000 + '\x1b[31mthe cause')"
    monkeypatch.setattr(harness, "PROGRAM", (sys.executable, "-c", crash))
    args = Namespace(operator="aruba", platform=False, tenants=False, seed=1, timings="fast")

    assert demo.run(args) == 1

    lines = capsys.readouterr().err.splitlines()
    assert lines[:3] == [
        "demo: the local stack did not start",
        "Last lines of the stack's log:",
        "Traceback (most recent call last):",
    ]
    assert lines[-1] == "ValueError: " + "long " * 1000 + "the cause"
