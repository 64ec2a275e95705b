"""A CRD loses the version in which objects were applied. Each scenario gets a name for all its objects."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import pytest
import yaml

from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import MOVED, OWNER_ID, ROLLBACK
from tests.support.component.app import AppUser
from tests.support.component.commands import Commands
from tests.support.component.registry import Scenarios
from tests.support.component.runs import with_helm_annotations
from tests.support.component.user import blueprint, component, config_map, crd_manifest
from tests.support.rendering import chart
from tests.support.types import MERGE_PATCH_HEADERS, Object

SCENARIOS = Scenarios()
OLD, NEW = "v1beta1", "v1"
CHART = chart(all="{{ .Values.manifests }}")
INVALID_IN_NEW_VERSION = "which the cluster no longer serves, and is not valid in"


class Gadgets:
    """Manages one Component and a custom kind named after it. Only the kind's old version has the field `legacy`."""

    def __init__(self, user: AppUser, name: str) -> None:
        self.user, self.name, self.group = user, name, f"{name}.example"
        self.kind = name.title().replace("-", "")

    def crd(self, *versions: str) -> str:
        def describe(version: str) -> Object:
            names = ("size", "extra", "theirs", *["legacy"] * (version == OLD))
            fields = {name: {"type": "integer"} for name in names} | {"mode": {"type": "string", "default": "auto"}}
            schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}}
            return {"name": version, "served": True, "storage": version == NEW, "schema": {"openAPIV3Schema": schema}}

        crd = yaml.safe_load(crd_manifest(self.group, self.kind))
        return yaml.safe_dump(crd | {"spec": crd["spec"] | {"versions": list(map(describe, versions))}})

    def manifest(self, version: str, name: str, spec: Object | None = None) -> str:
        head = {"apiVersion": f"{self.group}/{version}", "kind": self.kind}
        return yaml.safe_dump(head | {"metadata": {"name": name}, "spec": spec or {"size": 1}})

    async def install(self) -> None:
        await self.user.install_crd(self.crd(NEW, OLD))
        await self.user.until_served(self.kind)

    async def remove_old_version(self) -> None:
        await self.user.apply(self.crd(NEW))
        await self.until_removed()

    async def until_removed(self) -> None:
        async def removed() -> bool:
            listed = await self.user.client.get(f"/apis/{self.group}/{OLD}/{self.kind.lower()}s")
            return listed.status_code == 404 and OLD not in (await self.user.client.get(f"/apis/{self.group}")).text

        await self.user.until(removed)

    async def set_manifests(self, *manifests: str, **spec: object) -> None:
        source = blueprint(self.name) | {"spec": {"files": CHART}}
        await self.user.apply(source, component(self.name, values=self.values(*manifests), **spec))

    def values(self, *manifests: str) -> Object:
        return {"manifests": "---\n".join((config_map(self.name), *manifests))}

    async def deploy(self, revision: int, *manifests: str, **spec: object) -> None:
        """Sets the manifests, and waits until the Component is Ready with this revision."""

        async def ready() -> bool:
            status = (await self.user.live("Component", self.name)).get("status", {})
            return (status.get("state"), status.get("revision")) == ("Ready", revision)

        await self.set_manifests(*manifests, **spec)
        await self.user.until(ready, within=120)

    async def spec(self, name: str) -> Object | None:
        live = await self.user.get(self.kind, name)
        return live and live["spec"]

    async def delete_component(self) -> None:
        await self.user.delete("Component", self.name)
        await self.user.until_gone("Component", self.name, within=120)


@SCENARIOS.add
async def pruned(user: AppUser, name: str) -> None:
    """Objects that were applied in the removed version can be pruned and released."""
    gadgets = Gadgets(user, name)
    await gadgets.install()
    await gadgets.deploy(1, gadgets.manifest(OLD, "dropped"), gadgets.manifest(OLD, "kept"))
    await gadgets.remove_old_version()
    moved = {"kind": gadgets.kind, "metadata": {"name": "kept", "annotations": {MOVED: "true"}}}
    patches = [{"patch": yaml.safe_dump({"apiVersion": f"{gadgets.group}/{NEW}", **moved})}]
    await gadgets.deploy(2, gadgets.manifest(NEW, "kept"), postBuild={"patches": patches})
    assert await gadgets.spec("dropped") is None
    assert OWNER_ID not in (await user.live(gadgets.kind, "kept"))["metadata"].get("labels", {})
    assert "managedFields" not in (await user.live(gadgets.kind, "kept"))["metadata"]  # the API server drops them


@SCENARIOS.add
async def deleted_with_hooks(user: AppUser, name: str) -> None:
    gadgets = Gadgets(user, name)
    await gadgets.install()
    policy = "before-hook-creation,hook-succeeded"
    await gadgets.deploy(
        1,
        gadgets.manifest(OLD, "plain"),
        with_helm_annotations(gadgets.manifest(OLD, "again"), hook="pre-install,pre-delete", hook_delete_policy=policy),
        with_helm_annotations(gadgets.manifest(OLD, "last", {"size": 7}), hook="post-delete"),
    )
    await gadgets.remove_old_version()
    await gadgets.delete_component()
    assert [await gadgets.spec(name) for name in ("plain", "again")] == [None, None]
    assert await gadgets.spec("last") == {"size": 7, "mode": "auto"}


