"""An object's tenant, region and Project must match those of its references. Each mistake is reported once."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.read.validation import Violation
from tests.support.types import Object
from tests.unit.aruba.engine.builders import active_object, object_under_test, ref

SHARED_VALUES = {"tenant": "t-1", "region": "ITBG-Bergamo", "projectReference": ref("shop-prod")}


def referenced_objects(**vpc_changes: Any) -> list[Object]:
    return [
        active_object("Project", "shop-prod", tenant="t-1"),
        active_object("VPC", "shop-net", **{**SHARED_VALUES, **vpc_changes}),
    ]


# Changes of the Subnet's spec, changes of its VPC's spec, and the Subnet's expected violations.
MISTAKES: dict[str, tuple[Object, Object, list[Violation]]] = {
    "nothing is wrong": ({}, {}, []),
    "the tenant of this object": (
        {"tenant": "t-2"},
        {},
        [
            Violation(
                "TenantMustMatchProject",  # the name of the rule that the spec breaks
                "spec.tenant is 't-2', but Project default/shop-prod and VPC default/shop-net have 't-1'",
                "TenantMismatch",  # the reason of the condition Ready
            )
        ],
    ),
    "the tenant of the VPC, which the VPC reports": ({}, {"tenant": "t-2"}, []),
    "the region": (
        {"region": "ITMI-Milano"},
        {},
        [Violation("RegionMustMatchVPC", "spec.region is 'ITMI-Milano', but VPC default/shop-net has 'ITBG-Bergamo'")],
    ),
    "a VPC of another Project, whose other values do not matter": (
        {},
        {"projectReference": ref("blog"), "region": "ITMI-Milano"},
        [
            Violation(
                "ProjectMustMatchVPC",
                "spec.projectReference is 'default/shop-prod', but VPC default/shop-net has 'default/blog'",
            )
        ],
    ),
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_each_mistake_is_reported_once(mistake: str) -> None:
    changes, vpc_changes, expected = MISTAKES[mistake]
    subnet = object_under_test("Subnet", spec={**SHARED_VALUES, **changes}, others=referenced_objects(**vpc_changes))
    assert subnet.context().violations == tuple(expected)
