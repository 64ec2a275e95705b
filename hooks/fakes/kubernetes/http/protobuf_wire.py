"""Reads the protobuf wire format, as far as Kubernetes uses it. `protobuf` defines the messages."""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

from hooks.fakes.kubernetes.objects import Object

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)

Converter = Callable[[Any], Any]
Message = dict[int, tuple[str, Converter]]
"""Field number -> JSON name and the function that converts the value."""


def read_message(raw: bytes, fields: Message) -> Object:
    """Reads one message. Repeated fields are merged into one list or map."""
    result: Object = {}
    for number, value in _iter_fields(raw):
        if number not in fields:
            continue
        name, convert = fields[number]
        item = convert(value)
        if isinstance(result.get(name), list):
            result[name] += item
        elif isinstance(result.get(name), dict) and isinstance(item, dict):
            result[name] |= item
        elif item is not None:
            result[name] = item
    return result


def _iter_fields(raw: bytes) -> Iterator[tuple[int, Any]]:
    position = 0
    while position < len(raw):
        tag, position = _read_varint(raw, position)
        match tag & 7:
            case 0:
                value, position = _read_varint(raw, position)
                yield tag >> 3, value
            case 2:
                size, start = _read_varint(raw, position)
                position = start + size
                if position > len(raw):
                    raise ValueError("it ends too early")
                yield tag >> 3, raw[start:position]
            case wire:
                raise ValueError(f"wire type {wire} is not used by Kubernetes' messages")


def _read_varint(raw: bytes, position: int) -> tuple[int, int]:
    value = shift = 0
    while True:
        byte = raw[position]
        position += 1
        value |= (byte & 0x7F) << shift
        if byte < 0x80:
            return value, position
        shift += 7


def text(value: bytes) -> str | None:
    return value.decode() or None


def integer(value: int) -> int:
    return value - (1 << 64) if value >= 1 << 63 else value


def message(fields: Message) -> Converter:
    return lambda value: read_message(value, fields)


def repeated(item: Converter) -> Converter:
    return lambda value: [item(value)]


def as_base64(value: bytes) -> str:
    return base64.b64encode(value).decode()


def mapping(item: Converter) -> Converter:
    entry: Message = {1: ("key", bytes.decode), 2: ("value", item)}

    def read_entry(value: bytes) -> Object:
        pair = read_message(value, entry)
        return {pair.get("key", ""): pair.get("value", "")}

    return read_entry


def timestamp(value: bytes) -> str | None:
    """Converts a timestamp; zero means that it is not set. It shows fractions of a second only if there are any."""
    parts = read_message(value, {1: ("seconds", integer), 2: ("nanos", integer)})
    if not parts.get("seconds"):
        return None
    time = _EPOCH + timedelta(seconds=parts["seconds"], microseconds=parts.get("nanos", 0) // 1000)
    return time.strftime("%Y-%m-%dT%H:%M:%S.%fZ" if parts.get("nanos") else "%Y-%m-%dT%H:%M:%SZ")


def text_fields(*names: str) -> Message:
    """Returns text fields, numbered from 1."""
    return {number: (name, text) for number, name in enumerate(names, 1)}
