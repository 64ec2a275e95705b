"""The rules of the admission policies, tested with their own CEL expressions."""

from __future__ import annotations

from typing import Any

import cel
import pytest

from hooks.aruba.engine.read.policies import keeps_resource, read_policies
from hooks.aruba.engine.read.status import ADOPTED, CREATED, Origin
from hooks.aruba.engine.read.tenancy import ALLOWED_TENANTS
from hooks.aruba.model.annotations import DELETE_POLICY, PROTECTION, USED_BY
from hooks.common.kube_types.object_meta import ObjectMeta
from tests.manifests.chart.charted import MODES, NAME, objects, of, only
from tools.charts import NAMESPACE

PROTECTED, LISTED = "deletion-protection.arubacloud.com", "tenants.arubacloud.com"
IN_USE, CASCADE = "in-use.arubacloud.com", "cascade-orphan.arubacloud.com"
NAMES = "names.arubacloud.com"
KEY = PROTECTION
WEB = "CloudServer shop-app/web1"


class Policy:
    """Evaluates a policy like the API server: conditions, then variables, then validations."""

    def __init__(self, name: str) -> None:
        self.spec = only("ValidatingAdmissionPolicy", objects(MODES["on"]), name)["spec"]

    def says(
        self, old: Any, new: Any, space: dict[str, str], username: str = "jane", options: dict[str, Any] | None = None
    ) -> str | None:
        """Returns the message of the rejection, or None."""
        namespace = {"metadata": {"name": "team", **({"annotations": space} if space else {})}}
        known = {"oldObject": old, "object": new, "namespaceObject": namespace}
        known["request"] = {"namespace": "team", "userInfo": {"username": username}, "options": options or {}}
        known["variables"] = {}
        if not all(_run(condition["expression"], known) for condition in self.spec.get("matchConditions", ())):
            return None
        for variable in self.spec.get("variables", ()):
            known["variables"][variable["name"]] = _run(variable["expression"], known)
        for rule in self.spec["validations"]:
            if not _run(rule["expression"], known):
                return str(_run(rule["messageExpression"], known))
        return None


def _run(expression: str, known: dict[str, Any]) -> Any:
    context = cel.Context(variables=known)
    context.add_function("split", lambda text, by: text.split(by))  # extensions of Kubernetes
    context.add_function("trim", lambda text: text.strip())
    return cel.compile(expression).execute(context)


def thing(annotations: dict[str, str] | None = None, tenant: str | None = None, **metadata: Any) -> dict[str, Any]:
    noted = {"annotations": annotations} if annotations else {}
    return {"metadata": {"name": "net-a", **noted, **metadata}, "spec": {} if tenant is None else {"tenant": tenant}}


@pytest.mark.parametrize("own", [None, "true", "false", "yes", ""])
@pytest.mark.parametrize("space", [None, "true", "false", "yes"])
def test_the_policy_and_the_webhooks_protect_the_same_objects(own, space):
    """The object's annotation has priority over the Namespace's. An invalid value counts as protected."""
    annotations = {} if own is None else {KEY: own}
    shared = {} if space is None else {KEY: space}
    meta = ObjectMeta.model_validate({"name": "net-a", "namespace": "team", "uid": "u", "annotations": annotations})
    said = Policy(PROTECTED).says(thing(annotations), None, shared)
    assert (said is not None) == read_policies(meta, shared, {}).protected


def test_the_rejection_names_the_annotation_and_what_to_do():
    assert Policy(PROTECTED).says(thing({KEY: "true"}), None, {}) == (
        f"net-a is protected by the annotation {KEY} on it: set {KEY}=false on the object to delete it"
    )
    assert "on its Namespace" in str(Policy(PROTECTED).says(thing(), None, {KEY: "true"}))


def test_objects_in_deletion_are_not_rejected():
    assert Policy(PROTECTED).says(thing({KEY: "true"}, deletionTimestamp="2026-01-01T00:00:00Z"), None, {}) is None


@pytest.mark.parametrize(("uid", "rejected"), [("its-uid", False), ("copied-uid", True)])
def test_the_old_object_of_a_rename_can_be_pruned(uid, rejected):
    old = thing({KEY: "true", "arubacloud.com/handed-over": f"shop/new {uid}"}, uid="its-uid")
    assert bool(Policy(PROTECTED).says(old, None, {})) is rejected


def test_the_deletion_of_an_object_in_use_names_the_user_and_the_way_out():
    said = Policy(IN_USE).says(thing({USED_BY: WEB}), None, {})
    assert said == (
        f"net-a is in use by {WEB}: first delete the user, or remove the reference from its spec. To delete only the "
        f"object and keep the cloud resource, set {DELETE_POLICY}=orphan on it"
    )
    assert Policy(IN_USE).says(thing(), None, {}) is None
    assert Policy(IN_USE).says(thing({USED_BY: WEB}, deletionTimestamp="2026-01-01T00:00:00Z"), None, {}) is None


