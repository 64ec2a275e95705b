"""Situations during a deletion: what blocks it, and API errors."""

from __future__ import annotations

import asyncio

from tests.aruba.delete.foreign_children import create_foreign_child
from tests.aruba.delete.snapshots import create_snapshot
from tests.docs.situation import Setup, Situation
from tests.docs.situations_creating import (
    BILLING_ERROR,
    FAST_POLLING,
    FORBIDDEN_ERROR,
    THROTTLED_ERROR,
    VALIDATION_ERROR,
    kill_during_create,
    problem,
)
from tests.support import kinds
from tests.support.empty_tenant import EMPTY_TENANT_FAULTS, another_project, faults_hiding_project
from tests.support.faults import forbid, has_label_selector
from tests.support.manual_calls import restart_operator
from tests.support.system import CLOUD, System
from tests.support.types import Object


def delete_refused(then: Object, kind: str = "VPC") -> Setup:
    """The DELETE request gets the response `then`."""

    async def setup(system: System) -> str:
        resource = await kinds.create_subject(system, kind)
        await system.inject_faults({"match": {"method": "DELETE", "path": f"/{resource}$"}, "then": then})
        await system.delete(kind, kinds.name(kind))
        return kind

    return setup


async def has_children(system: System) -> str:
    await kinds.create_subject(system, "Subnet")
    await system.set_quirks(neverSettle="Subnet")  # its operations never finish
    await system.delete("VPC", "shop")
    return "VPC"


