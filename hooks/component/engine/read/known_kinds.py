"""Determines which kinds exist: those that the API server serves, and those that the manifests define."""

from collections.abc import Iterable, Sequence
from enum import Enum
from typing import Annotated, Literal, NamedTuple

from pydantic import BaseModel, ConfigDict, Field, ValidationError

from hooks.common.advice import Advice
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.text import list_first
from hooks.component.engine.read.manifest import Manifest
from hooks.component.model import remedies
from hooks.component.model.descriptions import Kinds
from hooks.component.model.kinds import API_SERVICE, CRD, covers_kind
from hooks.component.model.status import ManagedType


class Scope(Enum):
    """Whether the objects of a kind are in Namespaces."""

    NAMESPACED = "Namespaced"
    CLUSTER = "Cluster"
    UNKNOWN = "Unknown"
    """The kind will exist only when objects of the set are ready. Its manifests keep the Namespace that they name."""


class KindDefinition(NamedTuple):
    """What a CustomResourceDefinition or an APIService of the set defines."""

    managed: ManagedType
    scope: Scope
    versions: tuple[str, ...] = ()


class UnknownKind(NamedTuple):
    """A kind that does not exist."""

    text: str
    retry: bool = False
    """True if the API server cannot say now whether it serves the kind."""
    advice: Advice | None = None


class _StrictModel(BaseModel):
    model_config = ConfigDict(strict=True, extra="ignore")


_Group = Annotated[str, Field(pattern="^[a-z0-9][-.a-z0-9]*$")]  # not * and *.example.com: these are for selectors


class _Names(_StrictModel):
    kind: str = Field(pattern="^[A-Za-z][-A-Za-z0-9]*$")


class _Version(_StrictModel):
    name: str
    served: bool = True


class _Crd(_StrictModel):
    group: _Group
    names: _Names
    scope: Literal["Namespaced", "Cluster"]
    versions: list[_Version]


class _ApiService(_StrictModel):
    group: _Group
    version: str = Field(pattern="^[a-z0-9][-a-z0-9]*$")


def read_kind_definition(manifest: Manifest) -> KindDefinition | str | None:
    """Returns what the object defines, or its fault. None means that it defines no kind."""
    group_kind, spec = (manifest.group, manifest.kind), manifest.raw.get("spec")
    try:
        if group_kind == CRD:
            crd = _Crd.model_validate(spec)
            served = tuple(version.name for version in crd.versions if version.served)
            managed = ManagedType(group=crd.group, version="*", kind=crd.names.kind)
            return KindDefinition(managed, Scope(crd.scope), served)
        if group_kind == API_SERVICE:
            service = _ApiService.model_validate(spec)
            return KindDefinition(ManagedType(group=service.group, version=service.version, kind="*"), Scope.UNKNOWN)
    except ValidationError as error:
        fields = dict.fromkeys(".".join(("spec", *map(str, part["loc"]))) for part in error.errors())
        return f"the object does not say which kinds it defines: set or correct {list_first(list(fields))}"
    return None


class KnownKinds:
    """All kinds that the objects of a set can have. Definitions in the set take precedence over the API server."""

    def __init__(
        self,
        resources: ApiResources,
        defined: Iterable[KindDefinition],
        additional: Sequence[ManagedType],
        described: Kinds,
        stored: bool,
    ) -> None:
        self._stored = stored
        self._resources = resources
        self._described = described
        self._defined: dict[tuple[str, str], KindDefinition] = {}
        self._additional_types = additional
        self._aggregated_types: list[ManagedType] = []
        for found in defined:
            if found.scope is Scope.UNKNOWN:
                self._aggregated_types.append(found.managed)
            else:
                self._defined[found.managed.group, found.managed.kind] = found

    def find_successor(self, manifest: Manifest) -> ApiResource | None:
        """Returns the version in which a stored manifest is sent, if the cluster no longer serves its own.

        A CRD of the set does not bring that version back, because a rollback keeps the live CRD. An APIService does.
        """
        group, version, kind = manifest.group, manifest.version, manifest.kind
        if not self._stored or covers_kind(self._aggregated_types, group, version, kind):
            return None
        return self._resources.find_successor(group, kind, version)

    def scope(self, manifest: Manifest) -> Scope | UnknownKind:
        """Returns the scope of the object's kind in the object's version."""
        group, version, kind = manifest.group, manifest.version, manifest.kind
        definition = self._defined.get((group, kind))
        if definition is not None:
            if version in definition.versions:
                return definition.scope
            served = " and ".join(definition.versions) or "no version"
            message = f"its CRD in these manifests serves {served}, not {version}: correct apiVersion or the CRD"
            return UnknownKind(message)
        found = self._resources.find(group, kind, version) or self.find_successor(manifest)
        if found is not None:
            return Scope.NAMESPACED if found.namespaced else Scope.CLUSTER
        if covers_kind((*self._additional_types, *self._aggregated_types), group, version, kind):
            return Scope.UNKNOWN
        api_version = f"{group}/{version}" if group else version
        if group in self._resources.unavailable:
            return UnknownKind(f"API discovery is currently unavailable for {kind} in {api_version}", retry=True)
        other = self._resources.find(group, kind)
        if other is not None:
            return UnknownKind(f"the cluster has no {kind} in apiVersion {api_version}: write {other.api_version}")
        has_group = any(resource.group == group for resource in self._resources)
        what = self._described.how_to_enable((group, kind)) if has_group else None
        if self._stored and not what:
            return UnknownKind(f"the cluster no longer has {kind} in any version of {group}: install its CRD again")
        advice = remedies.ENABLE_KINDS.advise(what=what) if what else remedies.INSTALL_CRD.advise()
        return UnknownKind(f"the cluster has no {kind} in apiVersion {api_version}", advice=advice)
