"""Finds the names that a `NameQuery` asks for. `candidates` runs it in a child process, and ignores its errors.

The kinds come from the API server, because loading their declarations would take longer than all requests.
"""

import asyncio
import os
from argparse import Namespace
from pathlib import Path
from typing import NamedTuple

from hooks.cli.commands.completion.query import NameQuery
from hooks.cli.connection.kubeconfigs import find_kubeconfigs, merge_kubeconfigs, resolve_access
from hooks.cli.connection.local_cluster import select_cluster
from hooks.cli.connection.throttling import RepeatingClient
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw
from hooks.component.model import names as component_names
from hooks.kube.client import METADATA_LIST
from hooks.kube.transport import path_of

CLOUD_API = "/apis/arubacloud.com/v1alpha1"
"""Importing it would load the model of the Aruba operator."""
MAX_NAMES = 2000
"""Of one kind."""


class _ServedKind(NamedTuple):
    api: str
    plural: str
    singular: str
    short_names: tuple[str, ...] = ()

    def is_called(self, word: str) -> bool:
        return word.lower().partition(".")[0] in (self.plural, self.singular, *self.short_names)


_COMPONENT = _ServedKind(f"/apis/{component_names.API_VERSION}", "components", "component")


async def find_names(query: NameQuery) -> list[str]:
    """Returns the candidates, of which some may not begin with the word."""
    kubeconfig, environ = Path(query.kubeconfig) if query.kubeconfig else None, dict(os.environ)
    if query.subject == "CONTEXT":
        return [
            str(entry.get("name")) for entry in merge_kubeconfigs(find_kubeconfigs(kubeconfig, environ))["contexts"]
        ]
    if select_cluster(Namespace(command="completion", **query._asdict()), environ):
        return []
    access = resolve_access(kubeconfig, query.context, environ, SystemClock())
    if access.plugin and access.plugin.may_interact:  # even without a terminal, it may open a browser
        return []
    async with RepeatingClient(access.client("aruba-hooks-completion"), SystemClock()) as client:
        if query.subject == "NAMESPACE":
            return await _list_names(client, "/api/v1/namespaces")
        if query.subject == "KIND":
            return [kind.singular for kind in await _cloud_kinds(client)]
        return await _find_objects(client, query, "" if query.all_namespaces else query.namespace or access.namespace)


async def _find_objects(client: AsyncClient, query: NameQuery, namespace: str) -> list[str]:
    """Returns the names in the form that the user has begun: `KIND/NAME`, `KIND NAME` or `NAME`."""
    prefix, slash, _ = query.word.rpartition("/")
    chosen = prefix or query.kind
    kinds = [_COMPONENT] if _COMPONENT.is_called(chosen) else [_COMPONENT, *await _cloud_kinds(client)]
    if not chosen and any(kind.is_called(query.first) for kind in kinds):
        chosen = query.first
    kinds = [kind for kind in kinds if not chosen or kind.is_called(chosen)]
    listed = await asyncio.gather(*(_list_names(client, path_of(kind.api, kind.plural, namespace)) for kind in kinds))
    found = [(kind.singular, name) for kind, names in zip(kinds, listed, strict=True) for name in names]
    if chosen:
        return sorted({f"{prefix}{slash}{name}" for _, name in found})
    return sorted({f"{kind}/{name}" for kind, name in found} | {name for _, name in found if query.word})


async def _cloud_kinds(client: AsyncClient) -> list[_ServedKind]:
    return [
        _ServedKind(CLOUD_API, item["name"], item["kind"].lower(), tuple(item.get("shortNames") or ()))
        for item in (await _get(client, CLOUD_API)).get("resources", ())
        if "/" not in item["name"]
    ]


async def _list_names(client: AsyncClient, path: str) -> list[str]:
    listed = await _get(client, f"{path}?limit={MAX_NAMES}", METADATA_LIST)
    return [item["metadata"]["name"] for item in listed.get("items") or ()]


async def _get(client: AsyncClient, path: str, accept: str = "application/json") -> Raw:
    """Returns nothing for a kind that is not installed, or that the user may not list."""
    response = await client.get(path, headers={"Accept": accept})
    return dict(response.json()) if response.is_success else {}


def list_names(query: NameQuery) -> list[str]:
    return asyncio.run(find_names(query))
