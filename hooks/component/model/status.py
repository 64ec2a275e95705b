"""The status of a Component and the inventory of its dependents."""

from __future__ import annotations

from datetime import datetime
from enum import StrEnum
from typing import Annotated, NamedTuple

from pydantic import Field

from hooks.common.kube_types.objects import Raw
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.spec import ApiModel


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
    ROLLING_BACK = "RollingBack"
    ROLLED_BACK = "RolledBack"
    DELETION_RETRYING = "DeletionRetrying"
    DELETION_BLOCKED = "DeletionBlocked"
    DELETION_PROCESSING = "DeletionProcessing"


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


class Key(NamedTuple):
    """Identifies a dependent. The version is no part of it: one object can be read in several versions."""

    group: str
    kind: str
    namespace: str
    name: str

    @classmethod
    def of(cls, live: Raw) -> Key:
        """Returns the key of a live object."""
        meta = live["metadata"]
        return cls(live["apiVersion"].rpartition("/")[0], live["kind"], meta.get("namespace", ""), meta["name"])

    def __str__(self) -> str:
        where = f"{self.namespace}/{self.name}" if self.namespace else self.name
        return f"{self.kind} {where}"


class ManagedType(ApiModel):
    """A kind that a dependent defines: a CustomResourceDefinition one kind, an APIService a version of a group."""

    group: str
    """API group."""
    version: str
    """Version; * for all."""
    kind: str
    """Kind; * for all."""


class HookRun(ApiModel):
    """The last run of a Helm hook."""

    id: str = ""
    """Identifies the run. The object has it in the annotation hook-run."""
    event: str = ""
    """Such as pre-install. Empty if the run stands for all events of its operation."""
    operation: int
    """The revision of its operation."""
    manifest: str = ""
    """Short digest of the manifest."""
    result: HookResult | None = None
    """Succeeded or Failed, as soon as it has ended."""
    message: str | None = None
    """Why it has failed."""
    expires: bool = False
    """The failed object is deleted automatically, so its absence does not ask for another run."""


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
    """Whether an existing object is taken over."""
    reconcilePolicy: ReconcilePolicy
    """Which changes lead to an update."""
    updatePolicy: UpdatePolicy
    """How the object is updated."""
    deletePolicy: DeletePolicy
    """Whether the object is deleted or kept once it is not needed."""
    applyOrder: int
    """Number of its apply wave."""
    deleteOrder: int
    """Number of its delete wave."""
    managedTypes: tuple[ManagedType, ...] = ()
    """Kinds that this object defines."""
    digest: str
    """Digest of the manifest; empty if the manifests no longer contain the object."""
    standsFor: str | None = None
    """Set if digest is from SAP's operator. That digest stays while the manifest or the Component has this one."""
    phase: Phase | None = None
    """Where the object is on its way: ScheduledForApplication, Creating, Updating, Ready, ScheduledForCompletion, Completing, Completed, ScheduledForDeletion or Deleting."""  # noqa: E501 - one text, shown whole by kubectl explain
    status: Readiness | None = None
    """State of the live object: InProgress, Current, Failed, Terminating, Unknown or NotFound."""
    lastAppliedAt: datetime | None = None
    """Time when the object was last written."""
    due: bool = False
    """Set until the object is applied again, after the annotation reconcile-at has changed."""
    adopted: bool = False
    """Set for a Namespace that existed before the Component took it over; with spec.rollback, for any object."""
    since: datetime | None = None
    """Time since when nothing needs the object any more."""
    vanished: bool = False
    """Set if the manifests lost the object without a change of values or files. If it holds data, it waits for consent."""  # noqa: E501 - one text, shown whole by kubectl explain
    hook: HookRun | None = None
    """Set for the object of a Helm hook, which is neither repaired nor pruned."""
    failedIn: str | None = None
    """Digest of the Component when this Job or hook failed. It runs again when that has changed."""

    @property
    def is_needed(self) -> bool:
        return self.since is None

    @property
    def key(self) -> Key:
        return Key(self.group, self.kind, self.namespace, self.name)

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version


class Artifact(ApiModel):
    """A version of a source."""

    url: str | None = None
    """Where it can be downloaded."""
    digest: str | None = None
    """Digest of its content."""
    revision: str | None = None
    """Its revision."""


class SourceStatus(ApiModel):
    """The version of the source that the operator works with."""

    artifact: Artifact | None = None
    """The version."""
    digest: str | None = None
    """Digest of the reference to the source."""


class SourceWait(ApiModel):
    """The server of the source has asked to wait."""

    source: str
    """The URL, or the kind and name of the source."""
    httpStatus: int
    """Status code of the server's response."""
    until: str
    """Time of the next request to this source."""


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
    """Added to the revision, to continue the numbers of that release."""
    values: tuple[KeptValue, ...] = ()
    """The passwords that Helm has generated."""
    otherChart: bool = False
    """The files of the chart differ from those of the release, so the take-over is an upgrade without a confirmation."""  # noqa: E501 - one text, shown whole by kubectl explain


