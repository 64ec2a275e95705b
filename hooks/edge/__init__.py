"""The HTTP server of the webhooks: routes, authentication, limits, health and shutdown (mc §2)."""

from hooks.edge.app import build, waiting_app, watch_app
from hooks.edge.callers import OPEN, Callers, Front
from hooks.edge.gate import Gate, Limits
from hooks.edge.health import Health, Peer
from hooks.edge.server import CannotListen, Server, serve, stop_signal
from hooks.edge.tls import Certificates

__all__ = [
    "OPEN",
    "Callers",
    "CannotListen",
    "Certificates",
    "Front",
    "Gate",
    "Health",
    "Limits",
    "Peer",
    "Server",
    "build",
    "serve",
    "stop_signal",
    "waiting_app",
    "watch_app",
]
