"""Keys and KMIP endpoints (api §8.20). They have IDs and states, but flat bodies, and their names may repeat."""

from __future__ import annotations

from base64 import b64encode

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.simulator.api import ApiRequest, endpoint
from hooks.simulator.calls import stamp
from hooks.simulator.collection import Collection
from hooks.simulator.errors import ApiError, not_found, not_settled, wrong_state
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.security.kms import KMS
from hooks.simulator.validation import Reader
from hooks.simulator.world import World

KEY = Kind("KMSKey", "keys", "key", KMS, KMS.provider, inner=True)
KMIP = Kind("KMIP", "kmip", "kmip", KMS, KMS.provider, settled="CertificateAvailable", inner=True)


class KeyRules(Rules):
    kind = KEY
    delete_body = True

    def draft(self, world: World, draft: Draft) -> Json:
        algorithm = draft.properties.choice("algorithm", ("Aes", "Rsa"))
        pair = algorithm == "Rsa"
        return {
            "privateKeyId": world.ids.resource() if pair else None,
            "algorithm": algorithm,
            "creationSource": "Cmp",
            "type": "Asymmetric" if pair else "Symmetric",
        }

    def extras(self, resource: Resource) -> Json:
        return {"keyId": resource.id}


class KMIPRules(Rules):
    kind = KMIP
    delete_body = True

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        resource.hidden["serial"] = world.ids.hex(32)

    def extras(self, resource: Resource) -> Json:
        return {"id": resource.id, "type": "Kmip", "creationDate": stamp(resource.created)}


class Flat(Collection):
    """The API of one of the two kinds."""

    def create(self, request: ApiRequest) -> Response:
        service = self._parent(request)
        if service is not None and not service.settled:
            raise not_settled(KMS.typology)
        body = {"metadata": {"name": Reader(request.body).text("name")}, "properties": request.body}
        resource, thin = self.make(service, body, request.query, request.client), self.world.quirks.thin_create
        if thin in ("noBody", "204"):
            return Response(status_code=204 if thin == "204" else 201)
        return JSONResponse(self.body(resource), 201)

    def replace(self, request: ApiRequest) -> Response:
        resource, sent = self.find(request), Reader(request.body)
        name = sent.text("name", required=True) or ""
        sent.check()
        if not resource.settled:
            raise wrong_state()
        resource.name = name
        return JSONResponse(self.body(resource))

    def body(self, resource: Resource) -> Json:
        return self.rules.extras(resource) | {"name": resource.name, "status": resource.state} | resource.properties

    def _item(self, resource: Resource) -> Json:
        return self.body(resource)


class Endpoints(Flat):
    def routes(self) -> list[Route]:
        download = endpoint(self.world, f"{self.kind.pattern}/{{kmip}}/download", {"GET": self.download})
        return [*super().routes(), download]

    def download(self, request: ApiRequest) -> Response:
        """The texts look like PEM, but no program can use them."""
        resource = self.find(request)
        if not resource.settled:
            raise not_found()
        content = b64encode(f"simulated {resource.hidden['serial']}".encode()).decode()
        labels = {"cert": "CERTIFICATE", "key": "SIMULATED KEY"}
        texts = {name: f"-----BEGIN {label}-----\n{content}\n-----END {label}-----\n" for name, label in labels.items()}
        return JSONResponse(texts)

    def remove(self, request: ApiRequest) -> Response:
        response = super().remove(request)
        if self.world.quirks.kmip_delete_errs:
            raise ApiError(500, "Internal Server Error")
        return response

    def _deleted_but_shown(self, resource: Resource, request: ApiRequest) -> bool:
        return not resource.alive
