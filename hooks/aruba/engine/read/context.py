"""`Context`: everything that a pass knows about its object before it calls the cloud."""

from dataclasses import KW_ONLY, dataclass
from datetime import datetime, timedelta
from enum import Enum, auto

from hooks.aruba.engine.read.live_state import NOT_READ, LiveState
from hooks.aruba.engine.read.location import collection_path, resource_tenant
from hooks.aruba.engine.read.metadata import MetadataPatch, lost_owner_tag, ownership_patch
from hooks.aruba.engine.read.moves import Move, merge_related
from hooks.aruba.engine.read.observing import is_observer, may_observe_by_name, without_ended_observation
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.owners import Ancestor
from hooks.aruba.engine.read.policies import (
    EngineSettings,
    Policies,
    keeps_resource,
    namespace_annotations,
    read_policies,
)
from hooks.aruba.engine.read.references import ResolvedRefs, in_long_form, resolve_references
from hooks.aruba.engine.read.relatives import RelativeFilter
from hooks.aruba.engine.read.secrets import SecretRead
from hooks.aruba.engine.read.status import (
    History,
    Origin,
    PreviousStatus,
    history_of,
    is_reconcile_requested,
    mark_of,
    origin_of,
    read_status,
)
from hooks.aruba.engine.read.tenant import check_named_tenant, check_tenant_name, named_tenant
from hooks.aruba.engine.read.users import affected_users, cached_contents, cached_users
from hooks.aruba.engine.read.validation import Violation, check_create, check_expiry, validate
from hooks.aruba.model.annotations import (
    INSTALLATION,
    NOTHING_PENDING,
    ON_EXTERNAL_DELETE,
    REQUESTED,
    RESOURCE_NAME,
    UNPROVEN_ID,
    CreateAttempt,
    CreateMark,
    create_attempt,
    named_resource_id,
    recorded_value,
    resource_name,
    tag_of,
)
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import value_at
from hooks.aruba.model.installation import Installation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.moves import moved_from
from hooks.aruba.model.replaced import Replaced
from hooks.aruba.model.resource_status import TAKEN_OVER
from hooks.common.advice import Subject
from hooks.common.kube_types.objects import Raw, strings_in
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile.requeue import USUAL_FIRST_POLL
from hooks.common.webhook_api.requests import Parent, Related, SyncCall


class Goal(Enum):
    """What should happen to the resource."""

    KEEP = auto()
    """The resource exists and matches the spec."""
    DELETE = auto()
    """The resource is deleted after its dependents."""
    ORPHAN = auto()
    """The resource is kept in the cloud. The object is released once its dependents are gone."""
    RELEASE = auto()
    """The resource is kept in the cloud. The object is released at once."""


