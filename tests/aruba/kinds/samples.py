"""The sample objects that the kinds declare and the reference pages show, with everything they refer to."""

from __future__ import annotations

from copy import deepcopy

from tests.support.kinds import KINDS
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, cloud_object, references
from tests.support.types import Object

BOOT_VOLUME = "shop-web1-boot"
"""This volume must be bootable, so it is built from the full sample. All other dependencies use the minimal one."""


def sample(kind: str, full: bool = False, name: str = "sample") -> Object:
    """Returns the kind's minimal or full sample object."""
    declared = KINDS[kind]
    spec = declared.full_sample if full and declared.full_sample else declared.sample
    return cloud_object(kind, name, deepcopy(dict(spec)))


def sample_with_dependencies(kind: str, full: bool = False, name: str = "sample") -> list[Object]:
    """Returns the sample object preceded by everything that it refers to, in the order to apply them."""
    found: dict[tuple[str, str], Object] = {}

    def add(item: Object) -> None:
        for field, ref in references(item):
            target = KIND_BY_REFERENCE_FIELD[field]
            if (target, ref["name"]) not in found:
                needed = sample(target, full=ref["name"] == BOOT_VOLUME, name=ref["name"])
                needed["spec"] |= deepcopy(KINDS[item["kind"]].sample_needs.get(field, {}))
                add(needed)
            if KINDS[item["kind"]].by_name[field].overwrites:
                found[target, ref["name"]]["metadata"]["annotations"] = {"arubacloud.com/allow-restore": name}
        for prerequisite in KINDS[item["kind"]].prerequisites:
            needed = sample(prerequisite.kind, name=prerequisite.test.__name__.replace("_", "-"))
            needed["spec"] |= prerequisite.sample
            add(needed)
        found[item["kind"], item["metadata"]["name"]] = item

    add(sample(kind, full, name))
    return list(found.values())
