"""Annotations for the fields of a spec or status. They define how a field relates to the API and to other objects."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, TypeVar

from hooks.aruba.model.live import Live
from hooks.common.kube_types.objects import Raw

USER_DATA, PASSWORD = "arubacloud.com/user-data", "arubacloud.com/password"
"""The types of Secrets whose values go to the cloud."""

_MarkClass = TypeVar("_MarkClass", bound=type[tuple[Any, ...]])


def _mark(cls: _MarkClass) -> _MarkClass:
    """Makes a mark equal only to marks of its own class.

    Named tuples with the same values are equal, and `typing` caches annotations by equality. A field that declares
    `SeedMinimum("sizeGB")` could otherwise get the `OfSource("sizeGB")` of another kind.
    """

    def equals(self: tuple[Any, ...], other: object) -> bool:
        return type(self) is type(other) and tuple.__eq__(self, other)

    # The `__ne__` of `object` negates `__eq__`, whereas that of `tuple` would compare the values.
    for name, method in (("__eq__", equals), ("__ne__", object.__ne__)):
        setattr(cls, name, method)
    return cls


@_mark
class At(NamedTuple):
    """The field is written to and read from this dotted path in `properties`."""

    path: str


@_mark
class AtMeta(NamedTuple):
    """The field is written to and read from this dotted path in `metadata`."""

    path: str


@_mark
class ReadBy(NamedTuple):
    """A function reads the field, because the response has another shape than the request (api §8.9).

    It returns None if the API does not return the value. A reference with `ReadBy` but without `At` is not part of
    the create: it is attached afterwards.
    """

    read: Callable[[Live], Any]


@_mark
class To(NamedTuple):
    """The field is a reference, or a list of references, to objects of this kind."""

    kind: str


@_mark
class Inherited(NamedTuple):
    """If the spec omits this reference, it is the one of the object that the reference `source` names."""

    source: str


@_mark
class DefaultFrom(NamedTuple):
    """If this field is an empty text, the create takes that of the object that the reference `source` names."""

    source: str


@_mark
class Supplies(NamedTuple):
    """The referenced object gives the value of this other field: its API path, or what `read` finds in its status."""

    field: str
    read: Callable[[Mapping[str, Any]], str | None] | None = None


@_mark
class Remote(NamedTuple):
    """The referenced object may have other parents than this one, such as another Project."""


@_mark
class Within(NamedTuple):
    """The owner of the referenced object is not this one's, but what the object of `reference` names in `field`."""

    reference: str
    field: str


@_mark
class Confidential(NamedTuple):
    """The field is a secret value or a `SecretKey`. Only the create sends it: in base64, at this path in `properties`.

    It is never compared and never shown. A Secret must have the `secret_type`, so that nobody can send the cloud a
    Secret that was made for another purpose. A `Rotate` sends later values.
    """

    path: str
    secret_type: str = USER_DATA
    plain: bool = False
    """The API takes the value as text, not in base64."""
    generated_if: str = ""
    """The flag of the spec with which the operator creates a missing Secret, with a random password."""


@_mark
class Variables(NamedTuple):
    """The field maps names to a `Variable` each.

    The kind's `Confidential` fields are then the sources of one text, which gets these values and is sent at `path`.
    """

    path: str


@_mark
class Column(NamedTuple):
    """`kubectl get` shows the field in a column with this name; with priority 1 only for `-o wide`."""

    name: str
    priority: int = 0
    type: str = "string"
    trailing: bool = False
    """It follows all other columns, so that scripts which read those by position keep working."""


@_mark
class Added(NamedTuple):
    """Marks a field that stored objects may lack. Their spec digest omits it while it is unset, so that the new field
    is not taken for an edit.
    """


@_mark
class Grows(NamedTuple):
    """The value can be increased, but not decreased."""


@_mark
class AtLeast(NamedTuple):
    """The value is a minimum. The cloud may raise it, which is no drift and is never undone."""


