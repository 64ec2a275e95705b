"""The steps that change an installation, or look at it. `OperatorSetup` chooses among them."""

from hooks.common.advice import Remedy, Tool

INSTALL = Remedy(
    "install",
    "A command needs an operator that is not installed in the cluster.",
    "To install {operators}",
    "aruba-hooks install {flags}",
)
RUN_INSTALL = Remedy(
    "run-install",
    "You installed the operator with `install`, and a part of the installation must be restored or reconfigured.",
    "{purpose}",
    "aruba-hooks install --operator {operator} --force-conflicts {flags}",
)
RUN_HELM = Remedy(
    "run-helm",
    "You installed the operator with Helm, and a part of the installation must be restored or reconfigured.",
    "{purpose}",
    "helm upgrade {release} {chart} -n {namespace} --reset-then-reuse-values {flags}",
)
FORCE_HELM_RELEASE = Remedy(
    "force-helm-release",
    "A HelmRelease of Flux installs the operator, and a part of the installation must be restored.",
    "{purpose}",
    "kubectl annotate helmreleases.helm.toolkit.fluxcd.io {name} -n {namespace} --overwrite "
    "--field-manager=flux-client-side-apply reconcile.fluxcd.io/requestedAt={time} reconcile.fluxcd.io/forceAt={time}",
)
CHANGE_VALUES = Remedy(
    "change-values",
    "A tool such as Flux or Argo CD supplies the values of the operator's chart, and a value must change.",
    "{purpose}, set {values} for the chart {chart} in {manifests}",
)
EDIT_MANIFESTS = Remedy(
    "edit-manifests",
    "You installed from plain manifests instead of the operator's chart, and a manifest must change.",
    "{purpose}, {edit} in {manifests}",
)
APPLY_AGAIN = Remedy(
    "apply-again",
    "An object of the operator's installation was changed or deleted after its manifests were applied.",
    "{purpose}, apply {manifests} again",
    shown_for=(Tool.HAND, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD),
)
APPLY_CRDS = Remedy(
    "apply-crds",
    "The operator's CRDs must be installed or updated, and the operator's chart does not manage them.",
    "{purpose}",
    "aruba-hooks manifests crds --operator {operator} {flags} | kubectl apply --server-side --force-conflicts -f -",
)
APPLY_METACONTROLLER_CRDS = Remedy(
    "apply-metacontroller-crds",
    "Metacontroller's CRDs are missing or too old.",
    "To install the CRDs of Metacontroller {version}",
    "kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/metacontroller/metacontroller/"
    "v{version}/manifests/production/metacontroller-crds-v1.yaml",
)
RESTART_LOCAL = Remedy(
    "restart-local",
    "A part of the installation in local mode was changed or deleted.",
    "To discard the data of local mode and start over, stop `aruba-hooks local` and start it again",
    destroys_data=True,
)
RUN_BOTH_LOCALLY = Remedy(
    "run-both-locally",
    "A command needs an operator, but local mode runs only the other operator.",
    "To discard the data of local mode and run both operators, stop `aruba-hooks local` and start it again with "
    "`--operator both`",
    destroys_data=True,
)
SCALE = Remedy(
    "scale",
    "An operator or Metacontroller must be started, or a competing operator must be stopped.",
    "{purpose}",
    "kubectl scale {object} --replicas={replicas}",
    first="{source}",
)
RESTART = Remedy(
    "restart",
    "`doctor` finds objects that have no status, which suggests that Metacontroller does not call the operator.",
    "To restart Metacontroller",
    "kubectl rollout restart {object}",
)
READ_LOG = Remedy(
    "read-workload-log",
    "A Pod fails, or an operator does not work. The log may show the cause.",
    "For the log of {target}",
    "kubectl logs {object} {flags}",
)
DESCRIBE_PODS = Remedy(
    "describe-pods",
    "The Pods of an operator or of Metacontroller are not ready.",
    "To see why the Pods are not ready",
    "kubectl describe pods -n {namespace} -l {selector}",
)
KEEP_EXTRA_OBJECTS = Remedy(
    "keep-extra-objects",
    "`uninstall` would delete objects with data that you have added through the chart's value `extraObjects`.",
    "To keep them",
    "aruba-hooks install --operator {operator} --values extra-objects.yaml",
    first="write the value extraObjects to extra-objects.yaml, "
    "give them the annotation helm.sh/resource-policy: keep there",
)
REMOVE_FINALIZERS = Remedy(
    "remove-finalizers",
    "You want to uninstall the Component operator, but Components still have its finalizers.",
    "To keep the applications without this operator",
    "{uninstall} aruba-hooks finalizers --remove",
    first="{first}",
)
KEEP_OPERATOR = Remedy(
    "keep-operator",
    "`helm uninstall` has failed, because Components still have the operator's finalizers. You decide to keep the "
    "operator.",
    "To keep the operator",
    "helm rollback {release} {revision} -n {namespace}",
)
DELETE_COMPONENTS = Remedy(
    "delete-all-components",
    "You want to uninstall the Component operator together with all applications, but Components still exist.",
    "To delete all applications with their data",
    "kubectl delete components.core.cs.sap.com,blueprints.core.cs.sap.com --all --all-namespaces",
    destroys_data=True,
)
