"""The label selectors that the operators send: `key=value` and `key in (a,b)`."""

from hooks.common.kube_types.objects import Raw


def selector_matches(selector: str, item: Raw) -> bool:
    """Whether the selector matches the object. An empty selector matches all."""
    labels = item["metadata"].get("labels") or {}
    key, is_set, values = selector.partition(" in (")
    if is_set:
        return labels.get(key) in values.removesuffix(")").split(",")
    key, _, value = selector.partition("=")
    return not selector or labels.get(key) == value
