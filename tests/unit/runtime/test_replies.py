"""What a replica concludes from its last reply."""

from __future__ import annotations

import pytest

from hooks.contract.replies import SyncReply
from hooks.contract.requests import Parent
from hooks.runtime.replies import CACHE_LAG, LastReplies, View

CREATING = SyncReply(status={"phase": "Creating"}, resyncAfterSeconds=1)


def shown(version: str, phase: str) -> Parent:
    meta = {"name": "net", "namespace": "default", "uid": "u-1", "resourceVersion": version}
    return Parent.model_validate({"apiVersion": "a/v1", "kind": "VPC", "metadata": meta, "status": {"phase": phase}})


def test_only_the_replied_status_is_current() -> None:
    replies = LastReplies(lambda: 0.0)
    assert replies.view(shown("1", "Pending")) is View.UNKNOWN
    replies.record(shown("1", "Pending"), CREATING)
    assert replies.view(shown("2", "Creating")) is View.CURRENT
    assert replies.view(shown("3", "Active")) is View.UNKNOWN


def test_a_lost_reply_costs_one_call_at_most() -> None:
    now = 0.0
    replies = LastReplies(lambda: now)
    replies.record(shown("1", "Pending"), CREATING)
    assert [replies.view(shown("1", "Pending")) for _ in range(2)] == [View.BEHIND, View.UNKNOWN]
    replies.record(shown("1", "Pending"), CREATING)
    now += CACHE_LAG + 1
    assert replies.view(shown("1", "Pending")) is View.UNKNOWN


def test_the_same_status_in_another_version_may_have_overwritten_a_newer_one() -> None:
    replies = LastReplies(lambda: 0.0)
    replies.record(shown("2", "Creating"), CREATING)
    assert replies.view(shown("2", "Creating")) is View.CURRENT
    assert replies.view(shown("4", "Creating")) is View.UNKNOWN


@pytest.mark.parametrize(
    ("requeue", "lag", "view"), [(30, 9, View.BEHIND), (8, 7.9, View.UNKNOWN), (300, 11, View.UNKNOWN)]
)
def test_a_slow_cache_needs_no_read_unless_the_call_may_be_the_requeue(requeue: int, lag: float, view: View) -> None:
    now = 0.0
    replies = LastReplies(lambda: now)
    replies.record(shown("1", "Pending"), SyncReply(status={"phase": "Creating"}, resyncAfterSeconds=requeue))
    now += lag
    assert replies.view(shown("1", "Pending")) is view
