"""`doctor` finds each problem, names it, and says how to fix it."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.names import operator_names
from hooks.cli.doctor.finding import Finding, Level
from hooks.cli.doctor.permissions import Permission, check_permissions, permissions_in
from hooks.cli.shared.cluster import ApiClient
from hooks.common.http import AsyncClient
from hooks.manifests import webhooks_rbac
from tests.support import kinds
from tests.support.time import LoopClock
from tests.support.types import Object
from tests.unit.cli import installed
from tests.unit.cli.installed import Installed, status

VPCS = f"{installed.DEFINITIONS}/vpcs.arubacloud.com"
ENGINE_CRD = f"{installed.DEFINITIONS}/compositecontrollers.metacontroller.k8s.io"

MANY = len(kinds.CORE_KINDS)


def problems(findings: list[Finding]) -> list[Finding]:
    return [finding for finding in findings if finding.level is not Level.OK]


async def only_problem(world: Installed) -> Finding:
    """Returns the only finding that is not OK."""
    (found,) = problems(await world.run_doctor())
    return found


async def test_a_complete_installation_has_no_problems() -> None:
    findings = await Installed().run_doctor()
    assert problems(findings) == []
    told = "\n".join(map(str, findings))
    count = len(permissions_in(webhooks_rbac(operator_names(discover(())))))
    for words in (
        "v1.36.3", f"all {MANY} are established", f"{MANY} of {MANY} match this",
        "metacontroller:v4.17.2", "1 ready endpoint",
        "aruba-hooks:0.1.0", "are ready", "to token endpoint: last response 1.0 s ago", f"has the {count} permissions",
        "Go operator is not running", "keycloak-url is reachable", f"{installed.GATEWAY} returned 404", "objects: 0",
    ):  # fmt: skip
        assert words in told
    assert "hush" not in told


def test_a_finding_is_one_line_with_level_problem_and_fix() -> None:
    assert str(Finding(Level.FAIL, "it \x1b[31mbroke\nhere", ("mend it",))) == "fail  it broke here  — mend it"
    assert str(Finding(Level.OK, "fine")) == "ok    fine"


async def test_an_unauthorized_response_ends_the_checks() -> None:
    world = Installed()
    world.paths["/version"] = status(401, "Unauthorized")
    (found,) = await world.run_doctor()
    assert found.level is Level.FAIL
    assert "Unauthorized" in found.what
    assert world.asked[-1].endswith("/version")


def crd(change: Any) -> Any:
    """Changes the only version of the VPC's CRD."""

    def broken(live: Object) -> Object:
        live = deepcopy(live)
        change(live)
        return live

    return broken


