"""Checks that Metacontroller's rate limits and workers suffice for the number of objects."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple, TypeVar

from hooks.cli.inspection.finding import Finding, fail, ok, warn
from hooks.cli.installation.setup import OperatorSetup, Step
from hooks.cli.installation.setup.steps import as_list
from hooks.cli.installation.workloads import Workload
from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_duration

DEFAULT_QPS, DEFAULT_BURST, DEFAULT_WORKERS, DEFAULT_FLUSH_INTERVAL = 5.0, 10, 5, 1800.0
"""Metacontroller's defaults: requests per second, burst, workers for each kind, seconds between cache flushes."""
RECOMMENDED_QPS, RECOMMENDED_WORKERS = 500, 20
"""The least that is recommended."""
MIN_QPS = 20.0
"""Requests per second. Below this, even a few objects that are created together have to wait."""
PASSES_PER_RESYNC = 2
"""Reconciles of an object in each resync period: the resync, and its own requeue, which is about as frequent while
`listing-age` is as long as the period (measured).
"""
PASS_SECONDS = 1.0
"""Seconds that a reconcile with calls to the cloud often takes."""
Number = TypeVar("Number", int, float)
Shortfall = tuple[Finding, dict[str, str]]
"""A limit that is too low, and the flags that raise it."""
_FLAG = re.compile(r"--?([a-z-]+)(?:=(.*))?")


class KindLoad(NamedTuple):
    """Objects of a kind, and the seconds between their resyncs. Without a period, cache flushes resync them."""

    objects: int
    period: float | None


class MetacontrollerFlags(NamedTuple):
    """Metacontroller's flags. `invalid` are those with which it would not start."""

    qps: float = DEFAULT_QPS
    burst: int = DEFAULT_BURST
    workers: int = DEFAULT_WORKERS
    flush_interval: float = DEFAULT_FLUSH_INTERVAL
    qps_is_default: bool = True
    invalid: tuple[str, ...] = ()


def check_limits(workload: Workload, loads: Mapping[str, KindLoad], setup: OperatorSetup) -> list[Finding]:
    """Compares the flags with the requests and reconciles that the objects of each kind need."""
    flags = parse_flags(workload)
    if flags.invalid:
        message = f"Metacontroller ({workload}) has flags with invalid values: {', '.join(flags.invalid)}"
        defaults = _recommend_flags(0) | {"workers": str(RECOMMENDED_WORKERS), "cache-flush-interval": "30m"}
        names = (flag.removeprefix("--").partition("=")[0] for flag in flags.invalid)
        return [fail(message, _set_flags(workload, setup, {name: defaults[name] for name in names}))]
    shortfalls = [item for item in (_check_qps(flags, loads), _check_workers(flags, loads)) if item]
    if shortfalls:
        fix = _set_flags(workload, setup, {name: value for _, wanted in shortfalls for name, value in wanted.items()})
        return [finding._replace(steps=(fix,)) for finding, _ in shortfalls]
    count, resync_qps = sum(load.objects for load in loads.values()), _required_qps(flags, loads)
    rate = f"{flags.qps:g}" if flags.qps > 0 else "any number of"
    limits = f"{flags.workers} workers per kind and {rate} requests per second"
    total_qps = PASSES_PER_RESYNC * resync_qps
    return [ok(f"Metacontroller's limits are sufficient: {limits}, of which {count} objects need {total_qps:.1f}")]


def _set_flags(workload: Workload, setup: OperatorSetup, wanted: Mapping[str, str]) -> Step:
    """Returns the step that sets flags. The chart's value is the whole list, so it must repeat the other arguments."""
    args = [str(arg) for container in _main_containers(workload) for arg in container.get("args") or ()]
    replaced: set[int] = set()
    for index, arg in enumerate(args):
        if (match := _FLAG.fullmatch(arg)) and match[1] in wanted:
            replaced |= {index, index + (match[2] is None)}
    new = [f"--{name}={value}" for name, value in wanted.items()]
    kept = [arg for index, arg in enumerate(args) if index not in replaced]
    edit = f"give {workload} the flags {' '.join(new)}"
    return setup.change("To change its flags", {"metacontroller.args": as_list([*kept, *new])}, edit)


