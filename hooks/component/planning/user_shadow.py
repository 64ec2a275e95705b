"""Simulates a cluster for a user who has fewer permissions than the operator.

Those who only read a Component can preview its rollback, so that must not need the permission to write its objects.
"""

import re

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.component.model.redaction import Redactor
from hooks.component.planning.shadow import ShadowCluster, ShadowState
from hooks.kube.interface import ClusterClient, WriteResult

NO_DRY_RUN = "you have no permission for a dry run"
_RBAC_DENIAL = re.compile(r'User "[^"]+" cannot \w+ resource|is attempting to grant RBAC permissions')
"""Only these words of the API server tell a missing permission from a quota or an admission policy."""


def lacks_permission(result: object) -> bool:
    if not isinstance(result, KubeFailure) or result.code != 403:
        return False
    return _RBAC_DENIAL.search(result.server_message) is not None


class UserShadow(ShadowCluster):
    """A write for which the user has no permission succeeds in memory, without the checks of the API server.

    With `unread`, an object that the user may not read counts as missing, and is added to that set.
    """

    def __init__(self, real: ClusterClient, state: ShadowState, redactor: Redactor, unread: set[Key] | None) -> None:
        super().__init__(real, state, redactor)
        self._unread = unread

    async def _send_patch(self, resource: ApiResource, obj: Raw, change: Raw) -> WriteResult:
        result = await super()._send_patch(resource, obj, change)
        return merge_applied(obj, change) if lacks_permission(result) else result

    async def _send_delete(self, resource: ApiResource, obj: Raw) -> WriteResult | None:
        result = await super()._send_delete(resource, obj)
        return None if lacks_permission(result) else result

    async def _get_real(self, resource: ApiResource, key: Key) -> Raw | KubeFailure | None:
        found = await super()._get_real(resource, key)
        if self._unread is None or not lacks_permission(found):
            return found
        self._unread.add(key)
        return None

    async def _explain_refusal(self, resource: ApiResource, result: Stale | KubeFailure) -> str:
        if lacks_permission(result):
            return NO_DRY_RUN
        return await super()._explain_refusal(resource, result)
