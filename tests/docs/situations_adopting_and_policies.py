"""Situations in which a person's word decides: what is adopted or not, what is held back, and what is to stay."""

from __future__ import annotations

import asyncio

from hooks.aruba.model.annotations import owner_tag
from tests.behaviour.go_operator.test_takeover import ACTIVE, begin, leave
from tests.docs.situation import Play, Situation, Subject
from tests.docs.situations_creating import somebody_elses
from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    annotations_patch,
    create_orphaned_resources,
    kind_and_name,
    with_resource_id,
)
from tests.support.console import stored_resource
from tests.support.go_operator import match_create
from tests.support.shop import renamed
from tests.support.system import HOOKS, System
from tests.support.types import Object

NOWHERE = "0123456789abcdef01234567"
GONE_OBJECT = ["k8s-aaaaaaaaaaaaaaaa"]
"""The tag of an object that is not in this cluster."""
PROTECTED = {"deletion_protection": "true"}


def said_of(kind: str, **words: str) -> Object:
    """The kind's subject with our annotations on it."""
    return kinds.subject(kind) | {"metadata": kinds.subject(kind)["metadata"] | annotations_patch(**words)["metadata"]}


# Adoption


def moves(old: str, shown: str) -> Play:
    async def play(system: System) -> Subject:
        await kinds.create_subject(system, "BlockStorage")
        await system.apply(renamed(kinds.subject("BlockStorage"), "files", moved_from=old))
        return Subject("BlockStorage", shown)

    return play


async def asked_for(system: System) -> str:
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
    await system.patch("VPC", "shop", annotations_patch(**PROTECTED))
    await system.delete("Subnet", "shop")
    await system.delete("VPC", "shop")
    return "Subnet"


async def another_has_it(system: System) -> Subject:
    resource = await adopt_subject(system, "VPC")
    second = with_resource_id(kinds.subject("VPC"), resource)
    second["metadata"]["name"] = "shop-two"
    await system.apply(second)
    return Subject("VPC", "shop-two")


async def another_has_its_name(system: System) -> Subject:
    await adopt_subject(system, "VPC")
    second = said_of("VPC", adoption_policy="if-unowned", resource_name="shop")
    second["metadata"]["name"] = "shop-two"
    await system.apply(second)
    return Subject("VPC", "shop-two")


def there(tags: list[str], count: int = 1, by_id: bool = False, **words: str) -> Play:
    """So many VPCs of the subject's name are there before it is applied with these words."""

    async def play(system: System) -> str:
        await kinds.create_prerequisites(system, "VPC")
        for _ in range(count):
            resource = await somebody_elses(system, tags=tags)
        item = said_of("VPC", **words)
        await system.apply(with_resource_id(item, resource) if by_id else item)
        return "VPC"

    return play


async def not_there(system: System) -> str:
    await kinds.create_prerequisites(system, "VPC")
    await system.apply(said_of("VPC", resource_id=NOWHERE))
    return "VPC"


async def adoptee_leaves(system: System) -> str:
    await kinds.create_prerequisites(system, "VPC")
    resource = await somebody_elses(system, "old-network")
    await system.admin("POST", f"resources/{resource}", {"state": "Deleting"})
    await system.apply(with_resource_id(kinds.subject("VPC"), resource))
    return "VPC"


