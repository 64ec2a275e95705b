"""Durations of the transitions: `fast`, `realistic`, or read from a file.

Aruba publishes no figures. Only some creates were measured on the live cloud (api §7.1).
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from types import MappingProxyType

from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.times import parse_duration
from hooks.fakes.aruba_cloud.transitions import AfterReads, AfterSeconds, Immediately, TransitionDuration

DurationTable = Mapping[str, Mapping[str, TransitionDuration]]

# `createBootable`: create a volume with an image. `action`: change power, elastic IPs, subnets or security groups of a
# server. `attach`: change its volumes. `warmUp`: the time in which a new DBaaS is `Active` but refuses users,
# or in which a new database gets no DBaaSBackup.
OPERATIONS = ("create", "createBootable", "update", "delete", "action", "attach", "warmUp")
_FALLBACK = {"createBootable": "create", "attach": "action", "action": "update"}


@dataclass(frozen=True)
class Timings:
    """The duration of each operation, by CR kind."""

    durations: DurationTable

    def duration(self, kind: str, operation: str) -> TransitionDuration:
        """Returns the duration of an operation; if it is not set, that of the more general operation in `_FALLBACK`."""
        of_kind = self.durations.get(kind, {})
        while operation not in of_kind and operation in _FALLBACK:
            operation = _FALLBACK[operation]
        return of_kind.get(operation, Immediately())

    def warm_up_seconds(self, kind: str) -> float:
        duration = self.duration(kind, "warmUp")
        return duration.seconds if isinstance(duration, AfterSeconds) else 0


def _build_timings(column: int) -> Timings:
    table = {kind: {op: _from_seconds(row[column]) for op, row in ops.items()} for kind, ops in _SECONDS.items()}
    return Timings(MappingProxyType({kind: MappingProxyType(durations) for kind, durations in table.items()}))


def _from_seconds(seconds: float) -> TransitionDuration:
    return AfterSeconds(seconds) if seconds > 0 else Immediately()


_SECONDS: Mapping[str, Mapping[str, tuple[float, float]]] = {
    "Project": {"create": (0, 0), "update": (0, 0), "delete": (0, 0)},
    "KeyPair": {"create": (0, 0.5), "update": (0, 0), "delete": (0, 1)},
    "VPC": {"create": (0.4, 5), "update": (0.2, 1), "delete": (0.4, 5)},
    "Subnet": {"create": (0.4, 150), "update": (0.2, 1), "delete": (0.4, 5)},
    "SecurityGroup": {"create": (0.4, 5), "update": (0.2, 1), "delete": (0.4, 5)},
    "SecurityRule": {"create": (0.2, 2), "update": (0.2, 1), "delete": (0.2, 2)},
    "VPCPeering": {"create": (0.4, 30), "update": (0.2, 1), "delete": (0.4, 30)},
    "VPCPeeringRoute": {"create": (0.2, 10), "update": (0.2, 1), "delete": (0.2, 10)},
    "VPNTunnel": {"create": (0.8, 300), "update": (0.3, 30), "delete": (0.6, 60)},
    "VPNRoute": {"create": (0.2, 10), "update": (0.2, 1), "delete": (0.2, 10)},
    "ElasticIP": {"create": (0.3, 3), "update": (0.2, 1), "delete": (0.3, 3)},
    "BlockStorage": {"create": (0.4, 5), "createBootable": (0.6, 15), "update": (0.3, 3), "delete": (0.4, 5)},
    "Snapshot": {"create": (0.4, 5), "update": (0.2, 1), "delete": (0.4, 5)},
    "Backup": {"create": (0.4, 5), "update": (0.2, 1), "delete": (0.4, 5)},
    "VolumeRestore": {"create": (0.6, 120), "update": (0.2, 1), "delete": (0.2, 2)},
    "CloudServer": {
        "create": (0.8, 67),
        "update": (0.3, 3),
        "delete": (0.6, 20),
        "action": (0.3, 3),
        "attach": (0.4, 4),
    },
    "KMS": {"create": (0.4, 60), "update": (0.2, 3), "delete": (0.4, 60)},
    "KMSKey": {"create": (0.2, 2), "delete": (0.2, 2)},
    "KMIP": {"create": (0.8, 2100), "delete": (0.4, 60)},
    "ContainerRegistry": {"create": (0.8, 1800), "update": (0.3, 60), "delete": (0.6, 300)},
    "ScheduledJob": {"create": (0.2, 2), "update": (0.2, 1), "delete": (0.2, 2)},
    "DBaaSBackup": {"create": (0.4, 60), "delete": (0.4, 5)},
    "DBaaSRestore": {"create": (0.9, 120)},
    "DBaaS": {"create": (0.8, 840), "update": (0.3, 60), "delete": (0.6, 120)},
    "KaaS": {"create": (0.8, 1200), "update": (0.3, 300), "delete": (0.6, 720)},
}
"""By kind and operation: the seconds with the timings `fast`, and with `realistic`."""
FAST, REALISTIC = _build_timings(0), _build_timings(1)
_PRESETS = MappingProxyType({"fast": FAST, "realistic": REALISTIC})
_READS = re.compile(r"(\d+) reads?")


def load_timings(source: str) -> Timings:
    """Returns the timings `fast` or `realistic`, or reads a YAML file: `{VPC: {create: 5s, delete: 5s}, …}`.

    A value is a duration (`5s`, `1m30s`, `500ms`, `0`) or a number of reads (`3 reads`). Kinds that the file does not
    contain use `fast`. Raises ValueError if the file cannot be read or contains an invalid value.
    """
    if source in _PRESETS:
        return _PRESETS[source]
    try:
        content = read_map(source, read_file(source))
    except InvalidFileError as error:
        raise ValueError(f"timings {source!r}: must be fast, realistic or a readable YAML file: {error}") from error
    return Timings({**FAST.durations, **{kind: _parse_kind(kind, entries) for kind, entries in content.items()}})


def _parse_kind(kind: object, entries: object) -> Mapping[str, TransitionDuration]:
    if not isinstance(kind, str) or kind not in FAST.durations:
        raise ValueError(f"timings: unknown kind {kind!r}; use one of {', '.join(FAST.durations)}")
    if not isinstance(entries, dict):
        raise ValueError(f"timings: {kind}: must be a mapping of operations, not {entries!r}")
    durations = {str(op): _parse_duration(f"{kind}.{op}", op, value) for op, value in entries.items()}
    inherited = {op: duration for op, duration in FAST.durations[kind].items() if _FALLBACK.get(op) not in durations}
    return {**inherited, **durations}


def _parse_duration(key: str, operation: object, value: object) -> TransitionDuration:
    if operation not in OPERATIONS:
        raise ValueError(f"timings: {key}: unknown operation (value {value!r}); use one of {', '.join(OPERATIONS)}")
    text = str(value).strip()
    if reads := _READS.fullmatch(text):
        return AfterReads(int(reads[1]))
    try:
        return _from_seconds(parse_duration(text).total_seconds())
    except ValueError as error:
        raise ValueError(f"timings: {key}: {error}") from error
