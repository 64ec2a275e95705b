"""Checks that the message of each reason of Ready is true, against the simulated cloud and the other objects.

Each check yields what contradicts the status. `status_checks` calls them when nothing changes any more.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from typing import Any

from hooks.common.times import parse_duration
from hooks.fakes.aruba_cloud.resource import UNUSABLE_STATES
from tests.properties.lifecycle.choices import has_foreign_tag
from tests.properties.lifecycle.comparison import ObservedObject, linked_ids
from tests.support.checks import condition, is_deleting, owner_tags

WAITING_FOR = re.compile(r"(\w+) default/([\w-]+) (does not exist|is being deleted|has failed|is not Active yet)")
REFERENCE = re.compile(r"(\w+) \(([A-Z]\w+) default/([\w-]+)\)")
DIFFERENCE = re.compile(r"spec\.([\w.]+) is (.+?), the cloud has (.+?)(?=; spec\.|\. [A-Z]|\.?$)")
EXTRA_ATTACHMENT = re.compile(r"[Tt]he cloud also has (.+?) at spec\.(\w+), which the operator did not attach[^;]*")
INVALID_ANNOTATION = re.compile(r"[Tt]he annotation arubacloud\.com/([\w-]+) has the invalid value '(.*?)'[^;]*")
RULE_NAME = re.compile(r"\[(\w+)\] ")
RESOURCE_ID = re.compile(r"\(([0-9a-f]{24})\)")
OBJECT_NAME = re.compile(r"([A-Z]\w+) default/([\w-]+)( \(Failed\))?")
VALID_TAG = re.compile(r"[A-Za-z0-9-]{4,30}")
VALID_POLICIES = {"drift-policy": ("correct", "report"), "on-external-delete": ("recreate", "report")}
RECREATED_BY_DEFAULT = ("VPC", "Subnet", "SecurityGroup", "SecurityRule", "KeyPair")


def _check_available(observed: ObservedObject) -> Iterator[str]:
    if is_deleting(observed.item) or observed.ready["status"] != "True" or observed.status["phase"] != "Active":
        yield "it is not Active and Ready"
    if observed.resource is None:
        yield "its resource does not exist"
    elif not observed.resource.settled:
        yield f"its resource is {observed.resource.state}"
    if found := observed.differences():
        yield f"it differs: {found}"
    yield from _check_status_fields(observed)
    yield from _check_notes(observed)


def _check_status_fields(observed: ObservedObject) -> Iterator[str]:
    """Checks the other fields of the status: the cloud's state, users, and addresses."""
    if observed.resource is None:
        return
    server_ids = [item.id for item in observed.resource.linked("CloudServer")]
    real = {"cloudState": observed.resource.state, "address": observed.resource.properties.get("address")}
    if observed.kind in ("ElasticIP", "BlockStorage"):
        real["usedBy"] = ", ".join(f"cloudServers/{server_id}" for server_id in server_ids) or None
        servers = [item for item in observed.objects.values() if item.get("status", {}).get("resourceID") in server_ids]
        if observed.status.get("usedBy") in [f"default/{server['metadata']['name']}" for server in servers]:
            real["usedBy"] = observed.status["usedBy"]
    if observed.kind == "CloudServer":
        addresses = [item.properties["address"] for item in observed.resource.linked("ElasticIP")]
        real = {"publicIP": addresses[0] if addresses else None}
        volumes = {observed.resource.hidden["boot"].id} | linked_ids(observed.resource, "dataVolumeReferences")
        ours = volumes & {str(item.get("status", {}).get("resourceID")) for item in observed.objects.values()}
        if not set(observed.status.get("volumeIDs", ())) <= ours:
            yield f"status.volumeIDs is {observed.status.get('volumeIDs')} and should be among {ours}"
    for field, value in real.items() if observed.kind != "Project" else ():
        if observed.status.get(field) != value:
            yield f"status.{field} is {observed.status.get(field)} and should be {value}"


def _check_notes(observed: ObservedObject) -> Iterator[str]:
    """Checks the notes in the message: resources attached by somebody else, and invalid annotations."""
    for match in EXTRA_ATTACHMENT.finditer(observed.message):  # the groups are the IDs and the field
        attached = linked_ids(observed.resource, match[2]) if observed.resource is not None else set()
        if not set(match[1].split(", ")) <= attached - observed.ids(match[2], observed.item["spec"].get(match[2])):
            yield f"{match[1]} is not attached beyond the spec"
    for match in INVALID_ANNOTATION.finditer(observed.message):  # the groups are the name and the value
        if observed.annotation(match[1]) != match[2] or match[2] in VALID_POLICIES.get(match[1], ()):
            yield f"that annotation is {observed.annotation(match[1])!r}"
    if rest := INVALID_ANNOTATION.sub("", EXTRA_ATTACHMENT.sub("", observed.message)).strip("; "):
        yield f"{rest!r} is nothing that can be checked"