@pytest.mark.parametrize(
    "username",
    [
        "system:kube-controller-manager",
        "system:serviceaccount:kube-system:namespace-controller",
        "system:serviceaccount:kube-system:generic-garbage-collector",
        f"system:serviceaccount:{NAMESPACE}:{NAME}",
    ],
)
def test_whoever_deletes_whole_hierarchies_may_delete_objects_in_use(username):
    """Namespaces, Projects and Kubernetes' owners delete the users too."""
    assert Policy(IN_USE).says(thing({USED_BY: WEB}), None, {}, username) is None
    assert Policy(IN_USE).says(thing({USED_BY: WEB}), None, {}, f"{username}-2") is not None


@pytest.mark.parametrize("own", [None, "delete", "orphan", "wrong"])
@pytest.mark.parametrize("space", [None, "delete", "orphan", "wrong"])
@pytest.mark.parametrize("origin", [CREATED, ADOPTED])
def test_an_object_in_use_can_be_deleted_if_its_resource_stays(own, space, origin):
    """The policy and the webhooks agree on whether the resource stays."""
    annotations = {USED_BY: WEB} if own is None else {USED_BY: WEB, DELETE_POLICY: own}
    shared = {} if space is None else {DELETE_POLICY: space}
    meta = ObjectMeta.model_validate({"name": "net-a", "namespace": "team", "uid": "u", "annotations": annotations})
    stays = keeps_resource(read_policies(meta, shared, {}), Origin.ADOPTED if origin == ADOPTED else Origin.CREATED)
    said = Policy(IN_USE).says(thing(annotations) | {"status": {"origin": origin}}, None, shared)
    assert (said is None) == stays


@pytest.mark.parametrize(
    ("options", "allowed"),
    [
        ({}, True),
        ({"propagationPolicy": "Background"}, True),
        ({"propagationPolicy": "Foreground", "orphanDependents": False}, True),
        ({"propagationPolicy": "Orphan"}, False),
        ({"orphanDependents": True}, False),
    ],
)
def test_cascade_orphan_is_rejected_and_names_the_annotation(options, allowed):
    """Otherwise all children would be deleted, although the user asked to keep them."""
    said = Policy(CASCADE).says(thing(), None, {}, options=options)
    assert (said is None) == allowed
    assert allowed or f"set {DELETE_POLICY}=orphan on it" in str(said)


@pytest.mark.parametrize(
    ("listed", "tenant", "allowed"),
    [
        ("t-100,t-200", "t-100", True),
        ("t-100, t-200 ", "t-200", True),
        ("t-100", "t-10", False),
        ("t-100", "t-200", False),
        (None, "t-100", False),
        ("", "t-100", False),
        (None, "", True),
        (None, None, True),
    ],
)
def test_a_namespace_allows_only_its_tenants(listed, tenant, allowed):
    said = Policy(LISTED).says(None, thing(tenant=tenant), {} if listed is None else {ALLOWED_TENANTS: listed})
    assert (said is None) == allowed
    assert allowed or f"tenant '{tenant}' is not allowed in Namespace team" in str(said)


def test_existing_objects_can_be_updated_with_any_tenant():
    """Metacontroller removes finalizers with an update. If that was rejected, the object could never be deleted."""
    assert Policy(LISTED).says(thing(tenant="t-1"), thing(tenant="t-1"), {}) is None
    assert Policy(LISTED).says(thing(tenant="t-1"), thing(tenant="t-2"), {ALLOWED_TENANTS: "t-1"}) is not None
    assert Policy(LISTED).says(thing(tenant="t-1"), thing(), {}) is None


def test_each_policy_is_bound_and_covers_the_nine_kinds(catalog):
    found = objects(MODES["on"])
    plurals = [kind.names.plural for kind in catalog]
    operations_of = {name: ["DELETE"] for name in (PROTECTED, IN_USE, CASCADE)} | {
        name: ["CREATE", "UPDATE"] for name in (LISTED, NAMES)
    }
    for name, operations in operations_of.items():
        (rule,) = only("ValidatingAdmissionPolicy", found, name)["spec"]["matchConstraints"]["resourceRules"]
        assert rule == {
            "apiGroups": ["arubacloud.com"],
            "apiVersions": ["*"],
            "operations": operations,
            "resources": plurals,
        }
        binding = only("ValidatingAdmissionPolicyBinding", found, name)["spec"]
        assert binding == {"policyName": name, "validationActions": ["Warn" if name == NAMES else "Deny"]}
    assert len(of("ValidatingAdmissionPolicy", found)) == len(operations_of)
