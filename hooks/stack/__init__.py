"""Runs the webhooks of any operator: `serve` in a cluster, `local` on one machine.

Only the command `local` may import `hooks.stack.local`: a production image lacks its dependencies.
"""

from hooks.stack.operator import OperatorApp, assemble_app, outbound_client, settings_reader, start_telemetry
from hooks.stack.serving import serve

__all__ = ["OperatorApp", "assemble_app", "outbound_client", "serve", "settings_reader", "start_telemetry"]
