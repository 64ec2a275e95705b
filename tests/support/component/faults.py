"""Faults in the requests of the Component operator, built with tests/support/faults.py."""

from collections.abc import Callable

from starlette.responses import JSONResponse

from tests.support.component.running import ComponentSystem
from tests.support.faults import KUBE_FOR_HOOKS, Injection, Scope, inject, matching, respond_with


def refuse(
    cluster: ComponentSystem,
    method: str,
    path: str,
    status: int = 403,
    message: str = "not now",
    *,
    host: str = KUBE_FOR_HOOKS,
    retry_after: str = "",
) -> Injection:
    """Responds with an error to the requests that `matching(method, path)` selects."""
    headers = {"Retry-After": retry_after} if retry_after else {}
    response = JSONResponse({"kind": "Status", "message": message}, status, headers)
    return inject(cluster.net, host, respond_with(response), matching(method, path))


def restart_operator_after(cluster: ComponentSystem, when: Callable[[Scope], object]) -> Injection:
    """Kills and restarts the operator after the API server has performed a request for which `when` is true."""

    async def perform_and_restart(app, scope, receive, send) -> None:
        await app(scope, receive, send)
        if when(scope):
            await cluster.restart_hooks()

    return inject(cluster.net, KUBE_FOR_HOOKS, perform_and_restart)


def is_write(scope: Scope) -> bool:
    """Whether the request writes anything but an Event. A dry run writes nothing."""
    return scope["method"] != "GET" and "/events" not in scope["path"] and b"dryRun" not in scope["query_string"]
