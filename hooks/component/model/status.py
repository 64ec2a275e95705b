"""The status of a Component and the inventory of its dependents."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from enum import StrEnum
from typing import Annotated

from pydantic import Field

from hooks.common.advice.details import Details, StoredObject
from hooks.common.kube_types.keys import Key
from hooks.component.model.digest import short_digest
from hooks.component.model.helm import TEST
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.spec import ApiModel, ReleaseRules, TypeSelector

HOOKS_PENDING = "pending"
"""A value of `storedHooks`: the Secret may exist, but does not have the Helm hooks of this operation yet."""


class State(StrEnum):
    """The coarse state of a Component."""

    READY = "Ready"
    PENDING = "Pending"
    PROCESSING = "Processing"
    DELETION_PENDING = "DeletionPending"
    DELETING = "Deleting"
    ERROR = "Error"


class Reason(StrEnum):
    """The reason of the condition Ready."""

    RETRYING = "Retrying"
    RESTARTING = "Restarting"
    PROCESSING = "Processing"
    READY = "Ready"
    ERROR = "Error"
    TIMEOUT = "Timeout"
    TAKEOVER_BLOCKED = "TakeoverBlocked"
    SUSPENDED = "Suspended"
    WAITING_FOR_APPROVAL = "WaitingForApproval"
    WAITING_FOR_WINDOW = "WaitingForWindow"
    WAITING_FOR_RELEASE = "WaitingForRelease"
    ROLLING_BACK = "RollingBack"
    ROLLED_BACK = "RolledBack"
    DELETION_RETRYING = "DeletionRetrying"
    DELETION_BLOCKED = "DeletionBlocked"
    DELETION_PROCESSING = "DeletionProcessing"
    UNDELETING = "Undeleting"
    AWAITING_HANDOVER = "AwaitingHandover"
    PARTLY_HANDED_OVER = "PartlyHandedOver"
    HANDED_OVER = "HandedOver"


class Phase(StrEnum):
    """Where a dependent is on its way."""

    SCHEDULED_FOR_APPLICATION = "ScheduledForApplication"
    CREATING = "Creating"
    UPDATING = "Updating"
    READY = "Ready"
    SCHEDULED_FOR_COMPLETION = "ScheduledForCompletion"
    COMPLETING = "Completing"
    COMPLETED = "Completed"
    SCHEDULED_FOR_DELETION = "ScheduledForDeletion"
    DELETING = "Deleting"


class Readiness(StrEnum):
    """The state of a live object, in the words of kstatus."""

    IN_PROGRESS = "InProgress"
    CURRENT = "Current"
    FAILED = "Failed"
    TERMINATING = "Terminating"
    UNKNOWN = "Unknown"
    NOT_FOUND = "NotFound"


class OperationType(StrEnum):
    INSTALL = "Install"
    UPGRADE = "Upgrade"
    ROLLBACK = "Rollback"
    DELETE = "Delete"


class OperationStage(StrEnum):
    PRE_HOOKS = "PreHooks"
    OBJECTS = "Objects"
    POST_HOOKS = "PostHooks"
    DONE = "Done"


class HookResult(StrEnum):
    SUCCEEDED = "Succeeded"
    FAILED = "Failed"


class ApprovalResult(StrEnum):
    """What an approval has led to."""

    RELEASED = "Released"
    PASSED_WINDOW = "ReleasedOutsideWindow"
    PASSED_OTHER = "ReleasedBeforeOther"
    LOOSENED = "LoosenedRules"
    WAITING = "Waiting"
    ENDED_BY_SECRET = "EndedBySecret"  # noqa: S105 - no password
    ENDED_BY_ROLLBACK = "EndedByRollback"
    ENDED_BY_CHANGE = "EndedByChange"


class ManagedType(ApiModel):
    """A kind that a dependent defines: a CustomResourceDefinition one kind, an APIService a version of a group."""

    group: str
    """API group."""
    version: str
    """Version; * for all."""
    kind: str
    """Kind; * for all."""


def selected_types(selectors: Iterable[TypeSelector]) -> tuple[ManagedType, ...]:
    """Returns `spec.additionalManagedTypes` as managed types."""
    return tuple(ManagedType(group=selector.group, version="*", kind=selector.kind) for selector in selectors)


class HookRun(ApiModel):
    """The last run of a Helm hook."""

    id: str = ""
    """ID of the run, also in the object's hook-run annotation."""
    event: str = ""
    """Event, such as pre-install. Empty if the run covers all events of its operation."""
    operation: int
    """Revision of its operation."""
    manifest: str = ""
    """Short digest of the manifest."""
    result: HookResult | None = None
    """Succeeded or Failed, once finished."""
    message: str | None = None
    """Why the hook failed."""
    expires: bool = False
    """The failed object is deleted automatically, so its absence does not trigger another run."""


