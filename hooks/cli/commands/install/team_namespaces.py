"""Prepares the Namespaces of restricted Components, so that the state of one of them does not fail the release."""

from collections.abc import Sequence

from hooks.cli.connection.cluster import CommandClient, meta, path_name
from hooks.cli.inspection.rbac import RBAC_API
from hooks.cli.installation.releases import api
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig

_CONTENT_FIELDS = frozenset({"f:rules", "f:subjects", "f:roleRef"})


async def check_namespaces_usable(cluster: CommandClient, listed: Sequence[str], created: Sequence[str]) -> None:
    """Raises `CommandError` if the chart would put a Role into a Namespace that is being deleted, or is gone.

    The command itself creates the missing Namespaces in `created`.
    """
    found = {name: await api.read(cluster, _namespace_path(name)) for name in listed}
    deleting = [name for name, live in found.items() if live and meta(live).get("deletionTimestamp")]
    missing = [name for name, live in found.items() if not live and name not in created]
    if not (deleting or missing):
        return
    problem = f"{deleting[0]}, which is being deleted" if deleting else f"{missing[0]}, which does not exist"
    steps = [] if deleting else [f"To create it, add --restrict-to {missing[0]}"]
    # An empty list would give the operator permissions in all Namespaces.
    remaining = ",".join(name for name in listed if name not in (*deleting, *missing))
    if remaining:
        value = f"--set 'component.rbac.namespaces={{{remaining}}}'"
        steps.append(f"To remove it from the list, leave it out of --restrict-to, and add {value}")
    else:
        steps.append("To replace it, set the Component operator's value rbac.namespaces to another Namespace")
    raise CommandError(f"the value rbac.namespaces lists the Namespace {problem}. {'. '.join(steps)}")


async def is_administrator(cluster: CommandClient, namespace: str, account: str) -> bool:
    """Whether a ServiceAccount still has the binding that `--restrict-to` has created."""
    binding = await api.read(cluster, f"{RBAC_API}/namespaces/{namespace}/rolebindings/{account}")
    return bool(dig(binding, "roleRef", "name") == "admin")


async def has_account(cluster: CommandClient, namespace: str, account: str) -> bool:
    return await api.read(cluster, f"{_namespace_path(namespace)}/serviceaccounts/{account}") is not None


async def delete_changed_roles(cluster: CommandClient, rendered: Sequence[Raw], namespaces: Sequence[str]) -> list[str]:
    """Deletes the chart's Roles and bindings that a team has changed, and returns their names. Helm creates them again.

    A team with the role admin can change them. Helm would then report a conflict, and upgrade for no team.
    """
    deleted = []
    for item in rendered:
        if item["kind"] in ("Role", "RoleBinding") and meta(item).get("namespace") in namespaces:
            live = await api.read(cluster, api.object_path(item)) or {}
            others = (entry for entry in meta(live).get("managedFields") or () if entry.get("manager") != "helm")
            if any(_CONTENT_FIELDS & (entry.get("fieldsV1") or {}).keys() for entry in others):
                await api.delete(cluster, api.object_path(item), f"{item['kind']} {path_name(item)}")
                deleted.append(f"{item['kind']} {path_name(item)}")
    return deleted


def _namespace_path(name: str) -> str:
    return f"{api.CORE_API}/namespaces/{name}"
