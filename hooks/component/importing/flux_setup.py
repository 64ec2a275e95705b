"""All that is known about one installation of Flux. A translation needs more than the object itself."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.importing.result import ImportNote
from hooks.component.model.flux import APPLIED_KINDS, HELM_RELEASE, KUSTOMIZATION, AppliedKind, FluxObject
from hooks.component.model.resources import COMPONENT
from hooks.component.sources import flux as sources
from hooks.component.sources.flux_origins import artifacts_of

ALERT = "notification.toolkit.fluxcd.io", "Alert"
RECEIVER = "notification.toolkit.fluxcd.io", "Receiver"
IMAGE_AUTOMATION = "image.toolkit.fluxcd.io", "ImageUpdateAutomation"
RELEASE_SUFFIX = "-release"
_ACCOUNT_FLAG = "--default-service-account"


@dataclass(frozen=True)
class FluxSetup:
    objects: Mapping[Key, Raw]
    """Kustomizations, HelmReleases, sources, Flux's other objects and its Deployments, and existing Components."""
    parents: Mapping[Key, Key] = field(default_factory=dict)
    """The Kustomization that applies an object. A Component may have replaced it already."""
    absent: frozenset[Key] = frozenset()
    """The optional Secrets and ConfigMaps that are known not to exist."""
    notes: Mapping[Key, list[ImportNote]] = field(default_factory=dict)
    """What has been noticed while the objects were read."""

    @cached_property
    def applied(self) -> dict[Key, FluxObject]:
        """The Kustomizations and HelmReleases."""
        return {key: FluxObject(raw) for key, raw in sorted(self.objects.items()) if key[:2] in APPLIED_KINDS}

    @cached_property
    def selecting(self) -> list[Key]:
        """The objects that can select a Kustomization or a HelmRelease."""
        kinds = ALERT, RECEIVER, (KUSTOMIZATION.group, KUSTOMIZATION.kind)
        return sorted(key for key in self.objects if key[:2] in kinds)

    def post_build_above(self, key: Key) -> Raw:
        """Returns `spec.postBuild` of what applies an object. A Component has the same fields for variables."""
        parent = self.parents.get(key)
        raw = parent and (self.objects.get(parent) or self.objects.get(self.component_key(parent)))
        return dict((raw or {}).get("spec", {}).get("postBuild") or {})

    def waits_for_parent(self, dependency: Key, key: Key) -> bool:
        """Says whether a dependency is, or depends on, a Kustomization that applies `key` directly or indirectly."""
        ancestors, reached = [key], [dependency]
        for known in ancestors:
            ancestors += {self.parents.get(known, known)} - set(ancestors)
        for known in reached:
            reached += set(dependencies_of(self.applied[known]) if known in self.applied else ()) - set(reached)
        return not set(reached).isdisjoint(ancestors[1:])

    def component_key(self, key: Key) -> Key:
        """Returns the Component for an object. A HelmRelease often has the name of its Kustomization."""
        own = Key(COMPONENT.group, COMPONENT.kind, key.namespace, key.name)
        namesake = key._replace(group=KUSTOMIZATION.group, kind=KUSTOMIZATION.kind)
        is_taken = namesake in self.objects or self.objects.get(own, {}).get("spec", {}).get("skipTemplates")
        return own._replace(name=key.name + RELEASE_SUFFIX) if key.kind == HELM_RELEASE.kind and is_taken else own

    @cached_property
    def default_accounts(self) -> dict[AppliedKind, str]:
        """The ServiceAccount that each controller uses for objects that name none, as in a multi-tenant Flux."""
        found = {}
        for kind in APPLIED_KINDS.values():
            deployments = (raw for key, raw in self.objects.items() if key[1::2] == ("Deployment", kind.controller))
            words = [part for raw in deployments for word in _arguments(raw) for part in word.split("=", 1)]
            found[kind] = dict(pairwise(words)).get(_ACCOUNT_FLAG, "")
        return found

    def folder_of(self, flux: FluxObject) -> tuple[Key, str]:
        """Returns the source and the path of a Kustomization.

        If possible, an ExternalArtifact is traced back to its own source, for which `check` and `plan` have the files.
        """
        source = source_key(flux.get("sourceRef"), flux.key.namespace)
        path = posixpath.normpath((flux.get("path") or "").strip("/"))
        generated = self._find_generator(source)
        original = _original_folder(*generated, path) if generated else None
        return original or (source, path)

    def top_folder_of(self, artifact: Key) -> str | None:
        """Returns the one folder into which a generator copies the files of an ExternalArtifact."""
        generated = self._find_generator(artifact)
        targets = [copy["to"].removeprefix("@artifact/") for copy in generated[1]] if generated else []
        folders = {target.partition("/")[0] for target in targets if "/" in target}
        return folders.pop() if len(folders) == 1 else None

    def _find_generator(self, artifact: Key) -> tuple[Raw, list[Raw]] | None:
        """Returns the generator of an ExternalArtifact, and its copy operations for that artifact."""
        if artifact.kind == sources.EXTERNAL_ARTIFACT:
            for key, raw in self.objects.items():
                if entry := artifacts_of(key, raw).get(artifact):
                    return raw, entry["copy"]
        return None


def source_key(ref: Raw, namespace: str) -> Key:
    return Key(sources.GROUP, ref["kind"], ref.get("namespace") or namespace, ref["name"])


def dependencies_of(flux: FluxObject) -> list[Key]:
    refs = flux.get("dependsOn") or ()
    return [flux.key._replace(namespace=ref.get("namespace") or flux.key.namespace, name=ref["name"]) for ref in refs]


def _arguments(deployment: Raw) -> Iterator[str]:
    for container in deployment["spec"]["template"]["spec"]["containers"]:
        yield from map(str, container.get("args") or ())


def _original_folder(generator: Raw, copies: list[Raw], path: str) -> tuple[Key, str] | None:
    """Works only if the artifact has whole folders of one source, which keep their position relative to each other."""
    origins, folders = set(), []
    for copy in copies:
        folder = posixpath.normpath(copy["to"].removeprefix("@artifact").strip("/"))
        suffix = "/**" if folder == "." else f"/{folder}/**"
        origin = copy["from"].removesuffix(suffix)
        if copy.keys() != {"from", "to"} or origin == copy["from"] or set(origin) & set("*?[{"):
            return None
        origins.add(origin)
        folders.append(folder)
    if len(origins) != 1 or not any(folder == "." or f"{path}/".startswith(f"{folder}/") for folder in folders):
        return None
    alias, _, prefix = origins.pop().removeprefix("@").partition("/")
    refs = (ref for ref in generator["spec"]["sources"] if ref["alias"] == alias)
    namespace = generator["metadata"]["namespace"]
    return next(((source_key(ref, namespace), posixpath.normpath(posixpath.join(prefix, path))) for ref in refs), None)