@SCENARIOS.add
async def adopted(user: AppUser, name: str) -> None:
    """An object that somebody applied in the removed version can be adopted."""
    gadgets = Gadgets(user, name)
    await gadgets.install()
    await user.apply(gadgets.manifest(OLD, "a"))
    await gadgets.remove_old_version()
    await gadgets.deploy(1, gadgets.manifest(NEW, "a", {"extra": 2}))
    assert await gadgets.spec("a") == {"extra": 2, "mode": "auto"}


@SCENARIOS.add
async def hook_invalid_in_new_version(user: AppUser, name: str) -> None:
    gadgets = Gadgets(user, name)
    await gadgets.install()
    await gadgets.deploy(1, with_helm_annotations(gadgets.manifest(OLD, "hook", {"legacy": 1}), hook="pre-delete"))
    await gadgets.remove_old_version()
    await user.delete("Component", name)
    message = await user.until_state("Deleting/DeletionBlocked", name, INVALID_IN_NEW_VERSION, within=120)
    assert "spec.legacy" in message
    assert "skipHooks" in message
    assert await gadgets.spec("hook") is None
    await user.patch("Component", name, {"spec": {"skipHooks": True}})
    await user.until_gone("Component", name)


@SCENARIOS.add
async def rolled_back(user: AppUser, name: str) -> None:
    """The chart has the CRD, and its third revision removes the old version."""
    gadgets, run, history = Gadgets(user, name), Commands(user), {"rollback": {"history": 3}}
    both, hook = gadgets.crd(NEW, OLD), with_helm_annotations(gadgets.manifest(OLD, "hook"), hook="post-rollback")
    await gadgets.deploy(1, both, gadgets.manifest(OLD, "a", {"legacy": 1}), **history)
    await gadgets.deploy(2, both, gadgets.manifest(OLD, "a", {"size": 2}), gadgets.manifest(OLD, "b"), hook, **history)
    await gadgets.deploy(3, gadgets.crd(NEW), gadgets.manifest(NEW, "a", {"size": 3, "extra": 3}), **history)
    await gadgets.until_removed()
    assert await gadgets.spec("b") is None

    with pytest.raises(CommandError, match=f"would fail: .*{INVALID_IN_NEW_VERSION}.*spec.legacy"):
        await run(f"component rollback {name} --to-revision 1 --dry-run")
    await user.patch("Component", name, {"metadata": {"annotations": {ROLLBACK: "1"}}})
    assert "roll back to a later revision" in await user.until_state("Error", name, INVALID_IN_NEW_VERSION, within=120)
    assert await gadgets.spec("a") == {"size": 3, "extra": 3, "mode": "auto"}

    output = await run(f"component rollback {name} --to-revision 2 --no-wait")
    assert " ".join(output.split()).count(f"the same fields are sent as {gadgets.group}/{NEW})") == 3  # with the hook
    await user.until_state("Pending/RolledBack", name, "revision 2", within=120)
    assert [(await gadgets.spec(name) or {}).get("size") for name in ("a", "b", "hook")] == [2, 1, 1]
    assert await gadgets.spec("a") == {"size": 2, "mode": "auto"}


async def check_takeover(gadgets: Gadgets, install: Callable[[Object], Awaitable[object]]) -> None:
    """`install` installs `CHART` with the given values as Helm or Flux. The Component then uses the new version."""
    user, name, spec = gadgets.user, gadgets.name, {"size": 1, "extra": 1}
    await gadgets.install()
    await install(gadgets.values(gadgets.manifest(OLD, "a", spec)))
    path = f"/apis/{gadgets.group}/{OLD}/namespaces/default/{gadgets.kind.lower()}s/a?fieldManager=another-tool"
    assert (await user.client.patch(path, json={"spec": {"theirs": 1}}, headers=MERGE_PATCH_HEADERS)).is_success
    await gadgets.remove_old_version()
    before = await user.live(gadgets.kind, "a")

    await gadgets.set_manifests(gadgets.manifest(NEW, "a", {"size": 2}))
    message = await user.until_state("Error/TakeoverBlocked", name, within=120)
    assert f"would change {gadgets.kind} default/a in spec.extra, spec.size." in message
    assert await user.live(gadgets.kind, "a") == before

    await gadgets.deploy(2, gadgets.manifest(NEW, "a", spec))
    after = await user.live(gadgets.kind, "a")
    assert (after["metadata"]["uid"], after["spec"]) == (before["metadata"]["uid"], before["spec"])
    assert "meta.helm.sh/release-name" not in after["metadata"]["annotations"]
    await gadgets.deploy(3, gadgets.manifest(NEW, "a", {"size": 2}))
    assert await gadgets.spec("a") == {"size": 2, "theirs": 1, "mode": "auto"}