class CarriedFields(ApiModel):
    """Fields of a StatefulSet that its replacement gets in addition to the manifest."""

    replicas: int | None = None
    """Number of replicas."""
    podAnnotations: dict[str, str] | None = None
    """Annotations of the Pod template."""


class StatefulSetRecord(ApiModel):
    """A StatefulSet as it was last seen."""

    replicas: int
    """Number of replicas."""
    start: int = 0
    """First ordinal."""
    sizes: dict[str, str] | None = None
    """Volume sizes."""
    manifestReplicas: int | None = None
    """Replicas in the applied manifest."""
    manifestStart: int | None = None
    """First ordinal in that manifest."""


class Item(ApiModel):
    """One dependent: an object that this Component manages or is about to create."""

    group: str
    """API group; empty for the core group."""
    version: str
    """API version."""
    kind: str
    """Kind."""
    namespace: str = ""
    """Namespace; empty for cluster-scoped objects."""
    name: str
    """Name."""
    adoptionPolicy: AdoptionPolicy
    """Whether an existing object is adopted."""
    reconcilePolicy: ReconcilePolicy
    """Which changes trigger an update."""
    updatePolicy: UpdatePolicy
    """How the object is updated."""
    deletePolicy: DeletePolicy
    """Whether the object is deleted or kept when no longer needed."""
    applyOrder: int
    """Apply wave."""
    deleteOrder: int
    """Delete wave."""
    managedTypes: tuple[ManagedType, ...] = ()
    """Kinds that this object defines."""
    chartCrd: bool = False
    """The object is a CRD from a chart's folder crds."""
    digest: str
    """Digest of the manifest; empty if the manifests no longer contain the object."""
    standsFor: str | None = None
    """Set if digest comes from SAP's operator. That digest is kept while this value matches the manifest or the Component."""  # noqa: E501 - one text, shown whole by kubectl explain
    phase: Phase | None = None
    """ScheduledForApplication, Creating, Updating, Ready, ScheduledForCompletion, Completing, Completed, ScheduledForDeletion or Deleting."""  # noqa: E501 - one text, shown whole by kubectl explain
    status: Readiness | None = None
    """State of the live object: InProgress, Current, Failed, Terminating, Unknown or NotFound."""
    lastAppliedAt: datetime | None = None
    """When the object was last written."""
    due: bool = False
    """The reconcile-at annotation changed or a rollback ended, and the object has not been reapplied yet."""
    adopted: bool = False
    """The object existed before the Component adopted it. Without a history, only for Namespaces, hooks and handovers."""  # noqa: E501 - one text, shown whole by kubectl explain
    since: datetime | None = None
    """When the object stopped being needed."""
    settled: bool = False
    """The object is no longer needed, and no earlier request can create it again."""
    vanished: bool = False
    """The object left the manifests although no values or files changed. If it holds data, pruning needs confirmation."""  # noqa: E501 - one text, shown whole by kubectl explain
    rolledBack: bool = False
    """A rollback restored or dropped the object. Pruning its data needs confirmation."""
    received: bool = False
    """A Component that guards its data has handed it over. Pruning its data, or this Component, needs confirmation."""
    keptFor: str | None = None
    """Set if the operator keeps this object for the sake of another object. The value names that other object."""
    formerNames: tuple[str, ...] = ()
    """Earlier names of a renamed object."""
    hook: HookRun | None = None
    """Set for a Helm hook, which is neither repaired nor pruned."""
    failedIn: str | None = None
    """Digest of the Component when this Job or hook failed. It runs again when the digest changes."""
    changedIn: int | None = None
    """For a child Component: the revision of the operation that last changed its manifest.

    For a removed Namespace: the revision of the operation that has kept it.
    """
    readyWith: str | None = None
    """Unless the phase is Ready: short digest of the last manifest with which the object was ready."""
    wasUnready: bool = False
    """With a history: the object was already not ready before an upgrade wrote anything."""
    failedBefore: bool = False
    """The object had failed its health check before the last change was written, and may still recover."""
    carried: CarriedFields | None = None
    """Set while a StatefulSet is replaced."""
    statefulSet: StatefulSetRecord | None = None
    """A StatefulSet as last seen."""

    @property
    def is_test(self) -> bool:
        return self.hook is not None and self.hook.event == TEST

    @property
    def is_needed(self) -> bool:
        return self.since is None

    @property
    def is_unwritten(self) -> bool:
        """Whether the object is recorded, but still waits for its first write."""
        return self.phase is Phase.SCHEDULED_FOR_APPLICATION and not self.lastAppliedAt

    @property
    def key(self) -> Key:
        return Key(self.group, self.kind, self.namespace, self.name)

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version


