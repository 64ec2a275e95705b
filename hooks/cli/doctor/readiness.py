"""Turns the response of the hooks' `/readyz` into findings."""

from __future__ import annotations

from types import MappingProxyType
from typing import Any

from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, skip, warn
from hooks.http import AsyncClient, HTTPError, InvalidURL, Response
from hooks.kube.answers import body, trouble
from hooks.meta.outcomes import KubeFailure


async def fetch(direct: AsyncClient, url: str) -> Response | KubeFailure:
    """Requests a URL outside the Kubernetes API."""
    try:
        return await direct.get(url)
    except (HTTPError, InvalidURL, OSError, ValueError) as fault:
        return KubeFailure(f"no answer from {url} ({type(fault).__name__}{f': {fault}' if str(fault) else ''})")


def readiness(address: str, answer: Response | KubeFailure, fix: str) -> tuple[list[Finding], dict[str, str]]:
    """Returns the findings and the state of each connection of the hooks."""
    if isinstance(answer, KubeFailure):
        return [fail(f"hooks at {address} do not answer: {answer.text}", fix)], {}
    report = body(answer)
    if "ready" not in report:
        return [_unexpected_answer(address, answer, fix)], {}
    peers = {name: view for name, view in (report.get("peers") or {}).items() if isinstance(view, dict)}
    reasons = ", ".join(map(str, report.get("reasons") or ()))
    not_ready = fail(f"hooks at {address} are not ready: {reasons}", fix)
    ready = ok(f"hooks at {address} are ready") if report["ready"] else not_ready
    notes = [warn(f"hooks at {address}: {note}", "correct the settings") for note in report.get("notes") or ()]
    connections = [_peer(name, view) for name, view in peers.items()]
    return [ready, *notes, *connections], {name: str(view.get("state")) for name, view in peers.items()}


def _unexpected_answer(address: str, answer: Response, fix: str) -> Finding:
    """Reports a response that is not from the hooks but from the API server's proxy or another program."""
    if answer.status_code in (401, 403):
        return not_checked(f"hooks at {address}", trouble(answer))
    reason = trouble(answer).text if body(answer) else f"another program answered {answer.status_code}"
    return fail(f"hooks at {address} do not answer: {reason}", fix)


_FIXES = MappingProxyType(
    {
        "kubernetes": "see the hooks' log, and check that the ClusterRole in metacontroller/ is applied",
        "cloud": "check api-gateway, and that the pods can reach it (egress, proxy, DNS)",
        "vault": "check vault-address, the role and its secret, and that the pods can reach it (docs/how-to/vault.md)",
        "token endpoint": "check keycloak-url, realm-api, client-id and client-secret, and that the pods can reach it",
    }
)


def _peer(name: str, view: dict[str, Any]) -> Finding:
    state, detail = str(view.get("state")), str(view.get("detail") or "")
    if state == "ok":
        seen = "works" if view.get("age") is None else f"last response {view['age']} s ago"
        return ok(f"connection of the hooks to {name}: {seen}")
    if state == "unknown":
        return skip(f"connection of the hooks to {name}: not used yet")
    failing = "failing" if view.get("for") is None else f"failing for {view['for']} s"
    what = f"connection of the hooks to {name}: {detail}{detail and ', '}{failing}"
    return fail(what, _FIXES.get(name, "see the hooks' log"))