class Revision(ApiModel):
    """A revision that was ready."""

    revision: int
    """The revision in which its installation or upgrade began."""
    readyAt: datetime | None = None
    """Time when it became ready."""
    sourceRevision: str | None = None
    """Revision of its source."""
    objects: int = 0
    """Number of its objects."""
    manifests: str = ""
    """Short digest of their digests."""
    secret: str | None = None
    """The Secret with the manifests, unless they could not be stored."""
    digest: str | None = None
    """Digest of the content of that Secret."""
    message: str | None = None
    """Why the manifests could not be stored."""


class Rollback(ApiModel):
    """Where a rollback leads, and why."""

    to: int
    """The revision whose manifests are applied."""
    failure: str | None = None
    """How the upgrade has failed. Not set if a person has asked for the rollback."""
    intent: str = ""
    """Short digest of the spec and the annotations. Another one ends the rollback."""


class Operation(ApiModel):
    """The last installation, upgrade, rollback or deletion."""

    type: OperationType
    """Install until one has succeeded, then Upgrade, Rollback or Delete."""
    stage: OperationStage = OperationStage.PRE_HOOKS
    """How far it is: PreHooks, Objects, PostHooks or Done."""
    revision: int
    """The revision in which it began. Charts see it as the release revision of an upgrade."""
    startedAt: datetime | None = None
    """Time when it began, unless that was in the first revision. The function now of templates returns it."""
    digest: str | None = None
    """Digest of the values and of the files in use. Another one starts the next operation."""
    processingDigest: str | None = None
    """The last version of the Component that is known to belong to it."""
    storedHooks: str | None = None
    """Digest of the manifests of hooks that are stored in a Secret."""
    deleteHooksIn: tuple[str, ...] = ()
    """The Namespaces of the chart's delete hooks; an empty text for cluster-scoped ones."""
    takeover: Takeover | None = None
    """Set if the chart was installed before the Component existed."""
    retries: int = 0
    """How often this upgrade was tried again."""
    rollback: Rollback | None = None
    """Set in a rollback. The digest is then that of the values and files that were given up."""

    @property
    def version(self) -> str:
        """Identifies the attempt. Failed Jobs and Helm hooks are retried when it changes."""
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
        return self.model_copy(update={"stage": stage})


class ComponentCondition(ApiModel):
    """A standard Kubernetes condition."""

    type: str
    """Always Ready."""
    status: Annotated[str, Field(json_schema_extra={"enum": ["True", "False", "Unknown"]})]
    """Whether the Component is ready."""
    lastTransitionTime: datetime | None = None
    """Time when the status of this condition last changed."""
    reason: str | None = None
    """Reason for the status, in one word."""
    message: str | None = None
    """Explanation of the status."""


class ComponentStatus(ApiModel):
    """Observed state of a Component."""

    observedGeneration: int = -1
    """Generation of the spec that this status is about."""
    appliedGeneration: int | None = None
    """Generation of the spec that was last applied until all objects were ready."""
    lastObservedAt: datetime | None = None
    """Time of the last change of this status."""
    lastAppliedAt: datetime | None = None
    """Time when all objects were last ready."""
    lastHandledReconcileAt: str | None = None
    """The value of the annotation reconcile-at that the operator has seen last."""
    processingDigest: str | None = None
    """Digest of the spec, the annotations and everything they refer to."""
    processingSince: datetime | None = None
    """Time since when the operator waits for objects to become ready. The timeout starts here."""
    lastProcessingDigest: str | None = None
    """The digest for which revision was last increased."""
    revision: int | None = None
    """Number of different versions that were processed. A chart sees it as the release revision of an upgrade."""
    revisedAt: datetime | None = None
    """Time when this revision began, unless it is the first."""
    operation: Operation | None = None
    """The last installation, upgrade, rollback or deletion."""
    history: tuple[Revision, ...] = ()
    """With spec.rollback: the revisions that were ready. The one that was in use last is at the end."""
    rollbackRequest: str | None = None
    """The value of the annotation rollback that was handled last."""
    releaseService: str | None = None
    """What charts see as .Release.Service; Helm by default. A Component from SAP's operator keeps its name."""
    keyFingerprint: str | None = None
    """Identifies the random key and the UID that made the generated passwords. It is no secret. A restore needs it."""
    conditions: tuple[ComponentCondition, ...] = ()
    """The condition Ready."""
    state: State | None = None
    """Coarse state."""
    inventory: tuple[Item, ...] = ()
    """The dependents in the order of their deletion, then the hooks. An object is created only after it is listed."""
    cluster: str | None = None
    """Where the dependents are: local, or the URL of another API server."""
    clusterID: str | None = None
    """UID of the Namespace kube-system in that cluster, if it may be read."""
    clusterSecret: str | None = None
    """With spec.kubeConfig.clusterGoesWithSecret: the Secret of that cluster, as NAME/UID."""
    sourceRef: SourceStatus | None = None
    """The version of the source that the operator works with."""
    sourceWait: SourceWait | None = None
    """Set while the server of the source has asked to wait. The operator sends no request to it meanwhile."""
    lastAttemptedDigest: str | None = None
    """Digest of the source that was applied last, perhaps without success."""
    lastAttemptedRevision: str | None = None
    """Revision of the source that was applied last, perhaps without success."""
    lastAppliedDigest: str | None = None
    """Digest of the source with which all objects were last ready."""
    lastAppliedRevision: str | None = None
    """Revision of the source with which all objects were last ready."""
