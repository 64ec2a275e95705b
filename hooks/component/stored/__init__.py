"""The formats of what the operator stores in Secrets for a Component. The commands use only the names of this module.

`release` is the one Secret that each Component has, and `revision` the format of a rendered version in any Secret.
`value_digests` is what a revision knows of its values, and `sealing` encrypts and signs with the operator's key.
`controllers.stores` reads and writes the Secrets.
"""

from hooks.component.stored.release import (
    ReleaseRecord,
    gate_secret_names,
    read_record,
    read_stored_notes,
    release_secret_name,
)
from hooks.component.stored.revision import StoredRevision, read_revision
from hooks.component.stored.value_digests import digest_value, flatten_values

__all__ = [
    "ReleaseRecord",
    "StoredRevision",
    "digest_value",
    "flatten_values",
    "gate_secret_names",
    "read_record",
    "read_revision",
    "read_stored_notes",
    "release_secret_name",
]
