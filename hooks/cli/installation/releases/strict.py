"""The values of `install --strict`. They are in a file of each chart, so that Helm and GitOps tools can use them."""

import json
from collections.abc import Iterator

from hooks.cli.inspection.key_users import CLOUD_ROLE
from hooks.cli.installation.operators import OperatorChart
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import merge_values, read_map

FILE = "values-strict.yaml"
_FOR_VAULT: Raw = {"settings": {"tenant-policy": "namespace"}}
"""With one API key, a tenant is only a label, and most objects have none."""


def with_strict(chart: OperatorChart, previous: Raw, chosen: Raw) -> Raw:
    """Returns the `previous` values with the strict ones. `chosen` are those of this run, which the caller adds."""
    strict = _read_strict(chart)
    if dig(merge_values(previous, chosen), "config", "auth", "mode") == "multi":
        strict = merge_values(strict, _FOR_VAULT)
    missing = {
        section: {key: value for key, value in values.items() if not _is_restricted(key, dig(previous, section, key))}
        for section, values in strict.items()
    }
    return merge_values(previous, missing)


def describe_strict_changes(chart: OperatorChart, before: Raw, after: Raw) -> Iterator[str]:
    """Yields a line for each strict value that an installation changes, and what that means for people and tools."""
    for section, values in merge_values(_read_strict(chart), _FOR_VAULT).items():
        for key in values:
            if (value := dig(after, section, key)) != dig(before, section, key):
                yield f"{section}.{key}: {json.dumps(value)}"
    if cloud_needs_binding(after) and not cloud_needs_binding(before):
        yield f"Whoever writes cloud objects with the role edit or admin then needs a binding to {CLOUD_ROLE}"


def _read_strict(chart: OperatorChart) -> Raw:
    return read_map(FILE, (chart.folder / FILE).read_bytes())


def _is_restricted(key: str, value: object) -> bool:
    """Whether an earlier value is a restriction of the administrator's own, which the strict value must not replace."""
    if isinstance(value, list):
        return value != ["any"]
    return value == "none" or (key == "defaultServiceAccount" and bool(value))


def cloud_needs_binding(values: Raw) -> bool:
    """Whether the Aruba chart creates the role for cloud objects, but does not add it to edit and admin."""
    return dig(values, "rbac", "aggregate") is not False and dig(values, "rbac", "aggregateToEdit") is False
