"""ScheduledJob: switches a server on or off, once or again and again. Only `enabled` can change (api §8.18)."""

from collections.abc import Mapping
from typing import Annotated, Any, Literal

from pydantic import Field

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.fields import without_none
from hooks.aruba.model.health import EventList, Health
from hooks.aruba.model.impossible import matches
from hooks.aruba.model.kind import Collection, Kind, Names, Put, ReferenceCheck, Refusal, Replace, Translation
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.marks import At, Column, Inherited, ReadBy, To
from hooks.aruba.model.schema import CommonStatus, LocatedSpec, Ref
from hooks.aruba.model.states import States
from hooks.common.kube_types.objects import Raw, dict_at, raw_at
from hooks.common.times import format_time, parse_time

ACTIONS = {"poweron": "PowerOn", "poweroff": "PowerOff"}


def in_utc(time: object) -> str | None:
    """Returns one spelling of a time. The cloud writes `+00:00` for `Z`."""
    parsed = parse_time(time)
    return format_time(parsed) if parsed else None


def _first_step(live: Live) -> Raw:
    return dict_at(live.get("steps"), 0)


def server_id(live: Live) -> str | None:
    return last_segment(_first_step(live).get("resourceUri")) or None


def read_action(live: Live) -> str | None:
    """Returns the action as the spec spells it. The cloud returns `/poweroff` for `poweroff`."""
    name = last_segment(_first_step(live).get("actionUri"))
    return ACTIONS.get(name, name) or None


def single_run_time(live: Live) -> str | None:
    """Returns the time of a one-shot job. For a recurring job, `scheduleAt` is its start, which the spec lacks."""
    return None if live.get("cron") else in_utc(live.get("scheduleAt"))


def end_time(live: Live) -> str | None:
    return in_utc(live.get("executeUntil")) if live.get("cron") else None


def next_run(live: Live) -> str | None:
    return in_utc(live.get("nextExecution"))


class ScheduledJobSpec(LocatedSpec):
    """Switches a server on or off, once or on a schedule."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("serverReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the server."""
    serverReference: Annotated[Ref, To("CloudServer"), At("server"), ReadBy(server_id), Column("Server")]
    """The server to switch on or off.

    The server must not set spec.powerState, because the operator would restore that state after each run.
    """
    action: Annotated[Literal["PowerOn", "PowerOff"], At("action"), ReadBy(read_action), Column("Action")]
    """What happens to the server."""
    cron: Annotated[str | None, At("cron"), Column("Cron"), Field(max_length=200)] = None
    """Minute, hour, day, month and weekday of the runs, in UTC, such as "0 20 * * 1-5". Requires spec.until."""
    until: Annotated[str | None, At("executeUntil"), ReadBy(end_time), Field(max_length=40)] = None
    """Time after which the job stops running, such as "2035-12-31T00:00:00Z"."""
    at: Annotated[str | None, At("scheduleAt"), ReadBy(single_run_time), Field(max_length=40)] = None
    """Time of a single run, instead of cron."""
    enabled: Annotated[bool, At("enabled"), Column("Enabled", type="boolean")] = True
    """Set it to false to pause the job."""


class ScheduledJobStatus(CommonStatus):
    """Observed state of a ScheduledJob."""

    nextExecution: Annotated[str | None, ReadBy(next_run), Column("Next run")] = None
    """Time of the next run."""
    lastResult: Annotated[str | None, Column("Last result", trailing=True)] = None
    """Result of the last run: Succeeded, Failed, Running, NotRun, or Unknown if the cloud does not tell.

    It does not affect Ready.
    """
    lastRunTime: str | None = None
    """Time when that run started."""


def start_time(run: Live) -> str | None:
    return in_utc(run.get("startedAt")) or in_utc(run.meta("creationDate"))


def read_last_run(run: Live) -> dict[str, str | None] | None:
    success = run.get("success")
    if isinstance(success, bool):
        return {"lastResult": "Succeeded" if success else "Failed", "lastRunTime": start_time(run)}
    if success is None and in_utc(run.get("startedAt")) and not run.get("terminatedAt"):
        return {"lastResult": "Running", "lastRunTime": start_time(run)}
    return None


def warn_if_failed(status: Mapping[str, Any]) -> str | None:
    if status.get("lastResult") != "Failed":
        return None
    run = f"the last run, at {status['lastRunTime']}," if status.get("lastRunTime") else "the last run"
    return f"{run} has failed: check the server's power state, and read the log of the run in the console"


