"""`doctor` with the Component operator. Each test changes one thing in a complete installation."""

from __future__ import annotations

import re
from copy import deepcopy
from datetime import timedelta

import pytest

from hooks.__main__ import main
from hooks.cli.commands.doctor import find_installed_operators
from hooks.cli.commands.doctor.component import check_operator
from hooks.cli.commands.doctor.component_objects import check_components
from hooks.cli.inspection.component_settings import check_settings, read_installed_settings
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.setup import OperatorSetup
from hooks.cli.installation.workloads import Workload
from hooks.common.times import parse_time
from hooks.component.model.names import API_VERSION, SAP_OPERATOR_NAME
from hooks.component.names import ACCOUNT, FLUX_API_VERSION, NAMESPACE, operator_names
from hooks.manifests import all_controllers
from tests.manifests.chart.rendering import of_kind
from tests.manifests.component.rendered_chart import VALUES_WITH_ALL_FEATURES
from tests.manifests.component.rendered_chart import rendered as render_chart_objects
from tests.unit.cli import installed  # the API paths and objects of a simulated installation
from tests.unit.cli.installed_component import (
    CREATION_TIME,
    DECORATORS,
    DEPLOYER_PATH,
    KEY_PATH,
    ComponentInstallation,
    component,
)


@pytest.mark.sweep
@pytest.mark.core
async def test_missing_decorator_controllers_are_a_failure():
    installation = ComponentInstallation()
    installation.paths[DECORATORS]["items"].pop()  # the one for Leases
    assert "fail  no DecoratorController reports leases" in await installation.problems()
    with_flux = all_controllers(operator_names(flux_plurals=("buckets",)))
    installation.paths[installed.COMPOSITE_CONTROLLERS]["items"] = of_kind("CompositeController", with_flux)
    assert "reports buckets, leases" in await installation.problems()


@pytest.mark.sweep
@pytest.mark.core
async def test_the_chart_must_be_upgraded_after_flux_is_installed_or_removed():
    installation, controllers = ComponentInstallation(), all_controllers(operator_names(flux_plurals=("buckets",)))
    controllers[0]["metadata"]["labels"] = {"app.kubernetes.io/managed-by": "Helm"}
    installation.paths[installed.COMPOSITE_CONTROLLERS] = {"items": of_kind("CompositeController", controllers)}
    installation.paths[DECORATORS] = {"items": of_kind("DecoratorController", controllers)}
    assert "warn  Flux's buckets were removed" in await installation.problems()
    installation.paths[f"/apis/{FLUX_API_VERSION}"] = discovery = {
        "resources": [{"name": "buckets"}, {"name": "others"}]
    }
    assert await installation.problems() == ""
    discovery["resources"].append({"name": "helmcharts"})
    assert "warn  Flux's helmcharts were installed after the chart" in await installation.problems()


async def test_missing_and_damaged_parts_of_the_installation_are_reported():
    installation = ComponentInstallation()
    assert await installation.problems() == ""
    del installation.paths[DEPLOYER_PATH], installation.paths[f"{installed.CRDS}/blueprintversions.core.cs.sap.com"]
    installation.paths[installed.COMPOSITE_CONTROLLERS]["items"].pop()  # the one for Blueprints
    installation.paths[KEY_PATH] = installed.secret(key="short")
    found = await installation.problems()
    assert "blueprintversions.core.cs.sap.com is missing" in found
    assert "Blueprint objects are not reconciled" in found
    assert "do not exist: shop/deployer" in found
    assert "fewer than 32 bytes" in found


async def test_a_missing_key_for_random_functions_is_reported_only_if_a_component_has_used_it():
    installation = ComponentInstallation()
    del installation.paths[KEY_PATH]
    assert await installation.problems() == ""
    installation.paths[f"/apis/{API_VERSION}/components"]["items"][0]["status"]["keyFingerprint"] = "used"
    assert "with the key for random functions does not exist" in await installation.problems()


async def test_missing_permissions_to_impersonate_and_to_watch_are_reported():
    installation = ComponentInstallation(watched="ingresses.networking.k8s.io")  # the setting for further watched kinds
    installation.is_allowed = lambda spec: not {"shop", "ingresses", "jobs"} & set(spec["resourceAttributes"].values())
    found = await installation.problems()
    for permission in (
        "impersonate serviceaccounts deployer in shop",
        "list ingresses.networking.k8s.io",
        "get jobs.batch",
    ):
        assert f"lacks permissions: {permission}" in found


