"""Tests the chart value `kindGroups`, which enables optional kinds, and the kustomize components that do the same."""

from __future__ import annotations

import shutil

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.chart.files import kube_state_metrics
from hooks.aruba.model.groups import GROUPS, parse_groups
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.aruba.names import operator_names
from hooks.cli.commands import manifests
from hooks.cli.inspection.permissions import permissions_in
from hooks.manifests import metacontroller_rbac, webhooks_rbac
from tests.manifests.chart.rendering import HOOKS_NAME, MINIMAL_VALUES, of_kind, only, pod_spec, render, render_error
from tests.manifests.commands import kustomize, run
from tests.support.releases import BEFORE_KIND_GROUPS, extract_release
from tools.charts import CHART, REPO_ROOT
from tools.overlays import OVERLAYS

ALL_GROUPS = discover().groups
GROUP_SELECTIONS = [*(pytest.param((group,), marks=pytest.mark.sweep) for group in ALL_GROUPS), ALL_GROUPS]


def render_groups(groups, values=MINIMAL_VALUES):
    return render({**values, "kindGroups": list(groups)})


def names(kind, found):
    return sorted(item["metadata"]["name"] for item in of_kind(kind, found))


def permissions(found, role_prefix):
    roles = (item for item in of_kind("ClusterRole", found) if item["metadata"]["name"].startswith(role_prefix))
    return set(permissions_in(roles))


def kind_groups_setting(found):
    (container,) = pod_spec(found)["containers"]
    return parse_groups({item["name"]: item.get("value") for item in container["env"]}.get("ARUBA_KIND_GROUPS", ""))


@pytest.mark.sweep
def test_without_groups_the_chart_has_the_kinds_and_permissions_of_the_release_before_groups(tmp_path):
    folder = f"helm/{CHART.name}"
    before, now = (
        render(MINIMAL_VALUES, chart=extract_release(BEFORE_KIND_GROUPS, tmp_path, folder) / folder),
        render(MINIMAL_VALUES),
    )
    for kind in ("CustomResourceDefinition", "CompositeController", "ClusterRoleBinding"):
        assert names(kind, now) == names(kind, before)
    ordinary = {item for item in permissions(now, "") if item.verb not in ("use", "adopt")}
    assert ordinary == permissions(before, "")
    assert kind_groups_setting(now) == ()
    assert render_groups([""]) == now, "what --set kindGroups={} gives"


@pytest.mark.parametrize("groups", GROUP_SELECTIONS)
@pytest.mark.sweep
def test_a_group_selects_all_that_its_kinds_need(groups):
    found, catalog = render_groups(groups), discover(groups)
    expected = operator_names(catalog)  # the plurals and role names of an installation with these kinds
    for kind in ("CustomResourceDefinition", "CompositeController"):
        assert names(kind, found) == [f"{plural}.arubacloud.com" for plural in expected.plurals]
    assert permissions(found, HOOKS_NAME) == set(permissions_in(webhooks_rbac(expected)))
    assert permissions(found, expected.metacontroller_role) >= set(permissions_in(metacontroller_rbac(expected)))
    assert {right.resource for right in permissions(found, "aruba-cloud-operator-edit") if right.verb == "create"} == {
        *expected.plurals
    }
    for policy in of_kind("ValidatingAdmissionPolicy", found):
        rule = policy["spec"]["matchConstraints"]["resourceRules"][0]
        with_data = sorted(kind.names.plural for kind in catalog if kind.may_contain_data)
        assert sorted(rule["resources"]) in (list(expected.plurals), with_data, ["secrets"], ["*"])
    metrics = yaml.safe_load(only("ConfigMap", found, f"{HOOKS_NAME}-kube-state-metrics")["data"]["config.yaml"])
    by_plural = sorted(metrics["spec"]["resources"], key=lambda resource: resource["resourcePlural"])
    assert by_plural == kube_state_metrics(catalog)["spec"]["resources"]
    assert kind_groups_setting(found) == groups
    assert only("ClusterRole", found, SECRETS_ROLE)  # access to Secrets, which is granted per Namespace
    assert SECRETS_ROLE not in [item["roleRef"]["name"] for item in found if "roleRef" in item]


@pytest.mark.sweep
def test_enable_groups_adds_to_the_list_of_kind_groups():
    switches = {"enableGroups": {"keys": True, "databases": True, "containers": False, "operations": False}}
    assert render_groups(["containers", "keys"], MINIMAL_VALUES | switches) == render_groups(
        ["containers", "databases", "keys"]
    )


def test_no_guide_replaces_the_whole_list_of_kind_groups():
    guides = [page for page in (REPO_ROOT / "docs").rglob("*.md") if "--set 'kindGroups=" in page.read_text()]
    assert guides == []


def test_an_unknown_group_is_refused():
    assert "database" in render_error({**MINIMAL_VALUES, "enableGroups": {"database": True}})
    assert all(group in render_error({**MINIMAL_VALUES, "kindGroups": ["database"]}) for group in GROUPS)
    with pytest.raises(ValueError, match="databases"):
        parse_groups("none,databases")  # `none` must stand alone


@pytest.mark.sweep
@pytest.mark.parametrize("groups", GROUP_SELECTIONS)
def test_the_kustomize_components_enable_the_same_groups_as_the_chart(groups, tmp_path):
    shutil.copytree(REPO_ROOT / "metacontroller", tmp_path / "metacontroller")
    own = {
        "resources": ["metacontroller/overlays/direct", "metacontroller/secrets"],
        "components": [f"metacontroller/overlays/{group}" for group in groups],
    }
    (tmp_path / "kustomization.yaml").write_text(yaml.safe_dump(own))
    found, expected = kustomize(tmp_path), render_groups(groups, OVERLAYS["direct"])  # the values of that overlay
    assert kind_groups_setting(found) == groups
    assert permissions(found, role_prefix="") == permissions(expected, role_prefix="")
    for kind in ("CompositeController", "ValidatingAdmissionPolicy"):
        assert names(kind, found) == names(kind, expected)
    for item in (
        *of_kind("CompositeController", expected),
        only("ValidatingAdmissionPolicy", expected, "names.arubacloud.com"),
    ):
        assert only(item["kind"], found, item["metadata"]["name"])["spec"] == item["spec"]


@pytest.mark.sweep
def test_the_command_manifests_prints_the_groups_on_request(capsysbinary):
    def printed(*words):
        assert run(manifests, *words, "--operator", "aruba") == 0
        return list(filter(None, yaml.load_all(capsysbinary.readouterr().out, yaml.CSafeLoader)))

    assert len(printed("crds")) == len(list(discover(())))  # core kinds only
    assert len(printed("crds", "--kind-groups", "databases")) == len(list(discover(["databases"])))
    found, expected = printed("controllers", "--kind-groups", ",".join(ALL_GROUPS)), operator_names(discover())
    assert len(of_kind("CompositeController", found)) == len(expected.plurals)
    bound = [permissions(found, item["roleRef"]["name"]) for item in of_kind("ClusterRoleBinding", found)]
    assert set().union(*bound) == set(permissions_in(webhooks_rbac(expected)))
    assert only("ClusterRole", found, SECRETS_ROLE)
