"""Situations of an object that is or was Active: changes, drift, deletions in the cloud, and API errors."""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.docs.situation import Setup, Situation, Subject
from tests.docs.situations_creating import (
    BILLING_ERROR,
    FAST_POLLING,
    FORBIDDEN_ERROR,
    NOT_READY_ERROR,
    THROTTLED_ERROR,
    VALIDATION_ERROR,
    used_by_another_server,
)
from tests.support import kinds
from tests.support.console import change_attachments, set_in_cloud
from tests.support.edits import objects_for_edits
from tests.support.empty_tenant import EMPTY_TENANT_FAULTS, create_in_nonempty_project
from tests.support.fleet import fleet, node_names
from tests.support.manifests import ref
from tests.support.resizing import copy_of_part
from tests.support.system import CLOUD, System
from tests.support.types import Object

SHORT_TIMEOUT = {"arubacloud.com/timeout": "1m"}
WITH_TUNNELS = {"kinds": ["VPNTunnel"]}


async def address_ignored(system: System) -> str:
    """The cloud accepts the create of a tunnel, but does not attach its address."""
    await system.set_quirks(ignored=[{"kind": "VPNTunnel", "member": "properties.ipConfigurations.publicIp"}])
    await kinds.create_subject(system, "VPNTunnel")
    return "VPNTunnel"


def tags_edited(then: Object | None = None) -> Setup:
    """The VPC's tags are edited, and the PUT gets the response `then`. Without one, the update never finishes."""

    async def setup(system: System) -> str:
        resource = await kinds.create_subject(system, "VPC")
        if then is None:
            await system.set_quirks(neverSettle="VPC")  # its operations never finish
        else:
            await system.inject_faults({"match": {"method": "PUT", "path": f"/{resource}$"}, "then": then})
        await system.patch("VPC", "shop", {"spec": {"tags": ["from-owner"]}})
        return "VPC"

    return setup


