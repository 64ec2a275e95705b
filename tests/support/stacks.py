"""Sets of objects that belong together, from a Project alone to a server with all that it needs."""

from __future__ import annotations

from tests.support.kinds import subject
from tests.support.manifests import ref, references
from tests.support.types import Object

_NETWORK = "Project VPC SecurityGroup SecurityRule ingress Subnet"
STACKS = {
    "project": "Project",
    "volume": "Project BlockStorage",
    "key": "Project KeyPair",
    "address": "Project ElasticIP",
    "vpc": "Project VPC",
    "subnet": "Project VPC Subnet",
    "security-group": "Project VPC SecurityGroup",
    "rules": "Project VPC SecurityGroup SecurityRule ingress",
    "network": _NETWORK,
    "network-and-volume": f"{_NETWORK} BlockStorage",
    "no-server": f"{_NETWORK} BlockStorage ElasticIP KeyPair",
    "no-boot-volume": f"{_NETWORK} ElasticIP KeyPair CloudServer",
    "server": f"{_NETWORK} BlockStorage ElasticIP KeyPair CloudServer",
    "full": f"{_NETWORK} BlockStorage ElasticIP KeyPair data CloudServer",
}
"""The subjects of these kinds. `ingress` is a second rule, and `data` a second volume, which the server uses."""


def stack_of(name: str, stem: str = "shop", namespace: str = "default", tenant: str = "ARU-000001") -> list[Object]:
    """Returns the manifests in an order in which no object comes before one that it needs. `stem` is in each name."""
    parts = STACKS[name].split()
    items = [_part(part) for part in parts]
    if "data" in parts:
        items[-1]["spec"]["dataVolumeReferences"] = [ref("shop-data")]
    for item in items:
        item["spec"]["tenant"] = tenant
        for named in (item["metadata"], *(found for _, found in references(item))):
            named |= {"name": named["name"].replace("shop", stem), "namespace": namespace}
    return items


def _part(part: str) -> Object:
    if part == "ingress":
        item = subject("SecurityRule", direction="Ingress")
        item["metadata"]["name"] = "ingress-shop"
    elif part == "data":
        item = subject("BlockStorage", bootable=False)
        item["metadata"]["name"] = "shop-data"
        del item["spec"]["image"], item["spec"]["type"]
    else:
        item = subject(part)
    return item
