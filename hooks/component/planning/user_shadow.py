"""Simulates a cluster for a user who has fewer permissions than the operator.

Those who only read a Component can preview its rollback, so that must not need the permission to write its objects.
"""

import re

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.component.model.redaction import Redactor
from hooks.component.planning.shadow import ShadowCluster, ShadowState
from hooks.kube.interface import ClusterClient, WriteResult

NO_DRY_RUN = "you have no permission for a dry run"
_RBAC_DENIAL = re.compile(r'User "[^"]+" cannot \w+ resource|is attempting to grant RBAC permissions')
"""Only these words of the API server tell a missing permission from a quota or an admission policy."""


def lacks_permission(failure: KubeFailure) -> bool:
    return failure.code == 403 and _RBAC_DENIAL.search(failure.server_message) is not None


class UserShadow(ShadowCluster):
    """A write for which the user has no permission succeeds in memory, without the checks of the API server.

    With `unread`, an object that the user may not read counts as missing, and is added to that set.
    """

    def __init__(self, real: ClusterClient, state: ShadowState, redactor: Redactor, unread: set[Key] | None) -> None:
        super().__init__(real, state, redactor)
        self._unread = unread

    async def _send_patch(self, resource: ApiResource, obj: Raw, change: Raw) -> WriteResult:
        try:
            return await super()._send_patch(resource, obj, change)
        except RequestFailed as error:
            if not lacks_permission(error.failure):
                raise
            return dict(merge_applied(obj, change))

    async def _send_delete(self, resource: ApiResource, obj: Raw) -> WriteResult | None:
        try:
            return await super()._send_delete(resource, obj)
        except RequestFailed as error:
            if not lacks_permission(error.failure):
                raise
            return None

    async def _get_real(self, resource: ApiResource, key: Key) -> Raw | None:
        try:
            return await super()._get_real(resource, key)
        except RequestFailed as error:
            if self._unread is None or not lacks_permission(error.failure):
                raise
        self._unread.add(key)
        return None

    async def _explain_refusal(self, resource: ApiResource, result: Stale | KubeFailure) -> str:
        if isinstance(result, KubeFailure) and lacks_permission(result):
            return NO_DRY_RUN
        return await super()._explain_refusal(resource, result)
