"""The CRDs on a real API server: `status` is one field in `managedFields`, and immutable fields cannot be edited."""

from __future__ import annotations

import json
from base64 import b64encode
from pathlib import Path

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds, samples
from hooks.aruba.model.marks import PASSWORD  # the type of a Secret that holds a password
from hooks.aruba.model.remedies import RETYPE_SECRET
from hooks.common.advice import Subject
from hooks.common.http import AsyncClient, Response
from hooks.common.kube_types.keys import Key
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.crd_copies import COPY_GROUP, install_crd_copy
from tests.e2e.install_environment import AdminShell
from tests.e2e.metacontroller import COLLECTION_PATHS, until_found
from tests.support.pages import REPO_ROOT
from tests.support.releases import BEFORE_ATOMIC_STATUS, extract_release
from tests.support.schema_cases import ACCEPTED, REFUSED
from tests.support.types import Object
from tests.support.waiting import until

pytestmark = pytest.mark.real_time

ATOMIC_STATUS: Object = {"f:status": {}}  # managed fields in which the status is one field
CRD_CASES = [  # the file of a CRD, a valid spec, and a text field of the status
    ("crds/projects.yaml", {"tenant": "ARU-000001"}, "resourceID"),
    ("component-operator/crds/components.yaml", {"sourceRef": {"blueprint": {"name": "shop"}}}, "lastAppliedDigest"),
]


class StoredObject:
    """An object of a copied CRD, with methods that write it as a GitOps tool and Metacontroller do."""

    def __init__(self, kube: AsyncClient, definition: Object, spec: Object) -> None:
        names = definition["spec"]["names"]
        self.kube, self.path = kube, f"/apis/{COPY_GROUP}/v1alpha1/namespaces/default/{names['plural']}/shop"
        self.header = {"apiVersion": f"{COPY_GROUP}/v1alpha1", "kind": names["kind"], "metadata": {"name": "shop"}}
        self.manifest = {**self.header, "spec": spec}

    async def live(self) -> Object:
        return dict((await self.kube.get(self.path)).json())

    async def apply(self, item: Object, manager: str, subresource: str = "", **params: str) -> Response:
        headers, params = {"Content-Type": "application/apply-patch+yaml"}, {"fieldManager": manager, **params}
        return await self.kube.patch(self.path + subresource, params=params, content=json.dumps(item), headers=headers)

    async def create(self) -> None:
        """Applies the manifest, as soon as the new CRD is served."""
        await until_found(self.kube, self.path.rpartition("/")[0])
        assert (await self.apply(self.manifest, "gitops")).status_code == 201

    async def write_status(self, status: Object, **params: str) -> Object:
        """Writes the status as Metacontroller does. Returns the fields that it then manages."""
        item, params = {**await self.live(), "status": status}, {"fieldManager": "metacontroller", **params}
        response = await self.kube.put(f"{self.path}/status", params=params, json=item)
        assert response.status_code == 200, response.text
        entries = response.json()["metadata"]["managedFields"]
        return dict(next(entry["fieldsV1"] for entry in entries if entry["manager"] == "metacontroller"))