class Artifact(ApiModel):
    """A version of a source."""

    url: str | None = None
    """Download URL."""
    digest: str | None = None
    """Content digest."""
    revision: str | None = None
    """Source revision."""


class SourceStatus(ApiModel):
    """The source version in use."""

    artifact: Artifact | None = None
    """The artifact of that version."""
    digest: str | None = None
    """Digest of the source reference."""
    originRevision: str | None = None
    """The commit from which an OCI artifact was built, if the artifact names it."""


class SourceWait(ApiModel):
    """The server of the source has asked to wait."""

    source: str
    """The URL, or the kind and name of the source."""
    httpStatus: int
    """Status code of the server's response."""
    until: str
    """Time of the next request to this source."""


class GuardedInputs(ApiModel):
    """The inputs of a Component without a ServiceAccount, which the operator labels for an admission policy."""

    objects: tuple[str, ...] = ()
    """Each as KIND/NAMESPACE/NAME."""
    complete: bool = False
    """True if all of them exist and have the label."""


class KeptValue(ApiModel):
    """A key of a Secret whose value Helm has generated. The chart gets it again, in place of a new one."""

    replaces: str
    """Fingerprint of the value that the operator would generate."""
    namespace: str
    """Namespace of the Secret."""
    name: str
    """Name of the Secret."""
    key: str
    """Key in the Secret."""


class Takeover(ApiModel):
    """What continues from a release that existed before the Component."""

    offset: int
    """Added to the revision to continue the release's numbering."""
    values: tuple[KeptValue, ...] = ()
    """Passwords that Helm generated."""
    otherChart: bool = False
    """The chart's files differ from the release's, so the takeover is an upgrade and needs no confirmation."""
    chartVersion: str | None = None
    """The release's chart version, if Flux has appended a digest to it."""
    keepsBlanks: bool | None = None
    """The release has texts that end with blanks or empty lines. Helm keeps these before a separator since 4.2.4."""
    keepsIntegers: bool | None = None
    """Templates get the integer of a targetPath as an integer, as from Flux."""


class RevisionPointer(ApiModel):
    """Says where a revision is stored. The operator applies it only if it has this digest."""

    revision: int
    """Value of status.revision when the installation or upgrade began."""
    secret: str | None = None
    """Secret with the manifests, if they could be stored."""
    digest: str | None = None
    """Digest of the revision in that Secret."""
    message: str | None = None
    """Why the manifests could not be stored."""


class Revision(RevisionPointer):
    """A revision that was ready."""

    sourceRevision: str | None = None
    """Source revision."""
    sameAs: tuple[int, ...] = ()
    """The revisions directly before this revision that had the same objects. They share this entry."""
    readyAt: datetime | None = None
    """When these objects first became ready."""
    chart: str | None = None
    """Name and version of the chart."""
    changes: str | None = None
    """Names of the values and objects that differ from the revision that was in use before."""
    objects: int = 0
    """Number of objects."""
    manifests: str = ""
    """Short digest of the objects' digests."""
    content: str | None = None
    """Short digest of the rendered objects, without the Helm hooks."""
    encrypted: bool | None = None
    """True if the manifests are encrypted with the operator's key, because they concern other Namespaces."""


