"""The commands treat the CompositeControllers that an uninstallation has kept as no running operator."""

import pytest

from hooks.__main__ import main
from hooks.cli.commands.install.metacontroller import check_none_is_hidden
from hooks.cli.connection import cluster as cluster_module
from hooks.cli.installation import controllers
from hooks.cli.installation.controllers import CLEANUP_FINALIZER, adopt_controllers, finish_deletions
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.releases.installations import find_installation
from hooks.cli.installation.setup import InstallMethod, find_setup
from hooks.cli.objects.object_client import CommandError
from hooks.common.http import AsyncClient
from hooks.common.kube_types.tool_keys import FLUX_RELEASE, HELM_RELEASE, MANAGED_BY
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.unit.cli.stored_cluster import CRD, DELETED_AT, SERVER, StoredCluster, add_controller, owned_by

PROJECTS, VPCS, COMPONENTS = "projects.arubacloud.com", "vpcs.arubacloud.com", "components.core.cs.sap.com"
OF_VPC = finalizer_name("vpcs", "arubacloud.com")
OF_COMPONENT = finalizer_name("components", "core.cs.sap.com")
TAKEN_OVER = {"releaseService": SAP_OPERATOR_NAME}
"""The status of a Component that this operator has taken over from SAP's."""


class NoReleases:
    async def read(self, _name, _namespace):
        return None


@pytest.fixture
def cluster(monkeypatch):
    """Both operators are uninstalled, and no Metacontroller runs that would remove its finalizer from a controller."""
    cluster = StoredCluster()
    cluster.add("Namespace", "kube-system", {"uid": "this-cluster"})
    owner = dict(zip(HELM_RELEASE, ("ops", "cloud"), strict=True))
    for name in (PROJECTS, VPCS, COMPONENTS):
        add_controller(cluster, name, {"finalizers": [CLEANUP_FINALIZER], "annotations": owner})
    cluster.add("VPC", "net", {"finalizers": [OF_VPC]})

    def open_client(_args):
        return AsyncClient(transport=cluster, base_url=SERVER, trust_env=False), "default"

    monkeypatch.setattr(cluster_module, "open_client", open_client)
    monkeypatch.setattr(controllers, "STOP_SECONDS", 0)
    return cluster


def start_webhooks(cluster, replicas=1):
    labels = {"app": "hooks"}
    cluster.add("Service", "hooks", spec={"selector": labels})
    cluster.add("Deployment", "hooks", spec={"replicas": replicas, "template": {"metadata": {"labels": labels}}})


def remaining(cluster):
    return {name for name in (PROJECTS, VPCS, COMPONENTS) if cluster.get("CompositeController", name)}


def finalizers_of(cluster, kind, name):
    return cluster.get(kind, name)["metadata"].get("finalizers")


@pytest.mark.parametrize(
    ("options", "deleted"),
    [
        ("--cloud --remove", {PROJECTS, VPCS}),
        ("vpc --cloud --remove", {VPCS}),
        ("--cloud --remove -n default", set()),
        ("vpc net --remove", set()),
    ],
)
def test_a_controller_is_deleted_only_if_all_its_objects_are_released(cluster, capsys, options, deleted):
    before = remaining(cluster)
    assert main(["finalizers", *options.split()]) == 0
    assert before - remaining(cluster) == deleted
    assert finalizers_of(cluster, "VPC", "net") == []
    assert ("adds its finalizer again" in capsys.readouterr().out) == (not deleted)


def test_without_remove_the_controllers_are_only_named(cluster, capsys):
    assert main(["finalizers", "--cloud"]) == 0
    assert f"CompositeController {VPCS}: would be deleted" in capsys.readouterr().out
    assert cluster.writes == []


@pytest.mark.parametrize("options", ["--cloud --remove", "--remove", "--hand-back"])
def test_nothing_is_deleted_while_the_webhooks_run(cluster, options):
    start_webhooks(cluster)
    assert main(["finalizers", *options.split()]) == 1
    assert cluster.writes == []


@pytest.mark.parametrize("options", ["--cloud --remove", "--remove", "--hand-back"])
def test_nothing_is_deleted_if_the_service_cannot_be_read(cluster, options):
    cluster.respond("/services/", 403)
    assert main(["finalizers", *options.split()]) == 1
    assert cluster.writes == []


def test_force_keeps_the_controllers_of_a_running_operator(cluster):
    start_webhooks(cluster)
    assert main(["finalizers", "--cloud", "--remove", "--force"]) == 0
    assert cluster.writes == ["PATCH VPC/net"]


def test_the_advice_stops_the_webhooks_and_deletes_no_controller(cluster, capsys):
    start_webhooks(cluster)
    assert main(["finalizers", "vpc", "net", "--remove"]) == 1
    assert "kubectl scale deployment/hooks -n default --replicas=0" in capsys.readouterr().out
    start_webhooks(cluster, replicas=0)
    assert main(["finalizers", "vpc", "net", "--remove"]) == 0
    assert cluster.writes == ["PATCH VPC/net"]


