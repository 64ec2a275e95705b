"""Two recorded histories for the promise tests: a complete lifecycle, and objects that get stuck and recover."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support.history import History, recording
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.time import virtual_loop
from tests.support.types import Object

IDLE_SECONDS = 700.0
"""Seconds without any change while everything is Active. All objects are read at least twice in this time."""
MINUTE = 60.0


def record(history: Callable[[], Awaitable[History]]) -> History:
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        return runner.run(history())


async def whole_lifecycle() -> History:
    """Creates the nine kinds of the published text with realistic timings, and deletes them through their Project."""
    async with running_system(timings=REALISTIC) as system, recording(system) as history:
        await system.apply(*reversed(stack_of("full")))
        await system.until(system.all_active, within=300, every=1)
        history.marks["active"] = system.clock.now()
        await asyncio.sleep(IDLE_SECONDS)
        history.marks["delete"] = system.clock.now()
        await system.delete("Project", "shop")
        await system.until(system.all_gone, every=1)
    return history


async def stuck_and_recovered() -> History:
    """Blocks several objects for twelve minutes, then removes all faults.

    VPC net-a never leaves Creating. net-b makes one step of progress after eight minutes. The cloud answers 500 to
    every POST of an elastic IP and to every DELETE of a key pair.
    """
    async with running_system() as system, recording(system) as history:
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        await system.inject_faults(server_error("POST", "elasticIps$"), server_error("DELETE", "keyPairs/"))
        await system.apply(project(), vpc(), vpc("net-b"), address(), key())
        await system.until(lambda: has_phase(system, "KeyPair", "key-a", "Active"))
        await system.delete("KeyPair", "key-a")
        await asyncio.sleep(8 * MINUTE)
        history.marks["progress"] = system.clock.now()
        await set_state(system, "VPC", "net-b", "Provisioning")
        await asyncio.sleep(4 * MINUTE)
        history.marks["healed"] = system.clock.now()
        await system.admin("DELETE", "faults")
        for name in ("net-a", "net-b"):
            await set_state(system, "VPC", name, "Active")
        await system.until(system.all_active, within=300, every=1)
    return history


def server_error(method: str, path: str) -> dict[str, object]:
    """Returns a fault that answers 500 with a detail to every matching call."""
    body = {"title": "Internal Server Error", "status": 500, "detail": "the storage of this service is down"}
    return {"match": {"method": method, "path": path}, "times": None, "then": {"status": 500, "body": body}}


def address(name: str = "ip-a") -> dict[str, object]:
    return cloud_object("ElasticIP", name, {"tenant": "t-100", "projectReference": ref("prj-a")})


def key(name: str = "key-a") -> dict[str, object]:
    spec = {"tenant": "t-100", "value": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJqk", "projectReference": ref("prj-a")}
    return cloud_object("KeyPair", name, spec)


async def has_phase(system: System, kind: str, name: str, phase: str, namespace: str = "default") -> bool:
    return (await system.status(kind, name, namespace)).get("phase") == phase


async def until_phase(
    system: System, kind: str, name: str, phase: str, namespace: str = "default", within: float | None = None
) -> Object:
    """Waits until the object has the phase, and returns the object."""
    await system.until(lambda: has_phase(system, kind, name, phase, namespace), within)
    return await system.get(kind, name, namespace) or {}


async def set_state(system: System, kind: str, name: str, state: str, **change: object) -> None:
    """Sets the state of a resource, found by name, as the platform does."""
    row = next(row for row in await system.resources(kind) if row["name"] == name)
    await system.admin("POST", f"resources/{row['id']}", {"state": state, **change})
