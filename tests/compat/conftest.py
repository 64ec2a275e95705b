"""The two versions that the tests compare."""

from pathlib import Path

import pytest

from tests.compat.trees import Tree
from tests.support.pages import REPO_ROOT
from tests.support.releases import LATEST_RELEASE, extract_release


@pytest.fixture(scope="session")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("home")


@pytest.fixture(scope="session")
def release(tmp_path_factory: pytest.TempPathFactory, home: Path) -> Tree:
    root = extract_release(LATEST_RELEASE, tmp_path_factory.mktemp("release"), ".", ":!tests")
    return Tree(root, home)


@pytest.fixture(scope="session")
def checkout(home: Path) -> Tree:
    return Tree(REPO_ROOT, home)
