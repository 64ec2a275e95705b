"""Generates the folders that add a group of kinds to an installation with kubectl."""

from __future__ import annotations

from hooks.aruba.manifests.crd import crd
from hooks.aruba.manifests.secrets import secrets_policy, secrets_role
from hooks.aruba.manifests.text import manifest
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.names import operator_names
from hooks.manifests import composite_controllers, hooks_rbac, metacontroller_rbac
from hooks.manifests.files import Folders, kustomization
from hooks.meta.objects import Raw

SECRETS = "secrets"
"""The folder that every group needs. Kustomize refuses an object that two folders contain."""


def group_files(folders: Folders, catalog: Catalog) -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    # Any Namespace, because a kustomization that moves the hooks does not change this text.
    policy = secrets_policy(f"request.userInfo.username.endsWith(':{operator_names(()).account}')")
    files = _folder(f"{folders.metacontroller}/{SECRETS}", {"rbac.yaml": [secrets_role()], "admission.yaml": policy})
    for group in catalog.groups:
        kinds = catalog.of(group)
        names = operator_names(kinds)
        _, role, binding = hooks_rbac(names)
        (engine,) = metacontroller_rbac(names)
        for part in (role["metadata"], binding["metadata"], binding["roleRef"], engine["metadata"]):
            part["name"] += f"-{group}"
        parts = {
            "compositecontrollers.yaml": composite_controllers(names),
            "rbac-hooks.yaml": [role, binding],
            "rbac-metacontroller.yaml": [engine],
        }
        files |= _folder(f"{folders.crds}/{group}", {f"{kind.names.plural}.yaml": [crd(kind)] for kind in kinds})
        files |= _folder(f"{folders.metacontroller}/{group}", parts, f"../../{folders.crds}/{group}")
    return files


def _folder(path: str, files: dict[str, list[Raw]], *first: str) -> dict[str, str]:
    listed = {**files, "kustomization.yaml": [kustomization([*first, *sorted(files)])]}
    return {f"{path}/{name}": manifest(objects) for name, objects in listed.items()}
