"""A team that delivers from a Git repository: it previews each commit with `plan .`, merges it, and compares."""

from __future__ import annotations

import asyncio
import json
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import count
from pathlib import Path
from typing import Any

import yaml

from hooks.common.kube_types.keys import Key
from hooks.component.model.diff import comparable_content
from hooks.component.model.names import DROPPED, OWNER_ID
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave
from hooks.component.settings import Settings
from tests.support.artifacts import ArtifactServer, FakeSourceController, Repository, pack
from tests.support.component.commands import Commands, fake_host
from tests.support.component.plans import PlanOutput
from tests.support.component.running import ComponentSystem, controllers_with_flux, running_components, settings_of
from tests.support.component.user import component, operator_annotations, whole_message
from tests.support.types import Object

Files = dict[str, str]
REPOSITORY = Repository("repo")
_LISTS = (
    *(f"/api/v1/{plural}" for plural in ("configmaps", "secrets", "persistentvolumeclaims")),
    "/apis/apps/v1/deployments",
    "/apis/core.cs.sap.com/v1alpha1/components",
    "/apis/arubacloud.com/v1alpha1/blockstorages",
)
_GROUPS = {"Deployment": "apps", "Component": "core.cs.sap.com", "BlockStorage": "arubacloud.com"}


def child(name: str, path: str = "", namespace: str = "default", prune: str = "", **spec: Any) -> str:
    """Returns a Component that renders a folder of the repository, by default the one with its name."""
    found = component(name, **{"sourceRef": REPOSITORY.ref, "path": path or name} | spec)
    found["metadata"] |= {
        "namespace": namespace,
        "annotations": operator_annotations({"prune": prune} if prune else {}),
    }
    return yaml.safe_dump(found)


def folder(name: str, *manifests: str) -> Files:
    return {f"{name}/all.yaml": "\n---\n".join(manifests)}


class GitTeam:
    """The Component `root` applies the folder `apps`. Its own manifest is the file `cluster.yaml`."""

    def __init__(self, cluster: ComponentSystem, checkout: Path, root_prune: str = "", **settings: Any) -> None:
        self.cluster, self.user, self.checkout = cluster, cluster.user(), checkout
        self.flux = FakeSourceController(self.user, ArtifactServer(cluster.net))
        self.root = {"cluster.yaml": child("root", "apps", prune=root_prune)}
        settings = settings | {"prune": prune} if (prune := settings_of(settings).prune) else settings
        environ = {Settings.variable(name): str(value).lower() for name, value in settings.items()}
        self._commands = Commands(self.user, fake_host(cluster.net, environ))
        self._commits = count(1)

    async def start(self, files: Files) -> None:
        await self.flux.install()
        await self.flux.publish(REPOSITORY.name, pack(self.root | files), "v0")
        await self.user.apply(*self.root.values())
        await self.user.until_state("Ready", "root", within=600)
        await asyncio.sleep(5)

    def save(self, files: Files) -> None:
        """Makes these files the content of the checkout."""
        shutil.rmtree(self.checkout, ignore_errors=True)
        for name, text in (self.root | files).items():
            (self.checkout / name).parent.mkdir(parents=True, exist_ok=True)
            (self.checkout / name).write_text(text)

    async def plan(self, files: Files, only: str = "", options: str = "") -> PlanOutput:
        """Returns what `plan .` shows, or with `only`, what `plan -f FILE --files .` shows."""
        self.save(files)
        inputs = f"-f {self.checkout / only} --files {self.checkout}" if only else self.checkout
        line = f"component plan {inputs} --detailed-exitcode {options}"
        text = await self._commands.run(line)
        data = await self._commands.run(f"{line} -o json")
        assert text.code == data.code
        if not data.stdout:
            return PlanOutput(text.code, text.stderr, [], "")
        return PlanOutput(text.code, text.stdout.rstrip(), _read_changes(json.loads(data.stdout)), data.stdout)

    async def merge(self, files: Files) -> None:
        """Publishes a commit, and waits until every Component has come to a result."""
        await self.flux.release(REPOSITORY, f"v{next(self._commits)}", pack(self.root | files))
        await self.flux.fetch(REPOSITORY)
        await asyncio.sleep(70)

    async def commit(self, files: Files) -> PlanOutput:
        """Plans and merges a commit, and checks that exactly the planned objects have changed, in the planned way."""
        before = await self.objects()
        output = await self.plan(files)
        assert await self.objects() == before
        await self.merge(files)
        after = await self.objects()
        happened = {key: verb for key in before | after if (verb := actual_verb(before.get(key), after.get(key)))}
        assert _planned_verbs(output) == happened, output.text
        lost = [str(key) for key, verb in happened.items() if key.kind == "PersistentVolumeClaim" and verb in _LOSSES]
        announced = json.loads(output.json)["risks"].get("deletesData", [])
        assert sorted(lost) == [name for name in announced if name.startswith("PersistentVolumeClaim")], output.text
        states = [obj["status"]["state"] for key, obj in after.items() if key.kind == "Component" and is_staying(obj)]
        assert (output.code == 1) == any(state != "Ready" for state in states), output.text
        assert output.code != 0 or not happened
        return output

    async def objects(self) -> dict[Key, Object]:
        """Returns the objects that Components have applied, and the Components."""
        found = {}
        for path in _LISTS:
            response = await self.user.client.get(path)
            page = response.json() if response.is_success else {}
            for item in page.get("items", ()):
                obj = item | {"apiVersion": page["apiVersion"], "kind": page["kind"].removesuffix("List")}
                if owner_label(obj) or obj["kind"] == "Component":
                    found[Key.of(obj)] = obj
        return found

    async def uids(self) -> dict[str, str]:
        """Returns the UID of each applied object that is not a Component, by `Kind/name`."""
        objects = (await self.objects()).items()
        return {f"{key.kind}/{key.name}": obj["metadata"]["uid"] for key, obj in objects if key.kind != "Component"}

    async def states(self) -> dict[str, str]:
        """Returns the reason of the condition Ready, by the name of each Component."""
        components = ((key, obj) for key, obj in (await self.objects()).items() if key.kind == "Component")
        return {key.name: obj["status"]["conditions"][0]["reason"] for key, obj in components}

    async def status(self, name: str, namespace: str = "default") -> Object:
        return (await self.user.live("Component", name, namespace))["status"]

    async def message(self, name: str, namespace: str = "default") -> str:
        return whole_message(await self.status(name, namespace))


