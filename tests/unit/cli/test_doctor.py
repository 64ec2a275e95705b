"""`doctor` finds each problem, names it, and says how to fix it."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.names import operator_names
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, Level
from hooks.cli.inspection.permissions import Permission, check_permissions, permissions_in
from hooks.manifests import webhooks_rbac
from tests.support import kinds
from tests.support.time import LoopClock
from tests.support.types import Object
from tests.unit.cli import installed  # the API paths and objects of a complete installation
from tests.unit.cli.installed import InstalledCluster, api_error, only_problem, problems

VPC_CRD = f"{installed.CRDS}/vpcs.arubacloud.com"
METACONTROLLER_CRD = f"{installed.CRDS}/compositecontrollers.metacontroller.k8s.io"

KIND_COUNT = len(kinds.CORE_KINDS)


@pytest.fixture
def installation():
    return InstalledCluster()  # a fake: `paths` has the responses of Kubernetes, `urls` those of other servers


async def test_a_complete_installation_has_no_problems() -> None:
    findings = await InstalledCluster().run_doctor()
    assert problems(findings) == []
    text = "\n".join(map(str, findings))
    count = len(permissions_in(webhooks_rbac(operator_names(discover(())))))  # only the core kinds
    for words in (
        "v1.36.3", f"all {KIND_COUNT} are established", f"{KIND_COUNT} of {KIND_COUNT} match this",
        "metacontroller:v4.17.2", "1 ready endpoint",
        "aruba-hooks:0.1.0", "are ready", "to token endpoint: last response 1.0 s ago", f"has the {count} permissions",
        "Go operator is not running", "keycloak-url is reachable", f"{installed.GATEWAY} returned 404", "objects: 0",
    ):  # fmt: skip
        assert words in text
    assert "hush" not in text  # the client secret of the installation


def test_a_finding_is_one_line_with_level_problem_and_fix() -> None:
    assert str(Finding(Level.FAIL, "it \x1b[31mbroke\nhere", ("mend it",))) == "fail  it broke here  — mend it"
    assert str(Finding(Level.OK, "fine")) == "ok    fine"


async def test_an_unauthorized_response_ends_the_checks(installation) -> None:
    installation.paths["/version"] = api_error(401, "Unauthorized")
    (found,) = await installation.run_doctor()
    assert found.level is Level.FAIL
    assert "Unauthorized" in found.what  # `what` is the problem, and `fix` the advice
    assert installation.requests[-1].endswith("/version")


def _no_region(live: Object) -> None:
    del live["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["region"]


def _no_status(live: Object) -> None:
    live["spec"]["versions"][0]["subresources"] = {}


def _not_established(live: Object) -> None:
    live["status"]["conditions"][1] |= {"status": "False", "message": "the name is taken"}  # Established


def _deleting(live: Object) -> None:
    live["metadata"]["deletionTimestamp"] = "2026-07-01T08:00:00Z"


def _not_served(live: Object) -> None:
    live["spec"]["versions"][0]["served"] = False


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("change", "words"),
    [
        (_no_region, "properties.spec.properties.region"),
        (_no_status, "subresources.status"),
        (_not_established, "the name is taken"),
        (_deleting, "being deleted"),
        (_not_served, "does not serve v1alpha1"),
    ],
)
async def test_a_crd_that_is_incomplete_or_unusable_is_a_failure(installation, change: Any, words: str) -> None:
    installation.paths[VPC_CRD] = deepcopy(installation.paths[VPC_CRD])
    change(installation.paths[VPC_CRD])
    found = await only_problem(installation)
    assert found.level is Level.FAIL
    assert "vpcs.arubacloud.com" in found.what
    assert words in found.what


@pytest.mark.sweep
@pytest.mark.core
async def test_a_crd_with_other_printer_columns_is_a_warning(installation) -> None:
    installation.paths[VPC_CRD] = deepcopy(installation.paths[VPC_CRD])
    installation.paths[VPC_CRD]["spec"]["versions"][0]["additionalPrinterColumns"].pop()
    assert (await only_problem(installation)).level is Level.WARN


async def test_forbidden_lookups_are_only_warnings(installation) -> None:
    for path in list(installation.paths):
        if path not in ("/version", installed.READYZ):
            installation.paths[path] = api_error(403, "forbidden for you")
    findings = await installation.run_doctor()
    assert {finding.level for finding in findings} == {Level.OK, Level.SKIP, Level.WARN}  # SKIP: not checked
    assert all("forbidden for you" in f.what or "no CompositeController" in f.what for f in problems(findings))


def _controller_of(installation: InstalledCluster, plural: str) -> Object:
    items = installation.paths[installed.COMPOSITE_CONTROLLERS]["items"]
    return next(item for item in items if item["metadata"]["name"] == f"{plural}.arubacloud.com")


async def test_metacontroller_is_not_installed(installation) -> None:
    del installation.paths[METACONTROLLER_CRD], installation.paths[installed.COMPOSITE_CONTROLLERS]
    installation.paths[installed.STATEFULSETS] = {"items": []}
    crd, workload, skipped = problems(await installation.run_doctor())
    assert (crd.level, workload.level, skipped.level) == (Level.FAIL, Level.WARN, Level.SKIP)
    assert "compositecontrollers is missing" in crd.what


async def test_a_composite_controller_without_the_finalize_webhook_is_a_failure(installation) -> None:
    del _controller_of(installation, "vpcs")["spec"]["hooks"]["finalize"]
    found = await only_problem(installation)
    assert found.level is Level.FAIL
    assert "differs from the generated one at spec.hooks.finalize" in found.what


async def test_a_controller_that_calls_another_address(installation) -> None:
    _controller_of(installation, "vpcs")["spec"]["hooks"]["sync"]["webhook"]["url"] = "http://else.where.svc/sync"
    found = await only_problem(installation)
    assert "calls 'http://else.where.svc/sync' instead of this operator" in found.what


async def test_a_webhook_can_be_given_as_a_service(installation) -> None:
    for item in installation.paths[installed.COMPOSITE_CONTROLLERS]["items"]:
        for hook, config in item["spec"]["hooks"].items():
            service = {"name": installed.NAME, "namespace": installed.NAMESPACE, "port": 8080}
            path = f"/v2/{item['spec']['parentResource']['resource']}/{hook}"
            config["webhook"] = {"service": service, "path": path, "timeout": "30s"}
    assert problems(await installation.run_doctor()) == []


async def test_a_short_webhook_timeout_is_a_warning(installation) -> None:
    _controller_of(installation, "vpcs")["spec"]["hooks"]["sync"]["webhook"]["timeout"] = "10s"
    found = await only_problem(installation)
    assert found.level is Level.WARN
    assert "timeout of 10s" in found.what


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("workload", "level", "words"),
    [
        (installed.metacontroller("v4.11.0"), Level.FAIL, "too old"),
        ({**installed.metacontroller(), "status": {}}, Level.FAIL, "no replica is ready"),
        (installed.metacontroller(args=()), Level.WARN, "5 requests per second to the Kubernetes API (its default)"),
    ],
)
async def test_version_and_flags_of_metacontroller(installation, workload: Object, level: Level, words: str) -> None:
    installation.paths[installed.STATEFULSETS] = {"items": [workload]}
    found = await only_problem(installation)
    assert found.level is level
    assert words in found.what


async def test_the_service_does_not_exist(installation) -> None:
    del installation.paths[installed.SERVICE]
    found = problems(await installation.run_doctor())[0]
    assert found.level is Level.FAIL
    assert "Service aruba-system/aruba-cloud-operator-hooks" in found.what


@pytest.mark.sweep
@pytest.mark.core
async def test_the_service_has_another_port(installation) -> None:
    installation.paths[installed.SERVICE]["spec"]["ports"] = [{"port": 80}]
    assert "has no port 8080" in (await only_problem(installation)).what


async def test_the_service_has_no_ready_endpoints(installation) -> None:
    installation.paths[installed.ENDPOINT_SLICES] = {"items": [{"endpoints": [{"conditions": {"ready": False}}]}]}
    installation.paths[installed.READYZ] = api_error(503, "no endpoints available for service")
    found = await only_problem(installation)
    assert (found.level, "no ready endpoint: 1 not ready" in found.what) == (Level.FAIL, True)


async def test_the_hooks_are_scaled_to_0(installation) -> None:
    installation.paths[installed.DEPLOYMENTS]["items"][0]["spec"]["replicas"] = 0
    found = await only_problem(installation)
    assert "scaled to 0" in found.what
    assert "--replicas=1" in str(found.fix)


@pytest.mark.sweep
@pytest.mark.core
async def test_reasons_and_notes_from_readyz_are_reported(installation) -> None:
    installation.paths[installed.READYZ] = (
        503,
        {"ready": False, "reasons": ["draining"], "notes": ["phase-timeout: 'x'"], "peers": {}},
    )
    first, second = problems(await installation.run_doctor())
    assert (first.level, second.level) == (Level.FAIL, Level.WARN)
    assert "draining" in first.what
    assert "phase-timeout" in second.what


async def test_a_forbidden_service_proxy_makes_the_readiness_check_a_warning(installation) -> None:
    installation.paths[installed.READYZ] = api_error(403, "no proxy for you")
    found = await only_problem(installation)
    assert found.level is Level.WARN
    assert "no proxy for you" in found.what


@pytest.mark.sweep
@pytest.mark.core
async def test_another_program_at_the_address_of_the_webhooks_is_a_failure(installation) -> None:
    installation.paths[installed.READYZ] = (200, [])  # status code and body
    found = await only_problem(installation)
    assert found.level is Level.FAIL
    assert "another program returned 200" in found.what


async def test_a_server_that_the_webhooks_cannot_reach_is_reported(installation) -> None:
    installation.paths[installed.READYZ] = installed.readiness(  # keywords: the state of connections in /readyz
        cloud={"state": "failing", "detail": "answered 503", "for": 9.0}, kubernetes={"state": "unknown"}
    )
    kube, cloud = problems(await installation.run_doctor())
    assert (kube.level, cloud.level) == (Level.SKIP, Level.FAIL)
    assert "cloud: answered 503" in cloud.what
    assert "api-gateway" in str(cloud.fix)


@pytest.mark.sweep
@pytest.mark.core
async def test_hooks_outside_the_cluster_are_called_directly(installation) -> None:
    for item in installation.paths[installed.COMPOSITE_CONTROLLERS]["items"]:
        for config in item["spec"]["hooks"].values():
            webhook = config["webhook"]
            webhook["url"] = webhook["url"].replace("http://aruba-cloud-operator-hooks.aruba-system.svc", "http://here")
    installation.urls["http://here:8080/readyz"] = (200, installed.readiness())
    text = "\n".join(map(str, await installation.run_doctor()))
    assert "ok    webhooks at http://here:8080 are ready" in text
    del installation.urls["http://here:8080/readyz"]
    assert any("nobody listens" in f.what and f.level is Level.FAIL for f in await installation.run_doctor())


@pytest.mark.sweep
@pytest.mark.core
async def test_missing_permissions_are_named(installation) -> None:
    installation.is_allowed = lambda spec: (  # decides each SubjectAccessReview by its spec
        spec["user"] != "system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
        or spec["resourceAttributes"]["resource"] != "vpcs"
        or spec["resourceAttributes"]["verb"] not in ("patch", "delete")
    )
    found = await only_problem(installation)
    assert found.level is Level.FAIL
    assert "lacks permissions: patch vpcs.arubacloud.com, delete vpcs.arubacloud.com" in found.what


@pytest.mark.sweep
@pytest.mark.core
async def test_permissions_to_a_subresource_are_checked_separately(installation) -> None:
    installation.is_allowed = lambda spec: spec["resourceAttributes"]["subresource"] != "status"
    found = await only_problem(installation)
    assert "metacontroller/mc of Metacontroller lacks permissions: update" in found.what
    assert f"{KIND_COUNT - 5} more" in found.what  # the message names five


def test_permissions_to_named_objects_are_checked_one_by_one() -> None:
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"], "resourceNames": ["a", "b"]}
    permissions = permissions_in([{"rules": [rule]}, {"kind": "ServiceAccount"}])
    assert list(map(str, permissions)) == ["get pods a", "get pods b"]


async def test_the_access_review_for_one_object_contains_the_name_of_the_object(installation) -> None:
    installation.is_allowed = lambda spec: spec["resourceAttributes"].get("name") != "a"
    async with installation.http_client() as client:
        wanted = [Permission("", "pods", "get", name) for name in "ab"]
        (found,) = await check_permissions(CommandClient(client, LoopClock()), "us", ("ns", "me"), wanted, "grant it")
    assert str(found) == "fail  service account ns/me of us lacks permissions: get pods a  — grant it"


async def test_without_access_reviews_the_permissions_are_a_warning(installation) -> None:
    installation.paths[installed.ACCESS_REVIEWS] = api_error(403, "no reviews")
    ours, of_metacontroller = problems(await installation.run_doctor())
    assert ours.level is of_metacontroller.level is Level.WARN
    # One refused review for each of the two accounts.
    assert sum(request.endswith(installed.ACCESS_REVIEWS) for request in installation.requests) == 2


@pytest.mark.parametrize(("has_controllers", "level"), [(True, Level.FAIL), (False, Level.WARN)])
async def test_a_running_go_operator_is_reported(installation, has_controllers: bool, level: Level) -> None:
    installation.paths[installed.DEPLOYMENTS]["items"].append(installed.go_operator())
    if not has_controllers:
        installation.paths[installed.COMPOSITE_CONTROLLERS] = {"items": []}
    found = next(f for f in problems(await installation.run_doctor()) if "Go operator is running" in f.what)
    assert found.level is level
    assert "scale deployment/aruba-controller-manager -n aruba-system --replicas=0" in str(found.fix)


@pytest.mark.sweep
@pytest.mark.core
async def test_another_controller_manager_is_not_the_go_operator(installation) -> None:
    """Every operator that Kubebuilder scaffolds has the label `control-plane: controller-manager`."""
    other = installed.workload("x", "y", "example.com/other:1", {"control-plane": "controller-manager"})
    installation.paths[installed.DEPLOYMENTS]["items"].append(other)
    assert problems(await installation.run_doctor()) == []


@pytest.mark.sweep
@pytest.mark.core
async def test_finalizers_of_a_stopped_go_operator_are_reported(installation) -> None:
    installation.paths[installed.DEPLOYMENTS]["items"].append(installed.go_operator(replicas=0))
    installation.paths[f"{installed.ARUBA_API}/vpcs"] = {
        "items": [installed.custom_object("VPC", "a", ("vpc.arubacloud.com/finalizer",))]
    }
    found = await only_problem(installation)
    assert found.level is Level.WARN
    assert "finalizer is on VPC default/a" in found.what
    assert "scaled to 0" in str(found.fix)


@pytest.mark.sweep
@pytest.mark.core
async def test_a_sealed_vault_is_reported_although_the_operator_still_has_the_keys(installation) -> None:
    settings = {"vault-enabled": "true", "vault-address": "https://vault.test", "vault-auth": "kubernetes"}
    installation.paths[installed.CONFIG]["data"] |= settings | {"vault-role": "operator"}
    for status, is_sealed in ((429, False), (503, True)):
        installation.urls["https://vault.test/v1/sys/health"] = (status, {})
        found = problems(await installation.run_doctor())
        assert any("Vault is sealed" in finding.what for finding in found) == is_sealed


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("reason", ["CredentialsUnavailable", "Forbidden"])
async def test_stalled_objects_and_rejected_credentials_are_reported(installation, reason) -> None:
    stalled = installed.custom_object("VPC", "a", Stalled={"status": "True"})  # keywords are conditions
    refused = installed.custom_object("VPC", "b", Ready={"status": "False", "reason": reason})
    installation.paths[f"{installed.ARUBA_API}/vpcs"] = {"items": [stalled, refused]}
    first, second = problems(await installation.run_doctor())
    assert (first.level, second.level) == (Level.FAIL, Level.WARN)
    assert "VPC default/b" in first.what
    assert "VPC default/a" in second.what


async def test_missing_and_invalid_settings_are_named_without_secrets(installation) -> None:
    installation.paths[installed.SECRET] = installed.secret(**{"client-id": "me", "client-secert": "hush"})
    installation.paths[installed.CONFIG]["data"]["phase-timeout"] = "banana"
    del installation.paths[installed.CONFIG]["data"]["realm-api"]
    installation.urls[installed.ISSUER.replace("cmp", "cmp-new-apikey")] = (200, {})  # the realm's default name
    findings = problems(await installation.run_doctor())
    text = "\n".join(map(str, findings))
    assert [finding.level for finding in findings].count(Level.FAIL) == 2  # phase-timeout and client-secret
    for words in (
        "phase-timeout: 'banana'",
        "client-secret: missing",
        "client-secert: unknown key",
        "realm-api is not set",
    ):
        assert words in text
    assert "hush" not in text


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("state", "level"), [("ok", Level.WARN), ("unknown", Level.FAIL)])
async def test_addresses_that_cannot_be_reached_from_here(installation, state: str, level: Level) -> None:
    """A URL that `doctor` cannot reach is a failure only if the webhooks have not reached it either."""
    installation.urls.clear()
    connection = {"state": state, "age": 1.0}
    installation.paths[installed.READYZ] = installed.readiness(cloud=connection, **{"token endpoint": connection})
    found = [f for f in problems(await installation.run_doctor()) if "no response from" in f.what]
    assert [f.level for f in found] == [level, level]
    assert [f.what.split()[0].rstrip(":") for f in found] == ["keycloak-url", "api-gateway"]


@pytest.mark.sweep
@pytest.mark.core
async def test_settings_are_read_from_the_sources_of_the_deployment(installation) -> None:
    del installation.paths[installed.CONFIG], installation.paths[installed.SECRET]
    env = [
        {"name": "ARUBA_KEYCLOAK_URL", "value": "https://login.test/auth"},
        {"name": "ARUBA_REALM_API", "value": "cmp"},
        {"name": "ARUBA_API_GATEWAY", "value": installed.GATEWAY},
        {"name": "ARUBA_CLIENT_ID", "valueFrom": {"secretKeyRef": {"name": "x", "key": "y"}}},
    ]
    volumes = [{"projected": {"sources": [{"secret": {"name": "keys"}}]}}]
    installation.paths[installed.DEPLOYMENTS] = {"items": [installed.hooks_deployment(env=env, volumes=volumes)]}
    found = problems(await installation.run_doctor())
    assert [f.what.split(",")[0] for f in found][:1] == ["Secret aruba-system/keys is missing"]
    assert "client-secret: missing" in found[1].what
    installation.paths[f"/api/v1/namespaces/{installed.NAMESPACE}/secrets/keys"] = installed.secret(
        **{"client-secret": "s"}
    )
    assert problems(await installation.run_doctor()) == []


@pytest.mark.sweep
@pytest.mark.core
async def test_only_the_mounted_keys_of_a_projected_secret_count(installation) -> None:
    """The chart mounts `token` of one Secret as `hook-token`, and only two keys of another."""
    del installation.paths[installed.SECRET]
    keys = [{"key": name, "path": name} for name in ("client-id", "client-secret")]
    sources = [
        {"secret": {"name": "keys", "items": keys}},
        {"secret": {"name": "token", "items": [{"key": "token", "path": "hook-token"}]}},
        {"configMap": {"name": "operator-config"}},
    ]
    deployment = installed.hooks_deployment(env=[], volumes=[{"projected": {"sources": sources}}])
    installation.paths[installed.DEPLOYMENTS] = {"items": [deployment]}
    secrets = f"/api/v1/namespaces/{installed.NAMESPACE}/secrets"
    installation.paths[f"{secrets}/keys"] = installed.secret(
        **{"client-id": "i", "client-secret": "s", "somebody-elses": "x"}
    )
    installation.paths[f"{secrets}/token"] = installed.secret(token="a-token-of-the-tests-1")
    assert [finding.what for finding in problems(await installation.run_doctor())] == []
    installation.paths[f"{secrets}/token"] = installed.secret(token="short")
    (found,) = problems(await installation.run_doctor())
    assert "hook-token: (hidden)" in found.what


async def test_a_secret_that_cannot_be_read_is_only_a_warning(installation) -> None:
    installation.paths[installed.SECRET] = api_error(403, "no secrets")
    found = problems(await installation.run_doctor())
    assert found
    assert {f.level for f in found} == {Level.WARN}
    assert "no secrets" in found[0].what


async def test_the_namespace_can_be_given(installation) -> None:
    await installation.run_doctor("elsewhere")
    assert any("/namespaces/elsewhere/configmaps/operator-config" in request for request in installation.requests)


@pytest.mark.parametrize(
    "words", [["--namespace", "A_B"], ["--kubeconfig", "/nonexistent"], ["--kubeconfig", "/dev/null"]]
)
def test_invalid_arguments_end_with_2_and_one_line(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor", *words]) == 2
    output = capsys.readouterr()
    assert output.out == ""
    assert output.err.startswith("doctor: ")
    assert output.err.count("\n") == 1


async def test_the_age_of_a_connection_state_is_left_out_if_readyz_omits_it(installation) -> None:
    installation.paths[installed.READYZ]["peers"] = {"cloud": {"state": "ok"}, "vault": {"state": "failing"}}
    output = {item.what for item in await installation.run_doctor()}
    assert {"connection from the operator to cloud: works", "connection from the operator to vault: failing"} <= output


@pytest.mark.sweep
@pytest.mark.core
async def test_settings_are_not_called_missing_in_a_namespace_that_is_not_the_operators(installation) -> None:
    volumes = [{"configMap": {"name": "operator-config"}}, {"secret": {"secretName": "operator-config"}}]
    installation.paths[installed.DEPLOYMENTS] = {"items": [installed.hooks_deployment(volumes=volumes)]}
    assert problems(await installation.run_doctor("shop")) == []
    installation.paths[installed.DEPLOYMENTS] = api_error(403)
    assert all("not checked" in finding.what for finding in problems(await installation.run_doctor("shop")))
