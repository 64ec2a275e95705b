"""Sends the writes of `undelete` that are not patches of an operator's object. A refusal ends the command."""

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import FIELD_MANAGER, CommandError
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.kube.transport import JSON, JSON_PATCH, MERGE_PATCH

_ALREADY_DONE = {"POST": 409, "PATCH": 404, "DELETE": 404}


async def write(
    cluster: CommandClient, method: str, path: str, content: Raw | list[Raw], purpose: str, *, dry_run: bool = False
) -> None:
    """Sends a write that can be repeated: an object to create may exist, and any other may be gone."""
    media = JSON if method != "PATCH" else MERGE_PATCH if isinstance(content, dict) else JSON_PATCH
    query = ({} if method == "DELETE" else {"fieldManager": FIELD_MANAGER}) | ({"dryRun": "All"} if dry_run else {})
    try:
        await cluster.send(method, path, query=query, content=content, media=media)
    except RequestFailed as error:
        if error.failure.code != _ALREADY_DONE[method]:
            raise CommandError(f"cannot {purpose}: {error}") from None
