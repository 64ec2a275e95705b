"""Manifests, samples, chart values and reference pages of the Aruba operator, generated from its kinds.

`hooks.cli.commands.generate` writes the files, and local mode applies the same CRDs. Start with `files`.
"""

from hooks.aruba.manifests.crd import crd, crds
from hooks.aruba.manifests.files import FOLDERS, all_crds, generate_files, names
from hooks.aruba.manifests.samples import samples
from hooks.aruba.manifests.text import BANNER

__all__ = ["BANNER", "FOLDERS", "all_crds", "crd", "crds", "generate_files", "names", "samples"]
