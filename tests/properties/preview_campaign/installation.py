"""The settings of the operators for a history, and the permissions of its user."""

from __future__ import annotations

import json
from typing import Any

from hooks.cli.connection.published_settings import SETTINGS_ROLE
from hooks.common.http import AsyncClient
from hooks.component.model.names import PREFIX
from tests.properties.preview_campaign.history import History
from tests.properties.preview_campaign.repository import Policy
from tests.support.component.user import User
from tests.support.rbac import GROUP, bare_object, binding, role, rule, username
from tests.support.types import Object

MEMBER = "member"
TEAM_ACCOUNT = "deployer"


def component_settings(history: History) -> dict[str, str]:
    settings = {"prune": str(history.default_policy)} if history.default_policy else {}
    if history.is_member:
        settings["default_service_account"] = TEAM_ACCOUNT
    return settings


def aruba_variables(history: History) -> dict[str, str]:
    asks = history.default_policy is Policy.CONFIRM_DELETION
    return {"ARUBA_CONFIRM_DELETION": str(asks).lower()}


def user_environ(history: History, system: Any) -> dict[str, str]:
    """Returns the variables of the user's shell. A team member gets the Component operator's settings from a role."""
    environ = dict(system.environ) if system else {}
    return environ if history.is_member else environ | _component_variables(history)


async def log_in(history: History, admin: User, client: AsyncClient) -> User:
    """Returns the user of the commands. `client` is an administrator's, and is changed to act as that user."""
    if history.is_member:
        await admin.apply(*_team_permissions(_component_variables(history)))
        client.headers["Impersonate-User"] = MEMBER
    return User(client, admin.clock)


def _component_variables(history: History) -> dict[str, str]:
    return {f"COMPONENT_{name.upper()}": value for name, value in component_settings(history).items()}


def _team_permissions(settings: dict[str, str]) -> list[Object]:
    """Returns what the charts give a team. The small Kubernetes API does not aggregate roles into `edit`."""
    rules = [
        rule("components blueprints", group="core.cs.sap.com"),
        rule("*", group="arubacloud.com"),
        rule("gitrepositories", group="source.toolkit.fluxcd.io"),
    ]
    published = role(
        SETTINGS_ROLE,
        "",
        rule("clusterroles", "get", GROUP) | {"resourceNames": [SETTINGS_ROLE]},
        rule("namespaces", "get") | {"resourceNames": ["kube-system"]},
    )
    published["metadata"]["annotations"] = {f"{PREFIX}settings": json.dumps(settings)}
    objects = [published, binding(MEMBER, "", SETTINGS_ROLE, "User")]
    objects += [bare_object("ServiceAccount", TEAM_ACCOUNT, "default"), role("operators", "", *rules)]
    for index, user in enumerate((MEMBER, username(TEAM_ACCOUNT))):
        for name in ("edit", "operators"):
            objects.append(binding(user, "default", name, "User"))
            objects[-1]["metadata"]["name"] = f"{name}-{index}"
    return objects