async def wrong_tag(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.patch("VPC", "shop", {"spec": {"tags": ["web"]}})  # a tag that is too short
    return "VPC"


async def recreated_after_loss(system: System) -> str:
    """The operator creates a new resource. Its requests take some time, so that the message can be seen."""
    await deleted_in_cloud("VPC")(system)
    system.net.latency = 0.3  # seconds
    return "VPC"


async def lost_with_parent(system: System) -> str:
    """The VPC is deleted in the console while its Subnet is so new that a read may not show it."""
    subnet = await kinds.create_prerequisites(system, "Subnet")
    await asyncio.sleep(65)  # the VPC is then older than the create window of 60 s
    await system.apply_until_active(subnet)
    await system.admin("DELETE", f"resources/{(await system.status('VPC', 'shop'))['resourceID']}")
    await system.annotate("VPC", "shop", reconcile_at="now")
    return "Subnet"


async def key_pair_replaced(system: System) -> str:
    """The key pair is deleted in the console, and the operator creates a new one."""
    await kinds.create_subject(system, "CloudServer")
    await asyncio.sleep(60)
    await system.admin("DELETE", f"resources/{(await system.status('KeyPair', 'shop'))['resourceID']}")
    return "CloudServer"


async def flavor_changed_in_cloud(system: System) -> str:
    resource = await kinds.create_subject(system, "CloudServer")
    await system.admin("POST", f"resources/{resource}", {"properties": {"flavorName": "CSO1A2"}})
    return "CloudServer"


def resized(flavor: str, **quirks: object) -> Setup:
    async def setup(system: System) -> str:
        await kinds.create_subject(system, "CloudServer")
        await system.set_quirks(**quirks)
        await system.patch("CloudServer", "shop", {"spec": {"flavorName": flavor, "resizePolicy": "Replace"}})
        return "CloudServer"

    return setup


async def two_servers_resized(system: System) -> Subject:
    await system.apply_until_active(*fleet(2))
    await system.set_quirks(neverSettle="CloudServer")
    for name in node_names(2):
        await system.patch("CloudServer", name, {"spec": {"flavorName": "CSO2A4", "resizePolicy": "Replace"}})
    return Subject("CloudServer", "node-2")


async def key_pair_edited(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.apply(copy_of_part("KeyPair", "shop-next"))
    await system.until_reason("KeyPair", "shop-next", "Available")
    await system.patch("CloudServer", "shop", {"spec": {"keyPairReference": {"name": "shop-next"}}})
    return "CloudServer"


def drifted(policy: str) -> Setup:
    async def setup(system: System) -> str:
        await kinds.create_subject(system, "BlockStorage")
        await system.annotate("BlockStorage", "shop", drift_policy=policy)
        await set_in_cloud(system, "BlockStorage", "sizeGB", 30)
        return "BlockStorage"

    return setup


async def drift_being_corrected(system: System) -> str:
    await kinds.create_subject(system, "BlockStorage")
    await system.set_quirks(neverSettle="BlockStorage")
    await set_in_cloud(system, "BlockStorage", "sizeGB", 30)
    return "BlockStorage"


async def group_attached_in_cloud(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.apply_until_active(*objects_for_edits("CloudServer", "securityGroupReferences"))
    await change_attachments(system, "securityGroupReferences", add=("next",))  # the name of the spare security group
    return "CloudServer"


async def invalid_annotations(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.annotate("VPC", "shop", delete_policy="keep", timeout="soon")
    return "VPC"


async def moved_to_other_project(system: System) -> str:
    resource = await kinds.create_subject(system, "VPC")
    elsewhere = {"metadata": {"project": {"id": "0123456789abcdef01234567"}}}
    await system.admin("POST", f"resources/{resource}", elsewhere)
    return "VPC"


def deleted_in_cloud(kind: str) -> Setup:
    async def setup(system: System) -> str:
        resource = await kinds.create_subject(system, kind)
        await system.admin("DELETE", f"resources/{resource}")
        return kind

    return setup


def in_state(state: str, **more: Any) -> Setup:
    async def setup(system: System) -> str:
        resource = await kinds.create_subject(system, "VPC")
        await system.admin("POST", f"resources/{resource}", {"state": state, **more})
        return "VPC"

    return setup


def reads_fail(*faults: Object) -> Setup:
    """The resource is Active, and then its reads meet these faults."""

    async def setup(system: System) -> str:
        await create_in_nonempty_project(system, "VPC")
        await asyncio.sleep(20)
        await system.inject_faults(*faults)
        return "VPC"

    return setup


def read_fault(then: Object) -> Object:
    return {"match": {"method": "GET", "path": "/projects"}, "then": then}


async def api_unreachable(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    system.net.cut(CLOUD)
    return "VPC"


async def secret_is_wrong(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})  # changes the secret
    return "VPC"


async def provisioning_timeout(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    item["metadata"]["annotations"] = SHORT_TIMEOUT
    await system.set_quirks(neverSettle="VPC")
    await system.apply(item)
    return "VPC"


async def create_timeout(system: System) -> str:
    item = await kinds.create_prerequisites(system, "VPC")
    item["metadata"]["annotations"] = SHORT_TIMEOUT
    await system.inject_faults({"match": {"method": "POST", "path": "/vpcs$"}, "then": NOT_READY_ERROR})
    await system.apply(item)
    return "VPC"


async def update_timeout(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.annotate("VPC", "shop", timeout="1m")
    await system.set_quirks(neverSettle="VPC")
    await system.patch("VPC", "shop", {"spec": {"tags": ["from-owner"]}})
    return "VPC"


async def attach_timeout(system: System) -> str:
    server = kinds.subject("CloudServer", dataVolumeReferences=[ref("next")])
    server["metadata"]["annotations"] = SHORT_TIMEOUT
    await system.apply(
        *kinds.prerequisites("CloudServer"), *objects_for_edits("CloudServer", "dataVolumeReferences"), server
    )
    return "CloudServer"


SLOW_ATTACH = Timings(
    {**FAST.durations, "CloudServer": {**FAST.durations["CloudServer"], "attach": AfterSeconds(9000)}}
)
VOLUME_IN_USE = used_by_another_server("dataVolumeReferences")
GROUPS_FIELD = "spec.securityGroupReferences"
PROXY_ERROR, NO_PROJECTS = reads_fail(*EMPTY_TENANT_FAULTS["html"]), reads_fail(*EMPTY_TENANT_FAULTS["problem"])
CHANGES = [  # title, reason of Ready, setup, what the message must name, and a part of it to wait for
    Situation("The cloud is applying a change", "Updating", tags_edited(), must_name="spec.tags"),
    Situation(
        "The operator corrects drift", "Updating", drift_being_corrected, "spec.sizeGB", "spec", options=FAST_POLLING
    ),
    Situation("The new value breaks a rule", "IntentionValidationFailed", wrong_tag, must_name="spec.tags"),
    Situation(
        "The cloud rejects the request as invalid",
        "ValidationFailed",
        tags_edited(VALIDATION_ERROR),
        "Name: is not liked",
    ),
    Situation(
        "The resource or a dependency is not ready", "DependencyNotReady", tags_edited(NOT_READY_ERROR), "bootVolume"
    ),
    Situation("The credentials lack the permission", "Forbidden", tags_edited(FORBIDDEN_ERROR), must_name="HTTP 403"),
    Situation(
        "The account or its billing has a problem", "AccountOrBilling", tags_edited(BILLING_ERROR), "Ecommerce.Order"
    ),
    Situation("The API limits the request rate", "Throttled", tags_edited(THROTTLED_ERROR), must_name="HTTP 429"),
    Situation("The API has an internal error", "ApiUnreachable", tags_edited({"status": 503}), must_name="HTTP 503"),
    Situation(
        "The API cannot change this field",
        "ChangeRefused",
        flavor_changed_in_cloud,
        "spec.flavorName",
        options=FAST_POLLING,
    ),
    Situation("An edit needs a rebuild", "ChangeRefused", key_pair_edited, must_name="spec.rebuildPolicy"),
    Situation("A check prevents a resize", "ResizeBlocked", resized("CSO4A9"), must_name="spec.flavorName"),
    Situation(
        "A resize deletes the server", "Resizing", resized("CSO2A4", neverSettle="CloudServer"), must_contain="deleted"
    ),
    Situation(
        "Another server is replaced first", "WaitingForTurn", two_servers_resized, "CloudServer default/node-1", "until"
    ),
    Situation(
        "The key pair was replaced",
        "ChangeRefused",
        key_pair_replaced,
        "KeyPair default/shop",
        within=120,
        options=FAST_POLLING,
    ),
    Situation(
        "Another resource uses the volume to attach", "DependencyInUse", VOLUME_IN_USE, "BlockStorage default/next"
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
ACTIVE_RESOURCES = [
    Situation("Another Secret has that name", "SecretConflict", secret_is_foreign, "connectionSecret", options=CLUSTER),
    Situation(
        "There is no kubeconfig yet", "WaitingForSecret", download_fails, must_contain="download", options=CLUSTER
    ),
    Situation("Drift is only reported", "Drifted", drifted("report"), must_name="spec.sizeGB", options=FAST_POLLING),
    Situation(
        "Drift, and the drift policy is invalid", "Drifted", drifted("repotr"), "spec.sizeGB", options=FAST_POLLING
    ),
    Situation(
        "Somebody attached a resource in the console",
        "Available",
        group_attached_in_cloud,
        GROUPS_FIELD,
        must_contain="also has",
        options=FAST_POLLING,
    ),
    Situation(
        "Annotations have invalid values",
        "Available",
        invalid_annotations,
        "delete-policy",
        must_contain="invalid value",
        options=FAST_POLLING,
    ),
    Situation(
        "The cloud shows it in another project",
        "PostValidationFailed",
        moved_to_other_project,
        "spec.projectReference",
        options=FAST_POLLING,
    ),
    Situation(
        "The cloud resource is gone",
        "ExternallyDeleted",
        deleted_in_cloud("BlockStorage"),
        "<id>",
        options=FAST_POLLING,
    ),
    Situation(
        "The cloud resource is gone, and the operator creates a new one",
        "Creating",
        recreated_after_loss,
        must_contain="creates a new one",
        within=120.0,
        options=FAST_POLLING,
    ),
    Situation("A new resource is gone with its parent", "ResourceMissing", lost_with_parent, "VPC default/shop"),
    Situation("Somebody else is deleting it in the cloud", "BeingDeleted", in_state("Deleting"), options=FAST_POLLING),
    Situation("The cloud reports that it is busy", "Updating", in_state("Updating"), options=FAST_POLLING),
    Situation("The cloud reports an unknown state", "UnknownState", in_state("Odd"), "'Odd'", options=FAST_POLLING),
    Situation(
        "The cloud reports a failure",
        "CloudFailed",
        in_state("Failed", failureReason="bad disk"),
        "support",
        options=FAST_POLLING,
    ),
    Situation("An address is being attached", "WaitingForAttachment", address_ignored, "spec.", options=WITH_TUNNELS),
    Situation("An address is not attached", "NotAttached", address_ignored, "spec.", within=180, options=WITH_TUNNELS),
    Situation("The API is unreachable", "ApiUnreachable", api_unreachable, "cloud.test", options=FAST_POLLING),
    Situation("A proxy responds instead of the API", "ApiUnreachable", PROXY_ERROR, "HTTP 404", options=FAST_POLLING),
    Situation("The API shows an empty tenant", "TenantUnreadable", NO_PROJECTS, "project <id>", options=FAST_POLLING),
    Situation(
        "The credentials may not read",
        "Forbidden",
        reads_fail(read_fault(FORBIDDEN_ERROR)),
        "HTTP 403",
        options=FAST_POLLING,
    ),
    Situation(
        "The client secret is wrong", "CredentialsUnavailable", secret_is_wrong, "client-secret", options=FAST_POLLING
    ),
]
TIMEOUTS = [
    Situation("Timeout in Creating", "Timeout", create_timeout, must_name="1m0s", within=120),
    Situation("Timeout in Provisioning", "Timeout", provisioning_timeout, must_name="1m0s", within=120),
    Situation(
        "Timeout in WaitingCondition", "Timeout", attach_timeout, "1m0s", within=150, options={"timings": SLOW_ATTACH}
    ),
    Situation("Timeout in Updating", "Timeout", update_timeout, must_name="1m0s", within=120),
]
