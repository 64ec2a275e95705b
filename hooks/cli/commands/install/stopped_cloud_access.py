"""Finds the Components that could no longer write their cloud objects in a strict installation."""

from collections.abc import Collection

from hooks.aruba.model.phases import GROUP
from hooks.cli.commands.install.remedies import BIND_CLOUD_ROLE
from hooks.cli.connection.cluster import ApiClient, meta, path_name
from hooks.cli.inspection.key_users import CLOUD_ROLE
from hooks.cli.inspection.permissions import Permission, review_access
from hooks.cli.inspection.teams import RBAC_API
from hooks.cli.installation.missing_consents import Stopped
from hooks.cli.installation.releases import api
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import API_VERSION


async def find_components_without_cloud_role(
    cluster: ApiClient, default_account: str, getting_role: Collection[str]
) -> list[Stopped]:
    """Finds the Components that write cloud objects through the role edit or admin, which are to lose those kinds.

    `getting_role` are the Namespaces in which the installation binds the default ServiceAccount to the cloud's role.
    """
    bindings = await api.read_all(cluster, f"{RBAC_API}/rolebindings")
    found = []
    for item in await api.read_all(cluster, f"/apis/{API_VERSION}/components"):
        namespace, account = meta(item)["namespace"], dig(item, "spec", "serviceAccountName") or default_account
        inventory = () if dig(item, "spec", "kubeConfig") else dig(item, "status", "inventory") or ()
        targets = {entry["namespace"] for entry in inventory if entry.get("group") == GROUP} if account else set()
        if account == default_account and namespace in getting_role:
            targets.discard(namespace)
        for target in sorted(targets):
            if not await _keeps_cloud_kinds(cluster, (namespace, account), target, bindings):
                step = BIND_CLOUD_ROLE.advise(target=target, namespace=namespace, account=account, role=CLOUD_ROLE)
                cause = f"the ServiceAccount {account} could no longer write cloud objects in {target}"
                found.append(Stopped((f"Component {path_name(item)}",), cause, step))
    return found


async def _keeps_cloud_kinds(cluster: ApiClient, account: tuple[str, str], target: str, bindings: list[Raw]) -> bool:
    """An account keeps them if it may write all kinds, or has a binding to another role than edit and admin."""
    if await review_access(cluster, account, Permission("*", "*", "*", namespace=target)) is True:
        return True
    subject = {"kind": "ServiceAccount", "namespace": account[0], "name": account[1]}
    own = (item for item in bindings if meta(item)["namespace"] == target and subject in (item.get("subjects") or ()))
    return any(item["roleRef"]["name"] not in ("view", "edit", "admin") for item in own)
