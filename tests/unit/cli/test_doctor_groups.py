"""`doctor` compares the groups of kinds that CRDs, controllers, rights and the hooks have."""

from __future__ import annotations

from hooks.aruba.kinds import discover
from hooks.cli.doctor.kind_groups import SECRET_ACCESS_OBJECTS
from tests.unit.cli.installed import DEFINITIONS, DEPLOYMENTS, KINDS, Installed, custom, hooks_deployment
from tests.unit.cli.test_doctor import only_problem, problems


def installed(controllers: str, setting: str) -> Installed:
    world = Installed(tuple(controllers.split()))
    world.paths[DEPLOYMENTS] = {"items": [hooks_deployment(env=[{"name": "ARUBA_KIND_GROUPS", "value": setting}])]}
    world.paths |= {f"/apis/{path}/{name}": {"kind": what} for what, path, name in SECRET_ACCESS_OBJECTS}
    return world


async def test_a_group_is_checked_like_the_other_kinds() -> None:
    world = installed("containers", "containers")
    assert problems(await world.run_doctor()) == []
    world.may = lambda spec: "hooks" not in spec["user"] or spec["resourceAttributes"]["resource"] != "kaases"
    assert "kaases" in (await only_problem(world)).what
    world = installed("containers", "containers")
    del world.paths[f"{DEFINITIONS}/kaases.arubacloud.com"]
    assert "--kind-groups containers" in str(await only_problem(world))


async def test_controllers_and_setting_must_agree() -> None:
    assert "does not serve it" in (await only_problem(installed("containers", ""))).what
    assert "has no CompositeControllers" in (await only_problem(installed("", "containers"))).what


async def test_the_crds_of_a_group_that_is_off_matter_only_with_objects() -> None:
    world = installed("", "")
    world.paths[KINDS] = {"resources": [{"kind": str(kind)} for kind in discover(["containers"])]}
    world.paths[f"{KINDS}/kaases"] = {"items": []}
    assert problems(await world.run_doctor()) == []
    world.paths[f"{KINDS}/kaases"] = {"items": [custom("KaaS", "shop")]}
    assert "its objects are not reconciled" in (await only_problem(world)).what


async def test_the_admission_policy_must_be_bound() -> None:
    world = installed("containers", "containers")
    del world.paths["/apis/{1}/{2}".format(*SECRET_ACCESS_OBJECTS[-1])]
    assert "binding" in (await only_problem(world)).what


async def test_it_says_what_the_default_reference_policy_allows() -> None:
    world = installed("", "")
    [finding] = [finding for finding in await world.run_doctor() if "reference-policy" in finding.what]
    assert (finding.level, "peer with their VPCs" in str(finding)) == ("ok", True)
    granted = [{"name": "ARUBA_REFERENCE_POLICY", "value": "granted"}]
    world.paths[DEPLOYMENTS] = {"items": [hooks_deployment(env=granted)]}
    assert [finding for finding in await world.run_doctor() if "reference-policy" in finding.what] == []
