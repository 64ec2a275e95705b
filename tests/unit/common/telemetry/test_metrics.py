"""The names and labels of the metrics that both operators have."""

from __future__ import annotations

import pytest

from hooks.common.telemetry.metrics import MAX_LABEL_VALUES, Metrics


def value(metrics, name, **labels):  # of the sample with these labels, or None if it was never recorded
    return metrics.registry.get_sample_value(name, labels)


def test_metric_names_have_the_prefix_and_the_documented_labels():
    metrics = Metrics("aruba")
    metrics.record_webhook("VPC", "sync", "ok", 0.2)
    metrics.record_kube_request("PATCH", "vpcs", 200, 0.01)
    metrics.record_pass("VPC", before=("", ""), after=("Creating", "ShallSynchronize"), ok=True, seconds=0.5)
    assert value(metrics, "aruba_hook_duration_seconds_sum", kind="VPC", hook="sync", outcome="ok") == 0.2
    assert value(metrics, "aruba_phase_transitions_total", kind="VPC", **{"from": "", "to": "Creating"}) == 1
    name = "aruba_kubernetes_request_duration_seconds_count"
    assert value(metrics, name, verb="PATCH", resource="vpcs", status="200") == 1
    labels = {"previous_phase": "", "previous_reason": "", "phase": "Creating", "reason": "ShallSynchronize"}
    name = "aruba_reconcile_step_duration_seconds_sum"
    assert value(metrics, name, resource_kind="VPC", result="success", **labels) == 0.5


@pytest.mark.parametrize(("ok", "after"), [(False, "Failed"), (True, "Active")])
def test_only_a_successful_change_of_phase_counts_as_a_transition(ok, after):
    metrics = Metrics("aruba")
    metrics.record_pass("VPC", before=("Active", ""), after=(after, ""), ok=ok, seconds=0.1)  # phase and reason
    assert value(metrics, "aruba_phase_transitions_total", kind="VPC", **{"from": "Active", "to": after}) is None


def test_label_values_beyond_the_limit_are_counted_as_other():
    metrics = Metrics("aruba")
    for n in range(MAX_LABEL_VALUES + 100):
        metrics.record_kube_request("GET", f"kind-{n}", 200, 0.1)
    name = "aruba_kubernetes_request_duration_seconds_count"
    assert value(metrics, name, verb="GET", resource="other", status="200") == 100
    assert value(metrics, name, verb="GET", resource="kind-0", status="200") == 1


def test_two_registries_in_one_process_are_independent():
    first, second = Metrics("aruba"), Metrics("aruba")
    first.record_webhook("VPC", "sync", "ok", 0.2)
    assert value(second, "aruba_hook_duration_seconds_sum", kind="VPC", hook="sync", outcome="ok") is None
    assert b"aruba_hook_duration_seconds_sum{" in first.render()
