"""Both operators in local mode: every command of their page."""

from __future__ import annotations

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.pages import steps

pytestmark = pytest.mark.real_time


def test_the_page_works(newcomer: Newcomer) -> None:
    start, export, create, change, delete = steps("docs/how-to/environment.md")
    newcomer.start(start.text)
    newcomer.export(export.text)
    said = newcomer.follow(create)
    assert said.count(" Active ") == 9
    assert '"name":"DATABASE_HOST","value":"203.0.113.1"' in said
    assert "60 GB, Active" in newcomer.follow(change)
    newcomer.run("kubectl delete component shop --cascade=orphan --dry-run=server")  # refused only for Aruba's kinds
    newcomer.follow(delete)
    assert newcomer.run("kubectl get aruba,components,blueprints,deployments") == ""
    newcomer.interrupt()
