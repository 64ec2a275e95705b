"""The HTTP server of the webhooks, for either operator: routes, authentication, limits, health and shutdown (mc §2).

The command `serve` calls `startup.serve`, and each operator's `operator.py` calls `assembly.assemble`. To follow one
webhook call, start with `handler`.
"""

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
