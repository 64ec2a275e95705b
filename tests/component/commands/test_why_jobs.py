"""`why` for a Job that has no Pods."""

from tests.support.component.app import job
from tests.support.component.commands import Commands

DEADLINE = "Job was active longer than specified deadline"


async def test_an_event_that_repeats_the_status_does_not_hide_why_no_pod_was_created(user):
    await user.deploy(job("migrate", ready_after="never"))
    await user.until_live("Job", "migrate")
    live = await user.live("Job", "migrate")
    involved = {"apiVersion": "batch/v1", "kind": "Job", "namespace": "default", "name": "migrate"}
    for minute, message in enumerate(("Error creating: exceeded quota", DEADLINE)):
        event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": f"e{minute}"}, "type": "Warning"}
        event |= {"message": message, "lastTimestamp": f"2026-01-01T00:0{minute}:00Z"}
        await user.apply(event | {"involvedObject": involved | {"uid": live["metadata"]["uid"]}})
    failed = {"type": "Failed", "status": "True", "reason": "DeadlineExceeded", "message": DEADLINE}
    await user.set_status("Job", "migrate", conditions=[failed])
    await user.until_status("Error", "migrate")
    assert "Last Event: Error creating: exceeded quota" in " ".join((await Commands(user)("component why app")).split())
