"""Errors of the compute service."""

from hooks.fakes.aruba_cloud.errors import ApiError, dependency, invalid


def boot_volume_in_use() -> ApiError:
    """Returned for every PUT on a server (api §8.9), and for a create whose boot volume already has a server."""
    return dependency("BootVolume in use")


def version_required() -> ApiError:
    return invalid(("api-version", "api-version 1.1 is required"))


NO_FLAVOR = "Product not found in catalog"
NOT_FOR_TRIAL = "not available for trial"
NOT_BOOTABLE = "volume is not bootable"
OTHER_ZONE = "volume is in another dataCenter"
OTHER_VPC = "not in this vpc"
WINDOWS_TOO_SMALL = "flavor is too small for this image"
