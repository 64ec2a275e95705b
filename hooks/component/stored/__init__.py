"""The formats of what the operator stores in Secrets for a Component. The commands use only the names of this module.

`release` is the one Secret that each Component has, `manifests` the format of a rendered version in it and in the
history, and `sealing` the encryption of the parts that the Secret's readers must not see. `controllers.stores` reads
and writes them.
"""

from hooks.component.stored.manifests import StoredManifests, unpack_manifests, verified_content
from hooks.component.stored.release import (
    ReleaseRecord,
    legacy_hooks_secret_name,
    read_record,
    read_stored_notes,
    release_secret_name,
)

__all__ = [
    "ReleaseRecord",
    "StoredManifests",
    "legacy_hooks_secret_name",
    "read_record",
    "read_stored_notes",
    "release_secret_name",
    "unpack_manifests",
    "verified_content",
]
