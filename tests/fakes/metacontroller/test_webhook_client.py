"""Webhook calls (metacontroller.md §2.1, §2.4-2.6): valid responses, and the effects of failures.

`vpc()` is the object `one` in the Namespace `a`, which `harness.stored()` reads. Times are in seconds.
`ACTIVE_RESPONSE` is a valid response with the phase Active.
"""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import Response, StreamingResponse

from hooks.fakes.metacontroller.errors import UnsupportedError, WebhookError
from hooks.fakes.metacontroller.reply import parse_composite_reply, parse_customize_reply
from tests.fakes.metacontroller.harness import ACTIVE_RESPONSE, now, sync_only_harness, vpc


async def harness_with_responses(*responses, **options):
    """Returns a harness with one object. The webhook gives these responses, and repeats the last one."""
    harness = await sync_only_harness(vpc(), **options)
    harness.responses["sync"] = list(responses)
    return harness


def sync_times(harness):
    return [round(call.at, 3) for call in harness.calls_to("sync")]


@pytest.mark.parametrize("code", [201, 202, 204, 304, 400, 404, 412, 500, 503])
async def test_only_200_is_success(code):
    """metacontroller.md §2.1, §2.6: other codes cause an Event and backoff, and nothing is written."""
    body = b"" if code in (204, 304) else b'{"status": {"phase": "No"}, "resyncAfterSeconds": 1}'
    harness = await harness_with_responses(Response(body, code), ACTIVE_RESPONSE)
    async with harness.running():
        await asyncio.sleep(0.004)  # just before the first retry, at 5 ms
        assert "status" not in harness.stored()
        assert len(harness.calls) == 1
        await asyncio.sleep(10)
    assert sync_times(harness)[1] == 0.005
    assert len(harness.calls) == 3  # the failure, the retry, and the call that its status write causes
    (event,) = harness.events()
    assert (event["type"], event["reason"], event["count"]) == ("Warning", "SyncError", 1)
    assert event["source"] == {"component": "metacontroller"}
    assert event["involvedObject"]["uid"] == harness.stored()["metadata"]["uid"]
    assert event["involvedObject"]["kind"] == "Vpc"
    assert event["metadata"]["namespace"] == "a"
    assert event["message"] == (
        f"Sync error: sync hook failed for Vpc a/one: sync hook failed (version=v2): "
        f"unsupported status code: {code} body: {body.decode()}"
    )


async def test_a_redirect_is_followed():
    harness = await harness_with_responses(
        Response(b"", 307, {"Location": "http://hooks/vpcs/elsewhere"}), ACTIVE_RESPONSE
    )
    await harness.run_for(1)
    assert [call.hook for call in harness.calls[:2]] == ["sync", "elsewhere"]
    assert harness.calls[0].body == harness.calls[1].body
    assert harness.stored()["status"]["phase"] == "Active"


@pytest.mark.parametrize(
    ("header", "retry_at"),
    [
        ("3", 3),
        ("Wed, 01 Jul 2026 08:00:07 GMT", 7),  # the virtual clock starts at 08:00:00
        ("Wed, 01 Jul 2026 07:59:00 GMT", 0),
        ("0", 0),
        ("-5", 0),
        ("2.5", 0),
        ("soon", 0),
        (None, 0),
    ],
)
async def test_429_is_retried_after_the_time_in_retry_after(header, retry_at):
    """metacontroller.md §2.6: an integer or a date; other values mean at once. No Event, and nothing is written."""
    throttled = Response(b"{}", 429, {} if header is None else {"Retry-After": header})
    harness = await harness_with_responses(throttled, ACTIVE_RESPONSE)
    await harness.run_for(20)
    assert sync_times(harness)[:2] == [0, retry_at]
    assert harness.events() == []


async def test_the_wait_until_a_date_in_retry_after_is_rounded_up_to_whole_seconds():
    """metacontroller.md §2.6: never earlier than requested."""
    harness = await harness_with_responses(
        Response(b"", 429, {"Retry-After": "Wed, 01 Jul 2026 08:00:07 GMT"}), ACTIVE_RESPONSE
    )
    await asyncio.sleep(0.25)  # 6.75 s are left until the date, which is rounded up to 7
    await harness.run_for(20)
    assert sync_times(harness)[:2] == [0.25, 7.25]


