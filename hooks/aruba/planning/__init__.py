"""Simulates what applying manifests would do, for the command `plan`.

The real engine runs on copies of the cluster (`shadow_cluster`) and of the cloud (`shadow_cloud`), and `simulate` simulates the time.
The real ones are only read.
"""

from hooks.aruba.planning.shadow_cloud import CloudReader, ShadowCloud
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.aruba.planning.simulation import FinalStatus, PlannedAction, simulate

__all__ = ["CloudReader", "FinalStatus", "PlannedAction", "ShadowCloud", "ShadowObjects", "simulate"]
