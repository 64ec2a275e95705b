"""The kinds of the Component operator in the Kubernetes API of local mode."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient, Response
from hooks.component.manifests import crds
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock

CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
NAMESPACE_PATH = "/apis/core.cs.sap.com/v1alpha1/namespaces/default"
FROM_BLUEPRINT = {"sourceRef": {"blueprint": {"name": "shop"}}}


@asynccontextmanager
async def component_api() -> AsyncIterator[AsyncClient]:
    """Returns a client of a new API with the CRDs."""
    api = KubernetesApi(LoopClock(), seeded_random(7))
    async with AsyncClient(transport=Loopback({"k8s": api.app}), base_url="http://k8s", timeout=30) as client:
        for crd in crds():
            response = await client.post(CRDS, json=crd)
            assert response.status_code == 201, response.text
        yield client
        await api.aclose()


async def create(client: AsyncClient, resource: dict[str, Any], **params: str) -> Response:
    """Creates an object like `kubectl create`, which refuses unknown fields."""
    return await client.post(
        f"{NAMESPACE_PATH}/{resource['kind'].lower()}s", json=resource, params={"fieldValidation": "Strict", **params}
    )


def component(**spec: Any) -> dict[str, Any]:
    """Returns a Component with these fields, beside its source."""
    return custom_object("Component", spec={**FROM_BLUEPRINT, **spec})


def custom_object(kind: str, **parts: Any) -> dict[str, Any]:
    return {"apiVersion": "core.cs.sap.com/v1alpha1", "kind": kind, "metadata": {"name": "shop"}, **parts}
