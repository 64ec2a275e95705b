"""`ObjectMeta`, the metadata fields that the operators use."""

from datetime import datetime

from pydantic import BaseModel, ConfigDict, Field

from hooks.common.kube_types.objects import FencedObject, Raw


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
    managedFields: tuple[Raw, ...] | None = Field(default=None, exclude=True)
    """An entry may be reduced to a `slim.FieldManager`."""

    @property
    def deleting(self) -> bool:
        return self.deletionTimestamp is not None

    @property
    def path(self) -> str:
        """`namespace/name`, or the name alone."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    def fenced(self, plural: str) -> FencedObject:
        return FencedObject(plural, self.namespace or "", self.name, self.uid, self.resourceVersion)
