"""`doctor` and `install` name who shares the identity of a Component, and who can use the API key."""

import pytest

from hooks.cli.inspection.key_users import describe_key_users
from hooks.cli.inspection.rbac import Grantee, Rbac
from hooks.cli.inspection.teams import TeamSetup, describe_teams
from tests.unit.cli.restriction_plans import binding, component, role

OPERATOR = Grantee.account("component-system", "hooks")
FROM_GIT = {"sourceRef": {"fluxGitRepository": {"name": "all", "namespace": "git"}}}
INPUTS = {
    "sourceRef": {"blueprint": {"name": "web"}},
    "valuesFrom": [{"name": "values"}],
    "postBuild": {"substituteFrom": [{"name": "variables", "kind": "ConfigMap"}]},
}


def findings(objects, account="deployer", components=(), quotas=()):
    return [str(item) for item in describe_teams(TeamSetup(account, OPERATOR, Rbac(objects), components, quotas))]


def team(namespace):
    return binding(namespace, "hooks-components", "system:serviceaccount:component-system:hooks")


@pytest.mark.parametrize(
    ("spec", "writer", "namespace", "named"),
    [
        (INPUTS, role("writer", "", "secrets"), "blog", "secrets blog/values"),
        (INPUTS, role("writer", "", "configmaps", ["update"]), "blog", "configmaps blog/variables"),
        (INPUTS, role("writer", "core.cs.sap.com", "*"), "blog", "blueprints blog/web"),
        (FROM_GIT, role("writer", "source.toolkit.fluxcd.io", "gitrepositories"), "git", "gitrepositories git/all"),
        (INPUTS, role("writer", "", "secrets", resourceNames=["values"]), "blog", "secrets blog/values"),
        (INPUTS, role("writer", "", "secrets", resourceNames=["other"]), "blog", ""),
        (INPUTS, role("writer", "", "secrets", ["get"]), "blog", ""),
        (INPUTS, role("writer", "", "secrets"), "shop", ""),
        (INPUTS, role("writer", "", "secrets"), None, ""),
        (INPUTS | {"serviceAccountName": "web"}, role("writer", "", "secrets"), "blog", ""),
    ],
)
def test_an_administrators_component_is_named_if_others_can_edit_an_input(spec, writer, namespace, named):
    objects, components = [writer, binding(namespace, "writer", "ann")], [component(spec=spec)]
    found = findings(objects, "", components)
    cause = f"warn  Component blog/web has the operator's permissions, and User ann (RoleBinding {namespace}/writer)"
    assert [line.partition("  —")[0] for line in found] == ([f"{cause} can edit its inputs: {named}"] if named else [])
    assert not [line for line in findings(objects, "deployer", components) if line.startswith("warn")]


@pytest.mark.parametrize(
    ("user", "is_named"),
    [
        ("root", False),
        ("group:system:masters", False),
        ("system:serviceaccount:kube-system:cleaner", False),
        ("system:serviceaccount:flux-system:source-controller", False),
        ("system:serviceaccount:ops:aruba", False),
        ("system:serviceaccount:blog:source-controller", True),
        ("group:system:authenticated", True),
        ("group:system:serviceaccounts:blog", True),
    ],
)
def test_administrators_and_controllers_may_edit_the_inputs(user, is_named):
    own = [binding(None, "own", name) for name in ("system:serviceaccount:ops:aruba", "group:system:authenticated")]
    for item in own:
        item["metadata"]["labels"] = {"app.kubernetes.io/part-of": "aruba-cloud-operator"}
    objects = [*own, role("all", "*", "*", ["*"]), binding(None, "all", "root")]
    objects += [role("writer", "", "secrets", namespace="blog"), binding("blog", "writer", user, "Role")]
    assert bool(findings(objects, "", [component(spec=INPUTS)])) == is_named


def test_the_summary_has_the_namespaces_that_are_allowed():
    key = binding("component-system", "hooks-key", "system:serviceaccount:component-system:hooks")
    assert (
        "they run only in a, b, by default as the ServiceAccount deployer" in findings([key, team("a"), team("b")])[0]
    )
    assert "they run in any Namespace" in findings([key])[0]


def test_a_teams_service_account_with_permissions_that_no_team_has_granted_is_named():
    others = [
        binding("b", "edit", "system:serviceaccount:a:ci"),
        binding("kube-system", "edit", "system:serviceaccount:a:ci"),
        binding(None, "view", "group:system:serviceaccounts:a"),
        binding("b", "admin", "somebody"),
        binding("b", "admin", "group:system:serviceaccounts"),
        binding(None, "system:discovery", "group:system:authenticated"),
    ]
    [warning] = (line for line in findings([team("a"), *others]) if line.startswith("warn"))
    assert warning.partition("elsewhere: ")[2].partition("  —")[0].split(", ") == [
        "Group system:serviceaccounts (RoleBinding b/admin)",
        "ServiceAccount a/* (ClusterRoleBinding view)",
        "ServiceAccount a/ci (RoleBinding kube-system/edit)",
    ]


def test_namespaces_without_a_quota_are_named():
    quota = {"metadata": {"namespace": "a"}, "spec": {"hard": {"count/components.core.cs.sap.com": "9"}}}
    assert "number of Components in b  —" in findings([team("a"), team("b")], quotas=[quota])[-1]


@pytest.mark.parametrize(("name", "into", "level"), [("own", "edit", "warn"), ("admin", "", "warn"), ("own", "", "ok")])
def test_it_is_a_warning_if_the_role_edit_has_the_cloud_account(name, into, level):
    writer = role(name, "arubacloud.com", "vpcs")
    writer["metadata"]["labels"] = {f"rbac.authorization.k8s.io/aggregate-to-{into}": "true"}
    assert [item.level for item in describe_key_users(Rbac([writer]), "aruba-system")] == [level]
