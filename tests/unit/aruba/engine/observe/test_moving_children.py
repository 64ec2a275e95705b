"""A child whose spec names a new owner is not deleted with its old owner."""

import pytest

from tests.unit.aruba.engine.deletions import CASCADING, DeletionPass, deleted, obj, with_spec


@pytest.mark.parametrize(
    ("group", "vpc", "is_moving"),
    [
        ("securitygroup", obj("VPC"), False),
        ("new", obj("VPC"), True),
        ("new", deleted("VPC", conditions=CASCADING), False),
    ],
    ids=["unchanged", "moving", "both-groups-are-deleted"],
)
async def test_a_moving_rule_blocks_the_deletion_of_its_old_group(group, vpc, is_moving):
    rule = with_spec(obj("SecurityRule"), securityGroupReference={"name": group, "namespace": "default"})
    assessment = await DeletionPass(deleted("SecurityGroup"), obj("Project"), vpc, rule).assess()
    assert bool(assessment.dependents.children) != is_moving
    assert bool(assessment.dependents.users) == is_moving
    assert bool(assessment.dependents.outside_users) == is_moving
