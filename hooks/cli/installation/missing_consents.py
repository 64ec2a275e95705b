"""Finds the existing cloud objects that new restrictions would stop, with the annotations that they lack."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS, ALLOWED_TENANTS, Grants
from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import REFERENCE_GRANTS, RESOURCE_ID, RESOURCE_TENANT
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.remedies import GRANT, GRANT_BY_ID
from hooks.cli.connection.cluster import ApiClient, meta, path_name
from hooks.cli.objects.object_client import require
from hooks.common.advice import Advice, ObjectName, Subject
from hooks.common.kube_types.objects import Raw, dig


class Stopped(NamedTuple):
    """Objects that would stop working for one cause, and the step that prevents it. Each name begins with its kind."""

    names: tuple[str, ...]
    cause: str
    step: Advice | str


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


async def find_stopped_cloud_objects(cluster: ApiClient, changed: Mapping[str, str]) -> list[Stopped]:
    """`changed` has the new values of the settings that change. Raises `CommandError` if something cannot be listed."""
    catalog = discover()
    listed = await cluster.list_kinds(catalog, slim=True)
    objects = {
        (kind, meta(item)["namespace"], meta(item)["name"]): item
        for kind, items in listed.items()
        for item in require(items, f"cannot list the {kind} objects") or ()
    }
    namespaces = require(await cluster.list_items("/api/v1/namespaces", slim=True), "cannot list the Namespaces") or ()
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
    if not all(entries):  # the ID of a project is not known
        return Stopped(names, first.cause, GRANT_BY_ID.advise(namespace=first.subject.key.name))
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
        project = _find_project_id(kind, item, state)
        if project not in state.grants(own).adoptable:
            yield _Consent(state.subject(own), ADOPTION_GRANTS, project, "they have not adopted their resources yet")
    if changed.get("tenant-policy") == "namespace":
        named = dig(item, "spec", "tenant") or dig(_find_project(kind, item, state), "spec", "tenant")
        for tenant in (named, annotations.get(RESOURCE_TENANT)):
            if tenant and tenant not in state.grants(own).tenants:
                cause = f"Namespace {own} does not list their tenant"
                yield _Consent(state.subject(own), ALLOWED_TENANTS, tenant, cause)


def _find_project_id(kind: Kind, item: Raw, state: _Cluster) -> str:
    project = _find_project(kind, item, state)
    requested = dig(project, "metadata", "annotations", RESOURCE_ID)
    return str(dig(project, "status", "resourceID") or requested or "").lower()


def _find_project(kind: Kind, item: Raw, state: _Cluster) -> Raw | None:
    """Follows the references of an object up to its Project."""
    pending = [(str(kind), meta(item)["namespace"], meta(item)["name"])]
    for name, namespace, object_name in pending:
        raw = state.objects[name, namespace, object_name]
        if name == "Project":
            return raw
        references = named_references(state.catalog[name], raw.get("spec") or {}, namespace, raw.get("status"))
        keys = {(field.to.kind, ref.namespace, ref.name) for field, ref in references if field.to}
        pending += sorted(key for key in keys if key in state.objects and key not in pending)
    return None


def advise_consent(subject: Subject, annotation: str, entries: Sequence[str]) -> Advice:
    """Returns the command that adds entries to the list in an annotation, and keeps the existing ones."""
    existing = (entry.strip() for entry in subject.annotations.get(annotation, "").split(","))
    value = ",".join(dict.fromkeys(filter(None, (*existing, *entries))))
    return GRANT.advise(subject, key=annotation, value=value)
