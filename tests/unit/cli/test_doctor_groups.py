"""`doctor` compares the enabled groups of kinds in the CRDs, the controllers, the permissions and the settings."""

from __future__ import annotations

import pytest

from hooks.aruba.kinds import discover
from hooks.cli.commands.doctor.kind_groups import (
    SECRET_ACCESS_OBJECTS,  # a ClusterRole, an admission policy and its binding
)
from tests.unit.cli.installed import (
    ARUBA_API,
    COMPOSITE_CONTROLLERS,
    CRDS,
    DEPLOYMENTS,
    InstalledCluster,
    custom_object,
    hooks_deployment,
    only_problem,
    problems,
)


def installation_with(controllers: str, setting: str) -> InstalledCluster:
    """Returns a cluster that has the controllers of these groups, and this value of the setting `kind-groups`."""
    installation = InstalledCluster(tuple(controllers.split()))
    installation.paths[DEPLOYMENTS] = {  # `paths` has the cluster's response for each API path
        "items": [hooks_deployment(env=[{"name": "ARUBA_KIND_GROUPS", "value": setting}])]
    }
    installation.paths |= {f"/apis/{path}/{name}": {"kind": what} for what, path, name in SECRET_ACCESS_OBJECTS}
    return installation


@pytest.mark.sweep
@pytest.mark.core
async def test_permissions_and_crds_are_checked_for_the_kinds_of_an_enabled_group() -> None:
    installation = installation_with(controllers="containers", setting="containers")
    assert problems(await installation.run_doctor()) == []  # all findings are OK
    installation.is_allowed = lambda spec: (  # decides each access review
        "hooks" not in spec["user"] or spec["resourceAttributes"]["resource"] != "kaases"
    )
    assert "kaases" in (await only_problem(installation)).what  # `what` is the text of a finding
    installation = installation_with(controllers="containers", setting="containers")
    del installation.paths[f"{CRDS}/kaases.arubacloud.com"]
    assert "--kind-groups containers" in str(await only_problem(installation))


@pytest.mark.sweep
@pytest.mark.core
async def test_the_composite_controllers_and_the_setting_kind_groups_must_agree() -> None:
    assert "does not serve it" in (await only_problem(installation_with(controllers="containers", setting=""))).what
    assert "has no CompositeControllers" in (await only_problem(installation_with("", "containers"))).what


@pytest.mark.sweep
@pytest.mark.core
async def test_the_crds_of_a_group_that_is_off_matter_only_with_objects() -> None:
    installation = installation_with(controllers="", setting="")
    installation.paths[ARUBA_API] = {"resources": [{"kind": str(kind)} for kind in discover(["containers"])]}
    installation.paths[f"{ARUBA_API}/kaases"] = {"items": []}
    assert problems(await installation.run_doctor()) == []
    installation.paths[f"{ARUBA_API}/kaases"] = {"items": [custom_object("KaaS", "shop")]}
    assert "its objects are not reconciled" in (await only_problem(installation)).what


async def test_the_admission_policy_must_be_bound() -> None:
    installation = installation_with(controllers="containers", setting="containers")
    _, collection, binding = SECRET_ACCESS_OBJECTS[-1]  # the binding of the admission policy
    del installation.paths[f"/apis/{collection}/{binding}"]
    assert "binding" in (await only_problem(installation)).what


async def test_the_controllers_that_helm_keeps_for_a_disabled_group_are_no_problem() -> None:
    installation = installation_with(controllers="containers", setting="")
    for controller in installation.paths[COMPOSITE_CONTROLLERS]["items"]:
        controller["metadata"]["annotations"] = {"helm.sh/resource-policy": "keep"}
    assert problems(await installation.run_doctor()) == []


async def test_a_controller_that_is_being_deleted_is_reported() -> None:
    installation = installation_with(controllers="", setting="")
    installation.paths[COMPOSITE_CONTROLLERS]["items"][0]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    assert "is being deleted" in (await only_problem(installation)).what
