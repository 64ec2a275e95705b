"""The responses of a cluster with a complete installation, for the tests of `doctor`. Each test changes one of them."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable
from functools import cache
from typing import Any

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.manifests.access import access_objects
from hooks.aruba.names import operator_names
from hooks.cli.commands.doctor.aruba import check_operator
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, Level
from hooks.common.http import AsyncBaseTransport, AsyncClient, ConnectError, Request, Response
from hooks.fakes.lean_client import LeanClient
from hooks.manifests import composite_controllers
from hooks.manifests.access import probe_message
from tests.support.time import LoopClock
from tests.support.types import Object

NAMESPACE, NAME = "aruba-system", "aruba-cloud-operator-hooks"
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
COMPOSITE_CONTROLLERS = "/apis/metacontroller.k8s.io/v1alpha1/compositecontrollers"
DEPLOYMENTS, STATEFULSETS = "/apis/apps/v1/deployments", "/apis/apps/v1/statefulsets"
SERVICE = f"/api/v1/namespaces/{NAMESPACE}/services/{NAME}"
READYZ = f"/api/v1/namespaces/{NAMESPACE}/services/{NAME}:8080/proxy/readyz"
ENDPOINT_SLICES = f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices"
CONFIG = f"/api/v1/namespaces/{NAMESPACE}/configmaps/operator-config"
SECRET = f"/api/v1/namespaces/{NAMESPACE}/secrets/operator-config"
ACCESS_REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
ARUBA_API = "/apis/arubacloud.com/v1alpha1"
POLICIES = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies"
POLICY_BINDINGS = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"
ISSUER = "https://login.test/auth/realms/cmp/.well-known/openid-configuration"
GATEWAY = "https://api.test"


def api_error(code: int, message: str = "") -> tuple[int, Object]:
    """Returns an error response of the API server."""
    return code, {"kind": "Status", "code": code, "message": message, "details": {}}


class InstalledCluster(AsyncBaseTransport):
    """`paths` are the cluster's responses, `urls` those of other servers. `is_allowed` decides access reviews."""

    def __init__(self, groups: tuple[str, ...] = ()) -> None:
        self.paths = _paths(groups)
        self.urls: dict[str, tuple[int, Object]] = {ISSUER: (200, {}), GATEWAY: (404, {})}
        self.is_allowed: Callable[[Object], bool] = lambda spec: True
        self.requests: list[str] = []

    async def handle_async_request(self, request: Request) -> Response:
        self.requests.append(f"{request.method} {request.url}")
        if request.url.host != "kube.test":
            return self._respond_as_other_server(request)
        body: Any = self.paths.get(request.url.path, api_error(404, "the server could not find the requested resource"))
        if request.url.path == ACCESS_REVIEWS and body is True:
            review = json.loads(await request.aread())
            body = (201, {**review, "status": {"allowed": self.is_allowed(review["spec"])}})
        if request.url.params.get("dryRun") and request.url.path not in self.paths:
            policy = json.loads(await request.aread())["metadata"]["name"].removeprefix("probe.")
            body = api_error(403, f"denied request: {probe_message(policy)}")
        code, content = body if isinstance(body, tuple) else (200, body)
        return Response(code, json=content, request=request)

    def _respond_as_other_server(self, request: Request) -> Response:
        found = self.urls.get(str(request.url).rstrip("/"))
        if found is None:
            raise ConnectError(f"nobody listens at {request.url.host}", request=request)
        return Response(found[0], json=found[1], request=request)

    def http_client(self) -> AsyncClient:
        return LeanClient(transport=self, base_url="http://kube.test")

    async def run_doctor(self, namespace: str = "") -> list[Finding]:
        async with self.http_client() as client, AsyncClient(transport=self) as direct:
            return [finding async for finding in check_operator(CommandClient(client, LoopClock()), direct, namespace)]


@cache
def _crds_as_json(groups: tuple[str, ...]) -> str:
    return json.dumps(crds(discover(groups)))


@cache
def _policies_as_json() -> str:
    return json.dumps(policy_paths(access_objects()))


