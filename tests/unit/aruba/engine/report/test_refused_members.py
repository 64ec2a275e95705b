"""A refusal asks for an edit of the spec only if the spec has something to do with the refused member."""

import pytest

from hooks.aruba.engine.report.refused_members import members_outside_spec
from hooks.aruba.kinds import discover

KINDS = discover()


@pytest.mark.parametrize(
    ("kind", "members"),
    [
        ("CloudServer", ["FlavorId"]),
        ("CloudServer", ["Properties.Subnets[0].Uri"]),
        ("CloudServer", ["UserData"]),
        ("CloudServer", ["DataCenter", "CostCenter"]),
        ("VPC", ["Location.Value"]),
        ("VPC", ["Name"]),
        ("VPC", ["Tag"]),
        ("VPC", ["Validation"]),
        ("KaaS", ["NodePools.DataCenter"]),
        ("VPNTunnel", ["Psk.Secret"]),
        ("VPC", []),
    ],
)
def test_members_that_resemble_a_field(kind, members):
    assert not members_outside_spec(KINDS[kind], members)


@pytest.mark.parametrize(
    ("kind", "member"),
    [
        ("CloudServer", "BillingPlan"),
        ("CloudServer", "CostCenter"),
        ("CloudServer", "Properties.VpcPreset"),
        ("ElasticIP", "BillingPlan.Currency"),
        ("Project", "Location"),
    ],
)
def test_members_without_a_field(kind, member):
    assert members_outside_spec(KINDS[kind], [member]) == [member]
