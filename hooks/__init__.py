"""The Aruba Cloud operator (`aruba`) and the Component operator (`component`), as stateless Metacontroller webhooks.

`server` serves either of them, `cli` has the commands, and `__main__` chooses one.
docs/architecture.md maps all packages.

The operators have separate engines, because their tasks differ. The Aruba engine reconciles one cloud resource with one
object, and the Component engine reconciles a set of objects with manifests. The shared packages take all names as
arguments, so a further operator needs no base class.
"""

__version__ = "0.1.0"
"""As in pyproject.toml. A checkout has no package metadata to read it from."""
