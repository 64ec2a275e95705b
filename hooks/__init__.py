"""The Aruba Cloud operator (`aruba`) and the Component operator (`component`), as stateless Metacontroller webhooks.

`server` serves either of them, `cli` has the commands, and `__main__` chooses one. CONTRIBUTING.md maps all packages.
"""

__version__ = "0.1.0"
"""As in pyproject.toml. A checkout has no package metadata to read it from."""
