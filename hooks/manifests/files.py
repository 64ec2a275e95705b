"""Writes the files that every operator has: CRDs, controllers, RBAC, reference pages and samples."""

from collections.abc import Mapping, Sequence
from posixpath import relpath
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.manifests.controllers import all_controllers
from hooks.manifests.crd import custom_resource_definition
from hooks.manifests.names import OperatorNames
from hooks.manifests.served_kind import ServedKind
from hooks.manifests.yaml_writer import render_manifest


class OutputFolders(NamedTuple):
    """Folders of the repository that contain only generated files of one operator."""

    crds: str
    metacontroller: str
    pages: str
    samples: str


class OperatorManifests(NamedTuple):
    """Describes an operator to `operator_files`."""

    names: OperatorNames
    kinds: Sequence[ServedKind]
    webhooks_rbac: list[Raw]
    metacontroller_rbac: list[Raw]
    access: list[Raw]
    """The admission policies that decide who may write what, with their ClusterRoles."""
    pages: Mapping[str, str]
    """Text of the reference pages by file name."""
    title: str


def operator_files(banner: str, folders: OutputFolders, operator: OperatorManifests) -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    name = f"the {operator.title} (`{operator.names.group}`)"
    return {
        f"{folders.crds}/README.md": _readme(banner, f"The CRDs of {name}."),
        f"{folders.metacontroller}/README.md": _readme(
            banner, f"The controllers, admission policies and RBAC objects of {name}."
        ),
        **_in_folder(folders.crds, _crd_files(banner, operator)),
        **_in_folder(
            folders.metacontroller,
            _metacontroller_files(banner, operator, relpath(folders.crds, folders.metacontroller)),
        ),
        **_in_folder(folders.pages, operator.pages),
        **sample_files(banner, folders, operator.kinds),
    }


def _readme(banner: str, contents: str) -> str:
    source = banner.partition(" from ")[2].partition(":")[0]
    return f"<!-- {banner} -->\n{contents}\n\nDo not edit these files: `make generate` writes them from {source}.\n"


def _crd_files(banner: str, operator: OperatorManifests) -> dict[str, str]:
    group, version = operator.names.group, operator.names.version
    files = {
        f"{kind.names['plural']}.yaml": render_manifest(banner, [custom_resource_definition(group, version, kind)])
        for kind in operator.kinds
    }
    return {**files, "kustomization.yaml": render_manifest(banner, [kustomization(sorted(files))])}


def _metacontroller_files(banner: str, operator: OperatorManifests, crds: str) -> dict[str, str]:
    names = operator.names
    notes = (
        "The permissions that Metacontroller needs for these kinds. By default, it has all permissions. To restrict",
        f"them, bind the ClusterRole {names.metacontroller_role} to its ServiceAccount, or aggregate it",
        f"with the label {names.aggregate_label}. For leader election, it also needs",
        "permissions for Leases in its own Namespace.",
    )
    files = {
        "compositecontrollers.yaml": render_manifest(
            banner,
            all_controllers(names),
            "Install Metacontroller first. Do not change the names: finalizers contain them.",
        ),
        "access.yaml": render_manifest(banner, operator.access, "See docs/operate/teams.md."),
        "rbac-metacontroller.yaml": render_manifest(banner, operator.metacontroller_rbac, *notes),
        "rbac-hooks.yaml": render_manifest(
            banner, operator.webhooks_rbac, f"Create the Namespace {names.namespace} first."
        ),
    }
    return {**files, "kustomization.yaml": render_manifest(banner, [kustomization([crds, *sorted(files)])])}


def sample_files(banner: str, folders: OutputFolders, kinds: Sequence[ServedKind]) -> dict[str, str]:
    samples = ((kind.names["plural"], size, sample) for kind in kinds for size, sample in kind.samples.items())
    return {
        f"{folders.samples}/{name}-{size}.yaml": render_manifest(banner, [sample]) for name, size, sample in samples
    }


def kustomization(resources: list[str]) -> dict[str, Any]:
    return {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization", "resources": resources}


def _in_folder(folder: str, files: Mapping[str, str]) -> dict[str, str]:
    return {f"{folder}/{name}": text for name, text in files.items()}
