from __future__ import annotations

import yaml

from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import apply
from tests.e2e.metacontroller import COLLECTION_PATHS
from tests.support.types import Object

COPY_GROUP = "whole-status.example"
"""The API group of the copies of our CRDs, so that changing them affects no other test of the shared cluster."""


async def install_crd_copy(kube: AsyncClient, text: str) -> Object:
    """Installs a CRD in COPY_GROUP, and returns it."""
    definition = yaml.safe_load(text)
    definition["metadata"]["name"] = f"{definition['spec']['names']['plural']}.{COPY_GROUP}"
    definition["spec"]["group"] = COPY_GROUP
    definition["spec"]["names"] |= {"shortNames": [], "categories": []}
    return await apply(kube, COLLECTION_PATHS["CustomResourceDefinition"], definition)
