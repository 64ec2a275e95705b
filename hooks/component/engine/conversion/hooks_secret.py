"""The Secret in which earlier releases have kept the Helm hooks of a Component.

The store reads it for the hooks that the stored release lacks, and deletes it when it first writes that release.
"""

from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.component.model.component import Component
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.kube.interface import ClusterClient

HOOKS_SECRET_TYPE = f"{SAP_OPERATOR_NAME}/hooks"
_SECRET = ApiResource("", "v1", "Secret", "secrets", namespaced=True)


def hooks_secret_name(component_uid: str) -> str:
    return f"component-hooks-{component_uid}"


def find_hooks_secret(component: Component) -> str | None:
    """Returns the name of the Secret, if the status says that the hooks are still there."""
    operation = component.status.operation
    is_in_use = operation and operation.storedHooks and component.status.release is None
    return hooks_secret_name(component.uid) if is_in_use else None


class HooksSecret(NamedTuple):
    client: ClusterClient
    component: Component

    async def read(self) -> Raw | None:
        """Returns the Secret, which has the packed hooks under their digest, as the stored release does."""
        name = hooks_secret_name(self.component.uid)
        found = await self.client.get(_SECRET, self.component.namespace, name)
        return found if found and found.get("type") == HOOKS_SECRET_TYPE else None

    async def delete(self) -> None:
        if found := await self.read():
            fail_if_stale(await self.client.delete(_SECRET, found))
