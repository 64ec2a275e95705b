"""Frames the messages on the pipe between the webhook server and a render worker: each is preceded by its length."""

import struct

LENGTH_PREFIX = struct.Struct(">Q")

MAX_REPLY_BYTES = 32 * 2**20
"""Largest set of objects that a Component can have, as JSON."""


def encode_frame(message: bytes) -> bytes:
    return LENGTH_PREFIX.pack(len(message)) + message
