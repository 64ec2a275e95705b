"""An offline render finds in files what a pass finds in the cluster."""

from __future__ import annotations

import json
from typing import Any

import pytest

from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.offline import load_offline, read_manifests
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import WorkerPool
from hooks.component.render.renderer import Renderer
from tests.support.offline import component  # the Component shop/app, whose source is the Blueprint `app`
from tests.support.rendering import Files, InProcessWorker, chart, config_map_template
from tests.support.time import EPOCH


def item(kind: str, name: str = "a", version: str = "v1", labels: Any = None, **fields: Any) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "labels": labels}, **fields}


def yaml_stream(*objects: Any) -> str:
    return "\n---\n".join(obj if isinstance(obj, str) else json.dumps(obj) for obj in objects)


async def preview(files: Files | None, *given: Any) -> Any:
    """Renders offline. `files` replaces the source of the Component, and `given` has the manifests passed with -f."""
    renderer = Renderer(WorkerPool([InProcessWorker()]))
    manifests = read_manifests(read_objects({"mine.yaml": yaml_stream(*given)}))
    facts = ClusterFacts(kube_version="v1.36.0", api_versions=(), revision=1, seed=b"seed", now=EPOCH)
    return await (await load_offline(manifests, files, facts)).preview(renderer)


async def test_the_blueprint_and_the_secrets_come_from_the_file():
    files = chart(a=config_map_template('print .Values.time " ${zone}"'))
    result = await preview(
        None,
        component(valuesFrom=[{"name": "a"}], postBuild={"substituteFrom": [{"name": "b"}]}),
        item("Blueprint", "app", "core.cs.sap.com/v1alpha1", spec={"files": files}),
        item("Secret", stringData={"values": "time: noon"}),
        "apiVersion: v1\nkind: Secret\nmetadata: {name: b}\nstringData:\n  zone: 12:30",
    )
    assert (result.objects[0]["data"], result.notes) == ({"text": "noon 12:30"}, [])


async def test_only_namespaced_kinds_get_a_namespace_and_an_unknown_kind_gets_a_note():
    spec = {"group": "example.com", "names": {"kind": "Zone"}, "scope": "Cluster", "versions": [{"name": "v1"}]}
    crd = item("CustomResourceDefinition", version="apiextensions.k8s.io/v1", spec=spec)
    text = yaml_stream(
        item("Service"), item("Node"), item("Zone", "a", "example.com/v1"), item("Menu", "a", "example.com/v1")
    )
    result = await preview({"a.yaml": text}, component(namespace="target"), crd)
    assert [obj["metadata"].get("namespace") for obj in result.objects] == ["target", None, None, "target"]
    (note,) = result.notes
    assert note.startswith("Menu in example.com/v1 is unknown")


@pytest.mark.parametrize(
    ("selector", "names"),
    [("", "abc"), ("k=1", "a"), ("k!=1", "bc"), ("!k", "c"), ("k in (1, 2)", "ab"), ("k, k notin (1,3)", "b")],
)
async def test_lookup_list_returns_the_objects_that_match_the_label_selector(selector, names):
    given = item("Pod", "b", labels={"k": "2"}), item("Pod", "a", labels={"k": "1"}), item("Pod", "c"), item("Service")
    files = {"a.yaml": config_map_template(f'lookupList "v1" "Pod" "" "{selector}" | toJson')}
    found = json.loads((await preview(files, component(), *given)).objects[0]["data"]["text"])
    assert "".join(entry["metadata"]["name"] for entry in found) == names


async def test_lookup_respects_the_namespace():
    files = chart(a=config_map_template('list (lookup "v1" "Pod" "shop" "a").kind (lookup "v1" "Pod" "other" "a")'))
    assert (await preview(files, component(), item("Pod"))).objects[0]["data"] == {"text": "[Pod map[]]"}


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        (yaml_stream(item("Pod"), item("Pod")), "duplicate object"),
        (yaml_stream(item("CronJob", version="batch/v1beta1")), "write batch/v1"),
        (config_map_template('lookup "example.com/v1" "Menu" "a" "b"'), "add --api-versions example.com/v1/Menu"),
        (config_map_template('lookupList "v1" "Pod" "" "a b"'), "not a valid label selector"),
    ],
)
async def test_faults_of_the_manifests(text, fault):
    assert fault in (await preview({"a.yaml": text}, component(), item("Pod"))).text


@pytest.mark.parametrize(
    ("given", "fault"),
    [
        (["a: ["], "mine.yaml, document 1"),
        ([item("Pod", "")], "mine.yaml: Pod at position 1"),
        ([], "has 0 objects of the kind Component"),
        ([component(), component()], "has 2 objects"),
        ([component(path=1)], "correct spec.path"),
        ([component(value={})], "spec.value is unknown"),
        ([component()], "Blueprint shop/app is not in -f"),
        ([component(), item("Blueprint", "app", "core.cs.sap.com/v1alpha1", spec={"files": 1})], "spec.files of"),
        ([component(sourceRef={"fluxBucket": {"name": "a"}})], "does not download sources"),
        ([component(decryption={"secretRef": {"name": "a"}})], "Secret shop/a does not exist.*only from -f"),
        ([component(valuesFrom=[{"name": "a"}]), item("Secret", data={"values": "a"})], "not base64"),
    ],
)
async def test_faults_of_the_input(given, fault):
    with pytest.raises((BadInput, InvalidFileError), match=fault):
        await preview(None, *given)
