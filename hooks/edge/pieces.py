"""Parses a large hook call while it arrives, one Kubernetes object at a time.

Neither the whole text nor all of its objects are ever in memory, and other calls run between two pieces.
"""

from __future__ import annotations

import asyncio
import codecs
import json
import re
from collections.abc import AsyncIterator
from typing import Any

from pydantic_core import from_json, to_json

from hooks.contract.controller import Guests
from hooks.edge.memory import weight
from hooks.meta.nesting import DEPTH, cut, cut_text, too_deep
from hooks.meta.objects import Raw
from hooks.meta.slim import trim

PIECE = 256 * 2**10
"""Characters that are parsed without a pause, unless one object has more."""
LARGEST_OBJECT = 4 * 2**20
"""Characters of one object. etcd stores 1.5 MiB, and the API server accepts 3 MiB."""
ENTRY = 200
"""Bytes of memory for an entry in a mapping, beside the letters of its key."""
GUESTS = 2**18
"""Characters of all guests without a proof that a call keeps: enough for 30 usual objects."""
LEVELS = DEPTH - 10
"""What a call keeps of an object with more levels than pydantic reads."""
NAMESPACES = "Namespace.v1"
_TOKEN = re.compile(r"[^ \t\r\n]")


class TooLarge(Exception):
    """The arguments are what is wrong and what to do."""


class _Text:
    """JSON that arrives in parts. All methods raise ValueError if it is not valid."""

    def __init__(self, parts: AsyncIterator[bytes], any_depth: bool) -> None:
        self._any_depth = any_depth
        self._parts = parts
        self._decode = codecs.getincrementaldecoder("utf-8")().decode
        self._scan = json.JSONDecoder().raw_decode
        self._text = ""
        self._at = self._last_size = 0
        self._ended = False

    async def peek(self) -> str:
        """Returns the next character that is no white space, or an empty string at the end."""
        while (found := _TOKEN.search(self._text, self._at)) is None:
            if self._ended:
                return ""
            self._at = len(self._text)
            await self._read(PIECE)
        self._at = found.start()
        return found[0]

    async def keys(self) -> AsyncIterator[str]:
        """Yields the keys of a mapping. The caller reads each value."""
        await self._expect("{")
        first = True
        while await self.peek() != "}":
            if not first:
                await self._expect(",")
            first = False
            if await self.peek() != '"':
                raise ValueError("expected a key")
            key = await self.value()
            await self._expect(":")
            yield from_json(to_json(key))
        self._at += 1

    async def value(self) -> Any:
        if await self.peek() == "{" and len(self._text) - self._at <= self._last_size:
            await self._read(self._last_size + PIECE)  # neighbours are alike, and a failed attempt is wasted
        while True:
            try:
                value, end = self._scan(self._text, self._at)
            except json.JSONDecodeError as fault:
                if self._ended:
                    raise ValueError(fault.msg) from None
            except RecursionError:
                if self._cut():
                    continue
            else:
                if self._ended or end + len("e+") < len(self._text):  # a number could continue
                    self._last_size = end - self._at if isinstance(value, dict) else self._last_size
                    self._at = end
                    return value
            size = len(self._text) - self._at
            if size >= LARGEST_OBJECT:
                raise ValueError(f"an object does not end within {LARGEST_OBJECT} characters")
            await self._read(2 * size + PIECE)

    def _cut(self) -> bool:
        """Removes the levels that are too deep to parse. Returns False if it needs more text for that."""
        if not self._any_depth:
            raise ValueError("too many levels of lists and objects")
        rest = self._text[self._at :]
        self._text, self._at = cut_text(rest), 0
        if self._ended and len(self._text) == len(rest):
            raise ValueError("a deep list or object does not end")
        return len(self._text) < len(rest)

    async def _expect(self, mark: str) -> None:
        if await self.peek() != mark:
            raise ValueError(f"expected {mark}")
        self._at += 1

    async def _read(self, wanted: int) -> None:
        """Forgets what was parsed, and reads until `wanted` characters are at hand."""
        await asyncio.sleep(0)
        text, self._text, self._at = self._text[self._at :], "", 0
        while len(text) < min(wanted, LARGEST_OBJECT) and not self._ended:
            part = await anext(self._parts, None)
            self._ended = part is None
            text += self._decode(part or b"", self._ended)
        self._text = text


