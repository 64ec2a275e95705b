"""Simulates what applying manifests would do, for the command `plan`.

The real engine runs on copies of the cluster (`objects`) and of the cloud (`resources`), and `play` simulates the time.
The real ones are only read.
"""

from hooks.aruba.planning.objects import Objects
from hooks.aruba.planning.play import Outcome, Planned, play
from hooks.aruba.planning.resources import Reader, Resources

__all__ = ["Objects", "Outcome", "Planned", "Reader", "Resources", "play"]
