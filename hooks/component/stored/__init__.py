"""The formats of what the operator stores in Secrets for a Component. The commands use only the names of this module.

`release` is the one Secret that each Component has, `manifests` the format of a rendered version in it and in the
history, `value_digests` what the history knows of the values, and `sealing` the encryption of the parts that the
Secret's readers must not see. `controllers.stores` reads and writes them.
"""

from hooks.component.stored.manifests import (
    StoredManifests,
    is_sealed,
    open_revision,
    revision_owner,
    unpack_manifests,
    verified_content,
)
from hooks.component.stored.release import (
    ReleaseRecord,
    gate_secret_names,
    read_record,
    read_stored_notes,
    release_secret_name,
)
from hooks.component.stored.value_digests import digest_value, flatten_values, read_value_digests

__all__ = [
    "ReleaseRecord",
    "StoredManifests",
    "digest_value",
    "flatten_values",
    "gate_secret_names",
    "is_sealed",
    "open_revision",
    "read_record",
    "read_stored_notes",
    "read_value_digests",
    "release_secret_name",
    "revision_owner",
    "unpack_manifests",
    "verified_content",
]
