from __future__ import annotations

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.model.catalog import Catalog


@pytest.fixture(scope="session")
def catalog() -> Catalog:
    return discover()


@pytest.fixture(scope="session")
def crd_of(catalog: Catalog) -> dict[str, dict]:
    """Returns the CustomResourceDefinition of each kind."""
    return {crd["spec"]["names"]["kind"]: crd for crd in crds(catalog)}
