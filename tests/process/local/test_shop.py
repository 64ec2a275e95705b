"""Runs examples/shop in local mode. `new_reader` runs a guide's commands, and must first start local mode.

tests/e2e/test_shop.py follows the rest of its guide.
"""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from hooks.__main__ import main
from hooks.cli.commands.local.repository import read_repository
from tests.process.local.reader import GuideReader
from tests.support.pages import REPO_ROOT, steps

pytestmark = pytest.mark.real_time

PAGE = "docs/start/shop.md"
EXAMPLE = REPO_ROOT / "examples/shop"


@pytest.mark.sweep
def test_the_shop_becomes_ready_and_edits_of_its_files_are_deployed(new_reader: GuideReader) -> None:
    start, apply = (step for step in steps(PAGE) if step.section.startswith("1."))
    new_reader.start(start.text)
    new_reader.follow(apply)
    new_reader.export(apply.text.splitlines()[0])  # later commands need the variables of its first line
    new_reader.follow_page(PAGE, "Check")
    new_reader.follow_page(PAGE, "Promote", "Roll back")


@pytest.mark.sweep
def test_deleting_the_cluster_file_keeps_the_environments(new_reader: GuideReader) -> None:
    start, apply = (step for step in steps(PAGE) if step.section.startswith("1."))
    new_reader.start(start.text)
    new_reader.follow(apply)
    new_reader.export(apply.text.splitlines()[0])
    new_reader.run("kubectl delete -f shop/cluster.yaml --wait=false")
    new_reader.run("kubectl apply -f shop/cluster.yaml")
    new_reader.follow_page(PAGE, "Stop following")
    listed = new_reader.run(
        "kubectl get components -A -o jsonpath='{..deletionTimestamp}{.items[*].metadata.namespace}'"
    )
    assert listed == "shop-dev shop-prod"


def test_check_accepts_the_shop_and_finds_misspelt_values(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["check", str(EXAMPLE)]) == 0
    copy = shutil.copytree(EXAMPLE, tmp_path / "shop")
    for name, line in (("dev", "    replica: 1\n"), ("prod", "")):
        file = copy / f"environments/{name}.yaml"
        file.write_text(file.read_text().replace("protected: true", "protected: true, protect: true") + line)
    assert main(["check", str(copy)]) == 1
    printed = capsys.readouterr().out
    assert "'replica'" in printed
    assert "'protect'" in printed


def test_copying_the_example_refuses_a_non_empty_folder(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "README.md").write_text("mine")
    assert main(["local", "--example", str(tmp_path), "--state-dir", str(tmp_path / "state")]) == 2
    assert "pass a new folder" in capsys.readouterr().err
    assert [file.read_text() for file in tmp_path.iterdir()] == ["mine"]


def test_the_served_repository_omits_gitignored_files_and_the_state_folder(tmp_path: Path) -> None:
    """Local mode serves a folder in place of a Git repository, with the files that a commit would have."""
    for name in (".git/HEAD", ".venv/pyvenv.cfg", "state/log", "states/a.yaml", ".gitignore"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(".venv/")
    assert set(read_repository(tmp_path, tmp_path / "state")) == {".gitignore", "states/a.yaml"}
