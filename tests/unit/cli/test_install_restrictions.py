"""What `install --strict` and `--restrict-to` choose, refuse and keep. tests/e2e runs them in a real cluster."""

from __future__ import annotations

import json
import re

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.commands.install.installer import Installer, Request
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.installation.recorded_restrictions import RESTRICTIONS
from hooks.cli.installation.releases.helm import render_chart
from hooks.cli.installation.releases.installations import forget_changed_restrictions
from hooks.cli.installation.releases.values import Choices, choose_values
from hooks.cli.objects.object_client import CommandError
from tests.unit.cli.install_fakes import EXPORT, HELM_RELEASE, OWNED_BY_HELM, FakeHelm
from tests.unit.cli.restriction_plans import Cluster, Releases, component, namespace, plan, refusal
from tests.unit.cli.stored_cluster import CRD, StoredCluster

STRICT = {"strict": True}
ADMIN_BINDING = {"roleRef": {"name": "admin"}}


def entry(group, kind, namespace="blog"):
    return {"group": group, "version": "v1", "kind": kind, "namespace": namespace}


def test_strict_keeps_earlier_restrictions_and_yields_to_the_values_of_this_run():
    previous = {
        "options": {"httpSources": ["https://own.example"], "remoteClusters": True, "defaultServiceAccount": "a"}
    }
    chosen = Choices({"options": {"prune": "automatic"}}, strict=True)
    options = choose_values(COMPONENT, previous, chosen, installed=True)["options"]
    assert options["httpSources"] == ["https://own.example"]
    assert (options["defaultServiceAccount"], options["remoteClusters"], options["prune"]) == ("a", False, "automatic")


@pytest.mark.parametrize(
    ("chart", "section", "key", "before", "after"),
    [
        (COMPONENT, "options", "artifactServers", ["none"], ["none"]),
        (COMPONENT, "options", "crossNamespaceDependencies", True, False),
        (COMPONENT, "options", "defaultServiceAccount", "", "deployer"),
    ],
)
def test_strict_replaces_an_earlier_value_only_with_a_stricter_one(chart, section, key, before, after):
    values = choose_values(chart, {section: {key: before}}, Choices({}, strict=True), installed=True)
    assert values[section][key] == after


@pytest.mark.parametrize("text", ["{", "[]", '{"rbac": true}'])
async def test_a_damaged_record_of_restrictions_stops_the_reinstallation(text):
    annotations = OWNED_BY_HELM["metadata"]["annotations"] | {RESTRICTIONS: text}
    crd = {"metadata": OWNED_BY_HELM["metadata"] | {"annotations": annotations}}
    with pytest.raises(CommandError, match="does not contain chart values"):
        await plan(Cluster({f"/customresourcedefinitions/{ARUBA.main_kind}": crd}), (ARUBA,))


@pytest.mark.parametrize("is_kept", [True, False])
async def test_the_record_of_restrictions_is_removed_only_if_the_user_changes_one(is_kept):
    cluster = StoredCluster()
    cluster.add(CRD, ARUBA.main_kind, {"annotations": {RESTRICTIONS: '{"settings": {"confirm-deletion": true}}'}})
    await forget_changed_restrictions(cluster.api, ARUBA, {"settings": {"confirm-deletion": is_kept}})
    assert (RESTRICTIONS in cluster.get(CRD, ARUBA.main_kind)["metadata"]["annotations"]) == is_kept


async def test_a_record_of_restrictions_that_cannot_be_removed_is_left_to_the_check_of_the_chart():
    cluster = StoredCluster()
    cluster.add(CRD, ARUBA.main_kind, {"annotations": {RESTRICTIONS: '{"settings": {"confirm-deletion": true}}'}})
    cluster.respond("PATCH", 503)
    await forget_changed_restrictions(cluster.api, ARUBA, {"settings": {"confirm-deletion": False}})
    assert RESTRICTIONS in cluster.get(CRD, ARUBA.main_kind)["metadata"]["annotations"]


def test_the_export_gives_the_cloud_kinds_only_to_the_listed_teams(capsys):
    assert main([*EXPORT, "--restrict-to", "blue"]) == 0
    printed = capsys.readouterr()
    objects = {(item["kind"], item["metadata"]["name"]): item for item in yaml.safe_load_all(printed.out)}
    assert not [
        key for key in objects["ClusterRole", "aruba-cloud-operator-edit"]["metadata"]["labels"] if "aggr" in key
    ]
    assert objects["RoleBinding", "deployer-cloud"]["metadata"]["namespace"] == "blue"
    assert "everybody with the role edit in blue, as the ServiceAccount deployer (RoleBinding blue/" in printed.err


