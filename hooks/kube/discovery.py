"""Finds out which kinds the API server serves."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.kube.responses import json_body, to_error
from hooks.kube.transport import KubeTransport

ACCEPT = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
ROOTS = ("/api", "/apis")
CACHE_TTL = 30.0
"""Seconds for which the list of kinds is used again."""


class Discovery:
    """Reads the aggregated discovery documents, and keeps them for a short time."""

    def __init__(self) -> None:
        self._documents: dict[str, tuple[str, Mapping[str, Any]]] = {}
        """ETag and document of each root."""
        self._resources = ApiResources(())
        self._read_at: float | None = None

    async def resources(self, transport: KubeTransport, fresh: bool = False) -> ApiResources:
        """Returns the served kinds. `fresh` asks the API server in any case; it answers quickly if nothing changed."""
        now = transport.time.monotonic()
        if not fresh and self._read_at is not None and now < self._read_at + CACHE_TTL:
            return self._resources
        for root in ROOTS:
            await self._read(transport, root)
        groups = [group for _, document in self._documents.values() for group in document["items"]]
        self._resources = ApiResources(_parse_resources(groups), frozenset(_stale_groups(groups)))
        self._read_at = now
        return self._resources

    async def _read(self, transport: KubeTransport, root: str) -> None:
        """Reads one document again, unless it has not changed."""
        etag = self._documents.get(root, ("", {}))[0]
        headers = {"Accept": ACCEPT, **({"If-None-Match": etag} if etag else {})}
        response = await transport.request("GET", root, resource="discovery", headers=headers)
        if response.status_code == 304:
            return
        document = json_body(response)
        if response.status_code != 200 or not isinstance(document.get("items"), list):
            raise to_error(response)
        self._documents[root] = (response.headers.get("ETag", ""), document)


def _parse_resources(groups: Iterable[Mapping[str, Any]]) -> Iterator[ApiResource]:
    for group in groups:
        for version in group.get("versions") or ():
            for entry in version.get("resources") or ():
                kind = entry.get("responseKind") or {}
                yield ApiResource(
                    (group.get("metadata") or {}).get("name", ""),
                    version["version"],
                    kind.get("kind", ""),
                    entry["resource"],
                    entry.get("scope") == "Namespaced",
                    frozenset(entry.get("verbs") or ()),
                )


def _stale_groups(groups: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    for group in groups:
        if any(version.get("freshness") == "Stale" for version in group.get("versions") or ()):
            yield (group.get("metadata") or {}).get("name", "")
