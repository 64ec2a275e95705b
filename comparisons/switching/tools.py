"""What a user of Flux or Helm does: install a case, publish a commit, and take the case back as docs/apps says."""

from __future__ import annotations

import json
import sys
from abc import ABC, abstractmethod
from collections.abc import Container
from copy import deepcopy
from functools import partial
from pathlib import Path
from typing import ClassVar

import yaml

from comparisons.switching.cases import APP, HELM_SERVER, REPOSITORY, TIMEOUT, Case
from comparisons.switching.environment import StepFailed, TakeoverEnvironment, path_of
from comparisons.switching.generated import PARENT_FOLDER
from hooks.common.kustomize_program import kubectl_path
from hooks.component.render.files import KUSTOMIZATION_FILES
from tests.e2e.controlplane.expected import Loader, capabilities
from tests.e2e.controlplane.processes import run_program
from tests.e2e.programs import binary
from tests.support.artifacts import Repository, pack
from tests.support.checks import condition
from tests.support.offline import write_files
from tests.support.pages import REPO_ROOT
from tests.support.types import Object


def objects_in(text: str | bytes) -> list[Object]:
    return [obj for obj in yaml.load_all(text, Loader) if isinstance(obj, dict) and "name" in obj.get("metadata", ())]


def _resources(path: Path) -> list[Path]:
    """Returns the YAML files and the folders with a kustomization that Flux finds at a path."""
    if path.is_file():
        return [path] if path.suffix in (".yaml", ".yml") else []
    if any((path / name).is_file() for name in KUSTOMIZATION_FILES):
        return [path]
    return [resource for inner in sorted(path.iterdir()) for resource in _resources(inner)]


