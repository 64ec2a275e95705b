"""Reads connection Secrets, and checks that the operator reports none of their values."""

from __future__ import annotations

from base64 import b64decode, b64encode

from tests.support.system import System

WITH_SECRET = {"connectionSecret": {"name": "out"}}


def secret_url(name: str = "out", namespace: str = "default") -> str:
    return f"/api/v1/namespaces/{namespace}/secrets/{name}"


async def secret_values(system: System, name: str = "out", namespace: str = "default") -> dict[str, str]:
    data = (await system.kube.get(secret_url(name, namespace))).json().get("data") or {}
    return {key: b64decode(value).decode() for key, value in data.items()}


async def until_secret_value(system: System, key: str, text: str | None, name: str = "out", within: float = 25) -> None:
    """Waits until the key has this text, or for None until it is gone. The operator reads Secrets every 20 s."""

    async def has_value() -> bool:
        return (await secret_values(system, name)).get(key) == text

    await system.until(has_value, within=within)


async def all_reports(system: System) -> str:
    """Returns all that the operator reports: objects, Events and log."""
    return f"{await system.objects()} {await system.events()} {system.log.getvalue()}"


async def assert_not_reported(system: System, *secrets: str) -> None:
    reports = await all_reports(system)
    assert [text for text in secrets if text in reports or b64encode(text.encode()).decode() in reports] == []
