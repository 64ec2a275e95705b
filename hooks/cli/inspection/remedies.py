"""The advice of `doctor` that does not depend on how the operator was installed. `installation.setup` has the rest."""

from hooks.common.advice import Remedy

DELETE_DUPLICATE = Remedy(
    "delete-duplicate-controller",
    "`doctor` finds two CompositeControllers for the same kind.",
    "To delete the second controller",
    "kubectl delete compositecontroller {name}",
    first="{source}",
)
ADD_QUOTA = Remedy(
    "add-quota",
    "`doctor` finds a team's Namespace in which no quota limits the number of Components.",
    "To add one in {namespace}",
    "kubectl create quota components -n {namespace} --hard={resource}=200",
)
ADMIT_TO_FLUX = Remedy(
    "admit-operator-to-flux",
    "`doctor` finds that Flux's NetworkPolicies prevent the operator from downloading sources.",
    "To admit the operator",
    "aruba-hooks manifests flux-policy --namespace {namespace} --flux-namespace {flux_namespace} | kubectl apply -f -",
)
