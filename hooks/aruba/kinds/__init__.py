"""The declarations of all kinds, one file each. The operator and the commands load them with `discover`.

Start with `vpc`, the simplest kind. To add a kind, add a file here and run `make generate`.
"""

import importlib
import pkgutil
from collections.abc import Collection
from functools import cache

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.kind import Kind


def discover(groups: Collection[str] = GROUPS) -> Catalog:
    """Returns the kinds that the modules of this package declare, sorted by plural: of these groups, and of none."""
    return _load_kinds(tuple(__path__), frozenset(groups))


@cache
def _load_kinds(folders: tuple[str, ...], groups: frozenset[str]) -> Catalog:
    """Reads the folders only once, because the commands look up the kind of each object."""
    found: dict[str, Kind] = {}
    for module in pkgutil.iter_modules(folders, f"{__name__}."):
        for value in vars(importlib.import_module(module.name)).values():
            if isinstance(value, Kind):
                found[value.names.kind] = value
    return Catalog(sorted(found.values(), key=lambda kind: kind.names.plural)).only(groups)
