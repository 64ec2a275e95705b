"""The spec of a Component. The CRD is generated from these models; a docstring is the description of its field."""

from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field, model_validator

from hooks.common.kube_types.objects import dig
from hooks.common.model_config import DOCUMENTED
from hooks.common.timetables.cron import EXPRESSION_PATTERN, EXPRESSION_RULE
from hooks.component.model.names import Profile
from hooks.component.model.policies import AdoptionPolicy, ComponentDeletePolicy, MissingNamespacesPolicy, UpdatePolicy
from hooks.component.model.profiles import expand_profile

DURATION_PATTERN = r"^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$"
Duration = Annotated[str, Field(json_schema_extra={"pattern": DURATION_PATTERN})]
NonEmptyStr = Annotated[str, Field(min_length=1)]


class ApiModel(BaseModel):
    """Base of all parts of the API."""

    model_config = DOCUMENTED


class ObjectRef(ApiModel):
    """A reference to an object that can be in another Namespace."""

    name: str
    """Name of the object."""
    namespace: str | None = None
    """Namespace of the object. Default: the Component's Namespace."""


class SecretRef(ApiModel):
    """A reference to a Secret in the Component's Namespace."""

    name: NonEmptyStr
    """Name of the Secret."""


class SecretKeyRef(SecretRef):
    """A reference to a key of a Secret in the Component's Namespace."""

    key: NonEmptyStr | None = None
    """Key in the Secret."""


class DataRef(ApiModel):
    """A reference to a Secret or a ConfigMap in the Component's Namespace."""

    name: NonEmptyStr
    """Name of the Secret or ConfigMap."""
    kind: Literal["Secret", "ConfigMap"] = "Secret"
    """Kind of the object. Default: Secret."""


class DataKeyRef(DataRef):
    """A reference to a key of a Secret or a ConfigMap in the Component's Namespace."""

    key: NonEmptyStr | None = None
    """Key in the Secret or ConfigMap."""
    targetPath: Annotated[str, Field(min_length=1, max_length=250)] | None = None
    """Path of a single value, such as db.password. The content of the key is assigned to this path, as with Helm's --set, and overrides all other values."""  # noqa: E501 - one text, shown whole by kubectl explain


class VariableItem(ApiModel):
    """A key of a Secret or a ConfigMap, and the variable that gets its value."""

    model_config = ConfigDict(serialize_by_alias=True)

    key: str
    """Key in the Secret or ConfigMap. It must exist."""
    as_: Annotated[str, Field(alias="as")]
    """Name of the variable."""


class VariablesRef(DataRef):
    """A reference to a Secret or a ConfigMap with variables, in the Component's Namespace."""

    items: tuple[VariableItem, ...] | None = None
    """The keys to use, each with the name of its variable. Default: each key is a variable of the same name."""


class HttpRepository(ApiModel):
    """An archive on an HTTP server."""

    url: str = ""
    """URL of a gzipped tar archive."""
    digestHeader: str | None = None
    """Response header that identifies the content. Default: ETag."""
    revisionHeader: str | None = None
    """Response header with the revision. Default: the digest header."""


def _require_exactly_one(schema: dict[str, Any]) -> None:
    """Adds the CEL rule that exactly one field of the schema is set."""
    names = list(schema["properties"])
    rule = f"[{', '.join(f'has(self.{name})' for name in names)}].exists_one(given, given)"
    message = f"Exactly one of {', '.join(names[:-1])} and {names[-1]} must be set"
    schema["x-kubernetes-validations"] = [{"rule": rule, "message": message}]


SELECTABLE_NAMES = ("blueprint", "fluxGitRepository", "fluxOciRepository", "fluxHelmChart", "fluxExternalArtifact")
"""The sources by whose name the API server can select Components. Buckets are left out, because they are the rarest."""
SELECTABLE_NAMESPACES = ("blueprint", "fluxGitRepository")
"""The sources by whose Namespace the API server can select Components. A CRD has at most eight selectable fields."""


class SourceRef(ApiModel):
    """Where the manifests come from. Set exactly one of these fields."""

    model_config = ConfigDict(json_schema_extra=_require_exactly_one)

    blueprint: ObjectRef | None = None
    """A Blueprint, which stores files in this cluster."""
    httpRepository: HttpRepository | None = None
    """An archive on an HTTP server."""
    fluxGitRepository: ObjectRef | None = None
    """A Flux GitRepository."""
    fluxOciRepository: ObjectRef | None = None
    """A Flux OCIRepository."""
    fluxBucket: ObjectRef | None = None
    """A Flux Bucket."""
    fluxHelmChart: ObjectRef | None = None
    """A Flux HelmChart."""
    fluxExternalArtifact: ObjectRef | None = None
    """A Flux ExternalArtifact, such as one that an ArtifactGenerator has composed from several sources."""


