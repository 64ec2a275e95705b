"""The HTTP server of the webhooks: routes, authentication, limits, health and shutdown (mc §2)."""

from hooks.edge.app import build_metrics_app, build_not_ready_app, build_webhook_app
from hooks.edge.callers import OPEN_ACCESS, AccessPolicy, TokenAuthenticator
from hooks.edge.gate import InFlightLimiter, ServerLimits
from hooks.edge.health import HealthChecks, PeerHealth
from hooks.edge.server import CannotListen, Server, run_servers, stop_signal
from hooks.edge.tls import CertificateReloader

__all__ = [
    "OPEN_ACCESS",
    "AccessPolicy",
    "CannotListen",
    "CertificateReloader",
    "HealthChecks",
    "InFlightLimiter",
    "PeerHealth",
    "Server",
    "ServerLimits",
    "TokenAuthenticator",
    "build_metrics_app",
    "build_not_ready_app",
    "build_webhook_app",
    "run_servers",
    "stop_signal",
]