async def test_429_leaves_the_back_off_as_it_was():
    """metacontroller.md §2.6: it neither grows nor resets."""
    failure = Response(b"", 500)
    harness = await harness_with_responses(
        failure, failure, Response(b"", 429, {"Retry-After": "2"}), failure, ACTIVE_RESPONSE
    )
    await harness.run_for(20)
    assert sync_times(harness)[:5] == [0, 0.005, 0.015, 2.015, 2.035]  # pauses: 5 ms, 10 ms, 2 s, 20 ms


async def test_resync_after_seconds_schedules_the_next_sync():
    """metacontroller.md §3.6: fractions count; zero and negative values are ignored."""
    harness = await harness_with_responses(
        ACTIVE_RESPONSE | {"resyncAfterSeconds": 2.5}, ACTIVE_RESPONSE | {"resyncAfterSeconds": -1}
    )
    harness.stored()["status"] = ACTIVE_RESPONSE["status"] | {"observedGeneration": 1}  # so no status write follows
    await harness.run_for(60)
    assert sync_times(harness) == [0, 2.5]


async def test_a_success_starts_the_back_off_anew():
    failure = Response(b"", 500)
    harness = await harness_with_responses(
        failure, failure, failure, ACTIVE_RESPONSE, ACTIVE_RESPONSE, failure, ACTIVE_RESPONSE
    )
    async with harness.running():
        await asyncio.sleep(5)
        await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"x": "y"}})
        await asyncio.sleep(5)
    assert sync_times(harness) == [0, 0.005, 0.015, 0.035, 0.035, 5, 5.005]  # after the change at 5 s: 5 ms again


async def test_failures_double_the_backoff_and_a_change_of_the_object_skips_it():
    """metacontroller.md §2.6: each failure doubles the backoff of this object only."""
    harness = await harness_with_responses(Response(b"", 500))
    async with harness.running():
        await asyncio.sleep(1)
        assert sync_times(harness) == [0, 0.005, 0.015, 0.035, 0.075, 0.155, 0.315, 0.635]
        await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"x": "y"}})
        await asyncio.sleep(0.1)
        assert sync_times(harness)[-1] == 1.0


async def test_a_time_out_covers_the_whole_call_and_leaves_the_handler_running():
    """metacontroller.md §1.3, §2.6: the retry runs beside the first call."""
    harness = await harness_with_responses(ACTIVE_RESPONSE)
    done = []

    async def hook(hook_name, body):
        started = now()
        if started < 1:
            await asyncio.sleep(30)
        done.append((started, now()))
        return ACTIVE_RESPONSE

    harness.hook = hook
    async with harness.running():
        await asyncio.sleep(19.9)  # just before the webhook's timeout of 20 s
        assert len(harness.calls) == 1
        await asyncio.sleep(40)
    assert sync_times(harness)[:2] == [0, 20.005]  # the timeout and the first backoff
    assert (0, 30) in [(round(start), round(end)) for start, end in done]
    assert "no answer from http://hooks/vpcs/sync in 20 s" in harness.events()[0]["message"]


async def test_a_slow_body_is_cut_off_by_the_same_timeout():
    """metacontroller.md §1.3: the timeout includes reading the body."""

    async def slowly():
        for part in (b'{"status"', b": {}", b', "children": []', b"}"):
            await asyncio.sleep(6)  # 24 s for all parts; the timeout is 20 s
            yield part

    harness = await harness_with_responses(StreamingResponse(slowly()), ACTIVE_RESPONSE)
    await harness.run_for(25)
    assert sync_times(harness)[:2] == [0, 20.005]


async def test_a_text_that_is_no_utf_8_fails_only_its_own_sync():
    """JSON can contain half of a surrogate pair, which cannot be encoded."""
    harness = await harness_with_responses(b'{"status": {"message": "\\ud83d"}, "children": []}', ACTIVE_RESPONSE)
    await harness.run_for(1)
    assert len(harness.events()) == 1
    assert harness.stored()["status"]["phase"] == "Active"


async def test_an_unreachable_webhook_causes_an_event_and_backoff():
    harness = await harness_with_responses(ACTIVE_RESPONSE)
    harness.net.hosts.pop("hooks")
    await harness.run_for(0.5)
    assert harness.events()[0]["count"] == 7  # the attempts that the backoff allows in 0.5 s
    assert "status" not in harness.stored()


async def test_events_of_one_object_are_bounded():
    """metacontroller.md §5.2: 25 at once, then one every five minutes."""
    harness = await harness_with_responses(Response(b"", 500))
    await harness.kube.put("vpcs", vpc("two"))
    async with harness.running():
        for n in range(40):
            await asyncio.sleep(1)
            await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"n": str(n)}})
        await asyncio.sleep(1)
        assert max(event["count"] for event in harness.events()) == 25
    assert sorted(event["involvedObject"]["name"] for event in harness.events()) == ["one", "two"]