def _check_waiting(observed: ObservedObject) -> Iterator[str]:
    message = observed.message
    if message.startswith("Waiting until "):
        message = OBJECT_NAME.sub(r"\g<0> is not Active yet", message)
    found = list(WAITING_FOR.finditer(message))
    if not found:
        yield "it names nothing that it waits for"
    for match in found:  # the groups are the kind, the name and the claimed state
        other = observed.objects.get((match[1], match[2]))
        phase = str((other or {}).get("status", {}).get("phase") or "Pending")
        is_true = {
            "does not exist": other is None,
            "is being deleted": other is not None and is_deleting(other),
            "has failed": phase == "Failed",
        }.get(match[3], other is not None and phase not in ("Active", "Failed"))
        if not is_true:
            yield f"{match[1]} {match[2]} is {'not there' if other is None else phase}"


def _check_dependency_failed(observed: ObservedObject) -> Iterator[str]:
    yield from _check_waiting(observed)
    if "has failed" not in observed.message:
        yield "nothing has failed"


def _check_change_refused(observed: ObservedObject) -> Iterator[str]:
    if observed.status["phase"] != "Active" or condition(observed.item, "ChangeRefused").get("status") != "True":
        yield "it is not Active with a condition ChangeRefused"
    if condition(observed.item, "Stalled")["status"] != "True":
        yield "nobody is asked to act"
    yield from _check_differences(observed)


def _check_drifted(observed: ObservedObject) -> Iterator[str]:
    if observed.annotation("drift-policy") not in ("report", "perhaps"):  # an invalid value counts as `report`
        yield "its policy asks to correct drift"
    yield from _check_differences(observed)


def _check_differences(observed: ObservedObject) -> Iterator[str]:
    real, named = observed.differences(), {match[1]: match for match in DIFFERENCE.finditer(observed.message)}
    if not named:
        yield "it names no values"
    for field, match in named.items():  # the groups are the field, the wanted value and the cloud's value
        wanted, actual = real.get(field, (None, None))
        if field not in real:
            yield f"spec.{field} does not differ"
        elif (_reference_id(observed, match[2]), match[3]) != (_format(wanted), _format(actual)):
            yield f"spec.{field} is {_format(wanted)} here and {_format(actual)} there"
    if missing := set(real) - set(named):
        yield f"{missing} differ too"


def _reference_id(observed: ObservedObject, text: str) -> str:
    """Returns the ID of a reference in a message if the object after it has that ID."""
    named = REFERENCE.fullmatch(text)
    item = observed.objects.get((named[2], named[3])) if named else None
    return named[1] if named and item is not None and item["status"]["resourceID"] == named[1] else text


def _format(value: Any) -> str:
    return "[" + ", ".join(sorted(value)) + "]" if isinstance(value, set) else str(value)


def _check_validation_failed(observed: ObservedObject) -> Iterator[str]:
    """Checks that the cloud refused the last write."""
    yield from _check_fails_only_without_resource(observed)
    if not observed.refused:
        yield "the last write about it was not refused"


def _check_fails_only_without_resource(observed: ObservedObject) -> Iterator[str]:
    """Checks that a refused spec fails only an object without a resource."""
    if observed.resource is not None and observed.status["phase"] == "Failed":
        yield "its resource exists"


def _check_broken_rules(observed: ObservedObject) -> Iterator[str]:
    yield from _check_fails_only_without_resource(observed)
    spec = observed.item["spec"]
    subnets = [ref["name"] for ref in spec.get("subnetReferences", ())]
    cloud_subnets = [item for item in observed.resources.values() if item.kind.name == "Subnet"]
    broken = {
        "TagsFit": any(not VALID_TAG.fullmatch(tag) for tag in spec.get("tags") or ()),
        "NoDuplicates": len(set(subnets)) < len(subnets),
        "CidrMustNotOverlap": any(item.id in observed.message for item in cloud_subnets),
    }
    rules = RULE_NAME.findall(observed.message)
    if not rules:
        yield "it names no rule"
    for rule in rules:
        if not broken.get(rule, False):
            yield f"{rule} is not broken"


def _check_already_exists(observed: ObservedObject) -> Iterator[str]:
    """Checks that the named resource has this name and another owner, or is ours with another object's tag."""
    named = [entry for entry in observed.resources.values() if entry.id in observed.message]
    if not named:
        yield "the resource that it names does not exist"
    for item in named:
        recorded = item is observed.resource and has_foreign_tag(item.tags)
        if not recorded and (item.name != observed.name or owner_tags({"tags": item.tags or []})):
            yield f"{item.id} is not a foreign resource with that name"


