"""Elastic IPs (api §8.7). The address is assigned when the creation is complete."""

from datetime import datetime

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.network import defaults
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.validation import BodyReader, read_billing_plan
from hooks.fakes.aruba_cloud.world import World

ELASTIC_IP = Kind("ElasticIP", "elasticIps", "elasticIp", PROJECT, "Aruba.Network", settled_state="NotUsed")


class ElasticIpRules(defaults.NetworkRules):
    kind = ELASTIC_IP
    regional = True

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        return {"address": None, "billingPlan": read_billing_plan(request.properties)}

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        resource.properties["address"] = world.ids.public_address()

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        plan = read_billing_plan(properties, resource.properties["billingPlan"]["billingPeriod"])
        properties.check()
        resource.properties["billingPlan"] = plan

    def properties(self, world: World, resource: Resource) -> Json:
        return defaults.with_links(resource, bodies.user_links(world, resource))
