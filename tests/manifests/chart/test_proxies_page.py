"""The values for a proxy in docs/operate/install.md reach the Pods."""

from __future__ import annotations

import pytest
import yaml

from tests.manifests.chart.rendering import INSTALLATIONS, merged, only, render  # "token" is the minimal installation
from tests.support.pages import steps

pytestmark = pytest.mark.sweep


@pytest.mark.parametrize("file", ["proxy.yaml", "inspecting-proxy.yaml"])
def test_the_values_reach_the_container(file):
    (values,) = [yaml.safe_load(step.text) for step in steps("docs/operate/install.md") if step.file == file]
    pod = only("Deployment", render(merged(INSTALLATIONS["token"], values)))["spec"]["template"]["spec"]
    container = pod["containers"][0]
    present = [*container["env"], *container["volumeMounts"], *pod["volumes"]]
    assert all(item in present for items in values["controller"].values() for item in items)
