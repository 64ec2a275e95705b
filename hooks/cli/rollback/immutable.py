"""Names the immutable fields at which a rollback would stop."""

from hooks.cli.shared.cluster import ApiClient
from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.component.engine.act.advice import IMMUTABLE_ERRORS
from hooks.component.engine.decide.immutable_fields import find_immutable_changes
from hooks.component.model.kinds import STATEFUL_SET
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import Key
from hooks.kube.dynamic import DynamicClient

TIMEOUT = 30.0


class ImmutableFields:
    """Asks the API server with a dry run. Without the permission for that, it finds only those of a StatefulSet."""

    def __init__(self, cluster: ApiClient) -> None:
        self._clock = cluster.clock
        self._client = DynamicClient(cluster.client, cluster.clock, SAP_OPERATOR_NAME)

    async def describe(self, key: Key, body: Raw, live: Raw) -> str:
        if key[:2] == STATEFUL_SET:  # a rollback keeps the sizes of its volumes
            changes = find_immutable_changes(body, live)
            fields = [change.field for change in changes if not change.field.startswith("the size of")]
        else:
            fields = await self._try_update(key, body)
        names = list_first(list(dict.fromkeys(fields)))
        return f"the rollback STOPS here until you replace it, because {names} cannot change" if fields else ""

    async def _try_update(self, key: Key, body: Raw) -> list[str]:
        deadline = Deadline(self._clock.monotonic() + TIMEOUT)
        served = await self._client.resources(deadline)
        version = body["apiVersion"].rpartition("/")[2]
        resource = None if isinstance(served, KubeFailure) else served.find(key.group, key.kind, version)
        result = await self._client.try_apply(resource, body, deadline) if resource else None
        causes = result.causes if isinstance(result, KubeFailure) else ()
        return [cause.field for cause in causes if any(phrase in cause.message for phrase in IMMUTABLE_ERRORS)]