def to_request(properties: Raw) -> Raw:
    """Builds the job's single step: from the server and the action for a create, from the cloud's step for a PUT."""
    live = Live({"properties": properties})
    step = {
        "name": _first_step(live).get("name") or "power",
        "resourceUri": raw_at(properties, "server.uri") or _first_step(live).get("resourceUri"),
        "actionUri": str(properties.get("action") or read_action(live)).lower(),
        "httpVerb": "POST",
    }
    return without_none(
        {
            "enabled": properties.get("enabled"),
            "scheduleJobType": "Recurring" if properties.get("cron") else "OneShot",
            "cron": properties.get("cron"),
            **{name: in_utc(properties.get(name)) for name in ("scheduleAt", "executeUntil")},
            "steps": [step],
        }
    )


def normalize(values: dict[str, Any]) -> dict[str, Any]:
    return {**values, "at": in_utc(values["at"]), "until": in_utc(values["until"])}


def server_has_no_power_state(spec: Mapping[str, Any]) -> str | None:
    text = "has spec.powerState, so the operator would undo each run of the job: remove that field from the server"
    return text if spec.get("powerState") else None


def disabled_note(spec: ScheduledJobSpec, live: Live) -> str | None:
    if live.state.lower() != "disabled" or live.get("enabled") is not True:
        return None
    return "the cloud reports Disabled although the job is enabled, so it may not run: check the account in the console"


def cron_advice(spec: ScheduledJobSpec) -> str:
    return f"The cloud does not accept spec.cron {spec.cron!r}: use numbers, and let each range go from low to high"


def _cron_field(value: str) -> str:
    item = f"([*]|({value})(-({value}))?)(/[1-9][0-9]?)?"
    return f"{item}(,{item})*"


_MONTHS = "0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)"
_WEEKDAYS = "[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)"
_CRON_FIELDS = ("[0-5]?[0-9]", "[01]?[0-9]|2[0-3]", "0?[1-9]|[12][0-9]|3[01]", _MONTHS, _WEEKDAYS)
_DAY = "(0[1-9]|1[0-2])-(0[1-9]|1[0-9]|2[0-8])|(0[13-9]|1[0-2])-(29|30)|(0[13578]|1[02])-31"
_DATE = f"(2[0-9]{{3}}-({_DAY})|20([02468][048]|[13579][26])-02-29)"
_CLOCK = "([01][0-9]|2[0-3]):[0-5][0-9]"
_TIME = f"{_DATE}T{_CLOCK}:[0-5][0-9]([.][0-9]+)?(Z|[+-]{_CLOCK})"
_RULES = (
    (
        "!has(self.action) || has(self.cron) != has(self.at)",
        "set either spec.cron for repeated runs or spec.at for a single run",
    ),
    (
        "has(self.cron) == has(self.until)",
        "spec.cron and spec.until must be set together, because the cloud requires an end time",
    ),
    (
        f"!has(self.cron) || {matches('self.cron', ' '.join(map(_cron_field, _CRON_FIELDS)))}",
        "spec.cron needs five fields, such as 0 20 * * 1-5: minute 0-59, hour 0-23, day 1-31, month 1-12, weekday 0-7",
    ),
    *(
        (
            f"!has(self.{name}) || {matches(f'self.{name}', _TIME)}",
            f"spec.{name} needs a valid date and time with seconds and zone, such as 2035-12-31T20:00:00Z",
        )
        for name in ("at", "until")
    ),
)
_SAMPLE = {
    "serverReference": {"name": "shop-cloudserver", "namespace": "default"},
    "action": "PowerOff",
    "cron": "0 20 * * *",
    "until": "2099-12-31T00:00:00Z",
}

SCHEDULED_JOB = Kind(
    names=Names("ScheduledJob", "scheduledjobs", "sjob", "arusjob"),
    evidence="OpenAPI, clients, reports; the time zone is known only from Terraform examples",
    group="operations",
    spec=ScheduledJobSpec,
    status=ScheduledJobStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Schedule/jobs"),
    states=States.SWITCHED,
    changes=(
        Put(
            ("tags", "enabled"),
            body=("enabled", "scheduleAt", "executeUntil", "cron", "steps", "server", "action"),
            translated=True,
        ),
    ),
    replace=Replace(("serverReference", "action", "cron", "until", "at")),
    ends=("at", "until"),
    translation=Translation(to_request, lambda live: live, normalize),
    cel=tuple((rule, text, "") for rule, text in _RULES),
    reference_checks=(ReferenceCheck("serverReference", server_has_no_power_state, lasting=True),),
    refusals=(Refusal(r"\bCron\b", cron_advice),),
    notes=(disabled_note,),
    health=Health(
        "executions",
        fields=("lastResult", "lastRunTime"),
        values=("Succeeded", "Failed", "Running", "NotRun"),
        read=read_last_run,
        warn=warn_if_failed,
        metric="job_last_result",
        events=EventList(start_time, result="success", if_empty="NotRun"),
    ),
    may_be_absent=("region",),
    sample=_SAMPLE,
    full_sample={**REGIONAL_FIELDS, **_SAMPLE, "enabled": True, **PROJECT_FIELD},
)
