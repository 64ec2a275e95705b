"""Phases and reasons in the status. Users rely on them (go §2.1).

The phases and their conditions are those of the Go operator, so that existing scripts work. They must not change as
long as the API has the version `v1alpha1`.
"""

from datetime import timedelta
from enum import StrEnum

GROUP = "arubacloud.com"
VERSION = "v1alpha1"
API_VERSION = f"{GROUP}/{VERSION}"


class Phase(StrEnum):
    """The phase of an object, and the type of the condition for this phase."""

    PENDING = "Pending"
    CREATING = "Creating"
    PROVISIONING = "Provisioning"
    WAITING = "WaitingCondition"
    ACTIVE = "Active"
    UPDATING = "Updating"
    DELETING = "Deleting"
    DELETED = "Deleted"
    FAILED = "Failed"


TIMED = frozenset({Phase.CREATING, Phase.PROVISIONING, Phase.WAITING, Phase.UPDATING, Phase.DELETING})
"""Phases with a timeout: without progress, the object shows Failed."""
DEFAULT_PHASE_TIMEOUT = timedelta(minutes=10)


class Reason(StrEnum):
    """The reasons of a phase's condition."""

    SHALL_SYNCHRONIZE = "ShallSynchronize"
    SYNCHRONIZING = "Synchronizing"
    SYNCHRONIZED = "Synchronized"
    FAILED = "Failed"
    VALIDATION_FAILED = "ValidationFailed"
    INTENTION_FAILED = "IntentionValidationFailed"
    POST_FAILED = "PostValidationFailed"


ATTACHING = "WaitingForAttachment"
"""The reason of the condition Ready while the cloud has time to attach an address or a volume of the spec."""
NOT_ATTACHED = "NotAttached"
"""The reason of the condition Ready when that time is over."""
