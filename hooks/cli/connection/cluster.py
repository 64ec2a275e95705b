"""Access to the Kubernetes API for all commands.

Unlike the webhooks, commands find the kubeconfig as kubectl does.
"""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import Namespace
from collections.abc import Awaitable, Callable, Iterable, Mapping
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
from hooks.common.http import AsyncClient, InvalidURL
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.kube import KubeClient
from hooks.kube.client import PAGE
from hooks.kube.kubeconfig import Impersonation, KubeconfigError
from hooks.kube.responses import is_precondition_failed, json_body, to_error, to_object, to_stale
from hooks.kube.transport import MERGE_PATCH, api_root, path_of

ARUBA_API = f"/apis/{API_VERSION}"
METACONTROLLER_API = "/apis/metacontroller.k8s.io/v1alpha1"
ADMISSION_API = "/apis/admissionregistration.k8s.io/v1"
CRD_API = "/apis/apiextensions.k8s.io/v1"
PROGRESS_LABEL = "Objects read"


class CommandClient(KubeClient):
    """The `KubeClient` of a command. It repeats a request after 429, and counts what it reads in `progress`.

    `namespace` is that of the kubeconfig's context, and `host` has what a preview needs besides the cluster. Watches
    and previews use the connections of `client`, which repeats requests too.

    Its own methods take each 404 for "there is none", also if the kind is not served, because a command works with
    whichever operators a cluster has. The inherited methods tell the two apart, as the operators must.
    """

    transport_class = RepeatingTransport

    def __init__(self, client: AsyncClient, clock: Clock, namespace: str = "default", host: Host | None = None) -> None:
        super().__init__(client, clock, NAME)
        self.host = host or this_host()
        self.progress = ProgressLine()
        self.namespace = namespace
        self.client = RepeatingClient(client, clock)
        self.server = str(client.base_url).rstrip("/")

    async def get_path(self, path: str, headers: Mapping[str, str] | None = None) -> Raw | None:
        """Returns the JSON at a path, or None for a 404: the object does not exist, or its kind is not served."""
        self.progress.count(PROGRESS_LABEL, 1)
        response = await self.request("GET", path, headers=headers)
        return None if response.status_code == 404 else to_object(response)

    async def list_items(
        self, path: str, selector: str = "", headers: Mapping[str, str] | None = None, *, slim: bool = False
    ) -> list[Raw] | None:
        """Returns all objects of a collection, or None if the API server does not serve it.

        `slim`: their `managedFields` say only who wrote which part and when, which saves much of the memory.
        """
        found: list[Raw] = []
        query = {"limit": str(PAGE)} | ({"labelSelector": selector} if selector else {})
        try:
            async for items in self.pages(path, query, headers=headers):
                found += map(_strip_managed_fields, items) if slim else items
                self.progress.count(PROGRESS_LABEL, len(items))
        except RequestFailed as error:
            if error.failure.code == 404:
                return None
            raise
        return found

    async def post(self, path: str, content: Mapping[str, Any]) -> Raw | None:
        """Sends a review and returns the response, or None if the API server does not serve such reviews."""
        response = await self.request("POST", path, content=content)
        if response.status_code == 404:
            return None
        if not response.is_success:
            raise to_error(response)
        return json_body(response)

    async def patch_path(self, path: str, change: Mapping[str, Any], manager: str) -> Raw | Stale:
        """Sends a merge patch. `change` carries uid and resourceVersion, so that it applies to no other version."""
        query = {"fieldManager": manager}
        response = await self.request("PATCH", path, query=query, content=change, media=MERGE_PATCH)
        if response.status_code == 200:
            return json_body(response)
        if response.status_code == 404 or is_precondition_failed(response):
            return to_stale(response)
        raise to_error(response)

    async def served_kinds(self, catalog: Catalog) -> Catalog:
        """Returns the catalog without the groups that have no CRD. Listing such a kind would return 403, not 404."""
        try:
            found = await self.get_path(ARUBA_API) if catalog.groups else None
        except RequestFailed:
            return catalog
        names = {dig(resource, "kind") for resource in dig(found, "resources") or ()}
        return catalog.only({kind.group for kind in catalog if str(kind) in names})

    async def list_kinds(
        self, kinds: Iterable[Kind], namespace: str = "", *, slim: bool = False
    ) -> dict[str, list[Raw] | KubeFailure | None]:
        """Returns the objects in one namespace or in all, or why they cannot be listed, by the name of each kind."""

        async def list_kind(path: str) -> list[Raw] | KubeFailure | None:
            try:
                return await self.list_items(path, slim=slim)
            except RequestFailed as error:
                return error.failure

        paths = {kind.names.kind: path_of(ARUBA_API, kind.names.plural, namespace) for kind in kinds}
        return dict(zip(paths, await asyncio.gather(*map(list_kind, paths.values())), strict=True))


def _strip_managed_fields(item: Raw) -> Raw:
    for manager in dict_at(item, "metadata").get("managedFields") or ():
        manager["fieldsV1"] = {part: {} for part in manager.get("fieldsV1") or ()}
    return item


async def is_absent(read: Awaitable[object]) -> bool:
    """Whether the read shows that there is no such object. A failed read does not."""
    try:
        return await read is None
    except RequestFailed:
        return False


async def patch_existing(cluster: CommandClient, path: str, change: Raw, manager: str) -> None:
    """Sends a merge patch, for which it is a failure too if the object is gone or is not the expected one."""
    result = await cluster.patch_path(path, change, manager)
    if isinstance(result, Stale):
        raise RequestFailed(KubeFailure(result.text))


def meta(item: Raw) -> Raw:
    """Returns an object's metadata, or an empty dict."""
    return dict_at(item, "metadata")


def path_name(item: Raw) -> str:
    """Returns `namespace/name`, or only the name of a cluster-wide object."""
    return "/".join(str(meta(item)[part]) for part in ("namespace", "name") if meta(item).get(part))


def resource_path(resource: ApiResource, namespace: str = "", name: str | None = None) -> str:
    """Returns the path of a collection or of an object. Raises ValueError for an invalid name."""
    return path_of(api_root(resource.api_version), resource.plural, namespace, name)


def path_if_served(
    resources: ApiResources, group: str, resource: ApiResource | None, namespace: str, name: str | None
) -> str | None:
    """Like `resource_path`, for the result of a search in `resources`. None if the kind is certainly not served."""
    if resource is None:
        if group in resources.unavailable:
            raise RequestFailed(KubeFailure(f"the API server cannot list the kinds of {group} right now"))
        return None
    try:
        return resource_path(resource, namespace, name)
    except ValueError:
        raise RequestFailed(KubeFailure("this name cannot be used in a request")) from None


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


def with_cluster(command: str, args: Namespace, action: Callable[[CommandClient], Awaitable[int]]) -> int:
    """Runs `action` and returns its exit code; 2, with one line on stderr, if the kubeconfig is not usable."""

    async def run_action() -> int:
        client, namespace = open_client(args)
        async with client:
            return await action(CommandClient(client, SystemClock(), namespace))

    try:
        code = asyncio.run(run_action())
        sys.stdout.flush()
    except (KubeconfigError, InvalidURL) as error:
        return report_failure(command, error.message if isinstance(error, AccessError) else str(error))
    except BrokenPipeError:  # the reader of a pipe, such as head, closed it
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 1
    return code
