"""The pages to which the generated descriptions of a Component's fields link."""

SPEC_GUIDES = {
    "spec.sourceRef.httpRepository": "#archives-behind-a-url",
    "spec.decryption": "../../apps/secrets.md#encrypt-a-secret-with-sops-to-keep-it-in-git",
    "spec.postBuild.substitute": "#variables",
    "spec.postBuild.substituteFrom": "#variables",
    "spec.postBuild.patches": "#patches",
    "spec.postBuild.images": "#images-labels-and-annotations",
    "spec.postBuild.components": "#how-a-folder-is-built",
    "spec.postBuild.targetNamespace": "#how-a-folder-is-built",
    "spec.postBuild.commonMetadata": "#images-labels-and-annotations",
    "spec.postBuild.syntax": "#flux-syntax",
    "spec.skipHooks": "../../apps/charts.md#hooks",
    "spec.runTests": "../../apps/charts.md#tests",
    "spec.skipCrds": "../../apps/charts.md#crds",
    "spec.serviceAccountName": "../../operate/teams.md#let-a-team-deploy",
    "spec.kubeConfig": "../../apps/other-cluster.md",
    "spec.deletePolicy": "../../operate/deletion.md#keep-objects-of-a-component",
    "spec.argoOrder": "../../apps/from-argo.md",
    "spec.rollback": "../../apps/upgrades.md#keep-a-history",
    "spec.rollback.automatic": "../../apps/upgrades.md#roll-back-automatically",
    "spec.release": "../../apps/releases.md",
    "spec.suspend": "../../incident.md",
}
"""The guide or section that shows a field in use. The links start at spec.md, which has the details of each field."""

STATUS_LINKS = {
    "status.lastHandledReconcileAt": "../annotations.md#on-a-component",
    "status.processingSince": "../spec.md#spectimeout",
    "status.history": "../../../apps/upgrades.md",
    "status.gate": "../../../apps/releases.md",
    "status.tests": "../../../apps/charts.md#tests",
    "status.keyFingerprint": "../templates.md#generated-values",
    "status.release": "../permissions.md#secrets-that-are-stored-for-a-component",
    "status.conditions": "../states.md",
    "status.details": "../../advice.md",
    "status.unconfirmed": "../../../operate/deletion.md#confirm-a-deletion",
    "status.staleSource": "../states.md#a-stale-source",
    "status.sinceReady": "../../notifications.md#what-is-reported",
    "status.state": "../states.md",
    "status.cluster": "../spec.md#speckubeconfig",
    "status.clusterID": "../../../apps/other-cluster.md#if-the-cluster-is-unreachable-or-replaced",
    "status.sourceRef": "../spec.md#pinning-a-version",
    "status.sourceWait": "../states.md#a-server-asks-to-wait",
}
"""The page that explains a field. The links start at the page of the kind."""
