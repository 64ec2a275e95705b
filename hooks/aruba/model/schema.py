"""Base models of spec and status, from which CRDs and reference pages are generated."""

from datetime import datetime
from typing import Annotated

from pydantic import BaseModel, Field

from hooks.aruba.model.marks import AtMeta, CaseInsensitive, Ignored, Inherited, To
from hooks.aruba.model.tenant import TENANT
from hooks.common.advice.details import Details
from hooks.common.model_config import DOCUMENTED


class Schema(BaseModel):
    """Base of all parts of a spec or status. The docstring of a field is its description in the CRD."""

    model_config = DOCUMENTED


class Ref(Schema):
    """A reference to a Kubernetes object."""

    name: str
    """Name of the referenced object."""
    namespace: str = Field(default_factory=str)  # a factory keeps the default out of the CRD
    """Namespace of the referenced object. The default is the Namespace of this object."""

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


class SecretKey(Schema):
    """A key of a Secret in the object's own Namespace."""

    name: Annotated[str, Field(pattern=r"^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", max_length=253)]
    """Name of the Secret."""
    key: Annotated[str, Field(min_length=1, max_length=253)]
    """Key in the Secret."""


Tenant = Annotated[
    str | None,
    Ignored("it selects the credentials, and the API does not return it"),
    Field(json_schema_extra={"pattern": TENANT}),
]


class BaseSpec(Schema):
    """The spec fields of all kinds."""

    tenant: Tenant = None
    """Tenant (Aruba account) whose API key is used for this resource. Defaults to the tenant of the Project."""


class CommonSpec(BaseSpec):
    """The spec fields of all kinds whose resources have tags."""

    tags: Annotated[tuple[str, ...] | None, AtMeta("tags")] = None
    """Tags of the cloud resource, in any order, each with 4 to 30 letters, digits and hyphens. If omitted, the current tags are kept; an empty list removes them."""  # noqa: E501 - one text, shown whole by kubectl explain


class LocatedSpec(CommonSpec):
    """The spec fields of all kinds except Project."""

    region: Annotated[str, AtMeta("location.value"), CaseInsensitive()] = "ITBG-Bergamo"
    """Region of the resource, for example ITBG-Bergamo."""


class RegionalSpec(LocatedSpec):
    """The spec fields of kinds that must name their Project."""

    projectReference: Annotated[Ref, To("Project")]
    """The Project that this resource belongs to."""


class InVpcSpec(LocatedSpec):
    """The spec fields of kinds that have a `vpcReference`."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("vpcReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the VPC."""


class OfVolumeSpec(LocatedSpec):
    """The spec fields of kinds that have a `volumeReference`."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("volumeReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the volume."""


class InDbaasSpec(BaseSpec):
    """The spec fields of kinds that have a `dbaasReference`."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("dbaasReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the DBaaS."""


class InKmsSpec(BaseSpec):
    """The spec fields of kinds that have a `kmsReference`."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("kmsReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the KMS."""


class ConditionSchema(Schema):
    """A standard Kubernetes condition."""

    type: Annotated[str, Field(max_length=316)]
    """A phase that the object has been in, Ready, Stalled, or a fact such as Suspended or DeletionBlocked."""
    status: str
    """True, False or Unknown."""
    observedGeneration: int | None = None
    """Generation of the spec that this condition is about."""
    lastTransitionTime: datetime
    """Time when the status of this condition last changed."""
    reason: Annotated[str, Field(min_length=1, max_length=1024)]
    """Reason for the status, in one word."""
    message: Annotated[str, Field(max_length=32768)]
    """Explanation of the status."""


