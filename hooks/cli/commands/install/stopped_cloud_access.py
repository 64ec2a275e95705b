"""Finds the Components whose ServiceAccount would lack the permission to write their cloud objects."""

from collections.abc import Iterable

from hooks.aruba.model.phases import GROUP
from hooks.cli.commands.install.remedies import BIND_CLOUD_ROLE
from hooks.cli.commands.install.stopped import Stopped
from hooks.cli.connection.cluster import CommandClient, meta, path_name
from hooks.cli.inspection.rbac import CLOUD_ROLE, WRITE_CLOUD, Grantee, Rbac, read_rbac
from hooks.cli.objects.object_client import require
from hooks.common.kube_types.objects import Raw, dig


async def read_planned_rbac(cluster: CommandClient, planned: Iterable[Raw]) -> Rbac:
    """Returns the roles and bindings of the cluster, together with those that the installation creates."""
    live = await require(read_rbac(cluster), "cannot list the roles and their bindings")
    return Rbac([*planned, *live.objects])


def find_components_without_cloud_role(components: Iterable[Raw], rbac: Rbac, default_account: str) -> list[Stopped]:
    found = []
    for item in components:
        namespace, account = meta(item)["namespace"], dig(item, "spec", "serviceAccountName") or default_account
        inventory = () if dig(item, "spec", "kubeConfig") or not account else dig(item, "status", "inventory") or ()
        for target in sorted({entry["namespace"] for entry in inventory if entry.get("group") == GROUP}):
            if not rbac.find_grants(Grantee.account(namespace, account), WRITE_CLOUD, target):
                step = BIND_CLOUD_ROLE.advise(target=target, namespace=namespace, account=account, role=CLOUD_ROLE)
                cause = f"the ServiceAccount {account} could no longer write cloud objects in {target}"
                found.append(Stopped((f"Component {path_name(item)}",), cause, step))
    return found
