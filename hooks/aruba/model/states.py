"""Classifies the state of a cloud resource, `status.state` (api §6). An unknown state has a class of its own."""

from enum import Enum


class StateClass(Enum):
    """The meaning of a state for the engine."""

    IN_PROGRESS = "in progress"
    READY = "ready"
    FAILED = "failed"
    DELETING = "deleting"
    GONE = "gone"
    UNKNOWN = "unknown"


NO_STATE = "no state yet (status.state is missing)"
"""What messages say in place of a state that the response lacks."""

DISABLED = "disabled"
"""In lower case, as states are compared. The resources of a suspended account have this state."""
INTERRUPTED = ("updating", "enabling", "disabling", DISABLED)
"""The states in which an existing resource may not serve requests for its contents."""

_CLASSES = {
    StateClass.IN_PROGRESS: "InCreation Creating Pending Provisioning Updating Enabling Disabling",
    StateClass.READY: "Active Running Stopped NotUsed Used InUse Reserved Available PoweredOff Shutdown "
    "CertificateAvailable",
    StateClass.FAILED: "Failed Error Errored Faulted Disabled",
    StateClass.DELETING: "Deleting",
    StateClass.GONE: "Deleted",
}
_TABLE = {state.lower(): state_class for state_class, states in _CLASSES.items() for state in states.split()}
_DECLARED = {StateClass.READY: " (declared ready)", StateClass.IN_PROGRESS: " (declared pending)"}
"""The endings of the states that the setting `cloud-overrides` declares. They also appear in `status.cloudState`, so
that other objects and the commands classify such a state correctly without the setting."""


class States(Enum):
    """How the API returns the state of a kind."""

    SHOWN = "shown"
    """Always in `status.state`. An empty one means that the state is not known yet."""
    SHOWN_OR_EXISTS = "shown or exists"
    """In `status.state` or not at all. Without a state, an existing resource is ready (key pairs, api §8.6)."""
    EXISTS = "exists"
    """Never. An existing resource is ready (projects, api §8.1)."""
    SWITCHED = "switched"
    """Like SHOWN, but `Disabled` is ready, and `Deleting`, which may never end, is gone after a while (api §8.18)."""


def classify_state(states: States, state: str) -> StateClass:
    """Returns the class of a state; `states` is that of the kind."""
    if states is States.EXISTS:
        return StateClass.READY
    if not state:
        return StateClass.READY if states is States.SHOWN_OR_EXISTS else StateClass.IN_PROGRESS
    if states is States.SWITCHED and state.lower() == DISABLED:
        return StateClass.READY
    known = _TABLE.get(state.lower())
    if known is not None:
        return known
    declared = (state_class for state_class, ending in _DECLARED.items() if state.endswith(ending))
    return next(declared, StateClass.UNKNOWN)


def has_no_data(state: str) -> bool:
    """Whether a copy in this state is known to be worthless. One of a suspended account comes back after a payment."""
    lost = (StateClass.FAILED, StateClass.DELETING, StateClass.GONE)
    return classify_state(States.SHOWN, state) in lost and state.lower() != DISABLED


def declare_state(state: str, state_class: StateClass) -> str:
    """Returns the state in a form that `classify_state` puts into this class, which is ready or in progress."""
    return (state or "None") + _DECLARED[state_class]
