"""Deploys successive versions of the Component `app`, and rolls them back."""

from __future__ import annotations

from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE
from hooks.component.model.names import ROLLBACK
from tests.support.component.app import AppUser, deployment, manifest
from tests.support.component.user import config_map
from tests.support.types import Object

WITH_QUICK_ROLLBACK = {"rollback": {"history": 3}, "timeout": "20s"}
"""Fields of a Component's spec with which a failed upgrade is soon rolled back."""


ROLLBACK_TIMEOUT = 300
"""Seconds within which an upgrade fails and its rollback ends."""


def version_manifests(text: str, takes: str = "1s") -> list[str]:
    """Returns the ConfigMaps `a` and `only-TEXT`, and the Deployment `web`, ready after `takes`, or `never`."""
    web = deployment("web", ready_after=takes).replace("app:1", f"app:{text}")
    return [config_map("a", text=text), config_map(f"only-{text}"), web]


def claim(name: str, size: str = "1Gi", **annotations: object) -> str:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return manifest("PersistentVolumeClaim", name, spec=spec, **annotations)


async def config_map_text(user: AppUser, name: str = "a") -> str:
    return (await user.live("ConfigMap", name))["data"]["text"]


async def history_secrets(user: AppUser) -> list[Object]:
    return [item for item in await user.list_secrets() if item.get("type") == SECRET_TYPE]


async def request_rollback(user: AppUser, value: str | None) -> None:
    """Sets the annotation `rollback` to `REVISION` or `REVISION@TOKEN`, or removes it."""
    await user.patch("Component", "app", {"metadata": {"annotations": {ROLLBACK: value}}})


async def until_rolled_back(user: AppUser, to: int = 1, state: str = "Error") -> str:
    """Returns the message. The state is Error after a failed upgrade, and Pending after a request."""
    return await user.until_status(
        f"{state}/RolledBack",
        f"Rolled back to revision {to}{',' if state == 'Pending' else '.'}",
        within=ROLLBACK_TIMEOUT,
    )


async def deploy_versions(user: AppUser, count: int, **spec: object) -> None:
    """Deploys the versions 1 to `count`, and waits until each is Ready."""
    for number in range(1, count + 1):
        await user.deploy(*version_manifests(str(number)), **WITH_QUICK_ROLLBACK | spec)
        await user.until_ready(number)


async def roll_back(user: AppUser, revision: int = 1) -> str:
    """Requests a rollback, waits for its end, and returns the message."""
    await request_rollback(user, str(revision))
    return await user.until_status("Pending/RolledBack")
