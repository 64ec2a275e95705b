"""Turns the bodies of responses into resources."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from hooks.aruba.model.kind import Collection
from hooks.aruba.model.live import Live


class Shapes:
    """Knows the collections whose bodies are flat."""

    def __init__(self, collections: Iterable[Collection] = ()) -> None:
        self._flat = [(one, one.flat) for one in collections if one.flat]

    def live(self, path: str, body: Mapping[str, Any]) -> Live:
        """`path` is that of the collection."""
        return next((shape.live(path, body) for one, shape in self._flat if one.ids(path)), Live(body))


USUAL = Shapes()
