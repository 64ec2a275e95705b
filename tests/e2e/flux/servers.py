"""Git, OCI, S3 and Helm repositories behind one loopback socket, with just the requests that Flux makes."""

from __future__ import annotations

import asyncio
import hashlib
import io
import json
import os
import tarfile
from itertools import takewhile
from pathlib import Path
from typing import Any

from starlette.requests import Request
from starlette.responses import Response

from tests.support.artifacts import Repository, chart_version, digest_of
from tests.support.types import Object

MANIFEST = "application/vnd.oci.image.manifest.v1+json"
MODIFIED = "Wed, 01 Jan 2025 00:00:00 GMT"


class RepositoryServers:
    """An ASGI app. Each source has its own repository, whose name is a part of all its paths."""

    def __init__(self, folder: Path, down: set[Repository]) -> None:
        self.host = ""
        self._folder = folder
        self._down = down
        self._responses: dict[str, Response] = {}
        self._charts: dict[Repository, list[Object]] = {}

    def spec(self, source: Repository) -> Object:
        """Returns the fields with which a source finds its repository; for a HelmChart, its HelmRepository."""
        name = _name(source)
        return {
            "GitRepository": {"url": f"http://{self.host}/git/{name}"},
            "OCIRepository": {"url": f"oci://{self.host}/{name}", "insecure": True},
            "Bucket": {"endpoint": self.host, "bucketName": name, "region": "here", "insecure": True},
            "HelmChart": {"url": f"http://{self.host}/charts/{name}"},
        }[source.kind]

    async def release(self, source: Repository, tag: str, archive: bytes) -> str:
        """Adds the newest release. Returns the digest or version that Flux has in its revision."""
        if source.kind == "GitRepository":
            return await self._commit(_name(source), tag, archive)
        if source.kind == "OCIRepository":
            return self._push_to_registry(_name(source), tag, archive)
        if source.kind == "Bucket":
            return self._upload_to_bucket(_name(source), archive)
        return self._add_to_chart_index(source, tag, archive)

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        await (await self._respond(Request(scope, receive)))(scope, receive, send)

    async def _respond(self, request: Request) -> Response:
        parts = request.url.path.strip("/").split("/")
        if any(_name(source) in parts for source in self._down):
            return Response(status_code=403)  # the clients would try again after a 503, for a long time
        if parts[0] != "git":  # an OCI client first checks /v2
            return self._responses.get("/".join(parts), Response(status_code=200 if parts == ["v2"] else 404))
        if request.method == "GET":
            refs = await self._git(parts[1], "upload-pack", "--stateless-rpc", "--advertise-refs", ".")
            media = "application/x-git-upload-pack-advertisement"
            # Git's packet format: each line begins with its length.
            return Response(b"001e# service=git-upload-pack\n0000" + refs, media_type=media)
        packed = await self._git(parts[1], "upload-pack", "--stateless-rpc", ".", stdin=await request.body())
        return Response(packed, media_type="application/x-git-upload-pack-result")

    async def _commit(self, name: str, tag: str, archive: bytes) -> str:
        if not (self._folder / name).exists():
            (self._folder / name).mkdir()
            await self._git(name, "init", "--bare", "--initial-branch=main")
        script = b"commit refs/heads/main\ncommitter test <test@example.org> 0 +0000\ndata 0\n"
        for path, content in _files(archive).items():
            script += b"M 644 inline %b\ndata %d\n%b\n" % (path.encode(), len(content), content)
        script += f"reset refs/tags/{tag}\nfrom refs/heads/main\n".encode()
        await self._git(name, "fast-import", "--quiet", "--force", stdin=script)
        return f"sha1:{(await self._git(name, 'rev-parse', 'main')).decode().strip()}"

    async def _git(self, name: str, *arguments: str, stdin: bytes | None = None) -> bytes:
        pipe, env = asyncio.subprocess.PIPE, {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
        process = await asyncio.create_subprocess_exec(
            "git", *arguments, cwd=self._folder / name, env=env, stdin=pipe, stdout=pipe, stderr=pipe
        )
        printed, error = await process.communicate(stdin)
        assert process.returncode == 0, error
        return printed

    def _push_to_registry(self, name: str, tag: str, archive: bytes) -> str:
        def blob(data: bytes, media: str) -> Object:
            self._responses[f"v2/{name}/blobs/{digest_of(data)}"] = Response(data)
            return {"mediaType": f"application/vnd.cncf.flux.{media}", "digest": digest_of(data), "size": len(data)}

        parts = {"config": blob(b"{}", "config.v1+json"), "layers": [blob(archive, "content.v1.tar+gzip")]}
        manifest = json.dumps({"schemaVersion": 2, "mediaType": MANIFEST, **parts}).encode()
        response = Response(manifest, headers={"Docker-Content-Digest": digest_of(manifest)}, media_type=MANIFEST)
        for reference in (tag, "latest", digest_of(manifest)):
            self._responses[f"v2/{name}/manifests/{reference}"] = response
        return digest_of(manifest)

    def _upload_to_bucket(self, name: str, archive: bytes) -> str:
        listed, index = "", ""
        for path, content in sorted(_files(archive).items()):
            etag = hashlib.sha256(content).hexdigest()
            self._responses[f"{name}/{path}"] = Response(content, headers={"ETag": etag, "Last-Modified": MODIFIED})
            listed += f"<Contents><Key>{path}</Key><ETag>{etag}</ETag><Size>{len(content)}</Size></Contents>"
            index += f"{path} {etag}\n"
        self._responses[name] = Response(f"<ListBucketResult>{listed}</ListBucketResult>")
        missing = "<Error><Code>NoSuchKey</Code></Error>"
        self._responses.setdefault(f"{name}/.sourceignore", Response(missing, status_code=404))
        return digest_of(index.encode())

    def _add_to_chart_index(self, source: Repository, tag: str, archive: bytes) -> str:
        folder, version = f"charts/{_name(source)}", chart_version(tag)
        chart = {"apiVersion": "v2", "name": source.name, "version": version, "urls": [f"{version}.tgz"]}
        # Flux takes the highest version, so a release that is published again must end the index.
        earlier = self._charts.get(source, [])
        self._charts[source] = [*takewhile(lambda other: other["version"] != version, earlier), chart]
        self._responses[f"{folder}/{version}.tgz"] = Response(archive)
        index = {"apiVersion": "v1", "entries": {source.name: self._charts[source]}}
        self._responses[f"{folder}/index.yaml"] = Response(json.dumps(index))
        return version


def _name(source: Repository) -> str:
    return f"{source.namespace}-{source.name}"


def _files(archive: bytes) -> dict[str, bytes]:
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        return {item.name: file.read() for item in tar if (file := tar.extractfile(item))}
