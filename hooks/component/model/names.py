"""Names of the API, and of the labels and annotations that dependents carry. Users and other tools rely on them."""

import re
from typing import Literal

OBJECT_NAME = re.compile(r"[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")

GROUP = "core.cs.sap.com"
VERSION = "v1alpha1"
API_VERSION = f"{GROUP}/{VERSION}"

SAP_OPERATOR_NAME = "component-operator.cs.sap.com"
"""Field manager, source of Events, and the finalizer on CRDs and APIServices that a Component manages."""
PREFIX = f"{SAP_OPERATOR_NAME}/"
RESULT_FINALIZER = f"{PREFIX}result"
"""The finalizer on a Job or Pod until its result is stored. These kinds refuse a finalizer without a slash."""
FINALIZERS = (SAP_OPERATOR_NAME, RESULT_FINALIZER)

OWNER_ID = f"{PREFIX}owner-id"
"""Label with the hashed ID of the owner, and annotation with the readable one."""
DIGEST = f"{PREFIX}digest"
"""Annotation with the digest of the manifest that was applied last."""

ADOPTION_POLICY = f"{PREFIX}adoption-policy"
RECONCILE_POLICY = f"{PREFIX}reconcile-policy"
UPDATE_POLICY = f"{PREFIX}update-policy"
DELETE_POLICY = f"{PREFIX}delete-policy"
APPLY_ORDER = f"{PREFIX}apply-order"
DELETE_ORDER = f"{PREFIX}delete-order"
PURGE_ORDER = f"{PREFIX}purge-order"
REAPPLY_INTERVAL = f"{PREFIX}reapply-interval"
STATUS_HINT = f"{PREFIX}status-hint"
MOVED = f"{PREFIX}moved"
"""On a manifest: another Component has the object now, so this one gives it up."""
PRUNE = f"{PREFIX}prune"
"""On a Component: asks for consent before objects with data are pruned."""
RESOURCE_POLICY = "helm.sh/resource-policy"
HOOK = "helm.sh/hook"
ARGO_HOOK, ARGO_WAVE = "argocd.argoproj.io/hook", "argocd.argoproj.io/sync-wave"
HOOK_WEIGHT = "helm.sh/hook-weight"
HOOK_DELETE_POLICY = "helm.sh/hook-delete-policy"
HOOK_RUN = f"{PREFIX}hook-run"
"""On the object of a hook: the ID of the run that has made it."""
WANTED_REPLICAS = f"{PREFIX}wanted-replicas"
"""On a StatefulSet that is not scaled down because of its PVCs: the number in its manifest."""
SHARED_WITH_PREFIX = f"shared-with.{PREFIX}"
"""On a CRD: precedes the hashed ID of each further Component that uses it."""
DRIFT = f"{PREFIX}drift"
"""On a manifest, or on a Component for all its manifests."""
RESTART_POLICY = f"{PREFIX}restart-policy"
"""On a manifest, or on a Component for all its workloads."""
CONFIG_DIGESTS = f"{PREFIX}config-digests"
"""On a workload with a restart policy: a digest of each ConfigMap and Secret that its Pods use."""
RESTARTED_FOR = f"{PREFIX}restarted-for"
"""In the Pod template of such a workload: gets a new value when one of these digests changes."""
CLUSTER = f"{PREFIX}cluster"
"""On a Component: confirms that it moves to this cluster."""
CONFIRM = f"{PREFIX}confirm"
"""On a Component: confirms one step that loses something. The status names the value."""
APPROVE = f"{PREFIX}approve"
"""On a Component: approves the release that waits at its gate. It starts no revision."""
RESTORED_PREFIX = "restored:"
"""Precedes the fingerprint from a backup in the annotation `confirm`."""
RECONCILE_AT = f"{PREFIX}reconcile-at"
"""On a Component: each new value asks to apply all objects again."""
TEST_AT = f"{PREFIX}test-at"
"""On a Component: each new value asks to run the chart's tests. Unlike other annotations, it starts no revision."""
INTEGER_VALUES = f"{PREFIX}integer-values"
"""On a Component: the keys in `spec.values` whose numbers templates get as integers, as from Helm's --set."""
ROLLBACK = f"{PREFIX}rollback"
"""On a Component: the revision to go back to. Any text after an @ tells two requests for it apart."""
UNDELETE = f"{PREFIX}undelete"
"""On a Component while the command `undelete` replaces it: nothing is applied or deleted."""
PARENT_ROLLBACK = f"{PREFIX}parent-rollback"
"""Label on a Component while its parent is rolled back. Unlike an annotation, it starts no revision."""
DROPPED = f"{PREFIX}dropped"
"""Label on a Component that its parent no longer has: other Components of its Namespace may take over its objects."""
ROOT = f"{PREFIX}root"
"""Label on a Component whose manifest a Component below it applies. That one does not count as its parent."""
WOKEN = f"{PREFIX}woken"
"""Label on a Component: the time and the cause of its last wake-up. Each new value starts a pass."""
HAS_DEPENDERS = f"{PREFIX}has-dependers"
"""Label on a Component that others depend on, or once did: its own hashed name."""
DEPENDS_ON_PREFIX = f"depends-on.{PREFIX}"
"""Labels on a Component: precedes the hashed name of each dependency."""
WAKE_LABELS = (WOKEN, HAS_DEPENDERS, DEPENDS_ON_PREFIX, PARENT_ROLLBACK, DROPPED, ROOT)
"""The beginnings of the labels that the operator writes on Components."""
WATCHES_DELETION = f"{PREFIX}watches-deletion"
"""Label of a Lease that shows when a workload is deleted, and annotation that names the Component and the workload."""
STORED_FOR = f"{PREFIX}stored-for"
"""Label of the Leases that the operator keeps for a Component: the hashed name of that Component."""
PRIVILEGED_INPUT = f"{PREFIX}privileged-input"
"""Label of an object that a Component without a ServiceAccount reads. An admission policy guards such an object."""
INPUT_MANAGER = "component-operator-inputs"
"""The field manager of that label. As `SAP_OPERATOR_NAME`, a Component that applies the object would remove it."""
DISABLE_SUBSTITUTION = f"{PREFIX}disableSubstitution"
MANIFEST_ANNOTATIONS = (
    ADOPTION_POLICY,
    RECONCILE_POLICY,
    UPDATE_POLICY,
    DELETE_POLICY,
    APPLY_ORDER,
    DELETE_ORDER,
    PURGE_ORDER,
    REAPPLY_INTERVAL,
    STATUS_HINT,
    MOVED,
    DRIFT,
    RESTART_POLICY,
    DISABLE_SUBSTITUTION,
)
"""The annotations with which a manifest says how its own object is treated."""
FLUX_SUBSTITUTE = "kustomize.toolkit.fluxcd.io/substitute"
"""An object is not substituted if this label or annotation has the value `disabled`."""
DISABLE_EVENTS = f"{PREFIX}disable-events"
"""On a Component: no Events on its dependents."""
ROUTINE_EVENT = f"{GROUP}/routine"
"""Label of a Normal Event that a Component gets only with the setting `events: all`."""

Profile = Literal["recommended-v1"]
"""The values of `spec.profile`. `profiles` says what they stand for."""

LOCAL = "local"
"""The value of `status.cluster` if the objects are in the Component's own cluster."""
