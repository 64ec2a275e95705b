"""Runs the webhooks of any operator: `serve` in a cluster, `hooks.cli.local.stack` on one machine.

Only the command `hooks.cli.local.stack` may import `hooks.cli.local.stack`: a production image lacks its dependencies.
"""

from hooks.server.assembly import OperatorApp, assemble_app, outbound_client, settings_reader, start_telemetry
from hooks.server.startup import serve

__all__ = ["OperatorApp", "assemble_app", "outbound_client", "serve", "settings_reader", "start_telemetry"]
