"""Which finalizers `finalizers --remove` and `--hand-back` change, and which arguments they refuse."""

import pytest

from hooks.__main__ import main
from hooks.cli.commands import cloud_finalizers
from hooks.cli.commands.finalizers import process_finalizers
from hooks.cli.connection import cluster as cluster_module
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME
from tests.unit.cli.stored_cluster import CRD, DELETED_AT, StoredCluster, owned_by

OURS = finalizer_name("components", GROUP)
FOREIGN = "example.org/other"


@pytest.fixture
def cluster(monkeypatch):
    """Has the Component app with our finalizer and a foreign one. The operator is uninstalled."""
    cluster = StoredCluster()
    cluster.add("Namespace", "kube-system", {"uid": "this-cluster"})
    cluster.add("Component", "app", {"finalizers": [FOREIGN, OURS]})
    monkeypatch.setattr(cluster_module, "open_client", lambda _args: (cluster.http, "default"))
    return cluster


def finalizers_of(cluster, kind="Component", name="app"):
    return cluster.get(kind, name)["metadata"]["finalizers"]


async def hand_back(cluster):
    """Returns the problem, which is empty after a success."""
    return str(await process_finalizers(cluster.api, remove=False, hand_back=True))


@pytest.mark.parametrize(
    ("options", "code", "finalizers"),
    [
        ("", 1, [FOREIGN, OURS]),
        ("--remove", 0, [FOREIGN]),
        ("--hand-back", 0, [FOREIGN, SAP_OPERATOR_NAME]),
        ("--remove --namespace other", 2, [FOREIGN, OURS]),
        ("--remove --force", 2, [FOREIGN, OURS]),
        ("--hand-back --cloud", 2, [FOREIGN, OURS]),
        ("--hand-back vpc net", 2, [FOREIGN, OURS]),
    ],
)
def test_finalizers_change_only_on_request_and_without_options_for_cloud_objects(cluster, options, code, finalizers):
    assert main(["finalizers", *options.split()]) == code
    assert finalizers_of(cluster) == finalizers


@pytest.mark.parametrize(("options", "consent"), [("--cloud", False), ("vpc net --remove", True)])
def test_cloud_objects_are_released_only_with_remove_and_without_the_components(cluster, monkeypatch, options, consent):
    consents = []

    def run_release(args):
        consents.append(args.remove)
        return 0

    monkeypatch.setattr(cloud_finalizers, "run", run_release)
    main(["finalizers", *options.split()])
    assert consents == [consent]
    assert cluster.writes == []


@pytest.mark.parametrize("kind", [CRD, "APIService"])
async def test_only_the_dependents_of_our_components_are_released(cluster, kind):
    cluster.add("Component", "second", {"finalizers": [OURS, SAP_OPERATOR_NAME]})
    cluster.add("Component", "of-sap", {"finalizers": [SAP_OPERATOR_NAME]})
    cluster.add("Blueprint", "of-sap", {"finalizers": [finalizer_name("blueprints", GROUP)]})
    for name in ("app", "of-sap"):
        cluster.add(kind, name, {"finalizers": [SAP_OPERATOR_NAME], **owned_by(name)})
    assert not await process_finalizers(cluster.api, remove=True)
    assert finalizers_of(cluster, kind, "app") == []
    assert finalizers_of(cluster, "Component", "second") == []
    assert finalizers_of(cluster, "Blueprint", "of-sap") == []
    assert finalizers_of(cluster, kind, "of-sap") == [SAP_OPERATOR_NAME]
    assert finalizers_of(cluster, "Component", "of-sap") == [SAP_OPERATOR_NAME]


@pytest.mark.parametrize("plural", ["components", "blueprints"])
async def test_nothing_is_handed_back_while_a_controller_of_the_operator_exists(cluster, plural):
    cluster.add("CompositeController", f"{plural}.{GROUP}")
    assert "uninstall the operator first" in await hand_back(cluster)
    assert cluster.writes == []


async def test_a_deleted_component_is_handed_back_only_if_it_has_the_finalizer_of_sap(cluster):
    cluster.edit("Component", "app", metadata={"deletionTimestamp": DELETED_AT})
    cluster.add("Component", "both", {"deletionTimestamp": DELETED_AT, "finalizers": [SAP_OPERATOR_NAME, OURS]})
    assert "cannot get another finalizer: component default/app." in await hand_back(cluster)
    cluster.drop("Component", "app")
    assert await hand_back(cluster) == ""
    assert finalizers_of(cluster, name="both") == [SAP_OPERATOR_NAME]


@pytest.mark.parametrize(("before", "after"), [(None, "Helm"), (SAP_OPERATOR_NAME, SAP_OPERATOR_NAME)])
async def test_a_component_that_is_handed_back_keeps_its_release_service(cluster, before, after):
    cluster.edit("Component", "app", status={"releaseService": before})
    assert await hand_back(cluster) == ""
    assert cluster.get("Component", "app")["status"]["releaseService"] == after


async def test_a_component_is_not_handed_back_if_its_status_cannot_be_written(cluster):
    cluster.respond("/status$", 403)
    assert "was not released" in await hand_back(cluster)
    assert cluster.writes == []


async def test_nothing_is_released_if_one_kind_cannot_be_listed(cluster):
    cluster.respond("/blueprints$", 503)
    assert "Cannot list blueprints" in str(await process_finalizers(cluster.api, remove=True))
    assert cluster.writes == []


@pytest.mark.parametrize(("options", "code"), [([], 0), (["--remove"], 1), (["--hand-back"], 1)])
def test_an_installed_operator_fails_a_release_even_if_no_object_has_its_finalizer(cluster, options, code):
    cluster.drop("Component", "app")
    cluster.add("CompositeController", f"components.{GROUP}")
    assert main(["finalizers", *options]) == code


async def test_nothing_is_handed_back_while_it_is_unknown_whether_the_operator_is_installed(cluster):
    cluster.respond("/compositecontrollers$", 503)
    assert "cannot list" in await hand_back(cluster)
    assert cluster.writes == []


async def test_a_blueprint_is_handed_back_without_a_write_to_its_status(cluster):
    cluster.add("Blueprint", "app", {"finalizers": [finalizer_name("blueprints", GROUP)]})
    assert await hand_back(cluster) == ""
    assert "status" not in cluster.get("Blueprint", "app")


async def test_a_component_keeps_its_finalizer_until_its_dependents_are_released(cluster):
    cluster.add(CRD, "app", {"finalizers": [SAP_OPERATOR_NAME], **owned_by("app")})
    cluster.respond("PATCH .*/customresourcedefinitions/", 503)
    assert await process_finalizers(cluster.api, remove=True)
    assert cluster.writes == []


async def test_the_dependents_of_all_components_are_released_and_keep_all_foreign_finalizers(cluster):
    cluster.add("Component", "second", {"finalizers": [OURS]})
    for name in ("app", "second"):
        cluster.add(CRD, name, {"finalizers": [FOREIGN, SAP_OPERATOR_NAME, "example.org/last"], **owned_by(name)})
    assert not await process_finalizers(cluster.api, remove=True)
    for name in ("app", "second"):
        assert finalizers_of(cluster, CRD, name) == [FOREIGN, "example.org/last"]
