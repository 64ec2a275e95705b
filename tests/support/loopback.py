"""The network of the simulated world. Local mode uses it too."""

from hooks.fakes.loopback import App, Loopback

__all__ = ["App", "Loopback"]
