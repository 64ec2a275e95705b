"""Evaluates `spec.healthCheckExprs` in the render workers, and caches the results."""

import asyncio
import json
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial

from cachetools import LRUCache, TTLCache

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.ports import PassClock
from hooks.component.engine.observe.kstatus import ReadinessResult, check_generation
from hooks.component.engine.observe.readiness import ReadinessCheck, assess_readiness
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import digest
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.engine.report.outcome import RETRY_DELAY
from hooks.component.fair_share import NamespaceBusyError
from hooks.component.model.faults import Fault, refused
from hooks.component.model.spec import HealthCheck
from hooks.component.model.status import Key, Readiness
from hooks.component.render.job import health_check_job
from hooks.component.render.pool import FAILURE_TTL, WorkerPool

CACHE_SIZE = 20_000
TOO_COSTLY = (
    "spec.healthCheckExprs need more time or memory than a render worker has: "
    "use fewer loops and simpler regular expressions"
)


class HealthChecker:
    def __init__(self, pool: WorkerPool, clock: PassClock) -> None:
        self._pool = pool
        self._clock = clock
        self._results: LRUCache[str, ReadinessResult] = LRUCache(CACHE_SIZE)
        self._valid_rules: LRUCache[str, None] = LRUCache(CACHE_SIZE)
        self._faults: TTLCache[tuple[str, str], Fault] = TTLCache(CACHE_SIZE, FAILURE_TTL, clock.monotonic)

    async def build_check(
        self, component: Component, deadline: Deadline, live: Mapping[Key, Raw]
    ) -> ReadinessCheck | Fault:
        """Returns the readiness check for these live objects. Even without objects, it validates the syntax."""
        rules = component.spec.healthCheckExprs if component.spec else None
        if not rules:
            return assess_readiness
        rules_digest = digest([rule.model_dump() for rule in rules])
        if fault := self._faults.get((component.uid, rules_digest)):
            return fault
        rule_index = {rule.group_kind: index for index, rule in enumerate(rules)}
        texts = {key: _as_json(obj) for key, obj in live.items() if key[:2] in rule_index}
        cache_keys = {key: digest([rules_digest, text]) for key, text in texts.items()}
        found = {key: self._results[name] for key, name in cache_keys.items() if name in self._results}
        uncached = [key for key in texts if key not in found]
        if uncached or rules_digest not in self._valid_rules:
            checks = [(rule_index[key[:2]], texts[key]) for key in uncached]
            results = await self._evaluate(component, rules, checks, deadline)
            if isinstance(results, Fault):
                self._faults[component.uid, rules_digest] = results
                return results
            self._valid_rules[rules_digest] = None
            for key, result in zip(uncached, results, strict=True):
                found[key] = self._results[cache_keys[key]] = result
        return partial(_assess_cached, found)

    async def _evaluate(
        self, component: Component, rules: Sequence[HealthCheck], objects: list[tuple[int, str]], deadline: Deadline
    ) -> list[ReadinessResult] | Fault:
        job = health_check_job(([rule.model_dump(exclude_none=True) for rule in rules], objects), component.namespace)
        try:
            async with asyncio.timeout(deadline.remaining(self._clock.monotonic())):
                result = await self._pool.run(job)
        except (NamespaceBusyError, TimeoutError):
            text = "the render workers are too busy to evaluate spec.healthCheckExprs"
            raise RequestFailed(KubeFailure(text, RETRY_DELAY / 2)) from None
        if result.fault:
            return refused(result.fault if result.expires is None else TOO_COSTLY)
        return [ReadinessResult(Readiness(entry["readiness"]), entry["text"]) for entry in result.objects]


def _as_json(live: Raw) -> str:
    return json.dumps({**live, "metadata": {k: v for k, v in live["metadata"].items() if k != "managedFields"}})


def _assess_cached(results: Mapping[Key, ReadinessResult], live: Raw, now: datetime) -> ReadinessResult | HintFault:
    """Returns the expression's result, unless the object is being deleted or its status is older than its spec."""
    result = results.get(Key.of(live))
    if result is None:
        return assess_readiness(live, now)
    status = live.get("status")
    # In Argo Rollouts, `observedGeneration` is a string.
    is_numeric = isinstance(status, dict) and isinstance(status.get("observedGeneration"), int)
    return check_generation(live if is_numeric else {"metadata": live["metadata"]}) or result
