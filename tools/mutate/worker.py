"""A pytest process that collects the tests once, and then runs single tests on request, each with at most one mutant.

It exchanges lines of JSON with the runner. It first reads the selected lines, and replies with the IDs of the tests.
"""

import json
import signal
import socket
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import ModuleType
from typing import NamedTuple, TextIO

import pytest
from _pytest.runner import runtestprotocol

from tools.mutate.mutants import SWITCH, Switch, rewrite
from tools.mutate.selection import PACKAGE, Selection

# These two plugins would fail a test for the garbage and the threads that an earlier mutant has left.
OPTIONS = ("-p", "no:unraisableexception", "-p", "no:threadexception", "-m", "not sweep")


class Request(NamedTuple):
    test: str
    timeout: float
    mutant: str | None = None


class Reply(NamedTuple):
    has_failed: bool
    seconds: float = 0.0
    reached: Sequence[str] = ()


class RewritingLoader(SourceFileLoader):
    """Runs a module with switches for its mutants. It neither reads nor writes byte code."""

    file: str
    lines: list[int]
    switch: Switch

    def exec_module(self, module: ModuleType) -> None:
        tree, _ = rewrite(self.file, self.get_data(self.path), self.lines)
        setattr(module, SWITCH, self.switch)
        exec(compile(tree, self.path, "exec"), vars(module))  # noqa: S102 - running a module is a loader's job


class RewritingFinder:
    def __init__(self, selection: Selection, switch: Switch) -> None:
        self._selection = selection
        self._switch = switch
        self._files = {str(Path(file).resolve()): file for file in selection}

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name.partition(".")[0] != PACKAGE.name:
            return None
        spec = PathFinder.find_spec(name, path, target)
        if spec and spec.origin in self._files:
            spec.loader = loader = RewritingLoader(name, spec.origin)
            loader.file = self._files[spec.origin]
            loader.lines = self._selection[loader.file]
            loader.switch = self._switch
        return spec


class RequestLoop:
    """A plugin that replaces pytest's loop over the tests."""

    def __init__(self, channel: TextIO, switch: Switch) -> None:
        self._channel = channel
        self._switch = switch

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed or not session.items:
            return True
        session.config.option.tbstyle = "no"
        items = {item.nodeid: item for item in session.items}
        self._send(list(items))
        while line := self._channel.readline():
            request = Request(*json.loads(line))
            self._send(self._run(items[request.test], request))
        return True

    def _run(self, item: pytest.Item, request: Request) -> Reply:
        self._switch.reached = set()
        self._switch.active = request.mutant
        signal.signal(signal.SIGALRM, self._interrupt)
        signal.setitimer(signal.ITIMER_REAL, request.timeout)
        # All fixtures end with the test, so that none of them carries the effect of one mutant to the next.
        reports = runtestprotocol(item, log=False, nextitem=None)
        signal.setitimer(signal.ITIMER_REAL, 0)
        has_failed = any(report.failed for report in reports)
        return Reply(has_failed, sum(report.duration for report in reports), list(self._switch.reached))

    def _interrupt(self, *_: object) -> None:
        """Fails a test that hangs. Unlike other exceptions, SystemExit ends an event loop from any of its tasks."""
        self._switch.active = None
        raise SystemExit("the test has timed out")

    def _send(self, message: object) -> None:
        print(json.dumps(message), file=self._channel, flush=True)


def main(descriptor: str, *tests: str) -> int:
    with socket.socket(fileno=int(descriptor)) as connection, connection.makefile("rw") as channel:
        switch = Switch()
        sys.meta_path.insert(0, RewritingFinder(json.loads(channel.readline()), switch))
        return pytest.main([*OPTIONS, *tests], plugins=[RequestLoop(channel, switch)])


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
