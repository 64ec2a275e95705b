"""Checks that status messages are true, by the reason of Ready, against the simulated cloud and the other objects.

Each check yields the faults that it finds. `truth` calls them when nothing changes any more.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from typing import Any

from hooks.common.times import parse_duration
from hooks.fakes.aruba_cloud.resource import UNUSABLE_STATES
from tests.properties.lifecycle import strange
from tests.properties.lifecycle.case import Case, leaving
from tests.properties.lifecycle.fulfilled import bound
from tests.support.checks import condition, owner_tags
from tests.support.types import Object

WAITS = re.compile(r"(\w+) default/([\w-]+) (does not exist|is being deleted|has failed|is not Active yet)")
REFERENCE = re.compile(r"(\w+) \(([A-Z]\w+) default/([\w-]+)\)")
VALUES = re.compile(r"spec\.([\w.]+) is (.+?), the cloud has (.+?)(?=; spec\.|\. [A-Z]|\.?$)")
ALSO = re.compile(r"[Tt]he cloud also has (.+?) at spec\.(\w+), which the operator did not attach[^;]*")
UNREADABLE = re.compile(r"[Tt]he annotation arubacloud\.com/([\w-]+) has the invalid value '(.*?)'[^;]*")
RULE = re.compile(r"\[(\w+)\] ")
NAMED = re.compile(r"\(([0-9a-f]{24})\)")
MEMBER = re.compile(r"([A-Z]\w+) default/([\w-]+)( \(Failed\))?")
TAG = re.compile(r"[A-Za-z0-9-]{4,30}")
POLICIES = {"drift-policy": ("correct", "report"), "on-external-delete": ("recreate", "report")}
RECREATED = ("VPC", "Subnet", "SecurityGroup", "SecurityRule", "KeyPair")


def _available(case: Case) -> Iterator[str]:
    if leaving(case.item) or case.ready["status"] != "True" or case.status["phase"] != "Active":
        yield "it is not Active and Ready"
    if case.resource is None:
        yield "its resource does not live"
    elif not case.resource.settled:
        yield f"its resource is {case.resource.state}"
    if found := case.differences():
        yield f"it differs: {found}"
    yield from _columns(case)
    yield from _noted(case)


def _columns(case: Case) -> Iterator[str]:
    """Checks the other fields of the status: the cloud's state, users, and addresses."""
    if case.resource is None:
        return
    holders = [item.id for item in case.resource.linked("CloudServer")]
    real = {"cloudState": case.resource.state, "address": case.resource.properties.get("address")}
    if case.kind in ("ElasticIP", "BlockStorage"):
        real["usedBy"] = ", ".join(f"cloudServers/{holder}" for holder in holders) or None
        servers = [o for o in case.objects.values() if o.get("status", {}).get("resourceID") in holders]
        if case.status.get("usedBy") in [f"default/{server['metadata']['name']}" for server in servers]:
            real["usedBy"] = case.status["usedBy"]
    if case.kind == "CloudServer":
        addresses = [item.properties["address"] for item in case.resource.linked("ElasticIP")]
        real = {"publicIP": addresses[0] if addresses else None}
        volumes = {case.resource.hidden["boot"].id} | bound(case.resource, "dataVolumeReferences")
        ours = volumes & {str(item.get("status", {}).get("resourceID")) for item in case.objects.values()}
        if not set(case.status.get("volumeIDs", ())) <= ours:
            yield f"status.volumeIDs is {case.status.get('volumeIDs')} and should be among {ours}"
    for field, value in real.items() if case.kind != "Project" else ():
        if case.status.get(field) != value:
            yield f"status.{field} is {case.status.get(field)} and should be {value}"


def _noted(case: Case) -> Iterator[str]:
    """Checks the notes in the message: resources attached by somebody else, and invalid annotations."""
    for also in ALSO.finditer(case.message):
        there = bound(case.resource, also[2]) if case.resource is not None else set()
        if not set(also[1].split(", ")) <= there - case.ids(also[2], case.item["spec"].get(also[2])):
            yield f"{also[1]} is not attached beyond the spec"
    for odd in UNREADABLE.finditer(case.message):
        if case.annotation(odd[1]) != odd[2] or odd[2] in POLICIES.get(odd[1], ()):
            yield f"that annotation is {case.annotation(odd[1])!r}"
    if rest := UNREADABLE.sub("", ALSO.sub("", case.message)).strip("; "):
        yield f"{rest!r} is nothing that can be checked"


