"""Notices the loss of the cluster. A watch cannot do that, because it is also silent while nothing changes."""

from datetime import timedelta

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError
from hooks.common.http.errors import describe_connection_error
from hooks.kube.responses import to_failure
from hooks.kube.transport import path_of

INTERVAL = 5.0
TIMEOUT = 10.0
MAX_SILENCE = timedelta(seconds=20)
"""Covers what the timeout does not: a credential plugin that waits for a login, and a laptop that has slept."""
_SIGNS_OF_LIFE = (200, 403, 404, 429)


class Heartbeat:
    """Reads one Namespace. Unlike the version, that needs a valid login and the storage of the API server."""

    def __init__(self, clock: Clock, namespace: str) -> None:
        self._clock = clock
        self._path = path_of("/api/v1", "namespaces", "", namespace or "default")
        self._answered_at = clock.now()
        self._failure = ""
        self.is_namespace_missing = False

    @property
    def problem(self) -> str:
        """Why the cluster counts as lost. Empty while it responds."""
        is_silent = self._clock.now() - self._answered_at > MAX_SILENCE
        return self._failure or ("the Kubernetes API does not respond" if is_silent else "")

    async def beat(self, kube: AsyncClient) -> bool:
        """Sends one request. Returns whether the cluster has responded to it and to the previous one, without a gap."""
        try:
            response = await kube.get(self._path, timeout=TIMEOUT)
        except (HTTPError, OSError, ValueError) as error:
            self._failure = describe_failed_request(error)
            return False
        if response.status_code not in _SIGNS_OF_LIFE:
            self._failure = to_failure(response).text
            return False
        was_lost = bool(self.problem)
        self._answered_at = self._clock.now()
        self._failure = ""
        self.is_namespace_missing = response.status_code == 404
        return not was_lost


def describe_failed_request(error: Exception) -> str:
    return f"the request to the Kubernetes API failed: {describe_connection_error(error)}"
