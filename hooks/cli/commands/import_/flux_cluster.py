"""Reads Flux's objects from a cluster, with all that their translation needs."""

from __future__ import annotations

from hooks.cli.connection.cluster import CommandClient, is_absent, resource_path
from hooks.cli.inspection.finding import Level
from hooks.cli.inspection.flux_access import check_flux_access
from hooks.cli.installation import operators
from hooks.cli.installation.setup import find_setup
from hooks.cli.installation.setup.detection import find_webhooks_workload
from hooks.cli.installation.workloads import survey_workloads
from hooks.cli.objects.object_client import CommandError, require
from hooks.cli.output.formatting import print_stderr
from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.component.importing.conversions import optional_references
from hooks.component.importing.encryption import note_private_keys
from hooks.component.importing.flux_setup import ALERT, IMAGE_AUTOMATION, RECEIVER, FluxSetup
from hooks.component.importing.resource_sets import note_resource_set
from hooks.component.importing.result import ImportNote
from hooks.component.model.flux import APPLIED_KINDS, KUSTOMIZATION, FluxObject
from hooks.component.model.names import OWNER_ID
from hooks.component.model.resources import COMPONENT
from hooks.component.sources import flux as sources
from hooks.component.sources.flux_origins import ARTIFACT_GENERATOR
from hooks.component.sources.secrets import KINDS
from hooks.kube.transport import path_of

_DEPLOYMENT = "apps", "Deployment"
_CONTROLLERS = f"app.kubernetes.io/component in ({','.join(kind.controller for kind in APPLIED_KINDS.values())})"
_NEEDED = (*APPLIED_KINDS, (COMPONENT.group, COMPONENT.kind))
_HELPFUL = (_DEPLOYMENT, ARTIFACT_GENERATOR, (sources.GROUP, "OCIRepository"), (sources.GROUP, "HelmChart"))
_ONLY_FOR_NOTES = {
    ALERT: "check yourself whether one selects an object that you switch",
    RECEIVER: "check yourself whether one selects an object that you switch",
    IMAGE_AUTOMATION: "check yourself whether your manifests have $imagepolicy markers, which the Components lack",
}
"""The kinds without which the import continues, and what the user must then do."""
_AT_RISK = {
    _DEPLOYMENT: "the Components lack the --default-service-account of Flux's controllers",
    **dict.fromkeys(APPLIED_KINDS, "objects in other namespaces may depend on those that you switch"),
}
"""What a user must check who cannot list a kind in all Namespaces."""


async def read_cluster(cluster: CommandClient, namespace: str) -> FluxSetup:
    """Objects outside `namespace` matter as dependents and parents. Raises `CommandError` if a list fails."""
    objects = await _list_all(cluster, namespace)
    applied = {key: raw for key, raw in objects.items() if key[:2] in APPLIED_KINDS}
    parents = {key: parent for key, raw in applied.items() if (parent := _parent_of(raw))}
    optional = {key for raw in applied.values() for key in optional_references(FluxObject(raw))}
    absent = [key for key in optional if namespace in ("", key.namespace) and await _is_absent(cluster, key)]
    selected = {key: raw for key, raw in applied.items() if namespace in ("", key.namespace)}
    key_notes = await _note_keys(cluster, selected)
    notes = {key: [*note_resource_set(raw), *key_notes.get(key, ())] for key, raw in applied.items()}
    return FluxSetup(objects, parents, frozenset(absent), notes)


async def _note_keys(cluster: CommandClient, applied: dict[Key, Raw]) -> dict[Key, list[ImportNote]]:
    """Checks the types of the keys for decryption. A user who may not read a Secret gets no note about it."""
    names = {key: dig(raw, "spec", "decryption", "secretRef", "name") for key, raw in applied.items()}
    paths = {key: path_of("/api/v1", "secrets", key.namespace, name) for key, name in names.items() if name}
    secrets = {path: await if_readable(cluster.get_path(path)) for path in set(paths.values())}
    return {key: note_private_keys(secret) for key, path in paths.items() if (secret := secrets[path])}


async def check_downloads(cluster: CommandClient) -> list[Message]:
    """Returns why the operator may be unable to download the sources, which would show only after Flux is suspended."""
    setup = await find_setup(cluster, operators.COMPONENT)
    workloads = await survey_workloads(cluster)
    operator = find_webhooks_workload(workloads, setup) if isinstance(workloads, list) else None
    findings = await check_flux_access(cluster, workloads, operator)
    return [finding.message for finding in findings if finding.level is Level.WARN]


async def _list_all(cluster: CommandClient, namespace: str) -> dict[Key, Raw]:
    resources = await require(cluster.resources(fresh=True), "cannot read the cluster")
    objects: dict[Key, Raw] = {}
    for kind in (*_NEEDED, *_HELPFUL):
        resource = resources.find(*kind)
        if resource is None and kind[0] in resources.unavailable:
            raise CommandError(f"the API group {kind[0]} is down: repair it, and run the command again")
        try:
            listed = await _list_widest(cluster, resource, namespace) if resource else []
        except RequestFailed as error:
            if kind in _NEEDED or not namespace or error.failure.code != 403:
                raise CommandError(f"cannot list the objects of the kind {kind[1]}: {error}") from None
        else:
            objects |= {Key.of(raw): raw for raw in listed}
    return objects | await _list_for_notes(cluster, resources, namespace)


async def _list_widest(cluster: CommandClient, resource: ApiResource, namespace: str) -> list[Raw]:
    """Lists all Namespaces, or only this one if the user may not see more."""
    try:
        return await _list(cluster, resource, "")
    except RequestFailed as error:
        if not namespace or error.failure.code != 403:
            raise
    if risk := _AT_RISK.get((resource.group, resource.kind)):
        print_stderr("import", f"warning: you may not list all {resource.plural}, so {risk}")
    return await _list(cluster, resource, namespace)


async def _list_for_notes(cluster: CommandClient, resources: ApiResources, namespace: str) -> dict[Key, Raw]:
    objects: dict[Key, Raw] = {}
    for kind, step in _ONLY_FOR_NOTES.items():
        resource = resources.find(*kind)
        listed = await if_readable(_list(cluster, resource, "")) if resource else []
        if listed is None or kind[0] in resources.unavailable:
            print_stderr("import", f"warning: cannot list all objects of the kind {kind[1]}: {step}")
        if resource and namespace and listed is None:
            listed = await if_readable(_list(cluster, resource, namespace))
        objects |= {Key.of(raw): raw for raw in listed or ()}
    return objects


def _parent_of(live: Raw) -> Key | None:
    """Returns the Kustomization that applies an object, also if a Component with its name has replaced it."""
    match (live["metadata"].get("annotations") or {}).get(OWNER_ID, "").split("/"):
        case [_, namespace, name]:
            return KUSTOMIZATION.applier_of(live) or Key(KUSTOMIZATION.group, KUSTOMIZATION.kind, namespace, name)
    return KUSTOMIZATION.applier_of(live)


async def _list(cluster: CommandClient, resource: ApiResource, namespace: str) -> list[Raw]:
    selector = _CONTROLLERS if (resource.group, resource.kind) == _DEPLOYMENT else ""
    found = await cluster.list_items(resource_path(resource, namespace), selector)
    head = {"apiVersion": resource.api_version, "kind": resource.kind}
    return [head | raw for raw in found or ()]


async def _is_absent(cluster: CommandClient, key: Key) -> bool:
    return await is_absent(cluster.get_path(path_of("/api/v1", KINDS[key.kind].plural, key.namespace, key.name)))
