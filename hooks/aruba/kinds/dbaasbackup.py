"""DBaaSBackup: a copy of one database. The cloud chooses its name, and cannot change it (api §8.19)."""

from datetime import timedelta
from typing import Annotated

from hooks.aruba.kinds.samples import PROJECT_FIELD, ZONAL_FIELDS
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.kind import Collection, Kind, Names, Refusal, Translation
from hooks.aruba.model.live import Live, creation_time
from hooks.aruba.model.marks import At, CaseInsensitive, Column, DefaultFrom, Inherited, ReadBy, Source, To
from hooks.aruba.model.schema import CommonStatus, LocatedSpec, Ref
from hooks.common.kube_types.objects import Raw, raw_at


class DBaaSBackupSpec(LocatedSpec):
    """A backup of a database, created once and billed by the hour."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("dbaasReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the DBaaS."""
    databaseReference: Annotated[Ref, To("DBaaSDatabase"), At("database.name"), Source(), Column("Database")]
    """The database to back up. Neither the database nor its DBaaS can be deleted while this object exists."""
    dbaasReference: Annotated[Ref | None, To("DBaaS"), At("dbaas"), Inherited("databaseReference"), Source()] = None
    """The DBaaS that contains the database. Defaults to the database's DBaaS."""
    zone: Annotated[str, At("dataCenter"), CaseInsensitive(), DefaultFrom("dbaasReference")] = ""
    """Data center of the backup. An empty string means the zone of the DBaaS."""


def cloud_name(live: Live) -> str | None:
    return live.name or None


class DBaaSBackupStatus(CommonStatus):
    """Observed state of a DBaaSBackup."""

    cloudName: Annotated[str | None, ReadBy(cloud_name), Column("Cloud name")] = None
    """Name that the cloud gave the backup."""
    sizeBytes: Annotated[int | None, At("storage.size"), Column("Bytes", type="integer")] = None
    """Size of the backup."""
    creationTime: Annotated[str | None, ReadBy(creation_time)] = None
    """Time when the cloud created the backup."""


def to_request(properties: Raw) -> Raw:
    """Replaces the path of the database with its name, as the API requires."""
    return {
        **properties,
        "database": {"name": strip_id_suffix(raw_at(properties, "database.name.uri")).rpartition("/")[2]},
    }


def database_advice(spec: DBaaSBackupSpec) -> str:
    return (
        "The backup service does not find the database of spec.databaseReference: check that it exists in the cloud. "
        "An unconfirmed report says that the service can take 30 minutes to find a new database"
    )


DBAAS_BACKUP = Kind(
    names=Names("DBaaSBackup", "dbaasbackups", "dbaasbkp", "arudbbkp"),
    evidence="OpenAPI, clients, reports; no source confirms that tags work, or that a new database can be backed up at "
    "once",
    group="databases",
    spec=DBaaSBackupSpec,
    status=DBaaSBackupStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Database/backups", cloud_names=True),
    fixed={"billingPlan": {"billingPeriod": "Hour"}},
    translation=Translation(to_request, lambda live: live, lambda values: values),
    refusals=(Refusal(r"Database name is not found", database_advice, temporary_for=timedelta(minutes=45)),),
    recreate=False,
    irreplaceable=True,
    max_job_duration=timedelta(minutes=60),
    sample={"databaseReference": {"name": "shop", "namespace": "default"}},
    full_sample={
        **ZONAL_FIELDS,
        "databaseReference": {"name": "shop", "namespace": "default"},
        "dbaasReference": {"name": "shop-dbaas", "namespace": "default"},
        **PROJECT_FIELD,
    },
)