class Tool(ABC):
    """The tool from which a case is taken over: Helm, or Flux's controllers."""

    IMPORT_OPTION: ClassVar[str]

    def __init__(self, env: TakeoverEnvironment, case: Case) -> None:
        self.env, self.case = env, case
        self.folder = env.cluster.folder / case.namespace
        self.folder.mkdir()
        self.commit = 0
        """The index of the newest published commit."""
        self._archives: list[dict[str, Path]] = []
        self._helm_releases: list[Object] = []

    async def prepare(self) -> list[list[Object]]:
        """Returns the manifests of APP in each commit, without variables and patches. It changes no object."""
        (self.folder / "values.yaml").write_text(yaml.safe_dump(self.case.values))
        for index, commit in enumerate(self.case.commits):
            self._archives.append({})
            for name, files in commit.charts.items():
                folder = self.folder / str(index) / name
                await self._helm("package", write_files(folder / name, files), f"--destination={folder}")
                (self._archives[-1][name],) = folder.glob("*.tgz")
        return [await self._render(index) for index in range(len(self.case.commits))]

    @abstractmethod
    async def install(self) -> None:
        """Installs the first commit, and returns when the tool reports success."""

    @abstractmethod
    async def upgrade(self, commit: int) -> None:
        """Lets the tool apply a later commit, and returns when the tool has finished."""

    @abstractmethod
    async def upgrade_components(self, commit: int, components: list[Object]) -> None:
        """Does the same after the switch."""

    async def replace_manifests(self, imported: list[Object]) -> None:
        """Replaces Flux's objects in Git, and returns when that is applied."""
        raise StepFailed("import has printed a step without a command")

    @abstractmethod
    async def take_back(self) -> None:
        """Lets the tool manage the objects again, after the Components are deleted."""

    async def save_helm_releases(self) -> None:
        for namespace in {self.case.spec.get("storageNamespace", self.case.namespace), self.case.namespace}:
            path = f"/api/v1/namespaces/{namespace}/secrets"
            response = await self.env.kube.get(path, params={"labelSelector": "owner=helm"})
            self._helm_releases += response.json()["items"]

    async def manifests_of_upgrade(self) -> list[Object]:
        """Returns the manifests with which Helm itself changes objects in each upgrade.

        These are the hooks, and the manifests with random values or with the type of the operation.
        """
        if not self._archives[self.commit]:
            return []
        installed, upgraded = await self._render(self.commit), await self._render(self.commit, "--is-upgrade")
        return [obj for obj in upgraded if hook_events(obj) or obj not in installed]

    async def run_kubectl(self, *arguments: str | Path) -> str:
        return await self._run(kubectl_path(), *arguments)

    async def run_cli(self, *arguments: str | Path, exit_codes: Container[int] = (0,)) -> str:
        """Runs a command of `kubectl component`, and returns its messages."""
        command = sys.executable, "-m", "hooks", *arguments, f"--namespace={self.case.namespace}"
        return await self._run(*command, exit_codes=exit_codes, returns_stderr=True)

    async def _restore_helm_releases(self) -> None:
        for record in self._helm_releases:
            metadata = {name: record["metadata"][name] for name in ("name", "labels")}
            path = f"/api/v1/namespaces/{record['metadata']['namespace']}/secrets"
            (await self.env.kube.post(path, json=record | {"metadata": metadata})).raise_for_status()

    async def _render(self, commit: int, *flags: str) -> list[Object]:
        spec = self.case.spec
        if self._archives[commit]:
            release = spec.get("releaseName") or "-".join(filter(None, (spec.get("targetNamespace"), APP)))
            flags = (*flags, "--include-crds", *await capabilities(self.env.kube))
            return objects_in(await self._helm("template", release, *self._chart_and_values(commit), *flags))
        manifests = []
        for path in _resources(write_files(self.folder / str(commit), self.case.commits[commit].files) / spec["path"]):
            command = "kustomize", "--load-restrictor=LoadRestrictionsNone", path
            manifests += objects_in(path.read_bytes() if path.is_file() else await self.run_kubectl(*command))
        if not any("namespace" in obj["metadata"] for obj in manifests):
            spec.setdefault("targetNamespace", self.case.namespace)  # Flux has no default Namespace
        for obj in manifests if "targetNamespace" in spec else ():
            obj["metadata"]["namespace"] = spec["targetNamespace"]
        return manifests

    def _chart_and_values(self, commit: int) -> tuple[Path, str]:
        return next(iter(self._archives[commit].values())), f"--values={self.folder / 'values.yaml'}"

    async def _helm(self, *arguments: str | Path) -> str:
        return await self._run(binary("helm"), f"--namespace={self.case.target}", *arguments)

    async def _run(self, *command: str | Path, exit_codes: Container[int] = (0,), returns_stderr: bool = False) -> str:
        # Without git in the PATH, kustomize cannot clone a remote base.
        environ = {"HOME": str(self.folder), "KUBECONFIG": str(self.env.cluster.admin), "PATH": ""}
        result = await run_program(*command, env=environ, cwd=REPO_ROOT)
        if result.returncode not in exit_codes:
            raise StepFailed(result.stderr.strip()[-600:])
        return result.stderr if returns_stderr else result.stdout


def hook_events(obj: Object) -> str:
    return str((obj["metadata"].get("annotations") or {}).get("helm.sh/hook", ""))


class Helm(Tool):
    IMPORT_OPTION = "--helm"

    async def install(self) -> None:
        self.commit = 0
        await self._release("install", f"--server-side={json.dumps(self.case.tool == HELM_SERVER)}")

    async def upgrade(self, commit: int) -> None:
        self.commit = commit
        await self._release("upgrade")

    async def upgrade_components(self, commit: int, components: list[Object]) -> None:
        self.commit = commit
        await self.run_cli("deploy", APP, self._chart_and_values(commit)[0], "--reuse-values", "--delete-data")

    async def take_back(self) -> None:
        await self._restore_helm_releases()
        await self._release("upgrade", "--take-ownership", "--server-side=false")

    async def _release(self, verb: str, *flags: str) -> None:
        waiting = "--wait", "--wait-for-jobs", f"--timeout={TIMEOUT}"
        await self._helm(verb, APP, *self._chart_and_values(self.commit), *waiting, *flags)


