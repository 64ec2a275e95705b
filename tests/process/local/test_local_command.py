"""The command `hooks local` with the real kubectl, and with valid and invalid input."""

from __future__ import annotations

import json
from pathlib import Path
from textwrap import indent

import pytest

from tests.process.local.manifests import METACONTROLLER_CRDS, PROJECT, VPC
from tests.process.local.process import LocalModeProcess
from tests.support import kinds
from tests.support.waiting import until_blocking

LIST_PREFIX = "apiVersion: v1\nkind: List\nitems:\n-"


def test_local_mode_reports_its_urls_its_kubeconfig_and_its_pid(local: LocalModeProcess) -> None:
    assert set(local.endpoints) == {
        "kubernetes", "hooks", "metrics", "cloud", "token", "admin", "kubeconfig", "pid",
    }  # fmt: skip
    assert local.endpoints["pid"] == local.process.pid
    assert "operator is up" in local.welcome  # the command's first line of output
    assert local.get("metrics").status_code == 200  # an HTTP GET to the endpoint of this name
    assert local.get("hooks", "/readyz").status_code == 200


def test_objects_are_created_edited_and_deleted_with_kubectl(local: LocalModeProcess) -> None:
    local.kubectl("apply", "-f", "-", text=VPC)
    until_blocking(lambda: "Project default/shop does not exist" in local.kubectl("get", "vpc", "net-a", "-o", "wide"))
    local.kubectl("apply", "--server-side", "-f", "-", text=PROJECT)
    local.kubectl("wait", "--for=condition=Ready", "vpc/net-a", "--timeout=90s")
    local.kubectl("wait", "--for=jsonpath={.status.phase}=Active", "prj/shop", "--timeout=90s")
    until_blocking(lambda: "Created" in local.kubectl("describe", "vpc", "net-a").split("Events:")[1])
    names = local.kubectl("get", "aruba", "-o", "name").split()
    assert names == ["project.arubacloud.com/shop", "vpc.arubacloud.com/net-a"]
    assert "spec.region" in local.kubectl(
        "patch", "vpc", "net-a", "--type=merge", "-p", '{"spec":{"region":"ITBG-Elsewhere"}}', fails=True
    )
    local.kubectl("label", "vpc", "net-a", "team=blue")
    assert "net-a" in local.kubectl("get", "vpc", "-l", "team=blue")
    local.kubectl("replace", "-f", "-", text=VPC)
    local.kubectl("wait", "--for=condition=Ready", "vpc/net-a", "--timeout=90s")
    refused = local.kubectl("delete", "project", "shop", "--cascade=orphan", fails=True)
    assert "set arubacloud.com/delete-policy=orphan on the object" in refused
    local.kubectl("delete", "project", "shop", "--timeout=90s")
    local.kubectl("wait", "--for=delete", "vpc/net-a", "--timeout=90s")
    resources = local.get("admin", "/state", all="1").json()["resources"]  # also the deleted ones
    assert [r["kind"] for r in resources] == ["Project", "VPC"]
    assert all(r["deletedAt"] for r in resources)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("kind: [", "error parsing"),
        (VPC.replace("tenant:", "tenat:"), 'unknown field "spec.tenat"'),
        (VPC.replace("{name: shop, namespace: default}}", "{namespace: default}}"), "spec.projectReference.name"),
        (VPC.replace("v1alpha1", "v1"), "no matches for kind"),
        (VPC.replace("kind: VPC", "kind: Vpc"), 'no matches for kind "Vpc"'),
        (LIST_PREFIX + indent(VPC.replace("tenant:", "tenat:"), "  "), 'unknown field "spec.tenat"'),
        (VPC.replace("namespace: default}\nspec", "namespace: nowhere}\nspec"), 'namespaces "nowhere" not found'),
        (VPC.replace("name: net-a", "name: Net_1"), "metadata.name"),
    ],
)
def test_invalid_manifests_are_rejected_with_a_useful_message(local: LocalModeProcess, text: str, message: str) -> None:
    assert message in local.kubectl("apply", "-f", "-", text=text, fails=True)
    assert local.kubectl("get", "aruba", "-A", "-o", "name") == ""


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (b'{"parent": {"apiVersion": "aru', "JSON"),
        (b"", ""),
        (b"[" * 100_000, ""),
        (b'{"parent": {"kind": "Project", "apiVersion": "arubacloud.com/v1alpha1"}}', "metadata"),
        (b'{"parent": {"kind": "VPC", "apiVersion": "v9", "metadata": {"name": "x", "uid": "u"}}}', ""),
        (b'{"parent": {"kind": "VPC", "metadata": {"name": "x"}, "pad": "' + b"x" * 10_000_000 + b'"}}', ""),
    ],
)
def test_an_invalid_webhook_call_is_rejected(local: LocalModeProcess, body: bytes, message: str) -> None:
    before = len(local.get("admin", "/calls").json())  # the requests that the simulated cloud has received
    response = local.post("hooks", "/v2/vpcs/sync", body)
    assert response.status_code == 400
    assert message in response.text
    assert set(response.json()) == {"error", "hint"}
    assert len(local.get("admin", "/calls").json()) == before


