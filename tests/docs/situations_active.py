"""Situations of an object that is, or was, Active: changes, drift, losses, and a cloud that cannot be asked."""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.simulator import FAST, Timings
from hooks.simulator.transitions import AfterSeconds
from tests.behaviour.delete.test_still_needed import first_has_it
from tests.docs.situation import Play, Situation, Subject
from tests.docs.situations_creating import ACCOUNT, BAD, BUSY, NEVER, SOON, UNREADY
from tests.support import kinds
from tests.support.console import move, set_to
from tests.support.edits import spares
from tests.support.empty_tenant import EMPTY_TENANT, active_with_contents
from tests.support.house import CLOUD, House
from tests.support.manifests import ref

Object = dict[str, Any]
SHORT = {"arubacloud.com/timeout": "1m"}
DRIFT = "arubacloud.com/drift-policy"
GONE = "arubacloud.com/on-external-delete"


async def annotate(house: House, kind: str, **annotations: str) -> None:
    named = {f"arubacloud.com/{name.replace('_', '-')}": text for name, text in annotations.items()}
    await house.patch(kind, kinds.name(kind), {"metadata": {"annotations": named}})


def edited(then: Object | None = None, kind: str = "VPC") -> Play:
    """Tags are edited, and the cloud answers so; without an answer it takes the change and never finishes it."""

    async def play(house: House) -> str:
        resource = await kinds.active(house, kind)
        if then is None:
            await house.quirks(neverSettle=kind)
        else:
            await house.faults({"match": {"method": "PUT", "path": f"/{resource}$"}, "then": then})
        await house.patch(kind, kinds.name(kind), {"spec": {"tags": ["from-owner"]}})
        return kind

    return play


async def wrong_tag(house: House) -> str:
    await kinds.active(house, "VPC")
    await house.patch("VPC", "shop", {"spec": {"tags": ["web"]}})
    return "VPC"


async def replaced(house: House) -> str:
    """The operator creates a new resource. Its requests take some time, so that the message can be seen."""
    await vanished("VPC")(house)
    house.net.latency = 0.3
    return "VPC"


async def key_is_another(house: House) -> str:
    """The key pair is deleted in the console, and the operator creates a new one."""
    await kinds.active(house, "CloudServer")
    await asyncio.sleep(60)
    await house.admin("DELETE", f"resources/{(await house.status('KeyPair', 'shop'))['resourceID']}")
    return "CloudServer"


async def flavor_is_another(house: House) -> str:
    resource = await kinds.active(house, "CloudServer")
    await house.admin("POST", f"resources/{resource}", {"properties": {"flavorName": "CSO1A2"}})
    return "CloudServer"


def drifted(policy: str) -> Play:
    async def play(house: House) -> str:
        await kinds.active(house, "BlockStorage")
        await annotate(house, "BlockStorage", drift_policy=policy)
        await set_to(house, "BlockStorage", "sizeGB", 30)
        return "BlockStorage"

    return play


async def put_back(house: House) -> str:
    await kinds.active(house, "BlockStorage")
    await house.quirks(neverSettle="BlockStorage")
    await set_to(house, "BlockStorage", "sizeGB", 30)
    return "BlockStorage"


async def something_extra(house: House) -> str:
    await kinds.active(house, "CloudServer")
    await house.apply(*spares("CloudServer", "securityGroupReferences"))
    await house.until(house.all_active)
    await move(house, "securityGroupReferences", add=("next",))
    return "CloudServer"


async def unreadable(house: House) -> str:
    await kinds.active(house, "VPC")
    await annotate(house, "VPC", delete_policy="keep", timeout="soon")
    return "VPC"


async def volume_is_held(house: House) -> Subject:
    second, _ = await first_has_it(house, "dataVolumeReferences")
    await asyncio.sleep(20)
    await house.apply(second)
    return Subject(second["kind"], second["metadata"]["name"])


async def moved(house: House) -> str:
    resource = await kinds.active(house, "VPC")
    elsewhere = {"metadata": {"project": {"id": "0123456789abcdef01234567"}}}
    await house.admin("POST", f"resources/{resource}", elsewhere)
    return "VPC"


def vanished(kind: str) -> Play:
    async def play(house: House) -> str:
        resource = await kinds.active(house, kind)
        await house.admin("DELETE", f"resources/{resource}")
        return kind

    return play


def in_state(state: str, **more: Any) -> Play:
    async def play(house: House) -> str:
        resource = await kinds.active(house, "VPC")
        await house.admin("POST", f"resources/{resource}", {"state": state, **more})
        return "VPC"

    return play


def asked_in_vain(*faults: Object) -> Play:
    """At rest, when the cloud answers reads so."""

    async def play(house: House) -> str:
        await active_with_contents(house, "VPC")
        await asyncio.sleep(20)
        await house.faults(*faults)
        return "VPC"

    return play


def reads(then: Object) -> Object:
    return {"match": {"method": "GET", "path": "/projects"}, "then": then}


async def cut_off(house: House) -> str:
    await kinds.active(house, "VPC")
    house.net.cut(CLOUD)
    return "VPC"


async def secret_is_wrong(house: House) -> str:
    await kinds.active(house, "VPC")
    await house.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})
    return "VPC"


