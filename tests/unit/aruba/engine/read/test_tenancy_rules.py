"""Which tenants an object may use, which objects it may refer to, and where it may adopt."""

import pytest

from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.live_state import read_live_state
from hooks.aruba.engine.read.other_object import wrap_object
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.tenancy import MAX_NAMESPACES, may_adopt_from, read_namespaces
from hooks.aruba.model.long_form import ReferencedName
from hooks.aruba.model.moves import MOVE_LABEL, move_digest
from hooks.common.kube_types.results import KubeFailure
from tests.unit.aruba.engine.builders import CATALOG, DEADLINE, NOW, ref
from tests.unit.aruba.engine.deletions import (
    KUBE_DOWN,
    ORPHANED,
    TENANT,
    PreparedKube,
    deleted,
    namespace,
    obj,
    refer,
    sync_call,
    with_spec,
)

OWN_TENANT_ONLY = namespace(annotations={"tenants": TENANT})


async def read_context(subject, *others, failure=None, **settings):
    """Returns the context with the grants of the Namespaces, or the failure to read them."""
    kind = CATALOG[subject["kind"]]
    settings = EngineSettings(**settings).for_kind(kind)
    call = sync_call(subject, *others)
    kube = PreparedKube(others)
    if failure:
        kube.failing_read = 1
        kube.read_failure = failure
    live = await read_live_state(kind, CATALOG, call, settings, kube, DEADLINE)
    if isinstance(live, KubeFailure):
        return live
    return build_context(kind, CATALOG, call, settings, NOW, live)


def rules(violations):
    return {violation.rule for violation in violations}


@pytest.mark.parametrize(
    ("listed", "is_allowed"), [(f"another, {TENANT}", True), ("", False), ("*", False), (f"{TENANT}-2", False)]
)
@pytest.mark.parametrize(
    "subject", [obj("VPC"), deleted("VPC"), with_spec(obj("VPC"), tenant=None)], ids=["own", "deleted", "inherited"]
)
async def test_a_tenant_is_used_only_if_the_namespace_lists_it(subject, listed, is_allowed):
    ctx = await read_context(subject, obj("Project"), namespace(annotations={"tenants": listed}), tenants="namespace")
    assert rules(ctx.tenant_violations) == (set() if is_allowed else {"TenantMustBeAllowed"})


async def test_the_tenant_in_the_annotation_must_be_allowed_even_if_the_spec_has_none():
    forged = obj("VPC", {"resource-tenant": "another vpc-uid"})
    for subject in (forged, with_spec(forged, tenant=None)):
        ctx = await read_context(subject, OWN_TENANT_ONLY, tenants="namespace")
        assert rules(ctx.tenant_violations) == {"TenantMustBeAllowed"}


async def test_an_edit_to_a_forbidden_tenant_stops_changes_but_not_the_deletion():
    edited = with_spec(obj("VPC", {"resource-tenant": f"{TENANT} vpc-uid"}), tenant="another")
    ctx = await read_context(edited, OWN_TENANT_ONLY, tenants="namespace")
    assert "TenantMustBeAllowed" in rules(ctx.violations)
    assert ctx.tenant_violations == ()


@pytest.mark.parametrize(
    ("tenant", "settings", "rule"),
    [
        ("../another", {}, "TenantMustBeAName"),
        (None, {"vault": True}, "TenantRequired"),
        (None, {"tenants": "namespace"}, "TenantMustBeAllowed"),
    ],
)
async def test_an_invalid_or_omitted_tenant_is_refused(tenant, settings, rule):
    ctx = await read_context(with_spec(obj("Project"), tenant=tenant), OWN_TENANT_ONLY, **settings)
    assert rule in rules(ctx.violations)


async def test_an_empty_list_does_not_allow_the_empty_tenant():
    ctx = await read_context(with_spec(obj("Project"), tenant=None), tenants="namespace")
    assert rules(ctx.tenant_violations) == {"TenantMustBeAllowed"}


async def test_a_namespace_that_cannot_be_read_allows_nothing():
    objects = obj("Project"), OWN_TENANT_ONLY
    assert await read_context(*objects, failure=KUBE_DOWN, tenants="namespace") == KUBE_DOWN
    ctx = await read_context(*objects, failure=KubeFailure("forbidden", permanent=True), tenants="namespace")
    assert rules(ctx.tenant_violations) == {"TenantMustBeAllowed"}


async def test_the_policy_orphan_skips_the_check_only_for_a_deletion():
    assert (await read_context(obj("Project", ORPHANED), tenants="namespace")).tenant_violations
    assert not (await read_context(deleted("Project", ORPHANED), tenants="namespace")).tenant_violations


@pytest.mark.parametrize(
    ("subject", "accepted_version"),
    [(obj("VPC"), "5"), (deleted("VPC"), ""), (obj("VPC", {"reconcile-at": "now"}), "")],
)
async def test_a_deletion_and_a_requested_pass_do_not_rely_on_cached_grants(subject, accepted_version):
    class VersionedKube(PreparedKube):
        async def get_namespace(self, name, deadline, version=""):
            return namespace(name, resourceVersion=version)

    call = sync_call(subject, namespace(resourceVersion="5"))
    grants = await read_namespaces(
        CATALOG["VPC"], call, EngineSettings(tenants="namespace"), VersionedKube([]), DEADLINE
    )
    assert grants["default"].raw["metadata"]["resourceVersion"] == accepted_version


