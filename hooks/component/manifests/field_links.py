"""The pages to which the generated descriptions of a Component's fields link."""

_PINNING = "../../apps/sources.md#pinning-a-version"
_VALUES = "../../apps/sources.md#values"
_FLUX_SYNTAX = "../../apps/kustomize.md#flux-syntax"

SPEC_GUIDES = {
    "spec.sourceRef": "../../apps/sources.md",
    "spec.sourceRef.httpRepository": "../../apps/sources.md#archives-behind-a-url",
    "spec.revision": _PINNING,
    "spec.digest": _PINNING,
    "spec.values": _VALUES,
    "spec.valuesFiles": _VALUES,
    "spec.valuesFrom": _VALUES,
    "spec.decryption": "../../apps/secrets.md#encrypt-a-secret-with-sops-to-keep-it-in-git",
    "spec.postBuild": "../../apps/kustomize.md#change-objects-with-postbuild",
    "spec.postBuild.substitute": "../../apps/kustomize.md#variables",
    "spec.postBuild.substituteFrom": "../../apps/kustomize.md#variables",
    "spec.postBuild.patches": "../../apps/kustomize.md#patches",
    "spec.postBuild.images": "../../apps/kustomize.md#images",
    "spec.postBuild.components": _FLUX_SYNTAX,
    "spec.postBuild.targetNamespace": _FLUX_SYNTAX,
    "spec.postBuild.commonMetadata": "../../apps/kustomize.md#labels-and-annotations",
    "spec.postBuild.syntax": _FLUX_SYNTAX,
    "spec.skipHooks": "../../apps/charts.md#hooks",
    "spec.runTests": "../../apps/charts.md#tests",
    "spec.skipCrds": "../../apps/charts.md#crds",
    "spec.dependencies": "../../apps/order.md#dependencies-dependson-in-flux",
    "spec.serviceAccountName": "../../operate/teams.md#let-a-team-deploy",
    "spec.kubeConfig": "../../apps/other-cluster.md",
    "spec.adoptionPolicy": "../../apps/drift.md#existing-objects",
    "spec.updatePolicy": "../../apps/drift.md#how-objects-are-updated",
    "spec.ignoreFields": "../../apps/drift.md#ignoring-fields",
    "spec.deletePolicy": "../../operate/deletion.md#keep-objects-of-a-component",
    "spec.wait": "../../apps/order.md#stop-waiting",
    "spec.healthCheckExprs": "../../apps/order.md#define-readiness-yourself",
    "spec.bundledHealthChecks": "../../apps/order.md#objects-of-other-operators",
    "spec.argoOrder": "../../apps/from-argo.md",
    "spec.retries": "../../apps/upgrades.md#retry-a-failed-release",
    "spec.rollback": "../../apps/upgrades.md#keep-a-history",
    "spec.rollback.automatic": "../../apps/upgrades.md#roll-back-automatically",
    "spec.release": "../../apps/releases.md",
    "spec.reapplyInterval": "../../apps/drift.md",
    "spec.suspend": "../../incident.md",
}
"""The guide that shows a field in use. The links start at spec.md, which has the details of each field."""

STATUS_LINKS = {
    "status.lastHandledReconcileAt": "../annotations.md#on-a-component",
    "status.processingSince": "../spec.md#spectimeout",
    "status.history": "../../../apps/upgrades.md",
    "status.gate": "../../../apps/releases.md",
    "status.tests": "../../../apps/charts.md#tests",
    "status.keyFingerprint": "../templates.md#generated-values",
    "status.release": "../release.md",
    "status.conditions": "../states.md",
    "status.details": "../../advice.md",
    "status.unconfirmed": "../../../operate/deletion.md#confirm-a-deletion",
    "status.staleSource": "../states.md#a-stale-source",
    "status.sinceReady": "../../../operate/monitor.md#what-is-reported",
    "status.state": "../states.md",
    "status.cluster": "../spec.md#speckubeconfig",
    "status.clusterID": "../../../apps/other-cluster.md#if-the-cluster-is-unreachable-or-replaced",
    "status.sourceRef": "../../../apps/sources.md#pinning-a-version",
    "status.sourceWait": "../states.md#a-server-asks-to-wait",
}
"""The page that explains a field. The links start at the page of the kind."""
