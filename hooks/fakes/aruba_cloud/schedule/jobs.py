"""Scheduled jobs (api §8.18). They switch their server in the simulated time."""

from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from cronsim import CronSim, CronSimError

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.compute.server import CLOUD_SERVER
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.schedule.runs import record_run
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from hooks.fakes.aruba_cloud.validation import BodyReader, resolve_uri
from hooks.fakes.aruba_cloud.world import World

JOB = Kind("ScheduledJob", "jobs", "job", PROJECT, "Aruba.Schedule")
_OMITTED_METADATA = ("location", "linkedResources")
_POWER_STATES = {"poweron": ("Stopped", "Active"), "poweroff": ("Active", "Stopped")}
"""The state that the server must have, and the one that it gets."""


class JobRules(KindRules):
    kind = JOB
    regional = True
    delete_status = 200
    paused_state = "Disabled"

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader = request.properties
        once = reader.choice("scheduleJobType", ("OneShot", "Recurring")) == "OneShot"
        start = _read_time(reader, "scheduleAt", required=once)
        end = _read_time(reader, "executeUntil", required=not once)
        last = start if once else end
        if last is not None and last <= world.now():
            reader.add_error("scheduleAt" if once else "executeUntil", "must be in the future")
        return {
            "enabled": reader.flag("enabled") is not False,
            "scheduleJobType": "OneShot" if once else "Recurring",
            "scheduleAt": start and start.isoformat(),
            "executeUntil": end and end.isoformat(),
            "cron": None if once else _read_cron(reader),
            "steps": [_read_step(world, request)],
            "nextExecution": None,
            "deactiveReason": "None",
        }

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        uri = resource.properties["steps"][0]["resourceUri"]
        resource.hidden["server"] = resolve_uri(world, request.project, CLOUD_SERVER, uri, "resourceUri")
        resource.hidden["schedule"] = dict(resource.properties)  # tests may hide or respell what responses show

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        _schedule_next_run(world, resource, when, "Manual")

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """Only `enabled` changes. Aruba's Terraform provider says so, although the request has all properties."""
        enabled = properties.flag("enabled") is not False
        properties.choice("scheduleJobType", ("OneShot", "Recurring"))
        if len(properties.items("steps")) != 1:
            properties.add_error("steps", "exactly one step is expected")
        properties.check()
        resource.properties["enabled"] = enabled

    def on_updated(self, world: World, resource: Resource, when: datetime) -> None:
        _schedule_next_run(world, resource, when, "Manual")

    def deleted_state(self, world: World) -> str | None:
        return world.quirks.deleted_job

    def adjust_body(self, body: Json) -> Json:
        body["metadata"] = {name: value for name, value in body["metadata"].items() if name not in _OMITTED_METADATA}
        del body["status"]["disableStatusInfo"]
        return body


def _read_time(reader: BodyReader, name: str, *, required: bool) -> datetime | None:
    text = reader.text(name, required=required)
    try:
        time = datetime.fromisoformat(text) if text else None
        return time and (time if time.tzinfo else time.replace(tzinfo=UTC)).astimezone(UTC)
    except (ValueError, OverflowError):
        reader.add_error(name, "a date and time is expected")
        return None


def _read_cron(reader: BodyReader) -> str:
    text = reader.text("cron") or ""
    if not _is_cron(text):
        reader.add_error("cron", "invalid cron expression")
    return text


def _is_cron(text: str) -> bool:
    try:
        CronSim(text, datetime.min.replace(tzinfo=UTC))
    except CronSimError:
        return False
    return len(text.split()) == 5  # the library also accepts seconds


def _read_step(world: World, request: CreateRequest) -> Json:
    steps = request.properties.items("steps")
    if len(steps) != 1:
        request.properties.add_error("steps", "exactly one step is expected")
    request.properties.check()
    step = BodyReader(steps[0], request.properties.findings)
    action, uri = (step.text("actionUri") or "").removeprefix("/"), step.text("resourceUri", required=True)
    if action not in _POWER_STATES:
        step.add_error("actionUri", "only poweron and poweroff are supported")
    fields = {"name": step.text("name"), "httpVerb": step.choice("httpVerb", ("POST",)), "body": None}
    request.properties.check()
    resolve_uri(world, request.project, CLOUD_SERVER, uri, "resourceUri")
    return fields | {"resourceUri": uri, "actionUri": f"/{action}"}


def _schedule_next_run(world: World, job: Resource, now: datetime, reason: str) -> None:
    """Sets the next run. `reason` tells why the job is disabled, if it is."""
    enabled = job.properties["enabled"] is not False
    due = _next_run(job.hidden["schedule"], now) if enabled else None
    job.properties |= {"nextExecution": due and due.isoformat(), "deactiveReason": "None" if enabled else reason}
    job.hidden["power"] = "Active" if enabled else "Disabled"
    # A resource has only one transition, so a copy of the job serves as the timer.
    timer = job.hidden.setdefault("timer", replace(job))
    timer.transition = None
    if due is not None:
        world.timeline.start(timer, AfterSeconds((due - now).total_seconds()), partial(_run_job, world, job), now)


def _next_run(schedule: Json, now: datetime) -> datetime | None:
    start = datetime.fromisoformat(schedule["scheduleAt"]) if schedule["scheduleAt"] else now
    if schedule["cron"] is None:
        return start if start > now else None
    end = datetime.fromisoformat(schedule["executeUntil"])
    due = next(CronSim(schedule["cron"], max(start, now)), None) if start.year < 9000 else None  # dates end with 9999
    return due if due is not None and due <= end else None


def _run_job(world: World, job: Resource, when: datetime) -> None:
    """Switches the server, unless it is busy or switched already. Disables a one-shot job, or one without a server."""
    if not job.alive or job.state == "Deleting":
        return
    server, schedule = job.hidden["server"], job.hidden["schedule"]
    from_state, to_state = _POWER_STATES[schedule["steps"][0]["actionUri"].removeprefix("/")]
    if job.properties["enabled"] is not False:
        record_run(job, when, success=server.alive and server.state in (from_state, to_state))
    if server.state == from_state and job.properties["enabled"] is not False:
        server.enter("Updating", when)
        duration = world.timings.duration(CLOUD_SERVER.name, "action")
        world.timeline.start(server, duration, partial(_finish_switch, server, to_state), when)
    if not server.alive or schedule["cron"] is None:
        job.properties["enabled"] = False
    _schedule_next_run(world, job, when, "None" if server.alive else "ResourceDeleted")
    if job.transition is None:
        job.enter(lifecycle.settled_state(job), when)


def _finish_switch(server: Resource, to_state: str, when: datetime) -> None:
    server.hidden["power"] = to_state
    server.enter(to_state, when)
