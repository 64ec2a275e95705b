"""The webhook routes: the form of their replies, the errors for invalid calls, and what they log and count.

`harness.engine` is a fake that records its `calls`. It returns or raises its `sync_reply`, `finalize_reply` and, for
`customize`, its `rules`. `hook_call` returns the body of a call from Metacontroller, by default for a VPC.
"""

from __future__ import annotations

import json

import pytest

from hooks.common.webhook_api.replies import CustomizeReply, RelatedRule, RetryLater, SyncReply
from hooks.server import ServerLimits
from tests.unit.server.harness import API, WebhookHarness, hook_call, vpc
from tests.unit.server.invalid_bodies import INVALID_BODIES, _deeply_nested_call


@pytest.fixture
def harness():
    return WebhookHarness()


async def test_a_sync_reply_has_status_and_children_but_not_finalized(harness):
    harness.engine.sync_reply = SyncReply(status={"phase": "Active", "x": 1}, resyncAfterSeconds=12.5)
    response = await harness.post("sync")
    assert response.status_code == 200
    assert response.headers["content-type"] == "application/json"
    assert response.json() == {"status": {"phase": "Active", "x": 1}, "children": [], "resyncAfterSeconds": 12.5}


async def test_finalized_is_removed_from_a_sync_reply(harness):
    harness.engine.sync_reply = harness.engine.finalize_reply
    assert "finalized" not in (await harness.post("sync")).json()


async def test_a_finalize_reply_carries_finalized(harness):
    response = await harness.post("finalize", hook_call(finalizing=True))
    assert response.json() == {
        "status": {"phase": "Deleted"},
        "children": [],
        "resyncAfterSeconds": 0,
        "finalized": True,
    }
    assert harness.engine.calls[0].request.finalizing


async def test_a_sync_reply_from_finalize_means_not_finalized(harness):
    harness.engine.finalize_reply = SyncReply(status={"phase": "Deleting"}, resyncAfterSeconds=5)
    assert (await harness.post("finalize")).json()["finalized"] is False


async def test_the_engine_gets_the_object_its_related_ones_and_a_deadline():
    harness = WebhookHarness(ServerLimits(budget=8))  # the seconds for a pass
    related = {f"Project.{API}": {"team-blue/p": {"metadata": {}}}}
    await harness.post("sync", hook_call(vpc(status={"phase": "Creating"}), related=related))
    hook, received, deadline = harness.engine.calls[0]
    assert (hook, received.parent.metadata.uid, received.parent.status) == ("sync", "u-1", {"phase": "Creating"})
    assert received.related == related
    assert deadline.at - harness.clock.monotonic() == pytest.approx(8, abs=0.1)


@pytest.mark.parametrize(("delay", "header"), [(3, "3"), (0, "1"), (-4, "1"), (1.2, "2")])
async def test_retry_later_becomes_a_429_with_whole_seconds_above_zero(harness, delay, header):
    harness.engine.sync_reply = RetryLater(delay, "a create is pending")
    response = await harness.post("sync")
    assert (response.status_code, response.headers["retry-after"]) == (429, header)
    assert response.json()["error"] == "a create is pending"


async def test_related_rules_have_no_null_values(harness):
    rules = [
        RelatedRule(apiVersion="v1", resource="namespaces", names=["team-blue"]),
        RelatedRule(apiVersion=API, resource="vpcs", labelSelector={"matchLabels": {"a": "b"}}),
    ]
    harness.engine.rules = CustomizeReply(relatedResources=rules)
    assert (await harness.post("customize")).json() == {
        "relatedResources": [
            {"apiVersion": "v1", "resource": "namespaces", "names": ["team-blue"]},
            {"apiVersion": API, "resource": "vpcs", "labelSelector": {"matchLabels": {"a": "b"}}},
        ]
    }


@pytest.mark.parametrize("name", INVALID_BODIES)
@pytest.mark.parametrize("hook", ["sync", "finalize"])
async def test_an_invalid_hook_call_gets_a_400_and_does_not_reach_the_engine(harness, hook, name):
    response = await harness.post(hook, INVALID_BODIES[name])
    assert response.status_code == 400
    assert set(response.json()) == {"error", "hint"}
    assert not harness.engine.calls


@pytest.mark.parametrize("name", ["no metadata.uid", "another kind", "truncated", "too deep"])
async def test_customize_also_rejects_invalid_calls(harness, name):
    assert (await harness.post("customize", INVALID_BODIES[name])).status_code == 400
    assert not harness.engine.calls