def _waits(case: Case) -> Iterator[str]:
    message = case.message
    if message.startswith("Waiting until "):
        message = MEMBER.sub(r"\g<0> is not Active yet", message)
    found = list(WAITS.finditer(message))
    if not found:
        yield "it names nothing that it waits for"
    for match in found:
        other = case.objects.get((match[1], match[2]))
        phase = str((other or {}).get("status", {}).get("phase") or "Pending")
        true = {
            "does not exist": other is None,
            "is being deleted": other is not None and leaving(other),
            "has failed": phase == "Failed",
        }.get(match[3], other is not None and phase not in ("Active", "Failed"))
        if not true:
            yield f"{match[1]} {match[2]} is {'not there' if other is None else phase}"


def _fails_with(case: Case) -> Iterator[str]:
    yield from _waits(case)
    if "has failed" not in case.message:
        yield "nothing has failed"


def _refuses_change(case: Case) -> Iterator[str]:
    if case.status["phase"] != "Active" or condition(case.item, "ChangeRefused").get("status") != "True":
        yield "it is not Active with a condition ChangeRefused"
    if condition(case.item, "Stalled")["status"] != "True":
        yield "nobody is asked to act"
    yield from _values(case)


def _drifted(case: Case) -> Iterator[str]:
    if case.annotation("drift-policy") not in ("report", "perhaps"):
        yield "drift is to be corrected"
    yield from _values(case)


def _values(case: Case) -> Iterator[str]:
    """Checks the values in the message."""
    real, named = case.differences(), {match[1]: match for match in VALUES.finditer(case.message)}
    if not named:
        yield "it names no values"
    for field, match in named.items():
        wanted, actual = real.get(field, (None, None))
        if field not in real:
            yield f"spec.{field} does not differ"
        elif (_without_object(case, match[2]), match[3]) != (_shown(wanted), _shown(actual)):
            yield f"spec.{field} is {_shown(wanted)} here and {_shown(actual)} there"
    if missing := set(real) - set(named):
        yield f"{missing} differ too"


def _without_object(case: Case, text: str) -> str:
    """Returns the ID of a reference in a message if the object after it has that ID."""
    named = REFERENCE.fullmatch(text)
    item = case.objects.get((named[2], named[3])) if named else None
    return named[1] if named and item is not None and item["status"]["resourceID"] == named[1] else text


def _shown(value: Any) -> str:
    return "[" + ", ".join(sorted(value)) + "]" if isinstance(value, set) else str(value)


def _invalid(case: Case) -> Iterator[str]:
    """Checks that the cloud refused the last write."""
    yield from _works(case)
    if not case.refused:
        yield "the last write about it was not refused"


def _works(case: Case) -> Iterator[str]:
    """Checks that a refused spec fails only an object without a resource."""
    if case.resource is not None and case.status["phase"] == "Failed":
        yield "its resource lives"


def _intention(case: Case) -> Iterator[str]:
    yield from _works(case)
    spec = case.item["spec"]
    broken = {
        "TagsFit": any(not TAG.fullmatch(tag) for tag in spec.get("tags") or ()),
        "HourlyOnly": spec.get("billingPeriod") != "Hour",
        "NoDuplicates": len(spec.get("subnetReferences", ())) > 1 and _twice(spec["subnetReferences"]),
        "CidrMustNotOverlap": any(
            item.id in case.message for item in case.living.values() if item.kind.name == "Subnet"
        ),
    }
    rules = RULE.findall(case.message)
    if not rules:
        yield "it names no rule"
    for rule in rules:
        if not broken.get(rule, False):
            yield f"{rule} is not broken"


def _twice(refs: list[Object]) -> bool:
    names = [ref["name"] for ref in refs]
    return len(set(names)) < len(names)


