"""The advice of local mode."""

from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.common.advice import Remedy

ORPHAN_BY_POLICY = Remedy(
    "orphan-by-policy",
    "Local mode has refused `kubectl delete --cascade=orphan` for a cloud object.",
    f"To keep the cloud resources of the object and its children, set {DELETE_POLICY}=orphan on the object, and delete "
    "it without --cascade=orphan",
)
