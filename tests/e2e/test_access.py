"""The table of `access_table` for what the charts and the kustomizations install. No operator runs here."""

from __future__ import annotations

import copy
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from hooks.aruba.manifests import access as cloud_access
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.user_name import read_user_name
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.component.manifests.access import INPUTS_POLICY
from hooks.component.model.names import APPROVE
from hooks.component.names import ACCOUNT
from hooks.manifests.access import probe_name
from tests.e2e.access_installation import install
from tests.e2e.access_table import APPS, DRY_RUN, HOME, Row, Table, all_rows, check_table, cloud, component
from tests.e2e.controlplane.cluster import ControlPlane, apply
from tests.e2e.install_environment import AdminShell
from tests.e2e.metacontroller import COLLECTION_PATHS
from tests.support.types import Object
from tests.support.waiting import until

pytestmark = pytest.mark.real_time

POLICIES = COLLECTION_PATHS["ValidatingAdmissionPolicy"]
URL = "https://files.example/shared"
VAULT = {"config": {"existingConfigMap": "settings"}}
"""The chart cannot see whether this ConfigMap turns Vault on."""


@pytest.mark.core
@pytest.mark.field_case(84)
async def test_the_table_holds_without_options(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(empty_cluster, tmp_path)
    await install(shell, {}, {})
    rows, refusals = await check_table(empty_cluster, shell)
    assert rows > refusals > 150
    await shell.sh(f"kubectl -n {HOME} create rolebinding editor --clusterrole=admin --user=editor")
    assert await shell.sh(f"kubectl -n {HOME} auth can-i list vpcs.arubacloud.com --as=editor") == "yes\n"
    assert await shell.sh(f"kubectl -n {HOME} auth can-i create vpcs.arubacloud.com --as=editor", fails=True) == "no\n"
    await check_who_may_approve(shell)


async def check_who_may_approve(shell: AdminShell) -> None:
    """Only the operator's own role has the verb, by its wildcard. So no role that a team gets has it."""

    def allows_approving(rule: Object) -> bool:
        wanted = {"apiGroups": APPS, "resources": "components", "verbs": "approve"}
        return all({"*", value} & set(rule.get(field, ())) for field, value in wanted.items())

    roles = [role for role in await shell.items("clusterroles") if any(map(allows_approving, role["rules"] or ()))]
    assert {role["metadata"]["name"] for role in roles} == {"cluster-admin", ACCOUNT}


async def test_the_table_holds_with_vault_and_a_default_account(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(empty_cluster, tmp_path)
    await install(shell, VAULT, {"defaultServiceAccount": "deployer", "httpSources": [URL]})
    await check_table(empty_cluster, shell, has_tenants=True, default_account="deployer", listed_url=URL)


async def is_accepted_from(table: Table, row: Row, user: str) -> bool:
    return (await table.send(row, user)).is_success


async def test_unusual_writers_and_the_setting_for_adoption(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(empty_cluster, tmp_path)
    await install(shell, {"settings": {"adoption-policy": "restore"}}, {})
    async with empty_cluster.client() as kube:
        table = Table(shell, kube)
        await table.set_up()
        strong = await table.store(Row("", component(serviceAccountName="strong"), ""))
        assert (await table.send(strong, f"system:serviceaccount:{HOME}:strong")).is_success

        stored = await table.store(strong._replace(deletes=True))
        for controller in ("generic-garbage-collector", "namespace-controller"):
            assert (await table.send(stored, f"system:serviceaccount:kube-system:{controller}")).is_success

        held = stored._replace(deletes=False, patch={"metadata": {"finalizers": ["example.org/hold"]}})
        await shell.sh("kubectl create clusterrolebinding mc --clusterrole=component-operator-metacontroller --user=mc")
        for writer in ("mc", "system:serviceaccount:kube-system:generic-garbage-collector"):
            await until(partial(is_accepted_from, table, held, writer))
        labelled = held._replace(patch={"metadata": {"labels": {"team": "home"}}})
        assert not await is_accepted_from(table, labelled, "mc")

        user = "https://login.example#o'neil $(touch interpreted)"
        project = await table.store(Row("", cloud("Project", {}), ""))
        refusal = (await table.send(project, user)).json()["message"]
        assert "may not adopt" in refusal
        await shell.sh(refusal.partition("can run: ")[2])
        assert not (tmp_path / "interpreted").exists()
        await until(partial(is_accepted_from, table, project, user))


async def test_an_approval_has_the_name_of_its_writer(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(empty_cluster, tmp_path)
    await install(shell, {}, {})
    async with empty_cluster.client() as kube:
        table = Table(shell, kube)
        await table.set_up()
        stored = await table.store(Row("approver: a name", component(), "", {"metadata": {}}))
        administrator = await read_user_name(CommandClient(kube, SystemClock()))
        assert administrator

        def approval_by(name: str) -> Row:
            return stored._replace(patch={"metadata": {"annotations": {APPROVE: f"release:1,by:{name}"}}})

        for user in ("", "jane", "Doe, Jane", "jane,by:boss", f"system:serviceaccount:{HOME}:pipeline"):
            await until(partial(is_accepted_from, table, approval_by(user or administrator), user))
            refusal = (await table.send(approval_by("boss"), user)).json()["message"]
            assert f"{user or administrator} may not write an approval in the name of another user" in refusal


def without_one_rule(policy: Object) -> Iterator[tuple[str, Object]]:
    """Yields the policy without each check, and with each variable that is a list or a condition turned off."""
    spec = policy["spec"]
    # The first check is the probe. The second limits the number of needs, which only references can exceed.
    checks = spec["validations"]
    for index in range(1 if policy["metadata"]["name"] == cloud_access.ACCESS_POLICY else 2, len(checks)):
        changed = copy.deepcopy(policy)
        del changed["spec"]["validations"][index]
        yield checks[index]["expression"][:40], changed
    for index, variable in enumerate(spec["variables"]):
        name = variable["name"]
        is_list = name.endswith(("Needs", "Keys", "Annotations", "Labels")) or name in (
            "references",
            "inSpec",
            "inRecord",
        )
        if is_list or name in ("changesSpec", "looksByName"):
            changed = copy.deepcopy(policy)
            changed["spec"]["variables"][index]["expression"] = "dyn([])" if is_list else "false"
            yield name, changed
    for index, rule in enumerate(spec["matchConstraints"]["resourceRules"]):
        for operation in ("UPDATE",) if rule["resources"] == ["namespaces"] else rule["operations"]:
            changed = copy.deepcopy(policy)
            changed["spec"]["matchConstraints"]["resourceRules"][index]["operations"].remove(operation)
            yield f"{operation} {rule['resources']}", changed


async def test_the_table_fails_without_any_one_rule(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(empty_cluster, tmp_path)
    installed = await install(shell, VAULT, {})
    policies = [policy for policy in installed if policy["metadata"]["name"] != INPUTS_POLICY]  # it has its own table
    async with empty_cluster.client() as kube:
        table = Table(shell, kube)
        await table.set_up()
        rows = [await table.store(row) for row in all_rows(has_tenants=True, default_account="") if row.refusal]
        unnoticed = []
        for policy in policies:
            name = policy["metadata"]["name"]
            own_rows = [row for row in rows if f"'{name}'" in (await table.send(row, "member")).text]
            for title, changed in without_one_rule(policy):
                await replace_policy(kube, changed, title)
                if not await has_problem(table, own_rows):
                    unnoticed.append(f"{name}: {title}")
            await replace_policy(kube, policy, "original")
    assert unnoticed == []


async def replace_policy(kube: AsyncClient, policy: Object, title: str) -> None:
    """Returns when the policy takes effect, which a copy of its probe for ConfigMaps shows."""
    policy = copy.deepcopy(policy)
    spec, mark = policy["spec"], f"version {abs(hash(title))}"
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
    spec["matchConstraints"]["resourceRules"].append(rule)
    spec["validations"][0]["message"] = mark
    await apply(kube, POLICIES, policy)
    probe = {"metadata": {"name": probe_name(policy["metadata"]["name"])}}

    async def has_mark() -> bool:
        return mark in (await kube.post("/api/v1/namespaces/default/configmaps", json=probe, params=DRY_RUN)).text

    await until(has_mark)


async def has_problem(table: Table, rows: list[Row]) -> bool:
    for row in rows:
        if await table.find_problem(row):
            return True
    return False
