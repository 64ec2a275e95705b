"""Renders the objects of Components, and keeps them until something changes that they depend on.

A worker never waits for the cluster. It replies with its questions, and gets the same job again with the answers.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable
from hashlib import sha256
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.render.job import Answer, Job, Question
from hooks.component.render.pool import PAUSE, Pool
from hooks.component.render.process import Rendered
from hooks.meta.outcomes import KubeFailure

CACHE_BYTES = 64 * 2**20
"""Memory for results that are kept."""
QUESTIONS = 500
ANSWER_BYTES = 16 * 2**20
"""How much the templates of one Component may read from clusters."""

_MEMORY_PER_BYTE = 8
"""Python objects take about eight times the memory of their JSON text."""

Ask = Callable[[Question], Awaitable[Answer | KubeFailure]]


class _Kept(NamedTuple):
    version: tuple[str, int]
    answers: dict[Question, bytes]
    """The digest of each answer that can change within a version."""
    result: Rendered


class _Answers:
    """The answers of one render."""

    def __init__(self, ask: Ask) -> None:
        self._ask = ask
        self._size = 0
        self.given: dict[Question, Answer] = {}
        self.digests: dict[Question, bytes] = {}

    @property
    def too_many(self) -> bool:
        return len(self.given) > QUESTIONS or self._size > ANSWER_BYTES

    async def add(self, questions: Iterable[Question]) -> KubeFailure | None:
        for question in questions:
            if question in self.given or self.too_many:
                continue
            answer = await self._ask(question)
            if isinstance(answer, KubeFailure):
                return answer
            self.given[question] = answer
            if question[0] != "files":  # they are part of the version
                text = ascii(answer).encode()
                self._size += len(text)
                self.digests[question] = sha256(text).digest()
        return None


class Renderer:
    """`renders` counts the results that did not come from the cache, and `refusals` the faults among them."""

    def __init__(self, pool: Pool, cache_bytes: int = CACHE_BYTES) -> None:
        self.pool = pool
        self.renders = self.refusals = 0
        self._kept: LRUCache[str, _Kept] = LRUCache(cache_bytes, _memory)

    async def render(self, uid: str, job: Job, ask: Ask) -> Rendered | KubeFailure:
        """Returns the objects of the Component with this UID. Later passes get the same ones: do not modify them."""
        answers, version, kept = _Answers(ask), (job.digest, job.revision), self._kept.get(uid)
        if kept and kept.version == version:
            if failure := await answers.add(kept.answers):
                return failure
            if answers.digests == kept.answers and (kept.result.expires is None or job.now < kept.result.expires):
                return kept.result
        result = await self._in_rounds(job, answers)
        if isinstance(result, Rendered):
            self.renders += 1
            self.refusals += bool(result.fault)
            used = {question: digest for question, digest in answers.digests.items() if question in result.questions}
            if _memory(kept := _Kept(version, used, result)) <= self._kept.maxsize:
                self._kept[uid] = kept
        return result

    async def _in_rounds(self, job: Job, answers: _Answers) -> Rendered | KubeFailure:
        spent = 0.0
        while not answers.too_many:
            result, spent = await self.pool.run(job._replace(answers=answers.given), spent)
            if answers.given.keys() >= set(result.questions):
                return result
            if failure := await answers.add(result.questions):
                return failure
        text = f"the templates make more than {QUESTIONS} lookups, or read more than {ANSWER_BYTES >> 20} MiB"
        return Rendered([], f"{text}: look up fewer objects", expires=job.now + PAUSE)


def _memory(kept: _Kept) -> int:
    return _MEMORY_PER_BYTE * (kept.result.size or len(kept.result.fault))
