"""Checks a stored revision against the kinds and API versions that the cluster serves now."""

from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.deletion_preview import READ_TIMEOUT
from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.act.advice import OTHER_REVISION_ADVICE, describe_misfit
from hooks.component.engine.act.dry_run import is_invalid, try_update
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import read_hooks, read_objects, split_hooks
from hooks.component.engine.read.validation import read_defaults
from hooks.component.model.faults import Fault, refused
from hooks.component.model.helm import ROLLBACK_EVENTS
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import Key
from hooks.component.stored import StoredManifests
from hooks.kube.dynamic import DynamicClient


async def check_versions(cluster: ApiClient, component: Component, stored: StoredManifests) -> dict[Key, str] | Fault:
    """Returns a remark for each object that is sent in another version, or the fault that would stop the rollback."""
    assert component.spec is not None, "the command has checked the spec"
    client = DynamicClient(cluster.client, cluster.clock, SAP_OPERATOR_NAME)
    deadline = Deadline(cluster.clock.monotonic() + READ_TIMEOUT)
    resources = await client.resources(deadline)
    defaults = read_defaults(component.spec, component.namespace, "", component.annotations)
    if isinstance(resources, KubeFailure) or isinstance(defaults, Fault):
        return {}
    if any(obj["apiVersion"].rpartition("/")[0] in resources.unavailable for obj in stored.objects):
        return {}  # the operator waits until that group is back
    defaults = defaults._replace(namespace=stored.namespace, stored=True)
    parts = split_hooks(stored.objects, chart=stored.crds is not None)
    objects = read_objects(parts, stored.crds or (), bool(component.spec.skipCrds), defaults, resources)
    if isinstance(objects, Fault):
        return objects
    hooks = read_hooks(parts, () if component.spec.skipHooks else ROLLBACK_EVENTS, defaults, resources)
    if isinstance(hooks, Fault):
        return hooks
    remarks = {}
    for dependent in (*objects, *(hook for group in hooks.values() for hook in group)):
        resource = resources.find(*dependent.key[:2], dependent.version)
        if resource and dependent.removed_version and not dependent.unmanaged:
            remark = await _try_version(dependent, resource, client, deadline)
            if isinstance(remark, Fault):
                return remark
            remarks[dependent.key] = remark
    return remarks


async def _try_version(
    dependent: Dependent, resource: ApiResource, client: DynamicClient, deadline: Deadline
) -> str | Fault:
    key = dependent.key
    remark = f"{dependent.removed_version} is no longer served, so the same fields are sent as {resource.api_version}"
    created = await client.try_create(resource, dependent.body, deadline)
    if not isinstance(created, KubeFailure):
        return remark
    if not is_invalid(created):
        return f"{remark}, which could not be checked"
    live = await client.get(resource, key.namespace, key.name, deadline)  # it may have a field that is required now
    if isinstance(live, dict) and isinstance(await try_update(dependent, live, resource, client, deadline), dict):
        return remark
    return refused(f"{key}: {describe_misfit(dependent)}: {OTHER_REVISION_ADVICE} ({created.text})")
