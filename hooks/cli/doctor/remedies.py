"""The advice of `doctor` that does not depend on how the operator was installed. `shared.setup` has the rest."""

from hooks.common.advice import Remedy

DELETE_DUPLICATE = Remedy(
    "delete-duplicate-controller",
    "A kind has two controllers.",
    "To delete the second controller",
    "kubectl delete compositecontroller {name}",
    first="{source}",
)
SUSPEND = Remedy(
    "suspend-for-downgrade",
    "An older version would run hooks.",
    "To suspend it before the downgrade",
    "kubectl component suspend {name} -n {namespace}",
)
ADD_QUOTA = Remedy(
    "add-quota",
    "A team has no quota.",
    "To add one in {namespace}",
    "kubectl create quota components -n {namespace} --hard={resource}=200",
)
TRY_STRICT = Remedy(
    "try-strict",
    "Everybody with the role edit can use the API key.",
    "To see what a strict installation would change",
    "aruba-hooks install --strict --dry-run",
)
RESTRICT = Remedy(
    "restrict-components",
    "Components are not restricted.",
    "To allow Components only in {namespaces}, with no permissions outside their Namespace",
    "aruba-hooks install --operator component {flags}",
)
ADMIT_TO_FLUX = Remedy(
    "admit-operator-to-flux",
    "Flux's NetworkPolicies block the operator.",
    "To admit the operator",
    "aruba-hooks manifests flux-policy --namespace {namespace} --flux-namespace {flux_namespace} | kubectl apply -f -",
)
