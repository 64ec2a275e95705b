"""KMSKey: a key in a KMS. It has no tags and no date, and the API never returns its material (api §8.20)."""

from typing import Annotated, Literal

from hooks.aruba.kinds.samples import CHILD_FIELDS
from hooks.aruba.model.kind import Collection, Kind, Names
from hooks.aruba.model.marks import At, Column, To
from hooks.aruba.model.schema import CommonStatus, InKmsSpec, Ref
from hooks.aruba.model.tag_in_name import TagInName


class KMSKeySpec(InKmsSpec):
    """A key in a key management service (KMS).

    If you delete the key, the data that it has encrypted becomes unreadable. The operator appends an ID to the key's
    name in the cloud.
    """

    kmsReference: Annotated[Ref, To("KMS"), Column("KMS")]
    """The KMS that contains the key."""
    algorithm: Annotated[Literal["Aes", "Rsa"], At("algorithm"), Column("Algorithm")]
    """Aes for a symmetric key, Rsa for a pair of keys."""


class KMSKeyStatus(CommonStatus):
    """Observed state of a KMSKey."""

    privateKeyID: Annotated[str | None, At("privateKeyId")] = None
    """ID of the private key of a pair."""


_SAMPLE = {"kmsReference": {"name": "shop-kms", "namespace": "default"}, "algorithm": "Aes"}

KMS_KEY = Kind(
    names=Names("KMSKey", "kmskeys", "akey", "arukey"),
    evidence="OpenAPI, SDK, reports",
    group="keys",
    spec=KMSKeySpec,
    status=KMSKeyStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Security/kms/{kms}/keys", tag_in_name=TagInName("keyId")
    ),
    located=False,
    recreate=False,
    irreplaceable=True,
    sample=_SAMPLE,
    full_sample={**CHILD_FIELDS, **_SAMPLE},
)