def test_no_controller_is_deleted_if_a_kind_cannot_be_listed(cluster):
    cluster.respond("/projects$", 503)
    assert main(["finalizers", "--cloud", "--remove"]) == 1
    assert cluster.writes == ["PATCH VPC/net"]


def test_an_object_that_metacontroller_has_released_meanwhile_is_no_failure(cluster):
    cluster.before(f"DELETE .*/{VPCS}", lambda: cluster.drop("VPC", "net"))
    assert main(["finalizers", "--cloud", "--remove"]) == 0


def test_components_that_have_lost_our_finalizer_are_released(cluster):
    held = {"finalizers": [SAP_OPERATOR_NAME]}
    cluster.add("Component", "app", held, status=TAKEN_OVER)
    cluster.add("Blueprint", "app", held)
    for owner in ("app", "deleted"):
        cluster.add(CRD, owner, held | owned_by(owner))
    assert main(["finalizers", "--remove"]) == 0
    for kind, name in (("Component", "app"), ("Blueprint", "app"), (CRD, "app"), (CRD, "deleted")):
        assert finalizers_of(cluster, kind, name) == []
    assert remaining(cluster) == {PROJECTS, VPCS}


def test_components_that_have_lost_our_finalizer_are_handed_back(cluster):
    cluster.add("Component", "app", status={"releaseService": "Helm"})
    assert main(["finalizers", "--hand-back"]) == 0
    assert finalizers_of(cluster, "Component", "app") == [SAP_OPERATOR_NAME]
    assert remaining(cluster) == {PROJECTS, VPCS}


def test_a_component_has_the_finalizer_of_sap_before_metacontroller_can_release_it(cluster):
    cluster.add("Component", "app", {"finalizers": [OF_COMPONENT]}, status=TAKEN_OVER)
    seen = []
    cluster.before("DELETE ", lambda: seen.extend(finalizers_of(cluster, "Component", "app")))
    assert main(["finalizers", "--hand-back"]) == 0
    assert seen == [OF_COMPONENT, SAP_OPERATOR_NAME]


def test_a_waiting_deletion_keeps_the_controllers_from_being_handed_back(cluster):
    cluster.add("Component", "app", {"finalizers": [OF_COMPONENT], "deletionTimestamp": DELETED_AT})
    assert main(["finalizers", "--hand-back"]) == 1
    assert cluster.writes == []


def test_a_finalizer_is_removed_although_metacontroller_changes_the_object_too(cluster):
    cluster.add("Component", "app", {"finalizers": [OF_COMPONENT, SAP_OPERATOR_NAME]}, status=TAKEN_OVER)
    released = {"finalizers": [SAP_OPERATOR_NAME]}
    cluster.before("PATCH .*/components/app", lambda: cluster.edit("Component", "app", metadata=released))
    assert main(["finalizers", "--remove"]) == 0
    assert finalizers_of(cluster, "Component", "app") == []


async def test_kept_controllers_are_no_installation(cluster):
    assert (await find_setup(cluster.api, ARUBA)).method is InstallMethod.NONE
    await check_none_is_hidden(cluster.api)
    assert not (await find_installation(cluster.api, NoReleases(), ARUBA, "")).foreign

    start_webhooks(cluster)
    assert (await find_setup(cluster.api, ARUBA)).method is not InstallMethod.NONE
    with pytest.raises(CommandError, match="Metacontroller was not found"):
        await check_none_is_hidden(cluster.api)
    assert "without a Helm release" in (await find_installation(cluster.api, NoReleases(), ARUBA, "")).foreign


@pytest.mark.parametrize(("namespace", "release"), [("", ("cloud", "ops")), ("other", ("aruba", "other"))])
async def test_kept_controllers_do_not_tie_an_installation_to_a_namespace(cluster, namespace, release):
    found = await find_installation(cluster.api, NoReleases(), ARUBA, namespace)
    assert (found.name, found.namespace) == release


async def test_an_adopted_controller_has_only_the_marks_of_its_new_release_and_another_spec(cluster):
    cluster.edit("CompositeController", VPCS, metadata={"labels": {FLUX_RELEASE[1]: "cloud"}})
    await adopt_controllers(cluster.api, [cluster.get("CompositeController", VPCS)], "aruba", "aruba-system")
    adopted = cluster.get("CompositeController", VPCS)
    assert adopted["metadata"]["labels"] == {MANAGED_BY: "Helm"}
    assert adopted["metadata"]["annotations"] == dict(zip(HELM_RELEASE, ("aruba-system", "aruba"), strict=True))
    assert "resyncPeriodSeconds" not in adopted["spec"]


async def test_only_a_controller_that_is_being_deleted_is_removed_before_an_installation(cluster):
    cluster.edit("CompositeController", VPCS, metadata={"deletionTimestamp": DELETED_AT})
    await finish_deletions(cluster.api, [cluster.get("CompositeController", name) for name in (PROJECTS, VPCS)])
    assert cluster.writes == [f"PATCH CompositeController/{VPCS}"]
    assert remaining(cluster) == {PROJECTS, COMPONENTS}
    assert finalizers_of(cluster, "VPC", "net") == [OF_VPC]
