"""Turns the bodies of responses into resources."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from hooks.aruba.model.kind import Collection
from hooks.aruba.model.live import Live


class BodyParser:
    """Knows the collections whose bodies are flat."""

    def __init__(self, collections: Iterable[Collection] = ()) -> None:
        self._flat = [(item, item.flat) for item in collections if item.flat]

    def parse(self, path: str, body: Mapping[str, Any]) -> Live:
        """`path` is that of the collection."""
        return next((shape.live(path, body) for collection, shape in self._flat if collection.ids(path)), Live(body))


DEFAULT_PARSER = BodyParser()
