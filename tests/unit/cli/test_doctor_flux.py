"""Finding the NetworkPolicies that block the downloads from Flux's source controller."""

from __future__ import annotations

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, Level
from hooks.cli.inspection.flux_access import check_flux_access
from hooks.cli.inspection.network_policies import Connection, admits
from hooks.cli.installation.workloads import Workload, survey_workloads
from hooks.component.manifests.flux_policy import NAMESPACE_LABEL, flux_policy
from hooks.component.names import FLUX_API_VERSION
from tests.support.component.flux_installation import ANY_NAMESPACE, flux_policies, network_policy, source_controller
from tests.support.pages import REPO_ROOT
from tests.support.time import LoopClock
from tests.unit.cli import installed

POLICIES = "/apis/networking.k8s.io/v1/namespaces/flux/networkpolicies"
NAMESPACE = "/api/v1/namespaces/ops"
LABELS = {"app.kubernetes.io/name": "component-operator", "app.kubernetes.io/component": "hooks"}
OPERATOR = Workload("Deployment", installed.workload("hooks", "ops", "a", LABELS))
CONNECTION = Connection("ops", {NAMESPACE_LABEL: "ops", "team": "platform"}, LABELS, "flux", 9090, "http")
FORBIDDEN = installed.api_error(403, "it is forbidden")


def labelled(key: str, value: str) -> dict:
    return {"matchLabels": {key: value}}


def expression(key: str, operator: str, *values: str) -> dict:
    return {"matchExpressions": [{"key": key, "operator": operator, "values": list(values)}]}


def rule_admits(rule: dict, connection: Connection = CONNECTION) -> bool | None:
    return admits([network_policy("a", "flux", rule)], connection)


@pytest.mark.parametrize(
    ("ports", "expected"),
    [
        ([], True),
        ([{"protocol": "TCP"}], True),
        ([{"port": 8080}, {"port": 9090}], True),
        ([{"port": "http"}], True),
        ([{"port": 9000, "endPort": 9090}], True),
        ([{"port": 9000, "endPort": 9089}], False),
        ([{"port": 80}], False),  # the port of the Service
        ([{"port": "http-prom"}], False),
        ([{"port": 9090, "protocol": "UDP"}], False),
    ],
)
def test_a_rule_must_have_the_port_of_the_container(ports, expected):
    assert rule_admits({"ports": ports}) is expected


@pytest.mark.parametrize(
    ("selector", "expected", "without_labels"),
    [
        ({}, True, True),
        (labelled(NAMESPACE_LABEL, "ops"), True, True),
        (labelled(NAMESPACE_LABEL, "other"), False, False),
        (expression(NAMESPACE_LABEL, "In", "other", "ops"), True, True),
        (expression(NAMESPACE_LABEL, "NotIn", "ops"), False, False),
        (labelled("team", "platform"), True, None),
        (expression("team", "Exists"), True, None),
        (expression("team", "DoesNotExist"), False, None),
        (expression("tier", "NotIn", "public"), True, None),
        (expression("tier", "In", ""), False, None),
        (labelled(NAMESPACE_LABEL, "ops") | expression("tier", "Exists"), False, None),
        (labelled(NAMESPACE_LABEL, "other") | expression("team", "Exists"), False, False),
    ],
)
def test_a_namespace_is_selected_by_its_labels_or_else_by_its_name(selector, expected, without_labels):
    rule = {"from": [{"namespaceSelector": selector}]}
    assert rule_admits(rule) is expected
    assert rule_admits(rule, CONNECTION._replace(client_namespace_labels=None)) is without_labels


def test_the_selectors_of_one_peer_must_both_match_and_one_peer_is_enough():
    other_pods = {"podSelector": labelled("app", "other")}
    addresses = {"ipBlock": {"cidr": "10.0.0.0/8"}}
    assert rule_admits({"from": [ANY_NAMESPACE | other_pods]}) is False
    assert rule_admits({"from": [other_pods, addresses, ANY_NAMESPACE]}) is True
    assert rule_admits({"from": [other_pods, addresses]}) is None
    assert rule_admits({"from": [addresses], "ports": [{"port": 8080}]}) is False


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, True),
        ({"client_namespace": "flux", "client_namespace_labels": None, "client_labels": {"app": "helm"}}, True),
        ({"client_labels": LABELS | {"app.kubernetes.io/name": "metacontroller"}}, False),
        ({"client_namespace": "shop", "client_namespace_labels": None}, False),  # a team's Pod with the same labels
        ({"port": 8080, "port_name": "http-prom"}, False),
    ],
)
def test_our_policy_admits_only_the_operator_and_flux_to_the_artifacts(change, expected):
    assert admits([flux_policy("ops", "flux")], CONNECTION._replace(**change)) is expected


