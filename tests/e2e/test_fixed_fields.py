"""The rules for fixed fields and the advice for the type of a Secret, on a real API server."""

from __future__ import annotations

import asyncio
import os
from base64 import b64encode
from pathlib import Path

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds, samples
from hooks.aruba.model.marks import PASSWORD
from hooks.aruba.model.remedies import RETYPE_SECRET
from hooks.common.advice import ObjectName, Subject
from hooks.component.render.sandbox import kubectl_path
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.test_whole_status import StoredObject, install_crd_copy

pytestmark = pytest.mark.real_time


async def test_a_fixed_field_can_be_edited_only_while_the_cloud_differs(cluster: ControlPlane) -> None:
    kind = discover()["CloudServer"]
    async with cluster.client() as kube:
        definition = await install_crd_copy(kube, yaml.safe_dump(crds([kind])[0]))
        server = StoredObject(kube, definition, samples(kind)["full"]["spec"])

        async def edit(**spec: object) -> int:
            return (await merge_patch(kube, server.path, {"spec": spec})).status_code

        await server.create()
        await server.write_status({"resourceID": "abc"})
        assert (await edit(flavorName="CSO1A2"), await edit(keyPairReference=None)) == (422, 422)
        assert await edit(vpcReference={"name": "renamed"}) == 200
        await server.write_status({"resourceID": "abc", "differingFields": ["flavorName"]})
        assert (await edit(flavorName="CSO1A2"), await edit(zone="ITBG-3")) == (200, 422)
        for other in crds(discover()):
            dry = {"dryRun": "All"}
            response = await kube.post(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", json=other, params=dry
            )
            assert response.status_code in (201, 409), response.text


async def test_the_advised_command_changes_the_type_of_a_secret_and_keeps_its_value(cluster: ControlPlane) -> None:
    data, path = {"password": b64encode(b"Example-only-1").decode()}, "/api/v1/namespaces/default/secrets"
    environ = {
        "KUBECONFIG": str(cluster.admin),
        "PATH": f"{Path(kubectl_path()).parent}{os.pathsep}{os.environ['PATH']}",
    }
    async with cluster.client() as kube:
        assert (await kube.post(path, json={"metadata": {"name": "opaque-password"}, "data": data})).is_success
        subject = Subject(ObjectName("Secret", "default", "opaque-password"))
        advice = RETYPE_SECRET.advise(subject, patch=f'{{"type":"{PASSWORD}"}}')
        shell = await asyncio.create_subprocess_shell(advice.command_line, env=environ)
        assert await shell.wait() == 0
        secret = (await kube.get(f"{path}/opaque-password")).json()
        assert (secret["type"], secret["data"]) == (PASSWORD, data)
