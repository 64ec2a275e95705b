"""The two recordings as fixtures, made once per session."""

from __future__ import annotations

import pytest

from tests.promise.histories import record, stuck_and_recovered, whole_life
from tests.support.history import History


@pytest.fixture(scope="session")
def life() -> History:
    return record(whole_life)


@pytest.fixture(scope="session")
def stuck() -> History:
    return record(stuck_and_recovered)
