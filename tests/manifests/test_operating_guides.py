"""The values in the guides that apply to both charts work, and each alert links to its troubleshooting entry."""

from __future__ import annotations

import re

import pytest
import yaml

from tests.docs.markdown import anchors
from tests.manifests.chart.rendering import HOOK_TOKEN, IMAGE, MINIMAL_VALUES, merged, nested, only, render
from tests.support.pages import REPO_ROOT, steps
from tools.charts import COMPONENT_RELEASE, Object

BOTH_CHARTS = pytest.mark.parametrize("chart", ["aruba-cloud-operator", "component-operator"])
TROUBLESHOOTING = "docs/troubleshooting.md"


def rendered(chart: str, values: Object) -> list[Object]:
    if chart == "component-operator":
        return render(merged(IMAGE | HOOK_TOKEN, values), *COMPONENT_RELEASE)  # Namespace, release name, chart folder
    return render(merged(MINIMAL_VALUES, values))


def runbook_urls(chart: str, docs_url: str) -> dict[str, str]:
    found = rendered(chart, {"prometheusRule": {"enabled": True, "docsURL": docs_url}})
    (group,) = only("PrometheusRule", found)["spec"]["groups"]
    return {rule["alert"]: rule["annotations"]["runbook_url"] for rule in group["rules"]}


@BOTH_CHARTS
@pytest.mark.sweep
def test_each_alert_links_to_a_troubleshooting_entry_that_lists_it(chart: str) -> None:
    text = (REPO_ROOT / TROUBLESHOOTING).read_text()
    for alert, url in runbook_urls(chart, "").items():
        page, anchor = url.split("#")
        assert page == TROUBLESHOOTING
        assert anchor in anchors(text)
        assert re.search(rf"\(#{anchor}\).*`{alert}`", text), alert


@pytest.mark.sweep
@pytest.mark.core
def test_the_monitoring_guide_lists_all_alerts_with_the_same_links() -> None:
    listed = re.findall(r"\n\| \[`(\w+)`\]\(\.\./(.*?)\)", (REPO_ROOT / "docs/operate/monitor.md").read_text())
    expected = runbook_urls("aruba-cloud-operator", "") | runbook_urls("component-operator", "")
    assert [(alert, f"docs/{link}") for alert, link in listed] == list(expected.items())


@BOTH_CHARTS
@pytest.mark.parametrize("slash", ["", "/"])
@pytest.mark.sweep
def test_docs_url_makes_the_links_absolute(chart: str, slash: str) -> None:
    expected = {alert: f"https://git.example/main/{url}" for alert, url in runbook_urls(chart, "").items()}
    assert runbook_urls(chart, f"https://git.example/main/docs{slash}") == expected


@BOTH_CHARTS
@pytest.mark.parametrize(
    ("page", "section"),
    [
        ("operate/monitor", "Set up metrics"),
        ("operate/install", "Run behind a proxy"),
        ("operate/performance", "Set the resources"),
        ("operate/rotate", "Encrypt the calls"),
    ],
)
@pytest.mark.sweep
def test_both_charts_accept_the_values_of_a_guide(chart: str, page: str, section: str) -> None:
    guide_values = [yaml.safe_load(step.text) for step in steps(f"docs/{page}.md", section) if step.file]
    assert guide_values
    for values in guide_values:
        assert rendered(chart, values) != rendered(chart, {})


@pytest.mark.sweep
@pytest.mark.core
def test_the_address_that_the_notifications_guide_sets_is_in_the_operators_deployment() -> None:
    path, address = steps("docs/operate/monitor.md", "Send notifications")[0].text.split()[-1].split("=")
    assert address in str(only("Deployment", rendered("component-operator", nested(path, address))))
