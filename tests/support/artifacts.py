"""Archives, a server for them, and a fake of Flux's source controller that works on any API server."""

from __future__ import annotations

import gzip
import hashlib
import io
import tarfile
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

from starlette.responses import Response

from hooks.fakes.loopback import App, Loopback
from hooks.kube.transport import MERGE_PATCH
from hooks.server import Server
from tests.support.component.app import AppUser
from tests.support.component.user import crd_manifest
from tests.support.types import Object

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
            tar.addfile(tar_entry(path, size=len(data)), io.BytesIO(data))
        for item in more:
            tar.addfile(item)
    return gzip.compress(plain.getvalue(), compresslevel=1, mtime=0)


def tar_entry(path: str, **fields: Any) -> tarfile.TarInfo:
    """Returns the header of an archive member with these attributes."""
    header = tarfile.TarInfo(path)
    for name, value in fields.items():
        setattr(header, name, value)
    return header


def digest_of(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


class ArtifactServer:
    """Serves archives, as an ASGI app: as a host of `net`, or on the socket of `serving_artifacts`."""

    def __init__(self, net: Loopback | None = None) -> None:
        self.url = "http://artifacts.test"
        self.answers: dict[str, App] = {}  # the response for each path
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
async def serving_artifacts() -> AsyncIterator[ArtifactServer]:
    """Serves archives on a loopback socket, for tests in real time."""
    artifacts = ArtifactServer()
    server = Server(artifacts, port=0)
    await server.start()
    try:
        artifacts.url = server.url
        yield artifacts
    finally:
        await server.stop()


def minimal_crd(kind: str) -> str:
    return crd_manifest(GROUP, kind).replace(f"{kind.lower()}s", KINDS[kind][1])


class Repository(NamedTuple):
    """Identifies a source object of Flux, and the server from which it fetches."""

    name: str
    kind: str = "GitRepository"
    namespace: str = "default"

    @property
    def ref(self) -> Object:
        """The `spec.sourceRef` for it."""
        return {KINDS[self.kind][0]: {"name": self.name, "namespace": self.namespace}}


def chart_version(tag: str) -> str:
    return f"{tag.removeprefix('v')}.0.0"


def tag_selection(kind: str, tag: str | None) -> Object:
    """Returns the fields of a spec that ask for a tag; without one, for the newest release."""
    return {
        "GitRepository": {"ref": {"tag": tag} if tag else {"branch": "main"}},
        "OCIRepository": {"ref": {"tag": tag or "latest"}},
        "Bucket": {},
        "HelmChart": {"version": chart_version(tag) if tag else "*"},
    }[kind]


Meanwhile = Callable[[], Awaitable[Any]] | None
"""What a test does between the two status writes of the source controller."""


class FakeSourceController:
    """Simulates the source controller and the servers behind it. Without `definitions`, it installs minimal CRDs.

    The scenario `scenarios_sources.statuses_of_flux` checks that this class and the real controller behave alike.
    """

    interval = "1m"

    def __init__(self, user: AppUser, artifacts: ArtifactServer, definitions: Iterable[str] = ()) -> None:
        self.user = user
        self.artifacts = artifacts
        self.releases: dict[Repository, dict[str, bytes]] = defaultdict(dict)
        self.down: set[Repository] = set()
        """The sources whose servers respond with an error."""
        self._definitions = list(definitions or [*map(minimal_crd, KINDS), crd_manifest(GROUP, "ExternalArtifact")])
        self._tags: dict[Repository, str | None] = {}

    async def install(self) -> FakeSourceController:
        for text in self._definitions:
            await self.user.install_crd(text)
        return self

    async def publish(
        self, name: str, data: bytes, tag: str = "v1", kind: str = "GitRepository", namespace: str = "default"
    ) -> Object:
        """Makes the archive the artifact of a ready source. Returns the `spec.sourceRef` for it."""
        source = Repository(name, kind, namespace)
        await self.release(source, tag, data)
        await self.select(source)
        return source.ref

    async def release(self, source: Repository, tag: str, data: bytes) -> None:
        """Puts the files of the archive on the server, as the newest release."""
        self.releases[source].pop(tag, None)
        self.releases[source][tag] = data

    def revision(self, source: Repository, tag: str) -> str:
        """Returns what Flux calls a release, with the present spec of the source."""
        return chart_version(tag) if source.kind == "HelmChart" else tag

    def follow(self, source: Repository, tag: str | None) -> None:
        """Says which tag the spec of a source asks for, if somebody else has written that spec."""
        self._tags[source] = tag

    async def select(self, source: Repository, tag: str | None = None, meanwhile: Meanwhile = None) -> None:
        """Writes the spec of the source, and returns when Flux has tried to fetch it."""
        self._tags[source] = tag
        await self.user.apply(self._manifest(source, {"interval": self.interval, **tag_selection(source.kind, tag)}))
        await self.fetch(source, meanwhile)

    async def fetch(self, source: Repository, meanwhile: Meanwhile = None) -> None:
        """Writes the conditions, and then the rest of the status. `meanwhile` runs between the two."""
        name, kind, namespace = source
        live = await self.user.live(kind, name, namespace)
        generation, time = live["metadata"]["generation"], live["metadata"]["creationTimestamp"]

        def condition(type_: str, status: str, text: str) -> Object:
            fields = {"type": type_, "status": status, "reason": "Played", "message": text}
            return {**fields, "observedGeneration": generation, "lastTransitionTime": time}

        rest: Object = {"observedGeneration": generation}
        if tag := self._available(source):
            revision, data = self.revision(source, tag), self.releases[source][tag]
            message = f"stored artifact for revision '{revision}'"
            message = f"pulled '{name}' chart with version '{revision}'" if kind == "HelmChart" else message
            conditions = [condition("Ready", "True", message), condition("ArtifactInStorage", "True", message)]
            path = f"{kind.lower()}/{namespace}/{name}/{revision}.tar.gz"
            stored = {"url": self.artifacts.put(f"/{path}", data), "path": path, "digest": digest_of(data)}
            rest["artifact"] = {**stored, "revision": revision, "lastUpdateTime": time}
        else:
            stalls = kind == "HelmChart"  # only a stalled source reports the generation of a failed attempt
            earlier = [
                item for item in live.get("status", {}).get("conditions", ()) if item["type"] == "ArtifactInStorage"
            ]
            conditions = [
                condition(type_, "True", "failed") for type_ in ("Stalled" if stalls else "Reconciling", "FetchFailed")
            ]
            conditions += [condition("Ready", "False", "failed to fetch the release"), *earlier]
            rest = rest if stalls else {}
        if request := live["metadata"].get("annotations", {}).get("reconcile.fluxcd.io/requestedAt"):
            rest["lastHandledReconcileAt"] = request
        await self.set_status(name, kind, namespace, conditions=conditions)
        if meanwhile:
            await meanwhile()
        await self.set_status(name, kind, namespace, **rest)

    async def set_status(
        self, name: str, kind: str = "GitRepository", namespace: str = "default", **status: Any
    ) -> None:
        path = f"/apis/{GROUP}/v1/namespaces/{namespace}/{KINDS[kind][1]}/{name}/status"
        response = await self.user.client.patch(path, json={"status": status}, headers={"Content-Type": MERGE_PATCH})
        assert response.is_success, response.text

    def _manifest(self, source: Repository, spec: Object) -> Object:
        named, spec = {"name": source.name, "namespace": source.namespace}, KINDS[source.kind][2] | spec
        return {"apiVersion": f"{GROUP}/v1", "kind": source.kind, "metadata": named, "spec": spec}

    def _available(self, source: Repository) -> str | None:
        """Returns the tag that the source asks for, if its server can deliver it."""
        tag = self._tags[source] or next(reversed(self.releases[source]), None)
        return tag if tag in self.releases[source] and source not in self.down else None
