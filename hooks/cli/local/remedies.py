"""The advice of local mode."""

from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.common.advice import Remedy

ORPHAN_BY_POLICY = Remedy(
    "orphan-by-policy",
    "Local mode has refused `kubectl delete --cascade=orphan` for a cloud object.",
    f"To keep all cloud resources, set {DELETE_POLICY}=orphan on it, and delete it without --cascade=orphan",
)
