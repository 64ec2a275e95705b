"""The two versions of the API for a DBaaS (api §8.13).

Version 1.0 accepts `networking.elasticIpUri` and ignores it, as Aruba reports for the live cloud. It knows neither high
availability nor the type of the storage. Version 1.1 has no DELETE.
"""

import json
from dataclasses import replace

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud.api import ApiRequest
from hooks.fakes.aruba_cloud.bodies import dig
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.errors import method_not_allowed
from hooks.fakes.aruba_cloud.network.elasticip import ELASTIC_IP
from hooks.fakes.aruba_cloud.resource import Json, Resource


class DBaaSCollection(Collection):
    """Serves version 1.1 to a request that names it, and version 1.0 to any other."""

    def handle_list(self, request: ApiRequest) -> Response:
        return _convert_response(request, super().handle_list(request))

    def handle_get(self, request: ApiRequest) -> Response:
        return _convert_response(request, super().handle_get(request))

    def handle_create(self, request: ApiRequest) -> Response:
        return _convert_response(request, super().handle_create(self._convert_request(request, None)))

    def handle_update(self, request: ApiRequest) -> Response:
        converted = self._convert_request(request, self.find(request))
        return _convert_response(request, super().handle_update(converted))

    def handle_delete(self, request: ApiRequest) -> Response:
        if _is_new_version(request):
            raise method_not_allowed()
        return super().handle_delete(request)

    def _convert_request(self, request: ApiRequest, service: Resource | None) -> ApiRequest:
        """Returns the request in version 1.1. What version 1.0 cannot set gets the value that the service has."""
        properties = dig(request.body, "properties")
        if _is_new_version(request) or not isinstance(properties, dict):
            return request
        stored = service.properties if service else {}
        uris = [address.uri for address in service.linked(ELASTIC_IP.name)] if service else []
        if not self.world.quirks.old_address_ignored:
            requested = dig(properties, "networking.elasticIpUri")
            uris = [requested] if requested else []
        converted = {**properties, "highAvailability": stored.get("highAvailability")}
        kept = {
            "networking": {"elasticIpUris": uris},
            "storage": {"typology": dig(stored, "storage.typology")},
        }
        for name, members in kept.items():
            given = properties.get(name) or {}
            converted[name] = given | members if isinstance(given, dict) else given
        return replace(request, body={**request.body, "properties": converted})


def _is_new_version(request: ApiRequest) -> bool:
    return request.query.get("api-version") == "1.1"


def _convert_response(request: ApiRequest, response: Response) -> Response:
    """Converts a response of version 1.1 to the version of the request."""
    if _is_new_version(request) or not response.body:
        return response
    body = json.loads(bytes(response.body))
    for service in body.get("values", [body]):
        _convert_properties(service["properties"])
    return JSONResponse(body, response.status_code)


def _convert_properties(properties: Json) -> None:
    properties.pop("highAvailability", None)
    (properties.get("storage") or {}).pop("typology", None)
    if "nodes" in properties:
        nodes = properties.pop("nodes")
        properties["privateIpAddress"] = dig(nodes[0], "privateIp") if nodes else None
    network = properties.get("networking") or {}
    if addresses := network.pop("elasticIps", None):
        network["elasticIp"] = addresses[0]
