"""Builds manifests that adopt the resources of an existing project, for the command `import`.

`survey` reads the project, `drafts` builds the specs, and `selection` accepts only manifests that the engine would
adopt without a change. This package sends no requests and writes no files.
"""

from hooks.aruba.importing.drafts import Place
from hooks.aruba.importing.found import Found
from hooks.aruba.importing.selection import Adopted, Import, LeftOut, select
from hooks.aruba.importing.survey import Survey, survey

__all__ = ["Adopted", "Found", "Import", "LeftOut", "Place", "Survey", "select", "survey"]
