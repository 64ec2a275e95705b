"""Checks before the deletion of a Component: which data it would delete, and whether others still use its kinds."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum, auto

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.component.engine.act.contents import find_data_at_risk
from hooks.component.engine.act.deletion_preview import preview_snapshot
from hooks.component.engine.act.forecast import observe_deletion
from hooks.component.engine.decide.pruning.keep_or_delete import DeleteReason, Verdict, decide_deletion, delete_policies
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.kinds import read_owner_and_kinds
from hooks.component.engine.observe.live import find_instance, read_live_objects
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.confirmation import deletion_confirmation
from hooks.component.model.kinds import COMPONENT_KIND, CRD, NAMESPACE, PROJECT
from hooks.component.model.messages import about, explain
from hooks.component.model.names import GROUP, OWNER_ID
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.owners import OwnerId, is_owned_by
from hooks.component.model.status import Item
from hooks.kube.interface import ClusterClient


class Consent(Enum):
    """The data that a deletion may destroy without a question."""

    NOTHING = auto()
    IN_ADVANCE = auto()
    """The data that has a consent in advance."""
    APPLIED = auto()
    """All data that the Component and its children have applied."""


def has_tenants(component: Component) -> bool:
    """Says whether the Component has children and Namespaces. A tenant may have put data there that nobody applies."""
    return {COMPONENT_KIND, NAMESPACE} <= {item.key[:2] for item in component.status.inventory}


async def find_data(component: Component, consent: Consent, client: ClusterClient, kube: OwnCluster) -> list[Key]:
    """Returns the objects at any depth whose data the deletion of the Component would destroy without a consent.

    Once the operator has asked, an empty container counts too, so that only a person ends the question.
    """
    snapshot, access = await observe_deletion(component, client, kube)
    preview = await preview_snapshot(component.status.inventory, snapshot, access)
    found = []
    if consent is not Consent.APPLIED:
        found += [obj.key for obj in find_data_at_risk(preview, accepts_consents=consent is Consent.IN_ADVANCE)]
    if has_tenants(component):
        found += [obj.key for obj in preview.deleted if obj.root[:2] == NAMESPACE and obj.container and obj.loss]
    if not found and deletion_confirmation(component).token in component.status.unconfirmed:
        found = [obj.key for obj in preview.deleted if obj.key[:2] in (CRD, COMPONENT_KIND, NAMESPACE, PROJECT)]
    return list(dict.fromkeys(found))


async def find_foreign_instance(component: Component, client: ClusterClient, kube: OwnCluster) -> Message | None:
    """Describes an object of another owner whose kind would be deleted with the Component, if there is one."""
    owner, resources = await read_owner_and_kinds(component, client, kube)
    return await describe_foreign_instance(component, component.status.inventory, owner, ApiAccess(resources, client))


async def describe_foreign_instance(
    component: Component, items: Iterable[Item], owner: OwnerId, access: ApiAccess
) -> Message | None:
    """Describes the first foreign object of the kinds that `items` define, or of `spec.additionalManagedTypes`."""
    crds = [item for item in items if item.managedTypes]
    live = await read_live_objects(crds, {}, owner, *access)
    owned = (item for item in crds if item.key in live and is_owned_by(live[item.key], owner))
    policies = delete_policies(component)
    decided = ((item, decide_deletion(DeleteReason.DELETE, item, live[item.key], policies)) for item in owned)
    deleted = [item for item, deletion in decided if deletion.verdict is Verdict.YES]
    for item in deleted:
        api_unavailable = any(managed.group in access.resources.unavailable for managed in item.managedTypes)
        if api_unavailable and not live[item.key]["metadata"].get("deletionTimestamp"):
            cause = f"the server behind {item.key} cannot list its objects"
            return about(item.key, f"{cause}: repair the server, or delete {item.key}")
    return await _search_instances(component, deleted, f"{OWNER_ID}!={owner.label}", access)


async def _search_instances(
    component: Component, deleted: list[Item], selector: str, access: ApiAccess
) -> Message | None:
    """Searches the kinds that the `deleted` objects define, and then those of `spec.additionalManagedTypes`."""
    advisor = component.advisor
    types = [managed for item in deleted for managed in item.managedTypes]
    found = await find_instance(types, access, selector)
    if isinstance(found, Key):
        kinds = {(found.group, found.kind), (found.group, "*")}
        defining = (item for item in deleted if kinds & {(entry.group, entry.kind) for entry in item.managedTypes})
        keep = Message.join(advisor.for_dependent(remedies.ORPHAN, item.key) for item in defining)
        cause = "its kind would be deleted with this Component"
    else:
        # A wildcard does not mean the Component itself.
        other_kinds = ApiResources(resource for resource in access.resources if resource.group != GROUP)
        found = await find_instance(component.additional_types, access._replace(resources=other_kinds), selector)
        keep = advisor.for_component(remedies.IGNORE_TYPES, {"spec": {"additionalManagedTypes": None}})
        cause = "spec.additionalManagedTypes selects it"
    if found is None:
        return None
    delete = advisor.for_dependent(remedies.DELETE_OBJECT, found)
    return explain(f"{found} does not belong to this Component, and {cause}", keep, delete)