async def test_an_error_names_the_field_but_not_its_value(harness):
    response = await harness.post("sync", hook_call(vpc(spec="s3cr3t-value")))
    assert "parent.spec" in response.json()["error"]
    assert "s3cr3t" not in response.text + harness.log_stream.getvalue()


async def test_moderate_nesting_is_accepted(harness):
    assert (await harness.post("sync", _deeply_nested_call(50))).status_code == 200


@pytest.mark.parametrize("has_length", [True, False])  # a Content-Length header
async def test_a_body_over_the_limit_gets_a_413(has_length):
    harness = WebhookHarness(ServerLimits(body=2000))
    body = json.dumps(hook_call(vpc(spec={"x": "y" * 2000}))).encode()

    async def parts():
        for at in range(0, len(body), 100):
            yield body[at : at + 100]

    request = harness.post("sync", body) if has_length else harness.client.post("/v2/vpcs/sync", content=parts())
    response = await request
    assert response.status_code == 413
    assert "body-limit" in response.json()["hint"]
    assert not harness.engine.calls
    assert (await harness.post("sync")).status_code == 200


async def test_an_exception_gets_a_500_and_its_traceback_is_only_in_the_log(harness):
    harness.engine.sync_reply = ZeroDivisionError("password=hunter2")
    response = await harness.post("sync")
    assert response.status_code == 500
    assert response.json() == {"error": "internal error", "hint": "see the operator's log for details"}
    failed, line = harness.log()  # the entry for the exception, and the entry for the pass
    assert "ZeroDivisionError" in failed["exception"]
    assert "hunter2" not in failed["exception"]
    assert (failed["name"], line["outcome"]) == ("net-a", "error")


async def test_an_exception_in_customize_gets_a_500(harness):
    harness.engine.rules = RuntimeError("x")
    assert (await harness.post("customize")).status_code == 500


async def test_a_reply_that_is_not_valid_json_gets_a_500(harness):
    harness.engine.sync_reply = SyncReply(status={"phase": object()})
    assert (await harness.post("sync")).status_code == 500


@pytest.mark.parametrize(
    ("method", "path", "status"),
    [
        ("POST", "/v2/vpcs/sync/", 404),
        ("POST", "/v2/vpcs", 404),
        ("POST", "/v1/vpcs/sync", 404),
        ("POST", "/v2/subnets/sync", 404),
        ("POST", "/V2/vpcs/sync", 404),
        ("GET", "/v2/vpcs/sync", 405),
        ("POST", "/healthz", 405),
    ],
)
async def test_unknown_paths_and_methods_get_a_json_error_with_a_hint(method, path, status):
    response = await WebhookHarness().client.request(method, path)
    assert response.status_code == status
    assert set(response.json()) == {"error", "hint"}


async def test_each_pass_writes_one_log_line_and_is_counted_once_in_the_metrics(harness):
    creating = [{"type": "Creating", "status": "True", "reason": "Synchronizing"}]
    harness.engine.sync_reply = SyncReply(
        status={"phase": "Active", "conditions": [{"type": "Active", "status": "True", "reason": "Done"}]}
    )
    await harness.post("sync", hook_call(vpc(status={"phase": "Creating", "conditions": creating})))
    (line,) = harness.log()
    expected = {
        "message": "pass", "level": "INFO", "kind": "VPC", "namespace": "team-blue", "name": "net-a", "uid": "u-1",
        "resourceVersion": "41", "generation": 3, "finalizing": False, "hook": "sync", "outcome": "ok",
    }  # fmt: skip
    assert expected.items() <= line.items()
    assert line["ms"] >= 0
    assert line["timestamp"].startswith("2026-07-01T08:00:0")
    assert harness.metric("aruba_hook_duration_seconds_count", kind="VPC", hook="sync", outcome="ok") == 1
    assert harness.metric("aruba_phase_transitions_total", kind="VPC", **{"from": "Creating", "to": "Active"}) == 1
    labels = {"previous_phase": "Creating", "previous_reason": "Synchronizing", "phase": "Active", "reason": "Done"}
    assert (
        harness.metric("aruba_reconcile_step_duration_seconds_count", resource_kind="VPC", result="success", **labels)
        == 1
    )


async def test_an_unchanged_phase_is_not_counted_as_a_transition(harness):
    await harness.post("sync", hook_call(vpc(status={"phase": "Active"})))
    assert harness.metric("aruba_phase_transitions_total", kind="VPC", **{"from": "Active", "to": "Active"}) == 0