class FluxControllers(Tool):
    IMPORT_OPTION = "--flux"

    async def install(self) -> None:
        self.commit = 0
        await self._create(self.case.applied)

    async def upgrade(self, commit: int) -> None:
        self.commit = commit
        await self._publish()
        await self._until_applied(self.case.flux_objects)

    async def upgrade_components(self, commit: int, components: list[Object]) -> None:
        self.commit = commit
        await self._publish()
        await self._until_applied(components)

    async def replace_manifests(self, imported: list[Object]) -> None:
        if self.case.parent:
            name = self.case.parent["metadata"]["name"]
            self._in_git = [obj for obj in imported if obj["metadata"]["name"] != name]
            await self._publish()
            await self._until_applied([obj for obj in imported if obj["kind"] == "Component"])

    async def take_back(self) -> None:
        await self._restore_helm_releases()
        applied = deepcopy(self.case.applied)
        for release in (obj for obj in applied if obj["kind"] == "HelmRelease"):
            release["spec"].setdefault("upgrade", {})["serverSideApply"] = "disabled"
        await self._create(applied)

    async def _create(self, applied: tuple[Object, ...]) -> None:
        self._in_git = list(applied) if self.case.parent else []
        await self._publish()
        await self.env.admin.apply(*([self.case.parent] if self.case.parent else applied))
        await self._until_applied(self.case.flux_objects)

    async def _publish(self) -> None:
        """Publishes the present commit, with the manifests that the parent applies."""
        publish, tag = partial(self.env.flux.publish, namespace=self.case.namespace), f"v{self.commit + 1}"
        children = {f"{PARENT_FOLDER}/children.yaml": yaml.safe_dump_all(self._in_git)} if self._in_git else {}
        if files := self.case.commits[self.commit].files | children:
            await publish(REPOSITORY, pack(files), tag)
            self._revision = self.env.flux.revision(Repository(REPOSITORY, namespace=self.case.namespace), tag)
        for number, (name, archive) in enumerate(self._archives[self.commit].items()):
            kind = "OCIRepository" if "chartRef" in self.case.applied[number]["spec"] else "HelmChart"
            await publish(name, archive.read_bytes(), tag if number == 0 else "v1", kind)
            if number == 0:
                self._chart_revision = self.env.flux.revision(Repository(name, kind, self.case.namespace), tag)

    async def _until_applied(self, objects: list[Object]) -> None:
        """Waits for Kustomizations, HelmReleases or Components. APP must fail with a forbidden commit."""
        for obj in sorted(objects, key=lambda obj: obj["metadata"]["name"] != APP):
            is_app = obj["metadata"]["name"] == APP
            is_forbidden = is_app and self.case.commits[self.commit].is_forbidden
            await self.env.until(path_of(obj), partial(self._has_applied, is_forbidden=is_forbidden), strict=True)
            if is_forbidden:
                return

    def _has_applied(self, live: Object, is_forbidden: bool) -> bool:
        status, ready = live.get("status", {}), condition(live, "Ready")
        if is_forbidden and "forbidden" in ready.get("message", ""):
            return True
        if ready.get("status") != "True" or status.get("observedGeneration") != live["metadata"]["generation"]:
            return False
        if live["kind"] == "Kustomization" or "fluxGitRepository" in live["spec"].get("sourceRef", {}):
            return status["lastAppliedRevision"] == self._revision
        if live["metadata"]["name"] != APP:
            return True  # its chart never changes
        if live["kind"] == "Component":
            return status["lastAppliedRevision"] == self._chart_revision
        chart = yaml.safe_load(next(iter(self.case.commits[self.commit].charts.values()))["Chart.yaml"])
        versions = status["history"][0]["chartVersion"], str(chart["version"])
        is_busy = any(item["type"] == "Reconciling" for item in status["conditions"])
        return len({version.removeprefix("v").partition("+")[0] for version in versions}) == 1 and not is_busy
