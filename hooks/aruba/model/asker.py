"""Identifies the object for which a pass makes requests, so that the cloud client can share the rate limit fairly."""

from enum import Enum, auto
from typing import NamedTuple


class Activity(Enum):
    """How the last pass over the object ended. It selects the share of the rate limit that the next pass uses."""

    AT_REST = auto()
    WORKING = auto()
    FAILING = auto()


class Requester(NamedTuple):
    """The object of a pass. `path` is its collection in the cloud; empty while that is unknown."""

    namespace: str
    path: str
    activity: Activity
