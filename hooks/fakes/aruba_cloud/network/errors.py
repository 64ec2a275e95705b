"""Errors of the network service, in its own words (api §5.5)."""

from hooks.fakes.aruba_cloud.errors import ApiError, dependency, has_dependents, invalid


def default_not_deletable(label: str) -> ApiError:
    """The deletion of a default VPC, subnet or security group must name a new default."""
    return has_dependents("Resources", f"To delete a default {label} you must indicate a new default {label}")


def location_invalid() -> ApiError:
    return invalid(("Location", "Location Invalid"))


def unremovable() -> ApiError:
    return dependency("security rule is unremovable")


OVERLAP = "subnet.cidr overlaps with an existing subnet"
NOT_PRIVATE = "a CIDR inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16 is expected"
