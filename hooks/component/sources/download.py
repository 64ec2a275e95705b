"""Downloads, checks and unpacks an archive, within limits of size and time."""

import asyncio
import hashlib
import io
from contextlib import AsyncExitStack
from typing import NamedTuple

from hooks.common.http import AsyncClient, Response
from hooks.component import archive
from hooks.component.archive import MIB
from hooks.component.fair_share import FairShareLimiter
from hooks.component.model.faults import Fault, FaultCause, refused
from hooks.component.sources.unpacker import Unpacked, Unpacker
from hooks.component.sources.untrusted_http import (
    ANY_URL,
    REQUEST_ERRORS,
    AllowedUrls,
    ForbiddenUrlError,
    Throttled,
    describe_error,
    read_throttle,
    send_request,
)

DOWNLOAD_TIMEOUT = 120.0
MAX_SMALL_BYTES = 4 * MIB
"""A download needs a slot only beyond this size, so a slow large download never delays a small one."""
LARGE_SLOTS = 2
"""Larger downloads at the same time. A Namespace has at most one."""
ALGORITHMS = ("sha1", "sha256", "sha384", "sha512")


class ArchiveAddress(NamedTuple):
    """Identifies an archive. The digest alone does not: any server can claim any ETag."""

    url: str
    digest: str
    header: str = ""
    """The header that has the digest. Without one, the digest is a checksum of the form `sha256:<hex>`."""
    allowed: AllowedUrls = ANY_URL
    """Where redirects may lead. Files that came from elsewhere must not be found in the cache."""


class Downloader:
    def __init__(self, client: AsyncClient, unpacker: Unpacker) -> None:
        self._client = client
        self._large = FairShareLimiter(LARGE_SLOTS)
        self._unpacker = unpacker

    async def download(self, address: ArchiveAddress, namespace: str = "") -> Unpacked | Fault | Throttled:
        """Returns the files of an archive, within the fair share of this Namespace."""
        if not address.header and address.digest.partition(":")[0] not in ALGORITHMS:
            return refused(
                f"the digest {address.digest} cannot be checked: configure Flux to use sha256, sha384 or sha512"
            )
        async with AsyncExitStack() as slots:
            request = send_request(self._client, "GET", address.url, allowed=address.allowed)
            try:
                async with asyncio.timeout(DOWNLOAD_TIMEOUT), request as chain:
                    fault = _check_response(address, chain)
                    data = fault or await self._read_body(address, chain[-1], slots, namespace)
            except ForbiddenUrlError as failure:
                return refused(str(failure))
            except REQUEST_ERRORS as failure:
                message = f"the download failed ({describe_error(failure)}): check the server and the network policies"
                return Fault(FaultCause.SOURCE_UNREACHABLE, message)
            result = await self._unpacker.unpack(data, namespace) if isinstance(data, bytes) else data
            return refused(result) if isinstance(result, str) else result

    async def _read_body(
        self, address: ArchiveAddress, response: Response, slots: AsyncExitStack, namespace: str
    ) -> bytes | Fault:
        data = io.BytesIO()
        checksum = hashlib.new("sha256" if address.header else address.digest.partition(":")[0])
        async for chunk in response.aiter_raw():  # the library would decode a Content-Encoding without a limit
            size = data.tell() + len(chunk)
            if size > archive.MAX_PACKED_BYTES:
                return refused(f"the archive is larger than {archive.MAX_PACKED_BYTES // MIB} MiB: leave files out")
            if data.tell() <= MAX_SMALL_BYTES < size:
                await slots.enter_async_context(self._large.acquire(namespace))
            data.write(chunk)
            checksum.update(chunk)
        found = f"{checksum.name}:{checksum.hexdigest()}"
        if not address.header and found != address.digest:
            return refused(
                f"the archive has the digest {found}, not {address.digest}: make Flux fetch the source again"
            )
        return data.getvalue()


def _check_response(address: ArchiveAddress, responses: list[Response]) -> Fault | Throttled | None:
    """Finds out before the download whether the server sends the wanted version."""
    if failure := read_throttle(responses[-1]):
        return failure
    status = responses[-1].status_code
    if status != 200:
        reason = FaultCause.VERSION_GONE if status in (404, 410) else FaultCause.MISSING
        return Fault(reason, f"the server answered {status} to the download: waiting until it serves the archive")
    sent = next(filter(None, (response.headers.get(address.header) for response in responses)), address.digest)
    if sent != address.digest:
        text = f"{address.header} was {address.digest}, but the download has {sent}: waiting until they match"
        return Fault(FaultCause.VERSION_GONE, text)
    return None
