"""VolumeRestore: overwrites a volume with a backup. Its resource is only the record of that (api §8.12)."""

from datetime import timedelta
from typing import Annotated

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.marks import At, Column, Exclusive, Overwrites, To
from hooks.aruba.model.schema import CommonStatus, OfVolumeSpec, Ref


class VolumeRestoreSpec(OfVolumeSpec):
    """Overwrites a volume with a backup, once."""

    backupReference: Annotated[Ref, To("Backup"), Column("Backup")]
    """The Backup to restore."""
    volumeReference: Annotated[
        Ref, To("BlockStorage"), At("destinationVolume"), Exclusive(), Overwrites(), Column("Volume")
    ]
    """The BlockStorage to overwrite.

    To allow the restore, set its annotation arubacloud.com/allow-restore to the name of this restore object.
    """


class VolumeRestoreStatus(CommonStatus):
    """Observed state of a VolumeRestore."""


_SAMPLE = {
    "backupReference": {"name": "shop-backup", "namespace": "default"},
    "volumeReference": {"name": "shop-scratch", "namespace": "default"},
}

VOLUME_RESTORE = Kind(
    names=Names("VolumeRestore", "volumerestores", "volrst", "arurst"),
    evidence="OpenAPI, clients, one report",
    group="operations",
    spec=VolumeRestoreSpec,
    status=VolumeRestoreStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Storage/backups/{backup}/restores"),
    changes=(Put(("tags",)),),
    recreate=False,
    max_job_duration=timedelta(minutes=60),
    sample=_SAMPLE,
    full_sample={**REGIONAL_FIELDS, **PROJECT_FIELD, **_SAMPLE},
)
