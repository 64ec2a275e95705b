"""Keys and KMIP endpoints (api §8.20). They have IDs and states, but flat bodies, and their names may repeat."""

from base64 import b64encode

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud.api import ApiRequest, created_response
from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.errors import ApiError, not_found, not_settled, wrong_state
from hooks.fakes.aruba_cloud.ignored_members import with_own_values
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.security.kms import KMS
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

KEY = Kind("KMSKey", "keys", "key", KMS, KMS.provider, unlisted=True)
KMIP = Kind("KMIP", "kmip", "kmip", KMS, KMS.provider, settled_state="CertificateAvailable", unlisted=True)


class KeyRules(KindRules):
    kind = KEY
    delete_has_body = True

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        algorithm = request.properties.choice("algorithm", ("Aes", "Rsa"))
        is_pair = algorithm == "Rsa"
        private_key_id = world.ids.resource() if is_pair else None
        key_type = "Asymmetric" if is_pair else "Symmetric"
        return {"privateKeyId": private_key_id, "algorithm": algorithm, "creationSource": "Cmp", "type": key_type}

    def extra_fields(self, resource: Resource) -> Json:
        return {"keyId": resource.id}


class KMIPRules(KindRules):
    kind = KMIP
    delete_has_body = True

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        resource.hidden["serial"] = world.ids.hex(32)

    def extra_fields(self, resource: Resource) -> Json:
        return {"id": resource.id, "type": "Kmip", "creationDate": format_time(resource.created)}


class FlatBodyCollection(Collection):
    """The API of keys or of KMIP endpoints, whose bodies have no `metadata` and no `properties`."""

    def handle_create(self, request: ApiRequest) -> Response:
        service = self._find_parent(request)
        if service is not None and not service.settled:
            raise not_settled(KMS.typology)
        body = {"metadata": {"name": BodyReader(request.body).text("name")}, "properties": request.body}
        resource = self.create_resource(service, body, request.query, request.account)
        return created_response(self.world, self.body(resource))

    def handle_update(self, request: ApiRequest) -> Response:
        resource, reader = self.find(request), BodyReader(request.body)
        name = reader.text("name", required=True) or ""
        reader.check()
        if not resource.settled:
            raise wrong_state()
        resource.name = name
        return JSONResponse(self.body(resource))

    def body(self, resource: Resource) -> Json:
        identity = {"name": resource.name, "status": resource.state}
        return with_own_values(resource, self.rules.extra_fields(resource) | identity | resource.properties)

    def _list_entry(self, resource: Resource) -> Json:
        return self.body(resource)


class KmipCollection(FlatBodyCollection):
    def subroutes(self) -> Subroutes:
        return {"download": {"GET": self.handle_download}}

    def handle_download(self, request: ApiRequest) -> Response:
        """Returns a certificate and a key that look like PEM, but that no program can use."""
        resource = self.find(request)
        if not resource.settled:
            raise not_found()
        content = b64encode(f"simulated {resource.hidden['serial']}".encode()).decode()
        labels = {"cert": "CERTIFICATE", "key": "SIMULATED KEY"}
        texts = {name: f"-----BEGIN {label}-----\n{content}\n-----END {label}-----\n" for name, label in labels.items()}
        return JSONResponse(texts)

    def handle_delete(self, request: ApiRequest) -> Response:
        response = super().handle_delete(request)
        if self.world.quirks.kmip_delete_errs:
            raise ApiError(500, "Internal Server Error")
        return response

    def _is_deleted_but_visible(self, resource: Resource, request: ApiRequest) -> bool:
        return not resource.alive
