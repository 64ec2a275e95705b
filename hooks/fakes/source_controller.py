"""Plays Flux's source controller: one set of files is the artifact of every GitRepository, whatever its URL and ref."""

import asyncio
import gzip
import hashlib
import io
import tarfile
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from starlette.responses import Response

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError

Object = dict[str, Any]
GROUP = "source.toolkit.fluxcd.io"
PLURAL = "gitrepositories"
INTERVAL = 0.5
"""Seconds between two reads of the files and the GitRepositories."""
_API = f"/apis/{GROUP}/v1"
_FETCH_REQUEST = "reconcile.fluxcd.io/requestedAt"


def git_repository_crd() -> Object:
    """Returns a CRD that accepts any spec."""
    ready = '.status.conditions[?(@.type=="Ready")]'
    columns = {"URL": ".spec.url", "Ready": f"{ready}.status", "Status": f"{ready}.message"}
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
        "subresources": {"status": {}},
        "additionalPrinterColumns": [
            {"name": name, "type": "string", "jsonPath": path} for name, path in columns.items()
        ],
    }
    names = {"kind": "GitRepository", "plural": PLURAL, "singular": "gitrepository", "shortNames": ["gitrepo"]}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{PLURAL}.{GROUP}"},
        "spec": {"group": GROUP, "names": names, "scope": "Namespaced", "versions": [version]},
    }


class SourceController:
    """An ASGI app for the artifacts. Pass its URL to `run`. `read_files` runs in a thread, and may raise OSError."""

    def __init__(self, read_files: Callable[[], Mapping[str, bytes]], kube: AsyncClient, clock: Clock) -> None:
        self._read_files = read_files
        self._kube = kube
        self._clock = clock
        self._files: Mapping[str, bytes] | None = None
        self._archive = b""
        self._digest = ""
        self._failure = ""
        self._is_settled = False
        """The stored files are those that the last round has read."""
        self._requests: set[str] = set()
        """The requests for a fetch that were known before that round."""

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        is_current = scope["path"].endswith(f"/{self._digest}.tar.gz")
        await (Response(self._archive) if is_current else Response(status_code=404))(scope, receive, send)

    async def run(self, url: str) -> None:
        """Runs until it is cancelled."""
        previous = None
        while True:
            try:
                files = await asyncio.to_thread(self._read_files)
            except OSError as error:
                self._failure = f"cannot read {error.filename}: {error.strerror}"
                self._is_settled = True
            else:
                # An editor or Git may be in the middle of a change, and a missing file would prune its objects.
                self._is_settled = files == previous
                if self._is_settled:
                    await self._store(files)
                previous = files
            if self._digest or self._failure:
                with suppress(HTTPError):  # the next round tries again
                    await self._update_statuses(url)
            await self._clock.sleep(INTERVAL)

    async def _store(self, files: Mapping[str, bytes]) -> None:
        if files != self._files:
            self._files, self._archive = files, await asyncio.to_thread(_pack, files)
            self._digest = hashlib.sha256(self._archive).hexdigest()
        self._failure = ""

    async def _update_statuses(self, url: str) -> None:
        sources = (await self._kube.get(f"{_API}/{PLURAL}")).raise_for_status().json()["items"]
        for source in sources:
            meta, live = source["metadata"], source.get("status") or {}
            time = next((item["lastTransitionTime"] for item in live.get("conditions") or ()), "")
            if not (source.get("spec") or {}).get("suspend") and live != live | self._status(meta, url, time):
                status = self._status(meta, url, f"{self._clock.now():%Y-%m-%dT%H:%M:%SZ}")
                await self._kube.patch(
                    f"{_API}/namespaces/{meta['namespace']}/{PLURAL}/{meta['name']}/status",
                    json={"status": status},
                    headers={"Content-Type": "application/merge-patch+json"},
                )
        self._requests = {_request_of(source["metadata"]) for source in sources}

    def _status(self, meta: Object, url: str, time: str) -> Object:
        """Returns the fields to write. As in Flux, a failure leaves the last artifact in the status."""
        revision = f"local@sha1:{self._digest[:40]}"
        ready = {
            "type": "Ready",
            "status": str(not self._failure),
            "reason": "GitOperationFailed" if self._failure else "Succeeded",
            "message": self._failure or f"stored artifact for revision '{revision}'",
            "observedGeneration": meta["generation"],
            "lastTransitionTime": time,
        }
        status: Object = {"conditions": [ready]}
        if (request := _request_of(meta)) and request in self._requests and self._is_settled:
            status["lastHandledReconcileAt"] = request
        if self._failure:
            return status
        path = f"gitrepository/{meta['namespace']}/{meta['name']}/{self._digest}.tar.gz"
        artifact = {"url": f"{url}/{path}", "path": path, "digest": f"sha256:{self._digest}", "revision": revision}
        return status | {"observedGeneration": meta["generation"], "artifact": artifact | {"lastUpdateTime": time}}


def _request_of(meta: Object) -> str:
    return str((meta.get("annotations") or {}).get(_FETCH_REQUEST, ""))


def _pack(files: Mapping[str, bytes]) -> bytes:
    """Returns a gzipped tar archive that depends only on the names and contents of the files."""
    plain = io.BytesIO()
    with tarfile.open(fileobj=plain, mode="w") as tar:
        for name, content in sorted(files.items()):
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            tar.addfile(entry, io.BytesIO(content))
    return gzip.compress(plain.getvalue(), compresslevel=1, mtime=0)