class Decryption(ApiModel):
    """How to decrypt encrypted source files."""

    provider: str | None = None
    """Only sops, the default, is supported."""
    secretRef: SecretRef
    """Secret with the private keys. Names of age identities must end in .agekey, and names of PGP keys in .asc."""


class PatchTarget(ApiModel):
    """Selects the objects that a patch changes. All fields that are set must match."""

    group: str | None = None
    """API group, without the version."""
    version: str | None = None
    """API version, without the group."""
    kind: str | None = None
    """Kind."""
    name: str | None = None
    """Name, as a regular expression."""
    namespace: str | None = None
    """Namespace, as a regular expression."""
    labelSelector: str | None = None
    """Label selector."""
    annotationSelector: str | None = None
    """Annotation selector, in label selector syntax."""


class Patch(ApiModel):
    """A patch for rendered objects."""

    patch: str = ""
    """A strategic merge patch or a list of JSON patch operations, as YAML."""
    target: PatchTarget | None = None
    """Objects to patch. Default: the object named in the patch."""


class Image(ApiModel):
    """Replaces a container image in all rendered objects."""

    name: str
    """Image to replace, without tag and digest."""
    newName: str | None = None
    """New name."""
    newTag: str | None = None
    """New tag."""
    digest: str | None = None
    """New digest, which replaces the tag."""


class CommonMetadata(ApiModel):
    """Labels and annotations for all objects. Pod templates and selectors do not get them."""

    labels: dict[str, str] | None = None
    """Labels to add. They replace existing labels with the same key."""
    annotations: dict[str, str] | None = None
    """Annotations to add. They replace existing annotations with the same key."""


class PostBuild(ApiModel):
    """Changes to the rendered objects."""

    substitute: dict[str, str] | None = None
    """Values for ${name} variables in the rendered objects."""
    substituteFrom: tuple[VariablesRef, ...] | None = None
    """Secrets and ConfigMaps with additional variables. Values in substitute take precedence."""
    patches: tuple[Patch, ...] | None = None
    """Patches. They are applied after variables are substituted. If syntax is Flux, they are applied before that."""
    images: tuple[Image, ...] | None = None
    """Container image overrides."""
    components: Annotated[tuple[NonEmptyStr, ...], Field(max_length=100)] | None = None
    """Folders with kustomize components, relative to spec.path. Requires that syntax is Flux."""
    targetNamespace: Annotated[str, Field(min_length=1, max_length=63)] | None = None
    """Namespace for all objects, even if their manifests specify another Namespace. Requires that syntax is Flux."""
    commonMetadata: CommonMetadata | None = None
    """Labels and annotations that are added to all objects as the last step. CRDs in a chart's crds folder get none."""
    syntax: Literal["SAP", "Flux"] | None = None
    """If set to Flux, building, patching and substitution work as in Flux's kustomize-controller. Default: SAP."""

    @property
    def changes(self) -> dict[str, Any]:
        """The fields that are set and not empty, except the variables and the syntax."""
        found = self.model_dump(mode="json", exclude={"substitute", "substituteFrom", "syntax"}, exclude_none=True)
        return {name: value for name, value in found.items() if value}


class KubeConfig(ApiModel):
    """Access to another cluster."""

    secretRef: SecretKeyRef
    """Secret with a kubeconfig. If key is not set, the operator tries value, value.yaml and value.yml in this order."""
    clusterGoesWithSecret: bool | None = None
    """If true, a missing kubeconfig Secret does not block the deletion of the Component.

    Set this if the Secret is deleted only together with its cluster, as is the case for a managed cluster in Aruba
    Cloud (a KaaS).
    """


class TypeSelector(ApiModel):
    """Selects kinds of objects."""

    group: str
    """API group; * for all, or *.example.com for all groups below example.com."""
    kind: str
    """Kind; * for all."""


class IgnoredFields(ApiModel):
    """Fields that the operator sets once and then ignores."""

    paths: Annotated[tuple[Annotated[str, Field(max_length=500)], ...], Field(min_length=1, max_length=50)]
    """JSON pointers such as /spec/replicas. Use * for every item or key, and ~1 for a / in a key."""
    kind: str | None = None
    """Only objects of this kind."""
    group: str | None = None
    """Only objects of this API group; empty for the core group."""
    name: str | None = None
    """Only objects with this name."""
    namespace: str | None = None
    """Only objects in this Namespace."""


Expression = Annotated[str, Field(min_length=1, max_length=2000)]


