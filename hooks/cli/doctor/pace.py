"""Checks that Metacontroller's rate limits and workers suffice for the number of objects (mc §6)."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple, TypeVar

from hooks.cli.doctor.finding import Finding, fail, ok, warn
from hooks.cli.shared.workloads import Workload
from hooks.meta.times import parse_duration

QPS, BURST, WORKERS, FLUSH = 5.0, 10, 5, 1800.0
"""Metacontroller's defaults: requests per second, burst, workers for each kind, seconds between cache flushes."""
AMPLE_QPS, AMPLE_WORKERS = 500, 20
"""The least that is recommended."""
BRISK = 20.0
"""Requests per second. Below this, even a few objects that are created together have to wait."""
HEADROOM = 2
"""Reconciles of an object in each resync period: the resync, and its own requeue, which is about as frequent while
`listing-age` is as long as the period (measured).
"""
PASS = 1.0
"""Seconds that a reconcile with calls to the cloud often takes."""
Number = TypeVar("Number", int, float)
_FLAG = re.compile(r"--?([a-z-]+)(?:=(.*))?")


class Load(NamedTuple):
    """Objects of a kind, and the seconds between their resyncs. Without a period, cache flushes resync them."""

    objects: int
    period: float | None


class Flags(NamedTuple):
    """Metacontroller's flags. `invalid` are those with which it would not start."""

    qps: float = QPS
    burst: int = BURST
    workers: int = WORKERS
    flush: float = FLUSH
    default_qps: bool = True
    invalid: tuple[str, ...] = ()


def pace(workload: Workload, loads: Mapping[str, Load]) -> list[Finding]:
    """Compares the flags with the requests and reconciles that the objects of each kind need."""
    flags = flags_of(workload)
    if flags.invalid:
        return [fail(f"Metacontroller ({workload}) has flags with invalid values: {', '.join(flags.invalid)}", _FIX)]
    checked = [_requests(flags, loads), _workers(flags, loads)]
    faults = [finding for finding in checked if finding is not None]
    if faults:
        return faults
    count, need = sum(load.objects for load in loads.values()), _need(flags, loads)
    rate = f"{flags.qps:g}" if flags.qps > 0 else "any number of"
    limits = f"{flags.workers} workers per kind and {rate} requests per second"
    return [ok(f"Metacontroller's limits suffice: {limits}, of which {count} objects need {HEADROOM * need:.1f}")]


_FIX = "set valid numbers, such as --client-go-qps=500 --client-go-burst=1000 --workers=20"


def flags_of(workload: Workload) -> Flags:
    """Reads the flags from command and arguments. As in client-go, the last value counts and 0 means the default."""
    given = dict(_given(workload))
    invalid: list[str] = []

    def read(name: str, default: Number, parse: Callable[[str], Number]) -> Number:
        try:
            value = parse(given[name]) if name in given else default
        except ValueError:
            invalid.append(f"--{name}={given[name]}")
            return default
        return value or default

    qps, burst = read("client-go-qps", QPS, _finite), read("client-go-burst", BURST, int)
    workers, flush = read("workers", WORKERS, int), read("cache-flush-interval", FLUSH, _seconds)
    return Flags(qps, burst, workers, flush, "client-go-qps" not in given, tuple(invalid))


def _given(workload: Workload) -> Iterator[tuple[str, str]]:
    """Yields flags with their values, written as `--name=value` or `--name value`. Ignores sidecar containers."""
    own = [item for item in workload.containers if "metacontroller" in f"{item.get('image')} {item.get('name')}"]
    for container in own or workload.containers:
        words = [str(word) for part in ("command", "args") for word in container.get(part) or ()]
        for word, following in zip(words, [*words, ""][1:], strict=True):
            found = _FLAG.fullmatch(word)
            if found is not None:
                yield found[1], following if found[2] is None else found[2]


def _finite(text: str) -> float:
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(text)
    return number


def _seconds(text: str) -> float:
    """Returns the seconds of a duration. Without cache flushes (0), only the periods of the controllers count."""
    return parse_duration(text).total_seconds() or math.inf


def _need(flags: Flags, loads: Mapping[str, Load]) -> float:
    """Returns the requests per second of the resync: one for each object."""
    return sum(load.objects / _period(flags, load) for load in loads.values())


def _period(flags: Flags, load: Load) -> float:
    return min(load.period or math.inf, flags.flush)


def _requests(flags: Flags, loads: Mapping[str, Load]) -> Finding | None:
    if flags.qps < 0:  # client-go: no limit
        return None
    count, need = sum(load.objects for load in loads.values()), _need(flags, loads)
    fix = f"set {_recommended(need)}"
    limit = f"Metacontroller sends at most {flags.qps:g} requests per second to the Kubernetes API"
    limit += " (its default)" if flags.default_qps else ""
    resync = f"the resync of {count} objects needs {need:.1f}"
    if flags.qps < need:
        return fail(f"{limit}, but {resync}: it never catches up", fix)
    if flags.qps < HEADROOM * need:
        return warn(f"{limit}; {resync} and their requeues as many again, which leaves none for changes", fix)
    if flags.qps < BRISK:
        return warn(f"{limit}: everything is slower than necessary", fix)
    if flags.burst < flags.qps:
        what = f"Metacontroller's burst of {flags.burst} requests is below its {flags.qps:g} requests per second"
        return warn(f"{what}: many changes at once are delayed", fix)
    return None


def _recommended(need: float) -> str:
    """Returns flags for four times the need, rounded up to fifty."""
    qps = max(AMPLE_QPS, 50 * math.ceil(2 * HEADROOM * need / 50))
    return f"--client-go-qps={qps} --client-go-burst={2 * qps}"


def _workers(flags: Flags, loads: Mapping[str, Load]) -> Finding | None:
    """Checks the kind with the most reconciles per second."""
    passes = {kind: HEADROOM * load.objects / _period(flags, load) for kind, load in loads.items()}
    kind = max(passes, key=passes.__getitem__, default="")
    if not kind or passes[kind] * PASS <= flags.workers:
        return None
    workers = max(AMPLE_WORKERS, 10 * math.ceil(passes[kind] * PASS / 10))
    what = f"Metacontroller's {flags.workers} workers have {flags.workers / passes[kind]:.2f} s for each reconcile"
    what += f" of the {loads[kind].objects} {kind} objects, and those that wait for other systems may take longer"
    return warn(what, f"set --workers={workers}")
