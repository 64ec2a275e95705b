"""Builds manifests that adopt the resources of an existing project, for the command `import`.

Start with `selection`, which accepts only manifests that the engine would adopt without a change. `discovery` reads the
project, and `drafts` builds the specs. This package sends no requests and writes no files.
"""

from hooks.aruba.importing.discovery import ProjectContents, read_project
from hooks.aruba.importing.drafts import ImportTarget
from hooks.aruba.importing.resource import FoundResource
from hooks.aruba.importing.selection import ImportedResource, ImportResult, SkippedResource, build_import

__all__ = [
    "FoundResource",
    "ImportResult",
    "ImportTarget",
    "ImportedResource",
    "ProjectContents",
    "SkippedResource",
    "build_import",
    "read_project",
]
