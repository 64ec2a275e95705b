"""Requests of Metacontroller (mc §2.3)."""

from __future__ import annotations

from pydantic import BaseModel, ConfigDict, Field, field_validator

from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.webhook_api.type_checks import check_types

Related = dict[str, dict[str, Raw]]
"""Objects by `<Kind>.<group>/<version>` (core group: `<Kind>.<version>`) and `<namespace>/<name>`.

The inner key of a cluster-scoped object is only its name.
"""


class Parent(BaseModel):
    """The custom resource that a call is about."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    apiVersion: str = Field(min_length=1)
    kind: str = Field(min_length=1)
    metadata: ObjectMeta
    spec: Raw = Field(default_factory=dict)
    status: Raw | None = None


class _Call(BaseModel):
    model_config = ConfigDict(frozen=True, extra="ignore")

    controller: Raw = Field(default_factory=dict)
    parent: Parent

    @property
    def versions(self) -> set[str]:
        """Returns the webhook versions that the CompositeController declares. The default is v1 (mc §1.3)."""
        declared = dict_at(self.controller, "spec", "hooks").values()
        return {str(hook.get("version") or "v1") for hook in declared if isinstance(hook, dict)}


class SyncCall(_Call):
    """The body of `sync` and `finalize`."""

    children: dict[str, dict[str, Raw]] = Field(default_factory=dict)
    related: Related = Field(default_factory=dict)
    """Related objects, reduced by `trim_metadata`. A very large finalize call has only Namespaces, so absence proves
    nothing.
    """
    finalizing: bool = False

    def with_parent(self, raw: Raw) -> SyncCall:
        """Returns the same call with the live object as its parent."""
        return self.model_copy(update={"parent": Parent.model_validate(raw)})


class CustomizeCall(_Call):
    """The body of `customize`."""


class _Identity(BaseModel):
    name: str
    namespace: str
    uid: str
    resourceVersion: str


class _ReportedObject(BaseModel):
    apiVersion: str
    kind: str
    metadata: _Identity


class DecoratorCall(BaseModel):
    """The body of `wake`. Its object is of any namespaced kind."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    object: Raw

    @field_validator("object")
    @classmethod
    def _check_object(cls, value: Raw) -> Raw:
        _ReportedObject.model_validate(value)
        check_types(value, own=False)
        return value
