"""A small Metacontroller, for trying and testing the webhooks without a cluster (protocol §15.3).

It follows the documented contract (docs/background/metacontroller.md) and shares no code with the webhooks, so that
their mistakes become visible. Do not use it in production.
"""

from hooks.fakes.metacontroller.api import Resource
from hooks.fakes.metacontroller.errors import UnsupportedError
from hooks.fakes.metacontroller.informers import Delivery
from hooks.fakes.metacontroller.run import Metacontroller

__all__ = ["Delivery", "Metacontroller", "Resource", "UnsupportedError"]
