"""The progress line, which only a terminal gets."""

from __future__ import annotations

import io
import sys
import threading

import pytest

from hooks.cli.output import progress


class FakeStderr(io.StringIO):
    """Records the output, and sets the event `counted` when the expected count is written."""

    def __init__(self, terminal=True):
        super().__init__()
        self.terminal, self.counted = terminal, threading.Event()

    def isatty(self):
        return self.terminal

    def write(self, text):
        if "Components planned: 1,001 of 2,000" in text:
            self.counted.set()
        return super().write(text)


@pytest.fixture(autouse=True)
def plain_terminal(monkeypatch):
    monkeypatch.setenv("TERM", "xterm")
    for name in ("TTY_COMPATIBLE", "TTY_INTERACTIVE", "FORCE_COLOR", "COLUMNS"):
        monkeypatch.delenv(name, raising=False)


def test_a_terminal_shows_the_count_and_erases_it(monkeypatch, capsys):
    monkeypatch.setattr(progress, "START_DELAY", 0)  # the seconds before the line appears
    monkeypatch.setattr("sys.stderr", stderr := FakeStderr())
    with (line := progress.ProgressLine()).display():
        line.count("Components planned", 1000, total=2000)
        line.count("Components planned", total=2000)  # adds 1
        assert stderr.counted.wait(300)
    assert stderr.getvalue().endswith("\x1b[2K")  # erases the line
    assert capsys.readouterr().out == ""


@pytest.mark.parametrize("case", ["pipe", "quick", "without rich"])
def test_no_progress_is_shown_in_a_pipe_for_a_quick_command_or_without_rich(case, monkeypatch):
    if case == "without rich":
        monkeypatch.setitem(sys.modules, "rich", None)
    monkeypatch.setattr(progress, "START_DELAY", 3600)
    monkeypatch.setattr("sys.stderr", stderr := FakeStderr(case != "pipe"))
    threads = threading.active_count()
    with (line := progress.ProgressLine()).display():
        line.count("Objects read")
        assert case == "quick" or threading.active_count() <= threads  # no thread draws the line
    assert stderr.getvalue() == ""
