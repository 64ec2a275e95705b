"""Estimates the memory that Metacontroller needs, and compares it with its limit.

Metacontroller caches every object of each kind that a controller names, whatever its labels. It also caches every
Secret of the cluster as soon as one webhook has a token or a client certificate.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from math import ceil
from typing import NamedTuple

from hooks.cli.connection.cluster import METACONTROLLER_API, CommandClient, meta
from hooks.cli.inspection.finding import Finding, ok, read_for_check, warn
from hooks.cli.installation.setup import OperatorSetup
from hooks.cli.installation.workloads import Workload
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.quantities import parse_quantity
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.names import OBJECT_NAME
from hooks.kube.client import METADATA_LIST
from hooks.kube.transport import api_root, path_of

MIB, GIB = 2**20, 2**30
BASE = 64 * MIB
"""The memory of Metacontroller with empty caches."""
SECRET_FACTOR, OBJECT_FACTOR = 3.5, 16
"""Bytes of memory during a start for each byte of JSON (measured). Only Secrets are cached in a compact form."""
HEADROOM = 2
"""The recommended limit, as a multiple of the estimate."""
WARN_SHARE = 0.6
"""The part of the limit from which `doctor` warns."""
SAMPLE_SIZE = 200
"""The number of objects of one kind whose size is read. The others are only counted."""


class CachedKind(NamedTuple):
    """A kind of which Metacontroller caches all objects."""

    api_version: str
    plural: str

    def path(self, namespace: str = "", name: str | None = None) -> str:
        return path_of(api_root(self.api_version), self.plural, namespace, name)


SECRETS = CachedKind("v1", "secrets")


class KindSize(NamedTuple):
    objects: int
    json_bytes: float


class MemoryEstimate(NamedTuple):
    """The memory that Metacontroller needs for caches of these sizes."""

    sizes: Mapping[CachedKind, KindSize]

    @property
    def peak(self) -> float:
        """The bytes that a start needs. That is more than afterwards, so a limit that is too low shows only then."""
        return BASE + sum(map(self._memory_of, self.sizes))

    @property
    def limit(self) -> str:
        return f"{ceil(HEADROOM * self.peak / GIB)}Gi"

    @property
    def request(self) -> str:
        """The memory after a start, which is about half of the peak, in steps that rarely change."""
        return f"{ceil(self.peak / 2 / (128 * MIB)) * 128}Mi"

    def _memory_of(self, kind: CachedKind) -> float:
        return self.sizes[kind].json_bytes * (SECRET_FACTOR if kind == SECRETS else OBJECT_FACTOR)

    def __str__(self) -> str:
        text = f"about {self.peak / MIB:,.0f} MiB at a start"
        largest = max(self.sizes, key=self._memory_of, default=None)
        if largest is None or self._memory_of(largest) < self.peak / 2:
            return text
        return f"{text}, mostly to cache the cluster's {self.sizes[largest].objects:,} {largest.plural}"


async def check_memory(cluster: CommandClient, metacontroller: Workload, setup: OperatorSetup) -> Finding:
    subject, limit = f"Metacontroller ({metacontroller})", memory_limit(metacontroller)
    if limit is None:
        return ok(f"{subject} has no memory limit")
    estimate = await read_for_check(estimate_memory(cluster), "Metacontroller's memory")
    if isinstance(estimate, Finding):
        return estimate
    text = f"{subject} needs {estimate}, and its limit is {limit / MIB:,.0f} MiB"
    if estimate.peak < WARN_SHARE * limit:
        return ok(text)
    # The chart ignores memoryLimit if the values have `resources`, which a release that cannot be read may have.
    is_plain = setup.release is not None and not dig(setup.release.values, "metacontroller", "resources")
    value = "metacontroller.memoryLimit" if is_plain else "metacontroller.resources.limits.memory"
    edit = f"set the memory limit of {metacontroller} to {estimate.limit}"
    fix = setup.change("To raise the limit", {value: estimate.limit}, edit)
    return warn(f"{text}: {'it may not start again' if estimate.peak > limit else 'little is left for growth'}", fix)


def memory_limit(workload: Workload) -> float | None:
    """Returns the bytes that Metacontroller's container may use. A service mesh may add other containers."""
    named = (item for item in workload.containers if "metacontroller" in str(item.get("image")))
    limit = parse_quantity(dig(next(named, dig(workload.containers, 0)), "resources", "limits", "memory"))
    return float(limit) if limit else None


async def estimate_memory(cluster: CommandClient, planned: Iterable[Raw] = ()) -> MemoryEstimate:
    """Estimates for the controllers of the cluster, together with those among the `planned` objects."""
    controllers = [item for item in planned if item["kind"] in ("CompositeController", "DecoratorController")]
    for plural in ("compositecontrollers", "decoratorcontrollers"):
        controllers += await cluster.list_items(f"{METACONTROLLER_API}/{plural}", slim=True) or ()
    kinds = sorted({kind for controller in controllers for kind in _cached_kinds(controller)})
    return MemoryEstimate({kind: await _measure(cluster, kind) for kind in kinds})


def _cached_kinds(controller: Raw) -> Iterator[CachedKind]:
    spec = controller.get("spec") or {}
    rules = (rule for name in ("childResources", "resources", "attachments") for rule in spec.get(name) or ())
    for rule in filter(None, (spec.get("parentResource"), *rules)):
        kind = CachedKind(str(rule.get("apiVersion")), str(rule.get("resource")))
        if all(map(OBJECT_NAME.fullmatch, (*kind.api_version.split("/"), kind.plural))):  # otherwise it never starts
            yield kind
    if '"secretRef"' in json.dumps(spec):
        yield SECRETS


async def _measure(cluster: CommandClient, kind: CachedKind) -> KindSize:
    """Counts the objects, and reads an evenly spread sample. The first page would have only the first Namespaces."""
    first = await cluster.get_path(f"{kind.path()}?limit={SAMPLE_SIZE}")
    if not dig(first, "metadata", "continue"):
        return _extrapolate(dig(first, "items") or [], len(dig(first, "items") or ()))
    listed = await cluster.list_items(kind.path(), headers={"Accept": METADATA_LIST}, slim=True) or []
    chosen = (meta(listed[index * len(listed) // SAMPLE_SIZE]) for index in range(SAMPLE_SIZE) if listed)
    sample = await run_concurrently(
        cluster.get_path(kind.path(item.get("namespace", ""), item["name"])) for item in chosen
    )
    return _extrapolate([item for item in sample if item is not None], len(listed))


def _extrapolate(sample: list[Raw], count: int) -> KindSize:
    return KindSize(count, len(json.dumps(sample, separators=(",", ":"))) * count / len(sample) if sample else 0)
