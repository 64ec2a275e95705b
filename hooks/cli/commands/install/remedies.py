"""The advice of `install`."""

from hooks.common.advice import Remedy

BIND_CLOUD_ROLE = Remedy(
    "bind-cloud-role",
    "After `install`, the ServiceAccount of a Component would lack the permission to write cloud objects.",
    "To keep that permission",
    "kubectl -n {target} create rolebinding {account}-cloud --clusterrole={role} "
    "--serviceaccount={namespace}:{account}",
)
