"""Renders the objects of Components, and keeps them until something changes that they depend on.

A worker gets each answer while it renders. If it has to give way to another job, it starts again with those it had.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from contextlib import closing
from hashlib import sha256
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.render.job import Answer, Job, Question
from hooks.component.render.pool import PAUSE, Pool
from hooks.component.render.process import Rendered
from hooks.meta.outcomes import KubeFailure

CACHE_BYTES = 64 * 2**20
"""Memory for results that are kept."""
LOOKUPS = 500
ANSWER_BYTES = 16 * 2**20
"""How much the templates of one Component may read from clusters."""

_MEMORY_PER_BYTE = 8
"""Python objects take about eight times the memory of their JSON text."""

_OF_CLUSTERS = ("object", "list")
_OF_THE_SOURCE = ("files", "named")
"""Their answers are part of the version."""

Ask = Callable[[Question], Awaitable[Answer | KubeFailure]]


class _Kept(NamedTuple):
    version: tuple[object, ...]
    answers: dict[Question, bytes]
    """The digest of each answer that can change within a version."""
    result: Rendered

    def is_for(self, version: tuple[object, ...], now: float) -> bool:
        return self.version == version and (self.result.expires is None or now < self.result.expires)


class _Answers:
    """The answers of one render. There are no more after a failure, or when they are too many."""

    def __init__(self, ask: Ask) -> None:
        self._ask = ask
        self._lookups = self._size = 0
        self._open: dict[Question, asyncio.Future[Answer | KubeFailure]] = {}
        self.failure: KubeFailure | None = None
        self.given: dict[Question, Answer] = {}
        self.digests: dict[Question, bytes] = {}

    @property
    def too_many(self) -> bool:
        return self._lookups > LOOKUPS or self._size > ANSWER_BYTES

    @property
    def ended(self) -> bool:
        return self.failure is not None or self.too_many

    async def get(self, question: Question) -> Answer | None:
        """The request goes on if this call is cancelled, and the next call takes its answer."""
        if question not in self.given and not self.ended:
            if question not in self._open:
                self._open[question] = asyncio.ensure_future(self._ask(question))
            answer = await asyncio.shield(self._open[question])
            del self._open[question]
            self._add(question, answer)
        return None if self.too_many else self.given.get(question)

    async def are_still(self, digests: Mapping[Question, bytes]) -> bool:
        """Stops at the first difference, because the templates may ask other questions from there on."""
        for question, digest in digests.items():
            if await self.get(question) is None or self.digests[question] != digest:
                return False
        return True

    def close(self) -> None:
        for request in self._open.values():
            request.cancel()

    def _add(self, question: Question, answer: Answer | KubeFailure) -> None:
        if isinstance(answer, KubeFailure):
            self.failure = answer
            return
        self.given[question] = answer
        self._lookups += question[0] in _OF_CLUSTERS
        if question[0] not in _OF_THE_SOURCE:
            text = ascii(answer).encode()
            self._size += len(text)
            self.digests[question] = sha256(text).digest()


class Renderer:
    """`renders` counts the results that did not come from the cache, and `refusals` the faults among them."""

    def __init__(self, pool: Pool, cache_bytes: int = CACHE_BYTES) -> None:
        self.pool = pool
        self.renders = self.refusals = 0
        self._kept: LRUCache[str, _Kept] = LRUCache(cache_bytes, _memory)

    async def render(self, uid: str, job: Job, ask: Ask) -> Rendered | KubeFailure:
        """Returns the objects of the Component with this UID. Later passes get the same ones: do not modify them."""
        version, kept = (job.digest, job.revision, job.takeover), self._kept.get(uid)
        with closing(_Answers(ask)) as answers:
            if kept and kept.is_for(version, job.now) and await answers.are_still(kept.answers):
                return kept.result
            result = await self._in_rounds(job, answers)
        if isinstance(result, Rendered):
            self.renders += 1
            self.refusals += bool(result.fault)
            used = {question: answers.digests[question] for question in result.questions if question in answers.digests}
            if _memory(kept := _Kept(version, used, result)) <= self._kept.maxsize:
                self._kept[uid] = kept
        return result

    async def _in_rounds(self, job: Job, answers: _Answers) -> Rendered | KubeFailure:
        while not answers.ended:
            result = await self.pool.run(job._replace(answers=answers.given), answers.get)
            if answers.given.keys() >= set(result.questions) and not answers.too_many:
                return result
            for question in result.questions:
                await answers.get(question)
        text = f"the templates make more than {LOOKUPS} lookups, or read more than {ANSWER_BYTES >> 20} MiB"
        return answers.failure or Rendered([], f"{text}: look up fewer objects", expires=job.now + PAUSE)


def _memory(kept: _Kept) -> int:
    return _MEMORY_PER_BYTE * (kept.result.size or len(kept.result.fault))
