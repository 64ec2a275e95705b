"""Simulates what applying manifests would do, for the command `plan`.

The real engine runs on copies of the cluster (`objects`) and of the cloud (`resources`), and `simulate` simulates the time.
The real ones are only read.
"""

from hooks.aruba.planning.objects import ShadowObjects
from hooks.aruba.planning.play import FinalStatus, PlannedAction, simulate
from hooks.aruba.planning.resources import CloudReader, ShadowCloud

__all__ = ["CloudReader", "FinalStatus", "PlannedAction", "ShadowCloud", "ShadowObjects", "simulate"]
