"""Compares the values of a run with those of the last run, and reuses those on request. No I/O."""

from argparse import Namespace
from collections.abc import Iterator

from hooks.cli.bundles.bundle import Bundle
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.parsing.assignments import KeyPath, parse_paths
from hooks.component.model.names import INTEGER_VALUES


def reuses_values(args: Namespace) -> bool:
    return bool(args.reuse_values and not args.reset_values)


def with_earlier_values(bundle: Bundle, live: Raw | None) -> Bundle:
    spec = {name: value for name, value in bundle.component.items() if name != "values"}
    values = _coalesce(dict_at(live, "spec", "values"), bundle.component.get("values", {}))
    integer_keys = (*_find_reused_integers(bundle, live), *bundle.integer_keys)
    return bundle._replace(component=spec | {"values": values} if values else spec, integer_keys=integer_keys)


def _find_reused_integers(bundle: Bundle, live: Raw | None) -> list[KeyPath]:
    try:
        earlier = parse_paths(dict_at(live, "metadata", "annotations").get(INTEGER_VALUES, ""))
    except ValueError:  # this run replaces an annotation that was damaged by hand
        return []
    return [steps for steps in earlier if dig(bundle.component, "values", *steps) is None]


def find_dropped(bundle: Bundle, live: Raw | None) -> list[str]:
    """Returns the keys that the last run has set and this run does not. A list counts as one value."""
    return sorted(_missing_keys(dict_at(live, "spec", "values"), bundle.component.get("values", {})))


def _coalesce(earlier: Raw, given: Raw) -> Raw:
    """Merges as Helm does: null removes an earlier value, so that the chart's default applies again."""
    merged = earlier | given
    for key in earlier.keys() & given.keys():
        if given[key] is None and earlier[key] is not None:
            del merged[key]
        elif isinstance(earlier[key], dict) and isinstance(given[key], dict):
            merged[key] = _coalesce(earlier[key], given[key])
    return merged


def _missing_keys(earlier: Raw, given: Raw) -> Iterator[str]:
    for key, value in earlier.items():
        if key not in given:
            yield key
        elif isinstance(value, dict) and isinstance(given[key], dict):
            yield from (f"{key}.{inner}" for inner in _missing_keys(value, given[key]))
