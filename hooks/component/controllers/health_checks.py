"""Evaluates the health checks of a Component in the render workers, and caches the results."""

import asyncio
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial

from cachetools import LRUCache, TTLCache

from hooks.common.deadline import time_left
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.ports import PassClock
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.engine.observe.readiness import (
    ReadinessCheck,
    assess_readiness,
    assess_with_check,
    check_input,
    check_result,
)
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.engine.report.outcome import RETRY_DELAY
from hooks.component.fair_share import NamespaceBusyError
from hooks.component.model.component import Component
from hooks.component.model.digest import digest
from hooks.component.model.faults import Fault, FaultError, refused
from hooks.component.model.health_checks import Rule, rules_of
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

    async def build_check(self, component: Component, live: Mapping[Key, Raw]) -> ReadinessCheck:
        """Returns the readiness check for these live objects. Even without objects, it validates the syntax."""
        rules = rules_of(component.spec)
        own = [rule for rule in rules.values() if rule.field]
        checked = {key: rules[key[:2]] for key in live if key[:2] in rules}
        if not own and not checked:
            return assess_readiness
        own_digest = digest(own)
        if fault := self._faults.get((component.uid, own_digest)):
            raise FaultError(fault)
        texts = {key: check_input(live[key]) for key in checked}
        cache_keys = {key: digest([checked[key], text]) for key, text in texts.items()}
        found = {key: self._results[name] for key, name in cache_keys.items() if name in self._results}
        uncached = [key for key in texts if key not in found]
        if uncached or own_digest not in self._valid_rules:
            objects = [(checked[key], texts[key]) for key in uncached]
            try:
                results = await self._evaluate(component, own, objects)
            except FaultError as error:
                self._faults[component.uid, own_digest] = error.fault
                raise
            self._valid_rules[own_digest] = None
            for key, result in zip(uncached, results, strict=True):
                found[key] = self._results[cache_keys[key]] = result
        return partial(_assess_cached, checked, found)

    async def _evaluate(
        self, component: Component, own: Sequence[Rule], objects: Sequence[tuple[Rule, str]]
    ) -> list[ReadinessResult]:
        """Sends the bundled rules that are in use. The Component's own rules are always sent, to validate them."""
        rules = list(own)
        for rule, _ in objects:
            if rule not in rules:
                rules.append(rule)
        job = health_check_job(rules, [(rules.index(rule), text) for rule, text in objects], component.namespace)
        try:
            async with asyncio.timeout(time_left(self._clock)):
                result = await self._pool.run(job)
        except (NamespaceBusyError, TimeoutError):
            text = "the render workers are too busy to evaluate the health checks"
            raise RequestFailed(KubeFailure(text, RETRY_DELAY / 2)) from None
        if result.fault:
            raise FaultError(refused(result.fault if result.expires is None else TOO_COSTLY))
        return [check_result(reply) for reply in result.objects]


def _assess_cached(
    rules: Mapping[Key, Rule], results: Mapping[Key, ReadinessResult], live: Raw, now: datetime
) -> ReadinessResult | HintFault:
    key = Key.of(live)
    if key not in results:
        return assess_readiness(live, now)
    return assess_with_check(live, rules[key], results[key], now)
