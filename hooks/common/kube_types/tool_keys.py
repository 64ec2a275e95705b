"""The labels, annotations and field managers by which delivery tools mark the objects that they apply."""

COMPONENT_OWNER = "component-operator.cs.sap.com/owner-id"
FLUX_KUSTOMIZATION = ("kustomize.toolkit.fluxcd.io/namespace", "kustomize.toolkit.fluxcd.io/name")
FLUX_RELEASE = ("helm.toolkit.fluxcd.io/namespace", "helm.toolkit.fluxcd.io/name")
HELM_RELEASE = ("meta.helm.sh/release-namespace", "meta.helm.sh/release-name")
MANAGED_BY = "app.kubernetes.io/managed-by"
ARGO_TRACKING_ID = "argocd.argoproj.io/tracking-id"
ARGO_INSTANCE = "argocd.argoproj.io/instance"
ARGO_INSTALLATION = "argocd.argoproj.io/installation-id"
APP_INSTANCE = "app.kubernetes.io/instance"
"""Argo CD 2 tracks objects with this label by default. Many manifests set it too."""
APPLY_SET = "applyset.kubernetes.io/part-of"
TOOL_KEYS = frozenset(
    (COMPONENT_OWNER, *FLUX_KUSTOMIZATION, *FLUX_RELEASE, *HELM_RELEASE, ARGO_TRACKING_ID, ARGO_INSTANCE, APPLY_SET)
)

ARGO_MANAGERS = ("argocd-controller", "argocd-application-controller")
SERVER_MANAGERS = ("ancient-changes", "before-first-apply")
"""The field managers to which the API server assigns the fields whose writer it no longer knows."""
KEPT_MANAGER = "kept-by-hand"
"""A field manager whose fields a Component does not remove."""
FLUX_KEPT_MANAGER = "flux-client-side-apply"
"""The field manager that Flux documents for fields that a Kustomization must not remove."""
NON_PRUNING_MANAGERS = (
    "kubectl",
    "kubectl-client-side-apply",
    "kubectl-last-applied",
    KEPT_MANAGER,
    FLUX_KEPT_MANAGER,
    "component-operator.cs.sap.com",
    "component-operator.cs.sap.com/cascade",
)
"""The field managers of kubectl and of Components. A Component asks its own question before it prunes."""
BACK_IN_SOURCE = "component-operator.cs.sap.com/back-in-source"
"""Annotation on data that is being deleted: a Component has pruned it, and has its manifest again."""
DELETION_CONFIRMED = "component-operator.cs.sap.com/deletion-confirmed"
"""Annotation on data that is being deleted, with its own UID: a person has confirmed that, so nothing asks again."""
CONFIRMED_DATA = "component-operator.cs.sap.com/confirmed-data"
"""Annotation on data that is being deleted: the list to which that confirmation is limited (`confirmed_data`)."""
CONFIRMATION_REQUIRED = "ConfirmationRequired"
"""The reason of the condition Ready of a deleted cloud object that waits only for the answer to its question."""
