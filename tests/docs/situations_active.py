"""Situations of an object that is, or was, Active: changes, drift, losses, and a cloud that cannot be asked."""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.behaviour.delete.test_still_needed import first_has_it
from tests.docs.situation import Play, Situation, Subject
from tests.docs.situations_creating import ACCOUNT, BAD, BUSY, NEVER, SOON, UNREADY
from tests.support import kinds
from tests.support.console import change_attachments, set_in_cloud
from tests.support.edits import spare_objects
from tests.support.empty_tenant import EMPTY_TENANT, create_with_contents
from tests.support.manifests import ref
from tests.support.system import CLOUD, System
from tests.support.types import Object

SHORT = {"arubacloud.com/timeout": "1m"}
DRIFT = "arubacloud.com/drift-policy"
GONE = "arubacloud.com/on-external-delete"


async def annotate(system: System, kind: str, **annotations: str) -> None:
    named = {f"arubacloud.com/{name.replace('_', '-')}": text for name, text in annotations.items()}
    await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": named}})


def edited(then: Object | None = None, kind: str = "VPC") -> Play:
    """Tags are edited, and the cloud answers so; without an answer it takes the change and never finishes it."""

    async def play(system: System) -> str:
        resource = await kinds.create_subject(system, kind)
        if then is None:
            await system.set_quirks(neverSettle=kind)
        else:
            await system.inject_faults({"match": {"method": "PUT", "path": f"/{resource}$"}, "then": then})
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["from-owner"]}})
        return kind

    return play


