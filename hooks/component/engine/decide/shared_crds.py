"""Lets several Components use the definitions in the folder `crds` of a chart.

One Component owns a definition, and updates it. Each other one leaves an annotation on it. The owner then does not
delete the definition, but hands it to one of them.
"""

from __future__ import annotations

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.observe.ownership import OwnerId, is_foreign, owner_of
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import DIGEST, NAME, OWNER_ID, SHARED_WITH_PREFIX
from hooks.component.model.policies import AdoptionPolicy


def user_annotations(live: Raw) -> dict[str, str]:
    """Returns the annotations of the Components that use the object without owning it."""
    return {name: text for name, text in annotations_of(live).items() if name.startswith(SHARED_WITH_PREFIX)}


def is_user(live: Raw, owner: OwnerId) -> bool:
    return SHARED_WITH_PREFIX + owner.label in user_annotations(live)


def uses_without_owning(dependent: Dependent, live: Raw, owner: OwnerId) -> bool:
    """Says whether the definition stays with its owner. `always` takes it once, so that two Components do not fight."""
    if not dependent.shared or not is_foreign(live, owner):
        return False
    return dependent.adoption is AdoptionPolicy.IF_UNOWNED or is_user(live, owner)


def join_patch(owner: OwnerId) -> Raw:
    return {"annotations": {SHARED_WITH_PREFIX + owner.label: owner.text}}


def leave_patch(owner: OwnerId) -> Raw:
    return {"annotations": {SHARED_WITH_PREFIX + owner.label: None}}


def handover_patch(live: Raw) -> Raw:
    """Without the digest, the next owner applies its own manifest. It adds the finalizer again, if it still exists."""
    name, text = min(user_annotations(live).items())
    return {
        "labels": {OWNER_ID: name.removeprefix(SHARED_WITH_PREFIX)},
        "annotations": {OWNER_ID: text, name: None, DIGEST: None},
        "finalizers": [finalizer for finalizer in live["metadata"].get("finalizers") or () if finalizer != NAME]
        or None,
    }


def with_users(dependent: Dependent, live: Raw, owner: OwnerId) -> Dependent:
    """Returns the manifest for an update, which would otherwise remove the annotations of the users."""
    annotations = {
        name: text for name, text in user_annotations(live).items() if name != SHARED_WITH_PREFIX + owner.label
    }
    if dependent.shared and is_foreign(live, owner):
        annotations[SHARED_WITH_PREFIX + live["metadata"]["labels"][OWNER_ID]] = owner_of(live)
    return dependent.with_annotations(annotations) if annotations else dependent
