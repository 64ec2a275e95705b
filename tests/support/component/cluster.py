"""The small Kubernetes API with the kinds of the Component operator, and a client for any kind. In virtual time."""

from __future__ import annotations

from functools import cache
from typing import Any

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource
from hooks.component.manifests import crds
from hooks.component.model.names import API_VERSION, SAP_OPERATOR_NAME
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION, COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.source import FetchedSource
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.kube import KubeClient
from tests.support.crds import encode_crds, install_crds
from tests.support.time import LoopClock
from tests.support.types import Object

KUBE = "kube.test"


class FakeCluster:
    """The API without a running operator. Call `prepare` first. A test acts as the user and as the controller."""

    def __init__(self, api: KubernetesApi | None = None) -> None:
        self.clock = LoopClock()
        self.api = api or KubernetesApi(self.clock, seeded_random(1))
        self.net = Loopback({KUBE: self.api.app})
        self.client = LeanClient(transport=self.net, base_url=f"http://{KUBE}", timeout=30)
        self.objects = KubeClient(self.client, self.clock, SAP_OPERATOR_NAME)
        self.sources = SourceResolver(self.objects, AsyncClient(transport=self.net), self.clock)

    async def prepare(self) -> FakeCluster:
        await install_crds(self.client, _crds())
        await self.clock.sleep(1)
        return self

    async def create(self, resource: ApiResource, name: str, spec: Object, namespace: str = "default") -> Object:
        metadata = {"name": name, "namespace": namespace}
        manifest = {"apiVersion": API_VERSION, "kind": resource.kind, "metadata": metadata, "spec": spec}
        return _assert_written(await self.objects.create(resource, manifest))

    async def blueprint(self, name: str, **files: str) -> Object:
        """Creates a Blueprint with the files `<key>.yaml`, or replaces its files."""
        spec = {"files": {f"{key}.yaml": text for key, text in files.items()}}
        live = await self.get(BLUEPRINT, name)
        if live is None:
            return await self.create(BLUEPRINT, name, spec)
        edit = [{"op": "replace", "path": "/spec", "value": spec}]
        return _assert_written(await self.objects.patch(BLUEPRINT, live, edit))

    async def component(self, name: str, blueprint: str, **spec: Any) -> Object:
        return await self.create(COMPONENT, name, {"sourceRef": {"blueprint": {"name": blueprint}}, **spec})

    async def run_component(self, name: str) -> None:
        """Resolves the source of a Component and stores it in the status, as a pass does."""
        live = await self.get(COMPONENT, name)
        assert live is not None
        await self.store(live, await self.resolve(live))

    async def resolve(self, component: Object) -> FetchedSource:
        spec = ComponentSpec.model_validate(component["spec"])
        source = await self.sources.resolve(component["metadata"]["namespace"], spec)
        assert isinstance(source, FetchedSource), source
        return source

    async def store(self, component: Object, source: FetchedSource) -> None:
        path = f"/apis/{API_VERSION}/namespaces/default/components/{component['metadata']['name']}/status"
        body = {**component, "status": {"sourceRef": source.status.model_dump()}}
        response = await self.client.put(path, json=body)
        assert response.status_code == 200, response.text

    async def get(self, resource: ApiResource, name: str, namespace: str = "default") -> Object | None:
        found = await self.objects.get(resource, namespace, name)
        assert found is None or isinstance(found, dict), found
        return found

    async def list(self, resource: ApiResource) -> list[Object]:
        found = await self.objects.list(resource)
        assert isinstance(found, list), found
        return found

    async def delete(self, resource: ApiResource, name: str) -> None:
        response = await self.client.delete(f"/apis/{API_VERSION}/namespaces/default/{resource.plural}/{name}")
        assert response.status_code in (200, 202), response.text

    async def versions(self) -> list[str]:
        """Returns the content of the file a.yaml in each BlueprintVersion."""
        return sorted(version["spec"]["files"].get("a.yaml", "") for version in await self.list(BLUEPRINT_VERSION))


@cache
def _crds() -> tuple[bytes, ...]:
    """Generates the CRDs once, since every test needs them."""
    return encode_crds(crds())


def _assert_written(response: Any) -> Object:
    assert isinstance(response, dict), response
    return response
