"""With `--download-charts`, `check` and `plan` render the charts that Flux would download."""

import json
import threading
from contextlib import suppress
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler

import pytest
import yaml

from hooks.cli.charts import pull
from hooks.cli.charts.downloads import ChartDownloads
from hooks.cli.objects.object_client import CommandError
from hooks.component.planning.remote_charts import ChartAddress, ChartDownloadError, find_chart_address
from tests.component.previews.checkouts import SHOP, VENDOR, source
from tests.support.artifacts import GROUP, pack
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.user import config_map, crd_manifest

URL = "https://charts.example"


def chart_files(version, template=None):
    template = template or config_map("vendor", text="{{ .Chart.Version }}")
    return {"app/Chart.yaml": f"{{apiVersion: v2, name: app, version: {version}}}", "app/templates/all.yaml": template}


def vendor_objects(version, url=URL, **spec):
    reference = {"kind": "HelmRepository", "name": "charts"}
    return (
        child("vendor", "app", sourceRef=VENDOR.ref, **spec),
        source("HelmChart", "vendor", chart="app", version=version, sourceRef=reference, interval="1m"),
        source("HelmRepository", "charts", url=url),
    )


@pytest.mark.parametrize(
    ("spec", "revision", "expected"),
    [
        ({"ref": {"tag": "1.0.0"}}, "", ("oci://r.example/app:1.0.0", None)),
        ({"ref": {"tag": "1.0.0", "semver": "1.x"}}, "", ("oci://r.example/app", "1.x")),
        ({"ref": {"semver": "1.x", "digest": "sha256:a"}}, "", ("oci://r.example/app@sha256:a", None)),
        ({"ref": {"semver": "1.x"}}, "1.2.0@sha256:b", ("oci://r.example/app@sha256:b", None)),
        ({"ref": {"semver": "1.x", "semverFilter": "rc"}}, "", None),
        ({"layerSelector": {"mediaType": "application/x-tar"}}, "", None),
    ],
)
def test_the_address_of_an_oci_repository(spec, revision, expected):
    raw = yaml.safe_load(source("OCIRepository", "app", url="oci://r.example/app", **spec))
    address = find_chart_address(raw, None, revision)
    assert (address and (address.chart, address.version)) == expected


def test_the_address_of_a_helm_chart():
    _, chart, repository = map(yaml.safe_load, vendor_objects("1.x", "oci://r.example/charts/"))
    assert find_chart_address(chart, repository, "1.2.0") == ChartAddress("oci://r.example/charts/app", None, "1.2.0")
    assert find_chart_address(chart, {"spec": {"url": "a-local-name"}}) is None
    chart["spec"]["valuesFiles"] = ["values-prod.yaml"]
    assert find_chart_address(chart, repository) is None


async def test_a_new_chart_version_has_a_diff_on_request(tmp_path, monkeypatch):
    async def download(_downloads, address):
        if address not in (ChartAddress("app", URL, "1.0.0"), ChartAddress("app", URL, "2.0.0")):
            raise ChartDownloadError(f"{address.version} was not found")
        return {name: text.encode() for name, text in chart_files(address.version).items()}

    def files(version, **spec):
        return SHOP | folder("apps", child("shop"), *vendor_objects(version, **spec))

    monkeypatch.setattr(ChartDownloads, "download", download)
    async with git_team(tmp_path, SHOP) as team:
        await team.user.apply(crd_manifest(GROUP, "HelmRepository"))
        await team.flux.publish("vendor", pack(chart_files("1.0.0")), kind="HelmChart")
        await team.merge(files("*"))
        await team.flux.fetch(VENDOR)
        await team.user.until_state("Ready", "vendor", within=600)
        assert (await team.plan(files("2.0.0"))).says("run plan with --download-charts")
        output = await team.plan(files("2.0.0"), options="--download-charts")
        assert "Cannot be predicted" not in output.text
        assert output.says('"1.0.0" → "2.0.0"')
        assert (await team.plan(files("3.0.0"), options="--download-charts")).says("3.0.0 was not found")
        del team.cluster.net.hosts["artifacts.test"]  # Flux's artifacts are reachable only from the cluster
        output = await team.plan(files("*", values={"unused": 1}), options="--download-charts")
        assert output.text.endswith("3 of 3 Components would be Ready"), "it downloads the version that Flux has"


@pytest.fixture
def repository_url(tmp_path_factory, monkeypatch):
    """A Helm repository on this machine. The version 2.0.0 of its chart has a mistake."""
    served = tmp_path_factory.mktemp("charts")
    monkeypatch.setenv("HELM_REPOSITORY_CONFIG", str(served / "repositories.yaml"))
    monkeypatch.setenv("HELM_CACHE_HOME", str(served / "cache"))
    charts = {
        "2.0.0": chart_files("2.0.0", config_map("vendor").replace("data:", "date:").replace("metadate", "metadata"))
    }
    charts["1.0.0"] = chart_files("1.0.0")
    for version, files in charts.items():
        (served / f"{version}.tgz").write_bytes(pack(files))
    entries = [{"apiVersion": "v2", "name": "app", "version": name, "urls": [f"{name}.tgz"]} for name in charts]
    (served / "index.yaml").write_text(json.dumps({"apiVersion": "v1", "entries": {"app": entries}}))
    with HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=served)) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.mark.sweep
@pytest.mark.core
def test_check_renders_a_downloaded_chart_and_blames_no_local_file(run_check, repository_url):
    def check(version, *options):
        component, chart, repository = vendor_objects(version, repository_url)
        files = {"vendor.yaml": component, "chart.yaml": chart, "sources.yaml": child("sources")}
        files |= folder("sources", repository) | {"app/other.yaml": config_map("other")}
        return run_check(files, *options)

    errors, unchecked = check("2.0.0")
    assert errors == []
    assert any("add --download-charts" in line for line in unchecked)
    errors, unchecked = check("1.x", "--download-charts")
    assert errors == []
    assert not any("not rendered" in line for line in unchecked)
    [error], _ = check("2.0.0", "--download-charts")
    assert error.startswith("vendor.yaml:")
    assert 'ConfigMap default/vendor: unknown field "date"' in error
    [error], _ = check("3.0.0", "--download-charts")
    assert "cannot download app 3.0.0" in error


@pytest.mark.core
def test_a_download_ends_when_the_index_is_too_large(monkeypatch, tmp_path):
    class LargeIndex(SimpleHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            with suppress(OSError):
                for _ in range(1000):
                    self.wfile.write(b"#" * 2**20)

    monkeypatch.setenv("HELM_REPOSITORY_CONFIG", str(tmp_path / "repositories.yaml"))
    monkeypatch.setenv("HELM_CACHE_HOME", str(tmp_path))
    monkeypatch.setattr(pull, "PULL_MEMORY", 32)
    with HTTPServer(("127.0.0.1", 0), LargeIndex) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        with pytest.raises(CommandError, match="index or the chart is too large to read with 32 MiB"):
            pull.pull_chart(pull.RemoteChart("app", f"http://127.0.0.1:{server.server_port}"))
