"""What `uninstall` refuses, and the order of its steps. tests/e2e runs it with Helm's library."""

import io
import json
import sys
from argparse import Namespace
from base64 import b64decode

import pytest

from hooks.cli.commands import uninstall
from hooks.cli.installation.controllers import CLEANUP_FINALIZER
from hooks.cli.installation.operators import CHARTS
from hooks.cli.installation.releases import helm
from hooks.common.http import AsyncClient
from hooks.common.kube_types.tool_keys import FLUX_RELEASE, HELM_RELEASE
from tests.unit.cli.stored_cluster import CRD, NO_RESPONSE, PVC, SERVER, StoredCluster, add_controller, new_object

ARUBA = CHARTS["aruba"]
COMPONENT = CHARTS["component"]
KEEP = {"helm.sh/resource-policy": "keep"}
WITH_METACONTROLLER = {"metacontroller": {"enabled": True}}


class HelmCluster(StoredCluster):
    """A cluster that also stands in for the command's `ClusterAccess` and for `Helm`."""

    namespace = "default"

    def __init__(self):
        super().__init__()
        self.releases = {}
        self.respond("GET /version", 200, {"gitVersion": "v1.33.0"})
        self.respond("POST .*accessreviews", 201, {"status": {"allowed": True}})

    def add_release(self, chart, *extra_objects, values=None):
        annotations = dict(zip(HELM_RELEASE, (chart.namespace, chart.release), strict=True))
        controller = self.add("CompositeController", chart.main_kind, {"annotations": annotations | KEEP})
        webhooks = self.add("Deployment", chart.name, {"labels": {"app.kubernetes.io/component": "hooks"}})
        objects = [controller, webhooks, *extra_objects]
        release = helm.Release(chart.name, "1.0.0", 1, "deployed", values or {}, objects)
        self.releases[chart.release, chart.namespace] = release

    def run_uninstall(self, **options):
        defaults = {"operator": None, "namespace": None, "dry_run": False, "yes": True}
        return uninstall.run(Namespace(access=self, kubeconfig=None, context=None, local=False, **defaults | options))

    def client(self, _user_agent, lean):
        return AsyncClient(transport=self, base_url=SERVER, trust_env=False)

    async def read(self, name, namespace):
        return self.releases.get((name, namespace))

    async def uninstall(self, name, namespace):
        del self.releases[name, namespace]
        self.writes.append(f"uninstall {name}")


@pytest.fixture
def cluster(monkeypatch):
    monkeypatch.setattr(helm, "Helm", lambda access: access)
    return HelmCluster()


@pytest.fixture
def assert_refused(cluster, capsys):
    def check(text, **options):
        assert cluster.run_uninstall(**options) == 1
        assert text in " ".join(capsys.readouterr().err.split())
        assert cluster.writes == []

    return check


@pytest.mark.parametrize("kind", [PVC, "Namespace", CRD, "Project", "Component", "Blueprint"])
def test_data_in_one_release_stops_the_uninstallation_of_both(cluster, assert_refused, kind):
    cluster.add_release(ARUBA)
    cluster.add_release(COMPONENT, new_object(kind, "data"))
    assert_refused(f"Helm would also delete {kind} data")


@pytest.mark.parametrize(("policy", "code"), [("keep", 0), ("delete", 1)])
def test_a_pvc_is_no_obstacle_if_helm_keeps_it(cluster, policy, code):
    cluster.add_release(ARUBA, new_object(PVC, "data", {"annotations": {"helm.sh/resource-policy": policy}}))
    assert cluster.run_uninstall() == code


@pytest.mark.parametrize("kind", ["CompositeController", "DecoratorController"])
def test_a_metacontroller_that_others_need_is_not_removed(cluster, assert_refused, kind):
    cluster.add_release(ARUBA, new_object("ConfigMap", "foreign"), values=WITH_METACONTROLLER)
    cluster.add_release(COMPONENT)
    cluster.add(kind, "foreign")
    assert_refused("which foreign still need")


def test_metacontroller_is_not_removed_if_its_users_cannot_be_listed(cluster, assert_refused):
    cluster.add_release(ARUBA, values=WITH_METACONTROLLER)
    cluster.respond("/decoratorcontrollers$", 503)
    assert_refused("cannot list")


def test_only_the_operator_without_metacontroller_can_be_uninstalled_alone(cluster, assert_refused):
    cluster.add_release(ARUBA, values=WITH_METACONTROLLER)
    cluster.add_release(COMPONENT)
    assert_refused("would also remove Metacontroller", operator="aruba")
    assert cluster.run_uninstall(operator="component") == 0
    assert list(cluster.releases) == [(ARUBA.release, ARUBA.namespace)]


def test_the_kept_controllers_of_an_operator_or_a_group_need_no_metacontroller(cluster):
    cluster.add_release(ARUBA, values=WITH_METACONTROLLER)
    for name in (COMPONENT.main_kind, "dbaases.arubacloud.com"):
        add_controller(cluster, name)
    assert cluster.run_uninstall(operator="aruba") == 0


def test_helm_deletes_no_controller_whose_objects_metacontroller_would_release(cluster, assert_refused):
    cluster.add_release(ARUBA, add_controller(cluster, "vpcs.arubacloud.com", {"finalizers": [CLEANUP_FINALIZER]}))
    assert_refused("would lose their finalizer")
    cluster.edit("CompositeController", "vpcs.arubacloud.com", metadata={"finalizers": None})
    cluster.edit("CompositeController", ARUBA.main_kind, metadata={"finalizers": [CLEANUP_FINALIZER]})
    assert cluster.run_uninstall() == 0


