"""No error may erase an ID from the status, and each state of a cloud resource maps to a phase and conditions."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.clock import seeded_random
from hooks.common.reconcile.reply_cache import MAX_LAG
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import SPEC_EDITS  # a valid change of the spec, by kind
from tests.support.manual_calls import MANUAL_HOOKS, HookCaller, HookResponse, manual_calls
from tests.support.time import EPOCH
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

NOT_FOUND = {"title": "Not Found", "status": 404}
INVALID = {"title": "Bad Request", "status": 400, "errors": [{"fieldName": "Name", "errorMessage": "is not liked"}]}
UPDATING = {"title": "Bad Request", "status": 400, "errors": [{"fieldName": "Status", "errorMessage": "is Updating"}]}
HTML = {"text": "<html><body>Bad gateway</body></html>", "headers": {"content-type": "text/html"}}
FAULTS: dict[str, Object] = {
    "invalid": {"status": 400, "body": INVALID},
    "not ready": {"status": 400, "body": UPDATING},
    "bare 400": {"status": 400, "body": {"title": "Vpc.Read.InvalidStatus", "status": 400}},
    "html 400": {"status": 400, **HTML},
    "401": {"status": 401, "body": {"title": "Unauthorized"}},
    "403": {"status": 403, "body": {"title": "Forbidden"}},
    "404": {"status": 404, "body": NOT_FOUND},
    "html 404": {"status": 404, **HTML},
    "405": {"status": 405},
    "408": {"status": 408},
    "409": {"status": 409, "body": {"title": "Conflict"}},
    "413": {"status": 413},
    "422": {"status": 422},
    "429": {"status": 429, "headers": {"retry-after": "7"}},
    "500": {"status": 500, "body": {}},
    "html 502": {"status": 502, **HTML},
    "503": {"status": 503, "headers": {"retry-after": "3"}},
    "not JSON": {"status": 200, "text": "yes"},
    "JSON list": {"status": 200, "body": []},
    "request lost": {"drop": "before"},
    "response lost": {"drop": "after"},
    "slow": {"delay": 40},
}
FAULT_TARGETS: dict[str, list[Object]] = {  # the `match` of the fault rules for each group of requests
    "everything": [{}],
    "reads": [{"method": "GET"}],
    "writes": [{"method": method} for method in ("PUT", "POST", "DELETE")],
    "token": [{"path": "/token$"}],
}
CONDITIONS_BY_MOMENT = {
    "CREATED": {"Creating": ("True", "Synchronizing")},
    "ACTIVE": {},
    "DELETING": {"Creating": ("False", "Synchronized"), "Deleting": ("True", "Synchronizing")},
}
"""Three moments in the life of an object, each with the status and the reason of its phase conditions."""


def id_fields(status: Object) -> Object:
    return {key: value for key, value in status.items() if key.endswith(("ID", "IDs"))}


def status_at(status: Object, moment: str) -> Object:
    """Returns the status of an Active object as it was in an earlier or later phase."""
    if not CONDITIONS_BY_MOMENT[moment]:
        return dict(status)
    phase = list(CONDITIONS_BY_MOMENT[moment])[-1]
    conditions = [
        {
            "type": name,
            "status": value,
            "reason": reason,
            "message": "",
            "observedGeneration": 1,
            "lastTransitionTime": EPOCH.strftime("%Y-%m-%dT%H:%M:%SZ"),
        }
        for name, (value, reason) in CONDITIONS_BY_MOMENT[moment].items()
    ]
    started = EPOCH.strftime("%Y-%m-%dT%H:%M:%S.000Z")
    return {**status, "phase": phase, "phaseStartTime": started, "conditions": conditions}


async def _start_fault(caller: HookCaller, target: str, then: Object) -> None:
    """Replaces the cloud's fault rules, and starts a new replica, whose empty cache cannot hide the fault."""
    await caller.system.admin("DELETE", "faults")
    await caller.system.inject_faults(*({"match": match, "then": then} for match in FAULT_TARGETS[target]))
    caller.system.start_hooks(MANUAL_HOOKS)


