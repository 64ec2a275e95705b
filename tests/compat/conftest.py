"""The two versions that the tests compare."""

import pytest

from tests.compat.trees import Tree
from tests.support.pages import REPO_ROOT
from tests.support.releases import LATEST_RELEASE, extract_release


@pytest.fixture(scope="session")
def release(tmp_path_factory: pytest.TempPathFactory) -> Tree:
    root = extract_release(LATEST_RELEASE, tmp_path_factory.mktemp("release"), ".", ":!tests")
    return Tree(root, home=tmp_path_factory.mktemp("home"))


@pytest.fixture(scope="session")
def checkout(release: Tree) -> Tree:
    return Tree(REPO_ROOT, home=release.home)