class HealthCheck(ApiModel):
    """Says in CEL when the objects of a kind are ready. The variables are their top fields, such as status."""

    apiVersion: NonEmptyStr
    """API group and version of the kind. Only the group must match."""
    kind: NonEmptyStr
    """Kind."""
    current: Expression
    """CEL expression that is true if the object is ready."""
    inProgress: Expression | None = None
    """CEL expression that is true if the object is still progressing. It is evaluated first."""
    failed: Expression | None = None
    """CEL expression that is true if the object has failed, which is an error. It is evaluated before current."""

    @property
    def group_kind(self) -> tuple[str, str]:
        return self.apiVersion.rpartition("/")[0], self.kind


class RollbackSpec(ApiModel):
    """Keeps the last revisions that were ready, and goes back to one if an upgrade fails."""

    history: Annotated[int, Field(ge=0, le=10)]
    """Number of revisions to keep, including the running one. With 0, there is no history and no rollback."""
    retries: Annotated[int, Field(ge=0, le=100)] = 0
    """How often the operator retries a failed upgrade before it rolls back. Default: 0."""
    automatic: bool = True
    """If false, only the rollback command starts a rollback. Default: true."""


class Retries(ApiModel):
    """How often a failed Helm hook, test or temporary Job runs again without a command."""

    install: Annotated[int, Field(ge=-1, le=100)] = 0
    """Retries of the installation, or -1 for no limit. Default: 0."""
    upgrade: Annotated[int, Field(ge=-1, le=100)] | None = None
    """Retries of each upgrade, or -1 for no limit. An automatic rollback follows the last one. Default: spec.rollback.retries."""  # noqa: E501 - one text, shown whole by kubectl explain


_SCHEDULE_RULE: Any = {"rule": f"self.matches('{EXPRESSION_PATTERN}')", "message": EXPRESSION_RULE}


class Window(ApiModel):
    """A recurring time in which releases can begin."""

    schedule: Annotated[str, Field(max_length=200, json_schema_extra={"x-kubernetes-validations": [_SCHEDULE_RULE]})]
    """When the window opens, as a cron expression such as "0 22 * * 1-5". The minute must be one number."""
    duration: Duration
    """How long the window stays open, such as 4h."""
    timeZone: Annotated[str, Field(max_length=64)] = "UTC"
    """Time zone of the schedule, such as Europe/Rome. Default: UTC."""


class ReleaseRules(ApiModel):
    """What a new release waits for."""

    approval: bool = False
    """If true, each release waits until somebody approves it with the command confirm."""
    windows: Annotated[tuple[Window, ...], Field(max_length=20)] = ()
    """A release begins only while one of these windows is open. Default: at any time."""


_RULES = tuple(ReleaseRules.model_fields)


