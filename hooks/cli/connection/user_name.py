"""Asks the API server who the user is, as `kubectl auth whoami` does."""

from hooks.cli.connection.cluster import CommandClient
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import if_readable

_API_VERSION = "authentication.k8s.io/v1"


async def read_user_name(cluster: CommandClient) -> str | None:
    """Returns the name that admission policies see, or None if the API server does not tell.

    With impersonation, such as `--as`, it is the name of the impersonated user.
    """
    review = {"apiVersion": _API_VERSION, "kind": "SelfSubjectReview"}
    response = await if_readable(cluster.post(f"/apis/{_API_VERSION}/selfsubjectreviews", review))
    name = dig(response, "status", "userInfo", "username")
    return name if isinstance(name, str) and name else None
