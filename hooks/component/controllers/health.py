"""Has the render workers evaluate `spec.healthCheckExprs`, and remembers the results."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial

from cachetools import LRUCache, TTLCache

from hooks.component.engine.observe.kstatus import Assessment, from_metadata
from hooks.component.engine.observe.readiness import Assess, assess
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import digest
from hooks.component.engine.read.hints import HintFault
from hooks.component.engine.report.outcome import RETRY
from hooks.component.model.faults import Fault, refused
from hooks.component.model.spec import HealthCheck
from hooks.component.model.status import Key, Readiness
from hooks.component.render.job import checking
from hooks.component.render.pool import PAUSE, SECONDS, Pool
from hooks.component.turns import Busy
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.ports import Clock

REMEMBERED = 20_000
TOO_COSTLY = (
    f"spec.healthCheckExprs need more than {SECONDS:g} s, or more memory than a render worker has: "
    "use fewer loops and simpler regular expressions"
)


class Health:
    def __init__(self, pool: Pool, clock: Clock) -> None:
        self._pool = pool
        self._clock = clock
        self._results: LRUCache[str, Assessment] = LRUCache(REMEMBERED)
        self._valid: LRUCache[str, None] = LRUCache(REMEMBERED)
        self._faults: TTLCache[tuple[str, str], Fault] = TTLCache(REMEMBERED, PAUSE, clock.monotonic)

    async def readiness(
        self, component: Component, deadline: Deadline, live: Mapping[Key, Raw]
    ) -> Assess | Fault | KubeFailure:
        """Returns what judges these objects. Without any, it still checks the syntax."""
        rules = component.spec.healthCheckExprs if component.spec else None
        if not rules:
            return assess
        version = digest([rule.model_dump() for rule in rules])
        if fault := self._faults.get((component.uid, version)):
            return fault
        kinds = {rule.judges: index for index, rule in enumerate(rules)}
        texts = {key: _as_json(one) for key, one in live.items() if key[:2] in kinds}
        names = {key: digest([version, text]) for key, text in texts.items()}
        found = {key: self._results[name] for key, name in names.items() if name in self._results}
        new = [key for key in texts if key not in found]
        if new or version not in self._valid:
            results = await self._evaluate(component, rules, [(kinds[key[:2]], texts[key]) for key in new], deadline)
            if isinstance(results, Fault):
                self._faults[component.uid, version] = results
            if not isinstance(results, list):
                return results
            self._valid[version] = None
            for key, result in zip(new, results, strict=True):
                found[key] = self._results[names[key]] = result
        return partial(_assess, found)

    async def _evaluate(
        self, component: Component, rules: Sequence[HealthCheck], objects: list[tuple[int, str]], deadline: Deadline
    ) -> list[Assessment] | Fault | KubeFailure:
        job = checking(([rule.model_dump(exclude_none=True) for rule in rules], objects), component.namespace)
        try:
            async with asyncio.timeout(deadline.remaining(self._clock.monotonic())):
                result = await self._pool.run(job)
        except (Busy, TimeoutError):
            return KubeFailure("the render workers are too busy to evaluate spec.healthCheckExprs", RETRY / 2)
        if result.fault:
            return refused(result.fault if result.expires is None else TOO_COSTLY)
        return [Assessment(Readiness(one["readiness"]), one["text"]) for one in result.objects]


def _as_json(live: Raw) -> str:
    return json.dumps({**live, "metadata": {k: v for k, v in live["metadata"].items() if k != "managedFields"}})


def _assess(results: Mapping[Key, Assessment], live: Raw, now: datetime) -> Assessment | HintFault:
    """No expression makes an object ready that is being deleted, or whose status is older than its spec."""
    result = results.get(Key.of(live))
    if result is None:
        return assess(live, now)
    status = live.get("status")
    counts = isinstance(status, dict) and isinstance(status.get("observedGeneration"), int)  # Argo Rollouts has a text
    return from_metadata(live if counts else {"metadata": live["metadata"]}) or result
