"""Runs every command of docs/tutorial/first-steps.md in order, in a real shell."""

from __future__ import annotations

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

PAGE = "docs/tutorial/first-steps.md"


@pytest.mark.quick
def test_the_tutorial_works(newcomer: Newcomer) -> None:
    found = steps(PAGE)
    assert [step.text for step in found[:1]] == ["make local"]
    newcomer.start(found[0].text)
    newcomer.export(found[1].text)
    printed = {step.section: newcomer.run(step.text) for step in found[2:]}
    assert "vpc.arubacloud.com/net-a created" in printed["2. Create a project and a network in it"]
    watched = printed["3. Watch"]
    assert "vpc.arubacloud.com/net-a condition met" in watched
    assert "Sent the request to create this VPC" in watched
    assert 'project.arubacloud.com "shop" deleted' in printed["4. Delete the project"]
    assert newcomer.run("kubectl get vpcs,projects --ignore-not-found") == ""
    newcomer.interrupt()
    newcomer.run("! kubectl get projects --request-timeout=5s 2>/dev/null")
