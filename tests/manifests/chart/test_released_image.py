"""A released chart names its image in an annotation, and never combines that digest with a user's repository or tag."""

from __future__ import annotations

import pytest

from hooks import __version__
from tests.manifests.chart.rendering import API_KEY, HOOK_TOKEN, nested, render
from tools.charts import REPO_ROOT
from tools.release.chart_archive import copy_with_image

RELEASED_DIGEST, USER_DIGEST = f"sha256:{'a' * 64}", f"sha256:{'b' * 64}"
REPOSITORY = "released.example:5000/owner/operator"


@pytest.fixture(scope="module", params=["aruba-cloud-operator", "component-operator"])
def chart(request, tmp_path_factory):
    target = tmp_path_factory.mktemp("released") / request.param
    copy_with_image(REPO_ROOT / "helm" / request.param, target, f"{REPOSITORY}@{RELEASED_DIGEST}")
    return target


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, f"{REPOSITORY}@{RELEASED_DIGEST}"),
        (nested("image.tag", "9"), f"{REPOSITORY}:9"),
        (nested("image", {"tag": "9", "digest": USER_DIGEST}), f"{REPOSITORY}@{USER_DIGEST}"),
        (nested("image.registry", "mirror.example/cache/"), f"mirror.example/cache/owner/operator@{RELEASED_DIGEST}"),
        (
            nested("image.registry", "a.example") | nested("global.imageRegistry", "b.example"),
            f"b.example/owner/operator@{RELEASED_DIGEST}",
        ),
        (nested("image.repository", "own.example/operator"), f"own.example/operator:{__version__}"),
        (nested("image", {"registry": "own.example", "repository": "operator", "tag": "9"}), "own.example/operator:9"),
    ],
)
def test_every_pod_gets_the_selected_image(chart, values, expected):
    """`HOOK_TOKEN` and `API_KEY` are values that name the Secrets of the webhooks' token and of the cloud's key."""
    required = HOOK_TOKEN | API_KEY if chart.name == "aruba-cloud-operator" else HOOK_TOKEN
    found = [item for item in render(required | values, chart=chart) if item["kind"] in ("Deployment", "Job", "Pod")]
    pods = [item["spec"].get("template", item)["spec"] for item in found]
    assert {container["image"] for pod in pods for container in pod["containers"]} == {expected}
