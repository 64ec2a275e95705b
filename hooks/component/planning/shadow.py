"""Simulates a cluster for a plan: writes are dry runs, and later reads see their results."""

import builtins
import json
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple, Unpack
from uuid import UUID

from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale, if_readable
from hooks.component.engine.act.dry_run import has_removed_version, try_removing_reclaimed
from hooks.component.engine.act.stored_versions import is_kind_empty, is_refused_for_stored_version
from hooks.component.engine.decide.fields.exclusive_fields import find_displaced
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.kinds import COMPONENT_KIND, CRD
from hooks.component.model.names import OWNER_ID
from hooks.component.model.redaction import Redactor
from hooks.component.planning.offline_cluster import VERBS
from hooks.kube.discovery import ROOTS
from hooks.kube.interface import ABSENT_VERSION, HELD_BY_PREDECESSOR, ClusterClient, ListQuery, Patch, WriteResult

Send = Callable[[ApiResource, Raw], Awaitable[WriteResult]]
PLANNED = "planned"
"""The `resourceVersion` of an object that the plan has written."""
_NOT_FOUND_ERROR = re.compile(r'"([^"]+)" not found|with name (\S+) was found')


class ShadowWrite(NamedTuple):
    """One simulated write. `before` is None for a new object, and `after` is None for a deleted object."""

    key: Key
    before: Raw | None
    after: Raw | None
    orphans: bool = False
    """The object is deleted without its dependents."""


class _ObjectIndex(dict[Key, Raw | None]):
    """Objects that can be found by group and kind. None stands for a deleted one."""

    def __init__(self) -> None:
        super().__init__()
        self.of_kind: dict[tuple[str, str], dict[Key, Raw | None]] = defaultdict(dict)

    def __setitem__(self, key: Key, obj: Raw | None) -> None:
        super().__setitem__(key, obj)
        self.of_kind[key.group, key.kind][key] = obj


@dataclass
class ShadowState:
    """What the plan has done to one cluster so far."""

    objects: _ObjectIndex = field(default_factory=_ObjectIndex)
    deleted: set[Key] = field(default_factory=set)
    writes: list[ShadowWrite] = field(default_factory=list)
    managers: dict[Key, Sequence[Raw]] = field(default_factory=dict)
    """The `managedFields` with which an apply of an object would start."""
    unchecked: dict[Key, str] = field(default_factory=dict)
    """Why the API server could not validate an object."""
    runs_components: bool = False
    """The plan runs this cluster's Components, so a deleted one remains until its own objects have been deleted."""

    def defined_kinds(self) -> Iterator[ApiResource]:
        """Yields the kinds of the CRDs that were written."""
        for obj in self.objects.of_kind[CRD].values():
            if obj:
                spec, names = obj["spec"], obj["spec"]["names"]
                for version in (entry["name"] for entry in spec["versions"] if entry.get("served")):
                    namespaced = spec["scope"] == "Namespaced"
                    yield ApiResource(spec["group"], version, names["kind"], names["plural"], namespaced, VERBS)


