"""What the commands tell a member of a team, who has the role edit. tests/e2e/test_team_member.py runs them."""

import json
from argparse import Namespace

import pytest

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.connection.permissions import Write, explain_refusal, read_team_permissions
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.common.advice import Advice
from hooks.common.http import AsyncClient, Response
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.results import KubeFailure
from hooks.component.model.resources import COMPONENT, NAMESPACES
from tests.support.time import LoopClock

DEPLOYER = "system:serviceaccount:blue:deployer"
VPC = ApiResource("arubacloud.com", "v1alpha1", "VPC", "vpcs", namespaced=True)
EDIT = [{"verbs": ["patch", "delete"], "apiGroups": [COMPONENT.group], "resources": ["components"]}]
CLOUD = [{"verbs": ["*"], "apiGroups": ["arubacloud.com"], "resources": ["*"]}]
STRICT = {"COMPONENT_DEFAULT_SERVICE_ACCOUNT": "deployer", "COMPONENT_PRUNE": "confirm-deletion"}
FORBIDDEN = KubeFailure("refused", permanent=True, code=403)


class TeamCluster(CommandClient):
    """Answers with the published settings and the rules of two users, and refuses everything else."""

    def __init__(self, settings=STRICT, account_rules=CLOUD, *, incomplete=False):
        super().__init__(AsyncClient(base_url="http://cluster.example"), LoopClock())
        self.settings, self.incomplete = settings, incomplete
        self.rules = {None: EDIT, DEPLOYER: account_rules}

    async def resources(self, fresh):
        return ApiResources([VPC, COMPONENT, NAMESPACES])

    async def request(self, method, path, **options):
        if self.settings and path.endswith("/clusterroles/component-operator-settings"):
            annotations = {"component-operator.cs.sap.com/settings": json.dumps(self.settings)}
            return Response(200, json={"metadata": {"annotations": annotations}})
        rules = self.rules[(options.get("headers") or {}).get("Impersonate-User")]
        if rules and path.endswith("/selfsubjectrulesreviews"):
            return Response(201, json={"status": {"resourceRules": rules, "incomplete": self.incomplete}})
        return Response(403, json={"message": "forbidden"})


async def advise(cluster, line, as_user=""):
    permissions = await read_team_permissions(cluster, "blue")
    args = Namespace(local=False, kubeconfig=None, context="", as_user=as_user, permissions=permissions)
    return str(with_cluster_flags(Advice("example", "To continue, run", tuple(line.split())), args))


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    "line",
    [
        "kubectl annotate vpc.arubacloud.com/net -n blue a=b",
        "kubectl delete vpc.arubacloud.com/net -n blue",
        "kubectl aruba confirm vpc/net -n blue",
    ],
)
async def test_advice_that_changes_a_cloud_object_uses_the_account_or_names_the_administrator(line):
    assert await advise(TeamCluster(), line) == f"To continue, run `{line} --as={DEPLOYER}`"
    for rules in (EDIT, None):  # the account lacks the permission, or the user may not act as it
        expected = f"To continue, ask a cluster administrator to run `{line}`"
        assert await advise(TeamCluster(account_rules=rules), line) == expected


@pytest.mark.parametrize(
    "line",
    ["kubectl annotate namespace/blue a=b", "kubectl create namespace red"],
)
async def test_advice_beyond_the_team_names_the_administrator(line):
    assert await advise(TeamCluster(), line) == f"To continue, ask a cluster administrator to run `{line}`"


@pytest.mark.parametrize(
    "line",
    [
        "kubectl annotate component.core.cs.sap.com/web -n blue a=b",
        "kubectl aruba why vpc/net -n blue",
        "kubectl delete vpc.arubacloud.com/net -n red",
    ],
)
async def test_advice_that_may_work_is_unchanged(line):
    assert await advise(TeamCluster(), line) == f"To continue, run `{line}`"


async def test_without_a_complete_list_of_permissions_advice_only_keeps_the_users_own_option():
    line = "kubectl aruba reconcile vpc/net -n blue"
    assert await advise(TeamCluster(incomplete=True), line) == f"To continue, run `{line}`"
    assert await advise(TeamCluster(settings=None), line, "me") == f"To continue, run `{line} --as=me`"


async def test_a_refused_write_says_who_can_send_it():
    write = Write("patch", "vpc.arubacloud.com", "blue")
    assert f"add --as={DEPLOYER}" in await explain_refusal(TeamCluster(), write, FORBIDDEN)
    assert "administrator" in await explain_refusal(TeamCluster(account_rules=EDIT), write, FORBIDDEN)


async def test_a_refusal_with_another_cause_keeps_its_text():
    permitted = Write("patch", "component.core.cs.sap.com", "blue")  # an admission policy answers 403 too
    assert await explain_refusal(TeamCluster(), permitted, FORBIDDEN) == "refused"
    forbidden = Write("patch", "vpc.arubacloud.com", "blue")
    assert await explain_refusal(TeamCluster(), forbidden, KubeFailure("down", code=503)) == "down"


async def test_a_preview_uses_the_published_settings():
    assert await read_installed_settings(TeamCluster()) == (STRICT, [])


async def test_a_preview_says_which_settings_are_unknown():
    settings, (note,) = await read_installed_settings(TeamCluster(STRICT | {"COMPONENT_PRUNE": None}))
    assert "COMPONENT_PRUNE" not in settings
    assert "COMPONENT_PRUNE. This preview assumes the defaults" in note
    _, (note,) = await read_installed_settings(TeamCluster(settings=None))
    assert "you cannot read its Deployment" in note