class Rollback(ApiModel):
    """Where a rollback leads, and why."""

    to: int
    """Revision whose manifests are applied."""
    failure: str | None = None
    """Why the upgrade failed. Not set for a requested rollback."""
    intent: str = ""
    """Short digest of the spec and annotations. A change ends the rollback."""
    keepsPolicy: bool | None = None
    """True while setting spec.wait to false ends the rollback, which keeps a removed NetworkPolicy and is not ready."""
    rejectedRevision: int | None = None
    """The failed or rejected revision. If it is not set, any change of values or files ends the rollback."""
    rejected: str | None = None
    """Short digest of the rejected objects. New values or files end the rollback only if they render others."""
    rejectedHooks: str | None = None
    """Short digest of the rejected Helm hooks, if they are known."""
    removed: tuple[str, ...] = ()
    """The first objects that the rollback applies although the source no longer has them."""
    olderKeys: tuple[str, ...] | None = None
    """The first keys of Secrets that the revision has with another value, as NAMESPACE/NAME/KEY."""

    @property
    def is_automatic(self) -> bool:
        return self.failure is not None


class OperationResult(ApiModel):
    """Identifies what an installation or an upgrade applies."""

    values: str
    """Short digest of the values."""
    objects: str
    """Short digest of the objects."""
    hooks: str
    """Short digest of the Helm hooks."""

    @property
    def manifests(self) -> str:
        """Identifies the objects together with the Helm hooks."""
        return short_digest(self.objects, self.hooks)

    def has_manifests_of(self, other: OperationResult | None) -> bool:
        return other is not None and self.manifests == other.manifests


class ConvertedOperation(ApiModel):
    """What an operation leaves as it is, because Helm, SAP's operator or another version of this operator began it."""

    keepsRandomTriggers: bool = False
    """Random Pod annotations and Job names keep their first values."""
    keepsVolumes: bool = False
    """The volumes of StatefulSets do not grow, and a PVC is ready only when it is bound."""
    ignoresArgoHooks: bool = False
    """Helm hooks do not get the phases of Argo CD, even with spec.argoOrder."""
    defersRelease: bool = False
    """A rollback does not list the objects that the source has removed."""
    gated: bool = False
    """Nothing new is pruned or taken over until all objects are ready. Open questions remain open."""


_NOT_CONVERTED = ConvertedOperation()


class Operation(ApiModel):
    """The last installation, upgrade, rollback or deletion."""

    type: OperationType
    """Install, Upgrade, Rollback or Delete. It remains Install until an installation has succeeded."""
    stage: OperationStage = OperationStage.PRE_HOOKS
    """PreHooks, Objects, PostHooks or Done."""
    revision: int
    """Value of status.revision when the operation began. In an upgrade, charts see it as .Release.Revision."""
    startedAt: datetime | None = None
    """When the operation began.

    In templates, `now` returns this time. The field is not set for an operation that began in the Component's first
    revision.
    """
    digest: str | None = None
    """Digest of the values and files in use."""
    result: OperationResult | None = None
    """What these render. Other values or files start the next operation, unless they have the same result."""
    processingDigest: str | None = None
    """Last version of the Component known to belong to this operation."""
    storedHooks: str | None = None
    """Only read, to convert the Helm hooks that an earlier version of the operator has stored separately."""
    deleteHooksIn: tuple[str, ...] = ()
    """Namespaces of the chart's delete hooks; an empty string for cluster-scoped hooks."""
    takeover: Takeover | None = None
    """Set if the chart was installed before the Component existed."""
    retries: int = 0
    """Retries of this installation or upgrade so far."""
    rollback: Rollback | None = None
    """Set in a rollback; digest then refers to the abandoned values and files."""
    parentRollback: bool = False
    """A parent's rollback caused this operation."""
    nothingWritten: bool = False
    """No object was changed and no Helm hook was started since the last operation that finished."""
    allWritten: bool = False
    """With spec.wait: false, all objects are written and all Jobs have finished, but some objects are not ready."""
    rulesVersion: int = 0
    """Version of the operator's rules when the operation began. Newer rules apply from the next operation on."""
    converted: ConvertedOperation | None = None
    """Set if the operation began under other rules. The next operation does not have this field."""

    @property
    def facts(self) -> ConvertedOperation:
        """The facts of the conversion. All are false for an operation that needed none."""
        return self.converted or _NOT_CONVERTED

    @property
    def version(self) -> str:
        """Identifies the attempt. Failed Jobs are retried when it changes."""
        return f"{self.processingDigest}#{self.retries}" if self.retries else self.processingDigest or ""

    @property
    def release_revision(self) -> int:
        """The number that charts see as `.Release.Revision`."""
        offset = self.takeover.offset if self.takeover else 0
        return 1 if self.type is OperationType.INSTALL else self.revision + offset

    def hook_event(self, moment: str) -> str:
        """Returns Helm's name for the moment `pre` or `post`."""
        return f"{moment}-{self.type.lower()}"

    def with_stage(self, stage: OperationStage) -> Operation:
        progress = {"nothingWritten": False, "allWritten": False} if stage is OperationStage.DONE else {}
        return self.model_copy(update={"stage": stage, **progress})


