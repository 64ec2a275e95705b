"""The chart values that the access policies have replaced. Only an upgrade still meets them.

The charts accept the values that restrict nothing, and refuse the others, by the table `removed` in their _helpers.tpl.
"""

from collections.abc import Iterator
from copy import deepcopy
from types import MappingProxyType

from hooks.common.kube_types.objects import Raw, dig

_UNRESTRICTED = MappingProxyType(
    {
        "settings.tenant-policy": ("any",),
        "settings.reference-policy": ("any",),
        "settings.adoption-scope": ("any",),
        "settings.database-consent": ("false",),
        "config.separateTenants": ("false",),
        "admission.tenants.enabled": ("false",),
        "rbac.aggregateToEdit": ("true", "false"),
        "options.crossNamespaceSources": ("true",),
        "options.sharedSources": ("true", "false"),
    }
)
"""For each value, what the charts still accept."""


def find_removed(values: Raw) -> Iterator[tuple[str, str]]:
    """Yields the path of each removed value that is set, and the value as text."""
    for path in _UNRESTRICTED:
        if (value := dig(values, *path.split("."))) is not None:
            yield path, str(value).lower()


def find_removed_restrictions(values: Raw) -> list[str]:
    return [f"{path}={text}" for path, text in find_removed(values) if text not in _UNRESTRICTED[path]]


def without_removed(values: Raw) -> Raw:
    remaining = deepcopy(values)
    for path, _ in find_removed(values):
        _remove(remaining, *path.split("."))
    return remaining


def _remove(values: Raw, name: str, *below: str) -> None:
    """Removes a value, and the sections that are empty without it."""
    if below:
        _remove(values[name], *below)
    if not (below and values[name]):
        del values[name]
