"""A state of the search: one object under test (the subject), its related objects, and the cloud's resources.

`State` is plain data, so that the search can copy and compare it. `ports` runs the real `reconcile` on it, and `events`
has all other changes. Times are seconds after `EPOCH`. The resource of a related object has the ID `of-NAME`.
"""

from __future__ import annotations

import pickle
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import timedelta

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import owner_tag
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import GROUP
from hooks.common.times import format_time
from hooks.common.webhook_api.controller import finalizer_name
from tests.support.checks import condition, whole_message
from tests.support.time import EPOCH
from tests.support.types import Object

CATALOG = discover()
NAMESPACE = "team"
UID = "0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001"
OWN_TAG = owner_tag(UID)
FOREIGN_TAG = owner_tag("somebody-else")


def stable_state(kind: str) -> str:
    """Returns the cloud state of a resource that is not changing."""
    return "NotUsed" if kind in ("BlockStorage", "ElasticIP") else "Active"


def ref(name: str) -> Object:
    return {"name": name, "namespace": NAMESPACE}


_COMMON_SPEC = {"tenant": "t-100", "region": "ITBG-Bergamo", "tags": ["blue"], "projectReference": ref("prj-a")}
SPECS: dict[str, Object] = {
    "Project": {"tenant": "t-100", "description": "one", "tags": ["blue"]},
    "VPC": _COMMON_SPEC,
    "Subnet": _COMMON_SPEC
    | {"type": "Advanced", "cidr": "10.20.1.0/24", "dhcp": {"enabled": True}, "vpcReference": ref("net-a")},
    "BlockStorage": _COMMON_SPEC | {"zone": "ITBG-1", "sizeGB": 20, "billingPeriod": "Hour", "type": "Standard"},
    "CloudServer": _COMMON_SPEC
    | {
        "zone": "ITBG-1",
        "flavorName": "CSO2A4",
        "vpcReference": ref("net-a"),
        "subnetReferences": [ref("sub-a")],
        "securityGroupReferences": [ref("grp-a")],
        "keyPairReference": ref("key-a"),
        "bootVolumeReference": ref("boot-a"),
        "dataVolumeReferences": [ref("data-a")],
        "elasticIPReference": ref("eip-a"),
    },
}
"""The specs of the subjects."""
REFERENCED_OBJECTS: dict[str, tuple[str, Object]] = {
    "prj-a": ("Project", {"tenant": "t-100"}),
    "net-a": ("VPC", _COMMON_SPEC),
    "sub-a": ("Subnet", SPECS["Subnet"]),
    "grp-a": ("SecurityGroup", _COMMON_SPEC | {"vpcReference": ref("net-a")}),
    "key-a": ("KeyPair", _COMMON_SPEC | {"value": "ssh-ed25519 AAAA key"}),
    "boot-a": ("BlockStorage", SPECS["BlockStorage"] | {"bootable": True, "image": "LU24-001"}),
    "data-a": ("BlockStorage", SPECS["BlockStorage"]),
    "data-b": ("BlockStorage", SPECS["BlockStorage"]),
    "eip-a": ("ElasticIP", _COMMON_SPEC | {"billingPeriod": "Hour"}),
}
"""The objects that subjects refer to, by name."""


