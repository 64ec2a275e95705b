"""Brings a repository into the cluster and takes it out again, and runs the preview for each."""

from __future__ import annotations

import json
import shutil
from itertools import count

from hooks.aruba.planning.shadow_cluster import LAST_APPLIED
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.history import Delivery, History
from tests.properties.preview_campaign.manifests import LABEL, SOURCE, Manifests
from tests.properties.preview_campaign.predictions import Prediction, read_plan, read_removal
from tests.properties.preview_campaign.repository import ROOT, Entry, Repository, key_of, without
from tests.support.artifacts import pack
from tests.support.component.deploying import deploy_git
from tests.support.offline import write_files

PLAN = "component plan -o json --detailed-exitcode"


class GitDelivery:
    """Flux fetches the repository, and the root Component applies it."""

    def __init__(self, env: Environment, history: History, manifests: Manifests) -> None:
        self._env = env
        self._manifests = manifests
        self._root = manifests.build(ROOT, Entry("Component", "", policy=history.root_policy))
        self._is_deployed = history.delivery is Delivery.DEPLOY
        self._versions = count(1)

    async def start(self) -> None:
        admin = self._env.admin
        if self._is_deployed:
            await deploy_git(admin, "https://example.org/app.git", "--branch=main", f"--path={ROOT}", "--timeout=0")
            await admin.annotate("Component", ROOT, self._root["metadata"]["annotations"])
        await self._env.flux.publish(SOURCE.name, pack(self._files({})), "v0")
        if not self._is_deployed:
            await admin.apply(self._root)

    async def plan(self, repository: Repository) -> Prediction:
        _save(self._env, self._files(repository))
        return read_plan(await self._env.commands.run(f"{PLAN} {self._env.checkout}"))

    async def commit(self, repository: Repository) -> None:
        await self._env.flux.release(SOURCE, f"v{next(self._versions)}", pack(self._files(repository)))
        await self._env.flux.fetch(SOURCE)

    async def preview_deletion(self) -> Prediction | None:
        """Returns None if the preview refuses the deletion."""
        if not self._is_deployed:
            return Prediction("delete")  # nothing is destroyed before the question
        output = await self._env.commands.run(f"component remove {ROOT} --dry-run")
        return None if output.code else read_removal(output.stdout)

    async def delete(self, prediction: Prediction) -> None:
        if not self._is_deployed:
            await self._env.admin.delete("Component", ROOT)
            return
        consent = "--delete-data" if prediction.losses else ""
        await self._env.commands.run(f"component remove {ROOT} --timeout=1s {consent}")

    def _files(self, repository: Repository) -> dict[str, str]:
        root = {} if self._is_deployed else {"cluster.yaml": json.dumps(self._root)}
        return root | self._manifests.files(repository)


class KubectlDelivery:
    """Does what `kubectl apply --prune` and `kubectl delete` do."""

    def __init__(self, env: Environment, manifests: Manifests) -> None:
        self._env = env
        self._manifests = manifests
        self._applied: Repository = {}

    async def start(self) -> None:
        pass

    async def plan(self, repository: Repository) -> Prediction:
        return await self._plan(repository, f"--prune -l {'='.join(LABEL)}")

    async def commit(self, repository: Repository) -> None:
        for name, entry in repository.items():
            manifest = self._manifests.build(name, entry)
            manifest["metadata"]["annotations"][LAST_APPLIED] = json.dumps(manifest)
            await self._env.admin.apply(manifest)
        await self._delete(without(self._applied, set(repository)))
        self._applied = repository

    async def preview_deletion(self) -> Prediction:
        return await self._plan(self._applied, "--delete")

    async def delete(self, _prediction: Prediction) -> None:
        await self._delete(self._applied)

    async def _plan(self, repository: Repository, options: str) -> Prediction:
        files = {f"{name}.yaml": json.dumps(self._manifests.build(name, entry)) for name, entry in repository.items()}
        _save(self._env, files)
        return read_plan(await self._env.commands.run(f"{PLAN} -f {self._env.checkout} {options}"))

    async def _delete(self, repository: Repository) -> None:
        for name, entry in repository.items():
            if key_of(entry.kind, name) in self._env.observer.live:
                await self._env.admin.delete(entry.kind, name)


def _save(env: Environment, files: dict[str, str]) -> None:
    shutil.rmtree(env.checkout, ignore_errors=True)
    write_files(env.checkout, files)
