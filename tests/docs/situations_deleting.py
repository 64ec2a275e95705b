"""Situations of an object that is to go: what is in the way, and what the cloud answers."""

from __future__ import annotations

import asyncio
from typing import Any

from tests.behaviour.delete.test_refused_by_cloud import by_somebody
from tests.behaviour.delete.test_snapshots import snapshot
from tests.docs.situation import Play, Situation
from tests.docs.situations_creating import ACCOUNT, BAD, BUSY, NEVER, SOON, problem
from tests.support import kinds
from tests.support.empty_tenant import EMPTY_TENANT, another_project, only_this_project
from tests.support.house import CLOUD, House
from tests.support.kubernetes_faults import is_selection, refuse
from tests.support.manual_calls import kill_operator, restart_operator

Object = dict[str, Any]


def refused(then: Object, kind: str = "VPC") -> Play:
    """Its DELETE is answered so."""

    async def play(house: House) -> str:
        resource = await kinds.active(house, kind)
        await house.faults({"match": {"method": "DELETE", "path": f"/{resource}$"}, "then": then})
        await house.delete(kind, kinds.name(kind))
        return kind

    return play


async def has_children(house: House) -> str:
    await kinds.active(house, "Subnet")
    await house.quirks(neverSettle="Subnet")
    await house.delete("VPC", "shop")
    return "VPC"


async def is_used(house: House) -> str:
    await kinds.active(house, "CloudServer")
    await house.delete("KeyPair", "shop")
    return "KeyPair"


async def has_snapshots(house: House) -> str:
    await kinds.active(house, "BlockStorage")
    await snapshot(house, "before-upgrade")
    await house.delete("BlockStorage", "shop")
    return "BlockStorage"


async def furnished(house: House) -> str:
    await kinds.active(house, "VPC")
    await by_somebody(house, "VPC", "Subnet", "left-range")
    await by_somebody(house, "VPC", "SecurityGroup", "left-group")
    await house.delete("VPC", "shop")
    return "VPC"


async def is_going(house: House) -> str:
    await kinds.active(house, "VPC")
    await house.quirks(neverSettle="VPC")
    await house.delete("VPC", "shop")
    return "VPC"


async def fails(house: House) -> str:
    """The cloud accepts the DELETE, and then the resource fails."""
    resource = await kinds.active(house, "VPC")
    await house.quirks(neverSettle="VPC")
    await house.delete("VPC", "shop")
    await asyncio.sleep(5)
    await house.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "bad disk"})
    return "VPC"


async def is_busy(house: House) -> str:
    resource = await kinds.active(house, "VPC")
    await house.admin("POST", f"resources/{resource}", {"state": "Updating"})
    await house.patch("VPC", "shop", {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}})
    await asyncio.sleep(2)
    await house.delete("VPC", "shop")
    return "VPC"


async def takes_too_long(house: House) -> str:
    await kinds.active(house, "VPC")
    await house.patch("VPC", "shop", {"metadata": {"annotations": {"arubacloud.com/timeout": "1m"}}})
    await house.quirks(neverSettle="VPC")
    await house.delete("VPC", "shop")
    return "VPC"


async def may_still_be_made(house: House) -> str:
    """The answer to its POST was lost, and then it was deleted."""
    item = await kinds.prepared(house, "VPC")
    await house.quirks(listLag=50)
    await house.faults({"match": {"method": "POST", "path": "/vpcs$"}, "times": 1, "then": {"delay": 1}})
    await house.apply(item)
    await house.until(lambda: kinds.posts(house, "VPC"))
    kill_operator(house)
    await asyncio.sleep(3)
    await house.delete("VPC", "shop")
    restart_operator(house)
    return "VPC"


async def cut_off(house: House) -> str:
    await kinds.active(house, "VPC")
    await asyncio.sleep(20)
    house.net.cut(CLOUD)
    await house.delete("VPC", "shop")
    return "VPC"


async def secret_is_wrong(house: House) -> str:
    await kinds.active(house, "VPC")
    await house.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})
    await house.delete("VPC", "shop")
    return "VPC"


async def all_is_empty(house: House) -> str:
    await house.apply(another_project())
    await kinds.active(house, "VPC")
    await asyncio.sleep(20)
    await house.faults(*EMPTY_TENANT["problem"])
    await house.delete("VPC", "shop")
    return "VPC"


async def project_is_missing(house: House) -> str:
    await house.apply(another_project())
    await kinds.active(house, "VPC")
    await asyncio.sleep(20)
    await house.faults(*await only_this_project(house))
    await house.delete("VPC", "shop")
    return "VPC"


async def lists_are_refused(house: House) -> str:
    """Kubernetes refuses the lists of its children."""
    await kinds.active(house, "VPC")
    refuse(house, is_selection)
    await house.delete("VPC", "shop")
    return "VPC"


UNCLEAR = problem(400, "Bad Request", "cannot delete default VPC")
DELETING = [
    Situation("Dependents are deleted first", "ChildrenExist", has_children, "Subnet default/shop"),
    Situation("Another object uses it", "InUse", is_used, "CloudServer default/shop"),
    Situation("It has snapshots", "SnapshotsExist", has_snapshots, "'before-upgrade' (<id>)"),
    Situation(
        "It contains a resource without an object", "DeleteRefused", furnished, "SecurityGroup 'left-group' (<id>)"
    ),
    Situation("The cloud refuses the request", "DeleteRefused", refused(UNCLEAR), "default VPC"),
    Situation("The cloud rejects the request as invalid", "DeleteRefused", refused(BAD), "Name: is not liked"),
    Situation("The cloud reports a conflict", "DeleteRefused", refused(problem(409, "Conflict")), "HTTP 409"),
    Situation("The credentials lack the permission", "Forbidden", refused(NEVER), "HTTP 403"),
    Situation("The account or its billing has a problem", "AccountOrBilling", refused(ACCOUNT), "Ecommerce.Order"),
    Situation("The API limits the request rate", "Throttled", refused(BUSY), "HTTP 429"),
    Situation("The API has an internal error", "ApiUnreachable", refused({"status": 503}), "HTTP 503"),
    Situation("The cloud is deleting it", "Deleting", is_going, saying="has deleted the resource"),
    Situation("The cloud could not delete it", "CloudFailed", fails, "bad disk"),
    Situation("The cloud reports that it is busy", "Deleting", is_busy, "Updating", "can be deleted"),
    Situation("An earlier create request may still succeed", "CreateOutcomeUnknown", may_still_be_made),
    Situation("The API is unreachable", "ApiUnreachable", cut_off, "cloud.test", options=SOON),
    Situation("The client secret is wrong", "CredentialsUnavailable", secret_is_wrong, "client-secret"),
    Situation("The API shows an empty tenant", "TenantUnreadable", all_is_empty, "project <id>", options=SOON),
    Situation(
        "The API shows other projects, but not this one",
        "TenantUnreadable",
        project_is_missing,
        "project <id>",
        options=SOON,
    ),
    Situation("Kubernetes refuses a list request", "KubernetesRefused", lists_are_refused, "403: may not"),
    Situation("Deletion takes too long", "Timeout", takes_too_long, "1m0s", within=120),
]