def _check_externally_deleted(observed: ObservedObject) -> Iterator[str]:
    default = "recreate" if observed.kind in RECREATED_BY_DEFAULT else "report"
    policy = observed.annotation("on-external-delete") or default
    if observed.resource is not None:
        yield "its resource exists"
    if policy == "recreate":
        yield "its policy asks for a new resource"


def _check_cloud_failed(observed: ObservedObject) -> Iterator[str]:
    state = observed.resource and observed.resource.state
    if state not in UNUSABLE_STATES or state not in observed.message:
        yield f"its resource is {state}"


def _check_unknown_state(observed: ObservedObject) -> Iterator[str]:
    if observed.resource is None or repr(observed.resource.state) not in observed.message:
        yield f"its resource is {observed.resource and observed.resource.state}"


def _check_deleting(observed: ObservedObject) -> Iterator[str]:
    if observed.resource is None or observed.resource.state != "Deleting":
        yield f"its resource is {observed.resource and observed.resource.state}"


def _check_timeout(observed: ObservedObject) -> Iterator[str]:
    """Checks that the phase took longer than the timeout and is not finished."""
    text = observed.annotation("timeout")
    # 3m is the only valid timeout that the machine sets; 10 minutes are the default.
    limit = parse_duration(text) if text == "3m" else timedelta(minutes=10)
    began = observed.status.get("lastProgressTime") or observed.status.get("phaseStartTime")
    if not began or observed.now - datetime.fromisoformat(began) <= limit:
        yield f"it began at {began}"
    resource = observed.resource
    known = resource is not None and resource.settled and repr(resource.state) not in observed.message
    if not is_deleting(observed.item) and known and not observed.differences():
        yield "its resource is stable and matches the spec"


def _check_blocking_resources(observed: ObservedObject) -> Iterator[str]:
    """Checks that the named resources exist and have no object."""
    recorded = {item.get("status", {}).get("resourceID") for item in observed.objects.values()}
    named = RESOURCE_ID.findall(observed.message)
    is_attached = observed.resource is not None and observed.resource.linked("CloudServer")
    if not is_deleting(observed.item) or not (named or is_attached):
        yield "it names nothing that is in its way"
    for entry in named:
        if entry not in observed.resources or entry in recorded:
            yield f"{entry} is not in its way"


def _check_named_dependents(observed: ObservedObject) -> Iterator[str]:
    named = OBJECT_NAME.findall(observed.message)
    if not is_deleting(observed.item) or not named:
        yield "it names no object"
    for kind, name, failed in named:
        other = observed.objects.get((kind, name))
        if other is None or (other.get("status", {}).get("phase") == "Failed") != bool(failed):
            yield f"{kind} {name} is gone, or {'has not' if failed else 'has'} failed"


def _check_deletion_blocked(observed: ObservedObject) -> Iterator[str]:
    """Checks the objects that the message names, and the resources without an object in them."""
    yield from _check_named_dependents(observed)
    if "no object manages" in observed.message:
        yield from _check_blocking_resources(observed)


def _check_project_gone(observed: ObservedObject) -> Iterator[str]:
    """The project was deleted in the cloud. Its contents wait until the Project object has a new project."""
    [project, *_] = re.findall(r"\b[0-9a-f]{24}\b", observed.message) or [""]
    if project in observed.resources:
        yield "its project exists"


CHECKS_BY_REASON: dict[str, Callable[[ObservedObject], Iterator[str]]] = {
    "Available": _check_available,
    "WaitingForReferences": _check_waiting,
    "DependencyFailed": _check_dependency_failed,
    "ChangeRefused": _check_change_refused,
    "Drifted": _check_drifted,
    "ValidationFailed": _check_validation_failed,
    "IntentionValidationFailed": _check_broken_rules,
    "AlreadyExists": _check_already_exists,
    "ExternallyDeleted": _check_externally_deleted,
    "TenantUnreadable": _check_project_gone,
    "CloudFailed": _check_cloud_failed,
    "UnknownState": _check_unknown_state,
    "BeingDeleted": _check_deleting,
    "Deleting": _check_deleting,
    "Timeout": _check_timeout,
    "DeleteRefused": _check_blocking_resources,
    "SnapshotsExist": _check_blocking_resources,
    "DeletionBlocked": _check_deletion_blocked,
    "InUse": _check_named_dependents,
    "ChildrenExist": _check_named_dependents,
}
"""The reasons that may remain when nothing changes any more, each with its check."""
