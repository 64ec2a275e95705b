"""`PREBUILT` replaces programs that `make e2e` would build."""

import pytest

from tests.e2e.controlplane.build import CannotBuild, binary


def test_a_program_in_the_folder_is_used(tmp_path, monkeypatch):
    (tmp_path / "kube-apiserver").touch()
    monkeypatch.setenv("PREBUILT", str(tmp_path))
    assert binary("kube-apiserver") == tmp_path / "kube-apiserver"


@pytest.mark.parametrize("folder", [".", "missing"])
def test_a_folder_without_any_of_the_programs_is_refused(folder, tmp_path, monkeypatch):
    """Otherwise the tests would run against another release than the one that was meant."""
    monkeypatch.setenv("PREBUILT", str(tmp_path / folder))
    with pytest.raises(CannotBuild, match=r"PREBUILT is .*, which has none of .*kube-apiserver"):
        binary("kube-apiserver")
