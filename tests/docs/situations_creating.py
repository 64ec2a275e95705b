"""Situations during the creation of a resource: API errors, conflicts with other resources, and unusual states."""

from __future__ import annotations

import asyncio
from typing import Any

from tests.aruba.delete.first_server import create_first_server
from tests.docs.situation import Setup, Situation, Subject
from tests.support import kinds
from tests.support.checks import OWNER_TAG
from tests.support.faults import forbid
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.system import CLOUD, System
from tests.support.types import Object

FAST_POLLING = {"environ": {"ARUBA_LISTING_AGE": "10s"}}
"""Options with which the operator notices a change in the cloud within seconds."""
RESTORES = {"kinds": ["VolumeRestore"]}
HTML = {"status": 404, "text": "<html><body><h1>404 page not found</h1></body></html>"}


def problem(status: int, title: str, detail: str = "", **more: Any) -> Object:
    """Returns a fault whose response is an error in the API's format."""
    body = {"title": title, "status": status, "traceId": "00-0123456789abcdef0123456789abcdef-01", **more}
    return {"status": status, "body": {**body, "detail": detail} if detail else body}


def field_error(field: str, message: str) -> Object:
    found = [{"field": field, "message": message}]
    return problem(400, "One or more validation errors occurred.", errors=found)


def responds_with(then: Object, kind: str = "VPC", method: str = "POST") -> Setup:
    """All requests with this method to the kind's collection get the response `then`."""

    async def setup(system: System) -> str:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults({"match": {"method": method, "path": kinds.collection_pattern(kind)}, "then": then})
        await system.apply(item)
        return kind

    return setup


async def no_consent(system: System) -> Subject:
    item = await kinds.create_prerequisites(system, "VolumeRestore")
    await system.apply(item | {"metadata": {"name": "undo"}})  # the volume does not allow a restore of this name
    return Subject("VolumeRestore", "undo")


async def secret_is_wrong(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    await system.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})  # changes the secret
    await system.apply(item)
    return "VPC"


