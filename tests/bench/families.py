"""Makes many Active objects cheaply: the operator creates one address per Project, and the others are copies of it."""

from __future__ import annotations

import json
from copy import deepcopy
from dataclasses import replace
from typing import NamedTuple

from hooks.aruba.model.annotations import owner_tag
from tests.bench.environment import BenchEnvironment
from tests.bench.objects import for_each, path_of
from tests.e2e.controlplane.cluster import merge_patch
from tests.support.manifests import cloud_object, name_of, project, ref
from tests.support.types import Object

PROJECTS = 10


class Family(NamedTuple):
    """A Project and its one address, which is the original of the copies."""

    project: Object
    address: Object


async def create_families(env: BenchEnvironment, count: int) -> list[Family]:
    """Returns Active Projects with one address each. Their webhooks and their Metacontroller have stopped."""
    families = []
    for number in range(count):
        spec = {"tenant": "t-100", "projectReference": ref(f"project-{number}")}
        families.append(Family(project(f"project-{number}"), cloud_object("ElasticIP", f"address-{number}", spec)))
    await env.create_active(members(families))
    return [Family(*[await env.objects.get(item) for item in family]) for family in families]


def members(families: list[Family]) -> list[Object]:
    return [item for family in families for item in family]


def missing_copies(families: list[Family], total: int) -> list[tuple[Object, str]]:
    """Returns the original and the name of each copy that is needed for `total` objects."""
    numbers = range(2 * len(families), total)  # each family already has two objects
    return [(families[number % len(families)].address, f"address-{number}") for number in numbers]


def copy_address(env: BenchEnvironment, original: Object, name: str, uid: str) -> Object:
    """Adds a copy of the original's resource to the cloud, and returns the object for it."""
    world = env.cloud.simulator.world
    old = world.store.find(original["status"]["resourceID"])
    fields = {"tags": [owner_tag(uid)], "properties": deepcopy(old.properties), "links": {}, "hidden": {}}
    new = replace(old, id=world.ids.resource(), name=name, created=world.now(), since=world.now(), **fields)
    new.properties["address"] = world.ids.public_address()
    world.store.add(new)
    text = json.dumps(original).replace(original["metadata"]["uid"], uid).replace(old.id, new.id)
    copy = json.loads(text.replace(name_of(original), name))
    copy["status"]["address"] = new.properties["address"]
    return copy


async def store_copies(env: BenchEnvironment, families: list[Family], total: int) -> list[Object]:
    """Stores copies in the cluster until there are `total` objects. Returns all of them."""
    items = members(families)

    async def store(wanted: tuple[Object, str]) -> None:
        original, name = wanted
        item = cloud_object(original["kind"], name, original["spec"])
        copy = copy_address(env, original, name, (await env.objects.create(item))["metadata"]["uid"])
        metadata = {key: copy["metadata"][key] for key in ("annotations", "labels", "finalizers")}
        for part, patch in (("", {"metadata": metadata}), ("/status", {"status": copy["status"]})):
            response = await merge_patch(env.plane.kube, path_of(item) + part, patch, timeout=None)
            response.raise_for_status()
        items.append(item)

    await for_each(missing_copies(families, total), store)
    return items
