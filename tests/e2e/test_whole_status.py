"""`status` is one field for `managedFields`. A real API server shows what that means for objects of a release."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from hooks.common.http import AsyncClient, Response
from tests.e2e.controlplane.cluster import Cluster, apply
from tests.e2e.installed import PATHS
from tests.e2e.waiting import until
from tests.support.pages import TOP
from tests.support.releases import RELEASES, extract_release
from tests.support.types import Object

pytestmark = pytest.mark.real_time

GROUP = "whole-status.example"
"""No other test of the shared cluster uses these kinds."""
WHOLE: Object = {"f:status": {}}
KINDS = [
    ("crds/projects.yaml", {"tenant": "ARU-000001"}, "resourceID"),
    ("component-operator/crds/components.yaml", {"sourceRef": {"blueprint": {"name": "shop"}}}, "lastAppliedDigest"),
]


class Stored:
    """One object, and the ways in which programs write to it."""

    def __init__(self, kube: AsyncClient, definition: Object, spec: Object) -> None:
        names = definition["spec"]["names"]
        self.kube, self.path = kube, f"/apis/{GROUP}/v1alpha1/namespaces/default/{names['plural']}/shop"
        self.named = {"apiVersion": f"{GROUP}/v1alpha1", "kind": names["kind"], "metadata": {"name": "shop"}}
        self.manifest = {**self.named, "spec": spec}

    async def live(self) -> Object:
        return dict((await self.kube.get(self.path)).json())

    async def apply(self, item: Object, manager: str, part: str = "", **params: str) -> Response:
        headers, params = {"Content-Type": "application/apply-patch+yaml"}, {"fieldManager": manager, **params}
        return await self.kube.patch(self.path + part, params=params, content=json.dumps(item), headers=headers)

    async def reply(self, status: Object, **params: str) -> Object:
        """Writes the status as Metacontroller does. Returns the fields that it then manages."""
        item, params = {**await self.live(), "status": status}, {"fieldManager": "metacontroller", **params}
        answer = await self.kube.put(f"{self.path}/status", params=params, json=item)
        assert answer.status_code == 200, answer.text
        entries = answer.json()["metadata"]["managedFields"]
        return dict(next(entry["fieldsV1"] for entry in entries if entry["manager"] == "metacontroller"))


async def define(kube: AsyncClient, text: str) -> Object:
    definition = yaml.safe_load(text)
    definition["metadata"]["name"] = f"{definition['spec']['names']['plural']}.{GROUP}"
    definition["spec"]["group"] = GROUP
    definition["spec"]["names"] |= {"shortNames": [], "categories": []}
    return await apply(kube, PATHS["CustomResourceDefinition"], definition)


@pytest.mark.parametrize(("file", "spec", "field"), KINDS, ids=["aruba", "component"])
async def test_an_object_of_a_release_goes_on(
    cluster: Cluster, tmp_path: Path, file: str, spec: Object, field: str
) -> None:
    first, second = ({"observedGeneration": 1, field: value} for value in ("first", "second"))
    async with cluster.client() as kube:
        definition = await define(kube, (extract_release(RELEASES[-1], tmp_path, file) / file).read_text())
        one = Stored(kube, definition, spec)

        async def created() -> bool:
            answer = await one.apply(one.manifest, "gitops")
            assert answer.status_code in (201, 404), answer.text
            return answer.status_code == 201

        async def upgraded() -> bool:
            return await one.reply(second, dryRun="All") == WHOLE

        try:
            await until(created)
            assert f"f:{field}" in (await one.reply(first))["f:status"]
            before = await one.live()
            await define(kube, (TOP / file).read_text())
            await until(upgraded, lambda: "the status is not one field")
            assert await one.live() == before

            # Flux and Argo CD apply manifests, and an exported one has a status.
            for manifest in (one.manifest, {**one.manifest, "status": second}, one.manifest):
                answer = await one.apply(manifest, "gitops")
                assert (answer.status_code, answer.json()["status"]) == (200, first), answer.text

            # A part cannot replace the record of the resource by mistake.
            part = {**one.named, "status": {"observedGeneration": 1}}
            assert (await one.apply(part, "other", "/status")).status_code == 409

            # `undelete` merges fields into the status, and a restore may apply all of it.
            headers = {"Content-Type": "application/merge-patch+json"}
            merged = await kube.patch(f"{one.path}/status", json={"status": {field: "second"}}, headers=headers)
            assert merged.json()["status"] == second
            restored = await one.apply({**one.named, "status": first}, "restore", "/status", force="true")
            assert restored.json()["status"] == first

            assert await one.reply(second) == WHOLE
            assert (await one.live())["metadata"]["generation"] == 1
        finally:
            await kube.delete(f"{PATHS['CustomResourceDefinition']}/{definition['metadata']['name']}")
