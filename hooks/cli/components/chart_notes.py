"""Reads the rendered NOTES.txt of a Component's chart. Notes can contain passwords, so only its release has them."""

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.kube_types.objects import Raw
from hooks.common.text import printable
from hooks.component.stored import read_record, read_stored_notes, release_secret_name
from hooks.kube.transport import path_of


async def read_notes(cluster: CommandClient, component: Raw) -> str:
    """Returns the notes, or an empty text if there are none. Raises `CommandError` if they cannot be read."""
    meta = component["metadata"]
    name = release_secret_name(meta["name"])
    path = path_of("/api/v1", "secrets", meta["namespace"], name)
    secret = await require(cluster.get_path(path), f"cannot read the chart's notes in the Secret {name}")
    record = read_record(secret)
    if record is None or record.uid != meta["uid"]:
        return ""
    if record.withholds_notes:
        raise CommandError(
            "the chart's notes are not stored, because they could reveal Secrets of another Namespace or cluster"
        )
    return printable(read_stored_notes(secret)).strip("\n")
