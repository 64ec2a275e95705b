"""`Raw`, an object as plain JSON, its getters, and `ObjectMeta`, the metadata fields that the operators use."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, NamedTuple

from pydantic import BaseModel, ConfigDict, Field

Raw = dict[str, Any]
Changes = Mapping[str, str | None]
"""Labels or annotations to set. None removes a key."""


def dig(item: Any, *steps: str | int) -> Any:
    """Returns the value at a path of keys and indexes in untyped JSON, or None if a step is missing."""
    for step in steps:
        if isinstance(step, int):
            item = item[step] if isinstance(item, list) and len(item) > step else None
        else:
            item = item.get(step) if isinstance(item, dict) else None
    return item


def dict_at(item: Any, *steps: str | int) -> Raw:
    """Like `dig`, for an object. Any other value gives an empty dict."""
    found = dig(item, *steps)
    return found if isinstance(found, dict) else {}


def raw_at(item: Any, path: str) -> Any:
    """Like `dig`, for a dotted path. It also accepts read-only mappings."""
    for step in path.split("."):
        if not isinstance(item, (dict, Mapping)):
            return None
        item = item.get(step)
    return item


class FencedObject(NamedTuple):
    """The target of a write that the API server refuses unless the object still has this UID and version."""

    plural: str
    namespace: str
    name: str
    uid: str
    resource_version: str


class ObjectMeta(BaseModel):
    model_config = ConfigDict(frozen=True, extra="ignore")

    name: str = Field(min_length=1)
    uid: str = Field(min_length=1)
    namespace: str | None = None
    resourceVersion: str = ""
    generation: int = 0
    labels: dict[str, str] = Field(default_factory=dict)
    annotations: dict[str, str] = Field(default_factory=dict)
    finalizers: tuple[str, ...] = ()
    creationTimestamp: datetime | None = None
    deletionTimestamp: datetime | None = None

    @property
    def deleting(self) -> bool:
        return self.deletionTimestamp is not None

    @property
    def path(self) -> str:
        """`namespace/name`, or the name alone."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    def fenced(self, plural: str) -> FencedObject:
        return FencedObject(plural, self.namespace or "", self.name, self.uid, self.resourceVersion)