async def wrong_tag(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.patch("VPC", "shop", {"spec": {"tags": ["web"]}})
    return "VPC"


async def replaced(system: System) -> str:
    """The operator creates a new resource. Its requests take some time, so that the message can be seen."""
    await vanished("VPC")(system)
    system.net.latency = 0.3
    return "VPC"


async def lost_with_parent(system: System) -> str:
    """The VPC is deleted in the console while its Subnet is so new that a read may not show it."""
    subnet = await kinds.create_prerequisites(system, "Subnet")
    await asyncio.sleep(65)
    await system.apply(subnet)
    await system.until(system.all_active)
    await system.admin("DELETE", f"resources/{(await system.status('VPC', 'shop'))['resourceID']}")
    await annotate(system, "VPC", reconcile_at="now")
    return "Subnet"


async def key_is_another(system: System) -> str:
    """The key pair is deleted in the console, and the operator creates a new one."""
    await kinds.create_subject(system, "CloudServer")
    await asyncio.sleep(60)
    await system.admin("DELETE", f"resources/{(await system.status('KeyPair', 'shop'))['resourceID']}")
    return "CloudServer"


async def flavor_is_another(system: System) -> str:
    resource = await kinds.create_subject(system, "CloudServer")
    await system.admin("POST", f"resources/{resource}", {"properties": {"flavorName": "CSO1A2"}})
    return "CloudServer"


def resized(flavor: str, **quirks: object) -> Play:
    async def play(system: System) -> str:
        await kinds.create_subject(system, "CloudServer")
        await system.set_quirks(**quirks)
        await system.patch("CloudServer", "shop", {"spec": {"flavorName": flavor, "resizePolicy": "Replace"}})
        return "CloudServer"

    return play


def drifted(policy: str) -> Play:
    async def play(system: System) -> str:
        await kinds.create_subject(system, "BlockStorage")
        await annotate(system, "BlockStorage", drift_policy=policy)
        await set_in_cloud(system, "BlockStorage", "sizeGB", 30)
        return "BlockStorage"

    return play


async def put_back(system: System) -> str:
    await kinds.create_subject(system, "BlockStorage")
    await system.set_quirks(neverSettle="BlockStorage")
    await set_in_cloud(system, "BlockStorage", "sizeGB", 30)
    return "BlockStorage"


async def something_extra(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.apply(*spare_objects("CloudServer", "securityGroupReferences"))
    await system.until(system.all_active)
    await change_attachments(system, "securityGroupReferences", add=("next",))
    return "CloudServer"


async def unreadable(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await annotate(system, "VPC", delete_policy="keep", timeout="soon")
    return "VPC"


async def volume_is_held(system: System) -> Subject:
    second, _ = await first_has_it(system, "dataVolumeReferences")
    await asyncio.sleep(20)
    await system.apply(second)
    return Subject(second["kind"], second["metadata"]["name"])


async def moved(system: System) -> str:
    resource = await kinds.create_subject(system, "VPC")
    elsewhere = {"metadata": {"project": {"id": "0123456789abcdef01234567"}}}
    await system.admin("POST", f"resources/{resource}", elsewhere)
    return "VPC"


def vanished(kind: str) -> Play:
    async def play(system: System) -> str:
        resource = await kinds.create_subject(system, kind)
        await system.admin("DELETE", f"resources/{resource}")
        return kind

    return play


def in_state(state: str, **more: Any) -> Play:
    async def play(system: System) -> str:
        resource = await kinds.create_subject(system, "VPC")
        await system.admin("POST", f"resources/{resource}", {"state": state, **more})
        return "VPC"

    return play


def asked_in_vain(*faults: Object) -> Play:
    """At rest, when the cloud answers reads so."""

    async def play(system: System) -> str:
        await create_with_contents(system, "VPC")
        await asyncio.sleep(20)
        await system.inject_faults(*faults)
        return "VPC"

    return play


def reads(then: Object) -> Object:
    return {"match": {"method": "GET", "path": "/projects"}, "then": then}


async def cut_off(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    system.net.cut(CLOUD)
    return "VPC"


async def secret_is_wrong(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})
    return "VPC"


async def making_takes_too_long(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    item["metadata"]["annotations"] = SHORT
    await system.set_quirks(neverSettle="VPC")
    await system.apply(item)
    return "VPC"


async def asking_takes_too_long(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    item["metadata"]["annotations"] = SHORT
    await system.inject_faults({"match": {"method": "POST", "path": "/vpcs$"}, "then": UNREADY})
    await system.apply(item)
    return "VPC"


async def change_takes_too_long(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await annotate(system, "VPC", timeout="1m")
    await system.set_quirks(neverSettle="VPC")
    await system.patch("VPC", "shop", {"spec": {"tags": ["from-owner"]}})
    return "VPC"


async def attaching_too_long(system: System) -> str:
    server = kinds.subject("CloudServer", dataVolumeReferences=[ref("next")])
    server["metadata"]["annotations"] = SHORT
    await system.apply(
        *kinds.prerequisites("CloudServer"), *spare_objects("CloudServer", "dataVolumeReferences"), server
    )
    return "CloudServer"


ENDLESS = Timings({**FAST.durations, "CloudServer": {**FAST.durations["CloudServer"], "attach": AfterSeconds(9000)}})
EXTRA = "spec.securityGroupReferences"
FRONT, NOTHING = asked_in_vain(*EMPTY_TENANT["html"]), asked_in_vain(*EMPTY_TENANT["problem"])
CHANGES = [
    Situation("The cloud is applying a change", "Updating", edited(), "spec.tags"),
    Situation("The operator corrects drift", "Updating", put_back, "spec.sizeGB", "spec", options=SOON),
    Situation("The new value breaks a rule", "IntentionValidationFailed", wrong_tag, "spec.tags"),
    Situation("The cloud rejects the request as invalid", "ValidationFailed", edited(BAD), "Name: is not liked"),
    Situation("The resource or a dependency is not ready", "DependencyNotReady", edited(UNREADY), "bootVolume"),
    Situation("The credentials lack the permission", "Forbidden", edited(NEVER), "HTTP 403"),
    Situation("The account or its billing has a problem", "AccountOrBilling", edited(ACCOUNT), "Ecommerce.Order"),
    Situation("The API limits the request rate", "Throttled", edited(BUSY), "HTTP 429"),
    Situation("The API has an internal error", "ApiUnreachable", edited({"status": 503}), "HTTP 503"),
    Situation("The API cannot change this field", "ChangeRefused", flavor_is_another, "spec.flavorName", options=SOON),
    Situation("A check prevents a resize", "ResizeBlocked", resized("CSO4A9"), "spec.flavorName"),
    Situation(
        "A resize deletes the server", "Resizing", resized("CSO2A4", neverSettle="CloudServer"), saying="deleted"
    ),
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


async def secret_is_foreign(system: System) -> str:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "shop"}}
    await system.kube.post("/api/v1/namespaces/default/secrets", json=secret)
    await system.apply(*kinds.prerequisites("KaaS"), kinds.subject("KaaS", connectionSecret={"name": "shop"}))
    return "KaaS"


async def download_fails(system: System) -> str:
    await system.inject_faults({"match": {"path": ".*/download"}, "then": {"status": 500}})
    await system.apply(*kinds.prerequisites("KaaS"), kinds.subject("KaaS", connectionSecret={"name": "shop"}))
    return "KaaS"


CLUSTER = {"kinds": ["KaaS"]}
STANDING = [
    Situation("Another Secret has that name", "SecretConflict", secret_is_foreign, "connectionSecret", options=CLUSTER),
    Situation("There is no kubeconfig yet", "WaitingForSecret", download_fails, saying="download", options=CLUSTER),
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
    Situation("A new resource is gone with its parent", "ResourceMissing", lost_with_parent, "VPC default/shop"),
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
