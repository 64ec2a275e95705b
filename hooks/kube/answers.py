"""Remembers the outcome of requests for the time of one pass or one command."""

from collections.abc import Awaitable, Callable, Hashable, Mapping
from typing import Any, Generic, TypeVar

from hooks.common.kube_types.results import KubeFailure, RequestFailed

Answer = TypeVar("Answer")


class Answers(Generic[Answer]):
    """Makes each request once. One that has failed is not repeated, but raises its failure again."""

    def __init__(self) -> None:
        self._known: dict[Hashable, Answer | KubeFailure] = {}

    def __contains__(self, key: Hashable) -> bool:
        return key in self._known

    def update(self, newer: Mapping[Any, Answer]) -> None:
        """Replaces the answers to those of these requests that were made, for example after a write."""
        self._known |= {key: answer for key, answer in newer.items() if key in self._known}

    async def get(self, key: Hashable, request: Callable[[], Awaitable[Answer]]) -> Answer:
        if key not in self._known:
            try:
                self._known[key] = await request()
            except RequestFailed as error:
                self._known[key] = error.failure
        answer = self._known[key]
        if isinstance(answer, KubeFailure):
            raise RequestFailed(answer)
        return answer
