"""No error may erase an ID from the status, and every state of the cloud has a meaning."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.clock import seeded_random
from hooks.common.reconcile.reply_cache import MAX_LAG
from tests.behaviour.create.test_concurrent_calls import CHANGED
from tests.support import kinds
from tests.support.checks import condition
from tests.support.manual_calls import MANUAL_HOOKS, HookCaller, HookResponse, manual_calls
from tests.support.time import EPOCH
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

PROBLEM = {"title": "Not Found", "status": 404}
WRONG = {"title": "Bad Request", "status": 400, "errors": [{"fieldName": "Name", "errorMessage": "is not liked"}]}
BUSY = {"title": "Bad Request", "status": 400, "errors": [{"fieldName": "Status", "errorMessage": "is Updating"}]}
HTML = {"text": "<html><body>Bad gateway</body></html>", "headers": {"content-type": "text/html"}}
BRANCHES: dict[str, Object] = {
    "invalid": {"status": 400, "body": WRONG},
    "not ready": {"status": 400, "body": BUSY},
    "bare 400": {"status": 400, "body": {"title": "Vpc.Read.InvalidStatus", "status": 400}},
    "html 400": {"status": 400, **HTML},
    "401": {"status": 401, "body": {"title": "Unauthorized"}},
    "403": {"status": 403, "body": {"title": "Forbidden"}},
    "404": {"status": 404, "body": PROBLEM},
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
    "other JSON": {"status": 200, "body": []},
    "cut before": {"drop": "before"},
    "cut after": {"drop": "after"},
    "slow": {"delay": 40},
}
WHERE: dict[str, Object] = {
    "everything": {},
    "reads": {"method": "GET"},
    "writes": {"method": "PUT|POST|DELETE"},
    "token": {"path": "/token$"},
}
REASONS = {
    "CREATED": {"Creating": ("True", "Synchronizing")},
    "ACTIVE": {},
    "DELETING": {"Creating": ("False", "Synchronized"), "Deleting": ("True", "Synchronizing")},
}


def identities(status: Object) -> Object:
    return {key: value for key, value in status.items() if key.endswith(("ID", "IDs"))}


def remembered(status: Object, moment: str) -> Object:
    """Returns the status of an Active object as it was in an earlier or later phase."""
    if not REASONS[moment]:
        return dict(status)
    phase = list(REASONS[moment])[-1]
    conditions = [
        {
            "type": name,
            "status": value,
            "reason": reason,
            "message": "",
            "observedGeneration": 1,
            "lastTransitionTime": EPOCH.strftime("%Y-%m-%dT%H:%M:%SZ"),
        }
        for name, (value, reason) in REASONS[moment].items()
    ]
    started = EPOCH.strftime("%Y-%m-%dT%H:%M:%S.000Z")
    return {**status, "phase": phase, "phaseStartTime": started, "conditions": conditions}


async def _start_fault(hand: HookCaller, where: str, then: Object) -> None:
    """Starts the fault and a new replica without a cache, so that the fault takes effect."""
    await hand.system.admin("DELETE", "faults")
    match = dict(WHERE[where])
    methods = str(match.pop("method", "")).split("|")
    await hand.system.inject_faults(
        *({"match": {**match, **({"method": method} if method else {})}, "then": then} for method in methods)
    )
    hand.system.start_hooks(MANUAL_HOOKS)


@pytest.mark.parametrize("finalizing", [False, True], ids=["sync", "finalize"])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(12)
async def test_no_error_erases_an_id_from_the_status(kind: str, finalizing: bool) -> None:
    """After every kind of fault at every place, the response is no 200, or it contains all IDs."""
    async with manual_calls(kind, settled=True) as hand:
        status = (await hand.parent())["status"]
        await hand.system.patch(kind, kinds.name(kind), {"spec": CHANGED.get(kind, {})})
        if kind == "CloudServer":
            await hand.sync()  # updates the labels for its new references; the next call sends the change
        if finalizing:
            await hand.system.delete(kind, kinds.name(kind))
        chance = seeded_random(12)
        lost, answered = [], 0
        for where in WHERE:
            for branch, then in BRANCHES.items():
                moment = list(REASONS)[int(chance.uniform(0, len(REASONS)))]
                before = remembered(status, moment)
                await _start_fault(hand, where, then)
                await hand.write_status(before)
                answer = await hand.call("finalize" if finalizing else "sync", await hand.parent())
                answered += answer.code == 200
                if not _kept(answer, before):
                    lost.append((where, branch, moment, answer))
        assert lost == []
        assert answered > len(BRANCHES)


def _kept(answer: HookResponse, before: Object) -> bool:
    if answer.code != 200:
        return answer.code in (429, 503)
    kept = identities(before)
    return {key: answer.status.get(key) for key in kept} == kept


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(12)
async def test_two_calls_with_an_outdated_parent_after_a_create(kind: str) -> None:
    """There is no second POST. No answer is a 200 with a status without the ID (protocol §6)."""
    async with manual_calls(kind) as hand:
        await hand.sync_until_create_pending("none")
        before = await hand.parent()
        made = (await hand.sync()).status["resourceID"]
        stale = {**await hand.parent(), "status": {}}
        unmarked = {**before, "status": {}, "metadata": {**before["metadata"], "annotations": {}}}
        answers = [await hand.call("sync", parent) for parent in (stale, stale, unmarked)]
        assert all(answer.code == 429 or answer.status.get("resourceID") == made for answer in answers), answers
        await asyncio.sleep(MAX_LAG + 1)
        again = await hand.call("sync", stale)
        assert again.status["resourceID"] == made
        assert len(await kinds.create_requests(hand.system, kind)) == 1


CHANGING = ["InCreation", "Creating", "Updating", "Provisioning", "Disabling", "Enabling", "Pending"]
SETTLED = ["Active", "Running", "Stopped", "NotUsed", "Reserved", "InUse", "Used", "active", "NOTUSED"]
BROKEN = ["Failed", "Error", "Disabled"]
STRANGE = ["Quarantined", "Active ", "42"]
Shown = tuple[str, str, str, str]
MEANING: dict[str | None, Shown] = {
    **dict.fromkeys(CHANGING, ("Updating", "False", "Updating", "False")),
    **dict.fromkeys(SETTLED, ("Active", "True", "Available", "False")),
    **dict.fromkeys(BROKEN, ("Failed", "False", "CloudFailed", "True")),
    **dict.fromkeys(STRANGE, ("Updating", "Unknown", "UnknownState", "False")),
    "Deleting": ("Updating", "False", "BeingDeleted", "False"),
    "": ("Updating", "False", "Updating", "False"),
    None: ("Updating", "False", "Updating", "False"),
}
EXISTING: Shown = ("Active", "True", "Available", "False")


def meaning(kind: str, state: str | None) -> Shown:
    """Returns phase, status and reason of Ready, and Stalled. Projects show no state, and key pairs need none."""
    if kind == "Project" or (kind == "KeyPair" and not state) or (kind, state) == ("ScheduledJob", "Disabled"):
        return EXISTING
    return MEANING[state]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(33)
async def test_states_of_an_active_resource(kind: str) -> None:
    """An unknown state sets Ready to Unknown (protocol §12.1). Nothing is sent for any state."""
    async with manual_calls(kind, settled=True) as hand:
        parent = await hand.parent()
        resource = hand.system.simulator.world.store.find(parent["status"]["resourceID"])
        since = (await hand.system.calls())[-1]["n"]
        shown, wanted, resync = {}, {}, {}
        for state in MEANING:
            resource.state = state
            hand.system.start_hooks(MANUAL_HOOKS)
            answer = await hand.call("sync", parent)
            shown[state] = _shown(answer)
            wanted[state] = meaning(kind, state)
            resync[state] = answer.body["resyncAfterSeconds"]
        assert shown == wanted
        assert await hand.system.writes(since) == []
        if kind != "Project":
            assert {resync[state] for state in STRANGE} == {15.0}


def _shown(answer: HookResponse) -> Shown:
    item = {"status": answer.status}
    ready = condition(item, "Ready")
    return answer.status["phase"], ready["status"], ready["reason"], condition(item, "Stalled")["status"]


@pytest.mark.parametrize("kind", kinds.STATEFUL)
@pytest.mark.field_case(33)
async def test_states_of_a_new_resource(kind: str) -> None:
    """The same states before the object was ever Active: it shows Provisioning instead of Updating."""
    async with manual_calls(kind, settled=True) as hand:
        parent = await hand.parent()
        resource = hand.system.simulator.world.store.find(parent["status"]["resourceID"])
        await asyncio.sleep(60)
        await hand.write_status(remembered(parent["status"], "CREATED"))
        young = await hand.parent()
        shown = {}
        for state in MEANING:
            resource.state = state
            hand.system.start_hooks(MANUAL_HOOKS)
            shown[state] = _shown(await hand.call("sync", young))
        expected = {
            state: tuple("Provisioning" if part == "Updating" else part for part in meaning(kind, state))
            for state in MEANING
        }
        assert shown == expected
