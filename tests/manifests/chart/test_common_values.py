"""The optional Metacontroller, and the values that people know from other charts."""

from __future__ import annotations

import json

import pytest

from tests.manifests.chart.all_options import ALL_OPTIONS, POD_SPEC_VALUES
from tests.manifests.chart.rendering import merged, nested, of_kind, only, pod_spec, render, render_error
from tests.manifests.schemas import schema_errors
from tools.charts import NAMESPACE


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("kind", "image"), [("Deployment", "aruba:1"), ("StatefulSet", "metacontroller/metacontroller:v4.22.8")]
)
def test_both_workloads_get_registry_pull_secrets_and_pod_values(kind, image):
    item = only(kind, render(ALL_OPTIONS))
    pod = item["spec"]["template"]
    assert schema_errors(json.dumps(item)) == ()  # valid for each tested Kubernetes version
    assert POD_SPEC_VALUES.items() <= pod["spec"].items()
    assert pod["spec"]["imagePullSecrets"] == [{"name": "a"}, {"name": "b"}]
    assert pod["spec"]["containers"][0]["image"] == f"mirror.example/{image}"
    assert item["spec"]["selector"]["matchLabels"].items() <= pod["metadata"]["labels"].items()


@pytest.mark.sweep
@pytest.mark.core
def test_values_set_the_name_annotations_common_labels_and_extra_objects():
    found = render(ALL_OPTIONS)
    deployment = only("Deployment", found, "cloud")
    assert (deployment["metadata"]["annotations"], deployment["spec"]["revisionHistoryLimit"]) == ({"a": "b"}, 0)
    unlabelled = {item["kind"] for item in found if item["metadata"].get("labels", {}).get("team") != "1"}
    assert unlabelled == {"CustomResourceDefinition", "Extra"}
    assert [item["metadata"]["name"] for item in of_kind("Extra", found)] == ["aruba", NAMESPACE]  # aruba: the release


def test_the_certificate_is_mounted_and_valid_for_the_webhook_url():
    found = render(ALL_OPTIONS)
    spec = only("Certificate", found)["spec"]
    url = of_kind("CompositeController", found)[0]["spec"]["hooks"]["sync"]["webhook"]["url"]
    assert url.startswith(f"https://{spec['dnsNames'][0]}:8443/")
    volumes = pod_spec(found)["volumes"]
    assert [volume["secret"]["secretName"] for volume in volumes if volume["name"] == "tls"] == [spec["secretName"]]


def test_only_the_charts_metacontroller_may_call_the_webhooks():
    found = render(ALL_OPTIONS)
    (rule,) = only("NetworkPolicy", found)["spec"]["ingress"]
    assert rule["from"] == [{"podSelector": only("StatefulSet", found)["spec"]["selector"]}]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        ("tls.existingSecret", "mine", "are both set"),
        ("tls.ca", "", "needs an issuer and its CA"),
        ("tls.certManager.issuerRef.name", "", "needs an issuer and its CA"),
        ("metacontroller.namespace", "other", "names an existing one"),
        ("metacontroller.serviceAccount", "other", "names an existing one"),
    ],
)
def test_contradictory_values_are_refused(path, value, message):
    assert message in render_error(merged(ALL_OPTIONS, nested(path, value)))  # `nested` expands the dotted path