@pytest.mark.parametrize(("file", "spec", "field"), CRD_CASES, ids=["aruba", "component"])
async def test_an_object_of_an_earlier_release_keeps_its_status(
    cluster: ControlPlane, tmp_path: Path, file: str, spec: Object, field: str
) -> None:
    first, second = ({"observedGeneration": 1, field: value} for value in ("first", "second"))
    async with cluster.client() as kube:
        released = extract_release(BEFORE_ATOMIC_STATUS, tmp_path, file) / file
        definition = await install_crd_copy(kube, released.read_text())
        stored = StoredObject(kube, definition, spec)

        async def is_upgraded() -> bool:
            return await stored.write_status(second, dryRun="All") == ATOMIC_STATUS

        try:
            await stored.create()
            assert f"f:{field}" in (await stored.write_status(first))["f:status"]
            before = await stored.live()
            await install_crd_copy(kube, (REPO_ROOT / file).read_text())
            await until(is_upgraded, describe=lambda: "the status is not one field")
            assert await stored.live() == before

            # Flux and Argo CD apply manifests, and an exported one has a status.
            for manifest in (stored.manifest, {**stored.manifest, "status": second}, stored.manifest):
                response = await stored.apply(manifest, "gitops")
                assert (response.status_code, response.json()["status"]) == (200, first), response.text

            # A partial status cannot replace the record of the resource by mistake.
            part = {**stored.header, "status": {"observedGeneration": 1}}
            assert (await stored.apply(part, "other", "/status")).status_code == 409

            # The command `undelete` merges fields into the status, and a restore may apply all of it.
            merged = await merge_patch(kube, f"{stored.path}/status", {"status": {field: "second"}})
            assert merged.json()["status"] == second
            restored = await stored.apply({**stored.header, "status": first}, "restore", "/status", force="true")
            assert restored.json()["status"] == first

            assert await stored.write_status(second) == ATOMIC_STATUS
            assert (await stored.live())["metadata"]["generation"] == 1
        finally:
            await kube.delete(f"{COLLECTION_PATHS['CustomResourceDefinition']}/{definition['metadata']['name']}")


async def test_an_immutable_field_can_be_edited_only_while_it_differs_from_the_cloud(cluster: ControlPlane) -> None:
    kind = discover()["CloudServer"]
    async with cluster.client() as kube:
        definition = await install_crd_copy(kube, yaml.safe_dump(crds([kind])[0]))
        server = StoredObject(kube, definition, samples(kind)["full"]["spec"])  # the sample with all fields

        async def edit(**spec: object) -> int:
            return (await merge_patch(kube, server.path, {"spec": spec})).status_code

        await server.create()
        await server.write_status({"resourceID": "abc"})
        assert (await edit(flavorName="CSO1A2"), await edit(keyPairReference=None)) == (422, 422)
        assert await edit(vpcReference={"name": "renamed"}) == 200
        # `differingFields` lists the fields whose value in the cloud differs from the spec.
        await server.write_status({"resourceID": "abc", "differingFields": ["flavorName"]})
        assert (await edit(flavorName="CSO1A2"), await edit(zone="ITBG-3")) == (200, 422)
        for other in crds(discover()):
            dry = {"dryRun": "All"}
            response = await kube.post(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", json=other, params=dry
            )
            assert response.status_code in (201, 409), response.text  # 409: the CRD exists already


async def test_the_advised_command_changes_the_type_of_a_secret_and_keeps_its_value(cluster, tmp_path):
    data, path = {"password": b64encode(b"Example-only-1").decode()}, "/api/v1/namespaces/default/secrets"
    async with cluster.client() as kube:
        assert (await kube.post(path, json={"metadata": {"name": "opaque-password"}, "data": data})).is_success
        subject = Subject(Key("", "Secret", "default", "opaque-password"))  # the object that the advice is about
        advice = RETYPE_SECRET.advise(subject, patch=f'{{"type":"{PASSWORD}"}}')
        await AdminShell(cluster, tmp_path).sh(advice.command_line)
        secret = (await kube.get(f"{path}/opaque-password")).json()
        assert (secret["type"], secret["data"]) == (PASSWORD, data)


async def test_the_api_server_agrees_with_the_cases_of_the_json_schemas(empty_cluster: ControlPlane) -> None:
    files = {"Component": "component-operator/crds/components.yaml", "SecurityRule": "crds/securityrules.yaml"}
    async with empty_cluster.client() as kube:
        paths = {}
        for kind, file in files.items():
            definition = await install_crd_copy(kube, (REPO_ROOT / file).read_text())
            paths[kind] = f"/apis/{COPY_GROUP}/v1alpha1/namespaces/default/{definition['spec']['names']['plural']}"
            await until_found(kube, paths[kind])
        for case, obj in (ACCEPTED | REFUSED).items():
            copy = obj | {"apiVersion": f"{COPY_GROUP}/v1alpha1"}
            options = {"dryRun": "All", "fieldValidation": "Strict"}
            response = await kube.post(paths[obj["kind"]], params=options, json=copy)
            assert response.is_success == (case in ACCEPTED), (case, response.text)
