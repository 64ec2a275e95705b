"""The fixtures for tests of local mode: a plain process, and a reader who follows the documentation."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.process.local.process import LocalModeProcess, running_local_mode
from tests.process.local.reader import GuideReader
from tests.support.pages import REPO_ROOT


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """Links to this repository, with its own state. Tools are not installed again."""
    for name in (".ci", "Makefile", "docs", "hooks", "pyproject.toml", "requirements"):
        (tmp_path / name).symlink_to(REPO_ROOT / name)
    (tmp_path / ".venv").symlink_to(sys.prefix)
    for stamp in (".local", ".component"):  # so make takes these tools for installed
        (Path(sys.prefix) / stamp).touch()
    return tmp_path


@pytest.fixture
def reader_type() -> type[GuideReader]:
    """A test can set this parameter to a reader who follows the steps in another way."""
    return GuideReader


@pytest.fixture
def new_reader(checkout: Path, reader_type: type[GuideReader]) -> Iterator[GuideReader]:
    """A reader who has not started local mode."""
    with closing(reader_type(checkout)) as reader:
        yield reader


@pytest.fixture
def reader(new_reader: GuideReader) -> GuideReader:
    """A reader who has started local mode."""
    new_reader.start_local_mode()
    return new_reader


@pytest.fixture(scope="module")
def local(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalModeProcess]:
    """One process of local mode for all tests of a module."""
    with running_local_mode(tmp_path_factory.mktemp("local")) as local:
        yield local
