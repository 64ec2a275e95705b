"""Runs the real Renovate with the configuration of examples/shop."""

from __future__ import annotations

import shutil

import yaml

from comparisons.renovate import EXAMPLE_CONFIGURATION, Version, find_versions, switch_to_components
from tests.support.component.flux_objects import flux_object

DIGEST = f"sha256:{'a' * 64}"
CHARTS = {
    "apiVersion": "source.toolkit.fluxcd.io/v1",
    "kind": "HelmRepository",
    "metadata": {"name": "charts", "namespace": "default"},
    "spec": {"url": "https://charts.example"},
}


def test_renovate_finds_the_versions_of_the_example_and_of_imported_components(tmp_path) -> None:
    repository = shutil.copytree(EXAMPLE_CONFIGURATION.parent, tmp_path / "shop")
    chart = {"spec": {"chart": "web", "version": "1.2.3", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}
    values = {"image": {"repository": "registry.example/web", "tag": "1.10"}, "job": {"image": "busybox:1.36"}}
    images = [
        {"name": "api", "newName": "registry.example/api", "newTag": "v2"},
        {"name": "redis", "newTag": f"7.4@{DIGEST}"},
        {"name": "postgres", "digest": DIGEST},
        {"name": "only-renamed", "newName": "registry.example/renamed"},
    ]
    objects = [
        CHARTS,
        flux_object("HelmRelease", "web", chartRef=None, chart=chart, values=values),
        flux_object("Kustomization", "api", path="api", images=images),
    ]
    (repository / "flux").mkdir()
    (repository / "flux/all.yaml").write_text(yaml.safe_dump_all(objects))
    assert switch_to_components(repository, "flux") == 2
    assert yaml.safe_load((repository / "flux/all.yaml").read_text()) == CHARTS

    environments = (yaml.safe_load(file.read_text()) for file in repository.glob("environments/*.yaml"))
    assert find_versions(repository, EXAMPLE_CONFIGURATION.read_text()) == {
        *(Version(*component["spec"]["values"]["image"].split(":")) for component in environments),
        Version("web", "1.2.3"),
        Version("registry.example/web", "1.10"),
        Version("busybox", "1.36"),
        Version("registry.example/api", "v2"),
        Version("redis", "7.4", DIGEST),
        Version("postgres", "", DIGEST),
    }
