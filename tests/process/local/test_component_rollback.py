"""The page about rollbacks, in local mode."""

from __future__ import annotations

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.pages import steps

pytestmark = [pytest.mark.real_time, pytest.mark.sweep]

IMAGE = "kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[0].image}'"


def test_an_upgrade_is_undone_by_the_operator_and_by_hand(newcomer: Newcomer, checkout) -> None:
    newcomer.start("make local OPERATOR=component")
    newcomer.export('export PATH="$PWD/.venv/bin:$PATH" KUBECONFIG=<the path that make local printed>')
    images = []
    for step in steps("docs/how-to/component-rollback.md"):
        if step.file:
            (checkout / step.file).write_text(step.text)
            continue
        for line in step.text.splitlines():
            newcomer.run(line)
            images += [newcomer.run(IMAGE).strip()] if line.startswith("kubectl component") else []
    assert images == ["nginx:1.28", "nginx:1.28", "nginx:1.29"]
