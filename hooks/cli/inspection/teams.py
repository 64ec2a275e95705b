"""Says how far the Component operator is restricted, and what the access policies cannot prevent.

`doctor` and `install` describe the cluster, and `install --export` describes its manifests, all with `describe_teams`.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.inspection import remedies
from hooks.cli.inspection.finding import Finding, ok, read_for_check, warn
from hooks.cli.inspection.rbac import GROUPS_OF_ALL, SYSTEM_NAMESPACES, Grant, Grantee, Rbac, read_rbac
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.common.text import list_first
from hooks.component.model.names import GROUP

TOPIC = "teams"
GUIDE = "docs/operate/teams.md"
_QUOTA = f"count/components.{GROUP}"
_USER_ROLES = ("view", "edit", "admin", "cluster-admin")


class TeamSetup(NamedTuple):
    """What decides the separation of teams."""

    default_account: str
    operator: Grantee
    rbac: Rbac
    components: Sequence[Raw] = ()
    quotas: Sequence[Raw] = ()


async def check_teams(
    cluster: CommandClient, default_account: str, operator: tuple[str, str], components: Sequence[Raw]
) -> list[Finding]:
    """Reads the setup of a cluster, and describes it."""
    rbac = await read_for_check(read_rbac(cluster), "the separation of teams")
    if isinstance(rbac, Finding):
        return [rbac._replace(topic=TOPIC)]
    quotas = await if_readable(cluster.list_items("/api/v1/resourcequotas", slim=True))
    return describe_teams(TeamSetup(default_account, Grantee.account(*operator), rbac, components, quotas or ()))


def describe_teams(setup: TeamSetup) -> list[Finding]:
    findings = _describe_restricted(setup) if setup.default_account else ()
    return [finding._replace(topic=TOPIC) for finding in findings]


def describe_metacontroller(namespace: str) -> Finding:
    text = (
        f"Whoever can create Pods in {namespace} has the permissions of Metacontroller, and can become a cluster "
        "administrator with them"
    )
    return ok(text)._replace(topic=TOPIC)


def _describe_restricted(setup: TeamSetup) -> Iterator[Finding]:
    own = (grant for grant in setup.rbac.grants if grant.grantee == setup.operator and grant.namespace)
    allowed = sorted({grant.namespace for grant in own if grant.role_name.endswith("-components")})
    place = f"only in {list_first(allowed)}" if allowed else "in any Namespace"
    yield ok(f"Components are restricted: they run {place}, by default as the ServiceAccount {setup.default_account}")
    teams = allowed or sorted({meta(item)["namespace"] for item in setup.components})
    if unsafe := sorted({str(grant) for grant in setup.rbac.grants if _reaches_too_far(grant, teams, setup.operator)}):
        text = f"Still open: Components can use ServiceAccounts with permissions elsewhere: {list_first(unsafe)}"
        yield warn(text, "delete these bindings, unless the team is meant to have them")
    limited = {meta(item)["namespace"] for item in setup.quotas if _QUOTA in (dig(item, "spec", "hard") or ())}
    if unlimited := [team for team in teams if team not in limited]:
        text = f"Still open: no quota limits the number of Components in {list_first(unlimited)}"
        yield ok(text, remedies.ADD_QUOTA.advise(namespace=unlimited[0], resource=_QUOTA))


def _reaches_too_far(grant: Grant, teams: Sequence[str], operator: Grantee) -> bool:
    """Whether a team's ServiceAccount has a permission that no other team has chosen to give it."""
    if grant.grantee.name in GROUPS_OF_ALL:  # every cluster grants these groups some harmless roles of its own
        return grant.role_name in _USER_ROLES and bool(set(teams) - {grant.namespace})
    is_outside = grant.grantee.namespace in teams and grant.grantee.namespace != grant.namespace
    return is_outside and grant.namespace in ("", operator.namespace, *SYSTEM_NAMESPACES)
