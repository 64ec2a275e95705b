"""The advice of `deploy`."""

from hooks.common.advice import Remedy

LOG_IN_TO_REGISTRY = Remedy(
    "log-in-to-registry",
    "`deploy` cannot download a chart, because the OCI registry requires a login.",
    "To store the login",
    "helm registry login {host} {flags}",
)
LOG_IN_TO_REPOSITORY = Remedy(
    "log-in-to-repository",
    "`deploy` cannot download a chart, because the Helm repository requires a login.",
    "To store the login",
    "helm repo add {name} {url} --force-update --username {user} {flags}",
)
PULL_CHART = Remedy(
    "pull-chart",
    "`deploy` cannot download a chart itself, but Helm may be able to.",
    "To get a file that you can deploy",
    "helm pull {chart}",
)
REUSE_VALUES = Remedy(
    "reuse-values",
    "`deploy` would delete data, and this run omits values that the previous run has set.",
    "To keep the earlier values, run the command again with --reuse-values",
)
DEPLOY_WITHOUT_DATA = Remedy(
    "deploy-without-data",
    "`deploy` has applied nothing, because the new version would delete objects that hold data.",
    "To delete this data, run the command again with --delete-data",
    destroys_data=True,
)