def policy_paths(objects: list[Object]) -> dict[str, Object]:
    collections = {"ValidatingAdmissionPolicy": POLICIES, "ValidatingAdmissionPolicyBinding": POLICY_BINDINGS}
    found = (item for item in objects if item["kind"] in collections)
    return {f"{collections[item['kind']]}/{item['metadata']['name']}": item for item in found}


def _paths(groups: tuple[str, ...]) -> dict[str, Any]:
    kinds = discover(groups)
    return {
        "/version": {"gitVersion": "v1.36.3"},
        **{f"{CRDS}/{crd['metadata']['name']}": established(crd) for crd in json.loads(_crds_as_json(groups))},
        f"{CRDS}/compositecontrollers.metacontroller.k8s.io": {"kind": "CustomResourceDefinition"},
        COMPOSITE_CONTROLLERS: {"items": composite_controllers(operator_names(kinds))},
        DEPLOYMENTS: {"items": [hooks_deployment()]},
        STATEFULSETS: {"items": [metacontroller()]},
        SERVICE: {"spec": {"selector": {"app": "hooks"}, "ports": [{"port": 8080}]}},
        ENDPOINT_SLICES: {"items": [{"endpoints": [{"conditions": {"ready": True}}]}]},
        READYZ: readiness(),
        CONFIG: {
            "kind": "ConfigMap",
            "data": {"api-gateway": GATEWAY, "keycloak-url": "https://login.test/auth", "realm-api": "cmp"},
        },
        SECRET: secret(**{"client-id": "me", "client-secret": "hush"}),
        **json.loads(_policies_as_json()),
        ACCESS_REVIEWS: True,  # True: `is_allowed` decides
        **{f"{ARUBA_API}/{kind.names.plural}": {"items": []} for kind in kinds},
    }


def established(crd: Object) -> Object:
    conditions = [{"type": name, "status": "True"} for name in ("NamesAccepted", "Established")]
    return {**crd, "status": {"conditions": conditions}}


def secret(**data: str) -> Object:
    encoded = {key: base64.b64encode(text.encode()).decode() for key, text in data.items()}
    return {"kind": "Secret", "type": "Opaque", "data": encoded}


def workload(name: str, namespace: str, image: str, labels: Object, **template: Any) -> Object:
    container = {"image": image, "args": template.pop("args", []), "env": template.pop("env", [])}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [container], **template}}
    return {
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": 1, "template": pod},
        "status": {"readyReplicas": 1},
    }


def hooks_deployment(**template: Any) -> Object:
    return workload(NAME, NAMESPACE, "aruba-hooks:0.1.0", {"app": "hooks"}, **{"serviceAccountName": NAME, **template})


TUNED_FLAGS = ("--client-go-qps=500", "--client-go-burst=1000", "--workers=20")


def metacontroller(version: str = "v4.17.2", args: tuple[str, ...] = TUNED_FLAGS) -> Object:
    labels = {"app.kubernetes.io/name": "metacontroller"}
    image = f"ghcr.io/metacontroller/metacontroller:{version}"
    return workload("metacontroller", "metacontroller", image, labels, args=list(args), serviceAccountName="mc")


def go_operator(replicas: int = 1) -> Object:
    labels = {"control-plane": "controller-manager"}
    image = "ghcr.io/arubacloud/arubacloud-resource-operator:1.1.2"
    found = workload("aruba-controller-manager", NAMESPACE, image, labels)
    return {**found, "spec": {**found["spec"], "replicas": replicas}}


def readiness(**peers: Object) -> Object:
    healthy = {name: {"state": "ok", "age": 1.0, "for": 60.0} for name in ("kubernetes", "cloud", "token endpoint")}
    return {"ready": True, "reasons": [], "notes": [], "peers": {**healthy, **peers}}


def custom_object(object_kind: str, name: str, finalizers: tuple[str, ...] = (), **conditions: Object) -> Object:
    listed = [{"type": kind, **fields} for kind, fields in conditions.items()]
    metadata = {"name": name, "namespace": "default", "finalizers": list(finalizers)}
    return {"kind": object_kind, "metadata": metadata, "status": {"conditions": listed}}


def problems(findings: list[Finding]) -> list[Finding]:
    return [finding for finding in findings if finding.level is not Level.OK]


async def only_problem(installation: InstalledCluster) -> Finding:
    (found,) = problems(await installation.run_doctor())
    return found
