"""Checks an installation under the Pod Security level `restricted`, like 00-Manager of Aruba's Go operator."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.e2e.helm_installation import create_project_tree, install_with_helm
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.real_time

RESTRICTED = "pod-security.kubernetes.io/enforce=restricted"
METRICS = "/api/v1/namespaces/aruba-system/services/aruba-cloud-operator-hooks-metrics:8081/proxy/metrics"


async def test_the_pods_are_ready_and_serve_the_documented_metrics(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        await install_with_helm(env)
        restricted = await env.sh(f"kubectl get namespaces -l {RESTRICTED} -o name")
        assert restricted.split() == ["namespace/aruba-system", "namespace/metacontroller"]
        await env.sh("kubectl -n metacontroller wait --for=condition=Ready pod/metacontroller-0 --timeout=60s")
        pods = "kubectl -n aruba-system get pods -l app.kubernetes.io/component=hooks"
        assert len((await env.sh(f"{pods} --field-selector=status.phase=Running -o name")).split()) == 2  # the replicas
        await env.until(lambda: _services_have_both_pods(env))
        await create_project_tree(env)  # a Project with a VPC and an ElasticIP, all Ready
        await _check_aggregated_roles(env)
        served: set[str] = set()
        await env.until(lambda: _collect_metrics(env, served))
        ours = {name for name in served if name.startswith("aruba_") and not name.endswith("_created")}
        assert ours <= _documented_metrics("ours")
        assert not served & _documented_metrics("controller-runtime")


async def _services_have_both_pods(env: InstallEnvironment) -> bool:
    ready = []
    for name in ("aruba-cloud-operator-hooks", "aruba-cloud-operator-hooks-metrics"):
        found = await env.sh(
            f"kubectl -n aruba-system get endpointslices -l kubernetes.io/service-name={name} "
            "-o jsonpath='{.items[*].endpoints[*].conditions.ready}'"
        )
        ready.append(found.split())
    return ready == [["true", "true"]] * 2


async def _check_aggregated_roles(env: InstallEnvironment) -> None:
    """Users who may view or edit a Namespace can read this operator's objects, but cannot write them."""
    for role in ("view", "edit"):
        await env.sh(f"kubectl create serviceaccount {role}er")
        await env.sh(f"kubectl create rolebinding {role}er --clusterrole={role} --serviceaccount=default:{role}er")
        for verb, expected in (("list", "yes"), ("delete", "no")):
            # The API server applies a new RoleBinding after a moment.
            account = f"--as=system:serviceaccount:default:{role}er"
            await env.until_prints(
                f'echo "<$(kubectl auth can-i {verb} vpcs.arubacloud.com {account} 2>&1)>"', f"<{expected}>"
            )


async def _collect_metrics(env: InstallEnvironment, families: set[str]) -> bool:
    """Adds one replica's metric names to `families`. Returns whether the set now has three expected metrics."""
    page = await env.sh(f"kubectl get --raw {METRICS}")
    families |= set(re.findall(r"^# TYPE (\w+?)(?:_total)? ", page, re.MULTILINE))
    return families >= {"aruba_hook_duration_seconds", "aruba_reconcile_step_duration_seconds", "process_cpu_seconds"}


def _documented_metrics(origin: str) -> set[str]:
    """Returns the names in docs/reference/metrics.md: ours, or controller-runtime's that are missing here."""
    ours, _, theirs = (REPO_ROOT / "docs" / "reference" / "metrics.md").read_text().partition("## Coming")
    if origin == "ours":
        return {name.removesuffix("_total") for name in re.findall(r"^\| `(aruba_\w+)`", ours, re.MULTILINE)}
    rows = re.findall(r"^\| (`.*?`) \|", theirs, re.MULTILINE)
    names = {name for row in rows for name in re.findall(r"`(\w+)`", row)}
    return {name.removesuffix("_total") for name in names} - _documented_metrics("ours")
