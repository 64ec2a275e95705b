"""Scenarios with an API group that is down. They run on the small Kubernetes API and on a real API server."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from typing import Any

from tests.support.component.app import AppUser
from tests.support.component.user import config_map, crd_manifest, custom_object
from tests.support.rendering import chart, config_map_template

GROUP = "outage.example"
Outage = Callable[[], AbstractAsyncContextManager[None]]
"""`GROUP` is down inside this context."""


def with_unavailable_group(app: Any, name: str, is_up: Callable[[], Awaitable[Any]]) -> Any:
    """Wraps the small Kubernetes API, so that discovery cannot list the kinds of the group `name` unless `is_up`."""

    async def discovery(scope: Any, receive: Any, send: Any) -> None:
        if scope["path"] != "/apis" or await is_up():
            await app(scope, receive, send)
            return
        sent: list[Any] = []

        async def keep(message: Any) -> None:
            sent.append(message)

        headers = [(key, value) for key, value in scope["headers"] if key != b"if-none-match"]
        await app({**scope, "headers": headers}, receive, keep)
        document = json.loads(b"".join(message.get("body", b"") for message in sent))
        for group in document["items"]:
            if group["metadata"]["name"] == name:
                group["versions"] = [{"version": "v1", "freshness": "Stale"}]
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": json.dumps(document).encode()})

    return discovery


@asynccontextmanager
async def _installed(user: AppUser) -> AsyncIterator[None]:
    await user.install_crd(crd_manifest(GROUP, "Meter"))
    await user.until_served("Meter")
    yield
    await user.remove()
    await user.delete_and_wait("CustomResourceDefinition", f"meters.{GROUP}")


async def _assert_kept_during_outage(user: AppUser, outage: Outage, files: dict[str, str], text: str) -> None:
    """Deploys the ConfigMap `optional`, and checks that it outlasts an outage, which the status names."""
    await user.install_files(files, requeueInterval="1s")
    before = await user.live("ConfigMap", "optional")
    async with outage():
        assert GROUP in await user.until_status("Error", text)
        await user.clock.sleep(2)
    await user.until_status("Ready")
    assert await user.live("ConfigMap", "optional") == before


def _only_if(condition: str) -> str:
    return f"{{{{ if {condition} }}}}\n{config_map('optional')}{{{{ end }}}}"


async def capabilities(user: AppUser, outage: Outage) -> None:
    """An object that depends on `.Capabilities` of the group is kept."""
    async with _installed(user):
        files = chart(a=_only_if(f'.Capabilities.APIVersions.Has "{GROUP}/v1/Meter"'))
        await _assert_kept_during_outage(user, outage, files, "is down, so the answer is unknown")


async def whole_list(user: AppUser, outage: Outage) -> None:
    """An object that depends on the list of all API resources is kept."""
    async with _installed(user):
        files = {"a.yaml": _only_if(f'contains "{GROUP}" (toJson apiResources)')}
        await _assert_kept_during_outage(user, outage, files, "would remove or change ConfigMap default/optional")


async def lookup(user: AppUser, outage: Outage) -> None:
    """An object that depends on a lookup in the group is kept."""
    async with _installed(user):
        await user.apply(custom_object(GROUP, "one", "Meter"))
        files = chart(a=_only_if(f'lookup "{GROUP}/v1" "Meter" "default" "one"'))
        await _assert_kept_during_outage(user, outage, files, "is down, so the answer is unknown")


async def unrelated(user: AppUser, outage: Outage) -> None:
    """A chart that asks about other groups is installed, changed and pruned."""
    shown = config_map_template('.Capabilities.APIVersions.Has "apps/v1"')
    async with _installed(user), outage():
        await user.install_files(chart(a=shown, b=config_map("old")))
        await user.deploy_files(chart(a=shown))
        await user.until_ready(revision=2)
        assert await user.get("ConfigMap", "old") is None


async def own_object(user: AppUser, outage: Outage) -> None:
    """An object that cannot be read does not count as deleted: it stays in the inventory, and is pruned later."""
    async with _installed(user):
        await user.install(config_map("other"), custom_object(GROUP, "one", "Meter"), requeueInterval="1s")
        async with outage():
            await user.set_manifests(config_map("other"))
            await user.clock.sleep(8)
            assert len((await user.status())["inventory"]) == 2
        await user.until_ready(revision=2)
        assert await user.get("Meter", "one") is None


SCENARIOS = {item.__name__: item for item in (capabilities, whole_list, lookup, unrelated, own_object)}
