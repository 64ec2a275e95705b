"""With the values of docs/operate/install.md, the Pods fit OpenShift's constraint `restricted-v2`."""

from __future__ import annotations

import pytest
import yaml

from tests.manifests.chart.rendering import INSTALLATIONS, merged, render
from tests.support.pages import steps

VOLUMES = {"configMap", "downwardAPI", "emptyDir", "projected", "secret"}  # the types that the constraint allows


@pytest.mark.sweep
@pytest.mark.core
def test_the_pods_leave_the_user_id_to_openshift():
    (values,) = [
        yaml.safe_load(step.text) for step in steps("docs/operate/install.md") if step.file == "openshift.yaml"
    ]
    # The installation "token" has the chart's minimal values.
    created = render(merged(INSTALLATIONS["token"], values | {"metacontroller": {"enabled": True}}))
    pods = [item["spec"]["template"]["spec"] for item in created if item["kind"] in ("Deployment", "StatefulSet")]
    assert len(pods) == 2  # the webhooks and Metacontroller
    for pod in pods:
        assert pod["securityContext"] == {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}}
        assert {key for volume in pod.get("volumes", []) for key in volume} <= {"name", *VOLUMES}
        (context,) = [container["securityContext"] for container in pod["containers"]]
        assert "runAsUser" not in context
        assert (context["allowPrivilegeEscalation"], context["capabilities"]) == (False, {"drop": ["ALL"]})