async def api_unreachable(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    system.net.cut(CLOUD)
    await system.apply(item)
    return "VPC"


async def kill_during_create(system: System) -> None:
    """The POST for the VPC succeeds, but the operator is killed before the response. No list shows the VPC yet."""
    item = await kinds.create_prerequisites(system, "VPC")
    await system.set_quirks(listLag=50)  # seconds until a new resource appears in lists
    fault = {"match": {"method": "POST", "path": "/vpcs$"}, "times": 1, "then": {"delay": 1}}
    await system.inject_faults(fault)
    await system.apply(item)
    await system.until(lambda: kinds.create_requests(system, "VPC"))
    kill_operator(system)
    await asyncio.sleep(3)  # the POST, which is delayed by 1 s, is processed meanwhile


async def response_lost(system: System) -> str:
    await kill_during_create(system)
    restart_operator(system)
    return "VPC"


async def create_foreign_vpc(system: System, name: str = "shop", tags: list[str] | None = None) -> str:
    """Creates a VPC in the test's project as the console would, and returns its ID."""
    project = (await system.status("Project", "shop"))["resourceID"]
    body = {"kind": "VPC", "projectId": project, "name": name, "tags": tags}
    return str((await system.admin("POST", "resources", body))["id"])


async def name_exists(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    await create_foreign_vpc(system)
    await system.apply(item)
    return "VPC"


async def name_being_deleted(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    other = await create_foreign_vpc(system)
    await system.admin("POST", f"resources/{other}", {"state": "Deleting"})
    await system.apply(item)
    return "VPC"


async def pages_shift(system: System) -> str:
    """The list of VPCs has two pages, and one VPC is on neither of them."""
    item = await kinds.create_prerequisites(system, "VPC")
    for number in range(10):
        await create_foreign_vpc(system, f"other-{number}")
    await system.set_quirks(pageLimit=10, skipOnPaging=True)  # the second page omits the 11th VPC
    await create_foreign_vpc(system, name="other-last")
    await system.apply(item)
    return "VPC"


async def two_with_its_tag(system: System) -> str:
    """The response to the POST is lost, and somebody copies the resource with its tags."""
    item = await kinds.create_prerequisites(system, "VPC")
    fault = {"match": {"method": "POST", "path": "/vpcs$"}, "times": 1, "then": {"drop": "after"}}
    await system.inject_faults(fault)
    await system.apply(item)
    await system.until(lambda: kinds.resources_ever_created(system, "VPC"))
    [created] = await kinds.resources_ever_created(system, "VPC")
    await create_foreign_vpc(system, name="shop", tags=[tag for tag in created["tags"] if OWNER_TAG.fullmatch(tag)])
    return "VPC"


async def foreign_owner_tag(system: System) -> str:
    resource = await kinds.create_subject(system, "VPC")
    change = {"metadata": {"tags": ["k8s-aaaaaaaaaaaaaaaa"]}}
    await system.admin("POST", f"resources/{resource}", change)
    return "VPC"


def used_by_another_server(field: str) -> Setup:
    """A second server refers in this field to an object that the first server uses."""

    async def setup(system: System) -> Subject:
        second_server, _ = await create_first_server(system, field)
        await asyncio.sleep(20)
        await system.apply(second_server)
        return Subject("CloudServer", second_server["metadata"]["name"])

    return setup


async def just_applied(system: System) -> str:
    system.net.latency = 1.0  # seconds; slow requests make this short phase visible
    await system.apply(kinds.subject("Project"))
    return "Project"


def in_state(state: str, **more: Any) -> Setup:
    """The resource of a new object is set to this state while it is being created."""

    async def setup(system: System) -> str:
        item = await kinds.create_prerequisites(system, "VPC")
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        await system.apply(item)
        await system.until(lambda: kinds.resources_ever_created(system, "VPC"), every=0.05)
        [created] = await kinds.resources_ever_created(system, "VPC")
        await system.admin("POST", f"resources/{created['id']}", {"state": state, **more})
        return "VPC"

    return setup


async def kubernetes_refuses(system: System) -> str:
    """An admission policy refuses the operator's PATCH."""
    item = await kinds.create_prerequisites(system, "VPC")
    forbid(system, lambda scope: scope["method"] == "PATCH")
    await system.apply(item)
    return "VPC"


BILLING_ERROR = field_error("Ecommerce.Order", "payment method expired")
NOT_FOUND_ERROR = problem(404, "Not Found", detail="subnet not found")
NOT_READY_ERROR = problem(400, "CloudServer.Create.InvalidStatus", detail="bootVolume not in valid status")
THROTTLED_ERROR = {**problem(429, "Too Many Requests"), "headers": {"retry-after": "30"}}
FORBIDDEN_ERROR = problem(403, "Forbidden", detail="User is not authorized to perform the operation on the resource.")
VALIDATION_ERROR = field_error("Name", "is not liked")
ADDRESS_IN_USE = used_by_another_server("elasticIPReference")
CREATING = [  # title, reason of Ready, setup, what the message must name, and a part of it to wait for
    Situation("The operator is about to create it", "Creating", just_applied),
    Situation("The cloud has just accepted the request", "Created", in_state("InCreation")),
    Situation("The cloud is creating it", "Provisioning", in_state("InCreation"), must_name="InCreation"),
    Situation("The cloud reports an unknown state", "UnknownState", in_state("Quarantined"), must_name="'Quarantined'"),
    Situation(
        "The cloud reports a failure", "CloudFailed", in_state("Failed", failureReason="no capacity"), "no capacity"
    ),
    Situation(
        "The cloud has disabled it", "CloudFailed", in_state("Disabled", reasons=["unpaid"]), "unpaid", "billing"
    ),
    Situation(
        "The cloud rejects the request as invalid",
        "ValidationFailed",
        responds_with(VALIDATION_ERROR),
        "Name: is not liked",
    ),
    Situation(
        "The resource or a dependency is not ready", "DependencyNotReady", responds_with(NOT_READY_ERROR), "bootVolume"
    ),
    Situation("The cloud does not find a dependency", "DependencyNotReady", responds_with(NOT_FOUND_ERROR), "subnet"),
    Situation("The cloud reports a conflict", "Conflict", responds_with(problem(409, "Must be unique")), "HTTP 409"),
    Situation(
        "The cloud refuses for an unknown reason", "CloudRefused", responds_with(problem(402, "Unpaid")), "HTTP 402"
    ),
    Situation(
        "The account or its billing has a problem", "AccountOrBilling", responds_with(BILLING_ERROR), "Ecommerce.Order"
    ),
    Situation("The API limits the request rate", "Throttled", responds_with(THROTTLED_ERROR), must_name="HTTP 429"),
    Situation("The credentials lack the permission", "Forbidden", responds_with(FORBIDDEN_ERROR), must_name="HTTP 403"),
    Situation("The client secret is wrong", "CredentialsUnavailable", secret_is_wrong, must_name="client-secret"),
    Situation("The API is unreachable", "ApiUnreachable", api_unreachable, must_name="cloud.test"),
    Situation("A proxy responds instead of the API", "ApiUnreachable", responds_with(HTML, method="GET"), "HTTP 404"),
    Situation(
        "The result of the request is unknown", "CreateOutcomeUnknown", responds_with({"status": 503}), "HTTP 503"
    ),
    Situation("The response was lost", "CreateOutcomeUnknown", response_lost, must_contain="earlier create request"),
    Situation("The list of resources is incomplete", "ListingIncomplete", pages_shift),
    Situation(
        "A resource with this name exists",
        "AlreadyExists",
        name_exists,
        "'shop' already exists in the cloud with ID <id>",
    ),
    Situation("The resource with this name is being deleted", "NameTaken", name_being_deleted),
    Situation("Two resources have the object's tag", "Ambiguous", two_with_its_tag, must_name="<id>"),
    Situation(
        "The resource has another object's tag", "AlreadyExists", foreign_owner_tag, "<id>", "tag", options=FAST_POLLING
    ),
    Situation("Another resource uses a dependency", "DependencyInUse", ADDRESS_IN_USE, "ElasticIP default/next"),
    Situation("The volume does not allow the restore", "ConsentMissing", no_consent, "allow-restore", options=RESTORES),
    Situation(
        "The result of a restore is unknown",
        "MayHaveRun",
        responds_with({"status": 503}, "VolumeRestore"),
        "BlockStorage default/scratch",
        within=300,
        options=RESTORES,
    ),
    Situation("Kubernetes refuses a request", "KubernetesRefused", kubernetes_refuses, must_name="403: may not"),
]
