"""Which Component has which manifest, and what the user has set with kubectl instead."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field

import yaml

from tests.properties.component_campaign.manifests import core_object
from tests.properties.data_campaign.repository import DATA_KINDS, PREFIX, Entry, Repository
from tests.support.component.app import deployment
from tests.support.component.user import operator_annotations
from tests.support.types import Object

BASE_COMPONENT, DATA_COMPONENT = "base", "data"
KEEP_ANNOTATIONS = (operator_annotations({"delete-policy": "orphan"}), {"helm.sh/resource-policy": "keep"})
"""The annotations with which a Component keeps an object."""
NEVER_READY = yaml.safe_load(deployment("broken"))
KINDS_WITHOUT_RESOURCE = ("BackupSchedule", "DBaaSRestore")


@dataclass
class Placement:
    """How one entry gets into the cluster."""

    component: str | None = BASE_COMPONENT
    """None for an object that a person or a schedule has created, or that a Component has left behind."""
    keep: dict[str, str] = field(default_factory=dict)
    """One of `KEEP_ANNOTATIONS`, or nothing."""
    by_hand: set[str] = field(default_factory=set)
    """The full names of its annotations that are not in the manifest."""
    placeholders: dict[str, Object] = field(default_factory=dict)
    """The manifests with the annotation `moved`, by the Components from which the entry has moved."""


@dataclass
class Sources(Repository):
    """The annotations of an entry are all that the user has set, in its manifest or by hand.

    `managed` has the cloud resources of Components. For other entries, `has_manifest` is False, so none is renamed.
    """

    specs: dict[str, Object] = field(default_factory=dict)
    """The spec of each Component, without its source."""
    placements: dict[str, Placement] = field(default_factory=lambda: defaultdict(Placement))
    namespace_manifest_annotations: dict[str, str] | None = None
    """The annotations of the Namespace's manifest, if the first Component has one."""
    broken: str | None = None
    """The Component whose source has an object that never becomes ready."""

    def placement(self, entry: Entry) -> Placement:
        return self.placements[entry.role]

    def inside(self, component: str) -> list[Entry]:
        return [entry for entry in self if self.placement(entry).component == component]

    def resources(self) -> list[Entry]:
        return [entry for entry in self if entry.kind not in KINDS_WITHOUT_RESOURCE]

    def parts(self, entry: Entry) -> list[Entry]:
        """A schedule counts as a part of its volume."""
        is_volume = entry.role == "volume"
        return [other for other in self if other.owner == entry.role or (is_volume and other.role == "schedule")]

    def needs(self, entry: Entry) -> list[Entry]:
        """Returns its owners and what it uses."""
        return [*self.owners(entry), *(self.entries[role] for role in entry.uses if role in self.entries)]

    def needed_by(self, entry: Entry) -> list[Entry]:
        return [other for other in self if entry in self.needs(other)]

    def policy(self, entry: Entry, name: str) -> str | None:
        return entry.annotations.get(name, self.namespace_annotations.get(name))

    def manifest(self, entry: Entry) -> Object:
        manifest = super().manifest(entry)
        if entry.kind == "BackupSchedule":
            volume = self.entries["volume"]
            manifest["spec"]["template"]["spec"] = {"volumeReference": {"name": volume.former_name or volume.name}}
        return manifest

    def manifests(self) -> list[Object]:
        """Includes scheduled copies, so that a restore waits for them too."""
        return [self.manifest(entry) for entry in self.resources()]

    def instructions(self, entry: Entry) -> dict[str, str]:  # the user's annotations, with their full names
        return {PREFIX + name: value for name, value in entry.annotations.items()} | self.placement(entry).keep

    def forget(self, entry: Entry) -> None:
        del self.entries[entry.role]
        self.placements.pop(entry.role, None)

    def source(self, component: str) -> list[Object]:
        manifests = [self._in_source(entry, component) for entry in self.inside(component)]
        places = map(self.placement, self)
        manifests += [placement.placeholders[component] for placement in places if component in placement.placeholders]
        if component == BASE_COMPONENT and self.namespace_manifest_annotations is not None:
            manifests.append(core_object("Namespace", self.namespace, self.namespace_manifest_annotations))
        if component == self.broken:
            manifests.append(NEVER_READY)
        return manifests

    def _in_source(self, entry: Entry, component: str) -> Object:
        manifest, by_hand = self.manifest(entry), self.placement(entry).by_hand
        annotations = {name: value for name, value in self.instructions(entry).items() if name not in by_hand}
        may_be_recreated = entry.kind not in DATA_KINDS and not self.needed_by(entry) and entry.kind != "Project"
        # With the policy Recreate, each edit would ask for the deletion of such an object.
        if may_be_recreated and self.specs[component].get("updatePolicy") == "Recreate":
            annotations |= operator_annotations({"update-policy": "ssa-override"})
        manifest["metadata"]["annotations"] = annotations
        return manifest
