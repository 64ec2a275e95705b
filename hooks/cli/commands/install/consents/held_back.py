"""Finds the objects that the former restrictions hold back.

A status is not enough: an object may be suspended or new, or report another problem first.
"""

from collections import defaultdict
from collections.abc import Iterator

from hooks.aruba.model.annotations import DELETE_POLICY, MOVED_FROM, RESOURCE_ID, RESOURCE_TENANT, is_copy
from hooks.cli.commands.install.consents.former import (
    ADOPTION_IN,
    PRIVILEGED_KINDS,
    REASONS,
    REFERENCES_FROM,
    SOURCE_USERS,
    TENANTS,
    UPGRADE_GUIDE,
    FormerState,
    annotation_of,
    is_listed,
)
from hooks.cli.commands.install.stopped import Stopped
from hooks.cli.connection.cluster import meta, path_name
from hooks.cli.inspection.teams import find_source
from hooks.cli.objects.views import ObjectKey
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import dig

_CLOUD_STEP = f"Give the consent, correct them, or remove them and keep their cloud resources ({UPGRADE_GUIDE})"
_COMPONENT_STEP = f"Give them a source that they may use ({UPGRADE_GUIDE})"


def find_held_back(former: FormerState) -> list[Stopped]:
    names: dict[tuple[str, str], list[str]] = defaultdict(list)
    for key, item in former.cloud_objects.items():
        is_leaving = meta(item).get("deletionTimestamp") and annotation_of(item, DELETE_POLICY) == "orphan"
        if not is_leaving and (cause := next(_find_causes(former, key), "")):
            names[cause, _CLOUD_STEP].append(f"{key.kind} {path_name(item)}")
    for item in former.components if former.settings.get("cross-namespace-sources") == "false" else ():
        source, own = find_source(item), meta(item)["namespace"]
        if source and source.namespace != own and not is_listed(former.shared_sources.get(source), SOURCE_USERS, own):
            names[f"they may not use {source}", _COMPONENT_STEP].append(f"Component {path_name(item)}")
    return [Stopped(tuple(found), cause, step) for (cause, step), found in names.items()]


def _find_causes(former: FormerState, key: ObjectKey) -> Iterator[str]:
    item = former.cloud_objects[key]
    if former.settings.get("tenant-policy") == "namespace":
        for tenant in filter(None, (_tenant_of(former, key), annotation_of(item, RESOURCE_TENANT))):
            if not former.has_consent(key.namespace, TENANTS, tenant):
                yield f"Namespace {key.namespace} does not list the tenant {tenant}"
    for target in former.references(key):
        yield from _check_reference(former, key, target)
    if _asks_to_adopt(former, key) and not _may_adopt(former, key):
        yield f"Namespace {key.namespace} may not adopt in their project"
    for condition in dig(item, "status", "conditions") or ():
        if condition.get("reason") in REASONS:
            yield f"they report {condition['reason']}"


def _check_reference(former: FormerState, key: ObjectKey, target: ObjectKey) -> Iterator[str]:
    policy, item = former.settings.get("reference-policy"), former.cloud_objects.get(target)
    if policy == "same-tenant" and item and _tenant_of(former, target) != _tenant_of(former, key):
        yield "they refer to an object of another tenant"
    if target.namespace == key.namespace:
        return
    needs_consent = policy == "granted" or key.kind in PRIVILEGED_KINDS
    if needs_consent and not former.has_consent(target.namespace, REFERENCES_FROM, key.namespace):
        yield f"Namespace {target.namespace} does not allow references from {key.namespace}"
    needs_own_consent = former.settings.get("database-consent") == "true" and former.catalog[target.kind].own_consent
    if needs_own_consent and not is_listed(item, REFERENCES_FROM, key.namespace):
        yield f"{target} does not allow references from {key.namespace}"


def _tenant_of(former: FormerState, key: ObjectKey) -> str:
    return str(dig(former.cloud_objects[key], "spec", "tenant") or dig(former.project_of(key), "spec", "tenant") or "")


def _asks_to_adopt(former: FormerState, key: ObjectKey) -> bool:
    """Whether the next lookup may find a resource that the object has not created."""
    item = former.cloud_objects[key]
    if dig(item, "status", "resourceID"):
        return False
    earlier_namespace, _, _ = annotation_of(item, MOVED_FROM).rpartition("/")
    is_restored = is_copy(ObjectMeta.model_validate(meta(item)))
    is_named = annotation_of(item, RESOURCE_ID) or earlier_namespace not in ("", key.namespace)
    return bool(is_named or is_restored or former.adoption_policy(key) in ("if-unowned", "always"))


def _may_adopt(former: FormerState, key: ObjectKey) -> bool:
    scope = former.settings.get("adoption-scope", "any")
    if scope == "any" and key.kind not in PRIVILEGED_KINDS:
        return True
    project = former.project_of(key)
    project_id = str(dig(project, "status", "resourceID") or annotation_of(project, RESOURCE_ID)).lower()
    return scope != "none" and former.has_consent(key.namespace, ADOPTION_IN, project_id)
