"""Only a few replies are delayed at a time, so that Metacontroller has workers left for other objects.

Metacontroller merges the events that arrive during a call, so a delayed reply saves calls while related objects change.
The reason Synchronizing means that an object has sent its request to the cloud, and ShallSynchronize that it has not.
RETRY_WHEN_STORED is the reply to a call whose object does not reflect the previous reply yet.
"""

from __future__ import annotations

import asyncio
from unittest.mock import AsyncMock

import pytest

from hooks.aruba.engine.reply_delay import (
    BUSY_FACTOR,
    LONG_DELAY,
    MAX_POLL_WAITERS,
    MAX_WAITING_WORKERS,
    SHORT_DELAY,
    ReplyDelayer,
)
from hooks.common.reconcile.reply_cache import RETRY_WHEN_STORED
from hooks.common.webhook_api.replies import RetryLater, SyncReply
from hooks.common.webhook_api.requests import SyncCall


def always_replying(reply: SyncReply | RetryLater) -> AsyncMock:
    return AsyncMock(return_value=reply)


async def delayed_reply(delayer: ReplyDelayer, call: SyncCall, reply: SyncReply | RetryLater) -> None:
    if (delay := delayer.delay(call, await delayer.reconcile_through_polls(call, always_replying(reply)))) is not None:
        await delay


@pytest.mark.parametrize(
    ("related_phase", "replied_phase", "delayed_count"),
    [("Creating", "Pending", MAX_WAITING_WORKERS // 2), ("Creating", "Failed", 0), ("Failed", "Pending", 0)],
)
async def test_only_a_few_replies_that_change_no_status_are_delayed_while_a_related_object_changes(
    related_phase: str, replied_phase: str, delayed_count: int
) -> None:
    meta = {"name": "net", "namespace": "default", "uid": "u-1"}
    parent = {"apiVersion": "a/v1", "kind": "VPC", "metadata": meta, "status": {"phase": "Pending"}}
    others = {"Project.a/v1": {"default/shop": {"metadata": {}, "status": {"phase": related_phase}}}}
    call = SyncCall.model_validate({"parent": parent, "related": others})
    reply = SyncReply(status={"phase": replied_phase}, resyncAfterSeconds=30)
    delayer = ReplyDelayer(asyncio.sleep, replicas=2)  # each replica may delay half of MAX_WAITING_WORKERS
    for _ in range(2):  # the second round shows that finished delays no longer count towards the limit
        calls = [asyncio.ensure_future(delayed_reply(delayer, call, reply)) for _ in range(30)]
        _, pending = await asyncio.wait(calls, timeout=0.01)
        assert len(pending) == delayed_count
        await asyncio.gather(*calls)


@pytest.mark.parametrize(("reply", "delayed"), [(RETRY_WHEN_STORED, True), (RetryLater(1, "the cloud is busy"), False)])
async def test_the_retry_reply_to_a_call_with_a_stale_status_is_delayed_too(reply: RetryLater, delayed: bool) -> None:
    parent = {"apiVersion": "a/v1", "kind": "VPC", "metadata": {"name": "net", "uid": "u-1"}}
    call = SyncCall.model_validate({"parent": parent, "related": {"Project.a/v1": {"default/shop": {"metadata": {}}}}})
    waiting = asyncio.ensure_future(delayed_reply(ReplyDelayer(asyncio.sleep, replicas=1), call, reply))
    await asyncio.wait([waiting], timeout=0.01)
    assert waiting.done() is not delayed
    await waiting


async def test_the_reply_for_a_suspended_object_does_not_wait() -> None:
    status = {"phase": "Pending", "conditions": [{"type": "Suspended", "status": "True"}]}
    parent = {"apiVersion": "a/v1", "kind": "VPC", "metadata": {"name": "net", "uid": "u-1"}, "status": status}
    call = SyncCall.model_validate({"parent": parent, "related": {"Project.a/v1": {"default/shop": {"metadata": {}}}}})
    async with asyncio.timeout(0.01):
        await delayed_reply(
            ReplyDelayer(asyncio.sleep, replicas=1), call, SyncReply(status=status, resyncAfterSeconds=30)
        )


@pytest.mark.parametrize(
    ("reason", "due_in", "extra_passes"), [("Synchronizing", 0.25, 2), ("Synchronizing", 2, 0), ("Failed", 0.25, 0)]
)
async def test_a_few_calls_wait_for_polls_of_the_cloud_that_are_about_to_be_due(
    reason: str, due_in: float, extra_passes: int
) -> None:
    status = {"phase": "Creating", "conditions": [{"type": "Creating", "reason": reason}]}
    parent = {"apiVersion": "a/v1", "kind": "VPC", "metadata": {"name": "net", "uid": "u-1"}, "status": status}
    call, delayer = SyncCall.model_validate({"parent": parent}), ReplyDelayer(asyncio.sleep, replicas=1)
    reconcile = always_replying(SyncReply(status=status, resyncAfterSeconds=due_in))
    await asyncio.gather(*(delayer.reconcile_through_polls(call, reconcile) for _ in range(30)))
    # Only MAX_POLL_WAITERS calls wait and reconcile again, for 0.6 s at most: enough for two polls 0.25 s apart.
    assert reconcile.await_count == 30 + MAX_POLL_WAITERS * extra_passes


@pytest.mark.parametrize(("reason", "busy_delay"), [("Synchronizing", SHORT_DELAY), ("ShallSynchronize", LONG_DELAY)])
async def test_under_load_the_delay_is_short_only_if_the_referenced_object_has_sent_its_request(
    reason: str, busy_delay: float
) -> None:
    status, delays = {"phase": "Pending"}, []
    parent = {"apiVersion": "a/v1", "kind": "VPC", "metadata": {"name": "net", "uid": "u-1"}, "status": status}
    owner = {"metadata": {}, "status": {"phase": "Creating", "conditions": [{"type": "Creating", "reason": reason}]}}
    call = SyncCall.model_validate({"parent": parent, "related": {"Project.a/v1": {"default/shop": owner}}})

    async def sleep(seconds: float) -> None:
        delays.append(seconds)
        await asyncio.sleep(seconds)

    delayer, reply = ReplyDelayer(sleep, replicas=1), SyncReply(status=status, resyncAfterSeconds=30)
    await asyncio.gather(*(delayed_reply(delayer, call, reply) for _ in range(MAX_WAITING_WORKERS)))
    assert (delays[0], delays[-1]) == (SHORT_DELAY, busy_delay * BUSY_FACTOR)  # busy: a third of the workers wait