class ShadowCluster:
    """A `ClusterClient` that overlays `real`, which must turn writes into dry runs. Deletions take effect at once."""

    is_preview = True

    def __init__(self, real: ClusterClient, state: ShadowState, redactor: Redactor) -> None:
        self.state = state
        self.real = real
        self.redactor = redactor
        self.transport, self.impersonating = real.transport, real.impersonating
        # These reads and dry runs do not see the planned writes.
        self.version, self.crd_annotations = real.version, real.crd_annotations
        self.get_cached, self.search = real.get_cached, real.search
        self.try_apply, self.try_replace, self.try_set = real.try_apply, real.try_replace, real.try_set
        self.try_patch, self.try_delete = real.try_patch, real.try_delete

    def as_itself(self) -> ClusterClient:
        real = self.real.as_itself()
        return self if real.transport is self.transport else ShadowCluster(real, self.state, self.redactor)

    async def resources(self, fresh: bool = False) -> ApiResources:
        served = await self.real.resources(fresh)
        new = [kind for kind in self.state.defined_kinds() if not served.find(kind.group, kind.kind, kind.version)]
        return ApiResources([*served.all_versions(), *new], served.unavailable)

    async def get(self, resource: ApiResource, namespace: str, name: str) -> Raw | None:
        key = Key(resource.group, resource.kind, namespace, name)
        return self.state.objects[key] if key in self.state.objects else await self._get_real(resource, key)

    async def list(self, resource: ApiResource, **query: Unpack[ListQuery]) -> builtins.list[Raw]:
        planned = self.state.objects.of_kind[resource.group, resource.kind]
        summary, limit = query.pop("summary", None), query.get("limit")
        query["limit"] = limit and limit + len(planned)
        served = await self._served_version(resource)
        found = await self.real.list(served, **query) if served else []
        self.redactor.learn(found)
        present = ((key, obj) for key, obj in planned.items() if obj)
        namespace, selector = query.get("namespace", ""), query.get("selector", "")
        name = (query.get("fields") or {}).get("metadata.name", "")
        in_scope = (obj for key, obj in present if namespace in ("", key.namespace) and name in ("", key.name))
        try:
            written = [obj for obj in in_scope if selector_matches(selector, obj)]
        except ValueError as error:  # the API server has not seen the selector if only the plan has this kind
            raise RequestFailed(KubeFailure(str(error), permanent=True)) from None
        found = sorted([*(obj for obj in found if Key.of(obj) not in planned), *written], key=Key.of)
        return [summary(obj) for obj in found] if summary else found

    async def list_with_status(self, resource: ApiResource, selector: str) -> builtins.list[Raw]:
        return await self.list(resource, selector=selector)

    async def apply(self, resource: ApiResource, obj: Raw) -> WriteResult:
        return await self._simulate_write(self._apply, resource, obj)

    async def create(self, resource: ApiResource, obj: Raw) -> WriteResult:
        body = _with_metadata(obj, resourceVersion=ABSENT_VERSION)
        return await self._simulate_write(self.real.create, resource, body)

    async def try_create(self, resource: ApiResource, obj: Raw) -> WriteResult:
        try:
            return await self.real.try_create(resource, obj)
        except RequestFailed as error:
            if not await self._explain_refusal(resource, error.failure):
                raise
            return obj

    async def replace(self, resource: ApiResource, obj: Raw) -> WriteResult:
        return await self._simulate_write(self.real.replace, resource, obj)

    async def patch(self, resource: ApiResource, obj: Raw, change: Patch) -> WriteResult:
        """Simulates the engine's patches: of `managedFields` before an apply, of metadata, and before a resize."""
        key = Key.of(obj)
        if not isinstance(change, dict):
            self.state.managers[key] = next(op["value"] for op in change if op["path"] == "/metadata/managedFields")
            return obj
        planned = self.state.objects.get(key)
        metadata = {name: value for name, value in change.get("metadata", {}).items() if name != "resourceVersion"}
        if planned and metadata.keys() & {"finalizers", "managedFields"} and "labels" not in metadata:
            result: WriteResult = _with_metadata(planned, **metadata)  # the server may not have it
        elif planned and change.keys() == {"metadata"} and metadata.keys() <= {"labels", "annotations"}:
            result = merge_applied(planned, {"metadata": metadata})
        else:
            result = await self._send_patch(resource, obj, change)
        if not isinstance(result, dict):
            return result
        if "spec" in change:  # no controller will report on this generation
            result = result | {"status": {}}
        else:  # as in `_simulate_write`
            result = _with_metadata(result, generation=obj["metadata"].get("generation"))
        if dig(metadata, "labels", OWNER_ID):
            self._record_write(ShadowWrite(key, await self._before_adoption(resource, obj), result))
        else:
            is_released = result["metadata"].get("deletionTimestamp") and "finalizers" in metadata
            self.state.objects[key] = None if is_released else result
        return result

    async def patch_status(self, resource: ApiResource, obj: Raw, status: Raw) -> WriteResult:
        return obj | {"status": (obj.get("status") or {}) | status}

    async def _before_adoption(self, resource: ApiResource, obj: Raw) -> Raw:
        """Returns the whole object, because the engine may have read only its metadata."""
        key = Key.of(obj)
        return await if_readable(self.get(resource, key.namespace, key.name)) or obj

    async def delete(self, resource: ApiResource, obj: Raw, orphan: bool = False) -> WriteResult | None:
        key = Key.of(obj)
        before = await self.get(resource, key.namespace, key.name)
        if before is None:
            return None
        if key not in self.state.objects:
            result = await self._send_delete(resource, obj)
            if isinstance(result, Stale):
                return result
        self.state.deleted.add(key)
        self._record_write(ShadowWrite(key, before, None, orphan))
        if self.state.runs_components and key[:2] == COMPONENT_KIND:
            self.state.objects[key] = _with_metadata(before, deletionTimestamp=before["metadata"]["creationTimestamp"])
        return self.state.objects[key]

    async def _send_patch(self, resource: ApiResource, obj: Raw, change: Raw) -> WriteResult:
        return await self.real.patch(resource, obj, change)

    async def _send_delete(self, resource: ApiResource, obj: Raw) -> WriteResult | None:
        served = await self._served_version(resource)
        return await self.real.delete(served or resource, obj)

    async def _served_version(self, resource: ApiResource) -> ApiResource | None:
        """Returns the kind in a version that the API server already has, if possible in this one."""
        served = await if_readable(self.real.resources())
        if served is None:
            return resource
        group, version, kind = resource[:3]
        return resource if served.find(group, kind, version) else served.find(group, kind)

    async def _get_real(self, resource: ApiResource, key: Key) -> Raw | None:
        served = await self._served_version(resource)
        found = await self.real.get(served, key.namespace, key.name) if served else None
        self.redactor.learn(found)
        return found

    async def _simulate_write(self, send: Send, resource: ApiResource, obj: Raw) -> WriteResult:
        key, is_create = Key.of(obj), obj["metadata"].get("resourceVersion") == ABSENT_VERSION
        try:
            stored = await self._get_real(resource, key)
        except RequestFailed:
            if not is_create:
                raise
            stored = None
        before, body = self.state.objects.get(key, stored), _with_metadata(obj, resourceVersion=None)
        if is_create and before:
            return Stale(f"{key} exists")
        try:
            result = await self._send_dry_run(send, resource, body, stored, is_create)
        except RequestFailed as error:
            if is_refused_for_stored_version(error.failure) and await is_kind_empty(body, self.real):
                explanation = "the operator first removes an unused version from its status"
            elif not (explanation := await self._explain_refusal(resource, error.failure)):
                raise
            self.state.unchecked[key], result = explanation, body
        if isinstance(result, Stale):
            if not (explanation := await self._explain_refusal(resource, result)):
                return result
            self.state.unchecked[key], result = explanation, body
        uid = result["metadata"].get("uid") or str(UUID(int=0))
        result = _with_metadata(result, resourceVersion=PLANNED, uid=uid)
        if stored and "spec" in stored and stored["spec"] == result.get("spec"):
            # A Deployment gets a new generation for its annotations too, which its controller acknowledges at once.
            result = _with_metadata(result, generation=stored["metadata"].get("generation"))
        self._record_write(ShadowWrite(key, before, result))
        return result

    async def _send_dry_run(
        self, send: Send, resource: ApiResource, body: Raw, stored: Raw | None, is_create: bool
    ) -> WriteResult:
        """Sends the request that fits what the real cluster has, which is `stored`."""
        if stored is None:
            return await (send if is_create else self.real.create)(resource, body)
        if Key.of(body) in self.state.deleted:
            return await self._create_again(resource, body, stored)
        return await send(resource, _with_metadata(body, resourceVersion=stored["metadata"]["resourceVersion"]))

    async def _apply(self, resource: ApiResource, obj: Raw) -> WriteResult:
        remaining = self.state.managers.get(Key.of(obj))
        try:
            result = await self.real.apply(resource, obj)
        except RequestFailed as error:
            if remaining is None or not (has_removed_version(error.failure) or await self._displaces(resource, obj)):
                raise
            self.state.unchecked[Key.of(obj)] = "its managedFields must change first, so a replacement was tried"
            return await self.real.replace(resource, obj)
        if remaining is None or not isinstance(result, dict):
            return result
        return await try_removing_reclaimed(result, remaining, resource, self.real)

    async def _displaces(self, resource: ApiResource, obj: Raw) -> bool:
        stored = await if_readable(self._get_real(resource, Key.of(obj)))
        return bool(stored and find_displaced(obj, stored))

    async def _create_again(self, resource: ApiResource, obj: Raw, stored: Raw) -> WriteResult:
        """Tries to create an object that still exists. The API server says so only after all its other checks.

        A dry run under another name then shows the defaults, which would otherwise look like removed fields.
        """
        result = await self.real.create(resource, obj)
        if not isinstance(result, Stale):
            return result
        name = obj["metadata"]["name"]
        temp_name = f"{name[:40].rstrip('.-')}-dry-run"
        try:
            result = fail_if_stale(await self.real.create(resource, _with_metadata(obj, name=temp_name)))
        except RequestFailed:
            self.state.unchecked[Key.of(obj)] = f"the old {resource.kind} still exists"
            return obj
        text = json.dumps(result).replace(temp_name, name)  # a Job has its name and UID in its selector and labels
        return dict(json.loads(text.replace(result["metadata"]["uid"], stored["metadata"]["uid"])))

    async def _explain_refusal(self, resource: ApiResource, result: Stale | KubeFailure) -> str:
        """Returns an explanation if the dry run was refused only because the earlier writes were dry runs too."""
        refusal = result.server_message if isinstance(result, KubeFailure) else result.text
        names = {found[1] or found[2] for found in _NOT_FOUND_ERROR.finditer(refusal)}
        for key, obj in self.state.objects.items():
            if obj and key.name in names and key.kind.lower().removeprefix("cluster") in refusal.lower():
                return f"{key} does not exist yet"
        if any(phrase in refusal for phrase in HELD_BY_PREDECESSOR):
            was_deleted = any(key.kind == resource.kind for key in self.state.deleted)
            return f"the old {resource.kind} still exists" if was_deleted else ""
        if isinstance(result, KubeFailure) and result.code == 403:
            return ""
        if await self._served_version(resource) != resource:
            return "its kind does not exist yet"
        crd = Key(*CRD, "", f"{resource.plural}.{resource.group}")
        written = ((write.before or {}, write.after or {}) for write in self.state.writes if write.key == crd)
        changes = any(old.get("spec") != new.get("spec") for old, new in written)
        return "the current CRD rejects it, and the changed CRD could not be tried" if changes else ""

    def _record_write(self, write: ShadowWrite) -> None:
        self.redactor.learn(write.after)
        self.state.objects[write.key] = write.after
        self.state.writes.append(write)


