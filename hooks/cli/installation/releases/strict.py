"""The values of `install --strict`. They are in a file of the chart, so that Helm and GitOps tools can use them."""

import json
from collections.abc import Iterator

from hooks.cli.installation.operators import OperatorChart
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import merge_values, read_map

FILE = "values-strict.yaml"


def with_strict(chart: OperatorChart, previous: Raw) -> Raw:
    missing = {
        section: {key: value for key, value in values.items() if not _is_restricted(dig(previous, section, key))}
        for section, values in _read_strict(chart).items()
    }
    return merge_values(previous, missing)


def describe_strict_changes(chart: OperatorChart, before: Raw, after: Raw) -> Iterator[str]:
    """Yields a line for each strict value that an installation changes."""
    for section, values in _read_strict(chart).items():
        for key in values:
            if (value := dig(after, section, key)) != dig(before, section, key):
                yield f"{section}.{key}: {json.dumps(value)}"


def _read_strict(chart: OperatorChart) -> Raw:
    return read_map(FILE, (chart.folder / FILE).read_bytes()) if chart.has_team_accounts else {}


def _is_restricted(value: object) -> bool:
    """Whether an earlier value is the administrator's own ServiceAccount or list, which must not be replaced."""
    return isinstance(value, str | list) and value not in ("", ["any"])