def _no_region(live: Object) -> None:
    del live["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["region"]


def _no_status(live: Object) -> None:
    live["spec"]["versions"][0]["subresources"] = {}


def _not_established(live: Object) -> None:
    live["status"]["conditions"][1] |= {"status": "False", "message": "the name is taken"}


def _deleting(live: Object) -> None:
    live["metadata"]["deletionTimestamp"] = "2026-07-01T08:00:00Z"


def _not_served(live: Object) -> None:
    live["spec"]["versions"][0]["served"] = False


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
async def test_a_crd_of_another_version_is_a_failure(change: Any, words: str) -> None:
    world = Installed()
    world.paths[VPCS] = crd(change)(world.paths[VPCS])
    found = await only_problem(world)
    assert found.level is Level.FAIL
    assert "vpcs.arubacloud.com" in found.what
    assert words in found.what


async def test_a_crd_with_other_printer_columns_is_a_warning() -> None:
    world = Installed()
    world.paths[VPCS] = deepcopy(world.paths[VPCS])
    world.paths[VPCS]["spec"]["versions"][0]["additionalPrinterColumns"].pop()
    assert (await only_problem(world)).level is Level.WARN


async def test_forbidden_lookups_are_only_warnings() -> None:
    world = Installed()
    for path in list(world.paths):
        if path not in ("/version", installed.READYZ):
            world.paths[path] = status(403, "forbidden for you")
    findings = await world.run_doctor()
    assert {finding.level for finding in findings} == {Level.OK, Level.SKIP, Level.WARN}
    assert all("forbidden for you" in f.what or "no CompositeController" in f.what for f in problems(findings))


def _composite(world: Installed, plural: str) -> Object:
    items = world.paths[installed.COMPOSITES]["items"]
    return next(item for item in items if item["metadata"]["name"] == f"{plural}.arubacloud.com")


async def test_metacontroller_is_not_installed() -> None:
    world = Installed()
    del world.paths[ENGINE_CRD], world.paths[installed.COMPOSITES]
    world.paths[installed.STATEFULSETS] = {"items": []}
    first, second, third = problems(await world.run_doctor())
    assert (first.level, second.level, third.level) == (Level.FAIL, Level.WARN, Level.SKIP)
    assert "compositecontrollers is missing" in first.what


async def test_a_controller_without_finalize() -> None:
    world = Installed()
    del _composite(world, "vpcs")["spec"]["hooks"]["finalize"]
    found = await only_problem(world)
    assert found.level is Level.FAIL
    assert "differs from the generated one at spec.hooks.finalize" in found.what


async def test_a_controller_that_calls_another_address() -> None:
    world = Installed()
    _composite(world, "vpcs")["spec"]["hooks"]["sync"]["webhook"]["url"] = "http://else.where.svc/sync"
    found = await only_problem(world)
    assert "calls 'http://else.where.svc/sync' instead of this operator" in found.what


async def test_a_webhook_can_be_given_as_a_service() -> None:
    world = Installed()
    for item in world.paths[installed.COMPOSITES]["items"]:
        for hook, said in item["spec"]["hooks"].items():
            service = {"name": installed.NAME, "namespace": installed.NAMESPACE, "port": 8080}
            path = f"/v2/{item['spec']['parentResource']['resource']}/{hook}"
            said["webhook"] = {"service": service, "path": path, "timeout": "30s"}
    assert problems(await world.run_doctor()) == []


async def test_a_short_timeout_is_a_warning() -> None:
    world = Installed()
    _composite(world, "vpcs")["spec"]["hooks"]["sync"]["webhook"]["timeout"] = "10s"
    found = await only_problem(world)
    assert found.level is Level.WARN
    assert "timeout of 10s" in found.what


@pytest.mark.parametrize(
    ("engine", "level", "words"),
    [
        (installed.engine("v4.11.0"), Level.FAIL, "too old"),
        ({**installed.engine(), "status": {}}, Level.FAIL, "no replica is ready"),
        (installed.engine(args=()), Level.WARN, "5 requests per second to the Kubernetes API (its default)"),
    ],
)
async def test_version_and_flags_of_metacontroller(engine: Object, level: Level, words: str) -> None:
    world = Installed()
    world.paths[installed.STATEFULSETS] = {"items": [engine]}
    found = await only_problem(world)
    assert found.level is level
    assert words in found.what


async def test_the_service_does_not_exist() -> None:
    world = Installed()
    del world.paths[installed.SERVICE]
    found = problems(await world.run_doctor())[0]
    assert found.level is Level.FAIL
    assert "Service aruba-system/aruba-cloud-operator-hooks" in found.what


async def test_the_service_has_another_port() -> None:
    world = Installed()
    world.paths[installed.SERVICE]["spec"]["ports"] = [{"port": 80}]
    assert "has no port 8080" in (await only_problem(world)).what


async def test_the_service_has_no_ready_endpoints() -> None:
    world = Installed()
    world.paths[installed.SLICES] = {"items": [{"endpoints": [{"conditions": {"ready": False}}]}]}
    world.paths[installed.READYZ] = status(503, "no endpoints available for service")
    found = await only_problem(world)
    assert (found.level, "no ready endpoint: 1 not ready" in found.what) == (Level.FAIL, True)


async def test_the_hooks_are_scaled_to_0() -> None:
    world = Installed()
    world.paths[installed.DEPLOYMENTS]["items"][0]["spec"]["replicas"] = 0
    found = await only_problem(world)
    assert "scaled to 0" in found.what
    assert "--replicas=1" in str(found.fix)


async def test_reasons_and_notes_from_readyz_are_reported() -> None:
    world = Installed()
    world.paths[installed.READYZ] = (
        503,
        {"ready": False, "reasons": ["draining"], "notes": ["phase-timeout: 'x'"], "peers": {}},
    )
    first, second = problems(await world.run_doctor())
    assert (first.level, second.level) == (Level.FAIL, Level.WARN)
    assert "draining" in first.what
    assert "phase-timeout" in second.what


async def test_without_access_to_the_proxy_readiness_is_a_warning() -> None:
    world = Installed()
    world.paths[installed.READYZ] = status(403, "no proxy for you")
    found = await only_problem(world)
    assert found.level is Level.WARN
    assert "no proxy for you" in found.what


async def test_another_program_at_the_address_of_the_hooks() -> None:
    world = Installed()
    world.paths[installed.READYZ] = (200, [])
    found = await only_problem(world)
    assert found.level is Level.FAIL
    assert "another program returned 200" in found.what


async def test_peers_that_the_hooks_cannot_reach() -> None:
    world = Installed()
    world.paths[installed.READYZ] = installed.readiness(
        cloud={"state": "failing", "detail": "answered 503", "for": 9.0}, kubernetes={"state": "unknown"}
    )
    kube, cloud = problems(await world.run_doctor())
    assert (kube.level, cloud.level) == (Level.SKIP, Level.FAIL)
    assert "cloud: answered 503" in cloud.what
    assert "api-gateway" in str(cloud.fix)


async def test_hooks_outside_the_cluster_are_called_directly() -> None:
    world = Installed()
    for item in world.paths[installed.COMPOSITES]["items"]:
        for said in item["spec"]["hooks"].values():
            webhook = said["webhook"]
            webhook["url"] = webhook["url"].replace("http://aruba-cloud-operator-hooks.aruba-system.svc", "http://here")
    world.urls["http://here:8080/readyz"] = (200, installed.readiness())
    told = "\n".join(map(str, await world.run_doctor()))
    assert "ok    webhooks at http://here:8080 are ready" in told
    del world.urls["http://here:8080/readyz"]
    assert any("nobody listens" in f.what and f.level is Level.FAIL for f in await world.run_doctor())


async def test_missing_rights_are_named() -> None:
    world = Installed()
    world.may = lambda spec: (
        spec["user"] != "system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
        or spec["resourceAttributes"]["resource"] != "vpcs"
        or spec["resourceAttributes"]["verb"] not in ("patch", "delete")
    )
    found = await only_problem(world)
    assert found.level is Level.FAIL
    assert "lacks permissions: patch vpcs.arubacloud.com, delete vpcs.arubacloud.com" in found.what


async def test_rights_to_a_subresource_are_checked_separately() -> None:
    world = Installed()
    world.may = lambda spec: spec["resourceAttributes"]["subresource"] != "status"
    found = await only_problem(world)
    assert "metacontroller/mc of Metacontroller lacks permissions: update" in found.what
    assert f"{MANY - 5} more" in found.what


def test_rights_to_named_objects_are_checked_one_by_one() -> None:
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"], "resourceNames": ["a", "b"]}
    assert list(map(str, permissions_in([{"rules": [rule]}, {"kind": "ServiceAccount"}]))) == [
        "get pods a",
        "get pods b",
    ]


async def test_the_check_of_a_right_to_one_object_contains_its_name() -> None:
    world = Installed()
    world.may = lambda spec: spec["resourceAttributes"].get("name") != "a"
    async with AsyncClient(transport=world, base_url="http://kube.test") as client:
        wanted = [Permission("", "pods", "get", name) for name in "ab"]
        (found,) = await check_permissions(ApiClient(client, LoopClock()), "us", ("ns", "me"), wanted, "grant it")
    assert str(found) == "fail  service account ns/me of us lacks permissions: get pods a  — grant it"


async def test_without_access_reviews_the_rights_are_a_warning() -> None:
    world = Installed()
    world.paths[installed.REVIEWS] = status(403, "no reviews")
    ours, engines = problems(await world.run_doctor())
    assert ours.level is engines.level is Level.WARN
    assert sum(asked.startswith("POST") for asked in world.asked) == 2


@pytest.mark.parametrize(("bases", "level"), [(True, Level.FAIL), (False, Level.WARN)])
async def test_a_running_go_operator(bases: bool, level: Level) -> None:
    world = Installed()
    world.paths[installed.DEPLOYMENTS]["items"].append(installed.go_operator())
    if not bases:
        world.paths[installed.COMPOSITES] = {"items": []}
    found = next(f for f in problems(await world.run_doctor()) if "Go operator is running" in f.what)
    assert found.level is level
    assert "scale deployment/aruba-controller-manager -n aruba-system --replicas=0" in str(found.fix)


async def test_another_controller_manager_is_not_the_go_operator() -> None:
    """Every operator made with the usual scaffold has this label."""
    world = Installed()
    other = installed.workload("x", "y", "example.com/other:1", {"control-plane": "controller-manager"})
    world.paths[installed.DEPLOYMENTS]["items"].append(other)
    assert problems(await world.run_doctor()) == []


async def test_finalizers_of_a_stopped_go_operator_are_reported() -> None:
    world = Installed()
    world.paths[installed.DEPLOYMENTS]["items"].append(installed.go_operator(replicas=0))
    world.paths[f"{installed.KINDS}/vpcs"] = {
        "items": [installed.custom("VPC", "a", ("vpc.arubacloud.com/finalizer",))]
    }
    found = await only_problem(world)
    assert found.level is Level.WARN
    assert "finalizer is on VPC default/a" in found.what
    assert "scaled to 0" in str(found.fix)


async def test_stalled_objects_and_rejected_credentials_are_reported() -> None:
    world = Installed()
    stalled = installed.custom("VPC", "a", Stalled={"status": "True"})
    refused = installed.custom("VPC", "b", Ready={"status": "False", "reason": "CredentialsUnavailable"})
    world.paths[f"{installed.KINDS}/vpcs"] = {"items": [stalled, refused]}
    first, second = problems(await world.run_doctor())
    assert (first.level, second.level) == (Level.FAIL, Level.WARN)
    assert "VPC default/b" in first.what
    assert "VPC default/a" in second.what


async def test_missing_and_invalid_settings_are_named_without_secrets() -> None:
    world = Installed()
    world.paths[installed.SECRET] = installed.secret(**{"client-id": "me", "client-secert": "hush"})
    world.paths[installed.CONFIG]["data"]["phase-timeout"] = "banana"
    del world.paths[installed.CONFIG]["data"]["realm-api"]
    world.urls[installed.ISSUER.replace("cmp", "cmp-new-apikey")] = (200, {})
    findings = problems(await world.run_doctor())
    told = "\n".join(map(str, findings))
    assert [finding.level for finding in findings].count(Level.FAIL) == 2
    for words in (
        "phase-timeout: 'banana'",
        "client-secret: missing",
        "client-secert: unknown key",
        "realm-api is not set",
    ):
        assert words in told
    assert "hush" not in told


@pytest.mark.parametrize(("state", "level"), [("ok", Level.WARN), ("unknown", Level.FAIL)])
async def test_addresses_that_cannot_be_reached_from_here(state: str, level: Level) -> None:
    """They are failures only if the hooks have not reached them either."""
    world = Installed()
    world.urls.clear()
    peer = {"state": state, "age": 1.0}
    world.paths[installed.READYZ] = installed.readiness(cloud=peer, **{"token endpoint": peer})
    found = [f for f in problems(await world.run_doctor()) if "no response from" in f.what]
    assert [f.level for f in found] == [level, level]
    assert [f.what.split()[0].rstrip(":") for f in found] == ["keycloak-url", "api-gateway"]


async def test_settings_are_read_from_the_sources_of_the_deployment() -> None:
    world = Installed()
    del world.paths[installed.CONFIG], world.paths[installed.SECRET]
    env = [
        {"name": "ARUBA_KEYCLOAK_URL", "value": "https://login.test/auth"},
        {"name": "ARUBA_REALM_API", "value": "cmp"},
        {"name": "ARUBA_API_GATEWAY", "value": installed.GATEWAY},
        {"name": "ARUBA_CLIENT_ID", "valueFrom": {"secretKeyRef": {"name": "x", "key": "y"}}},
    ]
    volumes = [{"projected": {"sources": [{"secret": {"name": "keys"}}]}}]
    world.paths[installed.DEPLOYMENTS] = {"items": [installed.hooks_deployment(env=env, volumes=volumes)]}
    found = problems(await world.run_doctor())
    assert [f.what.split(",")[0] for f in found][:1] == ["Secret aruba-system/keys is missing"]
    assert "client-secret: missing" in found[1].what
    world.paths[f"/api/v1/namespaces/{installed.NAMESPACE}/secrets/keys"] = installed.secret(**{"client-secret": "s"})
    assert problems(await world.run_doctor()) == []


async def test_only_the_mounted_keys_of_a_projected_secret_count() -> None:
    """The chart mounts `token` of one Secret as `hook-token`, and only two keys of another."""
    world = Installed()
    del world.paths[installed.SECRET]
    keys = [{"key": name, "path": name} for name in ("client-id", "client-secret")]
    sources = [
        {"secret": {"name": "keys", "items": keys}},
        {"secret": {"name": "token", "items": [{"key": "token", "path": "hook-token"}]}},
        {"configMap": {"name": "operator-config"}},
    ]
    deployment = installed.hooks_deployment(env=[], volumes=[{"projected": {"sources": sources}}])
    world.paths[installed.DEPLOYMENTS] = {"items": [deployment]}
    secrets = f"/api/v1/namespaces/{installed.NAMESPACE}/secrets"
    world.paths[f"{secrets}/keys"] = installed.secret(**{"client-id": "i", "client-secret": "s", "somebody-elses": "x"})
    world.paths[f"{secrets}/token"] = installed.secret(token="a-token-of-the-tests-1")
    assert [finding.what for finding in problems(await world.run_doctor())] == []
    world.paths[f"{secrets}/token"] = installed.secret(token="short")
    (found,) = problems(await world.run_doctor())
    assert "hook-token: (hidden)" in found.what


async def test_a_secret_that_cannot_be_read_is_only_a_warning() -> None:
    world = Installed()
    world.paths[installed.SECRET] = status(403, "no secrets")
    found = problems(await world.run_doctor())
    assert found
    assert {f.level for f in found} == {Level.WARN}
    assert "no secrets" in found[0].what


async def test_the_namespace_can_be_given() -> None:
    world = Installed()
    await world.run_doctor("elsewhere")
    assert any("/namespaces/elsewhere/configmaps/operator-config" in asked for asked in world.asked)


@pytest.mark.parametrize(
    "words", [["--namespace", "A_B"], ["--kubeconfig", "/nonexistent"], ["--kubeconfig", "/dev/null"]]
)
def test_invalid_arguments_end_with_2_and_one_line(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor", *words]) == 2
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.startswith("doctor: ")
    assert said.err.count("\n") == 1


async def test_times_that_the_hooks_do_not_report_are_left_out() -> None:
    world = Installed()
    world.paths[installed.READYZ]["peers"] = {"cloud": {"state": "ok"}, "vault": {"state": "failing"}}
    said = {item.what for item in await world.run_doctor()}
    assert {"connection from the operator to cloud: works", "connection from the operator to vault: failing"} <= said
