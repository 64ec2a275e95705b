"""Lost or incomplete responses to a create must not lead to a second resource."""

from __future__ import annotations

import asyncio
import json
from datetime import datetime
from typing import Any

import pytest
from starlette.responses import JSONResponse

from hooks.common.http import ConnectError, Request, Response
from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import SPEC_EDITS  # a valid change of the spec, by kind
from tests.support.faults import Fault, inject, matching
from tests.support.kinds import (
    apply_with_create_fault,
    assert_created_once,
    delete_subject,
    inject_create_fault,
    live_subject,
    subject_status,
)
from tests.support.manual_calls import HookCaller, kill_operator, restart_operator
from tests.support.status_samples import Sample, SubjectRecorder
from tests.support.system import CLOUD, System, running_system
from tests.support.tenants import annotate_subject, until_subject_has_reason

pytestmark = pytest.mark.every_kind


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(41)
async def test_the_resource_is_found_by_its_tag_if_the_response_to_the_post_is_lost(kind: str) -> None:
    async with running_system() as system:
        await apply_with_create_fault(system, kind, {"delay": 0.5, "drop": "after"})
        await system.until(system.all_active, within=20)
        await assert_created_once(system, kind)


async def send_half_of_the_body(app: Any, scope: Any, receive: Any, send: Any) -> None:
    async def send_half(message: Any) -> None:
        body = message.get("body", b"")
        await send({**message, "body": body[: len(body) // 2], "more_body": True} if body else message)
        if body:
            raise ConnectionError

    await app(scope, receive, send_half)


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(41)
async def test_the_resource_is_found_by_its_tag_after_half_a_response_to_the_post(kind: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        inject(system.net, CLOUD, send_half_of_the_body, matching("POST", "Aruba"))  # any create in a project
        await system.apply_until_active(item, within=20)
        await assert_created_once(system, kind)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore is sent again only with a new consent
@pytest.mark.parametrize("with_crash", [False, True])
@pytest.mark.field_case(2, 41)
@pytest.mark.sample(2)
async def test_a_post_that_never_arrives_is_repeated_after_the_propagation_window(kind: str, with_crash: bool) -> None:
    """Nothing was created. The operator searches for the whole propagation window before it sends one more POST."""
    async with running_system() as system:
        await apply_with_create_fault(system, kind, {"delay": 0.5, "drop": "before"}, times=1)  # the request is lost
        if with_crash:
            await system.until(lambda: kinds.was_create_sent(system, kind))
            kill_operator(system)
            await asyncio.sleep(5)
            restart_operator(system)
        await system.until(system.all_active, within=120)
        first, second = (datetime.fromisoformat(row["time"]) for row in await kinds.create_requests(system, kind))
        assert 60 <= (second - first).total_seconds() < (100 if with_crash else 80)  # the window is 60 s
        # The GETs since the first POST, whose sequence number is "n".
        lookups = await system.calls((await kinds.create_requests(system, kind))[0]["n"], method="GET")
        assert len([row for row in lookups if datetime.fromisoformat(row["time"]) < second]) >= 3  # several searches
        assert len(await kinds.resources_ever_created(system, kind)) == 1


class RefusedConnections:
    """Refuses a number of connections for POSTs to a collection."""

    def __init__(self, system: System, kind: str, times: int) -> None:
        self.remaining = times
        self._segment = f"/{kinds.KINDS[kind].collection.name}"  # such as "vpcs"
        self._pass_on = system.net.handle_async_request
        system.net.handle_async_request = self  # type: ignore[method-assign]

    async def __call__(self, request: Request) -> Response:
        is_create = request.url.host == CLOUD and request.method == "POST" and request.url.path.endswith(self._segment)
        if is_create and self.remaining:
            self.remaining -= 1
            raise ConnectError("connection refused", request=request)
        return await self._pass_on(request)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(41)
async def test_a_refused_connection_is_retried_without_the_propagation_window(kind: str) -> None:
    """A refused connection proves that no POST was sent. The operator retries with pauses, without the window."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        refusals = RefusedConnections(system, kind, times=5)
        began = system.clock.monotonic()
        await system.apply(item)
        await system.until(lambda: refusals.remaining == 1, within=30)
        await asyncio.sleep(0.5)
        # The annotation create-pending begins with "none" while no POST counts as sent.
        assert HookCaller.create_pending(await live_subject(system, kind)).startswith("none ")
        subject = await until_subject_has_reason(system, kind, "ApiUnreachable", within=0)
        assert subject["status"]["phase"] == "Creating"
        await system.until(system.all_active, within=40)
        assert system.clock.monotonic() - began < 45  # seconds, less than the window
        assert refusals.remaining == 0
        assert [row["status"] for row in await kinds.create_requests(system, kind)] == [201]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(41)
@pytest.mark.cloud_keeps_tags
async def test_updates_and_deletes_with_lost_responses_are_not_repeated(kind: str) -> None:
    """The cloud performs each PUT, action and DELETE. The operator reads the result and does not repeat the request."""
    lost = {"delay": 0.5, "drop": "after"}
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        for verb in ("PUT", "POST", "DELETE"):
            await system.inject_faults({"match": {"method": verb, "path": f"/{resource}(/|$)"}, "then": lost})
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS.get(kind, {})})
        await asyncio.sleep(60)
        assert (await until_subject_has_reason(system, kind, "Available", within=0))["status"]["phase"] == "Active"
        assert len(await system.writes(since)) == (1 if kind in SPEC_EDITS else 0)
        await delete_subject(system, kind, within=200)
        assert len(await kinds.deleted_paths(system)) == 1


@pytest.mark.parametrize("omission", ["noUri", "noStatus", "noBody", "204"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(43)
@pytest.mark.sample(4)
async def test_a_response_to_the_post_without_some_fields_causes_no_second_post(kind: str, omission: str) -> None:
    """The response has no URI, no state or no body. The operator sends one POST and reads the rest."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.set_quirks(thinCreate=omission)  # what the response to a create lacks; "204" has no body
        await system.apply_until_active(item, within=20)
        await assert_created_once(system, kind)
        if kind == "ElasticIP":
            assert (await subject_status(system, kind))["address"].startswith("203.0.113.")  # the simulator's range


READY_AT_ONCE = ("Project", "KeyPair")
"""Kinds that are ready as soon as they exist."""

WRONG_ADDRESS = "198.51.100.66"


def respond_with_wrong_values(state: str | None) -> Fault:
    """Performs a create, and puts this state and a wrong address into its response."""

    async def handle(app: Any, scope: Any, receive: Any, send: Any) -> None:
        messages: asyncio.Queue[Any] = asyncio.Queue()
        await app(scope, receive, messages.put)
        body = json.loads(b"".join(messages.get_nowait().get("body", b"") for _ in range(messages.qsize())))
        body["properties"] |= {"address": WRONG_ADDRESS, "networkInterfaces": [{"ips": [WRONG_ADDRESS]}]}
        await JSONResponse(body | {"status": {"state": state}}, 201)(scope, receive, send)

    return handle


@pytest.mark.parametrize("state", ["", "Active", None], ids=["empty", "active", "null"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(43)
@pytest.mark.sample(3)
async def test_wrong_values_in_the_response_to_the_post_never_reach_the_status(kind: str, state: str | None) -> None:
    """The response says that the resource is ready, while a GET shows InCreation for eight seconds.

    The object becomes Ready only after a GET shows it. No value of the first response appears in the status.
    """
    late = {operation: AfterSeconds(8) for operation in ("create", "createBootable")}
    slow = FAST if kind in READY_AT_ONCE else Timings({**FAST.durations, kind: {**FAST.durations[kind], **late}})
    history = SubjectRecorder(kind)  # keeps a `Sample` of the subject at every write
    async with running_system(delivery=history, timings=slow) as system:
        item = await kinds.create_prerequisites(system, kind)
        history.system = system  # starts the recording
        creates = matching("POST", kinds.collection_pattern(kind))
        injection = inject(system.net, CLOUD, respond_with_wrong_values(state), creates)
        await system.apply_until_active(item, within=60)
    assert len(injection.requests) == 1
    assert [sample.item for sample in history.samples if is_ready(sample) and not sample.settled] == []
    with_id = [sample for sample in history.samples if (sample.item.get("status") or {}).get("resourceID")]
    assert len(with_id) > 1
    assert with_id[0].settled == (kind in READY_AT_ONCE)  # settled: the resource was ready in the cloud
    assert is_ready(history.samples[-1])
    assert [sample.item for sample in history.samples if WRONG_ADDRESS in str(sample.item)] == []


def is_ready(sample: Sample) -> bool:
    return condition(sample.item, "Ready").get("status") == "True"


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_an_older_create_pending_annotation_causes_no_second_create(kind: str) -> None:
    """The annotation is reset to its value from before the POST, while listings do not show the resource yet."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(60)  # what the object needs is visible by now
        await inject_create_fault(system, kind, {"drop": "after"}, times=1)
        await system.set_quirks(listLag=50)  # seconds until lists show a new resource
        await system.apply(item)
        await system.until(lambda: kinds.was_create_sent(system, kind), within=60)
        await until_subject_has_reason(system, kind, "CreateOutcomeUnknown", within=60)
        uid = (await live_subject(system, kind))["metadata"]["uid"]
        await annotate_subject(system, kind, create_pending=f"none {uid}")  # no POST was sent for this UID
        await system.until(system.all_active, within=200)
        assert len(await kinds.resources_ever_created(system, kind)) == 1
