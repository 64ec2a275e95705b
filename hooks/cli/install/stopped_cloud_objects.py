"""Finds the existing cloud objects that new restrictions would stop, and the Components that could not write them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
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
from hooks.cli.install.remedies import BIND_CLOUD_ROLE
from hooks.cli.install.stopped import Stopped, advise_consent
from hooks.cli.shared.cluster import ApiClient, meta, path_name
from hooks.cli.shared.object_client import require
from hooks.common.advice import ObjectName, Subject
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import API_VERSION


class _Cluster(NamedTuple):
    catalog: Catalog
    namespaces: Mapping[str, Raw]
    objects: Mapping[tuple[str, str, str], Raw]
    """By kind, Namespace and name."""

    def grants(self, namespace: str) -> Grants:
        return Grants(self.namespaces.get(namespace))

    def subject(self, namespace: str) -> Subject:
        return Subject.of("", "Namespace", dig(self.namespaces.get(namespace), "metadata") or {"name": namespace})


class _Consent(NamedTuple):
    """An entry that the list in an annotation of `subject` lacks."""

    subject: Subject
    annotation: str
    entry: str
    cause: str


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
    missing: dict[tuple[ObjectName, str], list[tuple[str, _Consent]]] = defaultdict(list)
    for (kind, _, _), item in objects.items():
        for consent in _find_missing_consents(catalog[kind], item, changed, state):
            missing[consent.subject.key, consent.annotation].append((f"{kind} {path_name(item)}", consent))
    return [_describe(needs) for needs in missing.values()]


def _describe(needs: Sequence[tuple[str, _Consent]]) -> Stopped:
    """Returns one step for all objects that need the same annotation. A second command would undo the first."""
    first = needs[0][1]
    names = tuple(dict.fromkeys(name for name, _ in needs))
    entries = [consent.entry for _, consent in needs]
    return Stopped(names, first.cause, advise_consent(first.subject, first.annotation, entries))


def _find_missing_consents(kind: Kind, item: Raw, changed: Mapping[str, str], state: _Cluster) -> Iterator[_Consent]:
    own, annotations = meta(item)["namespace"], meta(item).get("annotations") or {}
    for field, ref in named_references(kind, item.get("spec") or {}, own, item.get("status")):
        if ref.namespace == own or field.to is None:
            continue
        if changed.get("reference-policy") == "granted" and own not in state.grants(ref.namespace).grants:
            cause = f"they refer to Namespace {ref.namespace}"
            yield _Consent(state.subject(ref.namespace), REFERENCE_GRANTS, own, cause)
        target = state.objects.get((field.to.kind, ref.namespace, ref.name))
        needs_consent = changed.get("database-consent") == "true" and state.catalog[field.to.kind].own_consent
        if needs_consent and target and own not in Grants(target).grants:
            subject = Subject.of(GROUP, field.to.kind, meta(target))
            yield _Consent(subject, REFERENCE_GRANTS, own, f"they refer to {subject.key}")
    is_adopting = RESOURCE_ID in annotations and not dig(item, "status", "resourceID")
    if changed.get("adoption-scope") == "namespace" and is_adopting:
        project = _find_project_id(kind, item, state) or "PROJECT_ID"
        if project not in state.grants(own).adoptable:
            yield _Consent(state.subject(own), ADOPTION_GRANTS, project, "they have not adopted their resources yet")
    tenant = dig(item, "spec", "tenant") or annotations.get(RESOURCE_TENANT)
    if changed.get("tenant-policy") == "namespace" and tenant and tenant not in state.grants(own).tenants:
        yield _Consent(state.subject(own), ALLOWED_TENANTS, tenant, f"Namespace {own} does not list their tenant")


def _find_project_id(kind: Kind, item: Raw, state: _Cluster) -> str:
    """Follows the references of an object up to its Project. Returns an empty text if they lead to none."""
    pending = [(str(kind), meta(item)["namespace"], meta(item)["name"])]
    for name, namespace, object_name in pending:
        raw = state.objects[name, namespace, object_name]
        if name == "Project":
            requested = dig(raw, "metadata", "annotations", RESOURCE_ID)
            return str(dig(raw, "status", "resourceID") or requested or "").lower()
        references = named_references(state.catalog[name], raw.get("spec") or {}, namespace, raw.get("status"))
        keys = {(field.to.kind, ref.namespace, ref.name) for field, ref in references if field.to}
        pending += sorted(key for key in keys if key in state.objects and key not in pending)
    return ""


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
                step = BIND_CLOUD_ROLE.advise(target=target, namespace=namespace, account=account, role=CLOUD_ROLE)
                cause = f"the ServiceAccount {account} could no longer write cloud objects in {target}"
                found.append(Stopped((f"Component {path_name(item)}",), cause, step))
    return found


async def _keeps_cloud_kinds(cluster: ApiClient, account: tuple[str, str], target: str, bindings: list[Raw]) -> bool:
    """An account keeps them if it may write all kinds, or has a binding to another role than edit and admin."""
    if await review_access(cluster, account, Permission("*", "*", "*", namespace=target)) is True:
        return True
    subject = {"kind": "ServiceAccount", "namespace": account[0], "name": account[1]}
    own = (item for item in bindings if meta(item)["namespace"] == target and subject in (item.get("subjects") or ()))
    return any(item["roleRef"]["name"] not in ("view", "edit", "admin") for item in own)