async def key_pair_in_use(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.delete("KeyPair", "shop")
    return "KeyPair"


async def has_snapshots(system: System) -> str:
    await kinds.create_subject(system, "BlockStorage")
    await create_snapshot(system, "before-upgrade")
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def is_deleted_with_its_owner(system: System) -> str:
    await kinds.create_subject(system, "Subnet")
    await create_foreign_child(system, "VPC", "SecurityGroup", "left-group")
    await system.delete("VPC", "shop")
    await system.delete("Subnet", "shop")
    return "Subnet"


async def is_deleted_with_its_source(system: System) -> str:
    await kinds.create_subject(system, "Backup")
    await system.annotate("BlockStorage", kinds.name("BlockStorage"), deletion_protection="true")
    await system.delete("BlockStorage", kinds.name("BlockStorage"))
    await system.delete("Backup", kinds.name("Backup"))
    return "Backup"


async def has_foreign_contents(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await create_foreign_child(system, "VPC", "Subnet", "left-range")
    await create_foreign_child(system, "VPC", "SecurityGroup", "left-group")
    await system.delete("VPC", "shop")
    return "VPC"


async def deletion_in_progress(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.set_quirks(neverSettle="VPC")
    await system.delete("VPC", "shop")
    return "VPC"


async def deletion_fails(system: System) -> str:
    """The cloud accepts the DELETE, and then the resource fails."""
    resource = await kinds.create_subject(system, "VPC")
    await system.set_quirks(neverSettle="VPC")
    await system.delete("VPC", "shop")
    await asyncio.sleep(10)  # the operator sends the DELETE
    await system.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "bad disk"})
    return "VPC"


async def busy_vpc(system: System) -> str:
    resource = await kinds.create_subject(system, "VPC")
    await system.admin("POST", f"resources/{resource}", {"state": "Updating"})
    await system.annotate("VPC", "shop", reconcile_at="now")
    await asyncio.sleep(2)  # the operator reads the new state
    await system.delete("VPC", "shop")
    return "VPC"


async def takes_too_long(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.annotate("VPC", "shop", timeout="1m")
    await system.set_quirks(neverSettle="VPC")
    await system.delete("VPC", "shop")
    return "VPC"


async def create_outcome_unknown(system: System) -> str:
    """The response to the POST was lost, and then the object was deleted."""
    await kill_during_create(system)
    await system.delete("VPC", "shop")
    restart_operator(system)
    return "VPC"


async def api_unreachable(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await asyncio.sleep(20)
    system.net.cut(CLOUD)
    await system.delete("VPC", "shop")
    return "VPC"


async def secret_is_wrong(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})  # changes the secret
    await system.delete("VPC", "shop")
    return "VPC"


async def no_projects_listed(system: System) -> str:
    await system.apply(another_project())
    await kinds.create_subject(system, "VPC")
    await asyncio.sleep(20)
    await system.inject_faults(*EMPTY_TENANT_FAULTS["problem"])  # each request gets a 404 in the API's format
    await system.delete("VPC", "shop")
    return "VPC"


async def project_is_missing(system: System) -> str:
    await system.apply(another_project())
    await kinds.create_subject(system, "VPC")
    await asyncio.sleep(20)
    await system.inject_faults(*await faults_hiding_project(system))
    await system.delete("VPC", "shop")
    return "VPC"


async def lists_are_refused(system: System) -> str:
    """Kubernetes refuses the requests with which the operator lists the VPC's children."""
    await kinds.create_subject(system, "VPC")
    forbid(system, has_label_selector)
    await system.delete("VPC", "shop")
    return "VPC"


DEFAULT_VPC_ERROR = problem(400, "Bad Request", detail="cannot delete default VPC")
DELETING = [  # title, reason of Ready, setup, what the message must name, and a part of it to wait for
    Situation("Dependents are deleted first", "ChildrenExist", has_children, must_name="Subnet default/shop"),
    Situation("Its owner must wait", "WaitingForOwner", is_deleted_with_its_owner, must_name="VPC default/shop"),
    Situation("Its source must wait", "WaitingForSource", is_deleted_with_its_source, "BlockStorage default/"),
    Situation("Another object uses it", "InUse", key_pair_in_use, must_name="CloudServer default/shop"),
    Situation("It has snapshots", "SnapshotsExist", has_snapshots, must_name="'before-upgrade' (<id>)"),
    Situation(
        "It contains a resource without an object",
        "DeleteRefused",
        has_foreign_contents,
        "SecurityGroup 'left-group' (<id>)",
    ),
    Situation("The cloud refuses the request", "DeleteRefused", delete_refused(DEFAULT_VPC_ERROR), "default VPC"),
    Situation(
        "The cloud rejects the request as invalid",
        "DeleteRefused",
        delete_refused(VALIDATION_ERROR),
        "Name: is not liked",
    ),
    Situation("The cloud reports a conflict", "DeleteRefused", delete_refused(problem(409, "Conflict")), "HTTP 409"),
    Situation("The credentials lack the permission", "Forbidden", delete_refused(FORBIDDEN_ERROR), "HTTP 403"),
    Situation(
        "The account or its billing has a problem", "AccountOrBilling", delete_refused(BILLING_ERROR), "Ecommerce.Order"
    ),
    Situation("The API limits the request rate", "Throttled", delete_refused(THROTTLED_ERROR), must_name="HTTP 429"),
    Situation("The API has an internal error", "ApiUnreachable", delete_refused({"status": 503}), must_name="HTTP 503"),
    Situation("The cloud is deleting it", "Deleting", deletion_in_progress, must_contain="has deleted the resource"),
    Situation("The cloud could not delete it", "CloudFailed", deletion_fails, must_name="bad disk"),
    Situation("The cloud reports that it is busy", "Deleting", busy_vpc, "Updating", "can be deleted"),
    Situation("An earlier create request may still succeed", "CreateOutcomeUnknown", create_outcome_unknown),
    Situation("The API is unreachable", "ApiUnreachable", api_unreachable, "cloud.test", options=FAST_POLLING),
    Situation("The client secret is wrong", "CredentialsUnavailable", secret_is_wrong, must_name="client-secret"),
    Situation(
        "The API shows an empty tenant", "TenantUnreadable", no_projects_listed, "project <id>", options=FAST_POLLING
    ),
    Situation(
        "The API shows other projects, but not this one",
        "TenantUnreadable",
        project_is_missing,
        "project <id>",
        options=FAST_POLLING,
    ),
    Situation("Kubernetes refuses a request", "KubernetesRefused", lists_are_refused, must_name="403: may not"),
    Situation("Deletion takes too long", "Timeout", takes_too_long, must_name="1m0s", within=120),
]
