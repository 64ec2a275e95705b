"""Stops the processes that a test has started."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.process.serve.process import Serve


@pytest.fixture
def started() -> Iterator[list[Serve]]:
    running: list[Serve] = []
    yield running
    for item in running:
        assert item.stop() == 0, item.lines
