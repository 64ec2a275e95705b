"""What other programs read from a running operator and its commands: routes, metrics, exit codes and output."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from prometheus_client.parser import text_string_to_metric_families

from hooks.common.http import AsyncClient
from tests.compat.breaks import find_losses, find_metric_breaks
from tests.compat.trees import Tree, by_kind_and_name, parse_manifests
from tests.compat.upgrade import UpgradeCluster, webhooks_of
from tests.support.types import Object

PRINT_MANIFESTS = ("controllers", "import", "render")


class Outputs(NamedTuple):
    routes: Object
    metrics: Object
    commands: Object


async def read_outputs(cluster: UpgradeCluster, tree: Tree, working: Iterable[str], others: Iterable[str]) -> Outputs:
    """Calls the running version, and runs command lines. Those in `working` must print a result."""
    routes: Object = {}
    async with AsyncClient(base_url=cluster.serve.urls["url"], timeout=60, trust_env=False) as client:
        for webhook in webhooks_of(tree.controllers(cluster.operator_name)):
            path = urlsplit(webhook["url"]).path
            routes[path] = (await client.post(path, json={})).status_code
        responses = {path: await client.get(path) for path in ("/healthz", "/readyz", "/metrics")}
    routes |= {path: response.status_code for path, response in responses.items()}
    routes["keys of /readyz"] = list(responses["/readyz"].json())
    metrics = describe_metrics(responses["/metrics"].text)
    assert metrics

    results = await cluster.run_commands(tree, *working, *others)
    for line in working:
        assert results[line]["stdout"], f"{line}: {results[line]}"
    commands = {line: describe_result(line, result) for line, result in results.items()}
    return Outputs(routes, metrics, commands)


def find_output_breaks(old: Outputs, new: Outputs) -> Iterator[str]:
    yield from find_losses("routes", old.routes, new.routes)
    yield from find_metric_breaks(old.metrics, new.metrics)
    yield from find_losses("commands", old.commands, new.commands)


def describe_metrics(text: str) -> Object:
    metrics = {}
    for family in text_string_to_metric_families(text):
        if not family.name.endswith("_created"):  # the library adds these with the first sample
            labels = sorted(family.samples[0].labels) if family.samples else None
            metrics[family.name] = {"type": family.type, "labels": labels}
    return metrics


def describe_result(line: str, result: Object) -> Object:
    """Returns the exit code, and the output that is meant for programs. The wording of messages may change."""
    command = line.split(maxsplit=1)[0]
    output = result["stdout"]
    described = {"exit code": result["code"]}
    if output and "-o json" in line:
        described["keys"] = sorted(set(_key_paths(json.loads(output))))
    elif command in PRINT_MANIFESTS:
        described["objects"] = by_kind_and_name(parse_manifests(output))
    elif command == "graph":
        described |= _describe_graph(output)
    return described


def _key_paths(value: Any, path: str = "") -> Iterator[str]:
    if isinstance(value, dict):
        for key, member in value.items():
            yield f"{path}.{key}"
            yield from _key_paths(member, f"{path}.{key}")
    elif isinstance(value, list):
        for entry in value:
            yield from _key_paths(entry, f"{path}[]")


def _describe_graph(diagram: str) -> Object:
    """Returns the objects of a Mermaid diagram as `namespace/name`, and the edges between them."""
    names = {}
    for node, label in re.findall(r'(n\d+)\["(.*)"\]', diagram.replace("<br/>", " ")):
        names[node] = " ".join(re.findall(r"\S+/\S+", label))
    edges = re.findall(r"^\s*(n\d+) .*?(n\d+)$", diagram, re.MULTILINE)
    return {"nodes": list(names.values()), "edges": [f"{names[start]} to {names[end]}" for start, end in edges]}
