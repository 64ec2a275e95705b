"""BlockStorage: a volume, for booting or for data. Its size can only grow (api §8.8)."""

from datetime import timedelta
from typing import Annotated, Any, Literal

from pydantic import Field

from hooks.aruba.kinds.elasticip import OLD_PERIODS, Period, used_by
from hooks.aruba.kinds.samples import PROJECT_FIELD, ZONAL_FIELDS
from hooks.aruba.model.kind import Check, Collection, Holder, Impossible, Kind, Names, Put, Refusal
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, CaseInsensitive, Column, Grows, Ignored, ReadBy, Seed, SeedMinimum, To, UsedBy
from hooks.aruba.model.schema import CommonStatus, Ref, RegionalSpec

CREATE_ONLY = Ignored("it is only used at creation")


def billing_period(live: Live) -> Any:
    """Converts the values of older volumes, such as `hourly`."""
    period = live.get("billingPeriod")
    return OLD_PERIODS.get(str(period).lower(), period)


class BlockStorageSpec(RegionalSpec):
    """A block storage volume."""

    zone: Annotated[str, At("dataCenter"), CaseInsensitive()] = "ITBG-1"
    """Data center of the volume, for example ITBG-1.

    With an empty string, the volume has no zone, and a server in any zone can use it.
    """
    sizeGB: Annotated[int, At("sizeGb"), Grows(), Field(ge=1, le=16384)] = 20
    """Size in GB.

    It can be increased, but not decreased. A volume that is created from a snapshot or backup is at least as large as
    the original volume.
    """
    billingPeriod: Annotated[Period, At("billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the volume. The published API has only Hour, so the cloud may refuse the others."""
    type: Annotated[Literal["Standard", "Performance"] | None, At("type")] = None
    """Type of the disk. By default the platform chooses it."""
    bootable: Annotated[bool | None, At("bootable")] = None
    """Whether a server can boot from this volume. Requires spec.image, or a snapshot or backup of a boot volume."""
    image: Annotated[str | None, At("image"), CaseInsensitive()] = None
    """Image of a bootable volume, for example LU24-001."""
    snapshotReference: Annotated[Ref | None, To("Snapshot"), At("snapshot"), Seed(), CREATE_ONLY] = None
    """The Snapshot whose data a new volume starts with. Afterwards you may remove this field, and the Snapshot."""
    backupReference: Annotated[Ref | None, To("Backup"), At("backup"), Seed(), CREATE_ONLY] = None
    """The Backup whose data a new volume starts with. Afterwards you may remove this field, and the Backup."""


class BlockStorageStatus(CommonStatus):
    """Observed state of a BlockStorage."""

    sizeGB: Annotated[int | None, At("sizeGb"), Column("Size", type="integer")] = None
    """Size of the volume in the cloud. If an increase was refused, spec.sizeGB can be set back to this value."""
    usedBy: Annotated[str | None, UsedBy(used_by), Column("Used By", priority=1)] = None
    """The object that uses the volume. A resource that the operator does not manage is shown by its type and ID."""
    minimumSizeGB: Annotated[int | None, SeedMinimum("sizeGB")] = None
    """Initial size of a volume that was made from a snapshot or backup. A smaller spec.sizeGB has no effect."""


def image_when_bootable(spec: BlockStorageSpec) -> str | None:
    """Checks that a bootable volume has exactly one source of data, and that only a bootable volume has an image."""
    sources = [name for name in ("image", "snapshotReference", "backupReference") if getattr(spec, name)]
    if len(sources) > 1:
        return f"spec.{sources[0]} and spec.{sources[1]} are both sources of the volume's data: remove one of them"
    if spec.bootable and not sources:
        return "spec.image is needed on a bootable volume, for example LU24-001"
    if spec.image and not spec.bootable:
        return f"spec.image {spec.image!r} needs spec.bootable: true"
    return None


def period_advice(spec: BlockStorageSpec) -> str | None:
    """Aruba's clients offer Month and Year, but the published API has only Hour (api §8.8)."""
    if spec.billingPeriod == "Hour":
        return None
    return f"The cloud does not accept spec.billingPeriod {spec.billingPeriod} for this volume: set it to Hour"


def is_empty(spec: BlockStorageSpec) -> bool:
    return not (spec.image or spec.snapshotReference or spec.backupReference)


_REBUILD = "and set it in the CloudServer's bootVolumeReference, together with rebuildPolicy: Replace"
_RETURN_TO_COPY = (
    "Revert the edit. To return to a copy, add a BlockStorage with a new name and this field, and refer to it in the"
    " CloudServer. For a boot volume, also set the server's rebuildPolicy to Replace"
)
_IMAGE = "(has(self.image) && self.image != '')"
_BOOTABLE = "(has(self.bootable) && self.bootable)"
_SOURCES = f"size([{_IMAGE}, has(self.snapshotReference), has(self.backupReference)].filter(one, one))"
IMPOSSIBLE = (
    Impossible(f"{_SOURCES} > 1", "set only one of spec.image, spec.snapshotReference and spec.backupReference"),
    Impossible(f"{_BOOTABLE} && {_SOURCES} == 0", "spec.image is needed on a bootable volume, for example LU24-001"),
    Impossible(f"{_IMAGE} && !{_BOOTABLE}", "spec.image needs spec.bootable: true"),
)

BLOCK_STORAGE = Kind(
    names=Names("BlockStorage", "blockstorages", "bs", "arubs"),
    evidence="OpenAPI, clients, reports",
    spec=BlockStorageSpec,
    status=BlockStorageStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Storage/blockStorages"),
    changes=(
        Put(
            ("tags", "sizeGB", "billingPeriod"), body=("sizeGb", "billingPeriod", "dataCenter"), only_if_shown=("zone",)
        ),
    ),
    checks=(Check(("bootable", "image"), image_when_bootable),),
    refusals=(Refusal(r"billing ?(period|plan)", period_advice, also_changes=True),),
    held_by=(
        # If a volume is deleted before its snapshots, they can never be deleted (api §8.8).
        Holder("Aruba.Storage/snapshots", "volume"),
        Holder("Aruba.Storage/backups", "sourceVolume", "nothing confirms that a backup outlives its volume"),
    ),
    impossible=IMPOSSIBLE,
    edit_advice={
        "image": f"Revert the edit. For another image, add a BlockStorage with a new name and that image, {_REBUILD}",
        "snapshotReference": _RETURN_TO_COPY,
        "backupReference": _RETURN_TO_COPY,
    },
    initial_content=("image", "snapshotReference", "backupReference"),
    recreate=False,
    max_job_duration=timedelta(minutes=45),  # a boot volume has needed 30 minutes to be deleted (api §7.2)
    created_quickly=is_empty,
    free_when={name: f"!has(self.spec.{name})" for name in ("snapshotReference", "backupReference")},
    may_be_absent=("zone", "image"),
    sample={"sizeGB": 20, **PROJECT_FIELD},
    full_sample={
        **ZONAL_FIELDS,
        "sizeGB": 40,
        "billingPeriod": "Hour",
        "type": "Performance",
        "bootable": True,
        "image": "LU24-001",
        **PROJECT_FIELD,
    },
)
