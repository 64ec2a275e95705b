"""The merge with which `kubectl apply` changes an object."""

from typing import Any


def merge_applied(live: Any, wanted: Any, previous: Any = None, *, merges_lists: bool = False) -> Any:
    """Returns the live value with the wanted fields, and without those that only the previous manifest had.

    Null removes a field, and a list is replaced. Without `previous`, this is a JSON merge patch (RFC 7386).

    `merges_lists` is for built-in kinds, whose lists kubectl merges item by item. Their merge keys are not known here,
    so items are paired by position if their number is unchanged.
    """
    if merges_lists and isinstance(live, list) and isinstance(wanted, list) and len(live) == len(wanted):
        earlier = previous if isinstance(previous, list) and len(previous) == len(live) else [None] * len(live)
        return [merge_applied(*items, merges_lists=True) for items in zip(live, wanted, earlier, strict=True)]
    if not isinstance(wanted, dict):
        return wanted
    live = live if isinstance(live, dict) else {}
    previous = previous if isinstance(previous, dict) else {}
    merged = {name: value for name, value in live.items() if name in wanted or name not in previous}
    for name, value in wanted.items():
        if value is None:
            merged.pop(name, None)
        else:
            merged[name] = merge_applied(live.get(name), value, previous.get(name), merges_lists=merges_lists)
    return merged
