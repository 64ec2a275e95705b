"""The commands `doctor`, `finalizers` and `graph`, and completion, with a running local cluster."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator

import pytest

from hooks.__main__ import main
from hooks.cli.commands.completion.candidates import look_up
from hooks.cli.commands.completion.lookup import find_names
from hooks.cli.commands.completion.query import NameQuery
from tests.process.local.manifests import METACONTROLLER_CRDS, PROJECT, VPC
from tests.process.local.process import LocalModeProcess, running_local_mode
from tests.support import kinds

VPC_WITH_FINALIZER = VPC.replace(
    "name: net-a,", "name: net-a, finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com],"
)
COMPOSITE_CONTROLLERS = "compositecontrollers.metacontroller.k8s.io"


@pytest.fixture(scope="module")
def local(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalModeProcess]:
    """Runs local mode without a Metacontroller, so that objects stay as they were applied."""
    with running_local_mode(tmp_path_factory.mktemp("local"), "--metacontroller", "external") as local:
        local.kubectl("apply", "-f", "-", text=PROJECT)
        local.kubectl("apply", "-f", "-", text=VPC_WITH_FINALIZER)
        yield local


@pytest.fixture(autouse=True)
def use_local_cluster(local: LocalModeProcess, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBECONFIG", local.endpoints["kubeconfig"])
    for name in ("HTTP_PROXY", "http_proxy", "ALL_PROXY", "all_proxy"):
        monkeypatch.delenv(name, raising=False)


def test_doctor_names_what_it_cannot_check_in_a_local_cluster(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert lines[1] == f"ok    CRDs: all {kinds.CRD_COUNT} are established and match this version"
    assert lines[2].startswith("skip  CompositeControllers not checked: local mode")
    assert main(["doctor", "-o", "json"]) == 0
    data = json.loads(capsys.readouterr().out)
    assert [check["level"] for check in data["checks"]] == [line.split()[0] for line in lines[:-1]]
    assert lines[-1] == "Summary: {skip} skip, {ok} ok".format(**data["summary"]), lines


def test_graph_shows_the_objects(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["graph"]) == 0
    graph = capsys.readouterr().out
    assert '["default/shop<br/>Project - no status yet"]:::waiting' in graph
    assert "  n0 --> n1\n" in graph  # Mermaid: the edge between the Project and the VPC
    assert main(["graph", "--format", "dot", "-n", "default"]) == 0
    assert "n0 -> n1;" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("query", "names"),
    [
        (NameQuery("OBJECT"), "project/shop vpc/net-a"),
        (NameQuery("OBJECT", word="n"), "net-a project/shop shop vpc/net-a"),  # `word` is the text typed so far
        (NameQuery("OBJECT", word="aruvpc/"), "aruvpc/net-a"),
        (NameQuery("OBJECT", first="VPCs.arubacloud.com"), "net-a"),  # the first argument names the kind
        (NameQuery("OBJECT", kind="component"), ""),  # `kind` is the kind of a bare name
        (NameQuery("OBJECT", namespace="kube-system"), ""),
    ],
)
def test_completion_finds_objects(query: NameQuery, names: str) -> None:
    assert asyncio.run(find_names(query)) == names.split()


def test_completion_finds_namespaces_in_its_own_process(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("hooks.cli.commands.completion.candidates.TIME_LIMIT", None)  # a busy machine may take longer
    assert "default" in look_up(NameQuery("NAMESPACE"))


def test_why_lists_no_other_kinds_if_the_kind_is_given(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("hooks.cli.objects.lookup.list_installed", None)  # a call would fail
    assert main(["why", "vpc/net-a"]) == 0


def test_finalizers_takes_aliases_and_needs_remove(local: LocalModeProcess, capsys: pytest.CaptureFixture[str]) -> None:
    """Must be the last test of this module, since it installs and removes the CompositeControllers."""
    for word in ("VPC", "vpc", "vpcs", "aruvpc", "vpcs.arubacloud.com"):
        assert main(["finalizers", word, "net-a", "--force"]) == 0
        assert "Run the command again with --remove" in capsys.readouterr().out
    assert main(["finalizers", "vpc", "default/net-a", "default/nope", "--force"]) == 1
    assert capsys.readouterr().out.endswith("\nNot released: VPC default/nope\n")
    local.kubectl("apply", "-f", "-", text=METACONTROLLER_CRDS)  # local mode then creates its CompositeControllers
    local.kubectl("wait", "--for=create", f"{COMPOSITE_CONTROLLERS}/vpcs.arubacloud.com", "--timeout=90s")
    assert main(["finalizers", "--cloud", "--remove"]) == 1
    output = capsys.readouterr().out
    assert "refused, because the CompositeController vpcs.arubacloud.com" in output
    assert finalizers(local)
    assert main(["doctor"]) == 0
    report = capsys.readouterr().out
    assert f"ok    webhooks at {local.endpoints['hooks']} are ready" in report
    assert f"CompositeControllers: {kinds.CRD_COUNT} of {kinds.CRD_COUNT} match this version" in report
    assert main(["finalizers", "vpc", "net-a", "--force"]) == 0
    assert "Run the command again with --remove" in capsys.readouterr().out
    assert finalizers(local)
    assert main(["finalizers", "--cloud", "--remove", "--force", "-n", "default"]) == 0
    assert capsys.readouterr().out.endswith("\nDone.\n")
    assert not finalizers(local)
    assert local.get("admin", "/calls").json() == []  # no command has called the cloud


def finalizers(local: LocalModeProcess) -> list[str]:
    live = json.loads(local.kubectl("get", "vpc", "net-a", "-o", "json"))
    return list(live["metadata"].get("finalizers") or [])
