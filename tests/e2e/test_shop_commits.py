"""Takes examples/shop through ordinary commits and their reverts on a real control plane, each with its plan."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable
from contextlib import AsyncExitStack
from pathlib import Path

import pytest

from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.shop_installation import install
from tests.support.component.git_team import actual_verb, owner_label
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.real_time

Files = dict[str, str]
Edit = Callable[[Files], Files]
DEV, PROD = "environments/dev.yaml", "environments/prod.yaml"
DATABASE, NETWORK, WEB, DISK = (f"chart/templates/{name}.yaml" for name in ("database", "network", "web", "disk"))
VOLUME = """
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: uploads}
spec: {projectReference: {name: {{ .Release.Namespace }}}, sizeGB: 20}
"""
SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {theme: dark}}"
STORAGE = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: storage, namespace: shop-prod}
spec: {sourceRef: {fluxGitRepository: {name: shop, namespace: default}}, path: storage}
"""
COMMITS_IN_A_CASE = 4
KINDS_WITH_DATA = ("DBaaS", "DBaaSDatabase", "BlockStorage", "ElasticIP")


def replace(path: str, old: str, new: str) -> Edit:
    return lambda files: files | {path: files[path].replace(old, new)}


def write(path: str, text: str) -> Edit:
    return lambda files: files | {path: text}


def remove(path: str) -> Edit:
    return lambda files: {name: text for name, text in files.items() if name != path}


def move(path: str, to: str) -> Edit:
    return lambda files: remove(path)(files) | {to: files[path]}


def split_off_the_volume(files: Files) -> Files:
    in_dev = '{{ if eq .Release.Namespace "shop-dev" }}' + VOLUME + "{{ end }}"
    volume = VOLUME.replace("{{ .Release.Namespace }}", "shop-prod")
    return files | {DISK: in_dev, "storage/disk.yaml": volume, "environments/storage.yaml": STORAGE}


COMMITS: dict[str, Edit] = {
    "add a volume": write(DISK, VOLUME),
    "edit the README": write("README.md", "A shop"),
    "promote an image": replace(PROD, "nginx:1.28", "nginx:1.29"),
    "scale prod": replace(PROD, "replicas: 2", "replicas: 3"),
    "keep more backups": replace(PROD, "backups: 14", "backups: 30"),
    "add a ConfigMap": write("chart/templates/settings.yaml", SETTINGS),
    "change the Service's port": replace(WEB, "port: 80", "port: 8080"),
    "change the firewall": replace(NETWORK, "198.51.100.0/24", "203.0.113.0/24"),
    "rename the rule": replace(
        NETWORK, "{name: mysql}", "{name: database, annotations: {arubacloud.com/moved-from: mysql}}"
    ),
    "rename a template file": move(WEB, "chart/templates/shop.yaml"),
    "rename an environment's file": move(PROD, "environments/production.yaml"),
    "rename the Deployment": replace(WEB, "metadata: {name: web}\nspec:\n", "metadata: {name: front}\nspec:\n"),
    "remove the application": remove(WEB),
    "rename the volume": replace(
        DISK, "{name: uploads}", "{name: media, annotations: {arubacloud.com/moved-from: uploads}}"
    ),
    "split off the volume": split_off_the_volume,
    "rename prod's Component": replace(PROD, "  name: shop\n", "  name: store\n"),
    "remove the volume": remove(DISK),
    "rename the volume without moved-from": replace(DISK, "uploads", "files"),
    "remove prod": remove(PROD),
    "remove the database from prod": lambda files: (
        files | {DATABASE: '{{ if eq .Release.Namespace "shop-dev" }}\n' + files[DATABASE] + "{{ end }}"}
    ),
}
"""Each is reverted, except the first."""


