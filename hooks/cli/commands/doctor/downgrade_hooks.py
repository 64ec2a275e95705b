"""Finds the Components whose Helm hooks an operator without `status.operation` would run again.

Such an operator takes each revision after the first for an upgrade. It runs an upgrade hook unless it has run the hook
itself for the present version of the Component. It runs an install hook that has no record.
"""

import json
from collections.abc import AsyncIterator, Sequence

from hooks.cli.connection.cluster import ApiClient, meta, path_name
from hooks.cli.inspection import remedies
from hooks.cli.inspection.finding import Finding, fail, warn
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.names import API_VERSION, HOOK, OBJECT_NAME
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import Item, OperationType
from hooks.component.sources.blueprints import blueprint_of


def runs_hooks_as_waves(crd: Raw) -> bool:
    """Whether this is the Component CRD of an operator without `status.operation`."""
    status = dig(crd, "spec", "versions", 0, "schema", "openAPIV3Schema", "properties", "status", "properties") or {}
    return dig(crd, "spec", "names", "kind") == "Component" and "operation" not in status


async def check_repeated_hooks(cluster: ApiClient, items: Sequence[Raw]) -> AsyncIterator[Finding]:
    """Yields a failure if the status lists such hooks, and a warning if only a render could tell."""
    for item in items:
        component = read_component(item) if dig(item, "status", "operation") else None
        if not isinstance(component, Component) or component.deleting or dig(item, "spec", "suspend"):
            continue
        name = f"Component {path_name(item)}"
        fix = remedies.SUSPEND.advise(name=meta(item)["name"], namespace=meta(item)["namespace"])
        if hooks := [str(record.key) for record in component.hooks if _runs_again(record, component)]:
            yield fail(f"{name}: the older version would run its upgrade hooks again: {list_first(hooks)}", fix)
        elif _has_skipped_events(component) and await _may_have_hooks(component, cluster):
            yield warn(f"{name}: if its source is a chart with hooks, the older version may run them", fix)


def _runs_again(record: Item, component: Component) -> bool:
    if record.hook is None or record.reconcilePolicy is not ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE:
        return False
    if record.hook.event and not record.hook.event.endswith("-upgrade"):
        return False
    version = component.status.processingDigest or "-"
    return bool(record.hook.id) or not (record.standsFor or record.digest).endswith(version)


def _has_skipped_events(component: Component) -> bool:
    """Whether the older operator expects an installation or upgrade whose hooks have left no records."""
    operation = component.status.operation
    assert operation is not None, "the caller has checked that"
    is_upgrade = operation.type is OperationType.UPGRADE
    return operation.takeover is not None or ((component.status.revision or 1) > 1 and not is_upgrade)


async def _may_have_hooks(component: Component, cluster: ApiClient) -> bool:
    """Whether the source may have Helm hooks. Only the text files of a Blueprint can be searched from here."""
    blueprint = blueprint_of(component.namespace, component.spec.sourceRef) if component.spec else None
    if blueprint is None or not all(map(OBJECT_NAME.fullmatch, blueprint)):
        return True
    spec = dig(await cluster.get(f"/apis/{API_VERSION}/namespaces/{blueprint[0]}/blueprints/{blueprint[1]}"), "spec")
    return not isinstance(spec, dict) or spec.keys() != {"files"} or HOOK in json.dumps(spec)
