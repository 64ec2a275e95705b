"""Key management services (api §8.20)."""

from __future__ import annotations

from starlette.responses import JSONResponse, Response

from hooks.simulator import lifecycle
from hooks.simulator.api import ApiRequest, locate
from hooks.simulator.collection import Collection
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import PERIODS, Reader
from hooks.simulator.world import World

KMS = Kind("KMS", "kms", "kms", PROJECT, "Aruba.Security")


class KMSRules(Rules):
    kind = KMS
    regional = True
    owned = False
    deleted_flag = "ignoreDeletedStatus"
    puts = 202
    delete_body = True
    parts = ("KMSKey", "KMIP")

    def draft(self, world: World, draft: Draft) -> Json:
        return {"billingPeriod": draft.properties.choice("billingPeriod", _periods(world), "Hour")}

    def failure(self, world: World, resource: Resource) -> str | None:
        return "Ecommerce" if world.quirks.kms_order_fails else None

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        period = properties.choice("billingPeriod", _periods(world), resource.properties["billingPeriod"])
        properties.check()
        resource.properties["billingPeriod"] = period


def _periods(world: World) -> frozenset[str]:
    return frozenset({"Hour"}) if world.quirks.kms_hourly_only else PERIODS


class Services(Collection):
    def body(self, resource: Resource) -> Json:
        body = super().body(resource)
        del body["metadata"]["createdUser"], body["metadata"]["updatedUser"]
        return body

    def remove(self, request: ApiRequest) -> Response:
        service = locate(self.world, request, self.kind)
        ignored = service.hidden.get("ignoredDeletes", 0)
        if ignored >= self.world.quirks.kms_ignores_deletes or not service.settled:
            return super().remove(request)
        self.rules.removable(self.world, service, request.query)
        service.hidden["ignoredDeletes"] = ignored + 1
        lifecycle.begin(self.world, service, "Deleting", "delete")
        return JSONResponse(self.body(service), 202)
