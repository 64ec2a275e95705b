"""Renders the objects of Components, and caches them until something changes that they depend on.

A worker gets each answer while it renders. If it must yield to another job, it starts again with the answers so far.
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import closing
from hashlib import sha256
from typing import NamedTuple

from cachetools import TTLCache

from hooks.common.kube_types.results import RequestFailed
from hooks.component.render.generated.calls import plain_table
from hooks.component.render.job import (
    RESOURCES,
    UNAVAILABLE,
    Answer,
    Query,
    RenderJob,
    api_group_of,
    continue_operation,
)
from hooks.component.render.pool import FAILURE_TTL, WorkerPool
from hooks.component.render.process import RenderResult

CACHE_BYTES = 64 * 2**20
"""Memory for results that are kept."""
IDLE_TTL = 2 * 3600.0
"""Seconds after which an unused result is dropped, because only one replica learns that a Component was deleted.

A replica gets only some of a Component's periodic passes. It must still have the result then, or it starts a worker.
"""
MAX_LOOKUPS = 500
MAX_ANSWER_BYTES = 16 * 2**20
"""How much the templates of one Component may read from clusters."""

_MEMORY_PER_BYTE = 8
"""Python objects take about eight times the memory of their JSON text."""

_CLUSTER_QUERIES = ("object", "list")
_SOURCE_QUERIES = ("files", "named")
"""The answers to these queries cannot change within one version of the Component."""

ResolveQuery = Callable[[Query], Awaitable[Answer]]


class _CacheEntry(NamedTuple):
    version: tuple[object, ...]
    answers: dict[Query, bytes]
    """The digest of each answer that can change within a version."""
    result: RenderResult
    calls: object
    """The stored calls of random functions that the job had."""
    operation: tuple[object, ...]
    """What the templates have seen of their operation."""

    def result_for(self, job: RenderJob) -> RenderResult | None:
        """The result also holds once its own table is stored."""
        generated = self.result.generated
        if self.result.follows_operation and _operation_of(job, self.result) != self.operation:
            return None  # the pass has found that the last operation continues after all
        if job.calls == self.calls:
            return self.result
        if not self.result.fault and not generated.lost_by_helm and job.calls == plain_table(generated.calls):
            return self.result
        return None

    def is_valid_for(self, version: tuple[object, ...], now: float) -> bool:
        return self.version == version and (self.result.expires is None or now < self.result.expires)


class _AnswerCache:
    """The answers of one render. There are no more after a failure, or when they are too many."""

    def __init__(self, ask: ResolveQuery) -> None:
        self._ask = ask
        self._lookups = self._size = 0
        self._pending: dict[Query, asyncio.Future[Answer]] = {}
        self.failure: RequestFailed | None = None
        self.by_query: dict[Query, Answer] = {}
        self.digests: dict[Query, bytes] = {}

    @property
    def over_limit(self) -> bool:
        return self._lookups > MAX_LOOKUPS or self._size > MAX_ANSWER_BYTES

    @property
    def ended(self) -> bool:
        return self.failure is not None or self.over_limit

    async def get(self, query: Query) -> Answer | None:
        """Returns the answer. If this call is cancelled, the request continues, and the next call gets its answer."""
        if query not in self.by_query and not self.ended:
            if query not in self._pending:
                self._pending[query] = asyncio.ensure_future(self._ask(query))
            try:
                self._add(query, await asyncio.shield(self._pending[query]))
            except RequestFailed as error:  # the worker must get a reply, so `Renderer` raises it later
                self.failure = error
            del self._pending[query]
        return None if self.over_limit else self.by_query.get(query)

    async def are_unchanged(self, cached: _CacheEntry) -> bool:
        """Repeats the queries in order, up to the first difference: after it, templates may make other queries."""
        for query, digest in cached.answers.items():
            if await self.get(query) is None or self.digest_for(cached.result, query) != digest:
                return False
        return True

    def digest_for(self, result: RenderResult, query: Query) -> bytes:
        """Returns the digest of the part of an answer that the result depends on.

        Every chart gets the list of all APIs. Without this, each new CRD in the cluster would render all charts again.
        """
        served, error = self.by_query[query]
        if query != RESOURCES or error or result.api_groups is None:
            return self.digests[query]
        used = [
            entry
            for entry in served
            if api_group_of(entry.get("GroupVersion") or entry[UNAVAILABLE]) in result.api_groups
        ]
        return sha256(ascii(used).encode()).digest()

    def close(self) -> None:
        for request in self._pending.values():
            request.cancel()

    def _add(self, query: Query, answer: Answer) -> None:
        self.by_query[query] = answer
        self._lookups += query[0] in _CLUSTER_QUERIES
        if query[0] not in _SOURCE_QUERIES:
            text = ascii(answer).encode()
            self._size += len(text)
            self.digests[query] = sha256(text).digest()


class Renderer:
    """`renders` counts the results that did not come from the cache, and `refusals` the faults among them."""

    def __init__(self, pool: WorkerPool, cache_bytes: int = CACHE_BYTES) -> None:
        self.pool = pool
        self.renders = self.refusals = 0
        self._cache: TTLCache[str, _CacheEntry] = TTLCache(
            cache_bytes, IDLE_TTL, lambda: asyncio.get_running_loop().time(), _entry_size
        )

    async def render(self, uid: str, job: RenderJob, ask: ResolveQuery) -> RenderResult:
        """Returns the objects of the Component with this UID. Later passes get the same ones: do not modify them."""
        version = job.digest, job.revision, job.takeover, job.test_hooks, job.found_values, job.created
        cached = self._cache.get(uid)
        with closing(_AnswerCache(ask)) as answers:
            earlier = cached.result_for(job) if cached and cached.is_valid_for(version, job.now) else None
            if cached and earlier and await answers.are_unchanged(cached):
                self._cache[uid] = cached  # restarts its TTL
                return earlier
            result = await self._run_until_answered(job, answers)
        self.renders += 1
        self.refusals += bool(result.fault)
        used = {query: answers.digest_for(result, query) for query in result.queries if query in answers.digests}
        cached = _CacheEntry(version, used, result, job.calls, _operation_of(job, result))
        if _entry_size(cached) <= self._cache.maxsize:
            self._cache[uid] = cached
        return result

    async def _run_until_answered(self, job: RenderJob, answers: _AnswerCache) -> RenderResult:
        while not answers.ended:
            result = await self.pool.run(job._replace(answers=answers.by_query), answers.get)
            if answers.by_query.keys() >= set(result.queries) and not answers.over_limit:
                return result
            for query in result.queries:
                await answers.get(query)
        if answers.failure:
            raise answers.failure
        text = f"the templates make more than {MAX_LOOKUPS} lookups, or read more than {MAX_ANSWER_BYTES >> 20} MiB"
        return RenderResult([], f"{text}: look up fewer objects", expires=job.now + FAILURE_TTL)


def _operation_of(job: RenderJob, result: RenderResult) -> tuple[object, ...]:
    rendered_as = continue_operation(job, result.inputs)
    return rendered_as.release, rendered_as.revised, rendered_as.renewal


def _entry_size(cached: _CacheEntry) -> int:
    return _MEMORY_PER_BYTE * (cached.result.size or len(cached.result.fault))
