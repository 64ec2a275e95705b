"""A removed API version blocks nothing. tests/e2e runs the same scenarios with a real API server and Helm."""

from __future__ import annotations

import pytest

from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.component.engine.read.validation import read_dependents
from hooks.component.model.faults import FaultError
from hooks.component.model.names import ROLLBACK
from tests.support.component.commands import Commands
from tests.support.component.helm_releases import apply_as_helm
from tests.support.component.scenarios_edits import removed_versions
from tests.support.component.scenarios_versions import NEW, OLD, SCENARIOS, Gadgets, check_takeover, rolled_back
from tests.support.types import Object
from tests.unit.component.engine.manifests import component_defaults


@pytest.mark.parametrize(
    "scenario",
    [
        pytest.param(scenario, marks=[pytest.mark.core] * (scenario is rolled_back))
        for scenario in (*SCENARIOS.values(), removed_versions)
    ],
)
async def test_the_shared_scenario_for_removed_versions_succeeds(user, scenario) -> None:
    await scenario(user, "app")  # `removed_versions` edits an object whose fields were written in removed versions


@pytest.mark.parametrize("manager", ["helm", "kustomize-controller"])
async def test_a_takeover_is_checked_without_a_write(user, manager) -> None:
    """This field manager has applied the version OLD of a custom kind, and the Component uses the version NEW."""

    async def install(values: Object) -> None:
        await apply_as_helm(user, *values["manifests"].split("---\n"), manager=manager)

    await check_takeover(Gadgets(user, "app"), install)


@pytest.mark.core
async def test_a_rollback_to_a_kind_that_is_gone_asks_for_its_crd(user) -> None:
    gadgets = Gadgets(user, "app")  # manages the Component and its custom kind `App`
    await gadgets.install()  # installs the CRD
    await gadgets.deploy(1, gadgets.manifest(OLD, "a"), rollback={"history": 3})  # revision 1
    await gadgets.deploy(2, rollback={"history": 3})
    await user.delete("CustomResourceDefinition", "apps.app.example")
    with pytest.raises(CommandError, match=r"would fail: .*install its CRD again"):
        await Commands(user)("component rollback app")
    assert ROLLBACK not in (await user.live("Component", "app"))["metadata"].get("annotations", {})
    await user.annotate("Component", "app", {ROLLBACK: "1"})  # asks for a rollback to revision 1
    assert "apiVersion" not in await user.until_status("Error", "install its CRD again")
    await gadgets.install()
    await user.until_status("Pending/RolledBack", within=700)


def test_a_version_does_not_count_as_removed_while_the_discovery_of_its_group_is_unavailable() -> None:
    served = ApiResource("app.example", NEW, "App", "apps", namespaced=True)
    manifest = {"apiVersion": f"app.example/{OLD}", "kind": "App", "metadata": {"name": "a"}}
    stored = component_defaults()._replace(stored=True)  # a stored revision, whose apiVersion nobody can correct
    (sent,) = read_dependents([manifest], stored, ApiResources([served]))
    assert sent.body["apiVersion"] == served.api_version
    unavailable_groups = frozenset({served.group})
    with pytest.raises(FaultError, match="API discovery is currently unavailable"):
        read_dependents([manifest], stored, ApiResources([served], unavailable_groups))
