"""Key pairs (api §8.6). They cannot be changed."""

import re

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.world import World

KEY_PAIR = Kind("KeyPair", "keyPairs", "keyPair", PROJECT, "Aruba.Compute")
_PUBLIC_KEY = re.compile(r"(?:ssh-|ecdsa-|sk-)\S+\s+\S+.*", re.DOTALL)


class KeyPairRules(KindRules):
    kind = KEY_PAIR
    regional = True
    shows_owner = False
    deleted_flag = "ignoreDeletedStatus"
    put_status = None
    delete_has_body = True

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        value = request.properties.text("value", required=True)
        if value and not _PUBLIC_KEY.fullmatch(value.strip()):
            request.properties.add_error("value", "an OpenSSH public key is expected")
        return {"value": value}

    def properties(self, world: World, resource: Resource) -> Json:
        return {"linkedResources": bodies.links(world, list(resource.links.values()))} | resource.properties
