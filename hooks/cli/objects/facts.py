"""Reads what a cloud object stands for, such as a flavor, an address or a size, for `tree` and the live page. No I/O.

Most facts are the columns that a kind declares for `kubectl get`. Only columns and the fields that this module names
are read from a spec, which can contain secrets. Start with `read_facts`.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.kinds.cloudserver import POWER_STATES
from hooks.aruba.kinds.securityrule import has_ports
from hooks.aruba.manifests.cel_rules import Mutability, mutability_of
from hooks.aruba.manifests.crd import printer_columns
from hooks.aruba.model.annotations import MOVED_FROM
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.moves import parse_name
from hooks.aruba.model.phases import Phase
from hooks.cli.objects.keys import is_component, is_schedule
from hooks.cli.objects.views import ObjectView
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.text import one_line
from hooks.common.times import parse_time

_TEXT_BY_COLUMN = MappingProxyType(
    {
        "address": "{}",
        "addresses": "{}",
        "cidr": "{}",
        "engine": "{}",
        "flavorName": "{}",
        "privateIP": "{}",
        "publicIP": "public {}",
        "sizeBytes": "{} bytes",
        "sizeGB": "{} GB",
        "usedBy": "used by {}",
        "cloudName": "",
    }
)
"""How a row shows a column, by its field. Other columns are shown with their label, unless only `-o wide` has them."""
_STATE_COLUMNS = frozenset({"Phase", "Ready", "Reason", "Message", "Age"})
"""The columns that are no facts about the cloud resource."""
_FIXED = (Mutability.BOUND, Mutability.RENAMES, Mutability.SEEDS, Mutability.NEVER)
"""An edit of such a field cannot ask for a change of an existing cloud resource."""


class Fact(NamedTuple):
    field: str
    """The key in `tree -o json`."""
    label: str
    value: str | int | bool
    text: str = ""
    """What the object's row shows. Empty if only the details have the fact."""
    is_mark: bool = False
    """Whether the row emphasizes the fact."""
    is_from_spec: bool = False
    """The value is what the user asks for, and the cloud has not reported it."""


class BackupRecord(NamedTuple):
    source_id: str
    time: str


class ObjectFacts(NamedTuple):
    facts: tuple[Fact, ...] = ()
    resource_id: str = ""
    """Identifies the cloud resource among all others. Empty if the object has none."""
    backup: BackupRecord | None = None
    """Set for a complete backup."""
    needs: frozenset[Key] = frozenset()
    """The objects that it uses, or waits to use."""
    former_key: Key | None = None
    """The name before a rename, under which others may still refer to the object."""

    def get(self, field: str) -> str | int | bool | None:
        return next((fact.value for fact in self.facts if fact.field == field), None)

    @property
    def marks(self) -> list[str]:
        return [fact.text for fact in self.facts if fact.is_mark]

    @property
    def texts(self) -> list[str]:
        return [fact.text for fact in self.facts if fact.text and not fact.is_mark]

    @property
    def line(self) -> str:
        """The facts for a terminal. The marks come first, in capitals."""
        return ", ".join([*map(str.upper, self.marks), *self.texts])

    def as_json(self) -> Raw:
        return {fact.field: fact.value for fact in self.facts}


class _Column(NamedTuple):
    label: str
    path: tuple[str, ...]
    template: str


def read_facts(obj: ObjectView) -> ObjectFacts:
    """Returns the facts of an object of either operator. `combine_facts` adds what other objects tell about it."""
    if is_component(obj.key):
        return ObjectFacts()
    if is_schedule(obj.key):
        return ObjectFacts(tuple(_schedule_facts(obj)), needs=needed_objects(obj))
    read = _READERS.get(obj.key.kind, _column_facts)
    facts = {fact.field: fact for fact in read(obj)}
    for fact in (*_column_facts(obj), *_location_facts(obj)):
        facts.setdefault(fact.field, fact._replace(text=""))
    defaulted = dig(obj.raw, "status", "defaultedFields") or ()  # an adopted resource has kept its own values
    facts = {field: fact for field, fact in facts.items() if not (fact.is_from_spec and field in defaulted)}
    if doubt := _describe_doubt(obj, facts.values()):
        facts[doubt.field] = doubt
    if _is_unused(obj):
        facts["unused"] = Fact("unused", "Unused", value=True, text="unused", is_mark=True)
    needs = needed_objects(obj)
    return ObjectFacts(tuple(facts.values()), _resource_id(obj), _backup_record(obj), needs, _former_key(obj))


def needed_objects(obj: ObjectView) -> frozenset[Key]:
    """Returns the objects that this one uses, or waits to use. A copy or restore needs its volume until it is ready."""
    kind = discover().get(obj.key.kind)
    only_copies = kind is None or kind.source or kind.overwrites
    if obj.deleting or (only_copies and obj.ready):
        return frozenset()
    return frozenset(key for _, key in obj.references)


