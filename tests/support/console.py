"""Changes made in the cloud console: calls to the same API with another token, without the operator's knowledge."""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.fakes.aruba_cloud import token_path
from tests.support import kinds
from tests.support.checks import OWNER_TAG
from tests.support.edits import ACTION_BY_REFERENCE_FIELD
from tests.support.manifests import KIND_BY_REFERENCE_FIELD
from tests.support.system import System
from tests.support.types import Object

TOKEN_FORM = {"grant_type": "client_credentials", "client_id": "aruba-local", "client_secret": "aruba-local-secret"}


async def call(system: System, method: str, path: str, body: Object) -> None:
    """Sends one request to the cloud API as the console does. It must succeed."""
    token = (await system.cloud.post(token_path(), data=TOKEN_FORM)).json()["access_token"]
    headers = {"authorization": f"Bearer {token}"}
    response = await system.cloud.request(method, path, json=body, headers=headers, params={"api-version": "1.0"})
    assert response.status_code < 300, response.text


async def stored_resource(system: System, kind: str, name: str) -> Object:
    """Returns the object's resource as the simulated cloud stores it."""
    resource = (await system.status(kind, name))["resourceID"]
    [found] = [item for item in await system.resources(kind) if item["id"] == resource]
    return found


async def change_attachments(
    system: System, field: str, add: tuple[str, ...] = (), remove: tuple[str, ...] = ()
) -> None:
    """Attaches the resources of these objects to the server `shop`, or detaches them, and waits until it is done."""
    action, kind = ACTION_BY_REFERENCE_FIELD[field], KIND_BY_REFERENCE_FIELD[field]
    body = {
        side: [{"uri": (await stored_resource(system, kind, name))["uri"]} for name in names]
        for side, names in ((action.add, add), (action.remove, remove))
    }
    await call(system, "POST", f"{(await stored_resource(system, 'CloudServer', 'shop'))['uri']}/{action.name}", body)
    await asyncio.sleep(1)


async def set_in_cloud(system: System, kind: str, field: str, value: Any) -> None:
    """Sets a field of the subject's resource directly in the simulated cloud, even if the API does not allow it."""
    found = await stored_resource(system, kind, kinds.name(kind))
    if field == "tags":
        owner = [tag for tag in found["tags"] if OWNER_TAG.fullmatch(tag)]
        await system.admin("POST", f"resources/{found['id']}", {"metadata": {"tags": [*value, *owner]}})
        return
    at = kinds.KINDS[kind].by_name[field].at  # where the API has this field, below `properties`
    assert at is not None
    first, _, rest = at.path.partition(".")
    resource = system.simulator.world.store.find(found["id"])
    assert resource is not None
    inner = {**resource.properties[first], rest: value} if rest else value
    await system.admin("POST", f"resources/{found['id']}", {"properties": {first: inner}})


async def last_call_number(system: System) -> int:
    """Returns the number of the last call to the cloud, as a start for `system.calls(since)`."""
    return max((row["n"] for row in await system.calls()), default=0)


async def open_port(system: System, name: str, port: int) -> None:
    """Opens a port to the world in the SecurityGroup `shop`."""
    group = await system.status("SecurityGroup", "shop")
    target = {"kind": "Ip", "value": "0.0.0.0/0"}
    properties = {"direction": "Ingress", "protocol": "TCP", "port": str(port), "target": target}
    place = {"projectId": group["projectID"], "parentId": group["resourceID"]}
    await system.admin("POST", "resources", {"kind": "SecurityRule", "name": name, "properties": properties, **place})
