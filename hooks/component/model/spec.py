"""The spec of a Component. The CRD is generated from these models; a docstring is the description of its field."""

from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from hooks.component.model.policies import AdoptionPolicy, ComponentDeletePolicy, MissingNamespacesPolicy, UpdatePolicy

Duration = Annotated[str, Field(json_schema_extra={"pattern": r"^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$"})]
NonEmptyStr = Annotated[str, Field(min_length=1)]
StringMap = Annotated[dict[str, str] | None, Field(json_schema_extra={"nullable": True})]
"""Texts by name. When a server-side apply empties such a map, the API server makes it null and then validates it."""


class ApiModel(BaseModel):
    """Base of all parts of the API."""

    model_config = ConfigDict(frozen=True, extra="ignore", use_attribute_docstrings=True)


class ObjectRef(ApiModel):
    """A reference to an object that can be in another Namespace."""

    name: str
    """Name of the object."""
    namespace: str | None = None
    """Namespace of the object; the default is that of the Component."""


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
    """Kind of the object; the default is Secret."""


class DataKeyRef(DataRef):
    """A reference to a key of a Secret or a ConfigMap in the Component's Namespace."""

    key: NonEmptyStr | None = None
    """Key in the Secret or ConfigMap."""


class HttpRepository(ApiModel):
    """An archive on an HTTP server."""

    url: str = ""
    """URL of a gzipped tar archive."""
    digestHeader: str | None = None
    """Response header that identifies the content; the default is ETag."""
    revisionHeader: str | None = None
    """Response header with the revision; the default is the digest header."""


def _require_exactly_one(schema: dict[str, Any]) -> None:
    """Adds the CEL rule that exactly one field of the schema is set."""
    names = list(schema["properties"])
    rule = f"[{', '.join(f'has(self.{name})' for name in names)}].exists_one(given, given)"
    message = f"Exactly one of {', '.join(names[:-1])} and {names[-1]} must be set"
    schema["x-kubernetes-validations"] = [{"rule": rule, "message": message}]


class SourceRef(ApiModel):
    """Where the manifests come from. Set exactly one of these fields."""

    model_config = ConfigDict(json_schema_extra=_require_exactly_one)

    blueprint: ObjectRef | None = None
    """A Blueprint: files in an object of this cluster."""
    httpRepository: HttpRepository | None = None
    """An archive on an HTTP server."""
    fluxGitRepository: ObjectRef | None = None
    """A GitRepository of Flux."""
    fluxOciRepository: ObjectRef | None = None
    """An OCIRepository of Flux."""
    fluxBucket: ObjectRef | None = None
    """A Bucket of Flux."""
    fluxHelmChart: ObjectRef | None = None
    """A HelmChart of Flux."""


class Decryption(ApiModel):
    """How encrypted files of the source are decrypted."""

    provider: str | None = None
    """Only sops is supported, which is also the default."""
    secretRef: SecretRef
    """Secret with the private keys: age identities in keys that end with .agekey, PGP keys in keys that end with .asc."""  # noqa: E501 - one sentence, shown whole by kubectl explain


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
    """Selector for annotations, written like a label selector."""


class Patch(ApiModel):
    """A patch for rendered objects."""

    patch: str = ""
    """A strategic merge patch or a list of JSON patch operations, as YAML."""
    target: PatchTarget | None = None
    """The objects to change; the default is the object that the patch names."""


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


class PostBuild(ApiModel):
    """Changes to the rendered objects."""

    substitute: StringMap = None
    """Values for variables of the form ${name} in the rendered objects."""
    substituteFrom: tuple[DataRef, ...] | None = None
    """Secrets and ConfigMaps whose keys are further variables. Values in substitute take precedence."""
    patches: tuple[Patch, ...] | None = None
    """Patches. They are applied after the substitution, or before it if syntax is Flux."""
    images: tuple[Image, ...] | None = None
    """Replacements of container images."""
    syntax: Literal["SAP", "Flux"] | None = None
    """With Flux, the operator builds a folder, applies patches and substitutes variables as Flux's kustomize-controller does. The default is SAP."""  # noqa: E501 - one text, shown whole by kubectl explain


class KubeConfig(ApiModel):
    """Access to another cluster."""

    secretRef: SecretKeyRef
    """Secret with a kubeconfig. Without a key, the first of value, value.yaml and value.yml counts."""
    clusterGoesWithSecret: bool | None = None
    """Says that the Secret is deleted only with its cluster, as that of a KaaS is. Then no deletion waits for it."""


class TypeSelector(ApiModel):
    """Selects kinds of objects."""

    group: str
    """API group; * for all, or *.example.com for all groups below example.com."""
    kind: str
    """Kind; * for all."""


