"""The PATCH of a server, which changes its name, its tags and its flavor (api §8.9)."""

from __future__ import annotations

from datetime import datetime

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.compute.actions import refuse_while_changing
from hooks.fakes.aruba_cloud.compute.server import check_flavor_allowed, check_flavor_exists
from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.validation import BodyReader, read_name, read_region, read_tags
from hooks.fakes.aruba_cloud.world import World


def patch_server(world: World, server: Resource, root: BodyReader) -> None:
    """Replaces the members that the request has, and keeps the others. A new flavor shows when the update ends."""
    metadata = root.nested("metadata")
    name = read_name(world, metadata) if "name" in metadata else server.name
    tags = read_tags(metadata)
    read_region(metadata, required=False)
    flavor = _read_variant(world, server, root.nested("properties"))
    root.check()
    refuse_while_changing(server)

    server.name = name
    if tags is not None:
        server.tags = tags if world.quirks.update_stores_tags(server.kind.name) else []
    server.updated = world.now()
    server.revision += 1

    def on_done(time: datetime) -> None:
        if flavor:
            server.properties["flavorName"] = flavor

    lifecycle.begin_transition(world, server, "Updating", "update", on_done)


def _read_variant(world: World, server: Resource, properties: BodyReader) -> str | None:
    """Returns the flavor that the server gets, if any. That `variant` names a flavor is an assumption."""
    flavor = properties.text("variant")
    if not flavor or world.quirks.server_resize == "ignored":
        return None
    if world.quirks.server_resize == "refused":
        properties.add_error("variant", "the variant cannot be modified")
        return None
    check_flavor_exists(properties, "variant", flavor)
    properties.check()
    check_flavor_allowed(world, properties, "variant", flavor, server.hidden["boot"])
    return flavor
