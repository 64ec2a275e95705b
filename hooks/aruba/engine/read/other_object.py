"""Other custom resources of the cluster: referenced objects, dependents, and owners of other cloud resources."""

from __future__ import annotations

from datetime import datetime

from hooks.aruba.model.annotations import ALLOW_DELETE, HANDED_OVER, MOVED_FROM, REPLACED, SCHEDULE_LABEL
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import ReferencedName, long_form
from hooks.aruba.model.moves import MOVE_LABEL, MOVED, move_digest, parse_name
from hooks.aruba.model.observers import OBSERVED, claims_nothing, has_own_observe_mode
from hooks.aruba.model.phases import GROUP, Phase, Reason
from hooks.aruba.model.replaced import Replaced, read_replaced
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.advice import Subject
from hooks.common.kube_types.conditions import condition_of, conditions_by_type
from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, raw_at
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.common.reconcile.ports import KubePort
from hooks.common.times import parse_time


class OtherObject:
    """An object other than the object that is being reconciled."""

    def __init__(self, kind: Kind, namespace: str, name: str, raw: Raw | None, field: str = "") -> None:
        self.kind, self.namespace, self.name = kind, namespace, name
        self.raw = raw
        """The object as Kubernetes returned it; None if it does not exist."""
        self.field = field
        """The field of this object's spec that refers to it."""
        self.managed_by = ""
        """Another installation that manages it; empty if this one does."""
        self.metadata, self.status = self._section("metadata"), self._section("status")
        self.uid = str(self.metadata.get("uid") or "")
        self.id = str(self.status.get("resourceID") or "")
        """The ID of its cloud resource, empty if the status has none."""
        self.phase = str(self.status.get("phase") or "")
        self._spec: Raw | None = None

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"

    @property
    def object_key(self) -> Key:
        return cloud_key(str(self.kind), self.namespace, self.name)

    @property
    def subject(self) -> Subject:
        """The object as the subject of advice."""
        return Subject.of(GROUP, str(self.kind), {**self.metadata, "namespace": self.namespace, "name": self.name})

    @property
    def spec(self) -> Raw:
        """The spec with complete references."""
        if self._spec is None:
            self._spec = long_form(self.kind, self._section("spec"), self.namespace, self.status)
        return self._spec

    def _section(self, name: str) -> Raw:
        part = (self.raw or {}).get(name)
        return part if isinstance(part, dict) else {}

    @property
    def active_since(self) -> datetime | None:
        """When it became Active; None if it is in another phase."""
        active = condition_of(self.status, Phase.ACTIVE)
        return parse_time(active.get("lastTransitionTime")) if active.get("status") == "True" else None

    @property
    def last_transition(self) -> datetime | None:
        """When one of its conditions last changed."""
        conditions = conditions_by_type(self.status.get("conditions")).values()
        times = (parse_time(entry.get("lastTransitionTime")) for entry in conditions)
        return max(filter(None, times), default=None)

    @property
    def reason(self) -> str:
        """The reason of its condition Ready."""
        return str(condition_of(self.status, "Ready").get("reason") or "")

    @property
    def stalled(self) -> bool:
        """Whether it waits for a person."""
        return condition_of(self.status, "Stalled").get("status") == "True"

    @property
    def lost(self) -> bool:
        """Whether it exists, but has no resource, or reports that its resource is gone."""
        return self.raw is not None and (not self.id or self.reason in ("ExternallyDeleted", "ResourceMissing"))

    @property
    def is_status_outdated(self) -> bool:
        """Whether the operator is not comparing the status with the cloud, so that the resource may be another one."""
        is_suspended = condition_of(self.status, "Suspended").get("status") == "True"
        return is_suspended or bool(self.status.get("readFailure"))

    @property
    def deleting(self) -> bool:
        return bool(self.metadata.get("deletionTimestamp"))

    @property
    def ready(self) -> bool:
        """Whether a request may contain its ID."""
        is_usable = self.phase == Phase.ACTIVE or self._has_only_timed_out
        return is_usable and bool(self.id) and not (self.deleting or self.managed_by or self._has_moved)

    @property
    def _has_moved(self) -> bool:
        """Whether its ID is that of another object's resource. Unlike the annotation, the reason cannot be removed."""
        return self.handed_over or self.reason == MOVED

    @property
    def _has_only_timed_out(self) -> bool:
        """Whether its resource works, although a change did not end in time. That must not stop its backups."""
        if self.phase != Phase.FAILED or self.reason != "Timeout" or self.is_status_outdated:
            return False
        return classify_state(States.SHOWN, str(self.status.get("cloudState") or "")) is StateClass.READY

    @property
    def progressing(self) -> bool:
        """Whether its phase suggests that it will become Active without a person's help."""
        return not (self.raw is None or self.deleting or self.managed_by or self.phase == Phase.FAILED)

    @property
    def invalid(self) -> bool:
        """Whether its own spec is invalid, so that it reports the fault itself."""
        conditions = self.status.get("conditions") or ()
        failed = next((c for c in conditions if isinstance(c, dict) and c.get("type") == Phase.FAILED), {})
        return failed.get("status") == "True" and failed.get("reason") == Reason.INTENTION_FAILED

    @property
    def problem(self) -> str:
        """Why it is not ready, in a clause; empty if it is."""
        if self.raw is None:
            return f"{self} does not exist"
        if self.deleting:
            return f"{self} is being deleted"
        if self.managed_by:
            return f"{self} is managed by another installation"
        if self._has_moved:
            return f"{self} has handed its resource over to another object"
        if self.ready:
            return ""
        return f"{self} has failed" if self.phase == Phase.FAILED else f"{self} is not Active yet"

    def recorded_ids(self, field: FieldSpec) -> frozenset[str]:
        """The IDs of the resources that were attached for this field when the cloud was last read."""
        return ids_in(self.status, field.id_field)

    @property
    def parent_ids(self) -> dict[str, str]:
        """The IDs for the path of its collection. One that the status lacks is empty."""
        kind = self.kind
        return {p: str(self.status.get(kind.parent_field(p).id_field) or "") for p in kind.collection.placeholders}

    @property
    def created_in_cloud(self) -> datetime | None:
        """When the cloud created the resource. Only copies and databases record it."""
        return parse_time(self.status.get("creationTime"))

    def is_copy_of(self, source: OtherObject) -> bool | None:
        """Whether this is a copy of the resource that `source` has now. None if the statuses do not tell.

        The cloud shows only the name and the server of a copy's database. A new database can have the same name, so the
        times of creation decide.
        """
        [field] = (field for field in self.kind.uses(str(source.kind)) if field.source)
        recorded, current = next(iter(self.recorded_ids(field)), ""), source.id.lower()
        if not (self.id and recorded and current):
            return None
        if source.kind.collection.by_name is None or source.kind.owner is None:
            return recorded == current
        servers, copied, created = self.recorded_ids(source.kind.owner), self.created_in_cloud, source.created_in_cloud
        if not servers <= source.recorded_ids(source.kind.owner) or (copied and created and copied < created):
            return False
        if recorded != strip_id_suffix(current):
            return recorded == current
        return True if servers and copied and created else None

    @property
    def schedule(self) -> str:
        """The name of the BackupSchedule that manages this copy; empty if there is none."""
        return str((self.metadata.get("labels") or {}).get(SCHEDULE_LABEL) or "") if self.kind.source else ""

    def annotation(self, name: str) -> str:
        return str((self.metadata.get("annotations") or {}).get(name) or "")

    def recorded_value(self, name: str) -> str | None:
        """The value of an annotation that ends in the object's own UID; None if it is missing or was copied."""
        value, space, uid = self.annotation(name).rpartition(" ")
        return value if space and uid == self.uid else None

    @property
    def key(self) -> ReferencedName:
        return ReferencedName(self.namespace, self.name)

    @property
    def meta(self) -> ObjectMeta:
        """The metadata of an object that exists."""
        return ObjectMeta.model_validate(self.metadata)

    @property
    def moved_from(self) -> ReferencedName | None:
        """The earlier object that its annotation moved-from names."""
        old_name = parse_name(self.annotation(MOVED_FROM), self.namespace)
        return None if old_name == self.key else old_name

    @property
    def handed_over(self) -> bool:
        """Whether it has given its resource to another object."""
        return self.recorded_value(HANDED_OVER) is not None

    @property
    def returns_from(self) -> ReferencedName | None:
        """The object to which it has given its resource, if its annotation moved-from now asks for it again.

        An annotation from before the hand-over belongs to an earlier rename, and would pass the resource back and forth
        for ever. The label tells the two apart, because the operator does not update it after a hand-over.
        """
        name = self.moved_from
        if name is None or name.namespace != self.namespace or self.recorded_value(HANDED_OVER) != str(name):
            return None
        label = (self.metadata.get("labels") or {}).get(MOVE_LABEL)
        return None if label == move_digest(name) else name

    @property
    def replaced(self) -> tuple[Replaced, ...]:
        """Its earlier resources, also those that are gone."""
        has_records = self.status.get("replaces") or self.annotation(REPLACED)
        return read_replaced(self.meta, self.status) if has_records else ()

    def has_replaced(self, resource_id: str) -> bool:
        return any(record.id == resource_id.lower() for record in self.replaced)

    def status_shows(self, resource_id: str) -> bool:
        """Whether its status has this ID, as its resource or as one that it must still delete."""
        replaced = (record.id for record in self.replaced if record.proven and record.collection)
        return resource_id.lower() in (self.id.lower(), *replaced)

    @property
    def still_in_effect(self) -> Replaced | None:
        """The resource that an edit is replacing, while the new one has no ID and its own deletion has not begun."""
        if not self.kind.replace.fields or (self.id and not self.has_replaced(self.id)):
            return None
        return next((old for old in reversed(self.replaced) if old.collection and not old.deleted_at), None)

    @property
    def only_observes(self) -> bool:
        """Whether it has found its resource by name to read it, or is looking for one. It claims nothing."""
        annotations = self.metadata.get("annotations") or {}
        observes = self.status.get("origin") == OBSERVED if self.id else has_own_observe_mode(annotations)
        return observes and claims_nothing(self.kind, annotations, self.metadata.get("finalizers") or ())

    @property
    def movable_id(self) -> str:
        """The ID of the resource that a rename takes over; empty if there is none."""
        if self.status.get("origin") == OBSERVED:
            return ""
        return old.id if (old := self.still_in_effect) else self.id

    @property
    def allows_deletion(self) -> bool:
        """Whether its annotation allow-delete names it, so that its data may be destroyed on purpose."""
        return self.annotation(ALLOW_DELETE).strip() == self.name

    @property
    def confirmed_data(self) -> ConfirmedData | None:
        """The only data that its deletion may destroy. None if there is no such list."""
        return ConfirmedData.of_object(self.metadata.get("annotations") or {}, self.uid)

    @property
    def identity(self) -> Identity:
        return Identity(self.object_key._replace(group=""), self.uid)

    @property
    def is_back_in_source(self) -> bool:
        """Whether it is being deleted, although the Component that pruned it has its manifest again."""
        return self.deleting and self.annotation(BACK_IN_SOURCE) == "true"

    @property
    def replaced_paths(self) -> list[str]:
        """The cloud paths of the resources that an edit has replaced, and that must still be deleted."""
        return [str(path).lower() for path in self.status.get("replaces") or ()]

    def refers_to(self, field: str, namespace: str | None, name: str | None) -> bool:
        """Whether this field of its spec refers to the object of that name."""
        value = raw_at(self.spec, field)
        references = value if isinstance(value, list) else [value]
        return any(isinstance(r, dict) and (r.get("namespace"), r.get("name")) == (namespace, name) for r in references)

    def leads_to(self, field: str, target: OtherObject) -> bool:
        """Whether this field of its spec names the target, under its name before or after a rename."""
        return any(self.refers_to(field, *name) for name in (target.key, target.moved_from) if name)

    def has_reference_to(self, target: OtherObject) -> bool:
        """Whether any reference in its spec has the present name of the target."""
        fields = (field for field in self.kind.references if field.target_kind == str(target.kind))
        return any(self.refers_to(field.name, *target.key) for field in fields)


