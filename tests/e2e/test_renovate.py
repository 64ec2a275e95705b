"""Runs the real Renovate with the configuration of examples/shop, and with that of this repository."""

from __future__ import annotations

import re
import shutil
import subprocess

import yaml

from comparisons.renovate import EXAMPLE_CONFIGURATION, Version, find_versions, switch_to_components
from hooks.manifests.metacontroller import VERSION
from tests.e2e.programs import NODE_PACKAGES, NODEJS, PACKAGES
from tests.supply.tested_versions import read_tested_versions
from tests.support.component.flux_objects import flux_object
from tests.support.pages import REPO_ROOT
from tools.release.pins import read_pins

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


def test_renovate_finds_the_pins_of_this_repository(tmp_path) -> None:
    subprocess.run([REPO_ROOT / ".ci/copy", tmp_path / "copy"], cwd=REPO_ROOT, check=True)
    found = find_versions(tmp_path / "copy", (REPO_ROOT / "renovate.json5").read_text(), managers="")

    def pins(pattern: str, *files: str) -> set[Version]:
        text = "".join(path.read_text() for name in files for path in REPO_ROOT.glob(name))
        versions = {Version(*match) for match in re.findall(pattern, text)}
        assert versions, pattern
        return versions

    images = pins(r"(?:ARG BASE=|image: )(\S+):(\S+)", "Containerfile", ".github/workflows/*")
    actions = pins(r"uses: (\S+)@(\S+)", ".github/workflows/*")
    modules = pins(r'"(\S+)": "([0-9.]+)"', "tests/e2e/npm/*/package.json")
    programs = {
        Version(*f"conda-forge/{pin}".split("==")) for pin in (*PACKAGES.values(), *NODE_PACKAGES.values(), NODEJS)
    }
    packages = {
        Version(pin.name, f"=={pin.version}")
        for file in REPO_ROOT.glob("requirements/*.txt")
        for pin in read_pins(file).pins
    }
    assert {*images, *actions, *modules, *programs, *packages} - found == set()
    assert Version("ghcr.io/metacontroller/metacontroller", VERSION) in found
    assert {newest for _, newest in read_tested_versions().values()} <= {item.version for item in found}
    others = {"conda-forge/micromamba", "uv", "https://github.com/Arubacloud/api.git", "sigs.k8s.io/cli-utils"}
    assert others <= {item.dependency for item in found}