def _with_metadata(obj: Raw, **metadata: str | None) -> Raw:
    merged = obj["metadata"] | metadata
    return {**obj, "metadata": {name: value for name, value in merged.items() if value is not None}}


def dry_run_client(client: AsyncClient) -> AsyncClient:
    """Returns a client whose writes are all dry runs. Closing it closes `client`."""
    transport = _DryRunTransport(client)
    return AsyncClient(transport=transport, base_url=client.base_url, headers=client.headers, trust_env=False)


class _DryRunTransport(AsyncBaseTransport):
    """Reads the version and the kinds of the cluster once for each user, although each render asks for them."""

    def __init__(self, client: AsyncClient) -> None:
        self._client = client
        self._remembered: dict[tuple[object, ...], Response] = {}
        self._remembered_urls = {str(client.base_url).rstrip("/") + path for path in ("/version", *ROOTS)}

    async def handle_async_request(self, request: Request) -> Response:
        if str(request.url) not in self._remembered_urls:
            return await self._send(request)
        key = (request.url.path, *request.headers.raw)
        response = self._remembered.get(key) or await self._send(request)
        if not response.is_error:
            self._remembered[key] = response
        return response

    async def _send(self, request: Request) -> Response:
        url, content = request.url, await request.aread()
        if request.method != "GET":
            url = url.copy_set_param("dryRun", "All")
        if request.method == "DELETE" and content:  # with options in the body, the API server ignores the query
            content = json.dumps(json.loads(content) | {"dryRun": ["All"]}).encode()
        headers = {name: value for name, value in request.headers.items() if name not in ("content-length", "host")}
        return await self._client.request(request.method, url, content=content or None, headers=headers, timeout=30)

    async def aclose(self) -> None:
        await self._client.aclose()
