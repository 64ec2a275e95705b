"""Compares what the release and the checkout offer. Each function yields one line for each break."""

from __future__ import annotations

from collections.abc import Iterator
from math import inf
from typing import Any

from tests.support.types import Object

VALUE_COUNTS = {None: (1, 1), "?": (0, 1), "*": (0, inf), "+": (1, inf), "...": (0, inf)}
"""The least and the most values of an argument, by argparse's `nargs`."""


def find_losses(where: str, old: Any, new: Any) -> Iterator[str]:
    """Finds what `new` has lost or changed. Mappings and lists may gain entries, and their order does not count."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            if key in new:
                yield from find_losses(f"{where} > {key}", value, new[key])
            else:
                yield f"{where} > {key}: removed"
    elif isinstance(old, list) and isinstance(new, list):
        for entry in old:
            if not any(_is_kept(entry, candidate) for candidate in new):
                yield f"{where}: lost {entry!r}"
    else:
        yield from find_change(where, old, new)


def _is_kept(old: Any, new: Any) -> bool:
    return not any(find_losses("", old, new))


def find_change(where: str, old: Any, new: Any) -> Iterator[str]:
    """Compares values to which nothing may be added either."""
    if old != new:
        yield f"{where}: was {old!r}, is {new!r}"


def find_lost_choices(where: str, old: list | None, new: list | None) -> Iterator[str]:
    """Compares the values that are allowed. None allows any value."""
    if new is None:
        return
    if old is None:
        yield f"{where}: now accepts only {new}"
    else:
        yield from find_losses(where, old, new)


def find_command_breaks(old: Object, new: Object) -> Iterator[str]:
    """Compares all commands, each as `describe_parser` returns it."""
    yield from find_losses("commands", list(old), list(new))
    for command in sorted(old.keys() & new.keys()):
        released = old[command]
        yield from find_losses(f"commands > {command}", list(released), list(new[command]))
        for name, argument in new[command].items():
            where = f"commands > {command} > {name}"
            if argument["required"] and not released.get(name, {}).get("required"):
                yield f"{where}: now required"
            if name in released:
                yield from _find_argument_breaks(where, released[name], argument)
                for other in argument["excludes"]:
                    if other in released and other not in released[name]["excludes"]:
                        yield f"{where}: now excludes {other}"


def _find_argument_breaks(where: str, old: Object, new: Object) -> Iterator[str]:
    old_least, old_most = _value_count(old["nargs"])
    new_least, new_most = _value_count(new["nargs"])
    if new_least > old_least or new_most < old_most:
        yield f"{where}: takes another number of values"
    yield from find_lost_choices(where, old["choices"], new["choices"])
    if None not in (old["default"], new["default"]):  # without a default in the parser, the command chooses it
        yield from find_change(f"{where} > default", old["default"], new["default"])


def _value_count(nargs: int | str | None) -> tuple[float, float]:
    return (nargs, nargs) if isinstance(nargs, int) else VALUE_COUNTS[nargs]


def find_metric_breaks(old: Object, new: Object) -> Iterator[str]:
    """Compares metrics by name. A metric shows its labels only when it has a sample, and has None before."""
    yield from find_losses("metrics", list(old), list(new))
    for name in sorted(old.keys() & new.keys()):
        yield from find_change(f"metrics > {name} > type", old[name]["type"], new[name]["type"])
        if old[name]["labels"] is not None and new[name]["labels"] is not None:
            yield from find_losses(f"metrics > {name} > labels", old[name]["labels"], new[name]["labels"])


def find_rendering_breaks(where: str, old: dict[str, Object], new: dict[str, Object]) -> Iterator[str]:
    """Compares the objects of a chart, by `Kind/name`, in the parts on which an upgrade and other programs rely."""
    yield from find_losses(where, list(old), list(new))
    for key in sorted(old.keys() & new.keys()):
        old_spec = old[key].get("spec")
        new_spec = new[key].get("spec")
        match old[key]["kind"]:
            case "Deployment" | "StatefulSet":  # Kubernetes refuses any change of their selector
                yield from find_change(f"{where} > {key} > selector", old_spec["selector"], new_spec["selector"])
            case "Service":
                yield from find_losses(f"{where} > {key} > ports", old_spec["ports"], new_spec["ports"])
            case "NetworkPolicy" if old_spec.get("ingress"):
                yield from find_losses(f"{where} > {key} > ingress", old_spec["ingress"], new_spec.get("ingress"))
