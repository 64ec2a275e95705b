"""`Output`: the keys of the Secret that an object writes if its spec has a `connectionSecret`."""

from base64 import b64decode
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime
from typing import Annotated, Any, NamedTuple

from pydantic import Field

from hooks.aruba.model.marks import Ignored
from hooks.aruba.model.schema import CommonStatus, Schema

_LABEL = "([a-z0-9][-a-z0-9]*)?[a-z0-9]"


class From(NamedTuple):
    """The value at a dotted path of a referenced object, after `convert`. The Secret waits for a `required` one."""

    key: str
    reference: str
    path: str
    convert: Callable[[str], str] = str
    required: bool = True


class Accepted(NamedTuple):
    """The value of the referenced object's `Rotate` that the cloud has accepted, if it is in the same Namespace."""

    key: str
    reference: str


class Download(NamedTuple):
    """What `read` finds in the response to `GET <resource>/<name>`; it returns nothing for an unusable one.

    It is downloaded again daily, and when the property `version` changes.
    """

    key: str
    name: str
    read: Callable[[Mapping[str, Any]], bytes]
    version: str
    more: tuple[tuple[str, Callable[[Mapping[str, Any]], bytes]], ...] = ()
    """Further keys, each with its `read`. They belong together, so all come from one response."""


class Output(NamedTuple):
    confidential: Accepted | Download
    plain: tuple[From, ...] = ()

    @property
    def keys(self) -> set[str]:
        """The keys that the Secret can have."""
        more = dict(self.confidential.more) if isinstance(self.confidential, Download) else {}
        return {self.confidential.key, *more, *(item.key for item in self.plain)}

    @property
    def references(self) -> set[str]:
        return {key.reference for key in (self.confidential, *self.plain) if not isinstance(key, Download)}


class ConnectionSecret(Schema):
    """A Secret that the operator writes."""

    name: Annotated[
        str, Field(pattern=rf"^({_LABEL}\.)*{_LABEL}$", max_length=253), Ignored("it is only used in the cluster")
    ]
    """The Secret is in this Namespace, has the type arubacloud.com/connection, and is deleted with this object."""


class Written(Schema):
    """What the operator knows of its connection Secret. It has no digest of a value, since that could be guessed."""

    names: tuple[str, ...] = Field(default_factory=tuple)
    """Secrets that this object may have written. Earlier ones are deleted once the current one exists."""
    version: str | None = None
    """UID and version of the Secret. Another version means that somebody has edited it."""
    source: str | None = None
    """Version of the password, or of the resource at download time."""
    time: datetime | None = None
    """Time when the operator last read the password or downloaded the data."""


class ConnectedStatus(CommonStatus):
    """The status fields of kinds with an `Output`."""

    connection: Written | None = None
    """State of the Secret in spec.connectionSecret."""


def kubeconfig(response: Mapping[str, Any]) -> bytes:
    """Returns the member `content` if it is a kubeconfig, in base64 or as text. The API publishes no schema for it."""
    content = str(response.get("content") or "").encode(errors="replace")
    with suppress(ValueError):
        content = b64decode(b"".join(content.split()), validate=True)
    return content if all(word in content for word in (b"clusters", b"server", b"users")) else b""
