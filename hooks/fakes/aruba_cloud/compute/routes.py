"""Routes of the compute service: key pairs, servers, and server actions (api §8.6, §8.9)."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud import listing
from hooks.fakes.aruba_cloud.api import ApiRequest, Handler, endpoint
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.compute import actions
from hooks.fakes.aruba_cloud.compute.flavors import FLAVORS, flavor_body
from hooks.fakes.aruba_cloud.compute.keypair import KeyPairRules
from hooks.fakes.aruba_cloud.compute.server import CloudServerRules
from hooks.fakes.aruba_cloud.resource import Json
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

ACTIONS: Mapping[str, actions.Action] = MappingProxyType(
    {
        "poweron": actions.power_action("Active", from_state="Stopped"),
        "poweroff": actions.power_action("Stopped", from_state="Active"),
        "associateDisassociateSubnets": actions.change_subnets,
        "associateDisassociateSecurityGroups": actions.change_groups,
        "associateDisassociateElasticIPs": actions.change_elastic_ips,
        "attachDetachDataVolumes": actions.change_volumes,
        "restore": actions.restore_boot_volume,
    }
)


def flavor_catalog_route(world: World) -> Route:
    """Returns the route of the flavor catalog, which belongs to no project (api §10.3)."""

    def handle_list(request: ApiRequest) -> Response:
        def show(name: str) -> Json:
            return {member: value for member, value in flavor_body(name).items() if member in ("name", "cpu", "ram")}

        return JSONResponse(listing.build_page(sorted(FLAVORS), show, request.path, request.query, world.quirks))

    return endpoint(world, "/providers/aruba.compute/catalog/cloudserverflavors", {"GET": handle_list})


def collections(world: World) -> list[Collection]:
    return [Collection(world, KeyPairRules()), ServerCollection(world, CloudServerRules())]


class ServerCollection(Collection):
    """The collection of servers, with their actions."""

    def routes(self) -> list[Route]:
        handlers = {name: self._action_handler(action) for name, action in ACTIONS.items()}
        handlers["password"] = self.handle_password
        item = f"{self.kind.pattern}/{{cloudserver}}"
        routes = [endpoint(self.world, f"{item}/{name.lower()}", {"POST": handle}) for name, handle in handlers.items()]
        return [*super().routes(), *routes, flavor_catalog_route(self.world)]

    def handle_password(self, request: ApiRequest) -> Response:
        """Checks the request only; the simulator does not store passwords."""
        actions.refuse_while_changing(self.find(request))
        reader = BodyReader(request.body)
        reader.text("password", required=True)
        reader.check()
        return Response(status_code=204)

    def _action_handler(self, action: actions.Action) -> Handler:
        def handle(request: ApiRequest) -> Response:
            server, reader = self.find(request), BodyReader(request.body)
            reader.check()
            actions.refuse_while_changing(server)
            action(self.world, server, reader)
            return JSONResponse(self.body(server), 202)

        return handle
