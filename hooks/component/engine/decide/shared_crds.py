"""Lets several Components share the CRDs in the folder `crds` of a chart.

One Component owns a CRD and updates it. Every other Component that uses the CRD adds an annotation to it. The owner
then does not delete the CRD, but hands it over to one of these users.
"""

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.observe.ownership import OwnerId, is_foreign, owner_of
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import DIGEST, OWNER_ID, SAP_OPERATOR_NAME, SHARED_WITH_PREFIX
from hooks.component.model.policies import AdoptionPolicy


def user_annotations(live: Raw) -> dict[str, str]:
    """Returns the annotations of the Components that use the object without owning it."""
    return {name: text for name, text in annotations_of(live).items() if name.startswith(SHARED_WITH_PREFIX)}


def is_shared_with(live: Raw, owner: OwnerId) -> bool:
    return SHARED_WITH_PREFIX + owner.label in user_annotations(live)


def uses_shared_crd(dependent: Dependent, live: Raw, owner: OwnerId) -> bool:
    """Says whether another Component remains the CRD's owner. `always` adopts it only once, to avoid a fight."""
    if not dependent.is_chart_crd or not is_foreign(live, owner):
        return False
    return dependent.adoption is AdoptionPolicy.IF_UNOWNED or is_shared_with(live, owner)


def join_patch(owner: OwnerId) -> Raw:
    return {"annotations": {SHARED_WITH_PREFIX + owner.label: owner.text}}


def leave_patch(owner: OwnerId) -> Raw:
    return {"annotations": {SHARED_WITH_PREFIX + owner.label: None}}


def handover_patch(live: Raw) -> Raw:
    """Returns the patch that makes a user the owner. It removes digest and finalizer, so that the new owner applies."""
    name, text = min(user_annotations(live).items())
    return {
        "labels": {OWNER_ID: name.removeprefix(SHARED_WITH_PREFIX)},
        "annotations": {OWNER_ID: text, name: None, DIGEST: None},
        "finalizers": [
            finalizer for finalizer in live["metadata"].get("finalizers") or () if finalizer != SAP_OPERATOR_NAME
        ]
        or None,
    }


def with_users(dependent: Dependent, live: Raw, owner: OwnerId) -> Dependent:
    """Returns the manifest for an update, which would otherwise remove the annotations of the users."""
    annotations = {key: text for key, text in user_annotations(live).items() if key != SHARED_WITH_PREFIX + owner.label}
    if dependent.is_chart_crd and is_foreign(live, owner):
        annotations[SHARED_WITH_PREFIX + live["metadata"]["labels"][OWNER_ID]] = owner_of(live)
    return dependent.with_annotations(annotations) if annotations else dependent
