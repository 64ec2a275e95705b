"""Reads Flux's Kustomizations and HelmReleases, for `import` and for the takeover."""

from __future__ import annotations

from hashlib import sha256
from typing import Any, NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, raw_at
from hooks.common.kube_types.tool_keys import FLUX_KUSTOMIZATION, FLUX_RELEASE
from hooks.component.model.keys import record_key

MAX_RELEASE_NAME = 53


class AppliedKind(NamedTuple):
    """A kind of Flux that applies objects."""

    group: str
    kind: str
    plural: str
    controller: str
    labels: tuple[str, str]
    """The labels of the applied objects that name its Namespace and its name."""

    def applier_of(self, live: Raw) -> Key | None:
        """Returns the object of this kind that has applied a live object last."""
        namespace, name = ((live["metadata"].get("labels") or {}).get(label) for label in self.labels)
        return Key(self.group, self.kind, namespace, name) if namespace and name else None


KUSTOMIZATION = AppliedKind(
    "kustomize.toolkit.fluxcd.io", "Kustomization", "kustomizations", "kustomize-controller", FLUX_KUSTOMIZATION
)
HELM_RELEASE = AppliedKind("helm.toolkit.fluxcd.io", "HelmRelease", "helmreleases", "helm-controller", FLUX_RELEASE)
APPLIED_KINDS = {(kind.group, kind.kind): kind for kind in (KUSTOMIZATION, HELM_RELEASE)}


class FluxObject(NamedTuple):
    """A Kustomization or a HelmRelease. Its properties include the defaults of Flux."""

    raw: Raw

    @property
    def key(self) -> Key:
        return Key.of(self.raw)

    @property
    def kind(self) -> AppliedKind:
        return APPLIED_KINDS[self.key[:2]]

    def get(self, path: str, part: str = "spec") -> Any:
        """Returns a field such as `sourceRef.name`, or None."""
        return raw_at(self.raw.get(part), path)

    @property
    def prunes(self) -> bool:
        return self.kind is HELM_RELEASE or bool(self.get("prune"))

    @property
    def deletes(self) -> bool:
        """Whether its objects are deleted with it."""
        policy = self.get("deletionPolicy") or "MirrorPrune"
        return self.prunes if policy == "MirrorPrune" else policy != "Orphan"

    @property
    def release_name(self) -> str:
        target = self.get("targetNamespace")
        name: str = self.get("releaseName") or (f"{target}-{self.key.name}" if target else self.key.name)
        if len(name) <= MAX_RELEASE_NAME:
            return name
        return f"{name[: MAX_RELEASE_NAME - 13]}-{sha256(name.encode()).hexdigest()[:12]}"

    @property
    def target_namespace(self) -> str:
        return self.get("targetNamespace") or self.key.namespace

    @property
    def storage_namespace(self) -> str:
        """The Namespace of Helm's records."""
        return self.get("storageNamespace") or self.key.namespace

    @property
    def inventory(self) -> frozenset[Key] | None:
        """The objects that it has applied. None before the first apply, and for a HelmRelease before Flux 2.8."""
        entries = self.get("inventory.entries", "status")
        return None if entries is None else frozenset(_parse_entry(entry["id"]) for entry in entries)

    def shares_objects_with(self, component: Raw) -> bool:
        """Says whether a live Component has one of its objects, or has taken over its release."""
        items = (component.get("status") or {}).get("inventory") or ()
        keys = set(map(record_key, items))
        if self.kind is KUSTOMIZATION:
            return not keys.isdisjoint(self.inventory or ())
        names = (component["spec"].get(name) or component["metadata"][name] for name in ("namespace", "name"))
        return bool(keys) and tuple(names) == (self.target_namespace, self.release_name)


def _parse_entry(text: str) -> Key:
    """Reads `namespace_name_group_kind`. Two underscores in the name stand for a colon."""
    namespace, _, rest = text.partition("_")
    rest, _, kind = rest.rpartition("_")
    name, _, group = rest.rpartition("_")
    return Key(group, kind, namespace, name.replace("__", ":"))
