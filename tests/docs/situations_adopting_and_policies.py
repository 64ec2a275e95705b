"""Situations in which annotations decide: adoption, suspension, the mode observe, and protection from deletion."""

from __future__ import annotations

import asyncio

from hooks.aruba.model.annotations import owner_tag
from hooks.common.kube_types.tool_keys import ARGO_TRACKING_ID, BACK_IN_SOURCE
from tests.docs.situation import Setup, Situation, Subject
from tests.docs.situations_creating import create_foreign_vpc
from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    annotations_patch,
    create_orphaned_resources,
    kind_and_name,
    with_resource_id,
)
from tests.support.console import stored_resource
from tests.support.go_objects import ACTIVE, apply_go_object, start_webhooks
from tests.support.go_operator import match_create
from tests.support.shop import renamed
from tests.support.system import HOOKS, System
from tests.support.types import Object

UNKNOWN_ID = "0123456789abcdef01234567"
FOREIGN_TAGS = ["k8s-aaaaaaaaaaaaaaaa"]
"""The tag of an object that is not in this cluster."""
PROTECTED = {"deletion_protection": "true"}


def annotated_subject(kind: str, **annotations: str) -> Object:
    item = kinds.subject(kind)
    return item | {"metadata": item["metadata"] | annotations_patch(**annotations)["metadata"]}


# Adoption


def renamed_from(old: str, reported_name: str) -> Setup:
    """The volume `files` has `moved-from: old`. The status of the object `reported_name` is reported."""

    async def setup(system: System) -> Subject:
        await kinds.create_subject(system, "BlockStorage")
        await system.apply(renamed(kinds.subject("BlockStorage"), "files", moved_from=old))
        return Subject("BlockStorage", reported_name)

    return setup


async def wanted_by_other_object(system: System) -> str:
    await kinds.create_subject(system, "BlockStorage")
    await system.apply(renamed(kinds.subject("BlockStorage"), "files", resource_name="shop"))
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def nothing_to_restore(system: System) -> str:
    await kinds.create_subject(system, "Project")
    await system.apply(renamed(kinds.subject("BlockStorage"), "shop", adoption_policy="restore"))
    return "BlockStorage"


async def owner_is_protected(system: System) -> str:
    await kinds.create_subject(system, "Subnet")
    await system.annotate("VPC", "shop", **PROTECTED)
    await system.delete("Subnet", "shop")
    await system.delete("VPC", "shop")
    return "Subnet"


async def id_owned_by_other_object(system: System) -> Subject:
    resource = await adopt_subject(system, "VPC")
    second = with_resource_id(kinds.subject("VPC"), resource)
    second["metadata"]["name"] = "shop-two"
    await system.apply(second)
    return Subject("VPC", "shop-two")


async def name_owned_by_other_object(system: System) -> Subject:
    await adopt_subject(system, "VPC")
    second = annotated_subject("VPC", adoption_policy="if-unowned", resource_name="shop")
    second["metadata"]["name"] = "shop-two"
    await system.apply(second)
    return Subject("VPC", "shop-two")


def existing_vpcs(tags: list[str], count: int = 1, by_id: bool = False, **annotations: str) -> Setup:
    """Creates `count` VPCs in the cloud with the object's name, and then applies the object with the annotations."""

    async def setup(system: System) -> str:
        await kinds.create_prerequisites(system, "VPC")
        for _ in range(count):
            resource = await create_foreign_vpc(system, tags=tags)
        item = annotated_subject("VPC", **annotations)
        await system.apply(with_resource_id(item, resource) if by_id else item)
        return "VPC"

    return setup


async def unknown_id(system: System) -> str:
    await kinds.create_prerequisites(system, "VPC")
    await system.apply(annotated_subject("VPC", resource_id=UNKNOWN_ID))
    return "VPC"