def test_the_command_prints_the_file_of_the_guides_or_the_policy_for_other_namespaces(capsys):
    assert main(["manifests", "flux-policy"]) == 0
    assert capsys.readouterr().out == (REPO_ROOT / "component-operator/flux/network-policy.yaml").read_text()
    assert main(["manifests", "flux-policy", "-n", "ops", "--flux-namespace", "123"]) == 0
    assert yaml.safe_load(capsys.readouterr().out) == flux_policy("ops", "123")
    assert main(["manifests", "crds", "-n", "ops"]) == 2
    assert main(["manifests", "flux-policy", "--to", "folder"]) == 2


async def check(*policies: dict, operator: Workload | None = OPERATOR, paths: dict | None = None) -> list[Finding]:
    """Returns the findings for a cluster with Flux and these policies. `paths` replaces responses."""
    server = installed.InstalledCluster()
    server.paths |= {
        f"/apis/{FLUX_API_VERSION}": {"resources": []},
        installed.DEPLOYMENTS: {"items": [source_controller("flux"), OPERATOR.raw]},
        POLICIES: {"items": policies},
        NAMESPACE: {"metadata": {"labels": CONNECTION.client_namespace_labels}},
        **(paths or {}),
    }
    async with server.http_client() as client:
        cluster = CommandClient(client, LoopClock())
        return await check_flux_access(cluster, await survey_workloads(cluster), operator)


async def test_the_default_policies_of_flux_block_the_operator_until_ours_is_added():
    (finding,) = await check(*flux_policies("flux"))
    assert finding.level is Level.WARN
    assert "admits the operator on port 9090 (checked: neighbours" in finding.what
    assert "`aruba-hooks manifests flux-policy --namespace ops --flux-namespace flux | kubectl apply" in str(finding)
    (finding,) = await check(*flux_policies("flux"), flux_policy("ops", "flux"))
    assert finding.level is Level.OK


async def test_the_server_of_external_artifacts_is_checked_and_admits_the_operator_with_our_policy():
    watcher = source_controller("flux", app="source-watcher")
    watcher["spec"]["template"]["metadata"]["labels"]["app.kubernetes.io/component"] = "source-watcher"
    paths = {installed.DEPLOYMENTS: {"items": [watcher, OPERATOR.raw]}}
    (finding,) = await check(*flux_policies("flux"), paths=paths)
    assert finding.level is Level.WARN
    (finding,) = await check(*flux_policies("flux"), flux_policy("ops", "flux"), paths=paths)
    assert finding.level is Level.OK


async def test_policies_for_other_pods_or_only_for_egress_restrict_nothing():
    egress = network_policy("egress", "flux", policyTypes=["Egress"])
    other_pods = network_policy("other", "flux", podSelector=expression("app", "NotIn", "source-controller"))
    (finding,) = await check(egress, other_pods, operator=None)
    assert str(finding).startswith("ok    no NetworkPolicy restricts")
    (finding,) = await check(network_policy("deny", "flux"))
    assert finding.level is Level.WARN


async def test_a_cluster_without_flux_has_no_finding():
    assert not await check(paths={installed.DEPLOYMENTS: {"items": [OPERATOR.raw]}})
    assert not await check(paths={f"/apis/{FLUX_API_VERSION}": (404, {}), installed.DEPLOYMENTS: FORBIDDEN})


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"paths": {POLICIES: FORBIDDEN}}, "it is forbidden"),
        ({"paths": {installed.DEPLOYMENTS: FORBIDDEN}}, "it is forbidden"),
        ({"paths": {NAMESPACE: FORBIDDEN}}, "the labels of the Namespace ops, which cannot be read"),
        ({"paths": {installed.DEPLOYMENTS: {"items": [source_controller("flux", port_name="a")]}}}, "port named http"),
        ({"operator": None}, "the Deployment of the Component operator was not found"),
    ],
)
async def test_what_cannot_be_read_is_not_checked(options, cause):
    by_team = network_policy("team", "flux", {"from": [{"namespaceSelector": labelled("team", "shop")}]})
    (finding,) = await check(by_team, **options)
    assert cause in finding.what.partition(" not checked: ")[2]


async def test_our_policy_is_not_advised_for_a_shard_that_it_would_not_select():
    shard = source_controller("flux", app="source-controller-shard1")
    (finding,) = await check(*flux_policies("flux"), paths={installed.DEPLOYMENTS: {"items": [shard]}})
    assert str(finding.fix) == "add a NetworkPolicy to flux that admits the operator's Pods in ops on port 9090"
