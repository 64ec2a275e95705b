"""The metrics of the Aruba operator, and their reference page."""

from __future__ import annotations

import re
from pathlib import Path

from prometheus_client import ProcessCollector

from hooks.aruba.monitoring import CloudMetrics
from hooks.aruba.operator import METRICS_PREFIX
from hooks.common.telemetry.metrics import MAX_LABEL_VALUES, Metrics


def test_the_documented_metrics_and_labels_are_used():
    metrics = Metrics(METRICS_PREFIX)
    cloud = CloudMetrics(metrics)
    cloud.record_request("GET", "vpcs", 200, 0.3)  # it took 0.3 s
    cloud.count_create("VPC", "made")  # the other outcomes are "refused" and "unknown"
    cloud.count_credential("single", "ok")  # one attempt to get a token, in the tenant mode with a single API key
    cloud.record_listing_age("vpcs", 42)
    value = metrics.registry.get_sample_value
    assert value("aruba_cloud_requests_total", {"method": "GET", "collection": "vpcs", "status": "200"}) == 1
    assert value("aruba_cloud_request_duration_seconds_sum", {"method": "GET", "collection": "vpcs"}) == 0.3
    assert value("aruba_creates_total", {"kind": "VPC", "outcome": "made"}) == 1
    assert value("aruba_credentials_total", {"tenant_mode": "single", "outcome": "ok"}) == 1
    assert value("aruba_listing_age_seconds_sum", {"collection": "vpcs"}) == 42


def test_the_reference_page_lists_every_metric_with_its_labels():
    page = (Path(__file__).parents[3] / "docs" / "reference" / "metrics.md").read_text()
    rows = re.findall(r"^\| `(aruba_\w+)` \| (\w+) \| (.+?) \| (.+?) \|$", page.partition("## Coming")[0], re.MULTILINE)
    listed = [
        (name.removesuffix("_total"), kind, tuple(re.findall(r"`(\w+)`", labels)), text)
        for name, kind, labels, text in rows
    ]
    metrics = Metrics(METRICS_PREFIX)
    CloudMetrics(metrics)
    registered = [
        (metric._name, metric._type, tuple(metric._labelnames), metric._documentation)
        for metric in metrics.registry._collector_to_names
        if not isinstance(metric, ProcessCollector)
    ]
    assert sorted(listed) == sorted(registered)


def test_the_number_of_tenants_in_the_metrics_is_bounded():
    metrics = Metrics(METRICS_PREFIX)
    cloud = CloudMetrics(metrics)
    for number in range(MAX_LABEL_VALUES + 3):
        cloud.count_key_failure(f"t-{number}", "missing")
    value = metrics.registry.get_sample_value
    assert value("aruba_tenant_key_failures_total", {"tenant": "t-0", "outcome": "missing"}) == 1
    assert value("aruba_tenant_key_failures_total", {"tenant": "other", "outcome": "missing"}) == 3
