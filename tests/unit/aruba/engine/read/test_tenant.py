"""Which names of tenants stop an object, and whether they also stop its deletion."""

from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.policies import EngineSettings
from tests.unit.aruba.engine.builders import CATALOG, NOW
from tests.unit.aruba.engine.deletions import TENANT, obj, sync_call, with_spec


def broken_rules(subject, **settings):
    """Returns the rules that stop changes, and those that stop every call to the cloud."""
    ctx = build_context(CATALOG[subject["kind"]], CATALOG, sync_call(subject), EngineSettings(**settings), NOW)
    return {item.rule for item in ctx.violations}, {item.rule for item in ctx.tenant_violations}


def test_an_invalid_tenant_in_the_record_stops_every_call():
    _, for_calls = broken_rules(obj("VPC", {"resource-tenant": "../another vpc-uid"}))
    assert for_calls == {"TenantMustBeAName"}


def test_an_edit_to_an_invalid_tenant_stops_changes_but_not_the_deletion():
    edited = with_spec(obj("VPC", {"resource-tenant": f"{TENANT} vpc-uid"}), tenant="../another")
    assert broken_rules(edited) == ({"TenantMustBeAName"}, set())


def test_only_a_project_needs_a_tenant_and_only_with_vault():
    project = with_spec(obj("Project"), tenant=None)
    assert broken_rules(project, vault=True) == ({"TenantRequired"}, set())
    assert broken_rules(project) == (set(), set())
    assert broken_rules(obj("Project"), vault=True) == (set(), set())
    assert broken_rules(with_spec(obj("VPC"), tenant=None), vault=True) == (set(), set())
