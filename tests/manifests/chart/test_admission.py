"""The rules of the admission policies, tested with their own CEL expressions."""

from __future__ import annotations

from typing import Any

import cel
import pytest

from hooks.aruba.engine.read.policies import keeps_resource, read_policies
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import DELETE_POLICY, PROTECTION, USED_BY
from hooks.aruba.model.resource_status import ADOPTED, CREATED
from hooks.common.kube_types.object_meta import ObjectMeta
from tests.manifests.chart.rendering import HOOKS_NAME, INSTALLATIONS, merged, of_kind, only, render
from tools.charts import NAMESPACE

PROTECTED = "deletion-protection.arubacloud.com"
IN_USE, CASCADE = "in-use.arubacloud.com", "cascade-orphan.arubacloud.com"
NAMES = "names.arubacloud.com"  # these four constants are the names of the admission policies
WEB = "CloudServer shop-app/web1"  # a value of USED_BY, which names the servers that use a volume or address


class Policy:
    """Evaluates a policy like the API server: conditions, then variables, then validations.

    The installation "options on" has the optional settings of the chart.
    """

    def __init__(self, name: str, values: dict[str, Any] = INSTALLATIONS["options on"]) -> None:
        self.spec = only("ValidatingAdmissionPolicy", render(values), name)["spec"]

    def rejection(
        self,
        old: Any = None,
        new: Any = None,
        namespace_annotations: dict[str, str] | None = None,
        username: str = "jane",
        options: dict[str, Any] | None = None,
    ) -> str | None:
        """Returns the message of the rejection, or None. A DELETE has only `old`, and a CREATE has only `new`."""
        namespace = {
            "metadata": {"name": "team", **({"annotations": namespace_annotations} if namespace_annotations else {})}
        }
        variables = {"oldObject": old, "object": new, "namespaceObject": namespace}
        variables["request"] = {"namespace": "team", "userInfo": {"username": username}, "options": options or {}}
        variables["variables"] = {}
        if not all(_run(condition["expression"], variables) for condition in self.spec.get("matchConditions", ())):
            return None
        for variable in self.spec.get("variables", ()):
            variables["variables"][variable["name"]] = _run(variable["expression"], variables)
        for rule in self.spec["validations"]:
            if not _run(rule["expression"], variables):
                return str(_run(rule["messageExpression"], variables))
        return None


def _run(expression: str, variables: dict[str, Any]) -> Any:
    context = cel.Context(variables=variables)
    context.add_function("split", lambda text, by: text.split(by))  # extensions of Kubernetes
    context.add_function("trim", lambda text: text.strip())
    return cel.compile(expression).execute(context)


def cloud_object(
    annotations: dict[str, str] | None = None, tenant: str | None = None, **metadata: Any
) -> dict[str, Any]:
    extra = {"annotations": annotations} if annotations else {}
    return {"metadata": {"name": "net-a", **extra, **metadata}, "spec": {} if tenant is None else {"tenant": tenant}}


@pytest.mark.parametrize("object_value", [None, "true", "false", "yes", ""])
@pytest.mark.parametrize("namespace_value", [None, "true", "false", "yes"])
def test_the_policy_and_the_webhooks_protect_the_same_objects(object_value, namespace_value):
    """The object's annotation has priority over the Namespace's. An invalid value counts as protected."""
    annotations = {} if object_value is None else {PROTECTION: object_value}
    inherited = {} if namespace_value is None else {PROTECTION: namespace_value}
    meta = ObjectMeta.model_validate({"name": "net-a", "namespace": "team", "uid": "u", "annotations": annotations})
    message = Policy(PROTECTED).rejection(cloud_object(annotations), namespace_annotations=inherited)
    assert (message is not None) == read_policies(meta, inherited, {}).protected


def test_the_rejection_names_the_annotation_and_what_to_do():
    assert Policy(PROTECTED).rejection(cloud_object({PROTECTION: "true"})) == (
        f"net-a is protected by the annotation {PROTECTION} on it: set {PROTECTION}=false on the object to delete it"
    )
    assert "on its Namespace" in str(
        Policy(PROTECTED).rejection(cloud_object(), namespace_annotations={PROTECTION: "true"})
    )


def test_objects_in_deletion_are_not_rejected():
    deleting = cloud_object({PROTECTION: "true"}, deletionTimestamp="2026-01-01T00:00:00Z")
    assert Policy(PROTECTED).rejection(deleting) is None


@pytest.mark.parametrize(("uid", "rejected"), [("its-uid", False), ("copied-uid", True)])
def test_the_old_object_of_a_rename_can_be_deleted_although_it_is_protected(uid, rejected):
    """The operator writes the new object's name and the old object's UID into `handed-over`, so a copy is ignored."""
    old = cloud_object({PROTECTION: "true", "arubacloud.com/handed-over": f"shop/new {uid}"}, uid="its-uid")
    assert bool(Policy(PROTECTED).rejection(old)) is rejected


