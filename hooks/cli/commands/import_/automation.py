"""Warns if Flux's image automation or Renovate would stop updating the versions in the imported Components."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import find_objects
from hooks.component.importing.flux_setup import IMAGE_AUTOMATION, FluxSetup
from hooks.component.importing.result import ImportedComponent

_GUIDE = "docs/apps/from-flux.md#keep-versions-up-to-date"
_HELM_REPOSITORY = "HelmRepository"
_RENOVATE_FILES = ("renovate.json*", ".renovaterc*", ".*/renovate.json*")
_OWN_RENOVATE_RULE = b"spec.postBuild.images"
"""A configuration with this text has been adapted to Components."""


def find_checkout(name: str) -> Path:
    """Returns the Git checkout that contains a path, or else the current directory."""
    path = Path(name).resolve()
    checkout = next((folder for folder in (path, *path.parents) if (folder / ".git").exists()), None)
    return checkout or Path()


def warn_of_lost_markers(setup: FluxSetup) -> Iterator[Message]:
    """For an import from a cluster, whose objects have no comments."""
    for key, folder in _automations(setup):
        yield Message(
            f"{key} updates the values with an $imagepolicy marker in the folder {folder}, but a cluster has no "
            f"comments, so the Components lack these markers. Import with -f, or copy the markers: see {_GUIDE}"
        )


def warn_of_uncovered_output(
    setup: FluxSetup, results: Sequence[ImportedComponent], output: Path | None, checkout: Path
) -> Iterator[Message]:
    """Names the automations that would not find the markers. `output` is None if the manifests are printed.

    An automation uses only the ImagePolicies of its own Namespace.
    """
    for namespace in sorted({namespace for result in results for namespace in result.policy_namespaces}):
        folders = {key: folder for key, folder in _automations(setup) if key.namespace == namespace}
        if any(_covers(checkout, folder, output) for folder in folders.values()):
            continue
        for key, folder in folders.items():
            yield Message(f"{key} updates only the folder {folder}: store the Components that have markers there")


def warn_of_renovate(results: Sequence[ImportedComponent], checkout: Path) -> Iterator[Message]:
    """Renovate's manager for Flux reads images only in HelmReleases and Kustomizations."""
    if not any(_may_have_images(result.component) for result in results if result.component):
        return
    for file in _find_renovate_files(checkout):
        with suppress(OSError):
            if _OWN_RENOVATE_RULE in file.read_bytes():
                continue
        yield Message(
            "Renovate's manager flux does not read the images in a Component. To keep them updated, extend "
            f"{file.relative_to(checkout).as_posix()}: see {_GUIDE}"
        )


def warn_of_unmatched_repositories(
    results: Sequence[ImportedComponent], files: Mapping[str, bytes], checkout: Path
) -> Iterator[Message]:
    """Renovate compares the Namespaces as the files state them, and an imported HelmChart always states one."""
    if not _find_renovate_files(checkout):
        return
    used = [dig(chart, "spec", "sourceRef") for result in results for chart in result.inputs]
    candidates = {name: content for name, content in files.items() if _HELM_REPOSITORY.encode() in content}
    for name, raw in find_objects(candidates).objects:
        reference = {"kind": raw["kind"], "name": dig(raw, "metadata", "name")}
        if raw["kind"] == _HELM_REPOSITORY and reference in used and not dig(raw, "metadata", "namespace"):
            yield Message(
                f"Renovate will not update the HelmCharts of the HelmRepository {reference['name']}, because its "
                f"manifest has no Namespace: add metadata.namespace in {name}"
            )


def _find_renovate_files(checkout: Path) -> list[Path]:
    return sorted(file for pattern in _RENOVATE_FILES for file in checkout.glob(pattern))


def _may_have_images(component: Raw) -> bool:
    return bool(dig(component, "spec", "values") or dig(component, "spec", "postBuild", "images"))


def _covers(checkout: Path, folder: str, output: Path | None) -> bool:
    return folder == "." or (output is not None and output.resolve().is_relative_to((checkout / folder).resolve()))


def _automations(setup: FluxSetup) -> Iterator[tuple[Key, str]]:
    """Yields each ImageUpdateAutomation with the folder that it updates."""
    for key in sorted(key for key in setup.objects if key[:2] == IMAGE_AUTOMATION):
        path = str(dig(setup.objects[key], "spec", "update", "path") or "")
        yield key, posixpath.normpath(path.strip("/"))
