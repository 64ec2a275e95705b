"""Sends the writes of `undelete` that need no fence. A refusal ends the command."""

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import FIELD_MANAGER, CommandError
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.kube.responses import json_body
from hooks.kube.transport import JSON, JSON_PATCH, MERGE_PATCH

_ALREADY_DONE = {"POST": 409, "PATCH": 404, "DELETE": 404}


class RefusedError(CommandError):
    """RBAC or an admission policy refuses a write, so repeating the command would not help."""


async def write(
    cluster: CommandClient, method: str, path: str, content: Raw | list[Raw], purpose: str, *, dry_run: bool = False
) -> Raw | None:
    """Sends a write that can be repeated. Returns None if an object to create exists, or if any other is gone."""
    media = JSON if method != "PATCH" else MERGE_PATCH if isinstance(content, dict) else JSON_PATCH
    query = ({} if method == "DELETE" else {"fieldManager": FIELD_MANAGER}) | ({"dryRun": "All"} if dry_run else {})
    try:
        return json_body(await cluster.send(method, path, query=query, content=content, media=media))
    except RequestFailed as error:
        if error.failure.code == _ALREADY_DONE[method]:
            return None
        error_type = RefusedError if error.failure.code == 403 else CommandError
        raise error_type(f"cannot {purpose}: {error}") from None