GRANTS = [("blue, default", True), ("*", True), ("", False), ("default-2,team", False)]


@pytest.mark.parametrize(("listed", "is_granted"), GRANTS)
@pytest.mark.parametrize(("kind", "policy"), [("VPC", "granted"), ("DBaaSUser", "any")])
async def test_an_object_of_another_namespace_is_visible_only_with_a_grant(kind, policy, listed, is_granted):
    subject = refer(obj(kind), "projectReference", "project", "team")
    team = namespace("team", {"allow-references-from": listed})
    ctx = await read_context(subject, obj("Project", namespace="team"), team, references=policy)
    [project] = ctx.references.for_field("projectReference")
    assert (project.raw is not None) == is_granted
    assert ("ReferenceMustBeGranted" not in rules(ctx.violations)) == is_granted


async def test_a_reference_that_follows_a_move_needs_the_grant_of_the_new_namespace():
    moved = obj("Project", {"moved-from": "default/project"}, namespace="team")
    moved["metadata"]["labels"][MOVE_LABEL] = move_digest(ReferencedName("default", "project"))
    ctx = await read_context(obj("VPC"), moved, references="granted")
    assert "ReferenceMustBeGranted" in rules(ctx.violations)


async def test_an_inherited_reference_needs_a_grant_too():
    user = with_spec(obj("DBaaSUser", resourceID=""), projectReference=None)
    server = refer(obj("DBaaS"), "projectReference", "project", "team")
    ctx = await read_context(user, server, obj("Project", namespace="team"))
    assert "ReferenceMustBeGranted" in rules(ctx.violations)


async def test_a_namespace_beyond_the_limit_of_reads_grants_nothing():
    names = [f"team-{number}" for number in range(MAX_NAMESPACES + 1)]
    server = with_spec(obj("CloudServer"), subnetReferences=[{"name": "subnet", "namespace": name} for name in names])
    teams = [namespace(name, {"allow-references-from": "*"}) for name in names]
    ctx = await read_context(server, *teams, references="granted")
    assert "ReferenceMustBeGranted" in rules(ctx.violations)


@pytest.mark.parametrize(("listed", "is_granted"), GRANTS)
@pytest.mark.parametrize(("kind", "field"), [("DBaaSDatabase", "databaseReference"), ("DBaaSUser", "userReference")])
async def test_with_database_consent_the_grant_of_the_namespace_is_not_enough(kind, field, listed, is_granted):
    grant = refer(obj("DBaaSGrant"), field, "shared", "team")
    refer(grant, "dbaasReference", "dbaas", "team")
    shared = obj(kind, {"allow-references-from": listed}, name="shared", namespace="team")
    others = (
        shared,
        obj("DBaaSDatabase"),
        obj("DBaaS", namespace="team"),
        namespace("team", {"allow-references-from": "*"}),
    )
    ctx = await read_context(grant, *others, database_consent=True)
    assert ("ObjectMustConsent" not in rules(ctx.violations)) == is_granted
    assert "ObjectMustConsent" not in rules((await read_context(grant, *others)).violations)


@pytest.mark.parametrize(
    ("other", "is_permitted"),
    [
        (obj("VPC"), True),
        (with_spec(obj("VPC"), tenant="another"), False),
        (with_spec(obj("VPC"), tenant=None), True),
        (with_spec(obj("VPC", {"resource-tenant": "another vpc-uid"}), tenant=None), False),
        (with_spec(obj("VPC"), tenant=None, projectReference=ref("another")), False),
        (with_spec(obj("VPC", resourceID=""), tenant=None, projectReference=ref("another")), False),
        (with_spec(obj("Project"), tenant=None), False),
    ],
)
async def test_same_tenant_refuses_a_reference_to_another_or_an_unknown_tenant(other, is_permitted):
    ctx = await read_context(obj("SecurityGroup"), other, references="same-tenant")
    assert ("ReferenceMustStayInTenant" not in rules(ctx.violations)) == is_permitted


@pytest.mark.parametrize(
    ("kind", "scope", "listed", "is_allowed"),
    [
        ("VPC", "any", "", True),
        ("VPC", "none", "*", False),
        ("VPC", "namespace", "*", True),
        ("VPC", "namespace", "PROJECT-ID", True),
        ("VPC", "namespace", "another-id,vpc-id", False),
        ("Project", "namespace", "project-id", True),
        ("DBaaSUser", "any", "", False),
    ],
)
async def test_a_namespace_adopts_only_in_the_projects_of_its_scope(kind, scope, listed, is_allowed):
    own = namespace(annotations={"allow-adoption-in": listed})
    ctx = await read_context(obj(kind), own, adoption=scope)
    assert ("project-id" in ctx.adoptable_projects) == is_allowed
    owner = wrap_object(CATALOG[kind], obj(kind, namespace="team"))
    settings = EngineSettings(adoption=scope)
    assert await may_adopt_from(owner, "default", settings, PreparedKube([own]), DEADLINE) == is_allowed
