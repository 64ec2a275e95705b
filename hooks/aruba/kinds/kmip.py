"""KMIP: access to the keys of a KMS with a client certificate (api §8.20)."""

from base64 import b64decode
from collections.abc import Mapping
from contextlib import suppress
from datetime import timedelta
from functools import partial
from typing import Annotated, Any

from hooks.aruba.kinds.samples import CHILD_FIELDS
from hooks.aruba.model.kind import Collection, Kind, Names
from hooks.aruba.model.marks import Column, To
from hooks.aruba.model.output import ConnectedStatus, ConnectionSecret, Download, Output
from hooks.aruba.model.schema import InKmsSpec, Ref
from hooks.aruba.model.tag_in_name import TagInName


class KMIPSpec(InKmsSpec):
    """An endpoint for access to a key management service (KMS) through the KMIP protocol.

    The operator appends an ID (k8s-...) to the endpoint's name in the cloud.
    """

    kmsReference: Annotated[Ref, To("KMS"), Column("KMS")]
    """The KMS to which the endpoint gives access."""
    connectionSecret: ConnectionSecret | None = None
    """Secret for the client certificate (tls.crt) and its key (tls.key). Both are downloaded again daily."""


class KMIPStatus(ConnectedStatus):
    """Observed state of a KMIP."""


def read_pem(member: str, response: Mapping[str, Any]) -> bytes:
    """Returns the member if it is PEM, as text or in base64. The API only says that it is a text."""
    content = str(response.get(member) or "").encode(errors="replace")
    with suppress(ValueError):
        content = b64decode(b"".join(content.split()), validate=True)
    return content if b"-----BEGIN " in content and b"-----END " in content else b""


_SAMPLE = {"kmsReference": {"name": "shop-kms", "namespace": "default"}}

KMIP = Kind(
    names=Names("KMIP", "kmips", "akmip", "arukmip"),
    evidence="OpenAPI, SDK, one report",
    group="keys",
    spec=KMIPSpec,
    status=KMIPStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Security/kms/{kms}/kmip", tag_in_name=TagInName("id")),
    output=Output(
        Download(
            "tls.crt",
            "download",
            partial(read_pem, "cert"),
            "creationDate",
            more=(("tls.key", partial(read_pem, "key")),),
        )
    ),
    located=False,
    recreate=False,
    irreplaceable=True,
    max_job_duration=timedelta(minutes=60),
    sample=_SAMPLE,
    full_sample={**CHILD_FIELDS, **_SAMPLE, "connectionSecret": {"name": "shop-kmip"}},
)
