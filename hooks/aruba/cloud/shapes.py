"""Knows the shape of the bodies of each collection: which version to request, and how to read a response."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from hooks.aruba.cloud.overrides import Overrides, no_overrides, override_response
from hooks.aruba.model.kind import DEFAULT_VERSION, Collection, Versions
from hooks.aruba.model.live import Live


class BodyParser:
    """Parses response bodies, including those of collections that lack `metadata` and `properties`.

    `overrides` returns the current value of the setting `cloud-overrides`.
    """

    def __init__(
        self, collections: Iterable[Collection] = (), overrides: Callable[[], Overrides] = no_overrides
    ) -> None:
        self.overrides = overrides
        declared = list(collections)
        self._flat = [(item, item.flat) for item in declared if item.flat]
        self._versioned = [item for item in declared if item.versions != Versions()]

    def api_version(self, method: str, path: str) -> str:
        """Returns the version of the API for a request. All requests get it here, so no caller can use another one."""
        versions = (collection.version_of(method, path) for collection in self._versioned)
        return next(filter(None, versions), DEFAULT_VERSION)

    def parse(self, path: str, body: Mapping[str, Any]) -> Live:
        """Returns the resource in a body. `path` is the path of its collection."""
        live = next((shape.live(path, body) for collection, shape in self._flat if collection.ids(path)), Live(body))
        overrides = self.overrides()
        return override_response(overrides, path, live) if overrides else live

    def id_member(self, path: str) -> str:
        """Returns the member that identifies a resource of the collection at `path`."""
        return next((collection for collection, _ in self._flat if collection.ids(path)), Collection(path)).id_member


DEFAULT_PARSER = BodyParser()
