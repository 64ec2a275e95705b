"""What a CRD tells delivery tools about its kind (docs/reference/component-operator/kind-descriptions.md).

An operator or an administrator writes it as JSON into an annotation. The Component operator reads it.
"""

from typing import Annotated, Self

from pydantic import BaseModel, ConfigDict, Field, model_validator

KIND_DESCRIPTION = "component-operator.cs.sap.com/kind-description"
RESTORE = "restore"

_PATH = r"(spec|status)(\.([-\w]+|\*))*"
FieldPath = Annotated[str, Field(pattern=f"^{_PATH}$")]
"""A dotted path, in which `*` means each item of a list."""
_Name = Annotated[str, Field(min_length=1)]


class _Model(BaseModel):
    """An unknown key is an error, because a misspelt one would silently protect nothing."""

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)


class ObjectSwitch(_Model):
    """A setting of one object. Its annotation decides, then that of its Namespace, then the field."""

    annotation: _Name | None = None
    off: str = "false"
    """The only value of the annotation that turns the setting off."""
    namespace: bool = False
    """The annotation on a Namespace is the default for its objects."""
    field: FieldPath | None = None
    on: str = "true"
    """The only value of the field that turns the setting on."""
    inherited: bool = True
    """The setting also applies to the parts of the object."""

    @model_validator(mode="after")
    def _check_source(self) -> Self:
        if not (self.annotation or self.field):
            raise ValueError("set annotation or field")
        return self


class Reference(_Model):
    """A field that names other objects. Its value is a name, a map with `name` and `namespace`, or a list of those."""

    field: FieldPath
    kind: _Name
    group: str | None = None
    """The default is the group of the described kind."""
    content: bool = False
    """In `partOf`: the object is the data of its parent, such as a database in a server.

    In `uses`: the object is a backup of the target, and may outlive it.
    """
    follows: bool = False
    """In `uses`: the field also has the `key` of a Secret, and each new value there overwrites the external one."""
    idField: FieldPath | None = None
    """The field with the target's ID. Without that ID, a reference from another Namespace does not count."""


class IrreversibleField(_Model):
    """A field whose live value a rollback keeps."""

    field: FieldPath
    grows: bool = False
    """A reapply keeps the live value too. Of two integers, the higher one is kept."""
    ifFailed: Annotated[str, Field(pattern=f"^({RESTORE}|{_PATH})$")] | None = None
    """If the object has failed: `restore` the manifest's value, or use this field, which has the value in effect."""

    @model_validator(mode="after")
    def _check_path(self) -> Self:
        if self.ifFailed and "*" in self.field:
            raise ValueError("ifFailed needs a field without *")
        return self


class Rename(_Model):
    """The annotations with which an object takes over from one with another name."""

    source: _Name = Field(alias="from")
    """On the new object. Its value is `NAME` or `NAMESPACE/NAME`."""
    done: _Name
    """On the old object, once its deletion no longer destroys anything."""
    externalName: _Name | None = None
    """On any object: the name of its resource, if that is not the object's name."""


class KindDescription(_Model):
    """The facts about one kind."""

    data: bool = False
    """Deleting an object loses something that no manifest brings back."""
    external: bool = False
    """Deleting an object destroys something outside the cluster."""
    unsafeToCreate: bool = False
    """Creating an object can overwrite or delete data."""
    endsAt: tuple[FieldPath, ...] = ()
    """The fields with a time after which the object can no longer be created."""
    instructions: tuple[Annotated[str, Field(pattern="^[-.a-z0-9]+/")], ...] = ()
    """The beginnings of the labels and annotations that the kind's operator reads or writes, on objects of any kind."""
    protectedBy: tuple[ObjectSwitch, ...] = ()
    pausedBy: tuple[ObjectSwitch, ...] = ()
    orphanedBy: tuple[ObjectSwitch, ...] = ()
    """The settings with which the external resource outlives its object."""
    adoptWith: dict[str, str] = Field(default_factory=dict)
    """The annotations with which a new object gets the resource that an orphaning one has left."""
    partOf: tuple[Reference, ...] = ()
    """The objects whose deletion deletes this one."""
    uses: tuple[Reference, ...] = ()
    """The objects that this one needs."""
    idField: FieldPath | None = None
    releasedBy: _Name | None = None
    """The annotation that allows the deletion of `content` on purpose. Its value is the object's name."""
    irreversible: tuple[IrreversibleField, ...] = ()
    rename: Rename | None = None
    optionalKinds: dict[str, str] = Field(default_factory=dict)
    """By kind of the same API group that may not be installed: what an administrator must enable."""

    def to_json(self) -> str:
        return self.model_dump_json(by_alias=True, exclude_defaults=True)
