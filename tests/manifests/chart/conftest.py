from __future__ import annotations

from pathlib import Path

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog


@pytest.fixture(scope="session")
def catalog() -> Catalog:
    return discover(())  # only the core kinds, without any group


ALWAYS_TESTED_MODES = ("token", "options on", "approle", "go chart")
"""The keys of `rendering.MODES` that `make test` covers. The others run only in `make sweep`."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        mode = getattr(item, "callspec", None) and item.callspec.params.get("mode")
        if Path(__file__).parent in item.path.parents and isinstance(mode, str) and mode not in ALWAYS_TESTED_MODES:
            item.add_marker(pytest.mark.sweep)
