"""Shows why a request to Kubernetes has failed."""

from collections.abc import Awaitable

import pytest

from hooks.common.kube_types.results import KubeFailure, RequestFailed


async def raised_failure(request: Awaitable[object]) -> KubeFailure:
    """Returns the failure that the request must raise."""
    with pytest.raises(RequestFailed) as raised:
        await request
    return raised.value.failure
