"""Lets Prometheus' own tool evaluate the alerts and parse the queries of the dashboards."""

from __future__ import annotations

import json
import subprocess

import pytest
import yaml

from tests.e2e.debian import promtool
from tests.support.alerts import queries
from tests.support.pages import REPO_ROOT

VPC_LABELS = 'customresource_kind="VPC",namespace="shop",name="main"'
FAILED, READY = f'aruba_object_phase{{{VPC_LABELS},phase="Failed"}}', f"aruba_object_ready{{{VPC_LABELS}}}"
HOOK_CALLS = 'aruba_hook_duration_seconds_count{outcome="ok"}'
OVERDUE = 'aruba_schedule_overdue_timestamp_seconds{namespace="shop",name="nightly"}'
REFUSED_KEY = 'aruba_tenant_key_failures_total{tenant="acme",outcome="refused"}'
NO, YES, RISING, RECENTLY, ABSENT = "0x70", "1x70", "0+1x70", "0x60 1x10", "_x70"
"""Series of 70 minutes in promtool's notation: always 0, always 1, +1 each minute, 1 for the last ten, no samples."""
HEALTHY = {
    FAILED: NO,
    READY: YES,
    HOOK_CALLS: RISING,
    'aruba_cloud_requests_total{status="200"}': RISING,
    'aruba_cloud_requests_total{status="404"}': RISING,
    'aruba_credentials_total{outcome="ok"}': RISING,
    'aruba_credentials_total{outcome="found"}': RISING,
}


@pytest.mark.parametrize(
    ("series", "alert"),
    [
        ({}, None),
        ({FAILED: YES, READY: NO}, "ArubaObjectFailed"),
        ({FAILED: RECENTLY}, None),
        ({READY: NO}, "ArubaObjectStuck"),
        ({READY: NO, f"aruba_object_suspended{{{VPC_LABELS}}}": YES}, None),
        ({f"aruba_schedule_last_run_failed{{{VPC_LABELS}}}": YES}, "ArubaObjectStuck"),
        # The metric is the time at which the backup is overdue; the test runs at 4140 s.
        ({OVERDUE: "600x70"}, "ArubaBackupOverdue"),
        ({OVERDUE: "9000x70"}, None),
        ({OVERDUE: NO}, None),
        ({f'aruba_vpn_connection_state{{{VPC_LABELS},state="Down"}}': YES}, "ArubaVPNTunnelDown"),
        ({f'aruba_vpn_connection_state{{{VPC_LABELS},state="Unknown"}}': YES}, None),
        ({f'aruba_job_last_result{{{VPC_LABELS},state="Failed"}}': YES}, "ArubaScheduledJobFailed"),
        ({f'aruba_job_last_result{{{VPC_LABELS},state="Unknown"}}': YES}, None),
        ({'aruba_cloud_requests_total{status="503",collection="executions"}': RISING}, None),
        ({HOOK_CALLS: YES}, "ArubaOperatorNotWorking"),
        ({HOOK_CALLS: ABSENT}, "ArubaOperatorNotWorking"),
        (dict.fromkeys(HEALTHY, ABSENT), None),
        ({'aruba_credentials_total{outcome="refused"}': RISING}, "ArubaCredentialsFailing"),
        ({'aruba_credentials_total{outcome="refused"}': RECENTLY}, None),
        ({'aruba_credentials_total{outcome="refused"}': "0x53 1+1x6 7x9"}, None),  # seven minutes, which are over
        ({REFUSED_KEY: RISING, 'aruba_credentials_total{outcome="refused"}': RISING}, "ArubaCredentialsFailing"),
        ({'aruba_cloud_requests_total{status="503"}': RISING}, "ArubaCloudFailing"),
        ({'aruba_cloud_requests_total{status="0"}': RISING}, "ArubaCloudFailing"),  # status 0: no response
    ],
)
def test_only_the_right_alert_fires(tmp_path, series, alert):
    expected = [{"labels": f'{{alertname="{alert}"}}', "value": 1}] if alert else []
    firing = 'sum by (alertname) (ALERTS{alertstate="firing"})'
    check_firing(tmp_path, series, firing, expected)


def test_the_alert_about_a_key_names_its_tenant_and_one_about_vault_names_none(tmp_path):
    series = {REFUSED_KEY: RISING, 'aruba_credentials_total{outcome="unreachable"}': RISING}
    labels = ('{outcome="refused",tenant="acme"}', '{outcome="unreachable"}')
    expected = [{"labels": text, "value": 1} for text in labels]
    check_firing(tmp_path, series, 'sum by (tenant, outcome) (ALERTS{alertstate="firing"})', expected)


def check_firing(tmp_path, series, firing, expected):
    """Checks the samples of the query `firing`, if these series replace the healthy ones."""
    test = {
        "interval": "1m",
        "input_series": [{"series": name, "values": values} for name, values in (HEALTHY | series).items()],
        "promql_expr_test": [{"expr": firing, "eval_time": "69m", "exp_samples": expected}],
    }
    rules = str(REPO_ROOT / "helm/aruba-cloud-operator/monitoring/alerts.yaml")
    (tmp_path / "test.yaml").write_text(json.dumps({"rule_files": [rules], "tests": [test]}))
    subprocess.run([promtool(), "test", "rules", tmp_path / "test.yaml"], check=True)


@pytest.mark.parametrize("chart", ["aruba-cloud-operator", "component-operator"])
def test_prometheus_accepts_all_rules_and_queries(tmp_path, chart):
    folder = REPO_ROOT / "helm" / chart / "monitoring"
    expressions = [
        query.replace("$__rate_interval", "5m") for query, _ in queries(folder) if "label_values" not in query
    ]
    rules = [{"record": f"query{number}", "expr": query} for number, query in enumerate(expressions)]
    (tmp_path / "rules.yaml").write_text(yaml.safe_dump({"groups": [{"name": "queries", "rules": rules}]}))
    subprocess.run([promtool(), "check", "rules", folder / "alerts.yaml", tmp_path / "rules.yaml"], check=True)
