"""`deploy` and `remove` with charts in a real OCI registry and in a Helm repository, with the logins of Helm."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from starlette.responses import Response

from hooks.common.http import AsyncClient
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.published_charts import (
    PASSWORD,
    USER,
    WRONG_PASSWORD,
    ChartClient,
    chart,
    isolate_helm_configuration,
    published_charts,
)
from tests.support.artifacts import serving_artifacts

pytestmark = pytest.mark.real_time


@pytest.fixture
def client(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ChartClient:
    return isolate_helm_configuration(tmp_path, monkeypatch)


@pytest.mark.parametrize("field", ["tag", "semver", "digest"])
async def test_check_downloads_the_chart_of_an_oci_repository(client: ChartClient, field: str) -> None:
    async with published_charts(client), AsyncClient(auth=(USER, PASSWORD), trust_env=False) as http:
        accept = {"Accept": "application/vnd.oci.image.manifest.v1+json"}
        manifest = await http.get(f"http://{client.registry}/v2/charts/web/manifests/1.0.0", headers=accept)
        ref = {field: {"tag": "1.0.0", "semver": "1.x", "digest": manifest.headers["Docker-Content-Digest"]}[field]}
        spec = {"url": f"oci://{client.registry}/charts/web", "ref": ref, "insecure": True, "interval": "1m"}
        source = {"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": "OCIRepository", "spec": spec}
        spec = {"sourceRef": {"fluxOciRepository": {"name": "web"}}, "path": "web"}
        component = {"apiVersion": "core.cs.sap.com/v1alpha1", "kind": "Component", "spec": spec}
        (folder := client.folder / "repository").mkdir()
        for item in (source, component):
            (folder / f"{item['kind']}.json").write_text(json.dumps(item | {"metadata": {"name": "web"}}))
        output = await client.run_cli("check repository --download-charts")
        assert "Objects: 4, Components: 1, errors: 0, not checked: 0" in output


async def test_a_chart_is_installed_previewed_upgraded_and_removed(
    cluster: ControlPlane, client: ChartClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with published_charts(client), real_components(cluster, client.folder) as user:
        monkeypatch.setenv("KUBECONFIG", str(cluster.admin))

        async def version() -> str:
            return str((await user.live("ConfigMap", "published"))["data"]["version"])

        first = f"deploy published oci://{client.registry}/charts/web --plain-http --set password=made-up-1"
        assert "the chart web 1.0.0" in await client.run_cli(first)
        second = "deploy published ours/web --version 2.x --set password=made-up-2"
        diff = await client.run_cli(f"{second} --diff")
        assert ('version: "1.0.0" → "2.0.0"' in diff, "password: (hidden)" in diff) == (True, True), diff
        assert (await user.live("Component", "published"))["metadata"]["generation"] == 1
        assert await version() == "1.0.0"
        assert "KiB compressed" in await client.run_cli(second)
        assert await version() == "2.0.0"
        await client.run_cli("remove published")
        for kind in ("Component", "Blueprint", "ConfigMap", "Secret"):
            assert await user.get(kind, "published") is None


async def test_each_form_of_chart_address_works_or_is_refused_with_a_reason(client: ChartClient) -> None:
    async with published_charts(client):
        oci, url = f"oci://{client.registry}/charts", client.repository

        async def check(source: str, expected: str, code: int = 2) -> None:
            assert expected in await client.run_cli(f"deploy web {source} -o yaml", code)

        await check(f"web --repo {url}/public --version 1.0.0", "version: 1.0.0", code=0)
        await check(f"{url}/private/web-1.0.0.tgz", "version: 1.0.0", code=0)
        await check("ours/My.web", "name: My.web", code=0)
        await check(f"{oci}/web --version 9.0.0 --plain-http", "Check the chart's name and version")
        await check("ours/absent", "Check the chart's name and version")
        await check("theirs/web", "Helm has no repository theirs")
        await check(f"{url}/absent.tgz?token=made-up", "404")
        await check(f"{url}/huge.tgz", "larger than 32 MiB when it is unpacked")


async def test_a_version_is_chosen_as_helm_does_if_the_index_points_to_a_registry(client: ChartClient) -> None:
    async with published_charts(client), serving_artifacts() as repository:
        oci, entries = f"oci://{client.registry}/charts", []
        for version in ("1.2.0", "1.10.0+b1", "2.0.0-rc.1"):
            (client.folder / "web.tgz").write_bytes(chart(version))
            await client.helm(f"push web.tgz {oci} --plain-http")
            entries.append({"name": "web", "version": version, "urls": [f"{oci}/web:{version.replace('+', '_')}"]})
        repository.put("/index.yaml", json.dumps({"apiVersion": "v1", "entries": {"web": entries}}).encode())
        await client.helm(f"repo add mixed {repository.url} --username other --password-stdin", WRONG_PASSWORD)
        for arguments, version in (("--version 1.2.x", "1.2.0"), ("", "1.10.0+b1"), ("--devel", "2.0.0-rc.1")):
            await client.helm(f"pull {oci}/web --plain-http {arguments}")
            assert (client.folder / f"web-{version}.tgz").exists()
            assert f"version: {version}}}" in await client.run_cli(
                f"deploy web mixed/web --plain-http {arguments} -o yaml"
            )
        await client.helm(f"registry logout {client.registry}")
        assert "helm registry login" in await client.run_cli("deploy web mixed/web --plain-http -o yaml", code=2)


async def test_the_login_of_a_repository_is_not_sent_to_another_server_that_has_the_chart(client: ChartClient) -> None:
    logins = []

    async def archive(scope, receive, send):
        logins.append(dict(scope["headers"]).get(b"authorization"))
        await Response(chart("1.0.0"))(scope, receive, send)

    async with serving_artifacts() as repository, serving_artifacts() as other:
        other.answers["/web.tgz"] = archive
        entry = {"name": "web", "version": "1.0.0", "urls": [f"{other.url}/web.tgz"]}
        repository.put("/index.yaml", json.dumps({"apiVersion": "v1", "entries": {"web": [entry]}}).encode())
        await client.helm(f"repo add ours {repository.url} --username {USER} --password-stdin", PASSWORD)
        await client.run_cli("deploy web ours/web --version 1.x -o yaml")
    assert logins == [None]
