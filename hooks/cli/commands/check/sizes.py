"""Finds the objects that are too large for the API server or for the Component operator."""

from math import ceil

from hooks.cli.checkout.discovery import is_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, error
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.model.sizes import ETCD_MAX_BYTES, MAX_COMPONENT_BYTES, json_size

MAX_DATA_BYTES = 2**20
"""The API server's limit for the values of one ConfigMap or Secret."""


def check_size(obj: CheckedObject) -> CheckFinding | None:
    """Returns an error if the object exceeds the limit of its kind."""
    if is_component(obj.raw):
        advice = "move large values to files of the source, and list them in spec.valuesFiles"
        return _compare(obj, json_size(obj.raw), MAX_COMPONENT_BYTES, "a Component may have at most", advice)
    if obj.key[:2] == ("", "ConfigMap"):
        size = _data_size(obj.raw, plain="data", encoded="binaryData")
    elif obj.key[:2] == ("", "Secret"):
        size = _data_size(obj.raw, plain="stringData", encoded="data")
    else:
        return _compare(obj, json_size(obj.raw), ETCD_MAX_BYTES, "by default etcd stores at most", "make it smaller")
    return _compare(obj, size, MAX_DATA_BYTES, f"the data of a {obj.key.kind} may have at most", "split it")


def _compare(obj: CheckedObject, size: int, limit: int, rule: str, advice: str) -> CheckFinding | None:
    if size <= limit:
        return None
    return error(f"it has {ceil(size / 1024):,} KiB, but {rule} {limit // 1024:,} KiB: {advice}", obj)


def _data_size(raw: Raw, plain: str, encoded: str) -> int:
    """Returns the bytes of all values. `plain` is the field with texts, and `encoded` the field with Base64."""
    sizes = {key: _decoded_size(str(value)) for key, value in dict_at(raw, encoded).items()}
    sizes |= {key: len(str(value).encode(errors="replace")) for key, value in dict_at(raw, plain).items()}
    return sum(sizes.values())


def _decoded_size(text: str) -> int:
    digits = "".join(text.split()).rstrip("=")
    return len(digits) * 3 // 4