class CommonStatus(Schema):
    """The status fields of all kinds. Fields for the IDs of referenced resources are added to the CRD automatically."""

    phase: str | None = None
    """Phase of the object: Pending, Creating, Provisioning, WaitingCondition, Active, Updating, Deleting, Deleted or Failed."""  # noqa: E501 - one sentence, shown whole by kubectl explain
    message: str | None = None
    """What the object is waiting for, or what went wrong and what to do."""
    details: Details | None = None
    resourceID: str | None = None
    """ID of the cloud resource."""
    lostResourceID: str | None = None
    """ID of a resource that has disappeared from the cloud. If that resource reappears before the operator has created a new one, the object uses it again."""  # noqa: E501 - one text, shown whole by kubectl explain
    origin: str | None = None
    """How the object got its resource.

    The value is Created (by this operator), TakenOver (from Aruba's Go operator), Adopted (the resource existed
    before) or Observed (the object has found the resource by name, and only reads it).
    """
    cloudState: str | None = None
    """State of the resource when the operator last read it, as the Aruba API names it."""
    observedGeneration: int | None = None
    """Generation of the spec that this status is about."""
    phaseStartTime: datetime | None = None
    """Time when the current creation, update or deletion started."""
    lastProgressTime: datetime | None = None
    """Time of the last progress since phaseStartTime, if any. The timeout counts from here."""
    nextAttemptTime: datetime | None = None
    """Earliest time at which the operator repeats a request that failed or has not taken effect yet."""
    refusedSince: datetime | None = None
    """Time when the cloud first refused the request that the operator is repeating. The backoff grows from here."""
    missingSince: datetime | None = None
    """During a deletion: when the operator first found both the resource and its project missing in the cloud."""
    lastError: str | None = None
    """The cloud's response to the last create or change request, while the operator retries or waits."""
    readFailure: str | None = None
    """Time and digest of the failed read that the message describes. Similar failures do not change the message."""
    remainingCopies: int | None = None
    """During a deletion: the number of snapshots and backups in the cloud that block it."""
    conflict: str | None = None
    """ID of the resource that this object may not have, and the object in this cluster that owns it, if any."""
    lastChange: str | None = None
    """Digest of the last change sent, the IDs to attach, and whether the API accepted it. Removed once it is done."""
    waitingChanges: list[str] | None = None
    """Earlier unfinished changes, in the format of lastChange, each with the time of its next attempt."""
    appliedSpec: str | None = None
    """Digest of the spec that the cloud resource last matched. If the spec is still the same, a difference is drift."""
    defaultedFields: list[str] | None = None
    """Fields that had their default value in the spec when the object adopted an existing resource. The operator treats them as omitted, and keeps the values that the cloud has."""  # noqa: E501 - one text, shown whole by kubectl explain
    hiddenFields: list[str] | None = None
    """Fields that the cloud has accepted but does not show, such as the tags of a security rule. The operator cannot detect drift in these fields."""  # noqa: E501 - one text, shown whole by kubectl explain
    differingFields: Annotated[list[Annotated[str, Field(max_length=64)]] | None, Field(max_length=64)] = None
    """Fields whose value in the cloud may differ from the spec. You can edit these fields even if they are normally immutable, so that you can make the spec match the cloud."""  # noqa: E501 - one text, shown whole by kubectl explain
    boundReferences: list[str] | None = None
    """For each reference that must keep its resource: the field, the object that it names, and that object's ID."""
    account: str | None = None
    """Digest of the API key that creates the resource or last showed it. Another account cannot see it."""
    installation: str | None = None
    """Which installation of the operator manages the object.

    The annotation arubacloud.com/installation has the same information.
    """
    ownerTag: str | None = None
    """The owner tag that the resource has kept through a rename or a restore, followed by the object's UID.

    The annotation arubacloud.com/owner-tag has the same information.
    """
    namesakes: list[str] | None = None
    """Resources with the same name in the same collection that belong to other objects: ID, and the object if known."""
    replaces: list[str] | None = None
    """While an edit replaces the resource: API paths of the old resources, to be deleted once the new one is ready."""
    inheritedPolicies: dict[str, str] | None = None
    """Inherited policies that prevent or delay the resource's deletion.

    They come from the annotations of the Namespace or from the operator's settings.
    """
    lastHandledReconcileAt: str | None = None
    """Last value of the annotation arubacloud.com/reconcile-at that the operator has handled."""
    conditions: list[ConditionSchema] | None = None
    """Ready, Stalled, one condition for each phase that the object has been in, and others such as DeletionBlocked."""


class EditRecord(Schema):
    """What the operator knows about a field that only an edit changes. An empty value means no reference."""

    field: str
    """Name of the field in the spec."""
    settled: str
    """The last value of the spec that needed no request. Any other value counts as an edit."""
    sent: str | None = None
    """The value that the cloud has accepted since, or may have."""
    ignored: bool | None = None
    """Whether the cloud has accepted that value without applying it. The operator does not send it again."""
    apiVersion: str | None = None
    """For the address of a DBaaS: the version of Aruba's API that the record is about."""


class EditedStatus(CommonStatus):
    """The status fields of kinds with a `Put` that has `edit_only`."""

    edits: list[EditRecord] | None = None
    """The fields that the operator changes only after an edit of the spec, and never to correct drift."""


class RotatingStatus(CommonStatus):
    """The status fields of kinds with a `Rotate`."""

    seenSecret: str | None = None
    """UID and resourceVersion of the Secret, when the operator last read it."""
    sentSecret: str | None = None
    """Like seenSecret, for the value that the cloud accepted. For an adopted resource, it ends with unsent at first."""
    secretDigest: str | None = None
    """Salted scrypt hash of that value. It distinguishes a new value from other changes to the Secret."""
    pendingSecret: str | None = None
    """Like seenSecret, while the value must still be sent. The operator then does not compute its hash again."""
