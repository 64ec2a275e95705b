"""DBaaSRestore: overwrites a database with its backup. The cloud keeps no record of that (api §8.19)."""

from datetime import timedelta
from typing import Annotated

from hooks.aruba.kinds.samples import DBAAS_CHILD_FIELDS
from hooks.aruba.model.kind import Collection, Invocation, Kind, Names
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import Column, Ignored, Inherited, Overwrites, To
from hooks.aruba.model.schema import CommonStatus, InDbaasSpec, Ref

_NO_RECORD = Ignored("the cloud keeps no record of a restore")


class DBaaSRestoreSpec(InDbaasSpec):
    """Overwrites a database with one of its backups, once."""

    backupReference: Annotated[Ref, To("DBaaSBackup"), _NO_RECORD, Column("Backup")]
    """The DBaaSBackup to restore. It cannot be deleted while this object exists."""
    databaseReference: Annotated[Ref, To("DBaaSDatabase"), Overwrites(), _NO_RECORD, Column("Database")]
    """The database that the backup was made of.

    To allow the restore, set its annotation arubacloud.com/allow-restore to the name of this restore object.
    """
    dbaasReference: Annotated[Ref | None, To("DBaaS"), Inherited("databaseReference"), _NO_RECORD] = None
    """The DBaaS that contains the database. Defaults to the database's DBaaS."""


class DBaaSRestoreStatus(CommonStatus):
    """Observed state of a DBaaSRestore."""


def result_unknown(spec: DBaaSRestoreSpec, live: Live) -> str:
    return "the cloud has accepted the restore, but does not report its result: check the data, then delete this object"


_SAMPLE = {
    "backupReference": {"name": "shop-scratch", "namespace": "default"},
    "databaseReference": {"name": "shop-scratch", "namespace": "default"},
}

DBAAS_RESTORE = Kind(
    names=Names("DBaaSRestore", "dbaasrestores", "dbaasrst", "arudbrst"),
    evidence="OpenAPI only",
    group="databases",
    spec=DBaaSRestoreSpec,
    status=DBaaSRestoreStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Database/backups"),
    invocation=Invocation("backupReference", "restore"),
    notes=(result_unknown,),
    located=False,
    recreate=False,
    max_job_duration=timedelta(minutes=60),
    sample=_SAMPLE,
    sample_needs={
        "databaseReference": {"name": "scratch"},
        "backupReference": {"databaseReference": _SAMPLE["databaseReference"]},
    },
    full_sample={**DBAAS_CHILD_FIELDS, **_SAMPLE},
)
