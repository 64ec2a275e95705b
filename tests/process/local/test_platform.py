"""The platform in local mode: every command of its page."""

from __future__ import annotations

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.pages import steps

pytestmark = [pytest.mark.real_time, pytest.mark.sweep]


def test_the_page_works(newcomer: Newcomer) -> None:
    start, export, create, change, delete, wordpress = steps("docs/how-to/platform.md")
    newcomer.start(start.text)
    newcomer.export(export.text)
    assert "secret/database" in newcomer.follow(create)
    assert "deployment.apps/web condition met" in newcomer.follow(change)
    newcomer.follow(delete)
    assert " Active " in newcomer.follow(wordpress)
    assert newcomer.run("kubectl get aruba,components,blueprints") == ""
    newcomer.interrupt()