@dataclass
class Context:
    """The object, its references and history. Treat it as frozen outside `reconcile`; `frozen` doubles its cost."""

    kind: Kind
    catalog: Catalog
    parent: Parent
    settings: EngineSettings
    now: datetime
    goal: Goal
    policy_failure: KubeFailure | None
    """The failure to read the policies of a deletion. If it is set, nothing may be deleted."""
    policies: Policies
    previous: PreviousStatus
    history: History
    origin: Origin
    attempt: CreateAttempt
    create_mark: CreateMark
    references: ResolvedRefs
    relatives: RelativeFilter
    users: tuple[OtherObject, ...]
    """The servers in the webhook call that use this volume or address; empty for other kinds."""
    metadata_patch: MetadataPatch
    installation: Installation
    """This installation of the operator."""
    managed_by: str
    """Another installation that manages the object, so that this one changes nothing; empty if this one does."""
    tenant: str
    """The tenant whose credentials are used."""
    path: str | None
    """The cloud path of the resource's collection; None while an ID in it is unknown."""
    violations: tuple[Violation, ...]
    """Rules that the spec breaks, alone or together with its references."""
    tenant_violations: tuple[Violation, ...]
    """The violations that forbid every call to the cloud, deletion included."""
    create_violations: tuple[Violation, ...]
    """Rules that only a creation would break; empty once the resource exists."""
    reconcile_requested: bool
    """Whether reconcile-at or the Secret has a new value: all readings must be new, and no backoff applies."""
    timeout: timedelta
    namespace: Raw | None
    """The object's Namespace, as the pass saw it."""
    _: KW_ONLY
    secret: SecretRead = SecretRead()  # noqa: RUF009 - a tuple cannot change
    """The version of the Secret whose changes are sent to the cloud."""
    only_observes: bool = False
    """Whether the object finds its resource by name, and claims nothing (`hooks.aruba.model.observers`)."""
    move: Move = Move()  # noqa: RUF009 - a tuple cannot change
    ancestors: tuple[Ancestor, ...] = ()
    """The owners of an object that is being deleted, the outermost one first."""
    conflicting_users: tuple[OtherObject, ...] = ()
    """The users that conflict with the spec, such as the jobs of a server with a powerState."""
    contents: tuple[OtherObject, ...] = ()
    """The children in the webhook call, if the kind reports the contents that have no object."""
    shows_last_reply: bool = False
    """Whether the status is known to be the current one, without a live read."""
    is_flapping: bool = False
    """Whether an Active object has had so many versions that only a live read can tell if this is the last one."""
    first_poll_delay: float = USUAL_FIRST_POLL
    """Seconds after the last progress before which no lookup is due."""

    @property
    def retry_due(self) -> bool:
        """Whether a failed request may be repeated: its backoff is over, or the spec was edited since."""
        return self.reconcile_requested or self.edited or self.backoff_over

    @property
    def may_create(self) -> bool:
        """Whether the next request may be the create, so that conflicts with other resources matter."""
        return self.goal is Goal.KEEP and self.create_mark in NOTHING_PENDING and self.retry_due

    @property
    def listing_wait(self) -> float:
        """Seconds until a listing shows whether a refused request created something anyway."""
        if self.create_mark is not CreateMark.REFUSED or self.attempt.at is None:
            return 0.0
        return max(0.0, (self.attempt.at - self.now).total_seconds())

    @property
    def backoff_over(self) -> bool:
        return self.previous.next_attempt is None or self.now >= self.previous.next_attempt

    @property
    def edited(self) -> bool:
        """Whether the object has a newer generation than its status reports."""
        return self.previous.condition("Ready").get("observedGeneration") != self.parent.metadata.generation

    @property
    def corrects_drift(self) -> bool:
        """Whether drift is corrected or only reported. What the Go operator created is only reported by default."""
        go_operator = self.origin is Origin.GO_OPERATOR or self.previous.origin == TAKEN_OVER
        return (self.policies.drift or ("report" if go_operator else "correct")) == "correct"

    @property
    def starts_with_drift(self) -> bool:
        """Whether the Go operator or a lost object has applied this spec, so that the first differences are no edit."""
        has_created_it = self.origin is Origin.CREATED and self.attempt.at is not None
        return self.origin is Origin.GO_OPERATOR or (self.policies.restoring and not has_created_it)

    @property
    def recreates_lost(self) -> bool:
        """Whether a resource that was deleted in the cloud is created again or only reported.

        A resource that got an ID but was never visible may still appear, so a person must allow its replacement.
        """
        if self.kind.overwrites or self.expiry_violations:
            return False
        if self.deletes_for_resize:
            return True
        if self.kind.needs_own_consent:
            return self.parent.metadata.annotations.get(ON_EXTERNAL_DELETE) == "recreate"
        by_default = self.kind.recreate and self.origin is not Origin.ADOPTED and self.previous.confirmed
        return (self.policies.external_delete or ("recreate" if by_default else "report")) == "recreate"

    @property
    def deletes_for_resize(self) -> bool:
        """Whether a resize may have deleted the recorded resource, so that its absence is expected."""
        record = self.previous.resize
        return bool(self.kind.resize and record and record.resourceID == self.previous.resource_id.lower())

    @property
    def resize_sent_at(self) -> datetime | None:
        """When a resize last sent the DELETE for the recorded resource, which is still wanted."""
        record = self.previous.resize
        return record.sent_at if record and self.deletes_for_resize and self.goal is Goal.KEEP else None

    @property
    def earlier_uid(self) -> str:
        """The UID of the object that this manifest was copied from; only for kinds that the cloud names itself.

        It is read from the annotation `installation`, because `kubectl replace` loses the other records.
        """
        installation, _, uid = self.parent.metadata.annotations.get(INSTALLATION, "").rpartition(" ")
        return uid if self.kind.collection.cloud_names and installation and uid != self.parent.metadata.uid else ""

    @property
    def expiry_violations(self) -> tuple[Violation, ...]:
        return check_expiry(self.kind, self.references, self.now) if self.kind.ends else ()

    @property
    def defaulted_fields(self) -> tuple[str, ...]:
        """Fields for which nobody wrote a value: an adopted object has had the default of the schema all along.

        The API server stores defaults as if a person had chosen them. For an adopted resource they count as unset.
        Otherwise an adoption would change a monthly address to hourly billing, or grow a small volume for good.
        """
        spec, recorded = self.references.spec, self.previous.defaulted_fields
        if self.origin is not Origin.ADOPTED:
            return ()
        if spec is None:
            return recorded
        at_default = [f.name for f in self.kind.fields if f.default is not None and value_at(spec, f.name) == f.default]
        return tuple(name for name in at_default if name in recorded or not self.previous.applied_spec)

    @property
    def annotated_id(self) -> str:
        """The ID in the annotation resource-id. A manifest in Git may still name a resource that was replaced."""
        named = named_resource_id(self.parent.metadata)
        return "" if self.previous.is_replaced(named) else named

    @property
    def unproven_id(self) -> str:
        """The ID in the response to a create that proved nothing, until the object has a resource."""
        return "" if self.previous.resource_id else (recorded_value(self.parent.metadata, UNPROVEN_ID) or "").lower()

    @property
    def pending_replaced(self) -> tuple[Replaced, ...]:
        """The replaced resources that must still be deleted."""
        existing = (item for item in self.previous.replaced if item.collection)
        return tuple(old for old in existing if self.kind.replace.fields and self.kind.collection.has(old.collection))

    @property
    def deleted_first(self) -> Replaced | None:
        """The replaced resource that was in effect last, if its deletion has begun before the new one is ready."""
        has_successor = bool(self.previous.resource_id) and self.previous.confirmed
        last = next(reversed(self.pending_replaced), None)
        return last if last and last.deleted_at and not has_successor else None

    @property
    def is_down(self) -> bool:
        """Whether a replacement that deletes first is under way, so that a service may be down."""
        return self.goal is Goal.KEEP and (self.previous.resize is not None or self.deleted_first is not None)

    @property
    def id_to_adopt(self) -> str:
        """The ID to adopt; empty once the object has a resource."""
        return "" if self.previous.resource_id else self.annotated_id

    @property
    def name(self) -> str:
        """The name of the resource. Without an ID, that is what the last request had, whatever the spec says by now."""
        if self.kind.collection.by_name is None:
            return resource_name(self.parent.metadata)
        sent = recorded_value(self.parent.metadata, REQUESTED) if self.create_mark not in NOTHING_PENDING else ""
        return strip_id_suffix(self.previous.resource_id) or sent or self.references.resource_name(self.kind)

    @property
    def names(self) -> tuple[str, ...]:
        """The names under which the resource may exist already. A rename does not change the name in the cloud."""
        meta, collection = self.parent.metadata, self.kind.collection
        old = None if collection.by_name or meta.annotations.get(RESOURCE_NAME) else moved_from(meta)
        return (self.name, old.name) if old else (self.name,)

    @property
    def spec_tags(self) -> frozenset[str]:
        """The tags of the spec. A status needs them even if the spec is invalid."""
        return frozenset(strings_in(self.parent.spec.get("tags")))

    @property
    def as_object(self) -> OtherObject:
        """This object as an `OtherObject`."""
        meta = self.parent.metadata
        metadata = meta.model_dump(mode="json") | {"managedFields": meta.managedFields}
        raw = {"metadata": metadata, "spec": self.parent.spec, "status": self.previous.raw}
        return OtherObject(self.kind, meta.namespace or "", meta.name, raw)

    @property
    def subject(self) -> Subject:
        """This object as the subject of advice."""
        return self.as_object.subject

    @property
    def api_key_label(self) -> str:
        """The API key in a message. Only with Vault does each tenant have its own key."""
        return f"the API key of tenant {self.tenant}" if self.settings.vault else "the API key"

    @property
    def namespace_subject(self) -> Subject:
        metadata = (self.namespace or {}).get("metadata", {})
        return Subject.of("", "Namespace", {**metadata, "name": self.parent.metadata.namespace or ""})

    @property
    def owner_tag(self) -> str:
        """The tag of this object's resource."""
        return lost_owner_tag(self.parent.metadata, self.previous) or tag_of(self.parent.metadata)

    @property
    def tags_hidden(self) -> bool:
        """Whether the cloud is known not to show the tags of this resource, so that their absence means nothing."""
        return self.kind.collection.drops_tags or "tags" in self.previous.hidden_fields

    @property
    def may_leave_access(self) -> bool:
        """Whether the deletion would keep a permission only because it was adopted, while all its owners remain.

        If an owner is deleted too, somebody hands the whole stack back, and that must go on working.
        """
        is_kept_by_default = self.goal is Goal.ORPHAN and self.policies.deletion != "orphan"
        is_managed = not (self.policies.observing or self.only_observes)
        owners_remain = bool(self.ancestors) and self.ancestors[-1].verified
        owners_remain = owners_remain and not any(owner.deleted_at for owner in self.ancestors)
        return bool(self.kind.allows) and is_kept_by_default and is_managed and owners_remain

    @property
    def overdue(self) -> bool:
        """Whether the phase has lasted longer than its timeout."""
        return self.previous.phase_start is not None and self.now - self.previous.phase_start > self.timeout