def parse_flags(workload: Workload) -> MetacontrollerFlags:
    """Reads the flags from command and arguments. As in client-go, the last value counts and 0 means the default."""
    values = dict(_iter_flags(workload))
    invalid: list[str] = []

    def read(name: str, default: Number, parse: Callable[[str], Number]) -> Number:
        try:
            value = parse(values[name]) if name in values else default
        except ValueError:
            invalid.append(f"--{name}={values[name]}")
            return default
        return value or default

    qps, burst = read("client-go-qps", DEFAULT_QPS, _parse_finite), read("client-go-burst", DEFAULT_BURST, int)
    workers = read("workers", DEFAULT_WORKERS, int)
    flush = read("cache-flush-interval", DEFAULT_FLUSH_INTERVAL, _parse_seconds)
    return MetacontrollerFlags(qps, burst, workers, flush, "client-go-qps" not in values, tuple(invalid))


def _main_containers(workload: Workload) -> list[Raw]:
    """Returns the containers without sidecars."""
    main = [item for item in workload.containers if "metacontroller" in f"{item.get('image')} {item.get('name')}"]
    return main or workload.containers


def _iter_flags(workload: Workload) -> Iterator[tuple[str, str]]:
    """Yields flags with their values, written as `--name=value` or `--name value`."""
    for container in _main_containers(workload):
        args = [str(arg) for part in ("command", "args") for arg in container.get(part) or ()]
        for arg, following in zip(args, [*args, ""][1:], strict=True):
            match = _FLAG.fullmatch(arg)
            if match is not None:
                yield match[1], following if match[2] is None else match[2]


def _parse_finite(text: str) -> float:
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(text)
    return number


def _parse_seconds(text: str) -> float:
    """Returns the seconds of a duration. Without cache flushes (0), only the periods of the controllers count."""
    return parse_duration(text).total_seconds() or math.inf


def _required_qps(flags: MetacontrollerFlags, loads: Mapping[str, KindLoad]) -> float:
    """Returns the requests per second of the resync: one for each object."""
    return sum(load.objects / _resync_period(flags, load) for load in loads.values())


def _resync_period(flags: MetacontrollerFlags, load: KindLoad) -> float:
    return min(load.period or math.inf, flags.flush_interval)


def _check_qps(flags: MetacontrollerFlags, loads: Mapping[str, KindLoad]) -> Shortfall | None:
    if flags.qps < 0:  # client-go: no limit
        return None
    count, resync_qps = sum(load.objects for load in loads.values()), _required_qps(flags, loads)
    wanted = _recommend_flags(resync_qps)
    limit = f"Metacontroller sends at most {flags.qps:g} requests per second to the Kubernetes API"
    limit += " (its default)" if flags.qps_is_default else ""
    resync = f"the resync of {count} objects needs {resync_qps:.1f}"
    if flags.qps < resync_qps:
        return fail(f"{limit}, but {resync}: it never catches up"), wanted
    if flags.qps < PASSES_PER_RESYNC * resync_qps:
        return warn(f"{limit}; {resync}, and requeues double that, which leaves no capacity for changes"), wanted
    if flags.qps < MIN_QPS:
        return warn(f"{limit}: everything is slower than necessary"), wanted
    if flags.burst < flags.qps:
        message = f"Metacontroller's burst of {flags.burst} requests is below its {flags.qps:g} requests per second"
        return warn(f"{message}: many changes at once are delayed"), wanted
    return None


def _recommend_flags(resync_qps: float) -> dict[str, str]:
    """Returns flags for four times the request rate of the resync, rounded up to a multiple of 50."""
    qps = max(RECOMMENDED_QPS, 50 * math.ceil(2 * PASSES_PER_RESYNC * resync_qps / 50))
    return {"client-go-qps": str(qps), "client-go-burst": str(2 * qps)}


def _check_workers(flags: MetacontrollerFlags, loads: Mapping[str, KindLoad]) -> Shortfall | None:
    """Checks the kind with the most reconciles per second."""
    passes = {kind: PASSES_PER_RESYNC * load.objects / _resync_period(flags, load) for kind, load in loads.items()}
    kind = max(passes, key=passes.__getitem__, default="")
    if not kind or passes[kind] * PASS_SECONDS <= flags.workers:
        return None
    workers = max(RECOMMENDED_WORKERS, 10 * math.ceil(passes[kind] * PASS_SECONDS / 10))
    message = f"Metacontroller's {flags.workers} workers have {flags.workers / passes[kind]:.2f} s for each reconcile"
    message += f" of the {loads[kind].objects} {kind} objects, but a reconcile that calls other systems can take longer"
    return warn(message), {"workers": str(workers)}
