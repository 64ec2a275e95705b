"""Situations while a resource is made: what the cloud answers, what is in the way, and what becomes of it."""

from __future__ import annotations

import asyncio
from typing import Any

from tests.behaviour.delete.test_still_needed import first_has_it
from tests.docs.situation import Play, Situation, Subject
from tests.support import kinds
from tests.support.checks import OWNER_TAG
from tests.support.faults import forbid
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.system import CLOUD, System
from tests.support.types import Object

SOON = {"environ": {"ARUBA_LISTING_AGE": "10s"}}
RESTORES = {"kinds": ["VolumeRestore"]}
HTML = {"status": 404, "text": "<html><body><h1>404 page not found</h1></body></html>"}


def problem(status: int, title: str, detail: str = "", **more: Any) -> Object:
    """An answer in the API's own form."""
    body = {"title": title, "status": status, "traceId": "00-0123456789abcdef0123456789abcdef-01", **more}
    return {"status": status, "body": {**body, "detail": detail} if detail else body}


def errors(field: str, message: str) -> Object:
    found = [{"field": field, "message": message}]
    return problem(400, "One or more validation errors occurred.", errors=found)


def answered(then: Object, kind: str = "VPC", method: str = "POST") -> Play:
    """The requests for the subject's collection are answered so, each time."""

    async def play(system: System) -> str:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults({"match": {"method": method, "path": kinds.collection_pattern(kind)}, "then": then})
        await system.apply(item)
        return kind

    return play


async def no_consent(system: System) -> Subject:
    item = await kinds.create_prerequisites(system, "VolumeRestore")
    await system.apply(item | {"metadata": {"name": "undo"}})
    return Subject("VolumeRestore", "undo")


async def secret_is_wrong(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    await system.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})
    await system.apply(item)
    return "VPC"


