"""The advice for a chart that cannot be downloaded."""

from hooks.common.advice import Remedy

LOG_IN_TO_REGISTRY = Remedy(
    "log-in-to-registry",
    "A command cannot download a chart, because the OCI registry requires a login.",
    "To store the login",
    "helm registry login {host} {flags}",
)
LOG_IN_TO_REPOSITORY = Remedy(
    "log-in-to-repository",
    "A command cannot download a chart, because the Helm repository requires a login.",
    "To store the login",
    "helm repo add {name} {url} --force-update --username {user} {flags}",
)
NAME_USER_OF_REPOSITORY = Remedy(
    "name-user-of-repository",
    "A Helm repository requires a login, and Helm has no user name for it.",
    "To store the login, add {url} with the command helm repo add, and pass your user name in --username",
)
PULL_CHART = Remedy(
    "pull-chart",
    "A command cannot download a chart itself, but Helm may be able to.",
    "To get a file that you can deploy",
    "helm pull {chart}",
)