def test_values_are_saved_first_and_metacontroller_is_removed_last(cluster):
    cluster.add_release(ARUBA, values=WITH_METACONTROLLER)
    cluster.add_release(COMPONENT, cluster.add("DecoratorController", f"own.{COMPONENT.group}"))
    assert cluster.run_uninstall() == 0
    assert cluster.writes == [
        f"POST Secret/{COMPONENT.release}-saved-values",
        f"DELETE Deployment/{COMPONENT.name}",
        f"uninstall {COMPONENT.release}",
        "POST Secret/aruba-saved-values",
        f"DELETE Deployment/{ARUBA.name}",
        "uninstall aruba",
    ]
    saved = cluster.get("Secret", "aruba-saved-values", ARUBA.namespace)
    assert json.loads(b64decode(saved["data"]["values"])) == WITH_METACONTROLLER


def test_nothing_is_uninstalled_if_the_values_cannot_be_saved(cluster, assert_refused):
    cluster.add_release(ARUBA)
    cluster.respond("POST .*/secrets", 403)
    assert_refused("cannot create the Secret")


def test_a_release_in_another_namespace_than_the_given_one_is_refused(cluster, assert_refused):
    cluster.add_release(ARUBA)
    assert_refused("correct --namespace", namespace="other")
    assert cluster.run_uninstall(namespace=ARUBA.namespace) == 0


def test_a_release_of_flux_is_never_uninstalled(cluster, assert_refused):
    cluster.add_release(ARUBA)
    cluster.edit("CompositeController", ARUBA.main_kind, metadata={"labels": {FLUX_RELEASE[1]: "aruba"}})
    assert_refused("Flux manages")
    cluster.add_release(COMPONENT)
    assert_refused("Flux manages", operator="both")
    assert cluster.run_uninstall() == 0
    assert list(cluster.releases) == [(ARUBA.release, ARUBA.namespace)]


def test_a_dry_run_writes_nothing(cluster):
    cluster.add_release(ARUBA)
    assert cluster.run_uninstall(dry_run=True) == 0
    assert cluster.writes == []


@pytest.mark.parametrize("answer", ["n\n", "not yet\n"])
def test_any_answer_but_yes_cancels(cluster, assert_refused, monkeypatch, answer):
    cluster.add_release(ARUBA)
    monkeypatch.setattr(sys, "stdin", io.StringIO(answer))
    for stream in (sys.stdin, sys.stderr):
        monkeypatch.setattr(stream, "isatty", lambda: True)
    assert_refused("nothing was uninstalled", yes=False)


def answer_with(monkeypatch, answer, *, input_is_terminal=True, output_is_terminal=True):
    monkeypatch.setattr(sys, "stdin", io.StringIO(answer))
    monkeypatch.setattr(sys.stdin, "isatty", lambda: input_is_terminal)
    monkeypatch.setattr(sys.stderr, "isatty", lambda: output_is_terminal)


@pytest.mark.parametrize(("answer", "code"), [("y\n", 0), ("YES\n", 0), ("\n", 1), ("", 1)])
def test_the_default_answer_is_no(cluster, monkeypatch, answer, code):
    cluster.add_release(ARUBA)
    answer_with(monkeypatch, answer)
    assert cluster.run_uninstall(yes=False) == code
    assert bool(cluster.releases) == bool(code)


@pytest.mark.parametrize("streams", [{"input_is_terminal": False}, {"output_is_terminal": False}])
def test_a_script_is_not_asked(cluster, monkeypatch, streams):
    cluster.add_release(ARUBA)
    answer_with(monkeypatch, "", **streams)
    assert cluster.run_uninstall(yes=False) == 0
    assert cluster.releases == {}


def test_a_closed_standard_input_is_no_obstacle(cluster, monkeypatch):
    monkeypatch.setattr(sys, "stdin", None)
    assert cluster.run_uninstall(yes=False) == 0


def test_nobody_is_asked_if_nothing_is_installed(cluster, monkeypatch):
    answer_with(monkeypatch, "n\n")
    assert cluster.run_uninstall(yes=False) == 0


def test_only_the_webhooks_are_deleted_before_helm_runs(cluster):
    cluster.add_release(ARUBA, new_object("ConfigMap", "settings"))
    assert cluster.run_uninstall() == 0
    assert len(cluster.delete_options) == 1


def test_helm_also_runs_if_the_webhooks_can_be_neither_deleted_nor_read(cluster):
    cluster.add_release(ARUBA)
    cluster.respond(f"/deployments/{ARUBA.name}$", NO_RESPONSE)
    assert cluster.run_uninstall() == 0
    assert cluster.releases == {}


def test_a_release_of_flux_in_another_namespace_does_not_contradict_the_given_namespace(cluster):
    cluster.add_release(ARUBA)
    cluster.add_release(COMPONENT)
    cluster.edit("CompositeController", ARUBA.main_kind, metadata={"labels": {FLUX_RELEASE[1]: "aruba"}})
    assert cluster.run_uninstall(namespace=COMPONENT.namespace) == 0


def test_the_second_release_is_also_checked_for_flux_and_for_its_namespace(cluster, assert_refused):
    cluster.add_release(ARUBA)
    cluster.add_release(COMPONENT)
    assert_refused("correct --namespace", namespace=ARUBA.namespace)
    cluster.edit("CompositeController", COMPONENT.main_kind, metadata={"labels": {FLUX_RELEASE[1]: "component"}})
    assert_refused("Flux manages", operator="both")


def test_a_dry_run_names_both_operators(cluster, capsys):
    cluster.add_release(ARUBA)
    cluster.add_release(COMPONENT)
    cluster.run_uninstall(dry_run=True)
    assert capsys.readouterr().out.count("This would uninstall") == 2
