"""Installs an operator's CRDs in the small Kubernetes API, which every test of a whole system does again."""

from __future__ import annotations

import json
from collections.abc import Iterable

from hooks.common.http import AsyncClient
from tests.support.types import Object

_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


def encode_crds(crds: Iterable[Object]) -> tuple[bytes, ...]:
    """Returns the CRDs in a form that tests can share."""
    return tuple(json.dumps(crd).encode() for crd in crds)


async def install_crds(client: AsyncClient, encoded: Iterable[bytes]) -> None:
    for crd in encoded:
        response = await client.request("POST", _PATH, content=crd, headers={"Content-Type": "application/json"})
        assert response.status_code == 201, response.text