class ComponentSpec(ApiModel):
    """Manifests that the operator applies to a cluster, keeps in sync and deletes."""

    sourceRef: SourceRef
    """Source of the manifests. Set exactly one of its fields."""
    path: str | None = None
    """Folder with the manifests. Default: the root of the source."""
    profile: Profile | None = None
    """Selects the recommended behaviour. Fields and annotations that you set yourself take precedence.

    With recommended-v1, plain manifests are no templates, folders and variables work as in Flux, the bundled health
    checks apply, five revisions are kept for the rollback command, and data is deleted only after a confirmation.
    """
    revision: str | None = None
    """If set, the operator applies nothing until the source has exactly this revision."""
    digest: str | None = None
    """If set, the operator applies nothing until the source has exactly this digest."""
    sticky: bool | None = None
    """If true, the operator finishes a rollout before it starts on a newer version of the source.

    Newer versions wait until all objects are ready or spec.timeout has passed.
    """
    namespace: str | None = None
    """Namespace for objects that specify none. Default: the Component's Namespace."""
    name: str | None = None
    """Release name for charts and templates. Default: the Component's name."""
    values: Annotated[Any, Field(json_schema_extra={"x-kubernetes-preserve-unknown-fields": True})] = None
    """Values for charts and templates, as an object."""
    valuesFiles: Annotated[tuple[NonEmptyStr, ...], Field(max_length=100)] | None = None
    """Values files in the source. Each is relative to spec.path, or to the source's root if it begins with /. Later files override earlier files. spec.valuesFrom and spec.values override all files."""  # noqa: E501 - one text, shown whole by kubectl explain
    valuesFrom: tuple[DataKeyRef, ...] | None = None
    """Secrets and ConfigMaps with YAML values. Later entries override earlier entries, and spec.values overrides all entries. If an entry names no key, the operator tries the keys values, values.yaml and values.yml in this order."""  # noqa: E501 - one text, shown whole by kubectl explain
    decryption: Decryption | None = None
    """How to decrypt encrypted source files."""
    postBuild: PostBuild | None = None
    """Changes to the rendered objects."""
    skipTemplates: bool | None = None
    """If true, plain manifests and kustomizations are not rendered as Go templates. Charts are always rendered."""
    skipHooks: bool | None = None
    """Skip all Helm hooks, including delete hooks."""
    runTests: bool | None = None
    """Run the chart's tests after each installation and upgrade. A failed test fails the installation or upgrade."""
    skipCrds: bool | None = None
    """Skip the CRDs in a chart's crds folder. Existing CRDs are kept."""
    dependencies: tuple[ObjectRef, ...] | None = None
    """Components that must be ready before this Component is applied.

    If you delete a dependency, its deletion waits until this Component has been deleted.
    """
    serviceAccountName: str | None = None
    """ServiceAccount in the Component's Namespace. The operator impersonates it to read and write the objects."""
    kubeConfig: KubeConfig | None = None
    """Kubeconfig of another cluster. If set, the operator creates the objects in that cluster."""
    adoptionPolicy: AdoptionPolicy | None = None
    """Whether the Component takes ownership of objects that already exist.

    Default: IfUnowned, which adopts an object unless another Component owns it.
    A takeover from Helm, Flux or Argo CD may need a confirmation.
    """
    updatePolicy: UpdatePolicy | None = None
    """How existing objects are updated.

    Default: SsaOverride, a server-side apply that also removes fields that somebody added with kubectl.
    """
    ignoreFields: Annotated[tuple[IgnoredFields, ...], Field(max_length=100)] | None = None
    """Fields that the operator sets once and then ignores."""
    deletePolicy: ComponentDeletePolicy | None = None
    """Whether objects are deleted or kept (Orphan) when you remove their manifests or delete the Component.

    By default they are deleted, but data may wait for a confirmation. With Delete, data is deleted without a question.
    """
    missingNamespacesPolicy: MissingNamespacesPolicy | None = None
    """Whether missing Namespaces are created. Default: Create."""
    requeueInterval: Duration | None = None
    """Reconciliation interval of a ready Component. Default: 10m."""
    retryInterval: Duration | None = None
    """Reconciliation interval while the Component waits for other Components. Default: requeueInterval.

    It is also the pause before each of spec.retries, which is otherwise 30s.
    """
    retries: Retries | None = None
    """Retries after a failed installation or upgrade. By default, there are none, so that no migration runs twice."""
    timeout: Duration | None = None
    """Time allowed for each Helm hook, and for the objects to become ready. Reconciliation continues after it expires. Default: requeueInterval."""  # noqa: E501 - one text, shown whole by kubectl explain
    wait: bool | None = None
    """If false, objects that are not ready hold back no later wave, no pruning and no dependent Component.

    Nor does the Component wait for a dependency that has applied its version and is not ready. It still waits for Jobs,
    Helm hooks, CRDs and data, and it is Ready only when all its objects are. Default: true.
    """
    healthCheckExprs: Annotated[tuple[HealthCheck, ...], Field(max_length=50)] | None = None
    """CEL expressions that replace the built-in readiness rules for a kind."""
    bundledHealthChecks: bool | None = None
    """Selects how the operator's own health checks apply to common kinds of other operators.

    These include Argo's Rollout, SealedSecret and the Gateway API's routes. By default, a failed object turns the
    Component to Error, but holds back no wave. If true, the Component also waits until such objects are healthy. If
    false, the checks are off. An entry in healthCheckExprs replaces the check for its kind.
    """
    argoOrder: bool | None = None
    """If true, Argo CD's hooks and sync waves decide the waves, and its hook Jobs run whenever any manifest changes.

    The annotations apply-order and reconcile-policy override this for one object. Default: false.
    """
    rollback: RollbackSpec | None = None
    """Keeps the last ready revisions, and rolls back if an upgrade fails."""
    release: ReleaseRules | None = None
    """Holds new releases back until an approval, a time window, or both.

    Meanwhile, the running release stays Ready and is repaired. Removing or loosening these rules needs an approval.
    """
    reapplyInterval: str | None = None
    """How often unchanged manifests are applied again, which undoes manual edits. Default: 60m."""
    suspend: bool | None = None
    """Nothing is applied while this is true. Deletion still works."""
    additionalManagedTypes: tuple[TypeSelector, ...] | None = None
    """Kinds whose CRDs this Component installs indirectly, for example through an operator that it deploys.

    The Component applies its objects of these kinds last and deletes them first. The Component's deletion is blocked
    while the cluster has other objects of these kinds.
    """

    @model_validator(mode="before")
    @classmethod
    def _expand(cls, fields: Any) -> Any:
        """Gives all readers the settings of the profile, no `rollback` without a history, and no empty `release`."""
        expanded = expand_profile(fields)
        if dig(expanded, "release") is not None and not any(dig(expanded, "release", rule) for rule in _RULES):
            expanded = expanded | {"release": None}
        return expanded | {"rollback": None} if dig(expanded, "rollback", "history") == 0 else expanded
