"""A server with a boot volume, a data volume and an address, and checks of what its replacement must keep."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from tests.support.checks import condition, whole_message
from tests.support.manifests import cloud_object
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

SERVER = ("CloudServer", "shop")
OLD_FLAVOR, NEW_FLAVOR = "CSO1A2", "CSO4A8"
# What the server uses, by kind.
ATTACHED = {"Subnet": {"shop"}, "SecurityGroup": {"shop"}, "ElasticIP": {"shop"}, "BlockStorage": {"shop", "shop-data"}}
SERVER_DELETES = {"method": "DELETE", "path": "cloudServers"}  # the `match` of a fault rule, like the next constant
SERVER_CREATES = {"method": "POST", "path": "cloudServers$"}


def stack(**spec: Any) -> list[Object]:
    """Returns the manifests. The server is the last one."""
    items = [item for item in stack_of("full") if item["kind"] != "SecurityRule"]
    items[-1]["spec"] |= {"flavorName": OLD_FLAVOR, **spec}
    return items


@asynccontextmanager
async def running_server(environ: dict[str, str] | None = None, **quirks: Any) -> AsyncIterator[tuple[System, str]]:
    """Yields the system and the server's ID. Fails if a volume or the address was deleted or created again."""
    async with running_system(environ=environ) as system:
        await system.set_quirks(**quirks)
        await system.apply_until_active(*stack(), within=300)
        old, kept = (await until_server_has_reason(system))["resourceID"], await data_resource_ids(system)
        yield system, old
        assert kept <= await data_resource_ids(system)


async def data_resource_ids(system: System) -> set[str]:
    return {row["id"] for row in await system.resources() if row["kind"] in ("BlockStorage", "ElasticIP")}


async def resize(system: System, flavor: str = NEW_FLAVOR, **spec: Any) -> None:
    await system.patch(*SERVER, {"spec": {"flavorName": flavor, "resizePolicy": "Replace", **spec}})


def boot_volume(name: str, **spec: Any) -> Object:
    return copy_of_part("BlockStorage", name, **spec)


def copy_of_part(kind: str, name: str, **spec: Any) -> Object:
    """Returns the stack's first object of this kind under another name."""
    item = next(item for item in stack() if item["kind"] == kind)
    return cloud_object(kind, name, item["spec"] | spec)


async def rebuild(system: System, **spec: Any) -> None:
    await system.patch(*SERVER, {"spec": {"rebuildPolicy": "Replace", **spec}})


def built_from(server: Any) -> tuple[str, str | None, str]:
    """Returns the names of the boot volume and the key pair of a simulated server, and its user data."""
    key = server.hidden["key"]
    return server.hidden["boot"].name, key and key.name, b64decode(server.hidden["userData"]).decode()


async def until_server_has_reason(
    system: System, reason: str = "Available", name: str = "shop", text: str = ""
) -> Object:
    """Returns the server's status once Ready has this reason, and `text` in the message, for the current spec."""

    async def reached() -> bool:
        item = await system.get("CloudServer", name)
        found = condition(item, "Ready")
        same = (found.get("reason"), found.get("observedGeneration")) == (reason, item["metadata"]["generation"])
        return same and text in whole_message(item["status"])

    try:
        await system.until(reached, within=600, every=0.5)
    except AssertionError as error:
        raise AssertionError(await system.status("CloudServer", name)) from error
    return await system.status("CloudServer", name)


def servers(system: System) -> list[Any]:
    return [item for item in system.simulator.world.store if item.kind.name == "CloudServer" and item.alive]


async def until_replaced(system: System, old: str) -> str:
    """Returns the ID of the next server, as soon as the cloud has it."""

    async def others() -> list[str]:
        return [server.id for server in servers(system) if server.id != old]

    await system.until(others, every=0.05)
    return (await others())[0]


def assert_only_server(system: System, flavor: str, state: str = "Active") -> str:
    """Checks that exactly one server exists, with all its attachments, and returns its ID."""
    [server] = servers(system)
    assert (server.properties["flavorName"], server.state) == (flavor, state)
    assert {kind: {item.name for item in server.linked(kind)} for kind in ATTACHED} == ATTACHED
    return str(server.id)