@pytest.mark.parametrize(
    ("item", "cause"),
    [
        (component("other"), "their Namespaces are not allowed:\n    Component other/web"),
        (component("blog", {"kind": "ClusterRole"}), "objects outside their Namespace"),
        (component(deletionTimestamp="now"), "they are being deleted"),
    ],
)
async def test_the_first_restriction_is_refused_if_it_would_stop_a_component(item, cause):
    assert cause in await refusal(Cluster({"/components": [item]}), (COMPONENT,), restrict_to=("blog",))


async def test_components_are_not_allowed_in_the_namespace_of_an_operator():
    with pytest.raises(CommandError, match="could act as an operator"):
        await plan(Cluster(), (COMPONENT,), restrict_to=("aruba-system",))


@pytest.mark.sweep
@pytest.mark.core
async def test_a_kind_counts_as_writable_if_the_role_admin_has_it_or_the_same_run_adds_it():
    def cluster_with(group, kind):
        admin = {"rules": [{"apiGroups": [""], "resources": ["secrets"], "verbs": ["patch"]}]}
        served = {"resources": [{"name": f"{kind.lower()}s", "kind": kind}]}
        web = component("blog", entry(group, kind))
        return Cluster({"/components": [web], "/clusterroles/admin": admin, "/v1": served})

    blog = {"restrict_to": ("blog",)}
    await plan(cluster_with("", "Secret"), (COMPONENT,), **blog)
    await plan(cluster_with("arubacloud.com", "Project"), **blog)
    await plan(cluster_with("core.cs.sap.com", "Blueprint"), (COMPONENT,), **blog, **STRICT)
    listed = await refusal(cluster_with("arubacloud.com", "Project"), (COMPONENT,), **blog)
    assert "the role admin cannot write the kind Project:\n    Component blog/web" in listed
    assert "rbac.aggregate=true" in await refusal(cluster_with("core.cs.sap.com", "Blueprint"), (COMPONENT,), **blog)


@pytest.mark.sweep
@pytest.mark.core
async def test_a_dry_run_lists_all_objects_that_strict_would_stop():
    elsewhere = component("blog", spec={"sourceRef": {"fluxBucket": {"name": "files"}}})
    elsewhere["status"]["sourceRef"] = {"artifact": {"url": "http://flux.example:9090/bucket/blog/files/1.tgz"}}
    cluster = Cluster({"/components": [elsewhere, *(component(f"team-{number}") for number in range(9))]})
    text = await refusal(cluster, restrict_to=("blog",), **STRICT)
    assert "Component team-8/web" in text
    assert "'component.options.artifactServers={http://flux.example:9090}'" in text
    brief = await refusal(cluster, lists_all=False, restrict_to=("blog",), **STRICT)
    assert "and 4 more, which --dry-run lists" in brief


KEY = {"config": {"existingSecret": "key"}}
TWO_TEAMS = {"options": {"defaultServiceAccount": "deployer"}, "rbac": {"namespaces": ["blog", "narrow"]}}
TEAM_OBJECTS = {
    **{f"/namespaces/{name}": namespace(name) for name in ("blog", "narrow")},
    "/serviceaccounts/deployer": {"metadata": {}},
    "/blog/rolebindings/deployer": ADMIN_BINDING,
}


async def test_an_upgrade_gives_the_cloud_role_only_to_a_new_team():
    helm = Releases(KEY, TWO_TEAMS)
    installer, _ = await plan(Cluster(TEAM_OBJECTS), helm=helm, restrict_to=("blog", "new"), **STRICT)
    assert installer._cloud_accounts == [("new", "deployer")]


@pytest.mark.parametrize("named", [(), ("blog",)])
async def test_a_new_aruba_operator_gives_the_cloud_role_only_to_the_named_teams(named):
    installer, _ = await plan(Cluster(TEAM_OBJECTS), helm=Releases(None, TWO_TEAMS), restrict_to=named, **STRICT)
    assert installer._cloud_accounts == [(team, "deployer") for team in named]


@pytest.mark.sweep
@pytest.mark.core
async def test_strict_names_the_binding_for_a_default_account_without_the_cloud_kinds():
    objects = {**TEAM_OBJECTS, "/components": [component("blog", entry("arubacloud.com", "Project"))]}
    text = await refusal(Cluster(objects), helm=Releases(KEY, {}), **STRICT)
    assert "kubectl -n blog create rolebinding deployer-cloud --clusterrole=" in text


