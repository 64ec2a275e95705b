"""A problem of cloud objects that a deployment tool applies. Only the tool's handling of annotations is simulated."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping
from contextlib import asynccontextmanager
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.model.annotations import OPERATOR_ANNOTATIONS, REPLACED, RESOURCE_ID
from hooks.common.advice import Advice, Message, Remedy, Tool
from hooks.common.advice.details import read_message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.tool_keys import DELETION_CONFIRMED
from tests.advice.harness import Case, advised_change
from tests.advice.shell import run_line
from tests.support import kinds
from tests.support.checks import condition as status_condition
from tests.support.system import SERVER_KINDS, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object

TOOL_METADATA = {
    Tool.HAND: {},
    Tool.HELM: {"annotations": {"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "default"}},
    Tool.COMPONENT: {"annotations": {"component-operator.cs.sap.com/owner-id": "cluster/default/shop"}},
    Tool.FLUX: {
        "labels": {"kustomize.toolkit.fluxcd.io/name": "shop", "kustomize.toolkit.fluxcd.io/namespace": "flux"}
    },
    Tool.ARGO_CD: {"annotations": {"argocd.argoproj.io/tracking-id": "shop:arubacloud.com/VPC:default/shop"}},
    Tool.OTHER: {"labels": {"applyset.kubernetes.io/part-of": "applyset-shop-v1"}},
}
"""The metadata that each tool adds to its objects."""
UNDOES_KUBECTL = (Tool.COMPONENT, Tool.FLUX)  # these tools remove annotations that kubectl has set
REPLACEABLE = ("CloudServer", "SecurityRule")
"""Kinds that advice may replace without a warning, because they have no data."""


class CloudCase(NamedTuple):
    """A row of the table. The callables get the `CloudProblem`, except `produce`, which gets the system."""

    remedy: Remedy
    title: str
    produce: Callable[[System], Awaitable[Any]]
    """Returns the object that shows the advice: its kind, or its kind, name and perhaps Namespace."""
    solved: Callable[[CloudProblem], Awaitable[Any]]
    other_steps: Callable[[CloudProblem], Awaitable[Any]] | None = None
    loses: tuple[str, ...] = ()
    """The kinds whose resources the advice is meant to destroy."""
    kinds: tuple[str, ...] = SERVER_KINDS
    environ: Mapping[str, str] = MappingProxyType({})
    read: Callable[[CloudProblem], Awaitable[Message]] | None = None
    """Returns what a command prints. The default is the status."""
    all_advice_destroys_data: bool = False
    run: Callable[[CloudProblem, str], Awaitable[None]] | None = None
    """Runs a command line that needs more than the Kubernetes API."""


class CloudProblem:
    """Implements `harness.Problem` for a row of the table and a deployment tool."""

    def __init__(self, system: System, tool: Tool, case: CloudCase) -> None:
        self.system, self.tool, self._case = system, tool, case
        self.key = Key("", "", "", "")  # the object that shows the advice; `produce` sets it
        self.manifests: dict[Key, Object] = {}
        """What the tool has in its source."""
        self._resources: dict[str, str] = {}  # the kind of each resource before the advice, by ID

    async def produce(self) -> None:
        """Produces the problem. All annotations that a person has set until then count as part of the manifests."""
        apply = self.system.apply

        async def apply_with_tool_metadata(*items: Object) -> None:
            await apply(*(_merge_metadata(item, TOOL_METADATA[self.tool]) for item in items))

        self.system.apply = apply_with_tool_metadata
        await self.system.ensure_namespace("default")
        await self._patch(Key("", "Namespace", "", "default"), TOOL_METADATA[self.tool])
        subject = await self._case.produce(self.system)
        kind, name, namespace, *_ = (
            (subject, kinds.name(subject), "default") if isinstance(subject, str) else (*subject, "default")
        )
        self.key = Key("", kind, namespace, name)
        await self.until(self._is_shown)
        self._resources = {row["id"]: row["kind"] for row in await self.system.resources()}
        namespace = (await self.system.kube.get("/api/v1/namespaces/default")).json()
        if self.tool is Tool.HAND:  # nothing applies the manifests again
            return
        for item in (namespace, *await self.system.objects(), *filter(None, [await self.live()])):
            if "deletionTimestamp" not in (meta := item["metadata"]):
                self.manifests[Key("", item["kind"], meta.get("namespace", ""), meta["name"])] = _manifest_of(item)

    async def _is_shown(self) -> bool:
        return any(advice.name == self._case.remedy.name for advice in (await self.message()).advice)

    async def live(self, key: Key | None = None) -> Object | None:
        response = await self.system.kube.get(self._path(key or self.key))
        return response.json() if response.status_code == 200 else None

    async def message(self) -> Message:
        if (live := await self.live()) is None:
            return Message()
        status = live.get("status", {})
        return await self._case.read(self) if self._case.read else read_message(status, status.get("message", ""))

    async def data(self) -> set[str]:
        return {row["id"] for row in await self.system.resources() if row["kind"] not in REPLACEABLE}

    async def edit_manifest(self, key: Key, annotation: str, value: str | None) -> None:
        annotations = self.manifests[key]["metadata"]["annotations"]
        annotations.pop(annotation, None)
        if value is not None:
            annotations[annotation] = value
            await self._patch(key, {"annotations": {annotation: value}})  # the tool applies the commit

    async def take_manual_steps(self, advice: Advice) -> None:
        if "put the following change into" in advice.action and not advice.command:  # the tool applies it
            await self.system.patch(self.key.kind, self.key.name, advised_change(advice))
        if self._case.other_steps:
            await self._case.other_steps(self)

    async def run(self, line: str) -> None:
        await (self._case.run(self, line) if self._case.run else run_line(line, self.system.kube))

    async def apply_again(self) -> None:
        """Creates missing objects, and fails if the tool would change an annotation back.

        The operator ignores a `resource-id` that names a replaced resource.
        """
        for key, manifest in self.manifests.items():
            if (live := await self.live(key)) is None:
                await self.system.apply(manifest)
            elif "deletionTimestamp" not in live["metadata"]:
                wanted, present = manifest["metadata"]["annotations"], live["metadata"].get("annotations", {})
                restored = {name for name, _ in wanted.items() - present.items()} - (
                    {RESOURCE_ID} if REPLACED in present else set()
                )
                assert not restored, f"{self.tool} restores annotations of {key}"
                removed = set(_set_by_kubectl(live)) - set(wanted) if self.tool in UNDOES_KUBECTL else set()
                assert not removed, f"{self.tool} removes annotations of {key}"

    async def is_solved(self) -> bool:
        lost = self._resources.keys() - {row["id"] for row in await self.system.resources()}
        assert {self._resources[item] for item in lost} <= {*self._case.loses, *REPLACEABLE}
        return bool(await self._case.solved(self)) and not await self._is_shown()

    async def until(self, condition: Callable[[], Awaitable[Any]]) -> None:
        async def answer_and_check() -> Any:
            await self._answer_other_question()
            return await condition()

        await self.system.until(answer_and_check, within=900, every=2)  # seconds of virtual time

    async def _answer_other_question(self) -> None:
        """Data that a tool has applied asks before it is deleted. A case that is meant to lose it answers."""
        if self._case.loses and self.tool not in (Tool.HAND, Tool.COMPONENT) and not await self._is_shown():
            for live in await self.system.objects():
                if status_condition(live, "Ready").get("reason") == "ConfirmationRequired":
                    key = Key("", live["kind"], live["metadata"]["namespace"], live["metadata"]["name"])
                    await self._patch(key, {"annotations": {DELETION_CONFIRMED: live["metadata"]["uid"]}})

    def _path(self, key: Key) -> str:
        if key.kind == "Namespace":
            return f"/api/v1/namespaces/{key.name}"
        return f"{self.system.path({'kind': key.kind, 'metadata': {'namespace': key.namespace}})}/{key.name}"

    async def _patch(self, key: Key, metadata: Object) -> None:
        patch = {"metadata": metadata}
        (await self.system.kube.patch(self._path(key), json=patch, headers=MERGE_PATCH_HEADERS)).raise_for_status()


def _merge_metadata(item: Object, tool_metadata: Object) -> Object:
    meta = item["metadata"]
    return item | {"metadata": meta | {part: meta.get(part, {}) | values for part, values in tool_metadata.items()}}


def _manifest_of(item: Object) -> Object:
    meta = item["metadata"]
    annotations = {key: value for key, value in meta.get("annotations", {}).items() if key not in OPERATOR_ANNOTATIONS}
    names = {part: meta[part] for part in ("name", "namespace") if part in meta}
    return {part: item.get(part) for part in ("apiVersion", "kind", "spec")} | {
        "metadata": names | {"annotations": annotations}
    }


def _set_by_kubectl(live: Object) -> Iterable[str]:
    for entry in live["metadata"].get("managedFields", ()):
        if entry["manager"].startswith("kubectl"):
            fields = entry["fieldsV1"].get("f:metadata", {}).get("f:annotations", {})
            yield from (name.removeprefix("f:") for name in fields if name != ".")


def as_cases(rows: Iterable[CloudCase]) -> list[Case]:
    """The first row of a remedy runs for each tool for which the advice differs. Later rows run for one tool."""
    cases: list[Case] = []
    for row in rows:
        tools = row.remedy.shown_for if row.remedy.depends_on_applier else (Tool.HAND,)
        if any(case.remedy is row.remedy for case in cases):
            tools = (Tool.FLUX,) if Tool.FLUX in tools else tools[-1:]
        cases.append(
            Case(row.remedy, row.title, lambda tool, row=row: _start(row, tool), tools, row.all_advice_destroys_data)
        )
    return cases


@asynccontextmanager
async def _start(row: CloudCase, tool: Tool) -> AsyncIterator[CloudProblem]:
    async with running_system(kinds=row.kinds, environ=row.environ) as system:
        problem = CloudProblem(system, tool, row)
        await problem.produce()
        yield problem