def build_context(
    kind: Kind, catalog: Catalog, call: SyncCall, settings: EngineSettings, now: datetime, live: LiveState = NOT_READ
) -> Context:
    """Combines the webhook call with what was read live."""
    related, namespace = _with_live_objects(call.related, live), _own_namespace(call, live)
    meta = call.parent.metadata
    policies = read_policies(meta, namespace_annotations(namespace), settings.default_policies)
    may_observe = may_observe_by_name(kind, call.parent, policies)
    parent = in_long_form(kind, catalog, without_ended_observation(call.parent, may_observe=may_observe), related)
    previous, attempt = read_status(parent), create_attempt(meta)
    new_secret = live.secret.fingerprint.version not in ("", previous.text_of("seenSecret"))
    forced = is_reconcile_requested(parent) or new_secret
    only_observes = is_observer(previous, may_observe=may_observe)
    if only_observes:
        policies = policies._replace(own_deletion="")  # no policy makes the resource its own
    origin = origin_of(previous, meta, attempt, kind.names.singular)
    references = resolve_references(kind, catalog, parent, related, live.installation)
    references = _keep_stopped(kind, references, previous)
    references = _wait_for_hand_back(references, live.move, parent, settings, now)
    history = history_of(previous, meta, now, forced or references.awaits_new_resource)
    mark = mark_of(previous, origin, attempt, now, settings.create_window)
    if policies.observing and history is History.NEW and mark is CreateMark.MISSING:
        # This mode writes no intent. Continuing as if it were recorded shows what would be created.
        history, mark = History.INTENT_RECORDED, CreateMark.INTENT
    if kind.invocation and previous.resource_id:  # no lookup could confirm the ID, or show it late
        history, mark = history if history is History.DELETED else History.CONFIRMED, CreateMark.EXPIRED
    named = named_tenant(parent, references)
    tenant = resource_tenant(parent, previous, mark, named)
    raw = {"metadata": {"annotations": meta.annotations}, "status": parent.status}
    relatives = RelativeFilter(OtherObject(kind, meta.namespace or "", meta.name, raw))
    users = cached_users(relatives, catalog, call.related)
    tenant_violations = check_tenant_name(tenant)
    violations = tenant_violations + check_named_tenant(kind, named, tenant, settings)
    has_named_id = named_resource_id(meta) and not previous.is_replaced(named_resource_id(meta))
    exists = previous.resource_id or has_named_id or live.move.offered_id
    create_violations = () if exists else check_create(kind, parent, references) + check_expiry(kind, references, now)
    return Context(
        kind=kind,
        catalog=catalog,
        parent=call.parent,
        settings=settings,
        now=now,
        goal=decide_goal(call, policies, origin, live.crd_deleting, live.move.handed_over),
        policy_failure=live.failure,
        policies=policies,
        previous=previous,
        history=history,
        origin=origin,
        attempt=attempt,
        create_mark=mark,
        references=references,
        relatives=relatives,
        users=users,
        metadata_patch=ownership_patch(kind, parent, references, users, previous, origin, live.installation),
        installation=live.installation,
        managed_by=live.installation.other_manager(
            meta.annotations.get(INSTALLATION, ""), meta.uid, previous.installation
        ),
        tenant=tenant,
        path=collection_path(kind, parent, previous, mark, references),
        violations=violations + validate(kind, parent, references, bool(exists)),
        tenant_violations=tenant_violations,
        create_violations=create_violations,
        reconcile_requested=forced,
        only_observes=only_observes,
        secret=live.secret,
        conflicting_users=affected_users(relatives, catalog, parent.spec, call.related),
        contents=cached_contents(relatives, catalog, call.related),
        move=live.move,
        ancestors=live.owners,
        timeout=policies.timeout or settings.phase_timeout,
        namespace=namespace,
    )


