"""`doctor` and `install` say how far teams are separated, from what the cluster has."""

from hooks.cli.inspection.teams import TeamSetup, describe_teams
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.setup import InstallMethod, OperatorSetup
from hooks.component.settings import Settings

OPERATOR = ("component-system", "hooks")  # the Namespace and name of the operator's ServiceAccount
RENDERED_SETUP = OperatorSetup(COMPONENT, InstallMethod.RENDERED)  # from the chart, so the advice names its values
SEPARATING_SETTINGS = {
    "cross_namespace_sources": False,
    "cross_namespace_dependencies": False,
    "remote_clusters": False,
}


def binding(namespace, role, kind, name, /, **subject):  # without a Namespace, it is a ClusterRoleBinding
    metadata = {"name": role, "namespace": namespace}
    return {"metadata": metadata, "roleRef": {"name": role}, "subjects": [{"kind": kind, "name": name, **subject}]}


def team_bindings(namespace, role="admin"):  # for the operator, and for the ServiceAccount that it impersonates
    operator = binding(namespace, "hooks-components", "ServiceAccount", "hooks", namespace=OPERATOR[0])
    return [operator, binding(namespace, role, "ServiceAccount", "deployer")]


def team_findings(objects, cluster_wide=False, **settings):  # `cluster_wide`: it may impersonate in any Namespace
    chosen = Settings(**{"default_service_account": "deployer", "http_sources": (), **SEPARATING_SETTINGS, **settings})
    setup = TeamSetup(chosen, OPERATOR, cluster_wide, objects, installation=RENDERED_SETUP)
    return [str(finding) for finding in describe_teams(setup)]


def test_the_summary_has_the_namespaces_and_roles_that_are_bound():
    key_binding = binding(OPERATOR[0], "hooks-key", "ServiceAccount", "hooks")  # the operator's own, so no team
    objects = [key_binding, *team_bindings("a"), *team_bindings("b", "edit"), team_bindings("c")[0]]
    assert team_findings(objects)[0].endswith(
        "they run only in a, b, c, by default as the ServiceAccount deployer, "
        "which has the role admin in a; the role edit in b; no role in c"
    )
    assert "they run in any Namespace" in team_findings(objects, cluster_wide=True)[0]
    assert not [line for line in team_findings(objects) if line.startswith("warn")]


def test_a_setting_that_does_not_separate_teams_gives_a_warning_with_the_value_that_does():
    _, restrictions, warning, *_ = team_findings(team_bindings("a"), http_sources=("any",), remote_clusters=True)
    assert restrictions.endswith("cannot read sources in other Namespaces or depend on Components in other Namespaces")
    assert warning.startswith("warn  Teams are not separated")
    assert "set options.httpSources={none} and options.remoteClusters=false for" in warning


def test_every_binding_of_a_teams_service_account_outside_its_namespace_is_named():
    others = [
        binding("b", "edit", "ServiceAccount", "ci", namespace="a"),
        binding("kube-system", "edit", "ServiceAccount", "ci", namespace="a"),
        binding(None, "view", "User", "system:serviceaccount:a:bot"),
        binding("b", "view", "Group", "system:serviceaccounts:a"),
        binding("b", "admin", "User", "somebody"),
        binding("b", "admin", "Group", "system:serviceaccounts"),
        binding(None, "system:discovery", "Group", "system:authenticated"),
    ]
    findings = team_findings([*team_bindings("a"), *others])
    [granted] = (line for line in findings if line.startswith("ok    Other Namespaces have granted"))
    assert ": a/* (RoleBinding b/view), a/ci (RoleBinding b/edit). Everybody" in granted
    [warning] = (line for line in findings if line.startswith("warn"))
    listed = "a/bot (ClusterRoleBinding view), a/ci (RoleBinding kube-system/edit), all (RoleBinding b/admin)"
    assert f": {listed}  —" in warning  # the dash ends the list, and begins the advice


def test_namespaces_without_a_quota_are_named():
    quota = {"metadata": {"namespace": "a"}, "spec": {"hard": {"count/components.core.cs.sap.com": "9"}}}
    assert "number of Components in b  —" in team_findings([*team_bindings("a"), *team_bindings("b"), quota])[-1]
