"""An object of the lifecycle machine, with everything that is needed to check its status."""

from __future__ import annotations

from datetime import datetime
from typing import Any, NamedTuple

from hooks.fakes.aruba_cloud.resource import Resource
from tests.properties.lifecycle.fulfilled import differences
from tests.support.checks import condition
from tests.support.manifests import TARGETS
from tests.support.types import Object

DETACHABLE = ("dataVolumeReferences", "elasticIPReference")
"""References that a server gives up while it is being deleted."""


class Case(NamedTuple):
    """One object, its resource if that exists, and all other objects and resources."""

    item: Object
    resource: Resource | None
    objects: dict[tuple[str, str], Object]
    living: dict[str, Resource]
    now: datetime
    refused: bool
    """The last write for the resource got a 400."""

    @property
    def name(self) -> str:
        return str(self.item["metadata"]["name"])

    @property
    def kind(self) -> str:
        return str(self.item["kind"])

    @property
    def status(self) -> Object:
        return dict(self.item.get("status") or {})

    @property
    def message(self) -> str:
        return str(self.status.get("message") or "")

    @property
    def ready(self) -> Object:
        return condition(self.item, "Ready")

    def annotation(self, name: str) -> str | None:
        found = self.item["metadata"].get("annotations", {}).get(f"arubacloud.com/{name}")
        return None if found is None else str(found)

    def differences(self) -> dict[str, tuple[Any, Any]]:
        return {} if self.resource is None else differences(self.item, self.resource, self.ids)

    def ids(self, field: str, value: Any) -> set[str]:
        kind = TARGETS[field]
        refs = value if isinstance(value, list) else [value] if value else []
        found = [self.objects[kind, ref["name"]] for ref in refs if (kind, ref["name"]) in self.objects]
        wanted = [o for o in found if field not in DETACHABLE or not leaving(o)]
        return {o["status"]["resourceID"] for o in wanted if o.get("status", {}).get("resourceID")}


def leaving(item: Object) -> bool:
    return "deletionTimestamp" in item["metadata"]
