"""The policies of a dependent, and how an annotation is read.

A Component has default values for some of them in its spec; an annotation on the manifest takes precedence.
"""

import re
from enum import StrEnum
from typing import TypeVar

P = TypeVar("P", bound=StrEnum)


class AdoptionPolicy(StrEnum):
    """Whether a Component may take over an object that already exists."""

    NEVER = "Never"
    IF_UNOWNED = "IfUnowned"
    ALWAYS = "Always"


class ReconcilePolicy(StrEnum):
    """Which changes lead to an update of the object."""

    ON_OBJECT_CHANGE = "OnObjectChange"
    ON_OBJECT_OR_COMPONENT_CHANGE = "OnObjectOrComponentChange"
    ONCE = "Once"


class UpdatePolicy(StrEnum):
    """How an existing object is updated."""

    RECREATE = "Recreate"
    REPLACE = "Replace"
    SSA_MERGE = "SsaMerge"
    SSA_OVERRIDE = "SsaOverride"


class DriftPolicy(StrEnum):
    """When the operator undoes what others have changed: at the reapply interval, or within seconds."""

    REAPPLY = "Reapply"
    CORRECT = "Correct"


class RestartPolicy(StrEnum):
    """Whether a workload is restarted when a ConfigMap or Secret that its Pods use has changed."""

    NEVER = "Never"
    ON_CONFIG_CHANGE = "OnConfigChange"


class DeletePolicy(StrEnum):
    """What happens to the object if the manifests drop it, or if the Component is deleted."""

    DELETE = "Delete"
    ORPHAN = "Orphan"
    ORPHAN_ON_APPLY = "OrphanOnApply"
    ORPHAN_ON_DELETE = "OrphanOnDelete"

    def keeps(self, deleting: bool) -> bool:
        """Says whether the object is kept if the Component is deleted, or if only the manifests drop the object."""
        case = DeletePolicy.ORPHAN_ON_DELETE if deleting else DeletePolicy.ORPHAN_ON_APPLY
        return self in (DeletePolicy.ORPHAN, case)


class PrunePolicy(StrEnum):
    """Whether objects that hold data are pruned like all others, or only after a confirmation.

    Without a policy, data needs a confirmation unless the user has consented in advance (`pruning.advance_consent`).
    """

    AUTOMATIC = "Automatic"
    CONFIRM_DATA = "ConfirmData"
    CONFIRM_DELETION = "ConfirmDeletion"
    """The deletion of the Component asks too."""


class ComponentDeletePolicy(StrEnum):
    """The delete policies that a Component's spec accepts. The finer ones exist only as annotations."""

    DELETE = "Delete"
    ORPHAN = "Orphan"


class MissingNamespacesPolicy(StrEnum):
    """Whether the operator creates Namespaces that the manifests use but do not contain."""

    DO_NOT_CREATE = "DoNotCreate"
    CREATE = "Create"


def read_policy(policy: type[P], text: str) -> P | None:
    """Returns the value for the text of an annotation; `if-unowned`, `ifUnowned` and `IfUnowned` are the same.

    None means that the text is empty or `default`, an old word for it. Raises ValueError for any other text.
    """
    wanted = text and to_kebab(text.strip())
    if wanted in ("", "default"):
        return None
    for value in policy:
        if to_kebab(value) == wanted:
            return value
    raise ValueError(f"expected one of {', '.join(map(to_kebab, policy))}")


def to_kebab(text: str) -> str:
    """Converts `IfUnowned` and `ifUnowned` to `if-unowned`."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "-", text).lower()
