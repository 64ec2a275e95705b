"""The commits of a family, and the objects that each Component renders from them."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import NamedTuple

import yaml

from hooks.common.clock import Random
from tests.properties.preview_campaign.gates.repository import SOURCE
from tests.properties.preview_campaign.gates.windows import CLOSED_WINDOWS
from tests.properties.preview_campaign.gates.writes import MAIN, mark
from tests.support.component.app import deployment, manifest
from tests.support.component.rollbacks import claim
from tests.support.component.runs import hook_job
from tests.support.component.user import component, config_map
from tests.support.rendering import chart, in_folder
from tests.support.types import Object

ROOT, TEAM, DB, WEB = "root", "team", "db", "web"
"""The folders. An application's Component has the name of its folder until it is renamed."""
TIMEOUT = 25
VOLUME = "PersistentVolumeClaim default/data"
GATES: Mapping[str, Object] = {"": {}, "approval": {"approval": True}, "window": {"windows": CLOSED_WINDOWS}}
"""The values of `spec.release`."""
_SERVICE_NUMBER = "example.org/service"
"""An annotation that tells the judge which Service an application uses, without naming that Service."""


class Shape(NamedTuple):
    """What all commits of one seed have."""

    has_team: bool
    team_gate: str
    has_dependency: bool
    """`web` depends on `db`, and uses a ConfigMap of it."""
    has_hook: bool
    """`db` is a chart with a hook."""


def draw_shape(rng: Random) -> Shape:
    has_team = rng.random() < 0.35
    team_gate = rng.choice(("", "approval")) if has_team else ""
    return Shape(has_team, team_gate, has_dependency=rng.random() < 0.6, has_hook=rng.random() < 0.3)


class App(NamedTuple):
    name: str
    gate: str
    version: int = 0
    setting: int = 0
    """A value in its spec, which its parent applies."""
    is_broken: bool = False


class Commit(NamedTuple):
    """Each number is that of the commit that has last changed or renamed the object."""

    apps: Mapping[str, App]
    """By folder."""
    volume_folder: str
    page_folder: str
    page: int = 0
    """The text of a ConfigMap that moves between the applications."""
    adopts_page: bool = False
    """That ConfigMap has `adoption-policy: always`."""
    shared: int = 0
    """A ConfigMap of the root that all applications name."""
    service: int = 0
    """A Service of the root that `db` uses without naming it."""
    note: int = 0
    """A ConfigMap of the root that nobody uses."""
    address: int = 0
    """The ConfigMap of `db` that its depender names."""

    def with_app(self, folder: str, **changes: object) -> Commit:
        return self._replace(apps={**self.apps, folder: self.apps[folder]._replace(**changes)})

    def name_of(self, folder: str) -> str:
        return self.apps[folder].name if folder in self.apps else folder


def root_manifest() -> Object:
    return _component(ROOT, ROOT, "", **_parent_spec())


def objects_of(shape: Shape, commit: Commit) -> dict[str, list[Object]]:
    """Returns the manifests by folder."""
    service = manifest("Service", f"gateway-{commit.service}", spec={"ports": [{"port": 80}]})
    texts = (config_map(f"shared-{commit.shared}"), config_map(f"note-{commit.note}"), service)
    folders = {ROOT: list(map(yaml.safe_load, texts))}
    children = [_child(shape, commit, folder) for folder in commit.apps]
    if shape.has_team:
        folders[ROOT].append(_component(TEAM, TEAM, shape.team_gate, **_parent_spec()))
        folders[TEAM] = children
    else:
        folders[ROOT] += children
    for folder in commit.apps:
        folders[folder] = [_workload(shape, commit, folder), *map(yaml.safe_load, _other_texts(shape, commit, folder))]
    return folders


def files_of(shape: Shape, commit: Commit) -> dict[str, str]:
    files = {}
    for folder, objects in objects_of(shape, commit).items():
        texts = {f"{obj['kind']}-{obj['metadata']['name']}".lower(): json.dumps(obj, indent=1) for obj in objects}
        if folder in commit.apps and commit.apps[folder].is_broken:
            texts["broken"] = "kind: [broken"
        is_chart = folder == DB and shape.has_hook
        files |= in_folder(folder, chart(**texts) if is_chart else {f"{name}.yaml": texts[name] for name in texts})
    return files


def find_used(workload: Object) -> set[str]:
    """Returns the objects of other Components that a live Deployment uses."""
    sources = workload["spec"]["template"]["spec"]["containers"][0]["envFrom"]
    used = {f"ConfigMap default/{source['configMapRef']['name']}" for source in sources}
    if number := workload["metadata"]["annotations"].get(_SERVICE_NUMBER):
        used.add(f"Service default/gateway-{number}")
    return used


def _parent_spec() -> Object:
    return {"rollback": {"history": 3}, "timeout": f"{TIMEOUT}s"}


def _component(name: str, folder: str, gate: str, **spec: object) -> Object:
    release = {"release": GATES[gate]} if gate else {}
    return component(name, sourceRef=SOURCE.ref, path=folder, **release, **spec)


def _child(shape: Shape, commit: Commit, folder: str) -> Object:
    app = commit.apps[folder]
    spec: Object = {"values": {"setting": mark(app.setting, f"{folder}setting")}}
    if folder == WEB and shape.has_dependency:
        spec["dependencies"] = [{"name": commit.name_of(DB)}]
    return _component(app.name, folder, app.gate, **spec)


def _workload(shape: Shape, commit: Commit, folder: str) -> Object:
    workload = yaml.safe_load(deployment(folder, ready_after="1s"))
    used = [f"shared-{commit.shared}"]
    if folder == WEB and shape.has_dependency:
        used.append(f"address-{commit.address}")
    if folder == DB:
        workload["metadata"]["annotations"][_SERVICE_NUMBER] = str(commit.service)
    container = workload["spec"]["template"]["spec"]["containers"][0]
    container["image"] = f"example.org/app:{mark(commit.apps[folder].version, folder + MAIN)}"
    container["envFrom"] = [{"configMapRef": {"name": name}} for name in used]
    return workload


def _other_texts(shape: Shape, commit: Commit, folder: str) -> Iterator[str]:
    if folder == commit.volume_folder:
        yield claim("data")
    if folder == commit.page_folder:
        policy = {"adoption_policy": "always"} if commit.adopts_page else {}
        yield config_map("page", text=mark(commit.page, "page"), **policy)
    if folder == DB and shape.has_dependency:
        yield config_map(f"address-{commit.address}")
    if folder == DB and shape.has_hook:
        image = f"job:{mark(commit.apps[DB].version, 'hook')}"
        yield hook_job("migrate", "pre-install,pre-upgrade", takes="2s").replace("job:1", image)
