"""Routes of the compute service: key pairs, servers, and server actions (api §8.6, §8.9)."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.simulator import listing
from hooks.simulator.api import ApiRequest, Handler, endpoint
from hooks.simulator.collection import Collection
from hooks.simulator.compute import actions
from hooks.simulator.compute.flavors import FLAVORS, flavor
from hooks.simulator.compute.keypair import KeyPairRules
from hooks.simulator.compute.server import CloudServerRules
from hooks.simulator.resource import Json
from hooks.simulator.validation import Reader
from hooks.simulator.world import World

ACTIONS: Mapping[str, actions.Action] = MappingProxyType(
    {
        "poweron": actions.power("Active", needed="Stopped"),
        "poweroff": actions.power("Stopped", needed="Active"),
        "associateDisassociateSubnets": actions.subnets,
        "associateDisassociateSecurityGroups": actions.groups,
        "associateDisassociateElasticIPs": actions.elastic_ips,
        "attachDetachDataVolumes": actions.volumes,
        "restore": actions.restore,
    }
)


def catalog(world: World) -> Route:
    """Returns the route of the flavor catalog, which belongs to no project (api §10.3)."""

    def browse(request: ApiRequest) -> Response:
        def show(name: str) -> Json:
            return {member: value for member, value in flavor(name).items() if member in ("name", "cpu", "ram")}

        return JSONResponse(listing.envelope(sorted(FLAVORS), show, request.path, request.query, world.quirks))

    return endpoint(world, "/providers/aruba.compute/catalog/cloudserverflavors", {"GET": browse})


def collections(world: World) -> list[Collection]:
    return [Collection(world, KeyPairRules()), Servers(world, CloudServerRules())]


class Servers(Collection):
    """The collection of servers, with their actions."""

    def routes(self) -> list[Route]:
        handlers = {name: self._action(action) for name, action in ACTIONS.items()} | {"password": self.password}
        item = f"{self.kind.pattern}/{{cloudserver}}"
        named = [endpoint(self.world, f"{item}/{name.lower()}", {"POST": does}) for name, does in handlers.items()]
        return [*super().routes(), *named, catalog(self.world)]

    def password(self, request: ApiRequest) -> Response:
        """Checks the request only; the simulator does not store passwords."""
        actions.refuse_while_changing(self.find(request))
        sent = Reader(request.body)
        sent.text("password", required=True)
        sent.check()
        return Response(status_code=204)

    def _action(self, action: actions.Action) -> Handler:
        def act(request: ApiRequest) -> Response:
            server, sent = self.find(request), Reader(request.body)
            sent.check()
            actions.refuse_while_changing(server)
            action(self.world, server, sent)
            return JSONResponse(self.body(server), 202)

        return act
