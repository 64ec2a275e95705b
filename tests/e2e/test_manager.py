"""The Go operator's acceptance test 00-Manager (go §4.2).

In a `restricted` Namespace the webhooks and Metacontroller are Ready, and `/metrics` answers. The names of the metrics
must be those in docs/reference/metrics.md.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.e2e.site import Site, site
from tests.e2e.test_install import live, newcomer
from tests.support.pages import TOP

pytestmark = pytest.mark.real_time

RESTRICTED = "pod-security.kubernetes.io/enforce=restricted"
METRICS = "/api/v1/namespaces/aruba-system/services/aruba-cloud-operator-hooks-metrics:8081/proxy/metrics"


async def test_00_manager(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        await newcomer(here)
        strict = await here.sh(f"kubectl get namespaces -l {RESTRICTED} -o name")
        assert strict.split() == ["namespace/aruba-system", "namespace/metacontroller"]
        await here.sh("kubectl -n metacontroller wait --for=condition=Ready pod/metacontroller-0 --timeout=60s")
        pods = "kubectl -n aruba-system get pods -l app.kubernetes.io/component=hooks"
        assert len((await here.sh(f"{pods} --field-selector=status.phase=Running -o name")).split()) == 2
        await here.until(lambda: _endpoints(here))
        await live(here)
        await _teams(here)
        served: set[str] = set()
        await here.until(lambda: _served(here, served))
        ours = {name for name in served if name.startswith("aruba_") and not name.endswith("_created")}
        assert ours <= _told("ours")
        assert not served & _told("theirs")


async def _endpoints(here: Site) -> bool:
    """Checks that both Services have both Pods."""
    ready = []
    for name in ("aruba-cloud-operator-hooks", "aruba-cloud-operator-hooks-metrics"):
        found = await here.sh(
            f"kubectl -n aruba-system get endpointslices -l kubernetes.io/service-name={name} "
            "-o jsonpath='{.items[*].endpoints[*].conditions.ready}'"
        )
        ready.append(found.split())
    return ready == [["true", "true"]] * 2


async def _teams(here: Site) -> None:
    """Users who may view or edit a Namespace can do so with this operator's objects (aggregated roles)."""
    for role, allowed in (("view", {"list": "yes", "delete": "no"}), ("edit", {"list": "yes", "delete": "yes"})):
        await here.sh(f"kubectl create serviceaccount {role}er")
        await here.sh(f"kubectl create rolebinding {role}er --clusterrole={role} --serviceaccount=default:{role}er")
        for verb, told in allowed.items():
            who = f"--as=system:serviceaccount:default:{role}er"
            await here.until(lambda who=who, verb=verb, told=told: _may(here, who, verb, told))


async def _may(here: Site, who: str, verb: str, told: str) -> bool:
    """The API server applies a new RoleBinding after a moment."""
    return (await here.sh(f"kubectl auth can-i {verb} vpcs.arubacloud.com {who} || true")).strip() == told


async def _served(here: Site, families: set[str]) -> bool:
    """Adds the metrics of one replica. Returns True when those that every busy replica has are there."""
    page = await here.sh(f"kubectl get --raw {METRICS}")
    families |= set(re.findall(r"^# TYPE (\w+?)(?:_total)? ", page, re.MULTILINE))
    return families >= {"aruba_hook_duration_seconds", "aruba_reconcile_step_duration_seconds", "process_cpu_seconds"}


def _told(whose: str) -> set[str]:
    """Returns the names in docs/reference/metrics.md: ours, or controller-runtime's that are missing here."""
    ours, _, theirs = (TOP / "docs" / "reference" / "metrics.md").read_text().partition("## Coming")
    if whose == "ours":
        return {name.removesuffix("_total") for name in re.findall(r"^\| `(aruba_\w+)`", ours, re.MULTILINE)}
    rows = re.findall(r"^\| (`.*?`) \|", theirs, re.MULTILINE)
    names = {name for row in rows for name in re.findall(r"`(\w+)`", row)}
    return {name.removesuffix("_total") for name in names} - _told("ours")
