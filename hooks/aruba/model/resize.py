"""`Resize` and `Rebuild`, and the record of such a replacement that is under way (protocol §16.1)."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from hooks.aruba.model.live import Live
from hooks.aruba.model.schema import Schema
from hooks.common.kube_types.objects import Raw


class Rebuild(NamedTuple):
    """An edit of one of `fields` replaces the resource as a resize does, if the spec field `policy` is `Replace`.

    The fields are single references, or values that the cloud does not show. The status needs `builtFrom`.
    """

    fields: tuple[str, ...]
    policy: str


class Resize(NamedTuple):
    """An edit of `field` deletes the resource, and then creates a new one with the same references.

    Only for a kind without data of its own, whose references serve one resource at a time. The spec field `policy` must
    be `Replace`. The status needs a field with the name of `field`, and `resize`.
    """

    field: str
    policy: str
    check: Callable[[Any, Mapping[str, Raw]], str | None]
    """Receives the spec and, by field, the specs of the referenced objects. Returns why the value cannot work."""
    stopped: tuple[str, str]
    """The field of a `Switch` and its value for a stopped resource. The new resource is stopped if the old one was."""
    limit: str
    """The field of the owner's spec that says how many of its resources may be replaced at once. The default is one."""
    rebuild: Rebuild | None = None
    losses: Callable[[Any, Live], Iterable[str]] = lambda spec, live: ()
    """Receives the spec and the old resource. Returns what the new resource may not get, one clause each."""


class ResizeRecord(Schema):
    """A resize or a rebuild that has begun and is not complete."""

    resourceID: str
    """ID of the resource that the resize deletes."""
    previous: str
    """The flavor from before the resize. You can always set spec.flavorName back to this value."""
    stopped: bool
    """Whether the old resource was switched off. If so, the new resource is switched off too."""
    deleteAccepted: bool | None = None
    """Whether the cloud has accepted the request to delete the resource."""
    rebuiltFields: list[str] | None = None
    """In a rebuild, the fields of the spec whose change made the operator replace the server."""
    tags: list[str] | None = None
    """Tags of the old resource that the spec does not have. The new resource gets them too."""
    losses: list[str] | None = None
    """What may be lost in the replacement, such as the private address."""
