"""Reads the labels and annotations of Flux, Helm and Argo CD on a manifest or on a live object.

What users have told their previous tool still counts. docs/reference/component-operator/annotations.md has the table.
"""

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.helm import annotation_values, annotations_of
from hooks.component.model.kinds import JOB
from hooks.component.model.names import ARGO_HOOK, RESOURCE_POLICY
from hooks.component.model.policies import UpdatePolicy

FLUX_PRUNE = "kustomize.toolkit.fluxcd.io/prune"
FLUX_RECONCILE = "kustomize.toolkit.fluxcd.io/reconcile"
FLUX_SSA = "kustomize.toolkit.fluxcd.io/ssa"
FLUX_DRIFT = "helm.toolkit.fluxcd.io/driftDetection"
ARGO_OPTIONS = "argocd.argoproj.io/sync-options"
PROTECTING_KEYS = (RESOURCE_POLICY, FLUX_PRUNE, ARGO_OPTIONS)
"""The labels and annotations that can protect an object from deletion."""
_KEEPING_KEYS = frozenset({*PROTECTING_KEYS, FLUX_RECONCILE, FLUX_SSA})
CREATE_ONLY = {FLUX_SSA: "IfNotPresent"}


def forbids_deletion(obj: Raw, deleting: bool) -> bool:
    """Says whether the object must be kept when its Component is deleted, or else when it is pruned."""
    meta = obj["metadata"]
    if _KEEPING_KEYS.isdisjoint(meta.get("labels") or ()) and _KEEPING_KEYS.isdisjoint(meta.get("annotations") or ()):
        return False  # each plan asks this several times for each object
    helm_keeps = "keep" in str(annotations_of(obj).get(RESOURCE_POLICY, "")).lower()
    flux_keeps = _has_flux_value(obj, FLUX_PRUNE, "disabled") or is_paused(obj)
    return helm_keeps or flux_keeps or _has_argo_option(obj, deleting, "false")


def requires_confirmation(obj: Raw, deleting: bool) -> bool:
    """Says whether the object may be deleted with its Component, or else be pruned, only after a confirmation."""
    return _has_argo_option(obj, deleting, "confirm")


def is_paused(obj: Raw) -> bool:
    """Says whether the object must be neither applied nor deleted."""
    return _has_flux_value(obj, FLUX_RECONCILE, "disabled") or _has_flux_value(obj, FLUX_SSA, "ignore")


def is_skipped(manifest: Raw) -> bool:
    """Says whether the manifest must not be applied."""
    return is_paused(manifest) or "skip" in annotation_values(manifest, ARGO_HOOK)


def is_create_only(obj: Raw) -> bool:
    return _has_flux_value(obj, FLUX_SSA, "ifnotpresent")


def ignores_drift(obj: Raw) -> bool:
    return _has_flux_value(obj, FLUX_DRIFT, "disabled")


def update_policy(manifest: Raw) -> UpdatePolicy | None:
    if _has_flux_value(manifest, FLUX_SSA, "merge"):
        return UpdatePolicy.SSA_MERGE
    options = annotation_values(manifest, ARGO_OPTIONS)
    if options and Key.of(manifest)[:2] == JOB:  # a PUT of a Job always fails, because it lacks the generated selector
        return UpdatePolicy.RECREATE if "force=true" in options else None
    return UpdatePolicy.REPLACE if "replace=true" in options else None


def _has_flux_value(obj: Raw, name: str, value: str) -> bool:
    """Checks a label or an annotation of Flux, which accepts both and ignores the case of the value."""
    meta = obj["metadata"]
    for entries in (meta.get("labels"), meta.get("annotations")):  # much faster than `any`, and called very often
        if entries and name in entries and str(entries[name]).lower() == value:
            return True
    return False


def _has_argo_option(obj: Raw, deleting: bool, value: str) -> bool:
    return f"{'delete' if deleting else 'prune'}={value}" in annotation_values(obj, ARGO_OPTIONS)
