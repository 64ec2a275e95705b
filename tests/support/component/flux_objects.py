"""Builds Kustomizations and HelmReleases, and leaves in a cluster what their controllers leave."""

from __future__ import annotations

import yaml

from tests.support.component.app import AppUser
from tests.support.component.user import User, crd_manifest
from tests.support.types import MERGE_PATCH_HEADERS, Object

FLUX_GROUPS = {"Kustomization": "kustomize.toolkit.fluxcd.io", "HelmRelease": "helm.toolkit.fluxcd.io"}
_REQUIRED = {
    "Kustomization": {"prune": True, "sourceRef": {"kind": "GitRepository", "name": "apps"}},
    "HelmRelease": {"chartRef": {"kind": "OCIRepository", "name": "chart"}},
}


def flux_object(kind: str, name: str = "app", namespace: str = "default", **spec) -> Object:
    """Returns a manifest with the required fields. None removes one of them."""
    fields = {"interval": "10m"} | _REQUIRED[kind] | spec
    spec = {field: value for field, value in fields.items() if value is not None}
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": f"{FLUX_GROUPS[kind]}/v1", "kind": kind, "metadata": metadata, "spec": spec}


async def installed_by_flux(
    user: AppUser, kind: str, *manifests: str, name: str = "app", namespace: str = "default", **spec
) -> None:
    """Applies the manifests with Flux's labels, and creates the suspended object with its inventory."""
    group, entries = FLUX_GROUPS[kind], []
    controller = User(user.client, user.clock, manager=f"{group.partition('.')[0]}-controller")
    for obj in map(yaml.safe_load, manifests):
        obj["metadata"]["labels"] = {f"{group}/name": name, f"{group}/namespace": namespace}
        meta = (await controller.apply(obj))["metadata"]
        # An ID in Flux's inventory is NAMESPACE_NAME_GROUP_KIND.
        parts = meta.get("namespace", ""), meta["name"].replace(":", "__"), obj["apiVersion"].rpartition("/")[0]
        entries.append({"id": "_".join((*parts, obj["kind"])), "v": "v1"})
    await user.install_crd(crd_manifest(group, kind))
    await user.apply(flux_object(kind, name, namespace, **{"suspend": True} | spec))
    path = f"/apis/{group}/v1/namespaces/{namespace}/{kind.lower()}s/{name}/status"
    status = {"inventory": {"entries": entries}} if entries else {"history": [{"version": 1}]}
    (await user.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)).raise_for_status()
