"""The reasons and conditions that the engine reports, and that the commands react to."""

from hooks.aruba.model.phases import ATTACHING

BLOCKED, WAITING_FOR_SOURCE, MAY_HAVE_RUN = "DeletionBlocked", "WaitingForSource", "MayHaveRun"
"""The types of the conditions that protect data across passes. They are also reasons of the condition Ready."""
RESIZE_BLOCKED = "ResizeBlocked"
DELAYED = "DeletionDelayed"
PAUSED = "DeletionPaused"
WAITING_FOR_OWNER = "WaitingForOwner"
RESOURCE_MUST_EXIST = "ResourceMustExist"
WAITING_REASONS = frozenset(
    {
        "WaitingForReferences",
        "WaitingForTurn",
        "DependencyNotReady",
        "DependencyFailed",
        "DependencyInUse",
        "ChildrenExist",
        "InUse",
        ATTACHING,
    }
)
ROUTINE_REASONS = WAITING_REASONS | {"Active", "Deleted"}
"""Their Events are omitted by default. They are frequent, cost a write each, and only repeat the status."""
