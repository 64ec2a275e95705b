"""`doctor` and `install` say how far Components are restricted, and who can use the API key."""

import pytest

from hooks.cli.inspection.key_users import describe_key_users
from hooks.cli.inspection.rbac import Grantee, Rbac
from hooks.cli.inspection.teams import TeamSetup, describe_teams
from tests.unit.cli.restriction_plans import binding, role

OPERATOR = Grantee.account("component-system", "hooks")


def findings(objects, quotas=()):
    return [str(item) for item in describe_teams(TeamSetup("deployer", OPERATOR, Rbac(objects), (), quotas))]


def team(namespace):
    return binding(namespace, "hooks-components", "system:serviceaccount:component-system:hooks")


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