async def making_takes_too_long(house: House) -> str:
    item = await kinds.prepared(house, "VPC")
    item["metadata"]["annotations"] = SHORT
    await house.quirks(neverSettle="VPC")
    await house.apply(item)
    return "VPC"


async def asking_takes_too_long(house: House) -> str:
    item = await kinds.prepared(house, "VPC")
    item["metadata"]["annotations"] = SHORT
    await house.faults({"match": {"method": "POST", "path": "/vpcs$"}, "then": UNREADY})
    await house.apply(item)
    return "VPC"


async def change_takes_too_long(house: House) -> str:
    await kinds.active(house, "VPC")
    await annotate(house, "VPC", timeout="1m")
    await house.quirks(neverSettle="VPC")
    await house.patch("VPC", "shop", {"spec": {"tags": ["from-owner"]}})
    return "VPC"


async def attaching_too_long(house: House) -> str:
    server = kinds.subject("CloudServer", dataVolumeReferences=[ref("next")])
    server["metadata"]["annotations"] = SHORT
    await house.apply(*kinds.needs("CloudServer"), *spares("CloudServer", "dataVolumeReferences"), server)
    return "CloudServer"


ENDLESS = Timings({**FAST.paces, "CloudServer": {**FAST.paces["CloudServer"], "attach": AfterSeconds(9000)}})
EXTRA = "spec.securityGroupReferences"
FRONT, NOTHING = asked_in_vain(*EMPTY_TENANT["html"]), asked_in_vain(*EMPTY_TENANT["problem"])
CHANGES = [
    Situation("The cloud is applying a change", "Updating", edited(), "spec.tags"),
    Situation("The operator corrects drift", "Updating", put_back, "spec.sizeGB", "spec", options=SOON),
    Situation("The new value breaks a rule", "IntentionValidationFailed", wrong_tag, "spec.tags"),
    Situation("The cloud rejects the change as invalid", "ValidationFailed", edited(BAD), "Name: is not liked"),
    Situation("The resource is not ready for the change", "DependencyNotReady", edited(UNREADY), "bootVolume"),
    Situation("The credentials lack the permission", "Forbidden", edited(NEVER), "HTTP 403"),
    Situation("The account or its billing has a problem", "AccountOrBilling", edited(ACCOUNT), "Ecommerce.Order"),
    Situation("The API limits the request rate", "Throttled", edited(BUSY), "HTTP 429"),
    Situation("The API has an internal error", "ApiUnreachable", edited({"status": 503}), "HTTP 503"),
    Situation("The API cannot change this field", "ChangeRefused", flavor_is_another, "spec.flavorName", options=SOON),
    Situation(
        "The key pair was replaced",
        "ChangeRefused",
        key_is_another,
        "KeyPair default/shop",
        within=120,
        options=SOON,
    ),
    Situation(
        "Another resource uses the volume to attach", "DependencyInUse", volume_is_held, "BlockStorage default/next"
    ),
]
STANDING = [
    Situation("Drift is only reported", "Drifted", drifted("report"), "spec.sizeGB", options=SOON),
    Situation("Drift, and the drift policy is invalid", "Drifted", drifted("repotr"), "spec.sizeGB", options=SOON),
    Situation(
        "Somebody attached a resource in the console", "Available", something_extra, EXTRA, "also has", options=SOON
    ),
    Situation(
        "Annotations have invalid values", "Available", unreadable, "delete-policy", "invalid value", options=SOON
    ),
    Situation(
        "The cloud shows it in another project", "PostValidationFailed", moved, "spec.projectReference", options=SOON
    ),
    Situation("The cloud resource is gone", "ExternallyDeleted", vanished("BlockStorage"), "<id>", options=SOON),
    Situation(
        "The cloud resource is gone, and the operator creates a new one",
        "Creating",
        replaced,
        saying="creates a new one",
        within=120.0,
        options=SOON,
    ),
    Situation("Somebody else is deleting it in the cloud", "BeingDeleted", in_state("Deleting"), options=SOON),
    Situation("The cloud reports that it is busy", "Updating", in_state("Updating"), options=SOON),
    Situation("The cloud reports an unknown state", "UnknownState", in_state("Odd"), "'Odd'", options=SOON),
    Situation(
        "The cloud reports a failure", "CloudFailed", in_state("Failed", failureReason="bad disk"), "bad", options=SOON
    ),
    Situation("The API is unreachable", "ApiUnreachable", cut_off, "cloud.test", options=SOON),
    Situation("A proxy responds instead of the API", "ApiUnreachable", FRONT, "HTTP 404", options=SOON),
    Situation("The API shows an empty tenant", "TenantUnreadable", NOTHING, "project <id>", options=SOON),
    Situation("The credentials may not read", "Forbidden", asked_in_vain(reads(NEVER)), "HTTP 403", options=SOON),
    Situation("The client secret is wrong", "CredentialsUnavailable", secret_is_wrong, "client-secret", options=SOON),
]
TIMEOUTS = [
    Situation("Creating", "Timeout", asking_takes_too_long, "1m0s", within=120),
    Situation("Provisioning", "Timeout", making_takes_too_long, "1m0s", within=120),
    Situation("WaitingCondition", "Timeout", attaching_too_long, "1m0s", within=150, options={"timings": ENDLESS}),
    Situation("Updating", "Timeout", change_takes_too_long, "1m0s", within=120),
]
