"""The files of database backups, and the temporary links to them (api §8.19).

The simulator has no tables. The data of a database is one text: `hidden["data"]`, or else the ID of the database, so
that a namesake has other data. A backup copies that text, a restore writes it back, and the file contains it.
"""

import gzip
from datetime import timedelta

from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.world import World

FILES_PATH = "/backup-files"
LINK_LIFETIME = timedelta(minutes=15)


def data_of(resource: Resource) -> str:
    """Returns the data of a database or of its backup."""
    return str(resource.hidden.get("data", resource.id))


def dump_of(world: World, backup: Resource) -> bytes:
    """Returns the file before any compression. The real format is not published."""
    if world.quirks.database_backup_file == "binary":
        return b"\0\1" + data_of(backup).encode()
    value = data_of(backup).replace("'", "''")
    return (
        f"-- Simulated backup of the database {backup.properties['database']['name']}\n"
        f"CREATE TABLE simulated (data TEXT);\nINSERT INTO simulated VALUES ('{value}');\n"
    ).encode()


def issue_link(world: World, backup: Resource, origin: str) -> Response:
    signature = world.ids.hex(32)
    backup.hidden.setdefault("links", {})[signature] = world.now() + LINK_LIFETIME
    return JSONResponse({"temporaryLink": f"{origin}{FILES_PATH}/{backup.id}?signature={signature}"})


async def handle_file(world: World, request: Request) -> Response:
    """Serves the links as an object store does, which refuses a token in addition to the signature."""
    now, backup = world.settle(), world.store.find(request.path_params["backup"])
    if backup is None or not backup.alive:
        return Response(status_code=404)
    if backup.hidden.get("links", {}).get(request.query_params.get("signature"), now) <= now:
        return Response(status_code=403)
    if ("authorization" in request.headers) != world.quirks.backup_link_needs_token:
        return Response(status_code=401 if world.quirks.backup_link_needs_token else 400)
    content = dump_of(world, backup)
    if world.quirks.database_backup_file == "gzip":
        content = gzip.compress(content, mtime=0)
    return Response(content, media_type="application/octet-stream")
