"""`plan` with the dry runs and the RBAC of a real API server."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest
import yaml

from hooks.__main__ import main
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.support.component.app import deployment, job
from tests.support.component.plans import NAMESPACE, check_plans_of_a_lifecycle, plan  # NAMESPACE is "planned"
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time

READ_ONLY_RBAC = """
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader, namespace: planned},
 rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader, namespace: planned},
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader},
 subjects: [{kind: ServiceAccount, name: reader, namespace: planned}]}
"""


async def test_plan_predicts_changes_and_writes_nothing(
    cluster: ControlPlane, tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    async with real_components(cluster, tmp_path) as user:
        await check_plans_of_a_lifecycle(user, real=True)
        await user.apply(READ_ONLY_RBAC)  # the ServiceAccount `reader` of the last plan may not write

        # The API server adds many defaults to a Job, and refuses to change its template.
        await user.set_manifests(job("p-job", update_policy="recreate"))
        await user.until_status("Processing", "Job default/p-job is not ready")
        result = await plan(user, blueprint("app", job("p-job", "b:2", update_policy="recreate")))
        assert result.says("p-job ~ spec.template.spec.containers[main].image: example.org/job:1 → b:2 Delete")

        # The API server raises the generation of a Deployment also when only its annotations change.
        await user.set_manifests(web := deployment("p-web").replace("replicas: 1", "replicas: 0"))
        await user.until_status("Ready")
        assert (await plan(user, blueprint("app", web.replace("\nspec:\n", "\nspec:\n  paused: false\n")))).code == 0
        await user.remove()

        (tmp_path / "source").mkdir()
        (tmp_path / "source/a.yaml").write_text(config_map("a"))
        (tmp_path / "app.yaml").write_text(yaml.safe_dump(component("app")))
        monkeypatch.chdir(tmp_path)
        arguments = ["plan", "-f", "app.yaml", "--files", "source", "-n", NAMESPACE, "--kubeconfig", str(cluster.admin)]
        assert await asyncio.to_thread(main, arguments) == 0
        monkeypatch.setenv("COMPONENT_DEFAULT_SERVICE_ACCOUNT", "reader")
        assert await asyncio.to_thread(main, arguments) == 1
        assert '"system:serviceaccount:planned:reader" cannot patch' in " ".join(capsys.readouterr().out.split())
        assert await user.get("ConfigMap", "a", NAMESPACE) is None
        assert await user.get("Component", "app", NAMESPACE) is None

        await user.delete("ConfigMap", "p-kept")  # left by check_plans_of_a_lifecycle
        await user.delete("Namespace", NAMESPACE)
