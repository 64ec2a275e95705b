"""The advice of `install`."""

from hooks.common.advice import Remedy

BIND_CLOUD_ROLE = Remedy(
    "bind-cloud-role",
    "In a strict installation, a Component could no longer write its cloud objects.",
    "To keep that permission",
    "kubectl -n {target} create rolebinding {account}-cloud --clusterrole={role} "
    "--serviceaccount={namespace}:{account}",
)