class StoredRelease(ApiModel):
    """The revisions in the Secret component-release-NAME. The operator applies them only if they have these digests."""

    revision: int | None = None
    """The revision of the operation to which status.release.target belongs."""
    render: str | None = None
    """Short digest of the rendered objects and Helm hooks. It describes the same manifests as status.release.target."""
    target: str | None = None
    """Digest of the manifests that are being applied, or were applied last."""
    applied: str | None = None
    """During an upgrade: digest of the manifests of the last finished operation."""
    hooks: str | None = None
    """If the manifests are too large: digest of the Helm hooks that must run later."""
    problem: str | None = None
    """Why the manifests are not stored."""
    repaired: tuple[str, ...] = ()
    """The objects that the operator most recently re-created from these manifests while an upgrade could not start."""


class GatedRevision(RevisionPointer):
    """A revision that has reached the gate."""

    inputs: str = ""
    """Short digest of the approved templates and values, except Secrets and lookups. Only these may rotate a Secret."""


class PassedRevision(GatedRevision):
    """A revision that has passed the gate."""

    manifests: str
    """Short digest of its objects and Helm hooks."""
    sourceRevision: str | None = None
    """Source revision."""
    sourceDigest: str | None = None
    """Digest of the source."""
    inputSecrets: dict[str, str] | None = None
    """Short digest of each Secret of valuesFrom, substituteFrom and lookups, by its Namespace and name."""


class WaitingRelease(ApiModel):
    """A release that is held back."""

    processingDigest: str
    """Version of the Component that asks for it."""
    next: GatedRevision | None = None
    """Its revision. Not set if the source cannot be rendered before another Component has released."""
    token: str | None = None
    """The value of the approve annotation that approves exactly this release."""
    since: datetime | None = None
    """When it got its present manifests."""
    needsApproval: bool = False
    """True until somebody has approved it, if the rules ask for that."""
    opensAt: datetime | None = None
    """When the next window opens. Not set if the release waits for no window."""
    heldBy: str | None = None
    """The Component, as NAMESPACE/NAME, whose waiting release must begin first."""
    changes: tuple[str, ...] = ()
    """The first objects that the release creates, changes or drops, with the names of the changed fields."""
    dropped: tuple[str, ...] = ()
    """All objects that it drops, each as its kind and a digest of its name."""
    kept: dict[str, tuple[str, ...]] | None = None
    """Those of them that move to another Component, or that one may still need, by the reason."""
    children: tuple[str, ...] = ()
    """The child Components that it changes or drops, in the same form."""
    secrets: tuple[str, ...] = ()
    """The first Secrets whose new content waits with it, as NAMESPACE/NAME."""


class Gate(ApiModel):
    """The state of the gate that spec.release describes."""

    rules: ReleaseRules | None = None
    """The rules in effect. They differ from spec.release while a loosening waits for an approval."""
    waitsFor: str | None = None
    """What the Component waits for, in a few words, for the column of kubectl get."""
    waiting: WaitingRelease | None = None
    """The release that is held back."""
    loosening: str | None = None
    """The value of the approve annotation that lets the looser rules of spec.release take effect."""
    passed: PassedRevision | None = None
    """The revision of the last release that has passed."""
    consent: tuple[str, ...] = ()
    """The data that the approval of that release allows to delete."""
    earlier: tuple[str, ...] = ()
    """Short digests of the values and files of the last releases, to which a parent's rollback may return."""
    convertedRevision: int | None = None
    """The revision that waited during an upgrade of the operator. It keeps the earlier rules, and so its approval."""