async def adopted_is_deleting(system: System) -> str:
    await kinds.create_prerequisites(system, "VPC")
    resource = await create_foreign_vpc(system, name="old-network")
    await system.admin("POST", f"resources/{resource}", {"state": "Deleting"})
    await system.apply(with_resource_id(kinds.subject("VPC"), resource))
    return "VPC"


async def annotation_names_other_id(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    other = await create_foreign_vpc(system, name="old-network")
    await system.annotate("VPC", "shop", resource_id=other)
    return "VPC"


async def adopted_is_larger(system: System) -> str:
    """The adopted volume is larger than the spec asks for."""
    ids = await create_orphaned_resources(system, *kinds.prerequisites("BlockStorage"), kinds.subject("BlockStorage"))
    items = [*kinds.prerequisites("BlockStorage"), kinds.subject("BlockStorage", sizeGB=10)]  # the resource has 40
    await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
    return "BlockStorage"


async def differs_at_takeover(system: System) -> str:
    """The objects come from the Go operator, and one of them was edited while no operator ran."""
    items = [*kinds.prerequisites("VPC"), kinds.subject("VPC", tags=["left-over"])]
    ids = await create_orphaned_resources(system, *kinds.prerequisites("VPC"), kinds.subject("VPC"))
    system.net.cut(HOOKS)
    for item in items:
        await apply_go_object(system, ACTIVE, item, ids)
    start_webhooks(system)
    return "VPC"


async def only_a_copy_is_left(system: System) -> str:
    """Somebody copies the VPC with its tags in the console, and deletes the original."""
    original = await kinds.create_subject(system, "VPC")
    await create_foreign_vpc(system, name="shop", tags=(await stored_resource(system, "VPC", "shop"))["tags"])
    await system.admin("DELETE", f"resources/{original}")
    await system.annotate("VPC", "shop", reconcile_at="1")  # any new value causes a read of the cloud
    return "VPC"


async def tags_and_response_lost(system: System) -> str:
    await kinds.create_prerequisites(system, "VPC")
    await system.inject_faults({"match": match_create("VPC"), "times": 1, "then": {"drop": "after"}})
    await system.apply(kinds.subject("VPC"))
    await system.until(lambda: kinds.resources_ever_created(system, "VPC"), within=20, every=0.1)
    [created] = await kinds.resources_ever_created(system, "VPC")
    await system.admin("POST", f"resources/{created['id']}", {"metadata": {"tags": []}})
    await asyncio.sleep(60)  # the create window, in which the operator waits for a resource with its tag
    return "VPC"


async def restored_from_backup(system: System) -> str:
    """A backup of the manifest, with the records of the object that created the resource."""
    await kinds.create_prerequisites(system, "VPC")
    resource = await create_foreign_vpc(system, name="shop", tags=[owner_tag("earlier")])  # the UID of the old object
    await system.apply(annotated_subject("VPC", created_id=f"{resource} earlier"))
    return "VPC"


OWNER = "VPC default/shop"
POLICY = "arubacloud.com/adoption-policy=always"
FOREIGN_TAG_TEXT = "tag of an object outside this cluster"
FOREIGN_BY_NAME = existing_vpcs(FOREIGN_TAGS)
FOREIGN_BY_ID = existing_vpcs(FOREIGN_TAGS, by_id=True)
ADOPTION = [  # title, reason of Ready, setup, what the message must name, and a part of it to wait for
    Situation("The named resource belongs to another object", "AlreadyExists", id_owned_by_other_object, OWNER),
    Situation(
        "The resource with this name belongs to another object", "AlreadyExists", name_owned_by_other_object, OWNER
    ),
    Situation("The named resource has the tag of an unknown object", "AlreadyExists", FOREIGN_BY_ID, POLICY),
    Situation(
        "The resource with this name has the tag of an unknown object",
        "AlreadyExists",
        FOREIGN_BY_NAME,
        POLICY,
        FOREIGN_TAG_TEXT,
    ),
    Situation("The named resource does not exist", "IntentionValidationFailed", unknown_id, must_name="'<id>'"),
    Situation(
        "Several resources have this name",
        "Ambiguous",
        existing_vpcs(tags=[], count=2, adoption_policy="always"),
        "<id>, <id>",
        must_contain="Several",
    ),
    Situation("Only a copy of the object's resource is left", "Ambiguous", only_a_copy_is_left, "resource-id=<id>"),
    Situation(
        "The response to the create request was lost, and later the tags", "Ambiguous", tags_and_response_lost, "<id>"
    ),
    Situation(
        "A new object has taken over the resource", "Moved", renamed_from("shop", "shop"), "default/files", "has taken"
    ),
    Situation("The old object of a rename does not exist", "CannotMove", renamed_from("shpo", "files"), "default/shpo"),
    Situation("A restore finds no resource", "NotRestored", nothing_to_restore, must_name="resource-name"),
    Situation(
        "The object was restored from a backup", "AlreadyExists", restored_from_backup, "adoption-policy=restore"
    ),
    Situation("The named resource is being deleted", "NameTaken", adopted_is_deleting),
    Situation(
        "The annotation names another resource than the object's",
        "Available",
        annotation_names_other_id,
        "resource-id",
        must_contain="is <id>",
    ),
    Situation("The adopted resource has an immutable difference", "ChangeRefused", adopted_is_larger, "spec.sizeGB"),
    Situation(
        "The resource differed when the Go operator's object was taken over",
        "Drifted",
        differs_at_takeover,
        "spec.tags",
    ),
]


# Suspended, or only observed


async def suspended_vpc(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.annotate("VPC", "shop", suspend="true")
    return "VPC"


def annotated_when_active(**annotations: str) -> Setup:
    """The VPC is Active, and then gets these annotations. `{uid}` stands for its UID."""

    async def setup(system: System) -> str:
        await kinds.create_subject(system, "VPC")
        uid = (await kinds.live_subject(system, "VPC"))["metadata"]["uid"]
        formatted = {name: word.format(uid=uid) for name, word in annotations.items()}
        await system.annotate("VPC", "shop", **formatted, reconcile_at="1")
        return "VPC"

    return setup


def created_with(**annotations: str) -> Setup:

    async def setup(system: System) -> str:
        await kinds.create_prerequisites(system, "VPC")
        await system.apply(annotated_subject("VPC", **annotations))
        return "VPC"

    return setup


def deleted_with(kind: str = "VPC", **annotations: str) -> Setup:
    async def setup(system: System) -> str:
        await kinds.create_subject(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(**annotations))
        await system.delete(kind, kinds.name(kind))
        return kind

    return setup


async def edited_while_observed(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.annotate("VPC", "shop", mode="observe")
    await system.patch("VPC", "shop", {"spec": {"tags": ["from-owner"]}})
    return "VPC"


async def observed_with_child(system: System) -> str:
    await kinds.create_subject(system, "Subnet")
    await system.annotate("VPC", "shop", mode="observe")
    await system.delete("VPC", "shop")
    return "VPC"


OBSERVED_NAMESAKE = existing_vpcs(tags=[], mode="observe", adoption_policy="restore")
SUSPENDED = [
    Situation("Suspended while Active", "Available", suspended_vpc, "arubacloud.com/suspend", "Suspended"),
    Situation(
        "Another installation manages the object",
        "ManagedElsewhere",
        annotated_when_active(installation="prod other-cluster {uid}"),
        "arubacloud.com/installation=this",
    ),
    Situation("Suspended before its creation", "Suspended", created_with(suspend="true"), "arubacloud.com/suspend"),
    Situation(
        "Suspended, and the object is deleted", "Suspended", deleted_with(suspend="true"), "delete-policy=orphan"
    ),
    Situation(
        "Observed: the operator would create it", "Observing", created_with(mode="observe"), "POST /projects/<id>/"
    ),
    Situation("Observed: the operator would adopt it by its name", "Observing", OBSERVED_NAMESAKE, "<id>", "adopt"),
    Situation(
        "Observed: the operator would change it", "Observing", edited_while_observed, "spec.tags", must_contain="PUT"
    ),
    Situation(
        "Observed: the operator would delete it", "Observing", deleted_with(mode="observe"), "DELETE /projects/<id>/"
    ),
    Situation(
        "Observed: the operator would delete its dependents first",
        "Observing",
        observed_with_child,
        "Subnet default/shop",
    ),
]


# Blocked deletion


def child_annotated(**annotations: str) -> Setup:
    """The VPC is deleted while its Subnet has these annotations."""

    async def setup(system: System) -> str:
        await kinds.create_subject(system, "Subnet")
        await system.annotate("Subnet", "shop", **annotations)
        await system.delete("VPC", "shop")
        return "VPC"

    return setup


async def child_was_adopted(system: System) -> str:
    await adopt_subject(system, "Subnet")
    await system.annotate("VPC", "shop", delete_policy="delete")
    await system.delete("VPC", "shop")
    return "VPC"


async def used_by_server(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.delete("VPC", "shop")
    return "VPC"


async def protected_address(system: System) -> str:
    """The server's spec drops an address that is protected."""
    await kinds.create_subject(system, "CloudServer")
    await system.annotate("ElasticIP", "shop", **PROTECTED)
    await system.patch("CloudServer", "shop", {"spec": {"elasticIPReference": None}})
    return "CloudServer"


async def volume_with_orphaned_backup(system: System) -> None:
    await kinds.create_subject(system, "Backup")
    await system.annotate("Backup", "shop", delete_policy="orphan")
    await system.delete_and_wait("Backup", "shop")


async def pruned_by_tool(system: System) -> str:
    """Argo CD has pruned a volume."""
    await kinds.create_subject(system, "BlockStorage")
    await system.patch("BlockStorage", "shop", {"metadata": {"annotations": {ARGO_TRACKING_ID: "shop:"}}})
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def back_in_source(system: System) -> str:
    """A Component has pruned a volume that has a backup in the cloud, and has its manifest again."""
    await volume_with_orphaned_backup(system)
    await system.delete("BlockStorage", "shop")
    await system.patch("BlockStorage", "shop", {"metadata": {"annotations": {BACK_IN_SOURCE: "true"}}})
    return "BlockStorage"


ASKS_FIRST = {"environ": {"ARUBA_CONFIRM_DELETION": "true"}}
SUBNET = "Subnet default/shop"
BLOCKED_DELETIONS = [
    Situation("The deletion has just been requested", "DeletionDelayed", deleted_with()),
    Situation("The installation asks first", "ConfirmationRequired", deleted_with("BlockStorage"), options=ASKS_FIRST),
    Situation("An owner is protected", "DeletionBlocked", owner_is_protected, must_name="VPC default/shop"),
    Situation(
        "Another object asks for its data", "DeletionBlocked", wanted_by_other_object, "BlockStorage default/files"
    ),
    Situation("The object is protected", "DeletionBlocked", deleted_with(**PROTECTED), must_name="deletion-protection"),
    Situation("A dependent is protected", "DeletionBlocked", child_annotated(**PROTECTED), SUBNET),
    Situation("A dependent has the policy orphan", "DeletionBlocked", child_annotated(delete_policy="orphan"), SUBNET),
    Situation("A dependent was adopted", "DeletionBlocked", child_was_adopted, SUBNET),
    Situation(
        "A Component has the pruned object again", "DeletionPaused", back_in_source, options={"kinds": ["Backup"]}
    ),
    Situation("A tool may have pruned it", "ConfirmationRequired", pruned_by_tool),
    Situation("A server outside the deletion uses it", "InUse", used_by_server, must_name="CloudServer default/shop"),
    Situation("The spec drops a protected address", "DetachBlocked", protected_address, "ElasticIP default/shop"),
]
