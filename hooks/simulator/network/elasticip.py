"""Elastic IPs (api §8.7). The address is assigned when the creation is complete."""

from __future__ import annotations

from datetime import datetime

from hooks.simulator.network import responses
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import CreateRequest, KindRules
from hooks.simulator.validation import BodyReader, read_billing_plan
from hooks.simulator.world import World

ELASTIC_IP = Kind("ElasticIP", "elasticIps", "elasticIp", PROJECT, "Aruba.Network", settled="NotUsed")


class ElasticIpRules(KindRules):
    kind = ELASTIC_IP
    regional = True
    supports_filter = False
    deleted_flag = "ignoreDeletedStatus"

    def validate_create(self, world: World, draft: CreateRequest) -> Json:
        return {"address": None, "billingPlan": read_billing_plan(draft.properties)}

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        resource.properties["address"] = world.ids.public_address()

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        plan = read_billing_plan(properties, resource.properties["billingPlan"]["billingPeriod"])
        properties.check()
        resource.properties["billingPlan"] = plan

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.elastic_ip(world, resource)