def test_a_list_from_kubectl_get_can_be_applied(local: LocalModeProcess) -> None:
    local.kubectl("create", "configmap", "listed")
    listed = local.kubectl("get", "configmaps", "-o", "yaml")
    assert "kind: List" in listed
    assert "configmap/listed configured" in local.kubectl("apply", "-f", "-", text=listed)


def test_kubectl_explains_fields(local: LocalModeProcess) -> None:
    assert "FIELD: cidr <string>" in local.kubectl("explain", "subnet.spec.cidr")
    assert "flavorName" in local.kubectl("explain", "cloudservers", "--recursive")
    assert 'field "cdir" does not exist' in local.kubectl("explain", "subnet.spec.cdir", fails=True)


def test_a_cluster_with_crds_of_another_installation_is_rejected(local: LocalModeProcess, tmp_path: Path) -> None:
    other = LocalModeProcess(tmp_path, "--kubernetes", local.endpoints["kubeconfig"])
    assert other.wait_for_exit() == 2
    assert "CRD backups.arubacloud.com" in other.errors  # `errors` is its stderr
    assert "use an empty cluster" in other.errors


@pytest.mark.parametrize(
    "arguments", [("--timings", "fastest"), ("--timings", "/nowhere.yaml"), ("--repository", "/nowhere")]
)
def test_invalid_options_are_reported(tmp_path: Path, arguments: tuple[str, ...]) -> None:
    failed = LocalModeProcess(tmp_path, *arguments)
    assert failed.wait_for_exit() == 2
    assert failed.errors.startswith("local: ")
    assert arguments[1] in failed.errors


def test_compositecontrollers_are_applied_when_their_crd_exists(tmp_path: Path) -> None:
    local = LocalModeProcess(tmp_path, "--metacontroller", "external")
    assert "operator is up" in local.welcome
    assert "when the CRDs of Metacontroller are installed" in local.errors
    local.kubectl("apply", "-f", "-", text=METACONTROLLER_CRDS)
    local.kubectl("wait", "--for=create", "compositecontroller/vpcs.arubacloud.com", "--timeout=90s")
    found = json.loads(local.kubectl("get", "compositecontrollers", "-o", "json"))["items"]
    assert len(found) == kinds.CRD_COUNT  # the kinds of cloud resources, and BackupSchedule
    for item in found:
        assert "arubacloud.com/local-session" in item["metadata"]["annotations"]  # marks what local mode installed
        for hook in item["spec"]["hooks"].values():
            assert hook["webhook"]["url"].startswith(local.endpoints["hooks"] + "/v2/")
    assert local.stop() == 0
