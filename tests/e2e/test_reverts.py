"""Every edit of our own kinds can be reverted with server-side apply, unless the cloud cannot undo it.

Each request goes to a real API server and to the small one of local mode, and both must give the same result.
No operator runs.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.cel_rules import Mutability, mutability_of
from hooks.common.http import AsyncClient, Response
from hooks.manifests import ServedKind, custom_resource_definition
from tests.e2e.controlplane.cluster import ControlPlane, apply, merge_patch
from tests.e2e.metacontroller import COLLECTION_PATHS, until_found
from tests.fakes.kubernetes.widgets import widget_api
from tests.manifests.edits import Edit, edited_kinds, edits_of
from tests.support.pages import REPO_ROOT
from tests.support.releases import BEFORE_SPEC_DEFAULT, extract_release
from tests.support.types import Object
from tests.support.waiting import until

pytestmark = pytest.mark.real_time

GROUP = "reverts.example"
"""The API group of the copies of our CRDs, so that the objects affect no other test of the shared cluster."""
CRDS = COLLECTION_PATHS["CustomResourceDefinition"]
CLOUD_KINDS = {str(kind): kind for kind in discover()}
IMMUTABLE = {Mutability.BOUND, Mutability.RENAMES, Mutability.SEEDS, Mutability.RESIZES, Mutability.REBUILDS}
CREATED = {"resourceID": "abc"}
CREATED_PROJECT = CREATED | {"tenantAdded": True}  # what the operator writes once it has seen the tenant


class Result(NamedTuple):
    """The result of an apply. `refused` has the fields that the API server names."""

    refused: frozenset[str]
    spec: Object | None = None
    generation: int = 0

    @classmethod
    def of(cls, response: Response) -> Result:
        body = response.json()
        if response.is_success:
            return cls(frozenset(), body.get("spec"), body["metadata"]["generation"])
        assert response.status_code == 422, response.text
        return cls(frozenset(cause["field"] for cause in body["details"]["causes"]))


class TwinObject:
    """An object with the same history in the real API server and in the small one."""

    def __init__(self, servers: list[AsyncClient], names: Object, name: str) -> None:
        self._servers = servers
        self._head = {"apiVersion": f"{GROUP}/v1alpha1", "kind": names["kind"], "metadata": {"name": name}}
        self.path = f"/apis/{GROUP}/v1alpha1/namespaces/default/{names['plural']}/{name}"

    async def apply(self, spec: Object | None) -> Result:
        manifest = json.dumps(self._head if spec is None else self._head | {"spec": spec})
        options = {"params": {"fieldManager": "git"}, "headers": {"Content-Type": "application/apply-patch+yaml"}}
        real, small = [Result.of(await kube.patch(self.path, content=manifest, **options)) for kube in self._servers]
        assert small == real, f"for {manifest}, the small API server gives {small}, and the real one {real}"
        return real

    async def write_status(self, status: Object) -> None:
        for kube in self._servers:
            (await merge_patch(kube, f"{self.path}/status", {"status": status})).raise_for_status()

    async def delete(self) -> None:
        for kube in self._servers:
            (await kube.delete(self.path)).raise_for_status()


@asynccontextmanager
async def both_servers(cluster: ControlPlane) -> AsyncIterator[list[AsyncClient]]:
    """Yields the clients of the real API server and of the small one. Afterwards, it deletes the copied CRDs."""
    async with cluster.client() as real:

        async def list_copies() -> list[Object]:
            return list((await real.get(CRDS, params={"labelSelector": GROUP})).json()["items"])

        async def are_deleted() -> bool:
            return not await list_copies()

        try:
            yield [real, await widget_api()]
        finally:
            for copy in await list_copies():  # a deletion of the whole collection would leave the objects in etcd
                await real.delete(f"{CRDS}/{copy['metadata']['name']}")
            await until(are_deleted)


async def install_copy(servers: list[AsyncClient], definition: Object) -> None:
    names = definition["spec"]["names"] | {"shortNames": [], "categories": []}
    metadata = {"name": f"{names['plural']}.{GROUP}", "labels": {GROUP: ""}}
    copy = definition | {"metadata": metadata, "spec": definition["spec"] | {"group": GROUP, "names": names}}
    for kube in servers:
        await apply(kube, CRDS, copy)
        await until_found(kube, f"/apis/{GROUP}/v1alpha1/{names['plural']}")


def fields_that(kind: str, *mutabilities: Mutability) -> set[str]:
    cloud_kind = CLOUD_KINDS.get(kind)
    fields = cloud_kind.fields if cloud_kind else ()
    return {f"spec.{field.name}" for field in fields if mutability_of(cloud_kind, field) in mutabilities}


def without_empty_objects(value: Any) -> Any:
    """For an emptied object, the API server stores null, or nothing if the field takes any value."""
    if not isinstance(value, dict):
        return value
    fields = {name: without_empty_objects(item) for name, item in value.items()}
    return {name: item for name, item in fields.items() if item not in (None, {})}


def cannot_be_reverted(kind: str, edit: Edit, is_created: bool) -> set[str]:
    """Returns the fields for which the API server may accept an edit, and refuse its revert."""
    if is_created:
        return fields_that(kind, Mutability.GROWS)  # the cloud shrinks no volume, and downgrades no cluster
    if edit.before == {"sourceRef": {"httpRepository": {}}}:
        return {"spec.sourceRef"}  # without a URL, the Component never had a source
    return fields_that(kind, Mutability.NEVER)  # the project may be being created with that tenant


async def find_faults(twin: TwinObject, kind: str, edits: list[Edit], status: Object | None) -> list[str]:
    """Makes and reverts edits that begin with the same spec. With a status, the cloud resource exists."""

    async def create() -> Result:
        created = await twin.apply(edits[0].before)
        assert not created.refused, f"a {kind} with {edits[0].before} is invalid: see tests/manifests/edits.py"
        if status:
            await twin.write_status(status)
        return created

    faults, first = [], await create()
    immutable = fields_that(kind, *IMMUTABLE, Mutability.GROWS) if status else set()
    for edit in edits:
        case = f"{kind} with the status {status}: from {edit.before} to {edit.after}"
        edited = await twin.apply(edit.after)
        if edited.refused:
            faults += [f"{case}: {field} is refused" for field in edited.refused - immutable]
            continue
        reverted = await twin.apply(edit.before)
        if reverted.refused:
            refused = reverted.refused - cannot_be_reverted(kind, edit, is_created=bool(status))
            faults += [f"{case}: the revert of {field} is refused" for field in refused]
            await twin.delete()
            await create()
        elif without_empty_objects(reverted.spec) != without_empty_objects(first.spec):
            faults.append(f"{case}: the revert leaves {reverted.spec}")
    await twin.delete()
    return faults


def group_by_start(edits: list[Edit]) -> Iterator[list[Edit]]:
    for start in {repr(edit.before) for edit in edits}:
        yield [edit for edit in edits if repr(edit.before) == start]


async def find_faults_of_kind(servers: list[AsyncClient], kind: ServedKind) -> list[str]:
    name = kind.names["kind"]
    await install_copy(servers, custom_resource_definition(GROUP, "v1alpha1", kind))
    twin, faults = TwinObject(servers, kind.names, "shop"), []
    for edits in group_by_start(edits_of(kind)):
        faults += await find_faults(twin, name, edits, None)
        can_be_created = edits[0].before is not None or "required" not in kind.spec
        if name in CLOUD_KINDS and can_be_created:
            faults += await find_faults(twin, name, edits, CREATED_PROJECT if name == "Project" else CREATED)
    return faults


async def test_each_optional_field_can_be_added_and_removed_again(cluster: ControlPlane) -> None:
    async with both_servers(cluster) as servers, asyncio.TaskGroup() as group:
        tasks = [group.create_task(find_faults_of_kind(servers, kind)) for kind in edited_kinds().values()]
    faults = sorted(fault for task in tasks for fault in task.result())
    assert not faults, "\n".join(faults)


@pytest.mark.parametrize("file", ["crds/projects.yaml", "component-operator/crds/blueprints.yaml"])
async def test_an_object_without_a_spec_keeps_its_generation_when_the_spec_gets_its_default(
    cluster: ControlPlane, tmp_path: Path, file: str
) -> None:
    released = yaml.safe_load((extract_release(BEFORE_SPEC_DEFAULT, tmp_path, file) / file).read_text())
    async with both_servers(cluster) as servers:
        twin = TwinObject(servers, released["spec"]["names"], "shop")

        async def has_default() -> bool:
            return "spec" in (await servers[0].get(twin.path)).json()

        await install_copy(servers, released)
        assert await twin.apply(None) == Result(frozenset(), spec=None, generation=1)
        await install_copy(servers, yaml.safe_load((REPO_ROOT / file).read_text()))
        await until(has_default)
        await twin.write_status({"observedGeneration": 1})
        assert await twin.apply(None) == Result(frozenset(), spec={}, generation=1)