class IgnoredFields(ApiModel):
    """Fields that the operator sets once, and then leaves as they are."""

    paths: Annotated[tuple[Annotated[str, Field(max_length=500)], ...], Field(min_length=1, max_length=50)]
    """JSON pointers such as /spec/replicas. A * stands for every item or key, and ~1 for a / in a key."""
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
    """True if the object is ready."""
    inProgress: Expression | None = None
    """True if the object is on its way. It is evaluated first."""
    failed: Expression | None = None
    """True if the object has failed. It is evaluated before current."""

    @property
    def group_kind(self) -> tuple[str, str]:
        return self.apiVersion.rpartition("/")[0], self.kind


class RollbackSpec(ApiModel):
    """Keeps the last revisions that were ready, and goes back to one if an upgrade fails."""

    # Required, because the API server refuses a server-side apply that leaves an object empty.
    history: Annotated[int, Field(ge=1, le=10)]
    """Number of revisions that are kept, each in a Secret."""
    retries: Annotated[int, Field(ge=0, le=100)] = 0
    """How often a failed upgrade is tried again before the rollback; the default is 0."""
    automatic: bool = True
    """If false, only the command rollback goes back; the default is true."""


class ComponentSpec(ApiModel):
    """Manifests that the operator brings to the cluster, keeps there, and removes again."""

    sourceRef: SourceRef
    """Where the manifests come from. Exactly one of its fields must be set."""
    path: str | None = None
    """Folder of the source that contains the manifests; the default is its top folder."""
    revision: str | None = None
    """The operator waits until the source has exactly this revision."""
    digest: str | None = None
    """The operator waits until the source has exactly this digest."""
    sticky: bool | None = None
    """While objects are being applied, newer versions of the source wait until all are ready or the timeout ends."""
    namespace: str | None = None
    """Namespace for objects whose manifest names none; the default is that of the Component."""
    name: str | None = None
    """Release name for charts and templates; the default is the name of the Component."""
    values: Annotated[Any, Field(json_schema_extra={"x-kubernetes-preserve-unknown-fields": True})] = None
    """Parameters for charts and templates, as an object."""
    valuesFiles: Annotated[tuple[NonEmptyStr, ...], Field(max_length=100)] | None = None
    """Files of the source with parameters, relative to path, or with a leading / to its top folder. Later ones take precedence, and valuesFrom and values over all of them."""  # noqa: E501 - one text, shown whole by kubectl explain
    valuesFrom: tuple[DataKeyRef, ...] | None = None
    """Secrets and ConfigMaps with further parameters as YAML; later ones take precedence, and values over all of them. Without a key, the first of values, values.yaml and values.yml counts."""  # noqa: E501 - one text, shown whole by kubectl explain
    decryption: Decryption | None = None
    """How encrypted files of the source are decrypted."""
    postBuild: PostBuild | None = None
    """Changes to the rendered objects."""
    skipTemplates: bool | None = None
    """The files of a folder that is no chart are used as they are, not as templates."""
    skipHooks: bool | None = None
    """No hook of a chart runs, also none for the deletion."""
    skipCrds: bool | None = None
    """The definitions in a chart's folder crds are not applied. Those that exist stay."""
    dependencies: tuple[ObjectRef, ...] | None = None
    """Components that must be ready before this one is applied. They are deleted after it."""
    serviceAccountName: str | None = None
    """ServiceAccount in the Component's Namespace with whose rights the objects are read and written."""
    kubeConfig: KubeConfig | None = None
    """Access to another cluster; the objects are created there."""
    adoptionPolicy: AdoptionPolicy | None = None
    """Whether objects that already exist are taken over; the default is IfUnowned."""
    updatePolicy: UpdatePolicy | None = None
    """How existing objects are updated; the default is SsaOverride."""
    ignoreFields: Annotated[tuple[IgnoredFields, ...], Field(max_length=100)] | None = None
    """Fields that the operator sets once, and then leaves as they are."""
    deletePolicy: ComponentDeletePolicy | None = None
    """What happens to objects that are no longer needed; the default is Delete."""
    missingNamespacesPolicy: MissingNamespacesPolicy | None = None
    """Whether missing Namespaces are created; the default is Create."""
    requeueInterval: Duration | None = None
    """Time between two checks of a ready Component; the default is 10m."""
    retryInterval: Duration | None = None
    """Time between two checks while the Component waits for other Components; the default is requeueInterval."""
    timeout: Duration | None = None
    """Time in which the objects should become ready; the default is requeueInterval. The operator continues later."""
    healthCheckExprs: Annotated[tuple[HealthCheck, ...], Field(max_length=50)] | None = None
    """CEL expressions that say when objects are ready, in place of the built-in rules for their kind."""
    rollback: RollbackSpec | None = None
    """Keeps the last revisions that were ready, and goes back if an upgrade fails."""
    reapplyInterval: str | None = None
    """Time after which unchanged objects are applied again; the default is 60m."""
    suspend: bool | None = None
    """Nothing is applied while this is true. Deletion still works."""
    additionalManagedTypes: tuple[TypeSelector, ...] | None = None
    """Kinds whose definitions this Component installs indirectly. Their objects are applied last and deleted first, and foreign ones prevent the deletion of the Component."""  # noqa: E501 - one text, shown whole by kubectl explain
