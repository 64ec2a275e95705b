"""`import --flux` and `doctor` with the NetworkPolicies that `flux install` writes. Nothing enforces them here."""

from __future__ import annotations

import pytest
import yaml

from tests.e2e.flux.definitions import flux_installation
from tests.e2e.install_environment import METACONTROLLER_CRDS, AdminShell
from tests.support.component.flux_objects import flux_object
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

IMPORT = "aruba-hooks import --flux --all-namespaces --output imported --force"
BLOCKED = "no NetworkPolicy of Flux's source controller (Deployment flux-system/source-controller) admits the operator"
INSTALL_OPERATOR = f"""
kubectl apply --server-side -f {METACONTROLLER_CRDS}
kubectl wait --for=condition=Established crd --all
aruba-hooks install --operator component --registry registry.example --export | kubectl apply --server-side -f -
"""


async def test_the_default_policies_of_flux_are_reported_until_the_command_of_the_guides_has_run(
    empty_cluster, tmp_path
) -> None:
    shell = AdminShell(empty_cluster, tmp_path)
    shell.write("flux.yaml", yaml.dump_all(flux_installation(), Dumper=yaml.CSafeDumper))
    shell.write("shop.yaml", flux_object("Kustomization", "shop"))
    await shell.sh(f"kubectl apply --server-side -f flux.yaml\n{INSTALL_OPERATOR}\nkubectl apply -f shop.yaml")

    printed = await shell.sh(IMPORT)
    assert printed.index(f"warning: {BLOCKED} on port 9090") < printed.index("1. Suspend")
    assert "flux-policy --namespace component-system --flux-namespace flux-system | kubectl apply -f -" in printed

    (add_policy,) = steps("docs/reference/component-operator/spec.md", "spec.sourceRef/Flux's NetworkPolicies")
    await shell.sh(add_policy.text)
    assert "NetworkPolic" not in await shell.sh(IMPORT)
    report = await shell.sh("aruba-hooks doctor --operator component", fails=True)  # no Pod runs here
    assert "ok    a NetworkPolicy admits the operator to Flux's source controller" in report
