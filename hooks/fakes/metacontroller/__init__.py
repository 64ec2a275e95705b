"""A small Metacontroller, for local mode and tests. Start with `run`. Do not use it in production.

It follows the documented contract (docs/background/metacontroller.md, cited as "mc") and shares no code with the
webhooks, so that their mistakes become visible.
"""

from hooks.fakes.metacontroller.errors import UnsupportedError
from hooks.fakes.metacontroller.informers import Delivery
from hooks.fakes.metacontroller.run import Metacontroller

__all__ = ["Delivery", "Metacontroller", "UnsupportedError"]