@dataclass
class State:
    """`subject` is None once the object is deleted. `others` has the related objects by name."""

    kind: str
    subject: Object | None
    now: float = 0.0
    next_pass: float = 0.0
    version: int = 1
    last_id: int = 0
    others: dict[str, Object] = field(default_factory=dict)
    resources: list[Object] = field(default_factory=list)

    @property
    def status(self) -> Object:
        return ((self.subject or {}).get("status")) or {}

    @property
    def spec(self) -> Object:
        return self.subject["spec"]

    @property
    def reason(self) -> str:
        return str(self.ready().get("reason"))

    @property
    def message(self) -> str:
        return whole_message(self.status)

    @property
    def deleting(self) -> bool:
        return self.subject is not None and "deletionTimestamp" in self.subject["metadata"]

    @property
    def annotations(self) -> Object:
        return self.subject["metadata"]["annotations"]

    def _condition(self, name: str) -> Object:
        return condition({"status": self.status}, name)

    def ready(self) -> Object:
        return self._condition("Ready")

    def is_stalled(self) -> bool:
        return self._condition("Stalled").get("status") == "True"

    def suspended(self) -> Object:
        """Returns the condition Suspended if it is True."""
        return found if (found := self._condition("Suspended")).get("status") == "True" else {}

    def bump_version(self) -> None:
        """Gives the subject a new version and schedules a pass, since Metacontroller watches it."""
        self.version += 1
        self.subject["metadata"]["resourceVersion"] = str(self.version)
        self.next_pass = self.now

    def bump_generation(self) -> None:
        self.subject["metadata"]["generation"] += 1
        self.bump_version()

    def own_resources(self) -> list[Object]:
        """Returns the resources that have the subject's tag and no other owner tag."""
        return [row for row in self.resources if OWN_TAG in row["tags"] and FOREIGN_TAG not in row["tags"]]

    def current_resource(self) -> Object | None:
        """Returns the resource in the status, or one with the subject's tag."""
        named = [row for row in self.resources if row["id"] == self.status.get("resourceID")]
        return next(iter([*named, *self.own_resources()]), None)

    def is_visible(self, row: Object) -> bool:
        return row["visible_at"] <= self.now

    def skip_to_next_pass(self) -> None:
        self.now = max(self.now + 0.01, self.next_pass)

    def copy(self) -> State:
        return pickle.loads(pickle.dumps(self))  # noqa: S301 - much faster than deepcopy

    def new_id(self) -> str:
        self.last_id += 1
        return f"id{self.last_id}"


def new_state(kind: str) -> State:
    """Returns a newly applied object. Everything that it refers to is Active."""
    state = State(kind, None)
    for name in (name for name in REFERENCED_OBJECTS if repr(name) in repr(SPECS[kind])):
        state.others[name] = referenced_object(state, name)
    metadata = {"name": "unit-a", "namespace": NAMESPACE, "uid": UID, "generation": 1, "resourceVersion": "1"}
    state.subject = {
        "apiVersion": "arubacloud.com/v1alpha1",
        "kind": kind,
        "metadata": metadata | {"annotations": {}, "labels": {}, "finalizers": []},
        "spec": deepcopy(SPECS[kind]),
    }
    return state


def referenced_object(state: State, name: str) -> Object:
    """Returns an Active object that a subject refers to, and adds its resource to the cloud if that is missing."""
    kind, spec = REFERENCED_OBJECTS[name]
    ids = {ref.id_field: f"of-{ref.to.kind.lower()}" for ref in CATALOG[kind].references if ref.to is not None}
    ids |= {field: value for field, value in (("projectID", "of-prj-a"), ("vpcID", "of-net-a")) if field in ids}
    if not any(row["id"] == f"of-{name}" for row in state.resources):
        state.resources.append(
            # The model uses this tag as the owner tag of the related object.
            new_resource(kind, collection_path(kind), f"of-{name}", name, ["k8s-relative"], {}, visible_at=0.0)
        )
    return {
        "apiVersion": "arubacloud.com/v1alpha1",
        "kind": kind,
        "metadata": {"name": name, "namespace": NAMESPACE, "uid": f"uid-{name}", "finalizers": [finalizer(kind)]},
        "spec": deepcopy(spec),
        "status": {"phase": "Active", "resourceID": f"of-{name}", **ids},
    }


def collection_path(kind: str) -> str:
    return CATALOG[kind].collection.at({"project": "of-prj-a", "vpc": "of-net-a"})


def new_resource(
    kind: str, path: str, resource_id: str, name: str, tags: list[str], properties: Object, visible_at: float
) -> Object:
    """Returns a resource in a stable state. Reads show it from the time `visible_at`."""
    return {
        "kind": kind,
        "path": path,
        "id": resource_id,
        "name": name,
        "tags": tags,
        "region": "ITBG-Bergamo",
        "state": stable_state(kind),
        "properties": properties,
        "visible_at": visible_at,
    }


def as_api_resource(row: Object) -> Live:
    metadata = {"id": row["id"], "name": row["name"], "tags": row["tags"], "location": {"value": row["region"]}}
    if row["kind"] != "Project":
        metadata["project"] = {"id": row.get("other_project") or row["path"].split("/")[2]}
    status = {} if row["kind"] == "Project" else {"state": row["state"]}
    return Live({"metadata": metadata, "status": status, "properties": row["properties"]})


def timestamp(seconds: float) -> str:
    return format_time(EPOCH + timedelta(seconds=seconds))


def finalizer(kind: str) -> str:
    return finalizer_name(CATALOG[kind].names.plural, GROUP)
