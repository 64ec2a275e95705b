"""The advice of `remove`."""

from hooks.cli.remedies import APPLYING_TOOLS
from hooks.common.advice import Remedy

REMOVE_WITH_DATA = Remedy(
    "remove-with-data",
    "`remove` has deleted nothing, because some objects of the Component hold data.",
    "To delete {target} with this data",
    "kubectl component remove {object} --delete-data",
    destroys_data=True,
)
REMOVE_AT_SOURCE = Remedy(
    "remove-at-source",
    "`remove` has deleted nothing, because objects hold data. A tool or another Component applies this Component.",
    "To delete {target} with its objects and their data, take it out of {manifests}, and confirm if you are asked",
    destroys_data=True,
    shown_for=APPLYING_TOOLS,
)
DELETE_SOURCE = Remedy(
    "delete-source",
    "`remove` has kept the Component's source, because you have no permission to check whether other Namespaces use "
    "it.",
    "To delete {target}, if no other Namespace uses it",
    "kubectl delete {object}",
)
