"""The two recorded histories as fixtures. Each is recorded once per session."""

from __future__ import annotations

import pytest

from tests.promise.histories import record, stuck_and_recovered, whole_lifecycle
from tests.support.history import History


@pytest.fixture(scope="session")
def lifecycle() -> History:
    return record(whole_lifecycle)


@pytest.fixture(scope="session")
def stuck() -> History:
    return record(stuck_and_recovered)
