"""Makes many Active objects cheaply: the operator creates one address per Project, and the others are copies of it."""

from __future__ import annotations

import json
from copy import deepcopy
from dataclasses import replace
from typing import NamedTuple

from benchmarks.environment import BenchEnvironment
from benchmarks.objects import for_each, path_of
from hooks.aruba.model.annotations import owner_tag
from tests.e2e.controlplane.cluster import merge_patch
from tests.support.manifests import cloud_object, name_of, project, ref
from tests.support.types import Object

PROJECTS = 10


class Originals(NamedTuple):
    """The pair of objects that the operator has really created: a Project, and the address that is copied."""

    project: Object
    address: Object


async def create_originals(env: BenchEnvironment, count: int) -> list[Originals]:
    """Returns Active Projects with one address each. Their webhooks and their Metacontroller have stopped."""
    originals = []
    for number in range(count):
        spec = {"tenant": "t-100", "projectReference": ref(f"project-{number}")}
        originals.append(Originals(project(f"project-{number}"), cloud_object("ElasticIP", f"address-{number}", spec)))
    await env.create_active(objects_of(originals))
    return [Originals(*[await env.objects.get(item) for item in pair]) for pair in originals]


def objects_of(originals: list[Originals]) -> list[Object]:
    return [item for pair in originals for item in pair]


def missing_copies(originals: list[Originals], total: int) -> list[tuple[Object, str]]:
    """Returns the original and the name of each copy that is needed for `total` objects."""
    numbers = range(2 * len(originals), total)  # each pair already has two objects
    return [(originals[number % len(originals)].address, f"address-{number}") for number in numbers]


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


async def store_copies(env: BenchEnvironment, originals: list[Originals], total: int) -> list[Object]:
    """Stores copies in the cluster until there are `total` objects. Returns all of them."""
    items = objects_of(originals)

    async def store(wanted: tuple[Object, str]) -> None:
        original, name = wanted
        item = cloud_object(original["kind"], name, original["spec"])
        copy = copy_address(env, original, name, (await env.objects.create(item))["metadata"]["uid"])
        metadata = {key: copy["metadata"][key] for key in ("annotations", "labels", "finalizers")}
        for part, patch in (("", {"metadata": metadata}), ("/status", {"status": copy["status"]})):
            response = await merge_patch(env.plane.kube, path_of(item) + part, patch, timeout=None)
            response.raise_for_status()
        items.append(item)

    await for_each(missing_copies(originals, total), store)
    return items
