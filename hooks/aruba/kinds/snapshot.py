"""Snapshot: the state of a volume at one moment. It needs its volume as long as it exists (api §8.11)."""

from typing import Annotated

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VOLUME_FIELD
from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.live import creation_time
from hooks.aruba.model.marks import At, Column, ReadBy, Source, To
from hooks.aruba.model.schema import CommonStatus, OfVolumeSpec, Ref


class SnapshotSpec(OfVolumeSpec):
    """A snapshot of a volume, taken once and billed by the hour."""

    volumeReference: Annotated[Ref, To("BlockStorage"), At("volume"), Source()]
    """The BlockStorage to take the snapshot of. It cannot be deleted while the snapshot exists."""


class SnapshotStatus(CommonStatus):
    """Observed state of a Snapshot."""

    volumeName: Annotated[str | None, At("volume.name"), Column("Volume")] = None
    """Name of the volume in the cloud."""
    sizeGB: Annotated[int | None, At("sizeGb"), Column("Size", type="integer")] = None
    """Size of the volume in GB when the snapshot was taken."""
    creationTime: Annotated[str | None, ReadBy(creation_time)] = None
    """Time when the cloud created the snapshot."""


SNAPSHOT = Kind(
    names=Names("Snapshot", "snapshots", "snap", "arusnap"),
    evidence="OpenAPI, clients",
    spec=SnapshotSpec,
    status=SnapshotStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Storage/snapshots"),
    changes=(Put(("tags",), body=("billingPeriod",)),),
    fixed={"billingPeriod": "Hour"},
    recreate=False,
    sample={**VOLUME_FIELD, **PROJECT_FIELD},
    full_sample={**REGIONAL_FIELDS, **VOLUME_FIELD, **PROJECT_FIELD},
)
