"""One shared server per worker, with separate mounts for each test, and a private server if a test needs one."""

from __future__ import annotations

import itertools
from collections.abc import Iterator

import pytest

from tests.process.vault import bao as server
from tests.process.vault.bao import Bao
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy, running_proxy


@pytest.fixture(scope="session")
def bao(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bao]:
    """A shared server, which no test may seal or stop."""
    server.needed()
    with server.dev(tmp_path_factory.mktemp("bao")) as made:
        yield made


@pytest.fixture(scope="session")
def numbers() -> Iterator[int]:
    return itertools.count(1)


@pytest.fixture
def place(bao: Bao, numbers: Iterator[int]) -> Place:
    """Separate mounts with the credentials of two tenants."""
    number = next(numbers)
    made = Place(bao, f"kv{number}", f"approle{number}").furnish()
    made.put("t-100", "id-100", "secret-100")
    made.put("t-200", "id-200", "secret-200")
    return made


@pytest.fixture
def proxy(place: Place) -> Iterator[Proxy]:
    """A proxy in front of the server."""
    with running_proxy(place.bao.url) as made:
        yield made


@pytest.fixture
def own(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bao]:
    """A private server, which the test may seal and stop."""
    server.needed()
    with server.dev(tmp_path_factory.mktemp("bao")) as made:
        yield made