class ApprovalRecord(ApiModel):
    """An approval that the operator has accepted."""

    revision: int | None = None
    """The approved revision. Not set if the approval has loosened spec.release."""
    sourceRevision: str | None = None
    """Source revision."""
    by: str | None = None
    """The approver's user name. Not set for an unnamed approval."""
    at: datetime
    """When the operator first saw the approval."""
    result: ApprovalResult
    """Released, ReleasedOutsideWindow, ReleasedBeforeOther (before a parent or dependency) or LoosenedRules.

    An unused approval has Waiting, EndedBySecret, EndedByRollback or EndedByChange, and the next one replaces it.
    """


class RequestedTests(ApiModel):
    """A run of the chart's tests that the test-at annotation has requested."""

    request: str
    """Value of the test-at annotation that requested this run."""
    result: HookResult | None = None
    """Succeeded or Failed, once finished."""
    message: str | None = None
    """Why the tests failed."""


class ExistingObjects(ApiModel):
    """Identifies the objects of the inventory that exist."""

    digest: str
    """Digest of their UIDs."""
    since: datetime
    """When the operator first found exactly these objects."""


class PendingChange(ApiModel):
    """How the manifests differ from the inventory. Each object is given by its kind and a digest of its name."""

    processingDigest: str
    """Version of the Component that has these manifests."""
    added: tuple[str, ...] | None = None
    """Objects that only the manifests have. Not set if the manifests cannot be rendered yet."""
    dropped: tuple[str, ...] = ()
    """Objects that only the inventory has."""


class LeftResource(ApiModel):
    """A pruned object."""

    group: str
    """API group."""
    kind: str
    """Kind."""
    namespace: str = ""
    """Namespace."""
    name: str
    """Name."""
    id: str = ""
    """ID of its resource."""

    @property
    def key(self) -> Key:
        return Key(self.group, self.kind, self.namespace, self.name)


class ObjectState(StoredObject):
    """An object that is waited for."""

    message: str = ""
    """What the object waits for."""


class Waits(ApiModel):
    """The message, divided by object."""

    objects: tuple[ObjectState, ...] = ()
    """The objects whose state the message gives."""
    summary: str = ""
    """What the message says besides that."""


class ShortRevisions(ApiModel):
    """The revisions of the source with abbreviated hashes, for the columns of kubectl get."""

    applied: str | None = None
    """The revision with which all objects were last ready, or to which a person has rolled back."""
    attempted: str | None = None
    """The revision that the operator has read last, if it differs from the applied revision."""


class SinceReady(ApiModel):
    """What has happened since the Component was last Ready. Each list has only the first objects."""

    source: str | None = None
    """Digest of the source at the time when the Component stopped being Ready, or when it last changed an object."""
    changed: tuple[str, ...] = ()
    """Objects that were written with a changed manifest."""
    added: tuple[str, ...] = ()
    """Objects that are new in the manifests."""
    dropped: tuple[str, ...] = ()
    """Objects that the manifests no longer have."""
    ran: tuple[str, ...] = ()
    """Helm hooks that were started."""
    notices: tuple[str, ...] = ()
    """Which of the status fields staleSource and unconfirmed were set when the Component was last Ready.

    The operator does not report these fields again.
    """
    reported: str | None = None
    """Identifies the failure, or other lasting state, that the last notification reported."""
    reportedFor: str | None = None
    """The last revision of the source with which the operator saw the state in status.sinceReady.reported."""


class ComponentCondition(ApiModel):
    """A standard Kubernetes condition."""

    type: str
    """Always Ready."""
    status: Annotated[str, Field(json_schema_extra={"enum": ["True", "False", "Unknown"]})]
    """Whether the Component is ready."""
    lastTransitionTime: datetime | None = None
    """When the status last changed."""
    reason: str | None = None
    """Reason for the status, in one word."""
    message: str | None = None
    """Explanation of the status."""


