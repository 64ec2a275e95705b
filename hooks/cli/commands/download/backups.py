"""Finds database backups: through an object in the cluster, or in the list of a cloud project."""

from collections.abc import Iterator
from typing import NamedTuple

from hooks.aruba.cloud.paths import PROJECTS
from hooks.aruba.kinds.dbaasbackup import DBAAS_BACKUP
from hooks.aruba.model.annotations import RESOURCE_TENANT, recorded_value
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.wire import Listing
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.objects.arguments import parse_object_names
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.output.formatting import format_table
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import dig
from hooks.common.text import one_line
from hooks.common.times import format_time, parse_time

WITHOUT_OBJECT = "To list the backups in the cloud, without the cluster, pass --project ID instead of a name"


class BackupAddress(NamedTuple):
    """Where a backup is in the cloud. An empty `backup` means all backups of the project."""

    tenant: str
    project: str
    backup: str

    @property
    def collection(self) -> str:
        return DBAAS_BACKUP.collection.path.format(project=self.project)


async def read_address(objects: ObjectClient, namespace: str, words: list[str]) -> BackupAddress:
    """Returns the IDs that a DBaaSBackup object has recorded. The object need not be Ready."""
    (kind, name), *more = parse_object_names(objects.catalog, words, str(DBAAS_BACKUP))
    if more or kind != str(DBAAS_BACKUP):
        raise CommandError(f"only a {DBAAS_BACKUP} can be downloaded: name exactly one")
    key = cloud_key(kind, namespace, name)
    try:
        backup = await objects.get(key)
    except CommandError as error:
        raise error.followed_by(WITHOUT_OBJECT) from None
    if backup is None:
        raise CommandError(f"there is no {key}. {WITHOUT_OBJECT}")
    project = dig(backup.raw, "status", "projectID")
    if not (project and backup.resource_id):
        raise CommandError(f"{key} has no cloud resource in its status. {WITHOUT_OBJECT}")
    tenant = recorded_value(ObjectMeta.model_validate(backup.raw["metadata"]), RESOURCE_TENANT)
    return BackupAddress(tenant or dig(backup.raw, "spec", "tenant") or "", project, backup.resource_id)


async def list_backups(cloud: RetryingCloud, address: BackupAddress) -> Listing:
    listing = await cloud.list_resources(address.collection)
    if isinstance(listing, Failure):
        raise CommandError(f"cannot list the backups of project {address.project}: {listing.text}")
    if not listing.rows:  # the list of an unknown project is empty too
        project = await cloud.get_resource(PROJECTS, address.project)
        if isinstance(project, Failure):
            raise CommandError(f"cannot read project {address.project}: {project.text}")
        if project.live is None:
            raise CommandError(
                f"project {address.project} was not found: it does not exist, or this API key has no access to it. "
                "--project takes the ID, not the name"
            )
    return listing


async def find_backup(cloud: RetryingCloud, address: BackupAddress) -> Live:
    """Looks the backup up in the list, because the published API cannot read a single one."""
    listing = await list_backups(cloud, address)
    for backup in listing.rows:
        if backup.id.lower() == address.backup.lower():
            return backup
    if not listing.complete:
        raise CommandError(
            f"the cloud's list of backups is incomplete, and lacks {address.backup}: run the command again"
        )
    raise CommandError(
        f"project {address.project} has no database backup with the ID {address.backup}. "
        f"To list its backups, pass only --project {address.project}"
    )


def listed_size(backup: Live) -> int | None:
    size = backup.get("storage.size")
    return size if isinstance(size, int) and size > 0 else None


def format_backups(listing: Listing) -> Iterator[str]:
    """Yields a table with the newest backup last."""
    rows = sorted(map(_cells, listing.rows), key=lambda cells: cells[3])
    return format_table([("ID", "DATABASE", "SERVER", "CREATED", "BYTES", "STATE"), *rows])


def _cells(backup: Live) -> list[str]:
    created = parse_time(backup.meta("creationDate"))
    server = backup.get("dbaas.name") or last_segment(backup.get("dbaas.uri"))
    values = (backup.id, backup.get("database.name"), server, created and format_time(created), listed_size(backup))
    return [one_line(str(value or "<unknown>"), 64) for value in (*values, backup.state)]
