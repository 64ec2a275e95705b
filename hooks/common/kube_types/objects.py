"""`Raw`, an object as plain JSON, and `ObjectMeta`, the metadata fields that the operators use."""

from datetime import datetime
from typing import Any

from pydantic import BaseModel, ConfigDict, Field

Raw = dict[str, Any]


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
