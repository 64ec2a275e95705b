"""The advice of `remove`."""

from hooks.cli.shared.remedies import APPLYING_TOOLS
from hooks.common.advice import Remedy

REMOVE_WITH_DATA = Remedy(
    "remove-with-data",
    "`remove` would delete data.",
    "To delete {target} with this data",
    "kubectl component remove {object} --delete-data",
    destroys_data=True,
)
REMOVE_AT_SOURCE = Remedy(
    "remove-at-source",
    "A tool applies the Component.",
    "To delete {target} with its objects and their data, take it out of {manifests}",
    destroys_data=True,
    shown_for=APPLYING_TOOLS,
)
DELETE_SOURCE = Remedy(
    "delete-source",
    "The users of a source are unknown.",
    "To delete {target}, if no other Namespace uses it",
    "kubectl delete {object}",
)
