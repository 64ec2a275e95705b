"""What the API server fills in and refuses for PVCs, and for the StatefulSets that create them."""

import re
from collections.abc import Iterable
from copy import deepcopy
from fractions import Fraction
from typing import Any

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.field_errors import FieldError, field_error

_BINARY = {f"{letter}i": 1024**power for power, letter in enumerate("KMGTPE", 1)}
_DECIMAL = {"": 1} | {letter: 1000**power for power, letter in enumerate("kMGTPE", 1)}
_SIZE = re.compile(r"([0-9]+(?:\.[0-9]+)?)([KMGTPE]i|[kMGTPE]?)")


def normalize_claim(claim: Object) -> Object:
    """Writes the size with the largest unit that needs no fraction, so that 1024Mi becomes 1Gi."""
    claim = deepcopy(claim)
    requests = _requests(claim)
    if (found := _SIZE.fullmatch(str(requests.get("storage")))) and (size := _bytes(found[0])):
        units = _BINARY if found[2] in _BINARY else _DECIMAL
        fitting = (f"{size // factor}{unit}" for unit, factor in reversed(units.items()) if size % factor == 0)
        requests["storage"] = next(fitting, found[0])
    return claim


def normalize_stateful_set(workload: Object) -> Object:
    spec = workload.get("spec")
    if not isinstance(spec, dict) or not isinstance(spec.get("volumeClaimTemplates"), list):
        return workload
    templates = [normalize_claim(claim) if isinstance(claim, dict) else claim for claim in spec["volumeClaimTemplates"]]
    return workload | {"spec": spec | {"volumeClaimTemplates": templates}}


def check_claim_size(new: Object, old: Object | None) -> Iterable[FieldError]:
    if old and _bytes(_requests(new).get("storage")) < _bytes(_requests(old).get("storage")):
        text = "field can not be less than status.capacity"
        yield field_error("spec.resources.requests.storage", "FieldValueForbidden", text)


def _requests(claim: Object) -> Object:
    found: Any = claim
    for name in ("spec", "resources", "requests"):
        found = found.get(name) if isinstance(found, dict) else None
    return found if isinstance(found, dict) else {}


def _bytes(size: object) -> Fraction:
    found = _SIZE.fullmatch(str(size))
    return Fraction(found[1]) * (_BINARY | _DECIMAL)[found[2]] if found else Fraction(0)
