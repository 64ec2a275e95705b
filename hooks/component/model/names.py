"""Names of the API, and of the labels and annotations that dependents carry. Users and other tools rely on them."""

from __future__ import annotations

import re

OBJECT_NAME = re.compile(r"[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")

GROUP = "core.cs.sap.com"
VERSION = "v1alpha1"
API_VERSION = f"{GROUP}/{VERSION}"

NAME = "component-operator.cs.sap.com"
"""Field manager, source of Events, and the finalizer on CRDs and APIServices that a Component manages."""
PREFIX = f"{NAME}/"
RESULT = f"{PREFIX}result"
"""The finalizer on a Job or Pod until its result is stored. These kinds refuse a finalizer without a slash."""
FINALIZERS = (NAME, RESULT)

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
HOOK_WEIGHT = "helm.sh/hook-weight"
HOOK_DELETE_POLICY = "helm.sh/hook-delete-policy"
HOOK_RUN = f"{PREFIX}hook-run"
"""On the object of a hook: the ID of the run that has made it."""
SHARED_WITH = f"shared-with.{PREFIX}"
"""On a definition, before the hashed ID of each further Component that needs it."""
DRIFT = f"{PREFIX}drift"
"""On a manifest, or on a Component for all its manifests."""
CLUSTER = f"{PREFIX}cluster"
"""On a Component: confirms that it moves to this cluster."""
CONFIRM = f"{PREFIX}confirm"
"""On a Component: confirms one step that loses something. The status names the value."""
RECONCILE_AT = f"{PREFIX}reconcile-at"
"""On a Component: each new value asks to apply all objects again."""
ROLLBACK = f"{PREFIX}rollback"
"""On a Component: the revision to go back to. Any text after an @ tells two requests for it apart."""
DISABLE_SUBSTITUTION = f"{PREFIX}disableSubstitution"
DISABLE_EVENTS = f"{PREFIX}disable-events"
"""On a Component: no Events on its dependents."""
