"""Errors of the compute service."""

from hooks.fakes.aruba_cloud.errors import ApiError, dependency


def boot_volume_in_use() -> ApiError:
    """Returned for every PUT on a server (api §8.9), and for a create whose boot volume already has a server."""
    return dependency("BootVolume in use")


NO_FLAVOR = "Product not found in catalog"
OTHER_VPC = "not in this vpc"
