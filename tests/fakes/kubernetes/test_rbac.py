"""Impersonation and RBAC. tests/e2e runs the first scenario on a real API server too."""

from __future__ import annotations

import pytest

from tests.fakes.kubernetes.real_kubectl import kubectl
from tests.support.component.user import User
from tests.support.rbac import check_rbac_responses, username
from tests.support.time import LoopClock


async def test_roles_and_bindings_decide_which_requests_are_allowed(client):
    await check_rbac_responses(User(client, LoopClock()))  # compares with the responses of real Kubernetes


@pytest.mark.sweep
@pytest.mark.real_time
async def test_kubectl_grants_permissions_and_checks_them_with_can_i(tmp_path):
    async with kubectl(tmp_path) as tool:  # the real kubectl, connected to a new fake API
        await tool.ok("create", "role", "a", "--verb=get,list", "--resource=configmaps")
        await tool.ok("create", "rolebinding", "a", "--role=a", "--serviceaccount=default:a")
        assert await tool.ok("auth", "can-i", "list", "configmaps", "--as", username("a")) == "yes\n"
        assert (await tool.run("auth", "can-i", "list", "configmaps", "--as", username("b"))).out == "no\n"
