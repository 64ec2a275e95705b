"""Reads which kinds the API server serves, and their descriptions if a Component's objects can depend on them.

If the cached list of served kinds lacks the kind of a recorded object, the pass reads the list again before it believes
that the object does not exist. It does the same before it deletes a CRD, because objects of its kind would be deleted
with it.
"""

from collections.abc import Mapping

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.observe.access import ApiAccess, if_permitted
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import Component
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.kinds import COMPONENT_KIND, is_custom
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.owners import OwnerId, owner_id
from hooks.kube.interface import ClusterClient

_COMMON_DOMAINS = (SAP_OPERATOR_NAME, "kubernetes.io", "k8s.io", "helm.sh")


async def read_kinds(resources: ApiResources, client: ClusterClient, fresh: bool = False) -> Kinds:
    """Without the permission to list CRDs, only the default descriptions apply."""
    found = await if_permitted(client.crd_annotations(KIND_DESCRIPTION, fresh))
    if not found:
        return default_kinds()
    names = {f"{resource.plural}.{resource.group}": (resource.group, resource.kind) for resource in resources}
    return Kinds({names[name]: text for name, text in found.items() if name in names})


async def find_kinds(
    dependents: Mapping[Key, Dependent], live: Mapping[Key, Raw], access: ApiAccess, fresh: bool = False
) -> Kinds:
    """Returns the descriptions for these objects. The deletion of a custom object does not rely on cached ones."""
    if not _needs_descriptions(dependents, live):
        return default_kinds()
    fresh = fresh or any(is_custom(key) and not is_deleting(live[key]) for key in live.keys() - dependents.keys())
    return await read_kinds(*access, fresh)


def _needs_descriptions(dependents: Mapping[Key, Dependent], live: Mapping[Key, Raw]) -> bool:
    """Says whether an object is a custom one, or has a label or annotation that may be an instruction."""
    if any(is_custom(key) and key.group != GROUP for key in (*dependents, *live)):
        return True
    return any(
        key[:2] == COMPONENT_KIND if key not in dependents else _has_added_metadata(obj, dependents[key].body)
        for key, obj in live.items()
    )


def _has_added_metadata(live: Raw, manifest: Raw) -> bool:
    for part in ("labels", "annotations"):
        for name in (live["metadata"].get(part) or {}).keys() - manifest["metadata"][part].keys():
            domain, has_domain, _ = name.partition("/")
            if has_domain and not domain.endswith(_COMMON_DOMAINS):
                return True
    return False


async def read_owner(component: Component, kube: OwnCluster) -> OwnerId:
    """Returns the Component's owner ID, which includes the cluster's ID."""
    cluster_id = await kube.cluster_id()
    owner = owner_id(cluster_id, component.namespace, component.name)
    if not component.former_cluster:
        return owner
    return owner._replace(former_label=owner_id(component.former_cluster, component.namespace, component.name).label)


async def read_owner_and_kinds(
    component: Component, client: ClusterClient, kube: OwnCluster
) -> tuple[OwnerId, ApiResources]:
    """Returns the Component's owner ID and the served kinds. Only fresh discovery proves that a kind has no objects.

    If the Component defines kinds, they can appear and disappear at any time, so discovery is never cached.
    """
    owner = await read_owner(component, kube)
    inventory = (*component.status.inventory, *component.hooks)
    defines_kinds = bool(component.additional_types) or any(item.managedTypes for item in inventory)
    resources = await client.resources(fresh=defines_kinds)
    if defines_kinds or all(resources.find(*item.key[:2]) for item in inventory):
        return owner, resources
    return owner, await client.resources(fresh=True)
