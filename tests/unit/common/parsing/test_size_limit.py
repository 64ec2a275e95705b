"""A file is refused before it can exhaust the memory."""

import io
from types import SimpleNamespace

import pytest

from hooks.__main__ import main
from hooks.common.parsing import files
from hooks.common.parsing.errors import InvalidFileError


@pytest.fixture
def huge_file(tmp_path, monkeypatch):
    """A sparse file of 4 GiB. Reading it fails the test."""
    path = tmp_path / "huge.yaml"
    with path.open("wb") as file:
        file.truncate(4 << 30)
    real = files._read_limited
    monkeypatch.setattr(files, "_read_limited", lambda *args: pytest.fail("read") if path in args else real(*args))
    return path


def test_the_size_of_a_file_is_checked_before_it_is_read(huge_file):
    with pytest.raises(InvalidFileError, match="more than 128 MiB"):
        files.read_file(huge_file)


def test_a_command_names_the_limit(huge_file, capsys):
    assert main(["render", "-f", str(huge_file)]) == 2
    assert "more than 128 MiB" in capsys.readouterr().err


@pytest.mark.parametrize("size", [8, 9])
def test_the_standard_input_is_read_only_up_to_the_limit(monkeypatch, size):
    monkeypatch.setattr(files, "MAX_FILE_BYTES", 8)
    monkeypatch.setattr("sys.stdin", SimpleNamespace(buffer=io.BytesIO(b"x" * size)))
    (found,) = files.read_files([files.STDIN]).values()
    assert isinstance(found, InvalidFileError) if size > 8 else found == b"x" * 8
