"""Archives, a server for them, and what the source controller of Flux does. On any API server."""

from __future__ import annotations

import gzip
import hashlib
import io
import tarfile
from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import asynccontextmanager
from typing import Any

from starlette.responses import Response

from hooks.edge import Server
from hooks.kube.wire import MERGE_PATCH
from tests.support.component.app import AppUser
from tests.support.component.user import Object, definition
from tests.support.loopback import App, Loopback

GROUP = "source.toolkit.fluxcd.io"
KINDS: Mapping[str, tuple[str, str, Object]] = {
    "GitRepository": ("fluxGitRepository", "gitrepositories", {"url": "https://example.org/app.git"}),
    "OCIRepository": ("fluxOciRepository", "ocirepositories", {"url": "oci://example.org/app"}),
    "Bucket": ("fluxBucket", "buckets", {"bucketName": "app", "endpoint": "example.org"}),
    "HelmChart": ("fluxHelmChart", "helmcharts", {"chart": "app", "sourceRef": {"kind": "Bucket", "name": "app"}}),
}
"""For each kind: its field in `spec.sourceRef`, its plural, and a spec."""


def pack(files: Mapping[str, str | bytes], *more: tarfile.TarInfo, form: Any = tarfile.PAX_FORMAT) -> bytes:
    """Returns a gzipped tar archive of the files, and of further entries without content."""
    plain = io.BytesIO()
    with tarfile.open(fileobj=plain, mode="w", format=form) as tar:
        for path, content in files.items():
            data = content.encode() if isinstance(content, str) else content
            tar.addfile(entry(path, size=len(data)), io.BytesIO(data))
        for item in more:
            tar.addfile(item)
    return gzip.compress(plain.getvalue(), compresslevel=1, mtime=0)


def entry(path: str, **fields: Any) -> tarfile.TarInfo:
    made = tarfile.TarInfo(path)
    for name, value in fields.items():
        setattr(made, name, value)
    return made


def digest_of(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


class Artifacts:
    """An HTTP server, as an ASGI app. With `net`, it is a host of that network; `listening` gives it a socket."""

    def __init__(self, net: Loopback | None = None) -> None:
        self.url = "http://artifacts.test"
        self.answers: dict[str, App] = {}
        self.downloads: list[str] = []
        """The path of each GET."""
        if net:
            net.hosts["artifacts.test"] = self

    def put(self, path: str, data: bytes, **headers: str) -> str:
        """Serves an archive, and returns its URL."""
        self.answers[path] = Response(data, headers=headers)
        return self.url + path

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["method"] == "GET":
            self.downloads.append(scope["path"])
        await self.answers.get(scope["path"], Response(status_code=404))(scope, receive, send)


@asynccontextmanager
async def listening() -> AsyncIterator[Artifacts]:
    """Serves archives on a loopback socket, for tests in real time."""
    artifacts = Artifacts()
    server = Server(artifacts, port=0)
    await server.start()
    try:
        artifacts.url = server.url
        yield artifacts
    finally:
        await server.stop()


def minimal_definition(kind: str) -> str:
    return definition(GROUP, kind).replace(f"{kind.lower()}s", KINDS[kind][1])


class Flux:
    """Plays the source controller. Without `definitions`, it has minimal ones."""

    def __init__(self, user: AppUser, artifacts: Artifacts, definitions: Iterable[str] = ()) -> None:
        self.user = user
        self.artifacts = artifacts
        self._definitions = list(definitions or map(minimal_definition, KINDS))

    async def install(self) -> Flux:
        for text in self._definitions:
            await self.user.install(text)
        return self

    async def publish(
        self, name: str, data: bytes, revision: str = "v1", kind: str = "GitRepository", namespace: str = "default"
    ) -> Object:
        """Makes the archive the artifact of a ready source. Returns the `spec.sourceRef` for it."""
        field, _, spec = KINDS[kind]
        named = {"name": name, "namespace": namespace}
        manifest = {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": named, "spec": {"interval": "1m", **spec}}
        live = await self.user.apply(manifest)
        path, time = f"{kind.lower()}/{namespace}/{name}/{revision}.tar.gz", live["metadata"]["creationTimestamp"]
        url = self.artifacts.put(f"/{path}", data)
        artifact = {"url": url, "path": path, "digest": digest_of(data), "revision": revision, "lastUpdateTime": time}
        ready = {"type": "Ready", "status": "True", "reason": "Succeeded", "message": "", "lastTransitionTime": time}
        conditions = [{**ready, "observedGeneration": live["metadata"]["generation"]}]
        await self.set_status(name, kind, namespace, artifact=artifact, conditions=conditions)
        return {field: named}

    async def set_status(
        self, name: str, kind: str = "GitRepository", namespace: str = "default", **status: Any
    ) -> None:
        path = f"/apis/{GROUP}/v1/namespaces/{namespace}/{KINDS[kind][1]}/{name}/status"
        answer = await self.user.client.patch(path, json={"status": status}, headers={"Content-Type": MERGE_PATCH})
        assert answer.is_success, answer.text
