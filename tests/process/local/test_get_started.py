"""Follows the page "Get started" in local mode. tests/e2e/test_get_started.py installs the operators as it says."""

from __future__ import annotations

import re

import pytest

from tests.process.local.get_started import follow_get_started
from tests.process.local.reader import GuideReader
from tests.support.pages import warnings_in
from tests.support.plausible_quirks import plausible_quirks

pytestmark = pytest.mark.real_time

LIST_APPLICATION = "kubectl get components,blueprints,blueprintversions,deployments,services,secrets -o name"


@pytest.mark.core
def test_the_page_leads_to_an_application_and_a_server(reader: GuideReader) -> None:
    before = reader.run(LIST_APPLICATION)
    printed = follow_get_started(reader, "3.", "4.", "5.", "6./See the results")
    assert re.search(r"deploy@\d+\.\d+\.\d+\.\d+", printed)
    selector = reader.run("kubectl get service myapp -o jsonpath='{.spec.selector}'")
    assert selector == reader.run("kubectl get deployment myapp -o jsonpath='{.spec.template.metadata.labels}'")

    printed += follow_get_started(reader, "7.")
    assert warnings_in(printed) == []
    assert reader.resource_ids() == set()
    assert reader.run(LIST_APPLICATION) == before
    reader.interrupt()  # Ctrl-C in the first terminal
    reader.run("! kubectl get projects --request-timeout=5s 2>/dev/null")


def test_the_page_works_with_all_plausible_quirks(reader: GuideReader) -> None:
    reader.simulator("POST", "quirks", plausible_quirks(lag=2.0))  # the cloud lags by 2 s
    follow_get_started(reader, "3.", "4.", "5.", "7.")
    assert reader.resource_ids() == set()
