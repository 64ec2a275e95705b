"""The kinds of the Component operator in the Kubernetes API of local mode."""

from __future__ import annotations

from typing import Any

from hooks.common.http import AsyncClient, Response
from tests.support.component.cluster import KUBE, FakeCluster

NAMESPACE_PATH = "/apis/core.cs.sap.com/v1alpha1/namespaces/default"
FROM_BLUEPRINT = {"sourceRef": {"blueprint": {"name": "shop"}}}


async def component_api() -> AsyncClient:
    """Returns a client of a new API with the CRDs."""
    cluster = await FakeCluster().prepare()
    return AsyncClient(transport=cluster.net, base_url=f"http://{KUBE}", timeout=30)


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
