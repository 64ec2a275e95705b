"""Installs the roles and access policies of both charts, without the operators."""

from __future__ import annotations

from pathlib import Path

import yaml

from hooks.aruba.model.groups import GROUPS
from hooks.common.http import AsyncClient
from hooks.component.manifests.access import INPUTS_POLICY
from hooks.component.model.names import PRIVILEGED_INPUT
from hooks.manifests.access import probe_message, probe_name
from tests.e2e.access_table import DRY_RUN, cloud, component
from tests.e2e.controlplane.cluster import documents
from tests.e2e.install_environment import AdminShell
from tests.manifests.chart.rendering import MINIMAL_VALUES
from tests.support.component.user import blueprint
from tests.support.types import Object
from tests.support.waiting import until
from tools.charts import COMPONENT_RELEASE, merge_values, render_chart
from tools.overlays import COMPONENT_VALUES


async def install(shell: AdminShell, cloud_values: Object, options: Object) -> list[Object]:
    """Applies the CRDs, roles and policies of both charts. Returns the access policies when they take effect."""
    cloud_values = merge_values(MINIMAL_VALUES | {"kindGroups": list(GROUPS)}, cloud_values)
    cloud_values = merge_values(cloud_values, {"admission": {"connectionSecrets": {"enabled": False}}})
    component_values = COMPONENT_VALUES | {"options": options, "crds": {"install": True}}
    files = render_chart(cloud_values) | render_chart(component_values, *COMPONENT_RELEASE)
    templates = ("crds", "rbac", "access", "connection-secrets")
    objects = documents("\n---\n".join(text for name, text in files.items() if Path(name).stem in templates))
    shell.write("objects.yaml", yaml.safe_dump_all(objects))
    await shell.sh("kubectl apply --server-side -f objects.yaml && kubectl wait crd --all --for=condition=Established")
    policies = [item for item in objects if item["kind"] == "ValidatingAdmissionPolicy"]
    async with shell.cluster.client() as kube:
        for policy in policies:
            await until_probe_says(kube, policy["metadata"]["name"], probe_message(policy["metadata"]["name"]))
    return policies


async def until_probe_says(kube: AsyncClient, policy: str, message: str) -> None:
    item, plural = (component(), "components") if policy.endswith("sap.com") else (cloud("Project", {}), "projects")
    item["metadata"] = {"name": probe_name(policy)}
    if policy == INPUTS_POLICY:
        item, plural = blueprint(probe_name(policy)), "blueprints"
        item["metadata"]["labels"] = {PRIVILEGED_INPUT: "true"}
    path, texts = f"/apis/{item['apiVersion']}/namespaces/default/{plural}", []

    async def has_message() -> bool:
        texts.append((await kube.post(path, json=item, params=DRY_RUN)).text)
        return message in texts[-1]

    await until(has_message, describe=lambda: texts[-1])
