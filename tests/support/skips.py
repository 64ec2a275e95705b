"""A pytest plugin that ends a run with the number of skipped tests for each reason.

A reason says what the test needs, and how to get it.
"""

from __future__ import annotations

import sys
from collections import Counter

import pytest

NEEDS_METACONTROLLER = "needs a real Metacontroller: set METACONTROLLER to its binary, METACONTROLLER_CRDS to its CRDs"


def needs_linux(because: str) -> pytest.MarkDecorator:
    """Returns a marker that skips a test on macOS and other systems."""
    return pytest.mark.skipif(sys.platform != "linux", reason=f"needs Linux, because {because}")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Reads the reports, because with xdist the tests are skipped in other processes."""
    skipped = terminalreporter.stats.get("skipped", [])
    reasons = Counter(report.longrepr[2].removeprefix("Skipped: ") for report in skipped)
    if reasons:
        terminalreporter.section("skipped tests")
    for reason, count in reasons.most_common():
        terminalreporter.line(f"{count:5} skipped: {reason}")