def _taken(case: Case) -> Iterator[str]:
    """Checks that the named resource has this name and another owner, or is ours with another object's tag."""
    named = [entry for entry in case.living.values() if entry.id in case.message]
    if not named:
        yield "what it names does not live"
    for item in named:
        recorded = item is case.resource and strange(item.tags)
        if not recorded and (item.name != case.name or owner_tags({"tags": item.tags or []})):
            yield f"{item.id} is no stranger of that name"


def _gone(case: Case) -> Iterator[str]:
    policy = case.annotation("on-external-delete") or ("recreate" if case.kind in RECREATED else "report")
    if case.resource is not None:
        yield "its resource lives"
    if policy == "recreate":
        yield "it is to be made again"


def _failed(case: Case) -> Iterator[str]:
    if case.resource is None or case.resource.state not in UNUSABLE_STATES or case.resource.state not in case.message:
        yield f"its resource is {None if case.resource is None else case.resource.state}"


def _unknown(case: Case) -> Iterator[str]:
    if case.resource is None or repr(case.resource.state) not in case.message:
        yield f"its resource is {None if case.resource is None else case.resource.state}"


def _going(case: Case) -> Iterator[str]:
    if case.resource is None or case.resource.state != "Deleting":
        yield f"its resource is {None if case.resource is None else case.resource.state}"


def _late(case: Case) -> Iterator[str]:
    """Checks that the phase took longer than the timeout and is not finished."""
    text = case.annotation("timeout")
    limit = parse_duration(text) if text == "3m" else timedelta(minutes=10)
    began = datetime.fromisoformat(
        case.status.get("lastProgressTime") or case.status.get("phaseStartTime", "2999-01-01T00:00:00Z")
    )
    if case.now - began <= limit:
        yield f"it began at {began}"
    resource = case.resource
    known = resource is not None and resource.settled and repr(resource.state) not in case.message
    if not leaving(case.item) and known and not case.differences():
        yield "all is as it should be"


def _kept(case: Case) -> Iterator[str]:
    """Checks that the named resources exist and have no object."""
    recorded = {item.get("status", {}).get("resourceID") for item in case.objects.values()}
    named = NAMED.findall(case.message)
    held = case.resource is not None and case.resource.linked("CloudServer")
    if not leaving(case.item) or not (named or held):
        yield "it names nothing that is in its way"
    for entry in named:
        if entry not in case.living or entry in recorded:
            yield f"{entry} is not in its way"


def _kin(case: Case) -> Iterator[str]:
    named = MEMBER.findall(case.message)
    if not leaving(case.item) or not named:
        yield "it names nobody"
    for kind, name, failed in named:
        other = case.objects.get((kind, name))
        if other is None or (other.get("status", {}).get("phase") == "Failed") != bool(failed):
            yield f"{kind} {name} is gone, or {'has not' if failed else 'has'} failed"


def _blocked(case: Case) -> Iterator[str]:
    """Checks the objects that the message names, and the resources without an object in them."""
    yield from _kin(case)
    if "no object manages" in case.message:
        yield from _kept(case)


def _invisible(case: Case) -> Iterator[str]:
    """The project was deleted in the cloud. Its contents wait until the Project object has another one."""
    [project, *_] = re.findall(r"\b[0-9a-f]{24}\b", case.message) or [""]
    if project in case.living:
        yield "its project exists"


TRUTHS: dict[str, Callable[[Case], Iterator[str]]] = {
    "Available": _available,
    "WaitingForReferences": _waits,
    "DependencyFailed": _fails_with,
    "ChangeRefused": _refuses_change,
    "Drifted": _drifted,
    "ValidationFailed": _invalid,
    "IntentionValidationFailed": _intention,
    "AlreadyExists": _taken,
    "ExternallyDeleted": _gone,
    "TenantUnreadable": _invisible,
    "CloudFailed": _failed,
    "UnknownState": _unknown,
    "BeingDeleted": _going,
    "Deleting": _going,
    "Timeout": _late,
    "DeleteRefused": _kept,
    "SnapshotsExist": _kept,
    "DeletionBlocked": _blocked,
    "InUse": _kin,
    "ChildrenExist": _kin,
}
"""The reasons that may remain when nothing changes any more, each with its check."""