_LOSSES = ("delete", "re-create")


def _read_changes(plan: Object) -> list[ObjectChange]:
    """Returns the changes of the Components, as far as the JSON describes them."""
    changes = []
    for item in (item for entry in plan["component"]["components"] for item in entry["changes"]):
        key = Key(_GROUPS.get(item["kind"], ""), item["kind"], item["namespace"], item["name"])
        changes.append(
            ObjectChange(
                Wave(False, item["wave"]), ChangeVerb(item["action"]), key, after_resume=item.get("afterResume", False)
            )
        )
    return changes


def _planned_verbs(output: PlanOutput) -> dict[Key, str]:
    """Returns the effect on each object that `GitTeam.objects` lists."""
    verbs: dict[Key, str] = {}
    for change in output.changes:
        is_listed = any(path.endswith(f"/{change.key.kind.lower()}s") for path in _LISTS)
        if is_listed and change.verb not in ("hold", "orphan"):
            verbs[change.key] = "re-create" if change.key in verbs else change.verb
    return verbs


def actual_verb(old: Object | None, new: Object | None) -> str:
    """Returns what has happened to an object, in the words of a plan."""
    if old is None or new is None:
        return "delete" if old else "create"
    if old["metadata"]["uid"] != new["metadata"]["uid"]:
        return "re-create"
    if owner_label(old) != owner_label(new):
        return "adopt"
    return "change" if comparable_content(old) != comparable_content(new) else ""


def owner_label(obj: Object) -> str | None:
    return (obj["metadata"].get("labels") or {}).get(OWNER_ID)


def is_staying(live: Object) -> bool:
    return DROPPED not in (live["metadata"].get("labels") or {})


@asynccontextmanager
async def git_team(checkout: Path, files: Files, root_prune: str = "", **settings: Any) -> AsyncIterator[GitTeam]:
    """Yields a team whose first commit has these files, and is applied."""
    async with running_components(controllers=controllers_with_flux, **settings) as cluster:
        team = GitTeam(cluster, checkout / "repository", root_prune, **settings)
        await team.start(files)
        yield team
