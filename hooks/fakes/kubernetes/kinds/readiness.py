"""When a simulated workload becomes ready, as its annotation `simulated/ready-after` says.

The value is a duration such as `2s` or `1m30s`, `never`, or `failed`. Without it, the workload is ready at once.
"""

import re
from collections.abc import Iterable
from math import inf

from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.schema.field_errors import FieldError, invalid_value

READY_AFTER = "simulated/ready-after"
FAILED = "failed"
_SECONDS = {"ms": 0.001, "s": 1.0, "m": 60.0, "h": 3600.0}
_PART = r"(\d+(?:\.\d+)?)(ms|s|m|h)"


def ready_after_of(workload: Object) -> str:
    found: str = (metadata(workload).get("annotations") or {}).get(READY_AFTER, "0s")
    return found


def parse_delay(setting: str) -> float:
    """Returns the seconds until the workload is ready; infinity if it never is. Raises ValueError for other values."""
    if setting in ("never", FAILED):
        return inf
    if not re.fullmatch(f"({_PART})+", setting):
        raise ValueError(setting)
    return sum(float(number) * _SECONDS[unit] for number, unit in re.findall(_PART, setting))


def validate_ready_after(workload: Object) -> Iterable[FieldError]:
    setting = ready_after_of(workload)
    try:
        parse_delay(setting)
    except ValueError:
        detail = "use a duration such as 2s, never or failed"
        yield invalid_value(f"metadata.annotations[{READY_AFTER}]", setting, detail)
