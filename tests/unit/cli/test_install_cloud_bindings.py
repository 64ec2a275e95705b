"""An installation does not give a team the permission for cloud objects back after an administrator has removed it."""

import pytest

from hooks.cli.commands.install.restrictions import ValueChange, find_cloud_accounts
from hooks.cli.installation.operators import ARUBA, COMPONENT
from tests.unit.cli.stored_cluster import StoredCluster

WITH_ROLES = {"rbac": {"aggregate": True}}
WITHOUT_ROLES = {"rbac": {"aggregate": False}}
WITH_TEAM = {"options": {"defaultServiceAccount": "deployer"}, "rbac": {"namespaces": ["team"]}}


def upgrade(before, after):
    return ValueChange(before, after, is_planned=True, was_installed=True, has_crds=True)


TURNED_ON = upgrade(WITHOUT_ROLES, WITH_ROLES)
UNCHANGED = upgrade(WITH_ROLES, WITH_ROLES)._replace(had_cloud_role=True)
ADDED = upgrade(WITH_ROLES, WITH_ROLES)._replace(was_installed=False, has_crds=False)


@pytest.mark.parametrize(
    ("aruba", "restrict_to", "role", "is_bound"),
    [
        pytest.param(TURNED_ON, [], "admin", True, id="roles-turned-on"),
        pytest.param(TURNED_ON, [], "view", False, id="no-longer-admin"),
        pytest.param(upgrade(WITHOUT_ROLES, WITHOUT_ROLES), ["team"], "admin", False, id="not-needed"),
        pytest.param(UNCHANGED, ["team"], "admin", False, id="binding-removed"),
        pytest.param(UNCHANGED, [], None, False, id="account-removed"),
        pytest.param(UNCHANGED, ["team"], None, True, id="account-created-again"),
        pytest.param(ADDED, [], "admin", False, id="operator-added"),
        pytest.param(ADDED, ["team"], "admin", True, id="operator-added-for-the-team"),
    ],
)
async def test_a_team_gets_the_cloud_role_only_if_the_role_or_its_account_is_new(aruba, restrict_to, role, is_bound):
    cluster = StoredCluster()
    if role:
        cluster.respond("/team/serviceaccounts/deployer", 200, {"kind": "ServiceAccount"})
        cluster.respond("/team/rolebindings/deployer", 200, {"roleRef": {"name": role}})
    changes = {ARUBA: aruba, COMPONENT: upgrade(WITH_TEAM, WITH_TEAM)}
    accounts = await find_cloud_accounts(cluster.api, changes, restrict_to)
    assert (("team", "deployer") in accounts) == is_bound
