"""Runs every command of the web server tutorial and of the page about manifests, in a real shell."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.pages import TOP, steps

pytestmark = pytest.mark.real_time

NO_SERVER = """
curl() { echo curl "$@"; }
ssh() { echo ssh "$@"; }
type ssh-keygen >/dev/null || ssh-keygen() { grep -o 'ssh-ed.*' docs/reference/samples/keypairs* >website-key.pub; }
"""
SHORT = '{"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project", "metadata": {"name": "db"}, "spec": {}}'


def test_both_pages_work(newcomer: Newcomer, checkout: Path) -> None:
    (checkout / "docs").symlink_to(TOP / "docs")
    start, exports, *_ = steps("docs/tutorial/first-steps.md")
    newcomer.start(start.text)
    newcomer.export(exports.text)
    printed = [newcomer.run(NO_SERVER + step.text) for step in steps("docs/tutorial/web-server.md")]
    assert len(re.findall(r"^\S+ .*\bActive\b", printed[3], re.MULTILINE)) == 11
    assert re.search(r"deploy@\d+\.\d+\.\d+\.\d+", printed[4])
    assert newcomer.run("kubectl get aruba --ignore-not-found") == ""
    for step in steps("docs/how-to/manifests.md"):
        newcomer.run(step.text)
    warned = newcomer.run(f"! kubectl apply --dry-run=server --warnings-as-errors -f - 2>&1 <<<'{SHORT}'")
    assert "Warning: Project db: the name 'db' is invalid in the cloud" in warned
    newcomer.interrupt()
