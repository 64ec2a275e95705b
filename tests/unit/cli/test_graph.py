"""The graph has every object, every reference and missing objects, and names cannot break its syntax."""

from __future__ import annotations

import pytest

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.model.keys import cloud_key
from hooks.cli.commands.graph import build_graph
from hooks.cli.commands.graph.drawing import (
    MISSING,
    UNREADABLE,
    GraphEdge,
    ObjectGraph,
    escape_dot,
    escape_mermaid,
    format_graph,
    remove_transitive_edges,
    style_of,
)
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.object_client import ObjectClient
from tests.support import kinds
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, project, references, vpc
from tests.support.time import LoopClock
from tests.support.types import Object
from tests.unit.cli.installed import ARUBA_API, InstalledCluster, api_error

SUBJECTS = {kind: kinds.subject(kind) for kind in kinds.WITH_ID}


def installation_with(*items: Object) -> InstalledCluster:
    installation = InstalledCluster()  # a fake Kubernetes API; `paths` has its response for each path
    for kind in discover():
        installation.paths[f"{ARUBA_API}/{kind.names.plural}"] = {
            "items": [item for item in items if item["kind"] == kind.names.kind]
        }
    return installation


async def read_graph(installation: InstalledCluster, namespace: str = "") -> ObjectGraph:
    async with installation.http_client() as client:
        objects = ObjectClient(CommandClient(client, LoopClock()), discover(), timeout=0)
        return await build_graph(CachedReader(objects), namespace)


def with_phase(item: Object, phase: str) -> Object:
    return {**item, "status": {"phase": phase}}


async def test_the_graph_has_a_node_for_each_object_and_an_edge_for_each_reference() -> None:
    graph = await read_graph(installation_with(*SUBJECTS.values()))
    named = {
        cloud_key(kind, item["metadata"]["namespace"], item["metadata"]["name"]) for kind, item in SUBJECTS.items()
    }
    assert set(graph.nodes) == named | {
        cloud_key(KIND_BY_REFERENCE_FIELD[field], "default", ref["name"])
        for item in SUBJECTS.values()
        for field, ref in references(item)
    }
    wanted = sum(len(references(item)) for item in SUBJECTS.values())
    assert len(graph.edges) == wanted
    assert {edge.start.kind for edge in graph.edges if not edge.label} >= {"Project", "VPC", "SecurityGroup"}
    owned_kinds = [edge.end.kind for edge in graph.edges if not edge.label]  # an edge from an owner has no label
    assert sorted(owned_kinds) == sorted(kinds.IN_A_PROJECT)  # all kinds but Project
    used = {(edge.start.kind, edge.end.kind) for edge in graph.edges if edge.label}
    assert ("CloudServer", "ElasticIP") in used
    assert all(edge.end.kind in KIND_BY_REFERENCE_FIELD.values() for edge in graph.edges if edge.label)


async def test_transitive_edges_are_left_out() -> None:
    whole = await read_graph(installation_with(*kinds.prerequisites("CloudServer"), SUBJECTS["CloudServer"]))
    edges = remove_transitive_edges(whole, {"BlockStorage", "ElasticIP"}).edges  # kinds drawn after their users
    assert {(edge.start.kind, edge.end.kind) for edge in edges} == {
        ("Project", "KeyPair"), ("Project", "VPC"), ("VPC", "Subnet"), ("VPC", "SecurityGroup"),
        ("KeyPair", "CloudServer"), ("Subnet", "CloudServer"), ("SecurityGroup", "CloudServer"),
        ("CloudServer", "BlockStorage"), ("CloudServer", "ElasticIP"),
    }  # fmt: skip


async def test_missing_objects_differ_from_those_that_cannot_be_read() -> None:
    installation = installation_with(with_phase(vpc(), "Pending"))
    assert (await read_graph(installation)).nodes[cloud_key("Project", "default", "prj-a")] == MISSING
    installation.paths[f"{ARUBA_API}/projects"] = api_error(403, "not you")
    graph = await read_graph(installation)
    assert graph.nodes[cloud_key("Project", "default", "prj-a")] == UNREADABLE
    assert graph.problems == ["Project: the Kubernetes API answered 403: not you"]


async def test_a_kind_that_is_not_served_has_no_objects() -> None:
    installation = installation_with(vpc())
    del installation.paths[f"{ARUBA_API}/projects"]
    graph = await read_graph(installation)
    assert graph.problems == []
    assert graph.nodes[cloud_key("Project", "default", "prj-a")] == MISSING


