"""What happens to a test whose release is not in the history."""

import pytest

from tests.support.releases import extract_release

MISSING_COMMIT = "0" * 40


@pytest.mark.parametrize(("required", "outcome"), [("", pytest.skip.Exception), ("1", pytest.fail.Exception)])
def test_a_missing_commit_skips_the_test_unless_the_history_is_required(tmp_path, monkeypatch, required, outcome):
    monkeypatch.setenv("REQUIRE_HISTORY", required)
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match="git fetch --unshallow") as raised:
        extract_release(MISSING_COMMIT, tmp_path, "crds")
    assert raised.type is outcome
