"""docs/reference/catalog.md agrees with the simulator and with the provider's OpenAPI files."""

from __future__ import annotations

import re
from collections.abc import Collection
from pathlib import Path

import pytest

from hooks.aruba.model.published import PUBLISHED  # for each spec field, the values that the operator knows
from hooks.fakes.aruba_cloud.compute.flavors import FLAVORS
from hooks.fakes.aruba_cloud.container import kaas, pools
from hooks.fakes.aruba_cloud.database import dbaas
from hooks.fakes.aruba_cloud.storage.volume import IMAGES
from hooks.fakes.aruba_cloud.validation import ZONES
from tests.fakes.contract.openapi import load_openapi

CATALOG_PAGE = Path(__file__).parents[2] / "docs" / "reference" / "catalog.md"


@pytest.mark.parametrize(
    ("title", "pattern", "values"),
    [
        ("Regions and zones", r"ITBG-\d", ZONES),
        ("Flavors", r"CSO\w+", FLAVORS),
        ("Images", r"[\w-]+", IMAGES),
        ("Databases", r"m[ys]sql-[\w.-]+", dbaas.ENGINES),
        ("Databases", r"DBO\w+", dbaas.FLAVORS),
        ("Kubernetes clusters", r"[\d.]+", kaas.VERSIONS),
        ("Kubernetes clusters", r"K\d\w+", pools.FLAVORS),
    ],
)
def test_the_simulator_accepts_the_listed_values(title: str, pattern: str, values: Collection[str]) -> None:
    section = CATALOG_PAGE.read_text().split(f"\n## {title}\n")[1].split("\n## ")[0]
    assert set(re.findall(f"`({pattern})`", section)) == set(values)


@pytest.mark.parametrize(("field", "values"), [("zone", ZONES), ("flavorName", FLAVORS), ("image", IMAGES)])
def test_the_operator_knows_the_values_of_the_simulator(field: str, values: Collection[str]) -> None:
    assert sorted(PUBLISHED[field].values) == sorted(values)


def test_the_cloud_api_offers_only_get_for_load_balancers() -> None:
    paths = load_openapi("network-provider.json")["paths"]  # an OpenAPI file of Aruba Cloud
    assert {method for path in paths if "loadbalancer" in path.lower() for method in paths[path]} == {"get"}
