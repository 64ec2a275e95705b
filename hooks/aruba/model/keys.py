"""The keys of this operator's objects."""

from hooks.aruba.model.phases import GROUP
from hooks.common.kube_types.keys import Key


def cloud_key(kind: str, namespace: str, name: str) -> Key:
    """Returns the key of a cloud object or of a BackupSchedule."""
    return Key(GROUP, kind, namespace, name)
