"""Whether a webhook call has the status of our last reply (CURRENT) or the previous status (BEHIND), or is UNKNOWN."""

from __future__ import annotations

import pytest

from hooks.common.reconcile.reply_cache import MIN_LAG, CallFreshness, ReplyCache
from hooks.common.webhook_api.replies import SyncReply
from hooks.common.webhook_api.requests import Parent

CREATING_REPLY = SyncReply(status={"phase": "Creating"}, resyncAfterSeconds=1)


def parent_in_call(version: str, phase: str) -> Parent:  # the object, as Metacontroller sends it
    meta = {"name": "net", "namespace": "default", "uid": "u-1", "resourceVersion": version}
    return Parent.model_validate({"apiVersion": "a/v1", "kind": "VPC", "metadata": meta, "status": {"phase": phase}})


def test_only_the_replied_status_is_current() -> None:
    replies = ReplyCache(lambda: 0.0)
    assert replies.classify(parent_in_call(version="1", phase="Pending")) is CallFreshness.UNKNOWN
    replies.record(parent_in_call(version="1", phase="Pending"), CREATING_REPLY)
    assert replies.classify(parent_in_call(version="2", phase="Creating")) is CallFreshness.CURRENT
    assert replies.classify(parent_in_call(version="3", phase="Active")) is CallFreshness.UNKNOWN


def test_after_a_lost_reply_at_most_one_call_counts_as_behind() -> None:
    now = 0.0
    replies = ReplyCache(lambda: now)
    replies.record(parent_in_call(version="1", phase="Pending"), CREATING_REPLY)
    assert [replies.classify(parent_in_call(version="1", phase="Pending")) for _ in range(2)] == [
        CallFreshness.BEHIND,
        CallFreshness.UNKNOWN,
    ]
    replies.record(parent_in_call(version="1", phase="Pending"), CREATING_REPLY)
    now += MIN_LAG + 1  # MIN_LAG is the shortest time after which a reply may have been lost
    assert replies.classify(parent_in_call(version="1", phase="Pending")) is CallFreshness.UNKNOWN


def test_the_same_status_in_another_resource_version_may_have_overwritten_a_newer_one() -> None:
    replies = ReplyCache(lambda: 0.0)
    replies.record(parent_in_call(version="2", phase="Creating"), CREATING_REPLY)
    assert replies.classify(parent_in_call(version="2", phase="Creating")) is CallFreshness.CURRENT
    assert replies.classify(parent_in_call(version="4", phase="Creating")) is CallFreshness.UNKNOWN


@pytest.mark.parametrize(
    ("requeue", "lag", "freshness"),  # a reply may be lost after half its requeue time, or after 10 s at most
    [(30, 9, CallFreshness.BEHIND), (8, 7.9, CallFreshness.UNKNOWN), (300, 11, CallFreshness.UNKNOWN)],
)
def test_a_call_with_the_old_status_is_behind_only_until_the_reply_may_have_been_lost(
    requeue: int, lag: float, freshness: CallFreshness
) -> None:
    now = 0.0
    replies = ReplyCache(lambda: now)
    replies.record(parent_in_call("1", "Pending"), SyncReply(status={"phase": "Creating"}, resyncAfterSeconds=requeue))
    now += lag  # seconds between the reply and the next call
    assert replies.classify(parent_in_call(version="1", phase="Pending")) is freshness
