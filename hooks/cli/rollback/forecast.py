"""Applies the operator's rules for a rollback to the live objects, for a revision that has custom objects."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.deletion_preview import (
    DeletionPreview,
    DeletionRequest,
    open_access,
    preview_deletions,
    preview_from_records,
)
from hooks.cli.shared.object_client import CommandError
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, checked
from hooks.component.engine.act.dry_run import try_update
from hooks.component.engine.act.forecast import RemovalForecast, forecast_removal
from hooks.component.engine.act.related import prepare_rollback
from hooks.component.engine.decide.ignored_fields import with_live_values
from hooks.component.engine.decide.irreversible import READ_WHOLE, RollbackManifests
from hooks.component.engine.decide.operation import RULES_VERSION
from hooks.component.engine.decide.protection import DeletePolicies, delete_policies
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.observe.ownership import owner_id
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.validation import read_defaults, read_dependents
from hooks.component.model.descriptions import Kinds
from hooks.component.model.faults import Fault
from hooks.component.model.kinds import SECRET, is_custom
from hooks.component.model.status import Item, Key


class RollbackForecast(NamedTuple):
    manifests: RollbackManifests
    removal: RemovalForecast
    applied: list[Raw]
    """The custom objects and Secrets as the rollback would leave them, as far as a dry run shows that."""


async def forecast_rollback(
    cluster: ApiClient, component: Component, bodies: Mapping[Key, Raw]
) -> RollbackForecast | None:
    """Returns None if no custom object or dropped Secret needs a forecast, and if the user may not read all objects."""
    try:
        return await _forecast(cluster, component, bodies)
    except RequestFailed:
        return None


async def preview_pruning(cluster: ApiClient, component: Component, dropped: Sequence[Item]) -> DeletionPreview:
    """Says what happens to the objects that the revision lacks. A failed read must not prevent a rollback."""
    request = DeletionRequest(component, dropped, _rollback_policies(component), deleting=False)
    if dropped:
        with suppress(CommandError):
            return await preview_deletions(cluster, request)
    return preview_from_records(request, "the cluster did not answer", cluster.now())


def _rollback_policies(component: Component, kinds: Kinds | None = None) -> DeletePolicies:
    return delete_policies(component, kinds)._replace(rolls_back=True, rules_version=RULES_VERSION)


async def _forecast(cluster: ApiClient, component: Component, bodies: Mapping[Key, Raw]) -> RollbackForecast | None:
    inventory, cluster_id = component.status.inventory, component.status.clusterID
    has_custom = any(map(is_custom, (*bodies, *(item.key for item in inventory))))
    drops_secret = any(item.key[:2] == SECRET and item.key not in bodies for item in inventory)
    if not (component.spec and cluster_id and (has_custom or drops_secret)):
        return None
    owner, now = owner_id(cluster_id, component.namespace, component.name), cluster.now()
    resources, client, deadline = checked(await open_access(cluster))
    defaults = read_defaults(component.spec, component.namespace, "", component.annotations)
    if isinstance(defaults, Fault):
        return None
    kinds = await read_kinds(resources, client, deadline)
    stored = read_dependents(list(bodies.values()), defaults._replace(stored=True), resources)
    if isinstance(stored, Fault):
        return None
    dependents = {obj.key: obj._replace(instructions=kinds.instructions) for obj in stored if not obj.unmanaged}
    live = await read_live_objects(inventory, dependents, owner, resources, client, deadline, custom_kinds=READ_WHOLE)
    policies = _rollback_policies(component, kinds)
    snapshot = Snapshot(dependents, live, owner, False, (), now, policies=policies)
    manifests = await prepare_rollback(snapshot, inventory, resources, client, deadline)
    snapshot = snapshot._replace(dependents=manifests.dependents)
    removal = await forecast_removal(inventory, snapshot, resources, client, deadline)
    applied = []
    for key, dependent in manifests.dependents.items():
        if key[:2] == SECRET:
            applied.append(with_live_values(dependent, live.get(key)).body)
        elif key[:2] in kinds.related and (resource := resources.find(key.group, key.kind, dependent.version)):
            update = with_live_values(dependent, live.get(key))
            after = await try_update(update, live[key], resource, client, deadline) if key in live else update.body
            applied += [after] if isinstance(after, dict) else []
    return RollbackForecast(manifests, removal, applied)