def wrap_object(kind: Kind, raw: Raw) -> OtherObject:
    """Wraps an object that Kubernetes returned."""
    meta = raw["metadata"]
    return OtherObject(kind, str(meta.get("namespace")), str(meta.get("name")), raw)


async def read_object(kind: Kind, namespace: str, name: str, kube: KubePort) -> OtherObject:
    """Reads an object live. It may not exist."""
    return OtherObject(kind, namespace, name, await kube.get_object(kind.names.plural, namespace, name))


async def read_shared(other: OtherObject, kube: KubePort) -> OtherObject:
    """Reads the object that has this name now, with a request that other passes can share."""
    raw = await kube.get_shared(other.kind.names.plural, other.namespace, other.name)
    return OtherObject(other.kind, other.namespace, other.name, raw)


async def list_kind(kind: Kind, kube: KubePort, selector: str = "") -> list[OtherObject]:
    """Lists the objects of a kind live, in all Namespaces."""
    return [wrap_object(kind, raw) for raw in await kube.list_objects(kind.names.plural, selector)]


def ids_in(status: Raw, field: str) -> frozenset[str]:
    """Returns the IDs in a field of a status, one or a list, in lower case."""
    value = status.get(field)
    found = value if isinstance(value, list) else [value]
    return frozenset(str(item).lower() for item in found if item)
