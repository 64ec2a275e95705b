"""Errors of the storage service."""

from hooks.fakes.aruba_cloud.errors import ApiError, dependency


def has_snapshots() -> ApiError:
    return dependency("volume can't be deleted due to the presence of snapshots")


def orphan_snapshot() -> ApiError:
    """A platform bug: a snapshot can never be deleted after its volume was deleted (api §8.8)."""
    return dependency("source volume not found")


SHRINK = "size cannot be decreased"
FIXED_TYPE = "type cannot be modified"
FIXED_ZONE = "dataCenter cannot be modified"
