"""Lets the Aruba operator use the Secrets of the Namespaces that `--databases-in` names.

The RoleBindings are not part of the Helm release. An upgrade therefore keeps them, and does not fail when one of the
Namespaces has been deleted.
"""

from collections.abc import Iterable, Sequence

from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.cli.connection.cluster import CommandClient, path_name
from hooks.cli.inspection.rbac import RBAC_GROUP
from hooks.cli.installation.releases import api
from hooks.cli.installation.webhooks import belongs_to_webhooks
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig


def check_secret_namespaces(namespaces: Iterable[str], protected: Iterable[str]) -> None:
    """Raises `CommandError` for kube-system and the operators' Namespaces."""
    if unsafe := sorted({"kube-system", *protected} & set(namespaces)):
        raise CommandError(
            f"--databases-in {unsafe[0]}: the Aruba operator could read the credentials of an operator or of "
            "Kubernetes itself. Choose another Namespace"
        )


def access_objects(namespaces: Sequence[str], release_namespace: str, rendered: Iterable[Raw]) -> list[Raw]:
    """Returns each Namespace and its RoleBinding. `rendered` are the objects of the Aruba chart."""
    if not namespaces:
        return []
    webhooks = next(item for item in rendered if item["kind"] == "Deployment" and belongs_to_webhooks(item))
    account = dig(webhooks, "spec", "template", "spec", "serviceAccountName")
    binding = {
        "apiVersion": f"{RBAC_GROUP}/v1",
        "kind": "RoleBinding",
        "roleRef": {"apiGroup": RBAC_GROUP, "kind": "ClusterRole", "name": SECRETS_ROLE},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": release_namespace}],
    }
    return [
        item
        for name in namespaces
        for item in (
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}},
            binding | {"metadata": {"name": SECRETS_ROLE, "namespace": name}},
        )
    ]


async def add_missing_subject(cluster: CommandClient, binding: Raw) -> bool:
    """Adds the operator to an existing RoleBinding, such as that of an installation in another Namespace."""
    path = api.object_path(binding)
    subjects = (await api.read(cluster, path) or {}).get("subjects") or []
    if binding["subjects"][0] in subjects:
        return False
    change = {"subjects": [*subjects, *binding["subjects"]]}
    await api.patch(cluster, path, change, f"cannot change the RoleBinding {path_name(binding)}")
    return True
