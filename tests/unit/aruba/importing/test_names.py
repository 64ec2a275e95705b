"""Kubernetes names from cloud names: valid, unique, and independent of the order of the listing."""

from __future__ import annotations

import re

import pytest

from hooks.aruba.importing.names import assign_names
from tests.unit.aruba.importing.shop import found_resource

VALID = re.compile(r"[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?")
IDS = ("66a10244f62b99c686572a9f", "66a10244f62b99c686572aa0")


def kubernetes_names(*rows):  # each row is a cloud resource that `import` has found
    named = assign_names(rows)
    return [named[row.key] for row in rows]


@pytest.mark.parametrize(
    ("cloud_name", "expected"),
    [
        ("shop-net", "shop-net"),
        ("shop.net", "shop.net"),
        ("Shop-Net", "shop-net"),
        ("My shop (prod)", "my-shop-prod"),
        ("--x__y--", "x-y"),
        ("Città", "citta"),
        ("a..b", "a-b"),
        ("商店", f"vpc-{IDS[0]}"),
        ("", f"vpc-{IDS[0]}"),
        ("x" * 80, "x" * 63),
        ("x\n---\nkind: Secret", "x-kind-secret"),
    ],
)
def test_a_cloud_name_becomes_a_valid_kubernetes_name(cloud_name, expected):
    assert kubernetes_names(found_resource("VPC", IDS[0], name=cloud_name)) == [expected]
    assert VALID.fullmatch(expected)


def test_equal_names_get_a_suffix_from_the_id_in_any_order():
    rows = [found_resource("VPC", IDS[0], name="Shop"), found_resource("VPC", IDS[1], name="shop")]
    assert kubernetes_names(*rows) == ["shop-572a9f", "shop-572aa0"]
    assert kubernetes_names(*reversed(rows)) == ["shop-572aa0", "shop-572a9f"]


def test_equal_names_of_different_kinds_are_unchanged():
    rows = [found_resource("VPC", IDS[0], name="shop"), found_resource("KeyPair", IDS[1], name="shop")]
    assert kubernetes_names(*rows) == ["shop", "shop"]


def test_names_stay_unique_if_suffixes_are_equal():
    rows = [
        found_resource("VPC", "1" + IDS[0], name="shop"),
        found_resource("VPC", "2" + IDS[0], name="shop"),
        found_resource("VPC", IDS[1], name="shop-572a9f"),
    ]
    result = kubernetes_names(*rows)
    assert len(set(result)) == 3
    assert all(VALID.fullmatch(name) and len(name) <= 63 for name in result)


def test_long_equal_names_stay_within_the_limit():
    result = kubernetes_names(*(found_resource("VPC", item, name="x" * 70) for item in IDS))
    assert len(set(result)) == 2
    assert all(len(name) == 63 for name in result)