def _former_key(obj: ObjectView) -> Key | None:
    name = parse_name(obj.annotations.get(MOVED_FROM, ""), obj.key.namespace)
    return cloud_key(obj.key.kind, *name) if name else None


def combine_facts(objects: Mapping[Key, ObjectFacts], needed_elsewhere: Iterable[Key] = ()) -> dict[Key, ObjectFacts]:
    """Corrects the facts of each object with those of the others. `needed_elsewhere` is what further objects need.

    People delete what is marked as unused. The cloud also reports a volume as free while its server waits.
    """
    needed = set(needed_elsewhere).union(*(item.needs for item in objects.values()))
    result = _with_last_backups(objects)
    for key, item in result.items():
        if key in needed or item.former_key in needed:
            result[key] = item._replace(facts=tuple(fact for fact in item.facts if fact.field != "unused"))
    return result


def _with_last_backups(objects: Mapping[Key, ObjectFacts]) -> dict[Key, ObjectFacts]:
    """Adds the time of its newest complete backup to each volume and database.

    IDs are compared, because a backup of an earlier resource with the same name does not have the present data.
    """
    backups = sorted(item.backup for item in objects.values() if item.backup)
    newest = {backup.source_id: backup.time for backup in backups}
    result = dict(objects)
    for key, item in objects.items():
        if time := newest.get(item.resource_id):
            fact = Fact("lastBackupTime", "Last good backup", time, f"last backup {_format_time(time)}")
            result[key] = item._replace(facts=(*item.facts, fact))
    return result


@cache
def _columns_of(kind: str) -> tuple[_Column, ...]:
    declared = discover()[kind]
    columns = []
    for column in printer_columns(declared):
        label = column["name"]
        path = tuple(column["jsonPath"].split(".")[1:])
        is_owner = declared.owner is not None and declared.owner.name == path[1]  # the tree shows the owner
        with_label = label if label[:2].isupper() else label[0].lower() + label[1:]
        default = "" if column.get("priority") or is_owner else with_label + " {}"
        if label not in _STATE_COLUMNS:
            columns.append(_Column(label, path, _TEXT_BY_COLUMN.get(path[1], default)))
    return tuple(columns)


def _column_facts(obj: ObjectView) -> Iterator[Fact]:
    for label, path, template in _columns_of(obj.key.kind):
        reported = dig(obj.raw, "status", *path[1:])
        if path[0] == "spec" and not reported:
            yield from _spec_fact(path[1], label, dig(obj.raw, *path), template)
        else:
            yield from _fact(path[1], label, reported, template)


def _fact(field: str, label: str, value: object, template: str = "") -> Iterator[Fact]:
    """Yields the fact, unless its value is unknown."""
    if isinstance(value, str) and value:
        yield Fact(field, label, value, template.format(one_line(_format_time(value))))
    elif isinstance(value, int):
        yield Fact(field, label, value, template.format(str(value).lower()))


def _spec_fact(field: str, label: str, value: object, template: str = "") -> Iterator[Fact]:
    return (fact._replace(is_from_spec=True) for fact in _fact(field, label, value, template))


def _format_time(text: str) -> str:
    """Shortens a time to minutes. Any other text is returned as it is."""
    time = parse_time(text) if text.endswith("Z") else None
    return f"{time:%Y-%m-%d %H:%M} UTC" if time else text


def _location_facts(obj: ObjectView) -> Iterator[Fact]:
    yield from _spec_fact("region", "Region", dig(obj.raw, "spec", "region"))
    yield from _spec_fact("zone", "Zone", dig(obj.raw, "spec", "zone"))


def _server_facts(obj: ObjectView) -> Iterator[Fact]:
    """The power state is that of the cloud, because the spec need not have one."""
    yield from _column_facts(obj)
    power = POWER_STATES.get(_cloud_state(obj)) if _resource_id(obj) else None
    if power == "Off":
        yield Fact("powerState", "Power", power, "stopped", is_mark=True)
    elif power == "On":
        yield Fact("powerState", "Power", power, "running")


def _rule_facts(obj: ObjectView) -> Iterator[Fact]:
    """The row has one phrase, such as `Ingress TCP 443 from 0.0.0.0/0`."""
    spec = dict_at(obj.raw, "spec")
    peer = dig(spec, "target", "value")
    for field, kind in (("securityGroupReference", "SecurityGroup"), ("elasticIPReference", "ElasticIP")):
        if name := dig(spec, "target", field, "name"):
            peer = f"{kind} {name}"
    preposition = "to" if spec.get("direction") == "Egress" else "from"
    port = spec.get("port") if has_ports(spec.get("protocol")) else None
    words = (spec.get("direction"), spec.get("protocol"), port, preposition, peer)
    if peer:
        phrase = one_line(" ".join(str(word) for word in words if word))
        yield Fact("target", "Peer", str(peer), phrase, is_from_spec=True)


