"""The queues for Events and notifications."""

from __future__ import annotations

import asyncio

from hooks.kube.send_queue import MAX_IN_FLIGHT, MAX_QUEUED, SendQueue


def slow_queue(max_per_sender: int) -> tuple[SendQueue[int], list[int]]:
    sent: list[int] = []

    async def send(message: int) -> None:
        sent.append(message)
        await asyncio.sleep(1)

    return SendQueue(send, max_per_sender), sent


async def test_a_sender_with_too_many_messages_loses_only_its_own_and_takes_turns_with_other_senders() -> None:
    outbox, sent = slow_queue(max_per_sender=3)
    # `put(message, sender)` returns False if it has dropped the sender's oldest message.
    assert [outbox.put(number, "loud") for number in range(5)] == [True, True, True, False, False]
    assert outbox.put(9, "quiet")
    await outbox.drain(60)
    assert sent == [2, 9, 3, 4]
    assert not outbox.busy  # no sender has a queue any more


async def test_memory_and_connections_are_limited_for_all_senders_together() -> None:
    outbox, sent = slow_queue(MAX_QUEUED)
    for round_number in (1, 2):
        assert sum(outbox.put(number, str(number % 10)) for number in range(MAX_QUEUED + 50)) == MAX_QUEUED
        await outbox.drain(0.5)  # ends before the first sends do, and drops the rest
        assert len(sent) == round_number * MAX_IN_FLIGHT  # the limit of concurrent sends