VALID_REPLIES = [  # a response, and its status, resync delay and `finalized`
    (b'{"status": {"a": 1}, "children": [], "resyncAfterSeconds": 3, "finalized": true}', ({"a": 1}, 3.0, True)),
    (b'{"status": {"any": {"thing": [null, 1.5]}}}', ({"any": {"thing": [None, 1.5]}}, 0.0, False)),
    (b'{"resyncAfterSeconds": 0.25}', ({}, 0.25, False)),
    (b"{}", ({}, 0.0, False)),
    (b"null", ({}, 0.0, False)),
    (b'{"status": null, "children": null, "resyncAfterSeconds": null, "finalized": null}', ({}, 0.0, False)),
]


@pytest.mark.parametrize(("raw", "expected"), VALID_REPLIES)
def test_replies_that_decode(raw, expected):
    """metacontroller.md §2.4: null means missing. The contents of `status` are not checked."""
    reply = parse_composite_reply(raw)
    assert (reply.status, reply.resync_after, reply.finalized) == expected


@pytest.mark.parametrize(
    "raw",
    [
        b"",
        b"[]",
        b'"text"',
        b"{} {}",
        b'{"Status": {}}',
        b'{"events": []}',
        b'{"labels": {}}',
        b'{"status": {}, "status": {}}',
        b'{"status": {"a": 1, "a": 2}}',
        b'{"status": []}',
        b'{"status": "Active"}',
        b'{"children": {}}',
        b'{"resyncAfterSeconds": "5"}',
        b'{"resyncAfterSeconds": true}',
        b'{"resyncAfterSeconds": NaN}',
        b'{"status": {"a": Infinity}}',
        b'{"status": {"a": 1e999}}',
        b'{"finalized": 1}',
        b'{"finalized": "true"}',
        b'{"children": [null]}',
        b'{"status": {}',
        b"<html>",
        b'{"status": {"a": "\xff"}}',
    ],
)
def test_replies_that_do_not_decode(raw):
    """metacontroller.md §2.5: the replies of v2 are decoded strictly by default."""
    with pytest.raises(WebhookError):
        parse_composite_reply(raw)


def test_a_null_child_is_reported_as_a_crash_of_the_real_metacontroller():
    with pytest.raises(WebhookError, match=r"children\[0\] is null, which crashes the real"):
        parse_composite_reply(b'{"children": [null]}')
    with pytest.raises(WebhookError, match=r"relatedResources\[0\] is null, which crashes the real"):
        parse_customize_reply(b'{"relatedResources": [null]}')


def test_child_resources_are_refused():
    with pytest.raises(UnsupportedError, match="does not support child resources"):
        parse_composite_reply(b'{"children": [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "x"}}]}')


@pytest.mark.parametrize(
    "rule",
    [
        b'{"name": "x"}',
        b'{"names": "x"}',
        b'{"names": [1]}',
        b'{"namespace": 5}',
        b'{"labelSelector": []}',
        b'{"labelSelector": {"matchLabel": {}}}',
        b'{"labelSelector": {"matchLabels": {"a": 1}}}',
        b'{"labelSelector": {"matchExpressions": [{"key": "a", "operator": "Equals", "values": ["x"]}]}}',
        b'{"labelSelector": {"matchExpressions": [{"key": "a", "operator": "In"}]}}',
        b'{"namespaceSelector": {}}',
        b'{"names": ["a"], "names": ["b"]}',
        b"[]",
    ],
)
def test_an_invalid_rule_for_related_resources_is_refused(rule):
    """metacontroller.md §2.5: `responseUnMarshallMode: loose` would ignore a misspelled field and select all."""
    with pytest.raises((WebhookError, UnsupportedError)):
        parse_customize_reply(b'{"relatedResources": [' + rule + b"]}")


@pytest.mark.parametrize("raw", [b"[]", b'[{"apiVersion": "v1"}]', b'{"related": []}', b'{"relatedResources": {}}'])
def test_a_bare_list_is_no_customize_reply(raw):
    with pytest.raises(WebhookError):
        parse_customize_reply(raw)


@pytest.mark.parametrize("raw", [b"{}", b"null", b'{"relatedResources": null}', b'{"relatedResources": []}'])
def test_a_customize_reply_without_related_resources_is_valid(raw):
    assert parse_customize_reply(raw) == ()
