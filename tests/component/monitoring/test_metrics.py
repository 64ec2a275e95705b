"""The metrics of the Component operator, and the reference page, dashboard and alerts that name them."""

from __future__ import annotations

import asyncio
import re

import pytest
import yaml

from hooks.component.monitoring.collectors import LISTING_TTL  # seconds for which scrapes share a list
from tests.support.alerts import check_names, queries
from tests.support.component.app import deployment
from tests.support.component.git_team import REPOSITORY, child, folder, git_team
from tests.support.component.monitoring import events, metric_values, scrape
from tests.support.component.pipeline import running_pipeline
from tests.support.component.rollbacks import claim
from tests.support.component.running import HOOKS, running_components
from tests.support.component.user import blueprint, component, config_map
from tests.support.faults import KUBE_FOR_HOOKS
from tests.support.pages import REPO_ROOT

MONITORING = REPO_ROOT / "helm/component-operator/monitoring"
METRICS_PAGE = REPO_ROOT / "docs/reference/component-operator/metrics.md"


@pytest.mark.core
async def test_an_open_question_is_a_metric_although_the_component_is_ready(cluster, user) -> None:
    await user.install(config_map("a"), claim("orders"), claim("logs"))
    assert metric_values(await scrape(cluster, HOOKS), "component_unconfirmed") == [0]
    await user.install(config_map("a"), as_revision=2)
    await asyncio.sleep(LISTING_TTL)
    assert metric_values(await scrape(cluster, HOOKS), "component_unconfirmed") == [2]


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_data_that_waits_for_a_suspended_component_counts_as_unconfirmed(tmp_path) -> None:
    def repository(*objects, suspend=False):
        apps = folder("apps", child("shop"), child("other", suspend=suspend))
        return apps | folder("other", config_map("a")) | folder("shop", config_map("b"), *objects)

    async with git_team(tmp_path, repository(claim("data"))) as team:
        for suspend, waiting in ((True, 1), (False, 0)):
            await team.merge(repository(suspend=suspend))
            await asyncio.sleep(70)
            assert metric_values(await scrape(team.cluster, HOOKS), "component_unconfirmed", name="shop") == [waiting]


@pytest.mark.core
async def test_a_source_that_has_stopped_delivering_gives_a_warning_and_a_metric() -> None:
    async with running_pipeline(folder("apps", config_map("a"))) as pipeline:
        for is_down in (True, False):
            pipeline.flux.down = {REPOSITORY} if is_down else set()
            await pipeline.merge(folder("apps", config_map("a", text="unsigned")))
            assert (await pipeline.status("root"))["state"] == "Ready"
            assert metric_values(await scrape(pipeline.cluster, HOOKS), "component_source_stale") == [is_down]
            last = (await events(pipeline.user, "Component"))[-1]
            assert (last["type"], last["reason"]) == (("Warning", "StaleSource") if is_down else ("Normal", "Ready"))
            causes = await pipeline.run.root_causes("component why root")
            assert list(causes) == (["GitRepository/repo"] if is_down else [])


async def test_an_idle_replica_reports_the_same_components_and_drops_deleted_ones(cluster, user) -> None:
    cluster.start_hooks("idle.test")  # a replica that Metacontroller never calls
    await user.apply(component("paused", suspend=True))
    await user.deploy(config_map("a"), deployment("web"))
    await user.until_status("Processing", "Deployment")
    for host in (HOOKS, "idle.test"):
        metrics = await scrape(cluster, host)
        assert sorted(metric_values(metrics, "component_state", name="app")) == [0, 0, 0, 0, 0, 1]  # one per state
        assert metric_values(metrics, "component_state", name="app", namespace="default", state="Processing") == [1]
        assert metric_values(metrics, "runtime_dependents_total", name="app") == [2]
        assert metric_values(metrics, "unready_dependents_total", name="app") == [1]
        assert metric_values(metrics, "component_suspended") == [0, 1]  # `app` and `paused`
    await user.remove()
    await asyncio.sleep(LISTING_TTL)
    for host in ("idle.test", HOOKS):
        metrics = await scrape(cluster, host)
        assert metric_values(metrics, "", name="app") == []  # "" matches the end of every metric's name
    for action, values in (("create", [2]), ("update", []), ("delete", [2])):
        assert metric_values(metrics, "operations_total", action=action) == values
    assert metric_values(metrics, "reconcile_errors_total") == []


async def test_scrapes_share_one_list_of_components_and_show_no_old_state_if_it_fails(cluster, user) -> None:
    await user.apply(component("app", suspend=True))
    await asyncio.sleep(1)
    before = len(cluster.requests)
    cluster.net.latency = 0.01  # makes the scrapes overlap
    for metrics in await asyncio.gather(*(scrape(cluster) for _ in range(3))):
        assert metric_values(metrics, "listing_success") == [1]
        assert sum(metric_values(metrics, "runtime_requests_total")) == len(cluster.requests) == before + 1
    cluster.net.cut(KUBE_FOR_HOOKS)  # the operator can no longer reach Kubernetes
    await asyncio.sleep(LISTING_TTL)
    metrics = await scrape(cluster)
    assert (metric_values(metrics, "listing_success"), metric_values(metrics, "component_state")) == ([0], [])


async def test_passes_in_observe_mode_are_counted_so_that_no_alert_fires(cluster, user) -> None:
    cluster.operator = cluster.start_hooks(mode="observe")
    await user.apply(component("app"))
    await asyncio.sleep(600)
    assert metric_values(await scrape(cluster), "reconcile_total")[0] > 1


async def test_page_dashboard_and_alerts_name_only_metrics_and_labels_that_exist() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(blueprint("bad", "{{ broken"), component("bad"))
        await user.install(config_map("a"))
        await user.until_state("Error", "bad")
        metrics = [
            item for item in await scrape(cluster) if item.samples and not re.search("^process_|_created$", item.name)
        ]

    rows = re.findall(r"\n\| `(component_\w+)` \| (\w+) \|(.*?)\|", METRICS_PAGE.read_text())
    assert {name: (kind, set(re.findall(r"\w+", labels))) for name, kind, labels in rows} == {
        item.samples[0].name.removesuffix("_bucket"): (item.type, set(item.samples[0].labels) - {"le"})
        for item in metrics
    }
    served = {sample.name: set(sample.labels) for family in metrics for sample in family.samples}
    (group,) = yaml.safe_load((MONITORING / "alerts.yaml").read_text())["groups"]
    guide = (REPO_ROOT / "docs/operate/monitor.md").read_text()
    assert [rule["alert"] for rule in group["rules"]] == re.findall(r"\n\| \[`(Component\w+)`", guide)
    for query, legend_labels in queries(MONITORING):
        check_names(query, legend_labels, served)  # the query may use only served metrics and labels
        for name, selector in re.findall(r"(\w+){(.*?)}", query):
            assert metric_values(metrics, name, **dict(re.findall(r'(\w+)!?="(.*?)"', selector))), query
