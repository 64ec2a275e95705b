"""Stops the processes that a test has started."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.process.serve.process import Serve


@pytest.fixture
def started() -> Iterator[list[Serve]]:
    running: list[Serve] = []
    yield running
    for one in running:
        assert one.stop() == 0, one.lines
