"""A removed child Component keeps its source, its values and its permissions until it is gone."""

from datetime import timedelta

import pytest

from hooks.component.engine.decide.pruning.inventory_verdicts import decide_deletions
from hooks.component.engine.decide.pruning.keep_or_delete import Wait
from hooks.component.engine.decide.pruning.planner import PrunePlanner
from hooks.component.model.names import API_VERSION
from tests.unit.component.engine.deletions import (
    EARLIER,
    KEEP,
    deleted_names,
    inventory,
    live,
    policies,
    record,
    snapshot,
)

FLUX, RBAC = "source.toolkit.fluxcd.io/v1", "rbac.authorization.k8s.io/v1"
LATER = EARLIER + timedelta(minutes=5)


def other(api_version, kind, name, namespace="home", **fields):
    obj = live("ConfigMap", name) | {"apiVersion": api_version, "kind": kind} | fields
    obj["metadata"] |= {"namespace": "" if kind.startswith("Cluster") else namespace, "uid": f"uid-{kind}-{name}"}
    return obj


def binding(name, subject, role="Role", kind="RoleBinding", namespace="home"):
    return other(
        RBAC,
        kind,
        name,
        namespace,
        subjects=[{"kind": "User", "name": "bob"}, subject],
        roleRef={"kind": role, "name": f"{name}-role"},
    )


def account(name, namespace="home"):
    return {"kind": "ServiceAccount", "name": name, "namespace": namespace}


def child(annotations=None, deleting=False, status=None, **spec):
    return live("Component", "child", annotations, deleting=deleting, spec=spec, status=status or {})


def waits(removed_child, *others, later=(), needed=(), **rules):
    """Returns what each other object waits for. The `later` ones were removed in a later commit than the child."""
    dropped = [removed_child, *others, *later]
    records = inventory(dropped, needed, [record(obj, since=LATER) for obj in later])
    found = decide_deletions(records, snapshot(dropped, needed, policies=policies(**rules)))
    return {key.name: deletion.wait for key, deletion in found.objects.items() if key.kind != "Component"}


def held(*arguments, **options):
    return {name for name, wait in waits(*arguments, **options).items() if wait is Wait.CHILD}


BLUEPRINT = other(API_VERSION, "Blueprint", "files")
FROM_BLUEPRINT = {"sourceRef": {"blueprint": {"name": "files"}}}


@pytest.mark.parametrize(
    ("removed", "rules", "wait"),
    [
        (child(**FROM_BLUEPRINT), {}, Wait.CHILD),
        (child(**FROM_BLUEPRINT), {"confirms_pruning": True}, Wait.HELD),
        (child(deleting=True, **FROM_BLUEPRINT), {}, Wait.CHILD),
        (child(KEEP, **FROM_BLUEPRINT), {}, None),
    ],
    ids=["due", "unconfirmed", "being deleted", "kept"],
)
def test_the_source_waits_as_long_as_the_child(removed, rules, wait):
    assert waits(removed, BLUEPRINT, **rules) == {"files": wait}


def test_a_child_in_a_later_delete_wave_still_goes_first():
    removed, objects = child(**FROM_BLUEPRINT), [BLUEPRINT, live("ConfigMap", "unrelated")]
    for existing, deleted in ((objects, ["unrelated"]), (objects[:1], ["child"])):
        records = inventory(existing, changed=[record(removed, deleteOrder=1)])
        assert deleted_names(PrunePlanner(records, snapshot([removed, *existing])).plan_pruning()) == deleted


def test_the_references_of_the_spec_and_of_its_source_are_followed_whenever_they_were_removed():
    removed = child(
        sourceRef={"fluxHelmChart": {"name": "chart", "namespace": "flux"}},
        valuesFrom=[{"name": "values"}],
        postBuild={"substituteFrom": [{"kind": "ConfigMap", "name": "variables"}]},
        decryption={"secretRef": {"name": "keys"}},
        kubeConfig={"secretRef": {"name": "kubeconfig"}},
    )
    chart = other(FLUX, "HelmChart", "chart", "flux", spec={"sourceRef": {"name": "repository"}})
    needs = [
        other(FLUX, "HelmRepository", "repository", "flux", spec={"secretRef": {"name": "login"}}),
        other("v1", "Secret", "login", "flux"),
        live("ConfigMap", "variables"),
        *(live("Secret", name) for name in ("values", "keys", "kubeconfig")),
    ]
    unrelated = [live("Secret", "chart"), other(FLUX, "HelmChart", "keys"), live("Secret", "unused")]
    found = decide_deletions(
        inventory([removed], [chart], [record(obj, since=LATER) for obj in (*needs, *unrelated)]),
        snapshot([removed, *needs, *unrelated], [chart]),
    )
    waiting = [found.objects[record(obj).key].wait for obj in (*needs, *unrelated)]
    assert waiting == [Wait.CHILD] * len(needs) + [None] * len(unrelated)


PERMISSIONS = [
    other("v1", "ServiceAccount", "deployer"),
    binding("own", account("deployer"), namespace="apps"),
    other(RBAC, "Role", "own-role", "apps"),
    binding("wide", {"kind": "Group", "name": "system:serviceaccounts:home"}, "ClusterRole", "ClusterRoleBinding"),
    other(RBAC, "ClusterRole", "wide-role"),
    binding("shared", {"kind": "ServiceAccount", "name": "deployer"}, "ClusterRole"),
    other(RBAC, "ClusterRole", "shared-role"),
    binding("all-accounts", {"kind": "Group", "name": "system:serviceaccounts"}),
    binding("everybody", {"kind": "Group", "name": "system:authenticated"}),
]
OF_ANOTHER_ACCOUNT = [other("v1", "ServiceAccount", "web"), binding("web-access", account("web"))]
UNRELATED = [
    other("v1", "ServiceAccount", "far", "apps"),
    binding("namesake", account("deployer", "apps")),
    binding("person", {"kind": "User", "name": "alice"}),
]


def names(*groups):
    return {obj["metadata"]["name"] for group in groups for obj in group}


def test_only_the_permissions_of_the_childs_account_wait():
    removed = child(serviceAccountName="deployer")
    assert held(removed, later=[*PERMISSIONS, *OF_ANOTHER_ACCOUNT, *UNRELATED]) == names(PERMISSIONS)


def test_a_child_without_an_account_may_use_any_that_was_removed_with_it_from_its_namespace():
    assert held(child(), *PERMISSIONS, *OF_ANOTHER_ACCOUNT, *UNRELATED) == names(PERMISSIONS, OF_ANOTHER_ACCOUNT)
    assert held(child(), later=PERMISSIONS) == set()


def test_a_grandchild_may_need_anything_of_these_kinds_that_was_removed_with_the_child():
    removed = child(status={"inventory": [{"group": "core.cs.sap.com", "kind": "Component"}]})
    wide = binding("wide", {"kind": "Group", "name": "system:serviceaccounts:apps"})
    needs = [BLUEPRINT, live("Secret", "values"), wide, other(RBAC, "Role", "any")]
    others = [*needs, *UNRELATED, live("Deployment", "web")]
    assert held(removed, *others, later=[live("Secret", "later")]) == names(needs) | {"far", "namesake"}
    assert held(child(status={"inventory": [{"kind": "Secret"}]}), *others) == set()


def test_sources_that_include_each_other_are_read_once():
    source = other(FLUX, "GitRepository", "repo", spec={"include": [{"repository": {"name": "repo"}}]})
    assert held(child(sourceRef={"fluxGitRepository": {"name": "repo"}}), source) == {"repo"}
