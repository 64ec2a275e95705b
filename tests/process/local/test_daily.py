"""Runs the commands of docs/how-to/daily.md with the real kubectl. tests/e2e runs those of the live page."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from tests.process.local.command import KUBECTL, Local
from tests.process.local.conftest import Newcomer
from tests.support.pages import TOP, steps

pytestmark = pytest.mark.real_time

PAGE = "docs/how-to/daily.md"


def test_the_page_works_and_fits_the_terminal(checkout: Path) -> None:
    local = Local(checkout)
    environ = {"KUBECONFIG": local.endpoints["kubeconfig"], "PATH": f"{KUBECTL.parent}:{os.environ['PATH']}"}
    user = Newcomer(checkout, **environ, XDG_STATE_HOME=str(checkout), COLUMNS="120", PYTHONPATH=str(TOP))
    try:
        printed = [user.follow(step) for step in steps(PAGE) if step.section != "The live page"]
    finally:
        local.stop()
    _, tree, why, paused, undeleted, _ = printed
    assert max(map(len, "".join(printed).splitlines())) <= 120
    page = (TOP / PAGE).read_text()
    assert tree[tree.index("NAME") : tree.index("WaitingForReferences")] in page
    assert why in page
    assert "CloudServer default/shop is Active (Suspended)" in paused
    assert "Undeleted: VPC default/shop" in undeleted
    assert (checkout / "aruba.mmd").read_text().startswith("flowchart")
