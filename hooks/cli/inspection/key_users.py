"""Says who can use the API key of the Aruba operator.

`doctor` and `install` describe the cluster, and `install --export` describes its manifests.
"""

from collections.abc import Iterator

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, ok, read_for_check, warn
from hooks.cli.inspection.rbac import CLOUD_ROLE, RBAC_GROUP, WRITE_CLOUD, Grantee, Rbac, read_rbac
from hooks.cli.inspection.teams import GUIDE, TOPIC
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first


async def check_key_users(cluster: CommandClient, namespace: str) -> list[Finding]:
    rbac = await read_for_check(read_rbac(cluster), "who can use the API key")
    if isinstance(rbac, Finding):
        return [rbac._replace(topic=TOPIC)]
    return describe_key_users(rbac, namespace)


def describe_key_users(rbac: Rbac, namespace: str) -> list[Finding]:
    """Returns one finding for each subject of a binding, so that the list is complete however long it is."""
    return [finding._replace(topic=TOPIC) for finding in _describe(rbac, namespace)]


def _describe(rbac: Rbac, namespace: str) -> Iterator[Finding]:
    parts = {name: role for name, role in rbac.roles.items() if _is_part_of_edit(name, role)}
    if shared := [name for name, role in parts.items() if WRITE_CLOUD.is_in(role)]:
        text = "Everybody who has the role edit or admin in any Namespace can use the API key, through cloud objects"
        step = f"remove the cloud kinds from {list_first(shared)}, and bind the role {CLOUD_ROLE} instead ({GUIDE})"
        yield warn(text, step)
        return
    administrators = f"cluster administrators, and whoever can read Secrets or create Pods in {namespace}"
    yield ok(f"The API key can be used by {administrators}")
    for grant in sorted(rbac.find_users(WRITE_CLOUD), key=lambda grant: grant.binding_name):
        yield ok(f"The API key can also be used by {_describe_user(grant.grantee)} ({grant.binding_name})")


def _is_part_of_edit(name: str, role: Raw) -> bool:
    labels = (dig(role, "metadata", "labels", f"{RBAC_GROUP}/aggregate-to-{into}") for into in ("edit", "admin"))
    return name in ("edit", "admin") or "true" in labels


def _describe_user(grantee: Grantee) -> str:
    if not grantee.namespace:
        return f"the {grantee.kind.lower()} {grantee.name}"
    account = "any ServiceAccount" if grantee.name == "*" else f"the ServiceAccount {grantee.name}"
    return f"everybody with the role edit in {grantee.namespace}, as {account}"