class Pieces:
    """Reads one call into at most `room` bytes of memory; `group` is as for `trim`.

    With `may_leave_out`, related objects that do not fit are left out: all of them, so that a pass never takes a part
    for the whole. Namespaces stay, because they carry policies.

    Guests from other Namespaces that have no proof share a small room. Those beyond it are skipped.
    """

    def __init__(
        self,
        parts: AsyncIterator[bytes],
        group: str,
        room: int,
        may_leave_out: bool,
        guests: Guests | None = None,
        *,
        any_depth: bool = False,
    ) -> None:
        self.weight = 0
        self.left_out = False
        self.among_guests = False
        """Whether it is reading a kind in `guests` now."""
        self._guests, self._guest_room, self._home = guests or {}, GUESTS, ""
        self._parent: Raw = {}
        self._text = _Text(parts, any_depth)
        self._any_depth = any_depth
        self._group = group
        self._room = room
        self._may_leave_out = may_leave_out
        self._related: dict[str, Raw] = {}
        self._dispensable = 0

    async def read(self) -> Raw:
        """Returns the body. Raises ValueError or RecursionError for invalid JSON, and `TooLarge`."""
        body: Raw = {"related": self._related}
        async for key in self._text.keys():
            if key == "related":
                match body.get("parent"):
                    case {"metadata": {"namespace": home}}:
                        self._home, self._parent = f"{home}/", body["parent"]
                async for kind in self._text.keys():
                    self.among_guests = kind in self._guests
                    await self._objects(kind)
                self.among_guests = False
            else:
                self._keep(body, key, await self._text.value())
        if await self._text.peek():
            raise ValueError("text follows the end of the call")
        return body

    async def _objects(self, kind: str) -> None:
        self._keep(self._related, kind, {})
        async for name in self._text.keys():
            item = trim(await self._text.value(), self._group)
            if (kind == NAMESPACES or not self.left_out) and self._admits(kind, name, item):
                self._keep(self._related[kind], name, item, kind != NAMESPACES)

    def _admits(self, kind: str, name: str, item: Any) -> bool:
        if not self.among_guests or name.startswith(self._home):
            return True
        if isinstance(item, dict) and self._guests[kind](self._parent, item):
            return True
        size = len(to_json(item))
        if size > self._guest_room:
            return False
        self._guest_room -= size
        return True

    def _keep(self, into: Raw, key: str, value: Any, dispensable: bool = False) -> None:
        try:
            self._store(into, key, value, dispensable)
        except ValueError:  # pydantic's limit of levels. Such an object must still get its status, and be deleted
            if not self._any_depth or not too_deep(value, LEVELS):
                raise
            self._store(into, key, cut(value, LEVELS), dispensable)

    def _store(self, into: Raw, key: str, value: Any, dispensable: bool) -> None:
        text = to_json(value)
        size = ENTRY + len(key) + weight(text)
        self.weight += size
        self._dispensable += size if dispensable else 0
        if self.weight > self._room and self._may_leave_out and not self.left_out:
            self.left_out = True
            self.weight -= self._dispensable
            for kind in self._related.keys() - {NAMESPACES}:
                self._related[kind].clear()
        if self.weight > self._room:
            error = f"the objects in the body need more than {self._room} bytes of memory"
            raise TooLarge(error, "reference fewer or smaller objects")
        if not (dispensable and self.left_out):
            into[key] = from_json(text, allow_inf_nan=False)  # as strict as for small calls, and it shares equal texts
