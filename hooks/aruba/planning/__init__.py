"""Simulates what applying manifests would do, for the command `plan`. The real cluster and cloud are only read.

Start with `simulation`, which runs the real engine in simulated time on `shadow_cluster` and `shadow_cloud`.
"""

from hooks.aruba.planning.shadow_cloud import CloudReader, ShadowCloud
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.aruba.planning.simulation import FinalStatus, PlannedAction, simulate

__all__ = ["CloudReader", "FinalStatus", "PlannedAction", "ShadowCloud", "ShadowObjects", "simulate"]
