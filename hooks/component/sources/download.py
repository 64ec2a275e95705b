"""Downloads, checks and unpacks an archive, within limits of size and time."""

from __future__ import annotations

import asyncio
import hashlib
import io
from contextlib import AsyncExitStack
from itertools import islice
from typing import NamedTuple

from hooks.component import archive
from hooks.component.archive import MIB, Files
from hooks.component.model.faults import Cause, Fault, refused
from hooks.component.sources.web import ANY, FAILURES, Allowed, Forbidden, Throttled, requested, throttled, why
from hooks.component.turns import Turns
from hooks.http import AsyncClient, Response

DOWNLOAD_TIME = 120.0
UNPACK_TIME = 20.0
SMALL = 4 * MIB
"""Bytes that any download may hold. Larger ones take turns, and a slow one never delays a small one."""
LARGE_AT_ONCE = 2
"""Larger downloads at the same time. A Namespace has at most one."""
STEPS = 100
"""Steps of unpacking, a few milliseconds in all, after which other tasks run."""
ALGORITHMS = ("sha1", "sha256", "sha384", "sha512")


class Address(NamedTuple):
    """Identifies an archive. The digest alone does not: any server can claim any ETag."""

    url: str
    digest: str
    header: str = ""
    """The header that has the digest. Without one, the digest is a checksum of the form `sha256:<hex>`."""
    allowed: Allowed = ANY
    """Where redirects may lead. Files that came from elsewhere must not be found in the cache."""


Downloaded = Files | Fault | Throttled


class Downloader:
    def __init__(self, client: AsyncClient) -> None:
        self._client = client
        self._large = Turns(LARGE_AT_ONCE)
        self._unpacking = Turns(1)
        """Even a small archive can need all the memory that one archive may have."""

    async def download(self, address: Address, namespace: str = "") -> Downloaded:
        """Returns the files, in the turn of this Namespace."""
        if not address.header and address.digest.partition(":")[0] not in ALGORITHMS:
            return refused(f"the digest {address.digest} cannot be checked: let Flux use sha256, sha384 or sha512")
        async with AsyncExitStack() as held:
            request = requested(self._client, "GET", address.url, allowed=address.allowed)
            try:
                async with asyncio.timeout(DOWNLOAD_TIME), request as responses:
                    data = _unusable(address, responses) or await self._read(address, responses[-1], held, namespace)
            except Forbidden as failure:
                return refused(str(failure))
            except FAILURES as failure:
                return Fault(
                    Cause.SOURCE_UNREACHABLE,
                    f"the download failed ({why(failure)}): check the server and the network policies",
                )
            return await self._unpack(data, namespace) if isinstance(data, bytes) else data

    async def _read(self, address: Address, response: Response, held: AsyncExitStack, namespace: str) -> bytes | Fault:
        data = io.BytesIO()
        checksum = hashlib.new("sha256" if address.header else address.digest.partition(":")[0])
        async for chunk in response.aiter_raw():  # the library would decode a Content-Encoding without a limit
            size = data.tell() + len(chunk)
            if size > archive.PACKED:
                return refused(f"the archive is larger than {archive.PACKED // MIB} MiB: leave files out")
            if data.tell() <= SMALL < size:
                await held.enter_async_context(self._large.take(namespace))
            data.write(chunk)
            checksum.update(chunk)
        found = f"{checksum.name}:{checksum.hexdigest()}"
        if not address.header and found != address.digest:
            return refused(f"the archive has the digest {found}, not {address.digest}: let Flux fetch the source again")
        return data.getvalue()

    async def _unpack(self, data: bytes, namespace: str) -> Files | Fault:
        steps = archive.unpacking(data)
        try:
            async with self._unpacking.take(namespace), asyncio.timeout(UNPACK_TIME):
                while True:
                    for result in islice(steps, STEPS):
                        if result is not None:
                            return refused(result) if isinstance(result, str) else result
                    await asyncio.sleep(0)
        except TimeoutError:
            return refused(f"the archive takes more than {UNPACK_TIME:.0f} s to unpack: leave files out")


def _unusable(address: Address, responses: list[Response]) -> Fault | Throttled | None:
    """Finds out before the download whether the server sends the wanted version."""
    if failure := throttled(responses[-1]):
        return failure
    status = responses[-1].status_code
    if status != 200:
        reason = Cause.VERSION_GONE if status in (404, 410) else Cause.MISSING
        return Fault(reason, f"the server answered {status} to the download: waiting until it serves the archive")
    sent = next(filter(None, (response.headers.get(address.header) for response in responses)), address.digest)
    if sent != address.digest:
        text = f"{address.header} was {address.digest}, but the download has {sent}: waiting until they are equal"
        return Fault(Cause.VERSION_GONE, text)
    return None
