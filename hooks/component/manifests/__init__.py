"""CRDs, controllers, RBAC, samples and reference pages of the Component operator, generated from the models of its API.

`hooks.cli.commands.generate` writes the files, and local mode applies the same CRDs. Start with `files`.
"""

from hooks.component.manifests.files import BANNER, FOLDERS, generate_files
from hooks.component.manifests.kinds import crds, served_kinds
from hooks.component.manifests.kinds import crds as all_crds
from hooks.component.names import operator_names as names

__all__ = ["BANNER", "FOLDERS", "all_crds", "crds", "generate_files", "names", "served_kinds"]