@pytest.mark.parametrize("chart", [ARUBA, COMPONENT], ids=["aruba", "component"])
async def test_every_strict_value_outlasts_helm_uninstall(chart):
    _, first = await plan(Cluster(), (chart,), confirm_deletion=True, **STRICT)
    rendered = render_chart(chart, chart.release, chart.namespace, first[chart])
    (crd,) = (item for item in rendered if RESTRICTIONS in (item["metadata"].get("annotations") or {}))
    crd["metadata"]["annotations"] |= OWNED_BY_HELM["metadata"]["annotations"]
    _, second = await plan(Cluster({f"/customresourcedefinitions/{chart.main_kind}": crd}), (chart,))
    assert json.dumps(second[chart], sort_keys=True) == json.dumps(first[chart], sort_keys=True)


@pytest.mark.parametrize(("recorded", "expected"), [("automatic", None), ("confirm-data", "confirm-data")])
async def test_a_reinstallation_keeps_a_recorded_question_but_not_the_earlier_default(recorded, expected):
    record = {RESTRICTIONS: json.dumps({"options": {"prune": recorded}})}
    metadata = OWNED_BY_HELM["metadata"] | {"annotations": OWNED_BY_HELM["metadata"]["annotations"] | record}
    cluster = Cluster({f"/customresourcedefinitions/{COMPONENT.main_kind}": {"metadata": metadata}})
    _, values = await plan(cluster, (COMPONENT,))
    assert values[COMPONENT].get("options", {}).get("prune") == expected


@pytest.mark.sweep
@pytest.mark.core
async def test_a_reinstallation_keeps_the_groups_whose_crds_exist():
    served = {"resources": [{"kind": kind} for kind in ("Project", "DBaaS", "KMS")]}
    left = Cluster({f"/customresourcedefinitions/{ARUBA.main_kind}": OWNED_BY_HELM, "/arubacloud.com/v1alpha1": served})
    _, values = await plan(left, (ARUBA,), values={"enableGroups": {"keys": False}})
    assert values[ARUBA]["enableGroups"] == {"databases": True, "keys": False}


@pytest.mark.sweep
@pytest.mark.core
def test_all_users_of_the_api_key_are_named(capsys):
    teams = [f"team-{number}" for number in range(7)]
    assert main([*EXPORT, "--strict", *(f"--restrict-to={team}" for team in teams)]) == 0
    assert re.findall(r"everybody with the role edit in ([\w-]+),", capsys.readouterr().err) == teams


async def test_a_dry_run_writes_nothing():
    """Neither `Cluster` nor `FakeHelm` has a method that writes."""
    cluster = Cluster({"/version": {"gitVersion": "v1.33.0"}})
    cluster.allowed = [None]  # a review of one's own access names no user
    request = Request((COMPONENT,), Choices({}, registry="registry.example", strict=True), "", None, 0, dry_run=True)
    lines = []
    await Installer(cluster, FakeHelm(), request, lines.append).run()
    assert "options.remoteClusters: false" in map(str.strip, lines)


async def plan_namespaces(namespaces, *components):
    """Plans a new value of `rbac.namespaces` for an installation that allows shop and blog."""
    values = {"rbac": {"namespaces": ["blog", "shop"]}, "options": {"defaultServiceAccount": "deployer"}}
    helm = FakeHelm(HELM_RELEASE._replace(chart=COMPONENT.name, values=values | {"hookAuth": {"mode": "none"}}))
    objects = {f"/{COMPONENT.main_kind}": OWNED_BY_HELM, "/components": list(components), "/shop": namespace("shop")}
    return await plan(Cluster(objects), (COMPONENT,), helm, {"rbac": {"namespaces": namespaces}})


async def test_a_namespace_with_components_is_not_removed_from_the_list():
    with pytest.raises(StopsObjectsError) as error:
        await plan_namespaces(["shop"], component("blog"), component("shop"), component("never-allowed"))
    assert [stopped.names for stopped in error.value.found] == [("Component blog/web",)]
    await plan_namespaces(["shop"], component("blog", deletionTimestamp="2020-01-01T00:00:00Z"))


async def test_null_removes_a_restriction_as_with_helm(capsys):
    await plan_namespaces(None, component("blog"), component("other"))
    assert "rbac.namespaces=blog,shop, which holds back Component other/web\n" in capsys.readouterr().out
