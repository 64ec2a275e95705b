"""Where `make e2e` gets its programs, and what it says if it cannot."""

import subprocess
import sys

import pytest

from tests.e2e.programs import NAMES, PACKAGES, Unavailable, binary, cache_home, install
from tests.support.pages import REPO_ROOT
from tests.support.scripts import write_python_program

pytestmark = pytest.mark.sweep

MICROMAMBA = """
import pathlib, sys
with open({calls!r}, "a") as calls:
    print(*sys.argv[1:], file=calls)
(prefix,) = (word.removeprefix("--prefix=") for word in sys.argv if word.startswith("--prefix="))
pathlib.Path(prefix, "bin").mkdir(parents=True)
for name in {names}:
    pathlib.Path(prefix, "bin", name).touch()
{final_code}
"""


@pytest.fixture(autouse=True)
def bare_machine(tmp_path, monkeypatch):
    """Points the cache of programs and PATH at empty folders, and unsets PREBUILT."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("PREBUILT", raising=False)


def write_fake_micromamba(folder, final_code=""):
    """The script makes empty programs and then runs `final_code`. Returns the file that lists its calls."""
    calls = folder / "calls"
    code = MICROMAMBA.format(calls=str(calls), names=list(PACKAGES), final_code=final_code)
    write_python_program(folder / "micromamba", code)
    return calls


def run_installer(*names):
    """Runs `tests.e2e.programs` for these programs, without any installed Python package."""
    words = [sys.executable, "-S", "-m", "tests.e2e.programs", *names]
    return subprocess.run(words, cwd=REPO_ROOT, capture_output=True, text=True, check=False)


def test_a_program_in_the_prebuilt_folder_is_preferred_and_the_others_are_installed(tmp_path, monkeypatch):
    calls = write_fake_micromamba(tmp_path)
    install(["kube-apiserver"])
    for name in ("kube-apiserver", "etcd"):
        (tmp_path / name).touch()
    monkeypatch.setenv("PREBUILT", str(tmp_path))
    install(["kube-apiserver", "etcd", "helm"])
    assert binary("kube-apiserver") == tmp_path / "kube-apiserver"
    assert binary("helm").is_relative_to(cache_home())
    assert PACKAGES["etcd"] not in calls.read_text()


@pytest.mark.parametrize("folder", [".", "missing"])
def test_a_prebuilt_folder_without_any_of_the_programs_is_refused(folder, tmp_path, monkeypatch):
    """Otherwise the tests would run against another release than the one that was meant."""
    monkeypatch.setenv("PREBUILT", str(tmp_path / folder))
    with pytest.raises(Unavailable, match=r"PREBUILT is .*, which has none of .*kube-apiserver"):
        binary("kube-apiserver")


@pytest.mark.parametrize(
    ("names", "advice"),
    [
        (["helm"], "Cannot get helm: install micromamba, or name their folder with PREBUILT=FOLDER"),
        (["kstatus"], "Cannot get kstatus: install Go 1.26 or newer, or "),
        ([], "kubeconform: install micromamba and Go 1.26 or newer, or "),
        (["kubeadm"], "kubeadm is unknown: choose from etcd, "),
    ],
)
def test_the_installer_says_in_one_line_what_to_do_about_a_missing_tool_or_unknown_program(names, advice):
    done = run_installer(*names)
    assert (done.returncode, done.stdout) == (1, "")
    (line,) = done.stderr.splitlines()
    assert advice in line


def test_a_complete_prebuilt_folder_needs_neither_micromamba_nor_go(tmp_path, monkeypatch):
    for name in NAMES:
        (tmp_path / name).touch()
    monkeypatch.setenv("PREBUILT", str(tmp_path))
    assert run_installer().returncode == 0


def test_the_pinned_packages_are_installed_once_and_only_from_conda_forge(tmp_path):
    calls = write_fake_micromamba(tmp_path)
    install(list(PACKAGES))
    install(list(PACKAGES))
    (call,) = calls.read_text().splitlines()
    assert {"--override-channels", "--channel=conda-forge", *PACKAGES.values()} <= set(call.split())


def test_a_program_counts_as_missing_after_its_pinned_version_has_changed(tmp_path, monkeypatch):
    write_fake_micromamba(tmp_path)
    install(["helm"])
    monkeypatch.setitem(PACKAGES, "helm", "kubernetes-helm==9.9.9")
    with pytest.raises(Unavailable, match="helm is missing: run make e2e"):
        binary("helm")


@pytest.mark.parametrize(
    ("final_code", "message"),
    [("sys.exit('no network')", "micromamba create failed: no network\n"), ("import os; os.kill(os.getppid(), 9)", "")],
    ids=["failed", "killed"],
)
def test_a_program_counts_as_missing_after_an_interrupted_installation(final_code, message, tmp_path):
    write_fake_micromamba(tmp_path, final_code)
    assert run_installer("helm").stderr == message
    with pytest.raises(Unavailable, match="helm is missing"):
        binary("helm")
    write_fake_micromamba(tmp_path)
    install(["helm"])
    assert binary("helm").is_file()
