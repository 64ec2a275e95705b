"""A response as the frequent requests get it, and the limits under which it is read."""

import sys
import zlib
from collections.abc import Mapping
from contextlib import suppress
from math import inf
from typing import NamedTuple


class RawResponse(NamedTuple):
    """A response, whose header names match in any case. It is not `complete` if its body broke off or was too large."""

    status: int
    headers: Mapping[str, str]
    body: bytes
    complete: bool = True

    @property
    def is_success(self) -> bool:
        return 200 <= self.status < 300


class MemoryAllowance:
    """The memory that the responses to some requests may take together.

    `per_value`: once parsed, even an empty JSON value takes about 64 bytes. With 0, only the text counts.
    """

    def __init__(self, size: int, per_value: int = 64) -> None:
        self.remaining = size
        self._per_value = per_value

    def take(self, data: bytes) -> bool:
        """Subtracts the cost of these bytes, and returns whether they still fit."""
        self.remaining -= len(data) + (self._per_value and self._per_value * sum(map(data.count, b"{[,\n")))
        return self.remaining >= 0


class RequestLimits(NamedTuple):
    """Limits of one request: seconds to connect, seconds in all, and the response's size."""

    connect: float | None = None
    respond: float | None = None
    max_bytes: float = inf
    allowance: MemoryAllowance | None = None


def inflate(body: bytes, limits: RequestLimits) -> bytes | None:
    """Decompresses gzip or deflate, but never beyond the limits. Returns None if the body is too large or damaged."""
    inflater = zlib.decompressobj(zlib.MAX_WBITS | 32)
    max_bytes = sys.maxsize if limits.allowance is None else max(0, limits.allowance.remaining) + 1
    with suppress(zlib.error):
        inflated = inflater.decompress(body, int(min(limits.max_bytes, max_bytes)))
        if (limits.allowance is None or limits.allowance.take(inflated)) and inflater.eof and not inflater.unused_data:
            return inflated
    return None
