"""Sums up the cloud resources that cost money, and names those that nothing uses. No I/O, and no prices."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from types import MappingProxyType

from hooks.cli.objects.facts import ObjectFacts
from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first, one_line

_NOUNS = MappingProxyType(
    {
        "CloudServer": ("server", "servers"),
        "BlockStorage": ("volume", "volumes"),
        "ElasticIP": ("address", "addresses"),
        "DBaaS": ("database server", "database servers"),
        "KaaS": ("cluster", "clusters"),
        "ContainerRegistry": ("registry", "registries"),
        "KMS": ("KMS", "KMSes"),
        "VPNTunnel": ("VPN tunnel", "VPN tunnels"),
        "VPCPeeringRoute": ("peering route", "peering routes"),
        "Backup": ("volume backup", "volume backups"),
        "DBaaSBackup": ("database backup", "database backups"),
        "Snapshot": ("snapshot", "snapshots"),
    }
)
"""The billable kinds, in the order of the summary."""


def is_billable(kind: str) -> bool:
    return kind in _NOUNS


def summarize_billable(objects: Mapping[Key, ObjectFacts], *, is_complete: bool = True) -> Iterator[str]:
    """Yields sentences about the objects that have a cloud resource. Two objects of one resource count once."""
    by_kind: dict[str, dict[str, ObjectFacts]] = defaultdict(dict)
    for key, item in objects.items():
        if item.resource_id:
            by_kind[key.kind][item.resource_id] = item
    if parts := [_describe_kind(kind, list(by_kind[kind].values())) for kind in _NOUNS if kind in by_kind]:
        lead = "Billable" if is_complete else "Billable, without the objects that cannot be read"
        yield f"{lead}: {', '.join(parts)}."
    if unused := [_name_with_size(key, item) for key, item in objects.items() if item.get("unused")]:
        yield f"Unused ({len(unused)}): {list_first(unused)}."


def _describe_kind(kind: str, items: list[ObjectFacts]) -> str:
    singular, plural = _NOUNS[kind]
    text = f"{len(items)} {singular if len(items) == 1 else plural}"
    details = []
    if kind in ("CloudServer", "DBaaS"):
        flavors = Counter(map(_flavor_of, items))
        details += [f"{count} {flavor}" for flavor, count in sorted(flavors.items())]
    if stopped := sum(item.get("powerState") == "Off" for item in items):
        details[-1] += f"; {stopped} stopped"
    details += _total(items, "sizeGB", "GB", "GB")
    details += _total(items, "nodes", "node", "nodes")
    return f"{text} ({', '.join(details)})" if details else text


def _flavor_of(item: ObjectFacts) -> str:
    flavor = item.get("flavorName")
    is_known = flavor and "flavorName" not in str(item.get("mayDiffer"))
    return one_line(str(flavor)).upper() if is_known else "of unknown flavor"


def _total(items: list[ObjectFacts], field: str, singular: str, plural: str) -> Iterator[str]:
    """Yields the sum of a field, unless no object has it."""
    known = [value for item in items if isinstance(value := item.get(field), int)]
    if known:
        text = f"{sum(known)} {singular if sum(known) == 1 else plural}"
        yield text if len(known) == len(items) else f"at least {text}"


def _name_with_size(key: Key, item: ObjectFacts) -> str:
    size = item.get("sizeGB")
    return f"{key} ({size} GB)" if size else str(key)