def _cluster_facts(obj: ObjectView) -> Iterator[Fact]:
    yield from _column_facts(obj)
    pools = [_describe_pool(pool) for pool in dig(obj.raw, "spec", "nodePools") or ()]
    yield from _spec_fact("nodePools", "Pools", ", ".join(pools), "pools {}")


def _describe_pool(pool: Raw) -> str:
    scaling = dict_at(pool, "autoscaling")
    count = f"{scaling.get('min')}-{scaling.get('max')}" if scaling else pool.get("nodes")
    return f"{pool.get('name')} ({count} {pool.get('flavorName')})"


_READERS: Mapping[str, Callable[[ObjectView], Iterator[Fact]]] = MappingProxyType(
    {"CloudServer": _server_facts, "SecurityRule": _rule_facts, "KaaS": _cluster_facts}
)
"""For the kinds whose columns are not enough for a row."""


def _schedule_facts(obj: ObjectView) -> Iterator[Fact]:
    status = dict_at(obj.raw, "status")
    for _, source in obj.references:
        yield from _fact("source", "Source", f"{source.kind} {source.name}", "of {}")
    if obj.reason != "InvalidSpec":
        yield from _fact("schedule", "Schedule", dig(obj.raw, "spec", "schedule"))
        yield from _fact("timeZone", "Time zone", dig(obj.raw, "spec", "timeZone"))
    has_no_copy = status.get("copies") == 0
    yield from _fact("copies", "Complete copies", status.get("copies"), "no complete copy" if has_no_copy else "")
    yield from _fact("lastSuccessTime", "Last success", status.get("lastSuccessTime"), "last success {}")
    yield from _fact("nextScheduleTime", "Next run", status.get("nextScheduleTime"), "next run {}")


def _describe_doubt(obj: ObjectView, facts: Iterable[Fact]) -> Fact | None:
    """Names the facts from the spec for which the cloud may have another value, or has none."""
    requested = [fact for fact in facts if fact.is_from_spec and fact.field != "tenant"]
    if _resource_id(obj):
        uncertain = _uncertain_fields(obj)
        fields = ", ".join(sorted(fact.field for fact in requested if fact.field in uncertain))
        label = "May differ"
        text = f"{fields} may differ in the cloud"
    else:
        fields = ", ".join(sorted(fact.field for fact in requested))
        label = "Only requested"
        text = "not in the cloud" if any(fact.text for fact in requested) else ""
    return Fact("mayDiffer", label, fields, text) if fields else None


def _uncertain_fields(obj: ObjectView) -> set[str]:
    """The status does not say which field an outstanding change is about, so it may be any that can be edited."""
    differing = {str(path).partition(".")[0] for path in dig(obj.raw, "status", "differingFields") or ()}
    if _is_spec_applied(obj):
        return differing
    kind = discover()[obj.key.kind]
    editable = (field.name for field in kind.fields if mutability_of(kind, field) not in _FIXED)
    return differing | {name.partition(".")[0] for name in editable}


def _is_spec_applied(obj: ObjectView) -> bool:
    """A suspended object keeps the condition Ready of an earlier spec. During a deletion, no object is Ready."""
    if obj.deleting:
        return not dig(obj.raw, "status", "lastChange")
    return obj.ready and ready_condition(obj.raw).get("observedGeneration") == obj.raw["metadata"].get("generation")


def _cloud_state(obj: ObjectView) -> str:
    return str(dig(obj.raw, "status", "cloudState") or "").lower()


def _is_unused(obj: ObjectView) -> bool:
    """Whether the cloud reports a volume or an address as free. An empty `usedBy` alone may just be unknown."""
    status = dict_at(obj.raw, "status")
    is_current = obj.ready and not (obj.suspended or obj.deleting or status.get("readFailure"))
    return is_current and _cloud_state(obj) == "notused" and not status.get("usedBy")


def _resource_id(obj: ObjectView) -> str:
    if not obj.resource_id or obj.phase == Phase.DELETED or obj.reason in ("ResourceMissing", "ExternallyDeleted"):
        return ""
    server_id = dig(obj.raw, "status", "dbaasID") if obj.key.kind == "DBaaSDatabase" else None
    return _join_ids(obj.key.kind, server_id, obj.resource_id)


def _backup_record(obj: ObjectView) -> BackupRecord | None:
    status = dict_at(obj.raw, "status")
    if not obj.ready or obj.deleting or not status.get("creationTime"):
        return None
    if obj.key.kind == "Backup":
        return BackupRecord(_join_ids("BlockStorage", status.get("volumeID")), status["creationTime"])
    if obj.key.kind == "DBaaSBackup":
        database_id = _join_ids("DBaaSDatabase", status.get("dbaasID"), status.get("databaseID"))
        return BackupRecord(database_id, status["creationTime"])
    return None


def _join_ids(kind: str, *ids: str | None) -> str:
    """The ID of a database is unique only together with that of its server."""
    return "/".join([kind, *filter(None, ids)]).lower()