@pytest.mark.parametrize("finalizing", [False, True], ids=["sync", "finalize"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(12)
@pytest.mark.sample(2)
async def test_no_error_erases_an_id_from_the_status(kind: str, finalizing: bool) -> None:
    """With each fault on each group of cloud requests, the webhook returns 429, 503, or a status with all IDs."""
    async with manual_calls(kind, settled=True) as caller:  # settled: the subject is Active
        status = (await caller.live_object())["status"]  # the parent of a call is the stored object
        await caller.system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS.get(kind, {})})
        if kind == "CloudServer":
            await caller.sync()  # updates the labels for its new references; the next call sends the change
        if finalizing:
            await caller.system.delete(kind, kinds.name(kind))
        rng = seeded_random(12)
        lost, successes = [], 0
        for target in FAULT_TARGETS:
            for fault, then in FAULTS.items():
                moment = list(CONDITIONS_BY_MOMENT)[int(rng.uniform(0, len(CONDITIONS_BY_MOMENT)))]
                before = status_at(status, moment)
                await _start_fault(caller, target, then)
                await caller.write_status(before)
                response = await caller.call("finalize" if finalizing else "sync", await caller.live_object())
                successes += response.code == 200
                if not keeps_ids(response, before):
                    lost.append((target, fault, moment, response))
        assert lost == []
        assert successes > len(FAULTS)  # enough responses had a status to check


def keeps_ids(response: HookResponse, before: Object) -> bool:
    if response.code != 200:
        return response.code in (429, 503)
    kept = id_fields(before)
    return {key: response.status.get(key) for key in kept} == kept


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(12)
async def test_calls_with_an_outdated_object_after_a_create_keep_the_id(kind: str) -> None:
    """There is no second POST. No response is a 200 with a status without the ID (protocol §6)."""
    async with manual_calls(kind) as caller:
        await caller.sync_until_create_pending("none")  # "none": no POST was sent yet; the next call sends it
        before = await caller.live_object()
        resource_id = (await caller.sync()).status["resourceID"]
        stale = {**await caller.live_object(), "status": {}}
        without_annotations = {**before, "status": {}, "metadata": {**before["metadata"], "annotations": {}}}
        responses = [await caller.call("sync", parent) for parent in (stale, stale, without_annotations)]
        assert all(
            response.code == 429 or response.status.get("resourceID") == resource_id for response in responses
        ), responses
        await asyncio.sleep(MAX_LAG + 1)  # the webhooks now assume that their reply was lost, and return no 429
        again = await caller.call("sync", stale)
        assert again.status["resourceID"] == resource_id
        assert len(await kinds.create_requests(caller.system, kind)) == 1


CHANGING_STATES = ["InCreation", "Creating", "Updating", "Provisioning", "Disabling", "Enabling", "Pending"]
FINAL_STATES = ["Active", "Running", "Stopped", "NotUsed", "Reserved", "InUse", "Used", "active", "NOTUSED"]
FAILED_STATES = ["Failed", "Error", "Disabled"]
UNKNOWN_STATES = ["Quarantined", "Active ", "42"]
Summary = tuple[str, str, str, str]
"""The phase, the status and the reason of Ready, and the status of Stalled."""
SUMMARY_BY_STATE: dict[str | None, Summary] = {
    **dict.fromkeys(CHANGING_STATES, ("Updating", "False", "Updating", "False")),
    **dict.fromkeys(FINAL_STATES, ("Active", "True", "Available", "False")),
    **dict.fromkeys(FAILED_STATES, ("Failed", "False", "CloudFailed", "True")),
    **dict.fromkeys(UNKNOWN_STATES, ("Updating", "Unknown", "UnknownState", "False")),
    "Deleting": ("Updating", "False", "BeingDeleted", "False"),
    "": ("Updating", "False", "Updating", "False"),
    None: ("Updating", "False", "Updating", "False"),
}
AVAILABLE: Summary = ("Active", "True", "Available", "False")


