"""Knows how an operator was installed, and derives from that each step that changes the installation.

`detection` reads the live objects, `steps` turns a wanted change into advice, and `remedies` has the wording.
"""

from hooks.cli.installation.setup.detection import find_setup, find_workload_setup
from hooks.cli.installation.setup.steps import InstallMethod, OperatorSetup, Step

__all__ = ["InstallMethod", "OperatorSetup", "Step", "find_setup", "find_workload_setup"]
