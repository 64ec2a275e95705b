"""Manifests, samples, chart values and reference pages of the Aruba operator, generated from its kinds.

`hooks.cli.generate` writes the files; local mode applies the same CustomResourceDefinitions.
"""

from hooks.aruba.manifests.crd import crd, crds
from hooks.aruba.manifests.files import FOLDERS, generate_files, names
from hooks.aruba.manifests.samples import samples
from hooks.aruba.manifests.text import BANNER

__all__ = ["BANNER", "FOLDERS", "crd", "crds", "generate_files", "names", "samples"]
