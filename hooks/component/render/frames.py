"""What the hooks and the render worker send each other: messages, each after its length."""

from __future__ import annotations

import struct

LENGTH = struct.Struct(">Q")

REPLY_BYTES = 32 * 2**20
"""Largest set of objects that a Component can have, as JSON."""


def framed(message: bytes) -> bytes:
    return LENGTH.pack(len(message)) + message
