"""Key management services (api §8.20)."""

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.api import ApiRequest, locate
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import PERIODS, BodyReader
from hooks.fakes.aruba_cloud.world import World

KMS = Kind("KMS", "kms", "kms", PROJECT, "Aruba.Security")


class KMSRules(KindRules):
    kind = KMS
    regional = True
    shows_owner = False
    deleted_flag = "ignoreDeletedStatus"
    put_status = 202
    delete_has_body = True
    blocking_kinds = ("KMSKey", "KMIP")

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        return {"billingPeriod": request.properties.choice("billingPeriod", _billing_periods(world), "Hour")}

    def failure_reason(self, world: World, resource: Resource) -> str | None:
        return "Ecommerce" if world.quirks.kms_order_fails else None

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        period = properties.choice("billingPeriod", _billing_periods(world), resource.properties["billingPeriod"])
        properties.check()
        resource.properties["billingPeriod"] = period


def _billing_periods(world: World) -> frozenset[str]:
    return frozenset({"Hour"}) if world.quirks.kms_hourly_only else PERIODS


class KmsCollection(Collection):
    def body(self, resource: Resource) -> Json:
        body = super().body(resource)
        del body["metadata"]["createdUser"], body["metadata"]["updatedUser"]
        return body

    def handle_delete(self, request: ApiRequest) -> Response:
        service = locate(self.world, request, self.kind)
        ignored = service.hidden.get("ignoredDeletes", 0)
        if ignored >= self.world.quirks.kms_ignores_deletes or not service.settled:
            return super().handle_delete(request)
        self.rules.check_deletable(self.world, service, request.query)
        service.hidden["ignoredDeletes"] = ignored + 1
        lifecycle.begin_transition(self.world, service, "Deleting", "delete")
        return JSONResponse(self.body(service), 202)
