from __future__ import annotations

import yaml

from hooks.common.webhook_api.controller import decorated_plurals
from tests.manifests.chart.rendering import CLIENT_CERT, HOOK_TOKEN, IMAGE, TLS, merged, nested, render
from tests.support.pages import steps
from tools.charts import COMPONENT_RELEASE

CHART = COMPONENT_RELEASE[2]  # the tuple has the Namespace, the release name and the chart's folder
REQUIRED_VALUES = IMAGE | HOOK_TOKEN  # the image, and the token with which Metacontroller calls the webhooks
GUIDE_VALUES = {  # the values files in the guides, by name
    step.file: yaml.safe_load(step.text)
    for page in ("operate/install", "operate/monitor", "reference/security")
    for step in steps(f"docs/{page}.md")
    if step.file in ("component-values.yaml", "monitoring.yaml", "namespaces.yaml")
}
# Components work only in the listed Namespaces, and act as the ServiceAccount `deployer`.
RESTRICTED = GUIDE_VALUES["component-values.yaml"] | GUIDE_VALUES["namespaces.yaml"] | {"metacontroller": {}}
MONITORING = merged(GUIDE_VALUES["monitoring.yaml"], nested("prometheusRule.docsURL", ""))  # path to nested dicts
VALUES_WITH_ALL_FEATURES = merged(RESTRICTED | MONITORING | TLS, CLIENT_CERT | nested("rbac.aggregate", True))


def rendered(values):
    return render(merged(REQUIRED_VALUES, values), *COMPONENT_RELEASE)


def controller_specs(found):
    """Returns each controller's spec, and the plurals that its annotation lists as having a decorator."""
    controllers = (item for item in found if item and item["kind"].endswith("Controller"))
    return {item["metadata"]["name"]: (item["spec"], decorated_plurals(item)) for item in controllers}