async def another_is_named(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    other = await somebody_elses(system, "old-network")
    await system.patch("VPC", "shop", annotations_patch(resource_id=other))
    return "VPC"


async def not_as_asked(system: System) -> str:
    """What is adopted has another size than the spec, a smaller one."""
    ids = await create_orphaned_resources(system, *kinds.prerequisites("BlockStorage"), kinds.subject("BlockStorage"))
    items = [*kinds.prerequisites("BlockStorage"), kinds.subject("BlockStorage", sizeGB=10)]
    await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
    return "BlockStorage"


async def left_different(system: System) -> str:
    """The Go operator's objects, one of them edited while nothing ran."""
    items = [*kinds.prerequisites("VPC"), kinds.subject("VPC", tags=["left-over"])]
    ids = await create_orphaned_resources(system, *kinds.prerequisites("VPC"), kinds.subject("VPC"))
    system.net.cut(HOOKS)
    for item in items:
        await leave(system, ACTIVE, item, ids)
    begin(system)
    return "VPC"


async def only_a_copy_is_left(system: System) -> str:
    original = await kinds.create_subject(system, "VPC")
    await somebody_elses(system, "shop", (await stored_resource(system, "VPC", "shop"))["tags"])
    await system.admin("DELETE", f"resources/{original}")
    await system.patch("VPC", "shop", annotations_patch(reconcile_at="1"))
    return "VPC"


async def tags_and_answer_lost(system: System) -> str:
    await kinds.create_prerequisites(system, "VPC")
    await system.inject_faults({"match": match_create("VPC"), "times": 1, "then": {"drop": "after"}})
    await system.apply(kinds.subject("VPC"))
    await system.until(lambda: kinds.resources_ever_created(system, "VPC"), within=20, every=0.1)
    [made] = await kinds.resources_ever_created(system, "VPC")
    await system.admin("POST", f"resources/{made['id']}", {"metadata": {"tags": []}})
    await asyncio.sleep(60)
    return "VPC"


async def restored(system: System) -> str:
    """A backup of the manifest, with the records of the object that created the resource."""
    await kinds.create_prerequisites(system, "VPC")
    resource = await somebody_elses(system, "shop", [owner_tag("earlier")])
    await system.apply(said_of("VPC", created_id=f"{resource} earlier"))
    return "VPC"


HAS_IT = "VPC default/shop"
POLICY = "arubacloud.com/adoption-policy=always"
TAGGED = "tag of an object outside this cluster"
STRANGER, STRANGERS_NAME = there(GONE_OBJECT, by_id=True), there(GONE_OBJECT)
ADOPTION = [
    Situation(
        "The Namespace may not adopt",
        "AdoptionNotAllowed",
        STRANGER,
        "allow-adoption-in",
        options={"environ": {"ARUBA_ADOPTION_SCOPE": "namespace"}},
    ),
    Situation("The named resource belongs to another object", "AlreadyExists", another_has_it, HAS_IT),
    Situation("The resource with this name belongs to another object", "AlreadyExists", another_has_its_name, HAS_IT),
    Situation("The named resource has the tag of an unknown object", "AlreadyExists", STRANGER, POLICY),
    Situation(
        "The resource with this name has the tag of an unknown object",
        "AlreadyExists",
        there(GONE_OBJECT),
        POLICY,
        TAGGED,
    ),
    Situation("The named resource does not exist", "IntentionValidationFailed", not_there, "'<id>'"),
    Situation(
        "Several resources have this name", "Ambiguous", there([], 2, adoption_policy="always"), "<id>, <id>", "Several"
    ),
    Situation("Only a copy of the object's resource is left", "Ambiguous", only_a_copy_is_left, "resource-id=<id>"),
    Situation(
        "The response to the create request was lost, and later the tags", "Ambiguous", tags_and_answer_lost, "<id>"
    ),
    Situation("A new object has taken over the resource", "Moved", moves("shop", "shop"), "default/files", "has taken"),
    Situation("The old object of a rename does not exist", "CannotMove", moves("shpo", "files"), "default/shpo"),
    Situation("A restore finds no resource", "NotRestored", nothing_to_restore, "resource-name"),
    Situation("The object was restored from a backup", "AlreadyExists", restored, "adoption-policy=restore"),
    Situation("The named resource is being deleted", "NameTaken", adoptee_leaves),
    Situation(
        "The annotation names another resource than the object's",
        "Available",
        another_is_named,
        "resource-id",
        "is <id>",
    ),
    Situation("The adopted resource has an immutable difference", "ChangeRefused", not_as_asked, "spec.sizeGB"),
    Situation(
        "The resource differed when the Go operator's object was taken over", "Drifted", left_different, "spec.tags"
    ),
]


# Suspended, or only observed


async def stops(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.patch("VPC", "shop", annotations_patch(suspend="true"))
    return "VPC"


def stays(**words: str) -> Play:
    """Active, and then with these annotations; `{uid}` is the object's."""

    async def play(system: System) -> str:
        await kinds.create_subject(system, "VPC")
        uid = (await kinds.live_subject(system, "VPC"))["metadata"]["uid"]
        said = {name: word.format(uid=uid) for name, word in words.items()}
        await system.patch("VPC", "shop", annotations_patch(**said, reconcile_at="1"))
        return "VPC"

    return play


def applied(**words: str) -> Play:
    """New, with these words on it."""

    async def play(system: System) -> str:
        await kinds.create_prerequisites(system, "VPC")
        await system.apply(said_of("VPC", **words))
        return "VPC"

    return play


def deleted(kind: str = "VPC", **words: str) -> Play:
    async def play(system: System) -> str:
        await kinds.create_subject(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(**words))
        await system.delete(kind, kinds.name(kind))
        return kind

    return play


async def edited(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.patch("VPC", "shop", annotations_patch(mode="observe"))
    await system.patch("VPC", "shop", {"spec": {"tags": ["from-owner"]}})
    return "VPC"


async def with_a_child(system: System) -> str:
    await kinds.create_subject(system, "Subnet")
    await system.patch("VPC", "shop", annotations_patch(mode="observe"))
    await system.delete("VPC", "shop")
    return "VPC"


BY_NAME = there([], mode="observe", adoption_policy="if-unowned")
HELD = [
    Situation("Suspended while Active", "Available", stops, "arubacloud.com/suspend", "Suspended"),
    Situation(
        "Another installation manages the object",
        "ManagedElsewhere",
        stays(installation="prod other-cluster {uid}"),
        "arubacloud.com/installation=this",
    ),
    Situation("Suspended before its creation", "Suspended", applied(suspend="true"), "arubacloud.com/suspend"),
    Situation("Suspended, and the object is deleted", "Suspended", deleted(suspend="true"), "delete-policy=orphan"),
    Situation("Observed: the operator would create it", "Observing", applied(mode="observe"), "POST /projects/<id>/"),
    Situation("Observed: the operator would adopt it by its name", "Observing", BY_NAME, "<id>", "adopt"),
    Situation("Observed: the operator would change it", "Observing", edited, "spec.tags", "PUT"),
    Situation("Observed: the operator would delete it", "Observing", deleted(mode="observe"), "DELETE /projects/<id>/"),
    Situation(
        "Observed: the operator would delete its dependents first", "Observing", with_a_child, "Subnet default/shop"
    ),
]


# To stay


def child_says(**words: str) -> Play:
    """The VPC is deleted, its subnet is not to go."""

    async def play(system: System) -> str:
        await kinds.create_subject(system, "Subnet")
        await system.patch("Subnet", "shop", annotations_patch(**words))
        await system.delete("VPC", "shop")
        return "VPC"

    return play


async def child_was_adopted(system: System) -> str:
    await adopt_subject(system, "Subnet")
    await system.patch("VPC", "shop", annotations_patch(delete_policy="delete"))
    await system.delete("VPC", "shop")
    return "VPC"


async def server_outside(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.delete("VPC", "shop")
    return "VPC"


async def protected_address(system: System) -> str:
    """The server's spec drops an address that is protected."""
    await kinds.create_subject(system, "CloudServer")
    await system.patch("ElasticIP", "shop", annotations_patch(**PROTECTED))
    await system.patch("CloudServer", "shop", {"spec": {"elasticIPReference": None}})
    return "CloudServer"


SUBNET = "Subnet default/shop"
KEPT = [
    Situation("The deletion has just been requested", "DeletionDelayed", deleted()),
    Situation("An owner is protected", "DeletionBlocked", owner_is_protected, "VPC default/shop"),
    Situation("Another object asks for its data", "DeletionBlocked", asked_for, "BlockStorage default/files"),
    Situation("The object is protected", "DeletionBlocked", deleted(**PROTECTED), "deletion-protection"),
    Situation("A dependent is protected", "DeletionBlocked", child_says(**PROTECTED), SUBNET),
    Situation("A dependent has the policy orphan", "DeletionBlocked", child_says(delete_policy="orphan"), SUBNET),
    Situation("A dependent was adopted", "DeletionBlocked", child_was_adopted, SUBNET),
    Situation("A server outside the deletion uses it", "InUse", server_outside, "CloudServer default/shop"),
    Situation("The spec drops a protected address", "DetachBlocked", protected_address, "ElasticIP default/shop"),
]