async def test_the_graph_of_a_namespace_includes_referenced_objects_of_other_namespaces() -> None:
    inside = vpc(namespace="shop", projectReference={"name": "prj-a", "namespace": "base"})
    dangling = vpc("net-b", "shop", projectReference={"name": "prj-b", "namespace": "base"})
    invalid_reference = vpc("net-c", "shop", projectReference={"name": "../x", "namespace": "base"})
    installation = installation_with(project("prj-z", "base"))
    for kind in discover():
        listed = [inside, dangling, invalid_reference] if kind.names.kind == "VPC" else []
        installation.paths[f"{ARUBA_API}/namespaces/shop/{kind.names.plural}"] = {"items": listed}
    installation.paths[f"{ARUBA_API}/namespaces/base/projects/prj-a"] = with_phase(project("prj-a", "base"), "Active")
    nodes = (await read_graph(installation, "shop")).nodes
    assert {key.name: phase for key, phase in nodes.items() if key.kind == "Project"} == {
        "prj-a": "Active", "prj-b": MISSING, "../x": MISSING,
    }  # fmt: skip


@pytest.mark.parametrize(
    ("phase", "name"),
    [
        ("Active", "active"), ("Failed", "failed"), ("Deleting", "leaving"), ("Deleted", "leaving"),
        ("Creating", "waiting"), ("anything", "waiting"), (MISSING, "missing"), (UNREADABLE, "unread"),
    ],
)  # fmt: skip
def test_phases_have_a_style(phase: str, name: str) -> None:
    assert style_of(phase) == name


PARENT, CHILD, ABSENT = (
    cloud_key("Project", "a", "x.y-z"),
    cloud_key("VPC", "a", 'n"]; x'),
    cloud_key("ElasticIP", "b", "lost"),
)
GRAPH = ObjectGraph(
    {PARENT: "Active", CHILD: "Failed", ABSENT: MISSING},
    [GraphEdge(PARENT, CHILD), GraphEdge(CHILD, ABSENT, "elasticIP")],
    problems=[],
)


def test_the_graph_is_printed_as_mermaid() -> None:
    lines = format_graph(GRAPH, "mermaid").splitlines()
    assert lines[:6] == [
        "flowchart LR",
        '  n0["a/x.y-z<br/>Project - Active"]:::active',
        '  n1["a/n#34;#93;#59; x<br/>VPC - Failed"]:::failed',
        '  n2["b/lost<br/>ElasticIP - missing"]:::missing',
        "  n0 --> n1",
        "  n1 -.- n2",
    ]
    assert all(line.startswith("  classDef ") for line in lines[6:-1])


def test_the_graph_is_printed_as_dot() -> None:
    lines = format_graph(GRAPH, "dot").splitlines()
    assert lines[0] == "digraph aruba {"
    assert lines[-1] == "}"
    assert '  n0 [label="a/x.y-z\\nProject - Active", class="active", fillcolor="#d1e7dd"];' in lines
    assert any('label="a/n\\"]; x\\nVPC - Failed", class="failed"' in line for line in lines)
    assert any('class="missing"' in line and "dashed" in line for line in lines)
    assert lines[-3:-1] == ["  n0 -> n1;", '  n1 -> n2 [style=dashed, dir=none, color="#6c757d", tooltip="elasticIP"];']


@pytest.mark.parametrize("text", ['a"b', "a\\b", "<b>", "a#b;", "a\nb", "`a`", "x|y", "\x1b[31mred"])
def test_characters_that_would_end_a_node_label_are_escaped(text: str) -> None:
    assert not set(escape_mermaid(text)) & set('"<>`|\n\x1b\\')
    plain = escape_dot(text).replace("\\\\", "").replace('\\"', "")
    assert not set(plain) & set('"\\\n\x1b')


def test_html_entities_in_a_label_are_escaped() -> None:
    assert (escape_dot("a&lt;b"), escape_mermaid("a&lt;b")) == ("a&amp;lt;b", "a#38;lt#59;b")


@pytest.mark.parametrize("words", [["--namespace", "A_B"], ["--kubeconfig", "/nonexistent"]])
def test_invalid_arguments_end_with_2_and_one_line(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["graph", *words]) == 2
    output = capsys.readouterr()
    assert (output.out, output.err.count("\n")) == ("", 1)
    assert output.err.startswith("graph: ")
