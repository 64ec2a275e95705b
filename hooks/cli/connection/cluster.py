"""Access to the Kubernetes API for all commands.

Unlike the webhooks, commands read objects of any kind and find the kubeconfig as kubectl does. Methods of `ApiClient`
return None for a 404 and `KubeFailure` for other errors.
"""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import Namespace
from collections.abc import Awaitable, Callable, Iterable, Mapping
from datetime import datetime
from typing import Any

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.names import NAME
from hooks.cli.connection.kubeconfigs import AccessError, ClusterAccess, resolve_access
from hooks.cli.connection.throttling import RepeatingClient, RepeatingTransport
from hooks.cli.machine.host import Host, this_host
from hooks.cli.output.formatting import report_failure
from hooks.cli.output.progress import ProgressLine
from hooks.common.clock import Clock, SystemClock
from hooks.common.http import AsyncClient, InvalidURL, Response
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import KubeFailure, Patched, Stale
from hooks.kube.discovery import Discovery
from hooks.kube.kubeconfig import Impersonation, KubeconfigError
from hooks.kube.responses import is_precondition_failed, json_body, to_failure, to_object, to_stale
from hooks.kube.transport import JSON, MERGE_PATCH, path_of

ARUBA_API = f"/apis/{API_VERSION}"
METACONTROLLER_API = "/apis/metacontroller.k8s.io/v1alpha1"
ADMISSION_API = "/apis/admissionregistration.k8s.io/v1"
CRD_API = "/apis/apiextensions.k8s.io/v1"
PAGE_SIZE = "500"
PROGRESS_LABEL = "Objects read"


class ApiClient:
    """Sends requests to any path. `namespace` is that of the kubeconfig's context. `progress` counts what it reads.

    `host` has what a preview needs besides the cluster. Other clients of the same cluster build on `client`, so that
    they also repeat a request after 429.
    """

    def __init__(self, client: AsyncClient, clock: Clock, namespace: str = "default", host: Host | None = None) -> None:
        self.host = host or this_host()
        self.progress = ProgressLine()
        self.namespace = namespace
        self.client = RepeatingClient(client, clock)
        self._transport = RepeatingTransport(client, clock, None)
        self.clock = clock
        self.server = str(client.base_url).rstrip("/")

    def now(self) -> datetime:
        """Returns the API server's time."""
        return self._transport.time.now()

    async def request(self, method: str, path: str, **options: Any) -> Response | KubeFailure:
        """Sends a request and returns the response with any status."""
        return await self._transport.request(method, path, resource="", **options)

    async def send(self, method: str, path: str, **options: Any) -> Response | KubeFailure:
        """Like `request`, but a response without success is a failure too, whose `code` is the HTTP status."""
        response = await self.request(method, path, **options)
        return response if isinstance(response, KubeFailure) or response.is_success else to_failure(response)

    async def discover_resources(self) -> ApiResources | KubeFailure:
        """Returns the kinds that the API server serves."""
        return await Discovery().resources(self._transport)

    async def get(self, path: str, headers: Mapping[str, str] | None = None) -> Raw | KubeFailure | None:
        """Returns the JSON at a path, or None for a 404: the object does not exist, or its kind is not served."""
        response = await self.request("GET", path, headers=headers)
        self.progress.count(PROGRESS_LABEL)
        if isinstance(response, KubeFailure):
            return response
        if response.status_code == 404:
            return None
        return to_object(response, parser=None)

    async def list_items(
        self, path: str, selector: str = "", headers: Mapping[str, str] | None = None, *, slim: bool = False
    ) -> list[Raw] | KubeFailure | None:
        """Returns all objects of a collection, or None if the API server does not serve it.

        `slim`: their `managedFields` say only who wrote which part and when, which saves much of the memory.
        """
        found: list[Raw] = []
        query = {"limit": PAGE_SIZE} | ({"labelSelector": selector} if selector else {})
        while True:
            response = await self.request("GET", path, query=query, headers=headers)
            if isinstance(response, KubeFailure):
                return response
            if response.status_code != 200:
                return None if response.status_code == 404 else to_failure(response)
            page = json_body(response)
            if not page:
                return KubeFailure("the Kubernetes API answered 200 without a list")
            items = [item for item in page.get("items") or () if isinstance(item, dict)]
            found += map(_strip_managed_fields, items) if slim else items
            self.progress.count(PROGRESS_LABEL, len(items))
            token = (page.get("metadata") or {}).get("continue")
            if not token:
                return found
            query["continue"] = str(token)

    async def post(self, path: str, content: Mapping[str, Any]) -> Raw | KubeFailure | None:
        """Sends a review and returns the response, or None if the API server does not serve such reviews."""
        response = await self.send("POST", path, content=content, media=JSON)
        if isinstance(response, KubeFailure):
            return None if response.code == 404 else response
        return json_body(response)

    async def patch(self, path: str, change: Mapping[str, Any], manager: str) -> Patched | Stale | KubeFailure:
        """Sends a merge patch. `change` carries uid and resourceVersion, so that it applies to no other version."""
        query = {"fieldManager": manager}
        response = await self.request("PATCH", path, query=query, content=change, media=MERGE_PATCH)
        if isinstance(response, KubeFailure):
            return response
        if response.status_code == 200:
            return Patched(json_body(response))
        is_stale = response.status_code == 404 or is_precondition_failed(response)
        return to_stale(response) if is_stale else to_failure(response)

    async def served_kinds(self, catalog: Catalog) -> Catalog:
        """Returns the catalog without the groups that have no CRD. Listing such a kind would return 403, not 404."""
        found = await self.get(ARUBA_API) if catalog.groups else None
        if isinstance(found, KubeFailure):
            return catalog
        names = {dig(resource, "kind") for resource in dig(found, "resources") or ()}
        return catalog.only({kind.group for kind in catalog if str(kind) in names})

    async def list_kinds(
        self, kinds: Iterable[Kind], namespace: str = "", *, slim: bool = False
    ) -> dict[str, list[Raw] | KubeFailure | None]:
        """Lists the objects of each kind in one namespace or in all. The keys are the names of the kinds."""
        kind_list = list(kinds)
        paths = [path_of(ARUBA_API, kind.names.plural, namespace) for kind in kind_list]
        found = await asyncio.gather(*(self.list_items(path, slim=slim) for path in paths))
        return {kind.names.kind: items for kind, items in zip(kind_list, found, strict=True)}


