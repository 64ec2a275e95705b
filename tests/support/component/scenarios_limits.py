"""Components at and past their limits. They run on any API server."""

from __future__ import annotations

import json
import re
from collections.abc import Awaitable, Callable

from hooks.component.model.names import API_VERSION
from hooks.component.model.sizes import ETCD_MAX_BYTES, RESERVED_BYTES
from tests.support.component.app import AppUser
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.rendering import config_map_template

COMPONENTS = f"/apis/{API_VERSION}/namespaces/default/components"
MANY_CONFIG_MAPS = (
    "{{ range until 200 }}\n---\n" + config_map("N").replace("name: N", "name: map-{{ . }}") + "{{ end }}"
)
"""A template for 200 ConfigMaps."""


def deep_component(levels: int, padding: int = 0) -> str:
    """Returns a Component with deeply nested values, as JSON text because `json.dumps` would recurse too deeply."""
    plain = component("deep", values={"padding": "x" * padding, "deep": "HERE"}, dependencies=[{"name": "app"}])
    return json.dumps(plain).replace('"HERE"', "[" * levels + "]" * levels)


async def deep_values(user: AppUser, levels: int = 210, padding: int = 0) -> None:
    """The Component says what is wrong, still counts as one that depends on another, and can be deleted."""
    await user.install(config_map("a"))
    headers = {"Content-Type": "application/json"}
    assert (await user.client.post(COMPONENTS, content=deep_component(levels, padding), headers=headers)).is_success
    await user.until_state("Error", "deep", "spec.values has more than 200 levels")
    await user.delete("Component", "app")
    await user.until_status("DeletionPending", "depend on this one: default/deep")
    await user.delete("Component", "deep")
    for name in ("deep", "app"):
        await user.until_gone("Component", name)
    await user.delete_and_wait("Blueprint", "app")


async def _deploy_too_large(user: AppUser, padding: int) -> str:
    await user.deploy(MANY_CONFIG_MAPS, values={"padding": "x" * padding})
    message = await user.until_status("Error/Error", "The list of 200 objects needs")
    assert await user.get("ConfigMap", "map-0") is None
    return message


async def large_status(user: AppUser) -> None:
    """A spec of almost etcd's 1.5 MiB leaves no room for the inventory, which is an error."""
    await _deploy_too_large(user, padding=1_510_000)
    await user.remove()


async def largest_status(user: AppUser) -> None:
    """A Component just below etcd's limit becomes Ready, and can be deleted."""
    message = await _deploy_too_large(user, padding=1_510_000)
    inventory_kib, rest_kib = map(int, re.findall(r"(\d+) KiB", message)[:2])
    excess = (inventory_kib + rest_kib + 2) * 1024 + RESERVED_BYTES - ETCD_MAX_BYTES  # both are rounded down
    await user.apply(component("app", values={"padding": "x" * (1_510_000 - excess)}))
    await user.until_status("Ready", within=120)
    await user.remove()


async def names_with_a_slash(user: AppUser) -> None:
    """Such names are refused, because the API server would read them as the path of another object."""
    await user.apply(secret("values", values="a: 1"))
    await user.deploy(config_map("a"), valuesFrom=[{"name": "other/values"}])
    await user.until_status(
        "Error/Error", 'spec.valuesFrom[0].name is "other/values", but a name cannot contain a slash'
    )
    await user.apply(
        blueprint("app", config_map_template('lookup "v1" "Namespace" "" "default/secrets/values"')), component("app")
    )
    await user.until_status("Error/Error", "is not a valid object name")
    await user.remove()


SCENARIOS: dict[str, Callable[[AppUser], Awaitable[None]]] = {
    "deep values": deep_values,
    "large status": large_status,
    "names with a slash": names_with_a_slash,
}
"""By name, for the test of each backend."""
