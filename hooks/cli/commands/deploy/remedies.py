"""The advice of `deploy`."""

from hooks.common.advice import Remedy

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
