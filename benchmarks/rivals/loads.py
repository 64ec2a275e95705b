"""What each compared tool installs, in two versions: folders of manifests, or a chart."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import yaml

from tests.support.artifacts import Repository, pack
from tests.support.component.user import operator_annotations
from tests.support.types import Object

NAMESPACE = "bench"
FIRST, SECOND = "v1", "v2"  # the version that is installed, and the version after the change
WAVES = 10


class Folder(NamedTuple):
    """Becomes a Component or a Kustomization. `objects` returns its manifests for a version."""

    name: str
    objects: Callable[[str], list[Object]]
    after: str = ""
    """The folder that must be ready first."""
    own_source: bool = False
    """Its Component has a Blueprint instead of the repository."""

    def files(self, version: str) -> dict[str, str]:
        return {f"apps/{self.name}/all.yaml": yaml.dump_all(self.objects(version), Dumper=_Dumper)}


class Manifests(NamedTuple):
    """One Git repository with all folders. A change is a new commit."""

    name: str
    folders: list[Folder]
    as_waves: bool = False
    """The folders are the waves of one Component. Flux has no waves, so it still needs a Kustomization for each."""

    @property
    def source(self) -> Repository:
        return Repository(self.name, "GitRepository", NAMESPACE)

    def objects(self, version: str) -> list[Object]:
        return [item for folder in self.folders for item in folder.objects(version)]

    def releases(self) -> dict[str, bytes]:
        return {version: pack(self._files(version)) for version in (FIRST, SECOND)}

    def _files(self, version: str) -> dict[str, str]:
        shared = (folder for folder in self.folders if not folder.own_source)
        return {path: text for folder in shared for path, text in folder.files(version).items()}


class Chart(NamedTuple):
    """A chart in a Helm repository. A change is one new value, for a ConfigMap that is added to the chart."""

    name: str
    files: dict[str, bytes]
    user_values: Object

    @property
    def source(self) -> Repository:
        return Repository(self.name, "HelmChart", NAMESPACE)

    def values(self, version: str) -> Object:
        return self.user_values | {"global": self.user_values.get("global", {}) | {"bench": version}}

    def releases(self) -> dict[str, bytes]:
        return {FIRST: pack({f"{self.name}/{path}": data for path, data in self.files.items()})}


Load = Manifests | Chart


class _Dumper(yaml.CSafeDumper):
    def ignore_aliases(self, data: object) -> bool:
        return True


def chart(folder: Path, values: Object) -> Chart:
    files = {str(file.relative_to(folder)): file.read_bytes() for file in folder.rglob("*") if file.is_file()}
    return _chart(yaml.safe_load(files["Chart.yaml"])["name"], files, values)


def waves(count: int) -> Manifests:
    """ConfigMaps in ten waves. All of them change."""

    def wave(number: int) -> Folder:
        names = [f"map-{item}" for item in range(number, count, WAVES)]
        order = operator_annotations({"apply_order": number})
        after = f"wave-{number - 1}" if number else ""
        return Folder(f"wave-{number}", lambda version: [_config_map(name, version, order) for name in names], after)

    return Manifests("waves", [wave(number) for number in range(min(WAVES, count))], as_waves=True)


def chain(count: int) -> Manifests:
    """Each folder has one ConfigMap, and depends on the one before."""
    links = [_tiny_folder(f"link-{number}", f"link-{number - 1}" if number else "") for number in range(count)]
    return Manifests(f"chain-{count}", links)


def small(count: int) -> Manifests:
    """Independent applications of ten objects and six kinds. Their ConfigMaps and images change."""
    return Manifests(f"small-{count}", [application(f"app-{number}") for number in range(count)])


def connected(count: int) -> Manifests:
    """Pairs of these applications. The first has its own Blueprint, and the second depends on it."""
    folders = [
        folder._replace(after=f"app-{number - 1}") if number % 2 else folder._replace(own_source=True)
        for number, folder in enumerate(small(count).folders)
    ]
    return Manifests(f"connected-{count}", folders)


def small_chart(name: str) -> Chart:
    """One of these applications as a chart."""
    (objects,) = application(name).files("{{ .Values.global.bench }}").values()
    metadata = f"{{apiVersion: v2, name: {name}, version: 1.0.0}}"
    return _chart(name, {"Chart.yaml": metadata.encode(), "templates/all.yaml": objects.encode()}, {})


def warm_up(load: Load) -> Load:
    """Returns a tiny load of the same sort. It lets a side finish its start before the measurement."""
    if isinstance(load, Manifests):
        return Manifests("warm-up", [_tiny_folder("warm-up-0"), _tiny_folder("warm-up-1")])
    return _chart("warm-up", {"Chart.yaml": b"{apiVersion: v2, name: warm-up, version: 1.0.0}"}, {})


def _chart(name: str, files: dict[str, bytes], values: Object) -> Chart:
    added = json.dumps(_config_map(f"{name}-bench", "{{ .Values.global.bench }}"))
    return Chart(name, files | {"templates/bench.yaml": added.encode()}, values)


def _tiny_folder(name: str, after: str = "") -> Folder:
    return Folder(name, lambda version: [_config_map(name, version)], after)


def application(name: str) -> Folder:
    labels, read_pods = {"app": name}, {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}

    def objects(version: str) -> list[Object]:
        pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "app", "image": f"app:{version}"}]}}
        return [
            *(_config_map(f"{name}-{number}", version) for number in range(4)),
            *(_object("v1", "Secret", f"{name}-{number}", data={"text": "dGV4dA=="}) for number in range(2)),
            _object("v1", "ServiceAccount", name),
            _object("rbac.authorization.k8s.io/v1", "Role", name, rules=[read_pods]),
            # Headless, because the control plane has only 254 addresses.
            _object("v1", "Service", name, spec={"clusterIP": "None", "selector": labels, "ports": [{"port": 80}]}),
            _object("apps/v1", "Deployment", name, spec={"selector": {"matchLabels": labels}, "template": pod}),
        ]

    return Folder(name, objects)


def _config_map(name: str, version: str, annotations: Object | None = None) -> Object:
    config_map = _object("v1", "ConfigMap", name, data={"version": version, "text": "x" * 100})
    config_map["metadata"] |= {"annotations": annotations} if annotations else {}
    return config_map


def _object(api: str, kind: str, name: str, **content: object) -> Object:
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, "namespace": NAMESPACE}, **content}
