"""The steps that change an installation, or look at it. `OperatorSetup` chooses among them."""

from hooks.common.advice import Remedy, Tool

INSTALL = Remedy("install", "No operator is installed.", "To install {operators}", "aruba-hooks install {flags}")
RUN_INSTALL = Remedy(
    "run-install",
    "`install` made the release.",
    "{purpose}",
    "aruba-hooks install --operator {operator} --force-conflicts {flags}",
)
RUN_HELM = Remedy(
    "run-helm",
    "Helm made the release.",
    "{purpose}",
    "helm upgrade {release} {chart} -n {namespace} --reset-then-reuse-values {flags}",
)
FORCE_HELM_RELEASE = Remedy(
    "force-helm-release",
    "Flux made the release.",
    "{purpose}",
    "kubectl annotate helmreleases.helm.toolkit.fluxcd.io {name} -n {namespace} --overwrite "
    "--field-manager=flux-client-side-apply reconcile.fluxcd.io/requestedAt={time} reconcile.fluxcd.io/forceAt={time}",
)
CHANGE_VALUES = Remedy(
    "change-values", "Another tool has the values.", "{purpose}, set {values} for the chart {chart} in {manifests}"
)
EDIT_MANIFESTS = Remedy("edit-manifests", "No chart of ours has the field.", "{purpose}, {edit} in {manifests}")
APPLY_AGAIN = Remedy(
    "apply-again",
    "An applied part was changed.",
    "{purpose}, apply {manifests} again",
    shown_for=(Tool.HAND, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD),
)
APPLY_CRDS = Remedy(
    "apply-crds",
    "No tool manages the CRDs.",
    "{purpose}",
    "aruba-hooks manifests crds --operator {operator} {flags} | kubectl apply --server-side --force-conflicts -f -",
)
APPLY_METACONTROLLER_CRDS = Remedy(
    "apply-metacontroller-crds",
    "They are missing or too old.",
    "To install the CRDs of Metacontroller {version}",
    "kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/metacontroller/metacontroller/"
    "v{version}/manifests/production/metacontroller-crds-v1.yaml",
)
RESTART_LOCAL = Remedy(
    "restart-local",
    "Local mode was damaged.",
    "To discard the data of local mode and start over, stop `aruba-hooks local` and start it again",
    destroys_data=True,
)
SCALE = Remedy(
    "scale",
    "A workload must start or stop.",
    "{purpose}",
    "kubectl scale {object} --replicas={replicas}",
    first="{source}",
)
RESTART = Remedy("restart", "Nothing is reconciled.", "To restart Metacontroller", "kubectl rollout restart {object}")
READ_LOG = Remedy("read-workload-log", "A part fails.", "For the log of {target}", "kubectl logs {object} {flags}")
DESCRIBE_PODS = Remedy(
    "describe-pods",
    "Pods are not ready.",
    "To see why the Pods are not ready",
    "kubectl describe pods -n {namespace} -l {selector}",
)
KEEP_EXTRA_OBJECTS = Remedy(
    "keep-extra-objects",
    "`uninstall` would delete data.",
    "To keep them",
    "aruba-hooks install --operator {operator} --values extra-objects.yaml",
    first="write the value extraObjects to extra-objects.yaml, "
    "give them the annotation helm.sh/resource-policy: keep there",
)
REMOVE_FINALIZERS = Remedy(
    "remove-finalizers",
    "Components outlive their operator.",
    "To keep the applications without this operator",
    "{uninstall} aruba-hooks finalizers --remove",
    first="{first}",
)
KEEP_OPERATOR = Remedy(
    "keep-operator",
    "Helm has refused to uninstall.",
    "To keep the operator",
    "helm rollback {release} {revision} -n {namespace}",
)
DELETE_COMPONENTS = Remedy(
    "delete-all-components",
    "Components block the uninstallation.",
    "To delete all applications with their data",
    "kubectl delete components.core.cs.sap.com,blueprints.core.cs.sap.com --all --all-namespaces",
    destroys_data=True,
)