@_mark
class Version(NamedTuple):
    """`Grows` and `AtLeast` order the text by its three numbers, so that 1.9.0 comes before 1.10.0."""


@_mark
class Keyed(NamedTuple):
    """The field is a list of models whose fields have marks of their own. Their field `key` names an item.

    An item of the spec is stated in full. Other items stay, unless the operator made them. `dates` returns the times
    at which the cloud made its items, in their order.
    """

    key: str
    dates: Callable[[Live], list[Any]]
    fixed: tuple[str, ...] = ()
    """Fields of an item that cannot change. No request is sent while one of them differs."""
    disruptive: tuple[str, ...] = ()
    """Fields of an item that the cloud can change only by rebuilding it. A plan warns about them."""
    inherited: Callable[[dict[str, Raw], dict[str, Raw]], dict[str, Raw]] | None = None
    """Gets the added and the dropped items by key. Returns the initial values of added items that the spec omits."""


@_mark
class Unless(NamedTuple):
    """While this other field of the item is set, the cloud chooses the value. Only a new item gets the spec's."""

    field: str


@_mark
class OnDelete(NamedTuple):
    """The flag is this query parameter of the DELETE. `Kind.delete_query` has the value for an unreadable spec."""

    parameter: str


@_mark
class Ignored(NamedTuple):
    """The field is not compared with the cloud, for this reason."""

    why: str


@_mark
class CaseInsensitive(NamedTuple):
    """The field is compared without regard to case, like a region. For a `Literal` this is the default."""


@_mark
class ComparedBy(NamedTuple):
    """Two texts of the field are equal if this function returns the same for both. Digests cover the whole text."""

    essence: Callable[[str], str]


@_mark
class Exclusive(NamedTuple):
    """Only one resource at a time can use the referenced one. Its `linkedResources` name the user."""


@_mark
class InList(NamedTuple):
    """The API has a list of URIs in the place of this single reference. Its `Put` needs `edit_only`.

    Items that the spec has never named are no difference, and every request repeats them.
    """


@_mark
class Source(NamedTuple):
    """The resource is a copy of the referenced one, made at one moment.

    The copy does not occupy its source, and stays valid if the referenced object is gone or gets a new resource. A
    second copy would have other data, so only an annotation on the object itself replaces a lost one.
    """


@_mark
class Seed(NamedTuple):
    """The referenced resource provides the initial data. The reference is ignored once the new resource exists.

    It therefore neither blocks nor orders a deletion, and two kinds may refer to each other.
    """


@_mark
class Overwrites(NamedTuple):
    """The create overwrites the data of the referenced resource. So that object must name this one in an annotation.

    The request is never repeated unless the cloud has clearly refused it, and the object stays Ready if the cloud
    forgets its record afterwards (protocol §18).
    """


@_mark
class UsedBy(NamedTuple):
    """The status field names the objects that use this one, or else what this function finds in the cloud.

    Only for resources that serve one user at a time: the references to them are `Exclusive`.
    """

    read: Callable[[Live], str | None]


@_mark
class Of(NamedTuple):
    """The status field repeats a status field of a referenced object, such as the public address of a server."""

    reference: str
    field: str


@_mark
class OfSource(NamedTuple):
    """The status field of a copy keeps the first value that the operator saw in this status field of its source."""

    field: str


@_mark
class SeedMinimum(NamedTuple):
    """The status field is a minimum for the spec's `field`, if the resource starts with the data of a `Seed`.

    The create takes the minimum from the status field of the same name of the referenced object.
    """

    field: str


CONNECTION = "arubacloud.com/connection"
"""The type of the Secrets that the operator writes."""
VARIABLE_TYPES = (CONNECTION, PASSWORD, USER_DATA)
"""The types of the Secrets that a variable may use."""
SECRETS_ROLE = "aruba-cloud-operator-secrets"
"""The ClusterRole that a Namespace binds to let the operator read passwords and write connection Secrets."""
