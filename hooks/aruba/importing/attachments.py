"""Completes the attachments of servers and the originals of copies, from what the other resources show."""

from collections.abc import Sequence
from ipaddress import ip_address, ip_network
from typing import Any

from hooks.aruba.engine.observe.differences.attachments import ids_linked_to
from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.importing.resource import FoundResource
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Ids, Live
from hooks.aruba.model.marks import To


def infer_attachments(resources: Sequence[FoundResource]) -> list[FoundResource]:
    """Returns the resources, with the attachments that follow from the others."""
    return [_complete_resource(resource, resources) for resource in resources]


def _complete_resource(resource: FoundResource, resources: Sequence[FoundResource]) -> FoundResource:
    hidden = [field for field in resource.kind.attachments if field.read(resource.live) is None]
    inferred: dict[str, Any] = {
        field.name: ids for field in hidden if (ids := _attached_ids(resource, field, resources))
    }
    inferred |= _source_ids(resource, resources)
    return resource._replace(live=resource.live._replace(known=inferred)) if inferred else resource


def _source_ids(copy: FoundResource, resources: Sequence[FoundResource]) -> dict[str, Any]:
    """Returns the ID of a copy's source if the copy shows only its name and owner, as for a database backup."""
    sources = {field.name: str(field.read(copy.live)) for field in copy.kind.references if field.source}
    return {
        name: item.key[1]
        for name, value in sources.items()
        for item in resources
        if item.kind.collection.by_name
        and copy.kind.by_name[name].to == To(str(item.kind))
        and item.live.name.lower() == value
        and item.path.lower().split("/")[-2] in sources.values()
    }


def _attached_ids(user: FoundResource, field: FieldSpec, resources: Sequence[FoundResource]) -> Ids:
    """Returns the IDs of the resources that link to the user.

    A required field defaults to the only one in the VPC, or to the subnet that contains the user's private address.
    """
    others = [other for other in user.kind.references if other not in user.kind.attachments]
    linked = {item for other in others for item in as_set(other.read(user.live))}  # such as its VPC and boot volume
    targets = (item for item in resources if str(item.kind) == field.target_kind)
    rows = [item for item in targets if item.key[1] not in linked]
    ids = ids_linked_to(user.live, (row.live for row in rows))
    if ids or field.optional:
        return ids
    in_vpc = [row for row in rows if linked.intersection(row.path.lower().split("/"))]
    found = in_vpc if len(in_vpc) == 1 else [row for row in in_vpc if _has_address_of(row.live, user.live)]
    return frozenset(row.key[1] for row in found if len(found) == 1)


def _has_address_of(subnet: Live, server: Live) -> bool:
    try:
        return ip_address(str(server.get("privateIp"))) in ip_network(str(subnet.get("network.address")), strict=False)
    except ValueError:
        return False