def expected_summary(kind: str, state: str | None) -> Summary:
    """Projects show no state, key pairs need none, and a ScheduledJob may be Disabled."""
    if kind == "Project" or (kind == "KeyPair" and not state) or (kind, state) == ("ScheduledJob", "Disabled"):
        return AVAILABLE
    return SUMMARY_BY_STATE[state]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(33)
@pytest.mark.sample(1)
async def test_each_state_of_an_active_resource_gives_the_right_phase_and_conditions(kind: str) -> None:
    """An unknown state sets Ready to Unknown (protocol §12.1). Nothing is sent for any state."""
    async with manual_calls(kind, settled=True) as caller:
        parent = await caller.live_object()
        resource = caller.system.simulator.world.store.find(parent["status"]["resourceID"])
        since = await last_call_number(caller.system)
        actual, wanted, resync = {}, {}, {}
        for state in SUMMARY_BY_STATE:
            resource.state = state  # changes the simulated cloud directly
            caller.system.start_hooks(MANUAL_HOOKS)  # a new replica without a cache
            response = await caller.call("sync", parent)
            actual[state] = summarize(response)
            wanted[state] = expected_summary(kind, state)
            resync[state] = response.body["resyncAfterSeconds"]
        assert actual == wanted
        assert await caller.system.writes(since) == []
        if kind != "Project":
            assert {resync[state] for state in UNKNOWN_STATES} == {15.0}  # seconds until the next pass


def summarize(response: HookResponse) -> Summary:
    item = {"status": response.status}
    ready = condition(item, "Ready")
    return response.status["phase"], ready["status"], ready["reason"], condition(item, "Stalled")["status"]


@pytest.mark.parametrize("kind", kinds.WITH_STATE)
@pytest.mark.field_case(33)
@pytest.mark.sample(1)
async def test_each_state_of_a_new_resource_gives_the_right_phase_and_conditions(kind: str) -> None:
    """The same states before the object was ever Active: it shows Provisioning instead of Updating."""
    async with manual_calls(kind, settled=True) as caller:
        parent = await caller.live_object()
        resource = caller.system.simulator.world.store.find(parent["status"]["resourceID"])
        await asyncio.sleep(60)
        await caller.write_status(status_at(parent["status"], "CREATED"))
        provisioning = await caller.live_object()
        actual = {}
        for state in SUMMARY_BY_STATE:
            resource.state = state
            caller.system.start_hooks(MANUAL_HOOKS)
            actual[state] = summarize(await caller.call("sync", provisioning))
        expected = {
            state: tuple("Provisioning" if part == "Updating" else part for part in expected_summary(kind, state))
            for state in SUMMARY_BY_STATE
        }
        assert actual == expected


async def test_the_older_reading_does_not_end_the_phase_active(monkeypatch: pytest.MonkeyPatch) -> None:
    """Two replicas read the resource within the same second, before and after it became ready."""
    monkeypatch.setattr("hooks.aruba.engine.reply_delay.MAX_POLL_WAIT", 0)  # a call does not wait to poll again
    async with manual_calls("VPC") as caller:
        caller.system.start_hooks("other.test")  # a second replica, at this host name
        await caller.sync_until_create_pending("none")  # "none": no POST was sent yet; the next call sends it
        await asyncio.sleep(1 - caller.system.clock.monotonic() % 1)  # until the next whole second
        await caller.write_status((await caller.sync()).status)
        await asyncio.sleep(0.31)  # the VPC is not ready yet
        assert (await caller.sync("other.test")).status["phase"] == "Creating"
        await asyncio.sleep(0.2)  # it is ready now, still within the same second
        await caller.write_status((await caller.sync()).status)
        assert (await caller.live_object())["status"]["phase"] == "Active"
        assert (await caller.sync("other.test")).status["phase"] == "Active"
