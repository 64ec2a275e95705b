"""Turns the response of the webhooks' `/readyz` into findings."""

from types import MappingProxyType
from typing import Any

from hooks.cli.inspection.finding import Finding, fail, not_checked, ok, skip, warn
from hooks.cli.installation.setup import OperatorSetup, Step
from hooks.cli.installation.setup.steps import read_log
from hooks.common.http import AsyncClient, HTTPError, InvalidURL, Response
from hooks.common.http.errors import describe_connection_error
from hooks.common.kube_types.results import KubeFailure
from hooks.kube.responses import json_body, to_failure


async def fetch_url(http: AsyncClient, url: str) -> Response | KubeFailure:
    """Requests a URL outside the Kubernetes API."""
    try:
        return await http.get(url)
    except (HTTPError, InvalidURL, OSError, ValueError) as error:
        return KubeFailure(f"no response from {url} ({describe_connection_error(error)})")


def check_readyz(
    address: str, response: Response | KubeFailure, fix: Step, setup: OperatorSetup
) -> tuple[list[Finding], dict[str, str]]:
    """Returns the findings and the state of each connection of the webhooks."""
    if isinstance(response, KubeFailure):
        return [fail(f"webhooks at {address} do not respond: {response.text}", fix)], {}
    report = json_body(response)
    if "ready" not in report:
        return [_report_unexpected_response(address, response, fix)], {}
    peers = {name: peer for name, peer in (report.get("peers") or {}).items() if isinstance(peer, dict)}
    reasons = ", ".join(map(str, report.get("reasons") or ()))
    not_ready = fail(f"webhooks at {address} are not ready: {reasons}", fix)
    ready = ok(f"webhooks at {address} are ready") if report["ready"] else not_ready
    notes = [
        warn(f"webhooks at {address}: {note}", f"correct it in {setup.settings_place}")
        for note in report.get("notes") or ()
    ]
    connections = [_check_peer(name, peer, setup) for name, peer in peers.items()]
    return [ready, *notes, *connections], {name: str(peer.get("state")) for name, peer in peers.items()}


def _report_unexpected_response(address: str, response: Response, fix: Step) -> Finding:
    """Reports a response that is not from the webhooks but from the API server's proxy or another program."""
    if response.status_code in (401, 403):
        return not_checked(f"webhooks at {address}", to_failure(response))
    reason = to_failure(response).text if json_body(response) else f"another program returned {response.status_code}"
    return fail(f"webhooks at {address} do not respond: {reason}", fix)


_FIXES = MappingProxyType(
    {
        "kubernetes": "check that the pods can reach it (NetworkPolicies), and their permissions",
        "cloud": "check api-gateway, and that the pods can reach it (egress, proxy, DNS)",
        "vault": "check vault-address, the role and its secret, and that the pods can reach it (docs/operate/vault.md)",
        "token endpoint": "check keycloak-url, realm-api, client-id and client-secret, and that the pods can reach it",
    }
)


def _check_peer(name: str, peer: dict[str, Any], setup: OperatorSetup) -> Finding:
    state, detail = str(peer.get("state")), str(peer.get("detail") or "")
    if state == "ok":
        summary = "works" if peer.get("age") is None else f"last response {peer['age']} s ago"
        return ok(f"connection from the operator to {name}: {summary}")
    if state == "unknown":
        return skip(f"connection from the operator to {name}: not used yet")
    failing = "failing" if peer.get("for") is None else f"failing for {peer['for']} s"
    message = f"connection from the operator to {name}: {detail}{detail and ', '}{failing}"
    log = read_log(setup.workload) if setup.workload else "check the operator's log"
    return fail(message, *((_FIXES[name], log) if name in _FIXES else (log,)))