def test_only_the_operator_may_delete_a_protected_object_and_only_if_it_is_orphaned():
    policy, operator = Policy(PROTECTED), "system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
    orphaned = cloud_object({PROTECTION: "true", "arubacloud.com/delete-policy": "orphan"})
    assert policy.rejection(orphaned, username=operator) is None
    assert policy.rejection(orphaned)
    assert policy.rejection(cloud_object({PROTECTION: "true"}), username=operator)


def test_the_rejection_for_an_object_in_use_names_its_user_and_the_alternative():
    message = Policy(IN_USE).rejection(cloud_object({USED_BY: WEB}))
    assert message == (
        f"net-a is in use by {WEB}: first delete the user, or remove the reference from its spec. To delete only the "
        f"object and keep the cloud resource, set {DELETE_POLICY}=orphan on it"
    )
    assert Policy(IN_USE).rejection(cloud_object()) is None
    deleting = cloud_object({USED_BY: WEB}, deletionTimestamp="2026-01-01T00:00:00Z")
    assert Policy(IN_USE).rejection(deleting) is None


@pytest.mark.parametrize(
    "username",
    [
        "system:kube-controller-manager",
        "system:serviceaccount:kube-system:namespace-controller",
        "system:serviceaccount:kube-system:generic-garbage-collector",
        f"system:serviceaccount:{NAMESPACE}:{HOOKS_NAME}",
    ],
)
def test_controllers_that_delete_whole_hierarchies_may_delete_objects_in_use(username):
    """The deletion of a Namespace, a Project or an owner also deletes the objects that use this object."""
    assert Policy(IN_USE).rejection(cloud_object({USED_BY: WEB}), username=username) is None
    assert Policy(IN_USE).rejection(cloud_object({USED_BY: WEB}), username=f"{username}-2") is not None


@pytest.mark.parametrize("object_value", [None, "delete", "orphan", "wrong"])
@pytest.mark.parametrize("namespace_value", [None, "delete", "orphan", "wrong"])
@pytest.mark.parametrize("origin", [CREATED, ADOPTED])
def test_an_object_in_use_can_be_deleted_if_its_cloud_resource_is_kept(object_value, namespace_value, origin):
    """The admission policy and the webhooks agree on whether it is kept. An adopted resource is kept by default."""
    annotations = {USED_BY: WEB} if object_value is None else {USED_BY: WEB, DELETE_POLICY: object_value}
    inherited = {} if namespace_value is None else {DELETE_POLICY: namespace_value}
    meta = ObjectMeta.model_validate({"name": "net-a", "namespace": "team", "uid": "u", "annotations": annotations})
    is_kept = keeps_resource(
        read_policies(meta, inherited, {}), Origin.ADOPTED if origin == ADOPTED else Origin.CREATED
    )
    item = cloud_object(annotations) | {"status": {"origin": origin}}
    message = Policy(IN_USE).rejection(item, namespace_annotations=inherited)
    assert (message is None) == is_kept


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
    message = Policy(CASCADE).rejection(cloud_object(), options=options)
    assert (message is None) == allowed
    assert allowed or f"set {DELETE_POLICY}=orphan on it" in str(message)


@pytest.mark.sweep
@pytest.mark.core
def test_a_person_is_warned_that_the_deletion_of_data_waits_for_a_confirmation():
    values = merged(INSTALLATIONS["token"], {"settings": {"confirm-deletion": True}, "kindGroups": ["databases"]})
    policy = Policy("confirm-deletion.arubacloud.com", values)
    resources = set(policy.spec["matchConstraints"]["resourceRules"][0]["resources"])
    assert resources & {"projects", "blockstorages", "dbaases", "vpcs", "kaases"} == {
        "projects",
        "blockstorages",
        "dbaases",
    }
    assert "kubectl aruba confirm -n team" in policy.rejection(cloud_object())
    assert policy.rejection(cloud_object(), username="system:serviceaccount:flux-system:kustomize") is None


@pytest.mark.sweep
@pytest.mark.core
def test_by_default_a_person_is_warned_only_about_an_object_that_a_tool_has_applied():
    policy = Policy("confirm-deletion.arubacloud.com", INSTALLATIONS["token"])
    assert policy.rejection(cloud_object()) is None
    assert policy.rejection(cloud_object({"note": "a"}, labels={"app": "shop"})) is None
    assert "confirm" in policy.rejection(cloud_object(labels={"kustomize.toolkit.fluxcd.io/name": "shop"}))
    assert "confirm" in policy.rejection(cloud_object({"meta.helm.sh/release-name": "shop"}))


def test_each_policy_is_bound_and_covers_the_core_kinds(catalog):
    found = render(INSTALLATIONS["options on"])
    plurals = [kind.names.plural for kind in catalog]
    operations_of = {name: ["DELETE"] for name in (PROTECTED, IN_USE, CASCADE)} | {NAMES: ["CREATE", "UPDATE"]}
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
    assert len(of_kind("ValidatingAdmissionPolicy", found)) == len(operations_of) + 2  # confirmations, and access
