"""A fake Aruba Cloud as an ASGI app, written from the published API, for local mode and tests. Start with `app`.

The package shares no code with the operator, so that a mistake in one cannot hide the same mistake in the other.
"""

from hooks.fakes.aruba_cloud.app import Simulator, token_path
from hooks.fakes.aruba_cloud.middleware import ADMIN_PATH
from hooks.fakes.aruba_cloud.timings import FAST, REALISTIC, Timings, load_timings

__all__ = ["ADMIN_PATH", "FAST", "REALISTIC", "Simulator", "Timings", "load_timings", "token_path"]
