"""Prevents local mode from changing a cluster that it did not set up.

Local mode annotates everything that it applies with the ID of its state directory. If a cluster contains
objects of the operator without this annotation, local mode refuses it before the first write.
"""

from __future__ import annotations

import hashlib
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError
from hooks.common.kube_types.objects import Raw, with_annotations

SESSION_ANNOTATION = "arubacloud.com/local-session"
CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
CONTROLLERS_PATH = "/apis/metacontroller.k8s.io/v1alpha1/compositecontrollers"
MAX_LISTED = 5
CHECK_TTL = 10.0
"""Seconds for which a successful check of the definitions stays valid."""
REFUSAL = b'{"error": "the CRDs in this cluster are not from this local session", "hint": "use an empty cluster"}'
App = Callable[[Any, Any, Any], Awaitable[None]]


class ForeignClusterError(Exception):
    """The cluster contains objects that this local session did not create."""


class ClusterGuard:
    """Checks a cluster through the client `kube`. `group` is the operator's API group.

    The session ID is derived from the path of the state directory.
    """

    def __init__(self, kube: AsyncClient, state_dir: Path, clock: Clock, group: str) -> None:
        self._kube = kube
        self._clock = clock
        self._group = group
        self._trusted_until = 0.0
        self.session = hashlib.sha256(str(state_dir.absolute()).encode()).hexdigest()[:16]

    def annotate(self, item: Raw) -> Raw:
        """Returns the object with the annotation of this session."""
        return with_annotations(item, {SESSION_ANNOTATION: self.session})

    async def check(self) -> None:
        """Raises `ForeignClusterError` if the cluster contains foreign objects, and names the first of them."""
        found = await self._foreign_crds() + await self._foreign_objects()
        if found:
            names = ", ".join(found[:MAX_LISTED]) + (" and more" if len(found) > MAX_LISTED else "")
            raise ForeignClusterError(
                f"this cluster contains {names}, which this local session did not create: use an empty cluster"
            )

    async def _foreign_crds(self) -> list[str]:
        found = []
        for path, kind in ((CRDS_PATH, "CRD"), (CONTROLLERS_PATH, "CompositeController")):
            names = [item["metadata"]["name"] for item in await self._list(path) if not self._is_ours(item)]
            found += [f"{kind} {name}" for name in names if name.endswith(f".{self._group}")]
        return found

    async def _foreign_objects(self) -> list[str]:
        found = []
        for crd in await self._list(CRDS_PATH):
            spec = crd["spec"]
            if spec["group"] != self._group:
                continue
            path = f"/apis/{self._group}/{spec['versions'][0]['name']}/{spec['names']['plural']}"
            for item in await self._list(path):
                meta = item["metadata"]
                if not self._is_ours(item):
                    found.append(f"{spec['names']['kind']} {meta.get('namespace')}/{meta['name']}")
        return found

    async def _list(self, path: str) -> list[Raw]:
        response = await self._kube.get(path)
        if response.status_code == 404:
            return []
        response.raise_for_status()
        items: list[Raw] = response.json().get("items", [])
        return items

    def _is_ours(self, item: Raw) -> bool:
        return bool((item["metadata"].get("annotations") or {}).get(SESSION_ANNOTATION) == self.session)

    def wrap(self, app: App) -> App:
        """Wraps the webhooks: they return 429 while the CRDs in the cluster are not from this session."""

        async def guarded(scope: Any, receive: Any, send: Any) -> None:
            if scope["type"] == "http" and scope["method"] == "POST" and not await self._is_still_ours():
                headers = [(b"retry-after", b"30"), (b"content-type", b"application/json")]
                await send({"type": "http.response.start", "status": 429, "headers": headers})
                await send({"type": "http.response.body", "body": REFUSAL})
                return
            await app(scope, receive, send)

        return guarded

    async def _is_still_ours(self) -> bool:
        if self._clock.monotonic() < self._trusted_until:
            return True
        try:
            foreign = await self._foreign_crds()
        except HTTPError:
            return False
        if not foreign:
            self._trusted_until = self._clock.monotonic() + CHECK_TTL
        return not foreign