@pytest.mark.sweep
@pytest.mark.core
async def test_doctor_understands_the_objects_that_the_chart_renders():
    installation, found = ComponentInstallation(), render_chart_objects(VALUES_WITH_ALL_FEATURES)
    (hooks,), (service,) = of_kind("Deployment", found), of_kind("Service", found, ACCOUNT)
    namespace_path, port = f"/api/v1/namespaces/{NAMESPACE}", service["spec"]["ports"][0]["port"]
    installation.paths |= {
        installed.DEPLOYMENTS: {"items": [hooks | {"status": {"readyReplicas": 9}}]},
        installed.COMPOSITE_CONTROLLERS: {"items": of_kind("CompositeController", found)},
        DECORATORS: {"items": of_kind("DecoratorController", found)},
        f"{namespace_path}/services/{ACCOUNT}": service,
        f"{namespace_path}/configmaps/client-ca": {"data": {"ca.crt": "PEM"}},
        f"{namespace_path}/services/https:{ACCOUNT}:{port}/proxy/readyz": installed.readiness(),
    }
    problems = (await installation.problems()).splitlines()
    expected = ("is missing, but Deployment",)  # the user's Secrets
    assert [line for line in problems if not any(text in line for text in expected)] == []
    settings, notes = await read_installed_settings(installation.cluster)
    assert (settings["COMPONENT_DEFAULT_SERVICE_ACCOUNT"], notes) == ("deployer", [])


async def test_the_finalizer_of_saps_operator_is_reported_only_until_the_takeover():
    installation, taken_over = ComponentInstallation(), component(finalizers=[SAP_OPERATOR_NAME])
    installation.paths[f"/apis/{API_VERSION}/components"] = {"items": [taken_over]}
    assert "wrote the current status of shop/app" in await installation.problems()
    taken_over["status"]["releaseService"] = SAP_OPERATOR_NAME  # only this operator writes the field
    assert await installation.problems() == ""


@pytest.mark.sweep
@pytest.mark.core
async def test_a_component_without_a_service_account_is_reported_if_it_lacks_permissions():
    installation = ComponentInstallation(default_service_account="")
    assert await installation.problems() == ""
    installation.is_allowed = lambda spec: spec["resourceAttributes"]["verb"] != "*"
    assert "limited permissions: shop/app" in await installation.problems()


@pytest.mark.parametrize(("mode", "level"), [("manage", "fail"), ("observe", "warn")])
async def test_a_running_operator_of_sap_is_a_failure_or_in_observe_mode_a_warning(mode, level):
    installation = ComponentInstallation(mode=mode)
    installation.paths[installed.DEPLOYMENTS]["items"].append(
        installed.workload("old", "a", "mirror/sap/component-operator:v1", {})
    )
    assert f"{level}  SAP's operator is running (Deployment a/old)" in await installation.problems()


@pytest.mark.parametrize(
    ("item", "minutes", "words"),
    [
        (component("Error"), 0, "Error for 0 min: Why"),
        (component("Processing"), 9, "none stuck"),  # STUCK_AFTER is ten minutes
        (component("Deleting", deletionTimestamp=CREATION_TIME), 11, "Deleting for 11 min"),
        (component("Pending", "Suspended"), 99, "none stuck"),
        (component(generation=2), 0, "none stuck"),
        (component(generation=2), 2, "nothing is being reconciled"),  # the status is that of generation 1
    ],
)
def test_stuck_components_are_reported_with_their_state_and_duration(item, minutes, words):
    assert words in check_components([item], parse_time(CREATION_TIME) + timedelta(minutes=minutes))[0].what


@pytest.mark.parametrize(
    ("seconds", "other_status_at", "level"), [(5, 0, "ok"), (15, 0, "warn"), (45, 0, "fail"), (45, 40, "warn")]
)
def test_an_object_without_a_status_is_a_failure_unless_others_get_one(seconds, other_status_at, level):
    """`doctor` warns after 10 s without a status. It fails after 30 s in which no object got a status."""
    start = parse_time(CREATION_TIME)
    written = {"subresource": "status", "time": (start + timedelta(seconds=other_status_at)).isoformat()}
    items = [component() | {"status": None}, component(name="other", managedFields=[written])]
    assert [finding.level for finding in check_components(items, start + timedelta(seconds=seconds))] == [level]


