"""The HTTP server of the webhooks: routes, authentication, limits, health and shutdown (mc §2)."""

from hooks.server.app import build_metrics_app, build_not_ready_app, build_webhook_app
from hooks.server.authentication import OPEN_ACCESS, AccessPolicy, TokenAuthenticator
from hooks.server.health import HealthChecks, PeerHealth
from hooks.server.in_flight import InFlightLimiter, ServerLimits
from hooks.server.lifecycle import CannotListen, Server, run_servers, stop_signal
from hooks.server.tls import CertificateReloader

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