class ComponentStatus(ApiModel):
    """Observed state of a Component."""

    observedGeneration: int = -1
    """Generation that this status describes."""
    appliedGeneration: int | None = None
    """Last generation for which all objects became ready."""
    lastObservedAt: datetime | None = None
    """When this status last changed, apart from its message."""
    lastAppliedAt: datetime | None = None
    """When all objects were last ready."""
    lastHandledReconcileAt: str | None = None
    """Last handled value of the reconcile-at annotation."""
    processingDigest: str | None = None
    """Digest of the spec, the annotations and everything they refer to."""
    processingSince: datetime | None = None
    """When the operator began waiting for objects to become ready. The timeout starts here."""
    interruptedSince: datetime | None = None
    """The value of processingSince before the source changed. It returns if the new files start no upgrade."""
    lastProcessingDigest: str | None = None
    """Digest for which revision was last incremented."""
    revision: int | None = None
    """Number that increases with each new version of the Component's spec, annotations, values or source.

    In an upgrade, charts see it as .Release.Revision.
    """
    revisedAt: datetime | None = None
    """When this revision began, unless it is the first."""
    operation: Operation | None = None
    """The last installation, upgrade, rollback or deletion."""
    release: StoredRelease | None = None
    """Identifies the stored manifests of the running revision."""
    gate: Gate | None = None
    """Set if spec.release holds releases back, or if the Component waits for the release of another one."""
    history: tuple[Revision, ...] = ()
    """The last revisions that became ready. The most recently used revision is last."""
    approvals: tuple[ApprovalRecord, ...] = ()
    """The last 20 approvals, also of revisions that never became ready. The most recent one is last."""
    rollbackRequest: str | None = None
    """Last handled value of the rollback annotation."""
    tests: RequestedTests | None = None
    """The last requested run of the chart's tests."""
    releaseService: str | None = None
    """What charts see as .Release.Service; Helm by default. A Component taken over from SAP's operator keeps that operator's name."""  # noqa: E501 - one text, shown whole by kubectl explain
    keyFingerprint: str | None = None
    """Fingerprint of the random key and the UID from which passwords are generated. The fingerprint is not secret."""
    createdAt: datetime | None = None
    """After an undelete or a restore: when the first Component was created."""
    beforeDeletion: str | None = None
    """The compressed inventory and operation, for an undelete."""
    conditions: tuple[ComponentCondition, ...] = ()
    """The Ready condition."""
    details: Details | None = None
    """The cause, the advice and the objects of the Ready condition's message, as separate fields for programs."""
    waits: Waits | None = None
    """Set if that message gives the state of objects."""
    unconfirmed: tuple[str, ...] = ()
    """Values for the deletions that wait for your confirmation.

    To allow a deletion, put its value in the Component's confirm annotation.
    """
    staleSource: bool = False
    """True if the source is failing, so that the operator uses the last version that it got."""
    sinceReady: SinceReady | None = None
    """What has happened since the Component was last Ready. The operator uses it for notifications."""
    state: State | None = None
    """Overall state."""
    inventory: tuple[Item, ...] = ()
    """The managed objects in deletion order, followed by the Helm hooks. Each is listed before it is created."""
    pendingChange: PendingChange | None = None
    """Set while something keeps the operator from updating the inventory. Other Components read it for a handover."""
    existingObjects: ExistingObjects | None = None
    """Shows that no object was created recently, so that a deletion need not wait for late requests."""
    leftResources: tuple[LeftResource, ...] = ()
    """The pruned objects whose external resources remain, for a rollback."""
    cluster: str | None = None
    """The cluster that has the objects: either local, or the URL of another API server."""
    clusterID: str | None = None
    """UID of the kube-system Namespace in the cluster that has the objects, if the operator can read it."""
    clusterSecret: str | None = None
    """With spec.kubeConfig.clusterGoesWithSecret: that cluster's Secret, as NAME/UID."""
    sourceRef: SourceStatus | None = None
    """The source version in use."""
    sourceWait: SourceWait | None = None
    """Set while the source's server throttles the operator. The operator sends it no requests during that time."""
    guardedInputs: GuardedInputs | None = None
    """Without a ServiceAccount: the sources, ConfigMaps and Secrets that only administrators may change."""
    lastAttemptedDigest: str | None = None
    """Digest of the source last applied, successfully or not."""
    lastAttemptedRevision: str | None = None
    """Revision of the source last applied, successfully or not."""
    lastAppliedDigest: str | None = None
    """Digest of the source with which all objects were last ready."""
    lastAppliedRevision: str | None = None
    """Revision of the source with which all objects were last ready."""
    shortRevisions: ShortRevisions | None = None
    """Short forms of the applied and the attempted source revision, for the columns of kubectl get."""
