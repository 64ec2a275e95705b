"""Treats the CRDs in the folder `crds` of a chart as shared property of the cluster.

A CRD that another installer has created or replaced is left as it is, because the chart's copy may be older.

One Component owns a CRD and updates it. Every other Component that uses the CRD adds an annotation to it. The owner
then does not delete the CRD, but hands it over to one of these users.
"""

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.fields.managed_fields import HELM_MANAGERS, entries_with
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import DIGEST, OWNER_ID, SAP_OPERATOR_NAME, SHARED_WITH_PREFIX
from hooks.component.model.owners import OwnerId, has_former_label, has_owner, is_foreign, owner_of
from hooks.component.model.policies import AdoptionPolicy


def user_annotations(live: Raw) -> dict[str, str]:
    """Returns the annotations of the Components that use the object without owning it."""
    return {name: text for name, text in annotations_of(live).items() if name.startswith(SHARED_WITH_PREFIX)}


def is_shared_with(live: Raw, owner: OwnerId) -> bool:
    return SHARED_WITH_PREFIX + owner.label in user_annotations(live)


def uses_shared_crd(dependent: Dependent, live: Raw, owner: OwnerId) -> bool:
    """Says whether the CRD stays somebody else's. `always` takes it from a Component only once, to avoid a fight."""
    if not dependent.is_chart_crd:
        return False
    is_default = dependent.adoption is AdoptionPolicy.IF_UNOWNED
    if is_foreign(live, owner):
        return (is_default and not has_former_label(live, owner)) or is_shared_with(live, owner)
    is_from_helm = dependent.continues_helm and _managers_of_versions(live).keys() <= set(HELM_MANAGERS)
    return is_default and (is_replaced_by_other_installer(live) if has_owner(live) else not is_from_helm)


def is_replaced_by_other_installer(live: Raw) -> bool:
    """Says whether somebody else has written the CRD's versions. A restore writes the operator's annotation too."""
    managers = _managers_of_versions(live)
    is_restored = any(
        dig(fields, "f:metadata", "f:annotations", f"f:{DIGEST}") is not None for fields in managers.values()
    )
    return bool(managers) and SAP_OPERATOR_NAME not in managers and not is_restored


def _managers_of_versions(live: Raw) -> dict[str, Raw]:
    return {str(entry.get("manager")): entry["fieldsV1"] for entry in entries_with(live, "spec", "versions")}


def may_differ(dependent: Dependent, live: Raw) -> bool:
    """Says whether a CRD has other schemas than the manifest. That is assumed if its spec was not read."""

    def schemas(crd: Raw) -> dict[str, object]:
        return {version.get("name"): version.get("schema") for version in dig(crd, "spec", "versions") or ()}

    return schemas(dependent.body) != schemas(live)


def join_patch(owner: OwnerId) -> Raw:
    return {"annotations": {SHARED_WITH_PREFIX + owner.label: owner.text}}


def leave_patch(owner: OwnerId) -> Raw:
    return {"annotations": {SHARED_WITH_PREFIX + owner.label: None}}


def handover_patch(live: Raw) -> Raw:
    """Returns the patch that makes a user the owner. It removes digest and finalizer, so that the new owner applies."""
    name, text = min(user_annotations(live).items())
    finalizers = [entry for entry in live["metadata"].get("finalizers") or () if entry != SAP_OPERATOR_NAME]
    return {
        "labels": {OWNER_ID: name.removeprefix(SHARED_WITH_PREFIX)},
        "annotations": {OWNER_ID: text, name: None, DIGEST: None},
        "finalizers": finalizers or None,
    }


def with_users(dependent: Dependent, live: Raw, owner: OwnerId) -> Dependent:
    """Returns the manifest for an update, which would otherwise remove the annotations of the users."""
    annotations = {key: text for key, text in user_annotations(live).items() if key != SHARED_WITH_PREFIX + owner.label}
    if dependent.is_chart_crd and is_foreign(live, owner):
        annotations[SHARED_WITH_PREFIX + live["metadata"]["labels"][OWNER_ID]] = owner_of(live)
    return dependent.with_annotations(annotations) if annotations else dependent
