"""Routes of the compute service: key pairs, servers, and server actions (api §8.6, §8.9)."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from types import MappingProxyType

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud.api import ApiRequest, Handler, endpoint
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.compute import actions
from hooks.fakes.aruba_cloud.compute.flavors import FLAVORS, flavor_body
from hooks.fakes.aruba_cloud.compute.keypair import KeyPairRules
from hooks.fakes.aruba_cloud.compute.patch import patch_server
from hooks.fakes.aruba_cloud.compute.server import CloudServerRules
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

ACTIONS: Mapping[str, actions.Action] = MappingProxyType(
    {
        "poweron": partial(actions.switch_power, "Stopped", "Active"),
        "poweroff": partial(actions.switch_power, "Active", "Stopped"),
        "associateDisassociateSubnets": actions.change_subnets,
        "associateDisassociateSecurityGroups": actions.change_groups,
        "associateDisassociateElasticIPs": actions.change_elastic_ips,
        "attachDetachDataVolumes": actions.change_volumes,
        "restore": actions.restore_boot_volume,
    }
)


def collections(world: World) -> list[Collection]:
    return [Collection(world, KeyPairRules()), ServerCollection(world, CloudServerRules())]


class ServerCollection(Collection):
    """The collection of servers, with their actions."""

    def subroutes(self) -> Subroutes:
        handlers = {name: self.as_change(self._action_handler(action)) for name, action in ACTIONS.items()}
        handlers["password"] = self.handle_password
        return {name.lower(): {"POST": handler} for name, handler in handlers.items()}

    def routes(self) -> list[Route]:
        path = "/providers/aruba.compute/catalog/cloudserverflavors"
        return [*super().routes(), endpoint(self.world, path, {"GET": self.handle_flavor_list})]

    def update_handlers(self) -> dict[str, Handler]:
        return super().update_handlers() | {"PATCH": self.handle_patch}

    def handle_patch(self, request: ApiRequest) -> Response:
        server = self.find(request)
        patch_server(self.world, server, BodyReader(request.body))
        return JSONResponse(self.body(server), 202)

    def handle_flavor_list(self, request: ApiRequest) -> Response:
        """Lists the flavor catalog, which belongs to no project and has no pages (api §10.3)."""
        rows = [{member: flavor_body(name)[member] for member in ("name", "cpu", "ram")} for name in sorted(FLAVORS)]
        return JSONResponse(rows)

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