class Shop:
    def __init__(self, env: InstallEnvironment) -> None:
        self._env = env
        self._prod_data: set[str] = set()

    def save(self, folder: str, files: Files) -> None:
        for file in (self._env.folder / folder).rglob("*"):
            if file.is_file() and str(file.relative_to(self._env.folder / folder)) not in files:
                file.unlink()
        for name, text in files.items():
            self._env.write(f"{folder}/{name}", text)

    async def commit(self, title: str, files: Files) -> None:
        """Plans and merges a commit, and compares the objects and the cloud with the plan."""
        env = self._env
        self.save("branch", files)
        key = 'ARUBA_CLIENT_ID="$(cat client-id)" ARUBA_CLIENT_SECRET="$(cat client-secret)"'
        command = (
            f"{key} ARUBA_API_GATEWAY={env.cloud} ARUBA_KEYCLOAK_URL={env.cloud}/auth kubectl component plan branch"
        )
        text, data = await asyncio.gather(env.sh(command), env.sh(f"{command} -o json"))
        print(f"=== {title}\n{text}")
        plan = json.loads(data)
        objects, resources, revision = await self.objects(), await self.resources(), await self.revision()
        self.save("shop", files)
        await env.until(lambda: self.has_applied_another(revision), within=300)
        after = await self.objects()
        happened = {key: verb for key in objects | after if (verb := actual_verb(objects.get(key), after.get(key)))}
        changes = (change for component in plan["component"]["components"] for change in component["changes"])
        planned = {(item["kind"], item["namespace"], item["name"]): item["action"] for item in changes}
        assert {key: verb for key, verb in planned.items() if verb != "hold"} == happened, title
        remaining = await self.resources()
        in_cloud = plan.get("aruba", {}).get("changes", ())
        for action, ids in (("add", remaining.keys() - resources), ("destroy", resources.keys() - remaining)):
            kinds = sorted((resources | remaining)[resource] for resource in ids)
            assert sorted(item["kind"] for item in in_cloud if item["action"] == action) == kinds, title
        assert plan["hasChanges"] or not happened
        in_prod = (obj for key, obj in objects.items() if key[0] in KINDS_WITH_DATA and key[1] == "shop-prod")
        self._prod_data |= {obj["status"]["resourceID"] for obj in in_prod if obj["kind"] != "DBaaSDatabase"}
        assert self._prod_data <= remaining.keys(), title
        database = "DBaaSDatabase", "shop-prod", "shop"  # the cloud knows it only by its name
        assert after[database]["metadata"]["uid"] == objects[database]["metadata"]["uid"], title

    async def objects(self):
        items = await self._env.items("aruba,backupschedules,components,deployments,services,configmaps,secrets -A")
        owned = (item for item in items if owner_label(item))
        return {(item["kind"], item["metadata"]["namespace"], item["metadata"]["name"]): item for item in owned}

    async def resources(self) -> dict[str, str]:
        return {row["id"]: row["kind"] for row in await self._env.cloud_resources()}

    async def revision(self) -> str:
        return (await self._env.items("gitrepositories"))[0]["status"]["artifact"]["revision"]

    async def has_applied_another(self, old_revision: str) -> bool:
        revision = await self.revision()
        for live in await self._env.items("components -A"):
            status = live.get("status", {})
            found = status.get("lastAppliedRevision"), status.get("observedGeneration"), status.get("state")
            if found != (revision, live["metadata"]["generation"], "Ready"):
                return False
        return revision != old_revision


@pytest.mark.sample(0)
@pytest.mark.parametrize("first", range(0, len(COMMITS) - 1, COMMITS_IN_A_CASE))
async def test_each_plan_matches_its_commit_and_prod_loses_no_data(tmp_path: Path, first: int) -> None:
    example = REPO_ROOT / "examples/shop"
    files = {str(file.relative_to(example)): file.read_text() for file in example.rglob("*") if file.is_file()}
    async with install_environment(tmp_path) as env, AsyncExitStack() as stack:
        await install(env, stack)
        shop = Shop(env)
        (title, edit), *others = COMMITS.items()
        files = edit(files)
        await shop.commit(title, files)
        for title, edit in others[first : first + COMMITS_IN_A_CASE]:
            await shop.commit(title, edit(files))
            await shop.commit(f"revert: {title}", files)
