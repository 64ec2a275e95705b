import pytest


@pytest.fixture(autouse=True)
def _journal_of_undelete(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