def _keep_stopped(kind: Kind, references: ResolvedRefs, previous: PreviousStatus) -> ResolvedRefs:
    """Completes the spec until a resize ends: the new resource is stopped like the old one, unless the spec decides."""
    record, spec = previous.resize, references.spec
    if not (kind.resize and record and record.stopped and spec) or record.resourceID == previous.resource_id.lower():
        return references
    field, stopped = kind.resize.stopped
    return references._replace(spec=spec.model_copy(update={field: value_at(spec, field) or stopped}))


def _wait_for_hand_back(
    references: ResolvedRefs, move: Move, parent: Parent, settings: EngineSettings, now: datetime
) -> ResolvedRefs:
    """Delays the create while a rename may just have been reverted. For other kinds, the taken name prevents it."""
    if move.renamed is None:
        return references
    is_recent = now < (parent.metadata.creationTimestamp or now) + settings.prune_duration
    if not (is_recent or move.renamed.deleting):
        return references
    wait = f"{move.renamed} had this name before, and gives its resource back if it is deleted now"
    return references._replace(waits=(*references.waits, wait))


def decide_goal(
    call: SyncCall, policies: Policies, origin: Origin, crd_deleting: bool, handed_over: bool = False
) -> Goal:
    """Decides what should happen to the resource.

    `finalize` without a deletionTimestamp means that the object's labels no longer match the controller.
    A deleted CRD means that the operator is being uninstalled, which must not delete what is in the cloud.
    """
    if not call.finalizing:
        return Goal.KEEP
    if not call.parent.metadata.deleting or handed_over or (crd_deleting and policies.own_deletion != "delete"):
        return Goal.RELEASE
    return Goal.ORPHAN if keeps_resource(policies, origin) else Goal.DELETE


def _own_namespace(call: SyncCall, live: LiveState) -> Raw | None:
    """Returns the object's Namespace: as read live for a deletion, else from the webhook call."""
    cached = call.related.get("Namespace.v1", {}).get(call.parent.metadata.namespace or "")
    return live.own_namespace or cached


def _with_live_objects(related: Related, live: LiveState) -> Related:
    """Returns the related objects of the webhook call, together with those that were read live."""
    if not (live.inherited or live.references or live.successors):
        return related
    return merge_related({**related, **live.inherited}, live.successors, live.references)