async def cut_off(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    system.net.cut(CLOUD)
    await system.apply(item)
    return "VPC"


async def answer_was_lost(system: System) -> str:
    """The POST worked, its answer and the replica that waited for it are gone, and no list shows it yet."""
    item = await kinds.create_prerequisites(system, "VPC")
    await system.set_quirks(listLag=50)
    fault = {"match": {"method": "POST", "path": "/vpcs$"}, "times": 1, "then": {"delay": 1}}
    await system.inject_faults(fault)
    await system.apply(item)
    await system.until(lambda: kinds.create_requests(system, "VPC"))
    kill_operator(system)
    await asyncio.sleep(3)
    restart_operator(system)
    return "VPC"


async def somebody_elses(system: System, name: str = "shop", tags: list[str] | None = None) -> str:
    """A VPC made at the console in the subject's project; its ID."""
    project = (await system.status("Project", "shop"))["resourceID"]
    body = {"kind": "VPC", "projectId": project, "name": name, "tags": tags}
    return str((await system.admin("POST", "resources", body))["id"])


async def exists(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    await somebody_elses(system)
    await system.apply(item)
    return "VPC"


async def name_is_leaving(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    other = await somebody_elses(system)
    await system.admin("POST", f"resources/{other}", {"state": "Deleting"})
    await system.apply(item)
    return "VPC"


async def pages_shift(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    for number in range(10):
        await somebody_elses(system, f"other-{number}")
    await system.set_quirks(pageLimit=10, skipOnPaging=True)
    await somebody_elses(system, "other-last")
    await system.apply(item)
    return "VPC"


async def two_with_its_tag(system: System) -> str:
    """The POST's answer is lost, and somebody copied the resource with its tags."""
    item = await kinds.create_prerequisites(system, "VPC")
    fault = {"match": {"method": "POST", "path": "/vpcs$"}, "times": 1, "then": {"drop": "after"}}
    await system.inject_faults(fault)
    await system.apply(item)
    await system.until(lambda: kinds.resources_ever_created(system, "VPC"))
    [made] = await kinds.resources_ever_created(system, "VPC")
    await somebody_elses(system, "shop", [tag for tag in made["tags"] if OWNER_TAG.fullmatch(tag)])
    return "VPC"


async def tag_is_anothers(system: System) -> str:
    resource = await kinds.create_subject(system, "VPC")
    change = {"metadata": {"tags": ["k8s-aaaaaaaaaaaaaaaa"]}}
    await system.admin("POST", f"resources/{resource}", change)
    return "VPC"


async def address_is_held(system: System) -> Subject:
    second, _ = await first_has_it(system, "elasticIPReference")
    await asyncio.sleep(20)
    await system.apply(second)
    return Subject(second["kind"], second["metadata"]["name"])


async def just_applied(system: System) -> str:
    system.net.latency = 1.0
    await system.apply(kinds.subject("Project"))
    return "Project"


def in_state(state: str, **more: Any) -> Play:
    """The resource of a new object is in this state, whatever it will be later."""

    async def play(system: System) -> str:
        item = await kinds.create_prerequisites(system, "VPC")
        await system.set_quirks(neverSettle="VPC")
        await system.apply(item)
        await system.until(lambda: kinds.resources_ever_created(system, "VPC"), every=0.05)
        [made] = await kinds.resources_ever_created(system, "VPC")
        await system.admin("POST", f"resources/{made['id']}", {"state": state, **more})
        return "VPC"

    return play


async def kubernetes_refuses(system: System) -> str:
    """An admission policy refuses the operator's PATCH."""
    item = await kinds.create_prerequisites(system, "VPC")
    forbid(system, lambda scope: scope["method"] == "PATCH")
    await system.apply(item)
    return "VPC"


ACCOUNT = errors("Ecommerce.Order", "payment method expired")
MISSING = problem(404, "Not Found", "subnet not found")
UNREADY = problem(400, "CloudServer.Create.InvalidStatus", "bootVolume not in valid status")
BUSY = {**problem(429, "Too Many Requests"), "headers": {"retry-after": "30"}}
NEVER = problem(403, "Forbidden", "User is not authorized to perform the operation on the resource.")
BAD = errors("Name", "is not liked")
CREATING = [
    Situation("The operator is about to create it", "Creating", just_applied),
    Situation("The cloud has just accepted the request", "Created", in_state("InCreation")),
    Situation("The cloud is creating it", "Provisioning", in_state("InCreation"), "InCreation"),
    Situation("The cloud reports an unknown state", "UnknownState", in_state("Quarantined"), "'Quarantined'"),
    Situation(
        "The cloud reports a failure", "CloudFailed", in_state("Failed", failureReason="no capacity"), "no capacity"
    ),
    Situation("The cloud has disabled it", "CloudFailed", in_state("Disabled", reasons=["unpaid"]), "unpaid", "unpaid"),
    Situation("The cloud rejects the request as invalid", "ValidationFailed", answered(BAD), "Name: is not liked"),
    Situation("The resource or a dependency is not ready", "DependencyNotReady", answered(UNREADY), "bootVolume"),
    Situation("The cloud does not find a dependency", "DependencyNotReady", answered(MISSING), "subnet"),
    Situation("The cloud reports a conflict", "Conflict", answered(problem(409, "Must be unique")), "HTTP 409"),
    Situation("The cloud refuses for an unknown reason", "CloudRefused", answered(problem(402, "Unpaid")), "HTTP 402"),
    Situation("The account or its billing has a problem", "AccountOrBilling", answered(ACCOUNT), "Ecommerce.Order"),
    Situation("The API limits the request rate", "Throttled", answered(BUSY), "HTTP 429"),
    Situation("The credentials lack the permission", "Forbidden", answered(NEVER), "HTTP 403"),
    Situation("The client secret is wrong", "CredentialsUnavailable", secret_is_wrong, "client-secret"),
    Situation("The API is unreachable", "ApiUnreachable", cut_off, "cloud.test"),
    Situation("A proxy responds instead of the API", "ApiUnreachable", answered(HTML, method="GET"), "HTTP 404"),
    Situation("The result of the request is unknown", "CreateOutcomeUnknown", answered({"status": 503}), "HTTP 503"),
    Situation("The response was lost", "CreateOutcomeUnknown", answer_was_lost, saying="earlier create request"),
    Situation("The list of resources is incomplete", "ListingIncomplete", pages_shift),
    Situation(
        "A resource with this name exists", "AlreadyExists", exists, "'shop' already exists in the cloud with ID <id>"
    ),
    Situation("The resource with this name is being deleted", "NameTaken", name_is_leaving),
    Situation("Two resources have the object's tag", "Ambiguous", two_with_its_tag, "<id>"),
    Situation("The resource has another object's tag", "AlreadyExists", tag_is_anothers, "<id>", "tag", options=SOON),
    Situation("Another resource uses a dependency", "DependencyInUse", address_is_held, "ElasticIP default/next"),
    Situation("The volume does not allow the restore", "ConsentMissing", no_consent, "allow-restore", options=RESTORES),
    Situation(
        "The result of a restore is unknown",
        "MayHaveRun",
        answered({"status": 503}, "VolumeRestore"),
        "BlockStorage default/scratch",
        within=300,
        options=RESTORES,
    ),
    Situation("Kubernetes refuses a request", "KubernetesRefused", kubernetes_refuses, "403: may not"),
]