async def test_an_environment_variable_without_a_value_is_reported_as_empty():
    container = {"env": [{"name": "COMPONENT_MODE"}]}  # as the API server returns `value: ""`
    raw = {
        "metadata": {"name": "hooks", "namespace": "system"},
        "spec": {"template": {"spec": {"containers": [container]}}},
    }
    settings, (finding,) = await check_settings(
        ComponentInstallation().cluster, OperatorSetup(COMPONENT, workload=Workload("Deployment", raw))
    )
    assert (settings, finding.level, "mode: empty" in finding.what) == (None, "fail", True)


async def test_doctor_finds_the_installed_operators_and_reads_their_settings():
    installation = ComponentInstallation()
    assert (await find_installed_operators(installation.cluster))[0] == ["aruba"]  # the operators to check
    installation.paths[f"/apis/{API_VERSION}"] = {"resources": [{"kind": "Component"}]}
    assert (await find_installed_operators(installation.cluster))[0] == ["component"]
    installation.paths[installed.ARUBA_API] = {"resources": [{"kind": "VPC"}]}
    controllers, installation.paths[installed.COMPOSITE_CONTROLLERS] = (
        installation.paths[installed.COMPOSITE_CONTROLLERS],
        {"items": []},
    )
    operators, left_out = await find_installed_operators(installation.cluster)  # `left_out` has findings about the rest
    (skipped,) = left_out.values()
    assert (operators, "Component operator not checked" in skipped.what) == (["aruba"], True)
    installation.paths[installed.COMPOSITE_CONTROLLERS] = controllers
    assert (await find_installed_operators(installation.cluster))[0] == ["aruba", "component"]
    settings, notes = await read_installed_settings(installation.cluster)
    assert (settings["COMPONENT_DEFAULT_SERVICE_ACCOUNT"], notes) == ("deployer", [])
    installation.paths[installed.DEPLOYMENTS] = installed.api_error(403)
    _, notes = await read_installed_settings(installation.cluster)
    assert "cannot read the settings" in notes[0]


@pytest.mark.parametrize("operator", ["aruba", "component"])
def test_a_team_member_gets_one_line(operator, monkeypatch, capsys):
    installation = ComponentInstallation()
    installation.paths |= {path: installed.api_error(403) for path in installation.paths if path != "/version"}
    monkeypatch.setattr("hooks.cli.connection.cluster.open_client", lambda _: (installation.client, "shop"))
    assert main(["doctor", "--operator", operator, "-n", "shop"]) == 0
    (line,) = capsys.readouterr().out.splitlines()
    assert "`doctor` needs a cluster administrator" in line
    assert "`tree` and `why`" in line


@pytest.mark.parametrize(
    "forbidden", [[installed.DEPLOYMENTS], [installed.DEPLOYMENTS, installed.COMPOSITE_CONTROLLERS]]
)
async def test_what_cannot_be_read_or_located_is_not_called_missing(forbidden):
    installation = ComponentInstallation()
    installation.paths[f"/apis/{API_VERSION}/components"]["items"][0]["status"]["keyFingerprint"] = "used"
    installation.paths |= dict.fromkeys(forbidden, installed.api_error(403))
    found = "\n".join([str(item) async for item in check_operator(installation.cluster, installation.client, "shop")])
    assert "settings not checked" in found
    assert not re.search("does not exist|not found|no Deployment|service account shop/", found)


async def test_crds_with_a_field_that_ours_lack_are_replaced_only_by_the_migration():
    installation = ComponentInstallation()
    path = f"{installed.CRDS}/components.core.cs.sap.com"
    installation.paths[path] = deepcopy(installation.paths[path])
    fields = installation.paths[path]["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]
    del fields["status"]["properties"]["releaseService"]
    assert "from-sap.md" not in await installation.problems()
    fields["spec"]["properties"]["newer"] = {"type": "string"}
    assert "follow docs/apps/from-sap.md" in await installation.problems()
