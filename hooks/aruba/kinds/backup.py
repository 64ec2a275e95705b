"""Backup: a copy of a volume, which the cloud keeps for a number of days (api §8.12)."""

from typing import Annotated, Any, Literal

from pydantic import Field

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VOLUME_FIELD
from hooks.aruba.model.kind import Collection, Holder, Kind, Names, Put, Refusal
from hooks.aruba.model.live import Live, creation_time
from hooks.aruba.model.marks import At, Column, OfSource, ReadBy, Source, To
from hooks.aruba.model.schema import CommonStatus, OfVolumeSpec, Ref
from hooks.common.kube_types.objects import raw_at


def expiry(live: Live) -> Any:
    """Reads the end of the retention, which is not among the properties."""
    return raw_at(live.body, "data.info.expireAt")


class BackupSpec(OfVolumeSpec):
    """A backup of a volume, created once and billed by the hour."""

    volumeReference: Annotated[Ref, To("BlockStorage"), At("sourceVolume"), Source()]
    """The BlockStorage to back up. A deletion of that volume waits as long as this Backup exists."""
    type: Annotated[Literal["Full", "Incremental"], At("type"), Column("Type", priority=1)] = "Full"
    """Whether the backup has all data, or only the changes since the previous backup of the volume."""
    retentionDays: Annotated[int | None, At("retentionDays"), Field(ge=1)] = None
    """Number of days for which the cloud keeps the backup. By default the platform decides."""


class BackupStatus(CommonStatus):
    """Observed state of a Backup."""

    volumeName: Annotated[str | None, At("sourceVolume.name"), Column("Volume")] = None
    """Name of the volume in the cloud."""
    expiryTime: Annotated[str | None, ReadBy(expiry), Column("Expires")] = None
    """Time when the retention ends, if the cloud reports it."""
    creationTime: Annotated[str | None, ReadBy(creation_time)] = None
    """Time when the cloud created the backup."""
    sizeGB: Annotated[int | None, OfSource("sizeGB")] = None
    """Size of the volume in GB when the operator first saw the backup. The cloud does not report it."""


def incremental_advice(spec: BackupSpec) -> str | None:
    if spec.type != "Incremental":
        return None
    return "spec.type Incremental probably needs a complete Full backup of this volume: create one, or wait for it"


BACKUP = Kind(
    names=Names("Backup", "backups", "bkp", "arubkp"),
    evidence="OpenAPI, clients, reports",
    spec=BackupSpec,
    status=BackupStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Storage/backups"),
    changes=(Put(("tags",), body=("billingPeriod",)),),
    fixed={"billingPeriod": "Hour"},
    refusals=(Refusal(r"\btype: invalid", incremental_advice, temporary=True),),
    held_by=(
        Holder(
            "Aruba.Storage/backups",
            "sourceVolume",
            "an Incremental backup may need the backups before it",
            increments=("type", "Incremental"),
        ),
    ),
    recreate=False,
    may_be_absent=("retentionDays",),
    sample={**VOLUME_FIELD, **PROJECT_FIELD},
    full_sample={**REGIONAL_FIELDS, **VOLUME_FIELD, "type": "Full", "retentionDays": 30, **PROJECT_FIELD},
)