def _strip_managed_fields(item: Raw) -> Raw:
    for manager in meta(item).get("managedFields") or ():
        manager["fieldsV1"] = {part: {} for part in manager.get("fieldsV1") or ()}
    return item


def meta(item: Raw) -> Raw:
    """Returns an object's metadata, or an empty dict."""
    return dict_at(item, "metadata")


def path_name(item: Raw) -> str:
    """Returns `namespace/name`, or only the name of a cluster-wide object."""
    return "/".join(str(meta(item)[part]) for part in ("namespace", "name") if meta(item).get(part))


def resource_path(resource: ApiResource, namespace: str = "", name: str | None = None) -> str:
    """Returns the path of a collection or of an object. Raises ValueError for an invalid name."""
    return path_of(f"/apis/{resource.api_version}" if resource.group else "/api/v1", resource.plural, namespace, name)


def path_if_served(
    resources: ApiResources, group: str, resource: ApiResource | None, namespace: str, name: str | None
) -> str | KubeFailure | None:
    """Like `resource_path`, for the result of a search in `resources`. None if the kind is certainly not served."""
    if resource is None:
        failure = KubeFailure(f"the API server cannot list the kinds of {group} right now")
        return failure if group in resources.unavailable else None
    try:
        return resource_path(resource, namespace, name)
    except ValueError:
        return KubeFailure("this name cannot be used in a request")


def cluster_access(args: Namespace) -> ClusterAccess:
    """Resolves the arguments of `add_kubeconfig`, once for each command. Raises `KubeconfigError`."""
    if "access" not in args:
        args.access = resolve_access(args.kubeconfig, args.context, os.environ, SystemClock())
        if user := getattr(args, "as_user", ""):
            args.access = args.access._replace(config=args.access.config._replace(impersonation=Impersonation(user)))
    access: ClusterAccess = args.access
    return access


def open_client(args: Namespace, user_agent: str = NAME, *, lean: bool = False) -> tuple[AsyncClient, str]:
    """Returns a client and the default namespace for the arguments of `add_kubeconfig`. Raises `KubeconfigError`."""
    access = cluster_access(args)
    return access.client(user_agent, lean=lean), access.namespace


def with_cluster(command: str, args: Namespace, action: Callable[[ApiClient], Awaitable[int]]) -> int:
    """Runs `action` and returns its exit code; 2, with one line on stderr, if the kubeconfig is not usable."""

    async def run_action() -> int:
        client, namespace = open_client(args)
        async with client:
            return await action(ApiClient(client, SystemClock(), namespace))

    try:
        code = asyncio.run(run_action())
        sys.stdout.flush()
    except (KubeconfigError, InvalidURL) as error:
        return report_failure(command, error.message if isinstance(error, AccessError) else str(error))
    except BrokenPipeError:  # the reader of a pipe, such as head, closed it
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 1
    return code
