"""An object continues by itself if its stored status has a reason that the operator no longer gives."""

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.manual_calls import kill_operator
from tests.support.system import System, running_system


async def store_refusal(system: System, reason: str, phase: str) -> None:
    """Writes the status of a refused VPC, as the release ff77afbb has stored it."""
    item = await kinds.live_subject(system, "VPC")
    status, message = item.get("status", {}), "validation failed: it is not allowed"
    common = {"message": message, "observedGeneration": 1, "lastTransitionTime": item["metadata"]["creationTimestamp"]}
    refusal = [
        common | {"type": phase, "status": "True", "reason": "IntentionValidationFailed"},
        common | {"type": "Ready", "status": "False", "reason": reason},
        common | {"type": "Stalled", "status": "True", "reason": reason},
    ]
    others = [old for old in status.get("conditions", ()) if old["type"] not in (phase, "Ready", "Stalled")]
    item["status"] = status | {"phase": phase, "message": message, "conditions": [*others, *refusal]}
    response = await system.kube.put(f"{system.path(item)}/{kinds.name('VPC')}/status", json=item)
    assert response.status_code == 200, response.text


@pytest.mark.core
@pytest.mark.parametrize(
    ("reason", "phase"),
    [("TenantNotAllowed", "Active"), ("ReferenceNotPermitted", "Failed"), ("AdoptionNotAllowed", "Failed")],
)
async def test_an_object_with_a_removed_reason_becomes_ready(reason, phase):
    async with running_system(kinds=["VPC"]) as system:
        item = await kinds.create_prerequisites(system, "VPC")
        if phase == "Active":
            await system.apply_until_active(item)
        kill_operator(system)
        if phase != "Active":
            await system.apply(item)
        await store_refusal(system, reason, phase)
        system.operator = system.start_hooks()
        ready = await system.until_reason("VPC", kinds.name("VPC"), "Available", within=700)
        assert condition(ready, "Stalled").get("status") != "True"
        assert len(await kinds.create_requests(system, "VPC")) == 1
