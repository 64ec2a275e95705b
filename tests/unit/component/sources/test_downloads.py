"""Downloads and their cache, also with servers that are slow, broken or hostile."""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import Response, StreamingResponse

from hooks.common.http import AsyncClient, clients
from hooks.component import archive
from hooks.component.model.faults import FaultCause
from hooks.component.sources import download, unpacker
from hooks.component.sources.cache import ArchiveCache
from hooks.component.sources.download import ArchiveAddress, Downloader
from hooks.component.sources.unpacker import IDLE_TTL, REFUSAL_TTL, Unpacker
from hooks.fakes.loopback import Loopback
from tests.support.artifacts import ArtifactServer, digest_of, pack, serving_artifacts
from tests.support.time import LoopClock

FILES = {"a": bytes(10_000)}
ARCHIVE = pack(FILES)
DIGEST = digest_of(ARCHIVE)


class ServerWithCache(ArtifactServer):  # `put` serves an archive, and `downloads` has the path of each GET
    def __init__(self, size=archive.MAX_UNPACKED_BYTES):  # the capacity of the cache, in unpacked bytes
        net = Loopback({})
        super().__init__(net)
        self.cache = ArchiveCache(AsyncClient(transport=net), Unpacker(LoopClock(), size), LoopClock())

    async def files(self, path="/a", digest=DIGEST, version_header="", namespace="red"):
        """Returns the files or a fault. With a `version_header`, `digest` is that header's value, not a checksum."""
        address = ArchiveAddress(self.url + path, digest, version_header)
        return await self.cache.get(address, namespace)

    def respond_slowly(self, seconds):
        async def chunks():
            yield ARCHIVE[:-1]
            await asyncio.sleep(seconds)
            yield ARCHIVE[-1:]

        self.answers["/a"] = StreamingResponse(chunks())  # the response for this path


@pytest.mark.real_time
async def test_an_archive_with_content_encoding_gzip_is_downloaded_intact_and_no_cookie_is_kept():
    async with serving_artifacts() as artifacts, clients.outbound_client() as client:
        url = artifacts.put("/a", ARCHIVE, **{"content-encoding": "gzip", "set-cookie": "a=b"})
        assert (await Downloader(client, Unpacker(LoopClock())).download(ArchiveAddress(url, DIGEST))).files == FILES
        assert not client.cookies


async def test_passes_share_one_download_which_outlasts_them():
    server = ServerWithCache()
    server.respond_slowly(seconds=60)
    for waiting in await asyncio.gather(server.files(), server.files()):
        assert "waiting for the download" in waiting.text
    await asyncio.sleep(60)
    assert await server.files() == FILES
    assert server.downloads == ["/a"]


async def test_a_download_that_never_ends_is_reported_and_tried_again():
    server = ServerWithCache()
    server.respond_slowly(seconds=1000)
    await server.files()  # starts the download
    await asyncio.sleep(download.DOWNLOAD_TIMEOUT)
    server.put("/a", ARCHIVE)
    assert "the response did not complete in time" in (await server.files()).text
    assert await server.files() == FILES


async def test_large_downloads_of_one_namespace_run_one_at_a_time_and_small_ones_do_not_wait(monkeypatch):
    small = pack({"b": ""})
    monkeypatch.setattr(download, "MAX_SMALL_BYTES", len(small))
    server = ServerWithCache()
    server.respond_slowly(seconds=60)
    server.put("/large", ARCHIVE)
    server.put("/small", small)
    await server.files()
    assert (await server.files("/large")).cause is FaultCause.DOWNLOADING
    assert await server.files("/small", digest_of(small)) == {"b": b""}
    server.put("/other", ARCHIVE)
    assert await server.files("/other", namespace="blue") == FILES
    async with asyncio.timeout(1):
        await server.cache.aclose()


async def test_a_download_is_aborted_at_the_size_limit(monkeypatch):
    monkeypatch.setattr(archive, "MAX_PACKED_BYTES", 10)
    server = ServerWithCache()
    server.respond_slowly(seconds=1000)
    assert "the archive is larger than" in (await server.files()).text


async def test_unpacking_lets_other_tasks_run_and_has_a_time_limit(monkeypatch):
    monkeypatch.setattr(unpacker, "UNPACK_TIMEOUT", 0)
    server, data = ServerWithCache(), pack({"a": bytes(8 << 20)})
    server.put("/a", data)
    assert "to unpack" in (await server.files(digest=digest_of(data))).text


async def test_a_wrong_digest_is_refused_and_remembered_for_a_while():
    server = ServerWithCache()
    server.put("/a", pack({"b": ""}))
    refused = await server.files()
    assert refused.cause is FaultCause.REFUSED  # the source is wrong, as opposed to unreachable
    assert f"not {DIGEST}" in refused.text
    server.put("/a", ARCHIVE)
    assert await server.files() == refused
    await asyncio.sleep(REFUSAL_TTL + 1)  # for REFUSAL_TTL, a refused archive is not tried again
    assert await server.files() == FILES
    assert "cannot be checked" in (await server.files(digest="blake3:00")).text


async def test_an_etag_identifies_an_archive_only_for_its_url_and_is_never_a_checksum():
    server = ServerWithCache()
    server.put("/evil", pack({"evil": ""}), etag=DIGEST)
    server.put("/a", ARCHIVE, etag=DIGEST)
    assert await server.files("/evil", version_header="ETag") == {"evil": b""}
    assert await server.files("/a", version_header="ETag") == FILES
    assert (await server.files("/evil")).cause is FaultCause.REFUSED
    assert (await server.files("/a", digest="an older one", version_header="ETag")).cause is FaultCause.VERSION_GONE


@pytest.mark.parametrize("target", ["/a", "file:///etc/passwd", "http://artifacts.test:99999/b", "http://[", "//xn--"])
async def test_a_redirect_loop_or_an_invalid_location_fails_the_download(target):
    server = ServerWithCache()
    server.answers["/a"] = Response(status_code=302, headers={"location": target})
    assert "the download failed" in (await server.files()).text


async def test_the_cache_drops_the_least_recently_used_and_the_unused():
    server = ServerWithCache(size=25_000)  # room for two archives

    async def get(name):
        server.put(f"/{name}", data := pack({name: FILES["a"]}))
        assert await server.files(f"/{name}", digest_of(data)) == {name: FILES["a"]}

    for name in "abacab":
        await get(name)
    assert server.downloads == ["/a", "/b", "/c", "/b"]
    for _ in range(2):
        await asyncio.sleep(IDLE_TTL - 1)  # unused files are dropped after IDLE_TTL
        await get("a")
    await get("b")
    assert server.downloads[4:] == ["/b"]


async def test_the_same_archive_at_two_addresses_is_unpacked_once():
    server = ServerWithCache()
    server.put("/a", ARCHIVE)
    server.put("/b", ARCHIVE)
    assert await server.files("/a") is await server.files("/b")
