"""Finds the existing cloud objects that new restrictions would stop, and the Components that could not write them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS, ALLOWED_TENANTS, Grants
from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import REFERENCE_GRANTS, RESOURCE_ID, RESOURCE_TENANT
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import GROUP
from hooks.cli.doctor.key_users import CLOUD_ROLE
from hooks.cli.doctor.permissions import Permission, review_access
from hooks.cli.doctor.teams import RBAC_API
from hooks.cli.install import api
from hooks.cli.install.stopped import Stopped
from hooks.cli.shared.cluster import ApiClient, meta, path_name
from hooks.cli.shared.object_client import require
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import API_VERSION


class _Cluster(NamedTuple):
    catalog: Catalog
    namespaces: Mapping[str, Raw]
    objects: Mapping[tuple[str, str, str], Raw]
    """By kind, Namespace and name."""

    def grants(self, namespace: str) -> Grants:
        return Grants(self.namespaces.get(namespace))


async def find_stopped_cloud_objects(cluster: ApiClient, before: Raw, after: Raw) -> list[Stopped]:
    """`before` and `after` are the chart's values. Only settings that change are checked."""
    old, new = (values.get("settings") or {} for values in (before, after))
    changed = {key: str(value).lower() for key, value in new.items() if old.get(key) != value}
    catalog = discover()
    listed = await cluster.list_kinds(catalog, slim=True)
    objects = {
        (kind, meta(item)["namespace"], meta(item)["name"]): item
        for kind, items in listed.items()
        for item in require(items, f"cannot list the {kind} objects") or ()
    }
    namespaces = await api.read_all(cluster, f"{api.CORE_API}/namespaces")
    state = _Cluster(catalog, {meta(item)["name"]: item for item in namespaces}, objects)
    names: dict[tuple[str, str], dict[str, None]] = defaultdict(dict)
    for (kind, _, _), item in objects.items():
        for problem in _find_problems(catalog[kind], item, changed, state):
            names[problem][f"{kind} {path_name(item)}"] = None
    return [Stopped("objects", tuple(found), cause, step) for (cause, step), found in names.items()]


def _find_problems(kind: Kind, item: Raw, changed: Mapping[str, str], state: _Cluster) -> Iterator[tuple[str, str]]:
    """Yields the cause and the next step for each rule that the object would break."""
    own, annotations = meta(item)["namespace"], meta(item).get("annotations") or {}
    for field, ref in named_references(kind, item.get("spec") or {}, own, item.get("status")):
        if ref.namespace == own or field.to is None:
            continue
        if changed.get("reference-policy") == "granted" and own not in state.grants(ref.namespace).grants:
            yield f"they refer to Namespace {ref.namespace}", f"Add {own} to its annotation {REFERENCE_GRANTS}"
        target = state.objects.get((field.to.kind, ref.namespace, ref.name))
        needs_consent = changed.get("database-consent") == "true" and state.catalog[field.to.kind].own_consent
        if needs_consent and target and own not in Grants(target).grants:
            cause = f"they refer to {field.to.kind} {path_name(target)}"
            yield cause, f"Add {own} to its annotation {REFERENCE_GRANTS}"
    is_adopting = RESOURCE_ID in annotations and not dig(item, "status", "resourceID")
    if changed.get("adoption-scope") == "namespace" and is_adopting and not state.grants(own).adoptable:
        step = f"Add the ID of the project to the annotation {ADOPTION_GRANTS} of Namespace {own}"
        yield "they have not adopted their resources yet", step
    tenant = dig(item, "spec", "tenant") or annotations.get(RESOURCE_TENANT)
    if changed.get("tenant-policy") == "namespace" and tenant and tenant not in state.grants(own).tenants:
        yield f"they use the tenant {tenant}", f"Add it to the annotation {ALLOWED_TENANTS} of Namespace {own}"


async def find_components_without_cloud_role(
    cluster: ApiClient, default_account: str, getting_role: Collection[str]
) -> list[Stopped]:
    """Finds the Components that write cloud objects through the role edit or admin, which are to lose those kinds.

    `getting_role` are the Namespaces in which the installation binds the default ServiceAccount to the cloud's role.
    """
    bindings = await api.read_all(cluster, f"{RBAC_API}/rolebindings")
    found = []
    for item in await api.read_all(cluster, f"/apis/{API_VERSION}/components"):
        namespace, account = meta(item)["namespace"], dig(item, "spec", "serviceAccountName") or default_account
        inventory = () if dig(item, "spec", "kubeConfig") else dig(item, "status", "inventory") or ()
        targets = {entry["namespace"] for entry in inventory if entry.get("group") == GROUP} if account else set()
        if account == default_account and namespace in getting_role:
            targets.discard(namespace)
        for target in sorted(targets):
            if not await _keeps_cloud_kinds(cluster, (namespace, account), target, bindings):
                command = f"create rolebinding {account}-cloud --clusterrole={CLOUD_ROLE}"
                step = f"Run `kubectl -n {target} {command} --serviceaccount={namespace}:{account}`"
                cause = f"the ServiceAccount {account} could no longer write cloud objects in {target}"
                found.append(Stopped("Components", (path_name(item),), cause, step))
    return found


async def _keeps_cloud_kinds(cluster: ApiClient, account: tuple[str, str], target: str, bindings: list[Raw]) -> bool:
    """An account keeps them if it may write all kinds, or has a binding to another role than edit and admin."""
    if await review_access(cluster, account, Permission("*", "*", "*", namespace=target)) is True:
        return True
    subject = {"kind": "ServiceAccount", "namespace": account[0], "name": account[1]}
    own = (item for item in bindings if meta(item)["namespace"] == target and subject in (item.get("subjects") or ()))
    return any(item["roleRef"]["name"] not in ("view", "edit", "admin") for item in own)
