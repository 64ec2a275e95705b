"""The value `kindGroups`, and the folders that do the same without Helm."""

from __future__ import annotations

import shutil
import subprocess

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.chart.files import kube_state_metrics
from hooks.aruba.model.groups import GROUPS, parse_groups
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.aruba.names import operator_names
from hooks.cli import manifests
from hooks.cli.doctor.permissions import permissions_in
from hooks.manifests import metacontroller_rbac, webhooks_rbac
from tests.manifests.chart.charted import BASE, NAME, objects, of, only, refusal
from tests.manifests.commands import run
from tests.manifests.test_kustomize import KUBECTL
from tests.support.releases import extract_release
from tools.charts import CHART, REPO_ROOT
from tools.overlays import OVERLAYS

SOME = discover().groups
CHOICES = [*(pytest.param((group,), marks=pytest.mark.sweep) for group in SOME), SOME]


def with_groups(groups, values=BASE):
    return objects({**values, "kindGroups": list(groups)})


def names(kind, found):
    return sorted(item["metadata"]["name"] for item in of(kind, found))


def rights(found, name):
    return set(permissions_in(item for item in of("ClusterRole", found) if item["metadata"]["name"].startswith(name)))


def setting(found):
    (container,) = only("Deployment", found)["spec"]["template"]["spec"]["containers"]
    return parse_groups({item["name"]: item.get("value") for item in container["env"]}.get("ARUBA_KIND_GROUPS", ""))


@pytest.mark.sweep
def test_without_groups_the_chart_has_the_objects_and_rights_of_the_release(tmp_path):
    folder = f"helm/{CHART.name}"
    before, now = objects(BASE, chart=extract_release("166ccbf", tmp_path, folder) / folder), objects(BASE)
    for kind in ("CustomResourceDefinition", "CompositeController", "ClusterRole", "ClusterRoleBinding"):
        assert names(kind, now) == names(kind, before)
    assert permissions_in(of("ClusterRole", now)) == permissions_in(of("ClusterRole", before))
    assert setting(now) == ()
    assert with_groups([""]) == now, "what --set kindGroups={} gives"


@pytest.mark.parametrize("groups", CHOICES)
def test_a_group_selects_all_that_its_kinds_need(groups):
    found, catalog = with_groups(groups), discover(groups)
    wanted = operator_names(catalog)
    for kind in ("CustomResourceDefinition", "CompositeController"):
        assert names(kind, found) == [f"{plural}.arubacloud.com" for plural in wanted.plurals]
    assert rights(found, NAME) == set(permissions_in(webhooks_rbac(wanted)))
    assert rights(found, wanted.metacontroller_role) >= set(permissions_in(metacontroller_rbac(wanted)))
    assert {right.resource for right in rights(found, "aruba-cloud-operator-edit") if right.verb == "create"} == {
        *wanted.plurals
    }
    for policy in of("ValidatingAdmissionPolicy", found):
        (rule,) = policy["spec"]["matchConstraints"]["resourceRules"]
        assert sorted(rule["resources"]) in (list(wanted.plurals), ["secrets"])
    metrics = yaml.safe_load(only("ConfigMap", found, f"{NAME}-kube-state-metrics")["data"]["config.yaml"])
    by_plural = sorted(metrics["spec"]["resources"], key=lambda one: one["resourcePlural"])
    assert by_plural == kube_state_metrics(catalog)["spec"]["resources"]
    assert setting(found) == groups
    assert only("ClusterRole", found, SECRETS_ROLE)
    assert SECRETS_ROLE not in [item["roleRef"]["name"] for item in found if "roleRef" in item]


def test_the_switches_add_to_the_list():
    switches = {"enableGroups": {"keys": True, "databases": True, "containers": False, "operations": False}}
    assert with_groups(["containers", "keys"], BASE | switches) == with_groups(["containers", "databases", "keys"])


def test_each_guide_enables_its_group_without_replacing_the_list():
    guides = [page for page in (REPO_ROOT / "docs").rglob("*.md") if "--set 'kindGroups=" in page.read_text()]
    assert guides == []


def test_an_unknown_group_is_refused():
    assert "database" in refusal({**BASE, "enableGroups": {"database": True}})
    assert all(group in refusal({**BASE, "kindGroups": ["database"]}) for group in GROUPS)
    with pytest.raises(ValueError, match="databases"):
        parse_groups("none,databases")


@pytest.mark.sweep
@pytest.mark.parametrize("groups", CHOICES)
def test_the_components_of_an_overlay_do_the_same(groups, tmp_path):
    shutil.copytree(REPO_ROOT / "metacontroller", tmp_path / "metacontroller")
    own = {
        "resources": ["metacontroller/overlays/direct", "metacontroller/secrets"],
        "components": [f"metacontroller/overlays/{group}" for group in groups],
    }
    (tmp_path / "kustomization.yaml").write_text(yaml.safe_dump(own))
    built = subprocess.run([KUBECTL, "kustomize", tmp_path], capture_output=True, text=True, check=False)
    assert built.returncode == 0, built.stderr
    found, wanted = list(yaml.load_all(built.stdout, yaml.CSafeLoader)), with_groups(groups, OVERLAYS["direct"])
    assert setting(found) == groups
    assert rights(found, "") == rights(wanted, "")
    for kind in ("CompositeController", "ValidatingAdmissionPolicy"):
        assert names(kind, found) == names(kind, wanted)
    for item in (*of("CompositeController", wanted), only("ValidatingAdmissionPolicy", wanted, "names.arubacloud.com")):
        assert only(item["kind"], found, item["metadata"]["name"])["spec"] == item["spec"]


@pytest.mark.sweep
def test_the_command_manifests_prints_the_groups_on_request(capsysbinary):
    def printed(*words):
        assert run(manifests, *words, "--operator", "aruba") == 0
        return list(filter(None, yaml.load_all(capsysbinary.readouterr().out, yaml.CSafeLoader)))

    assert len(printed("crds")) == len(list(discover(())))
    assert len(printed("crds", "--kind-groups", "databases")) == len(list(discover(["databases"])))
    found, wanted = printed("controllers", "--kind-groups", ",".join(SOME)), operator_names(discover())
    assert len(of("CompositeController", found)) == len(wanted.plurals)
    bound = [rights(found, item["roleRef"]["name"]) for item in of("ClusterRoleBinding", found)]
    assert set().union(*bound) == set(permissions_in(webhooks_rbac(wanted)))
    assert only("ClusterRole", found, SECRETS_ROLE)
