"""How the commands classify, order and print keys, including those of objects in other clusters."""

from typing import NamedTuple, TypeGuard

from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import SCHEDULE
from hooks.common.advice import Advice, Remedy, Subject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.kinds import COMPONENT_KIND


class RemoteKey(NamedTuple):
    """Identifies an object that a Component has in another cluster. It equals no `Key` of this cluster."""

    group: str
    kind: str
    namespace: str
    name: str
    cluster: str

    def __str__(self) -> str:
        return str(without_cluster(self))


AnyKey = Key | RemoteKey


def without_cluster(key: AnyKey) -> Key:
    return Key(key.group, key.kind, key.namespace, key.name)


def cluster_of(key: AnyKey) -> str:
    """Returns the name of the other cluster, or an empty text for an object of this cluster."""
    return key.cluster if isinstance(key, RemoteKey) else ""


def is_component(key: AnyKey) -> TypeGuard[Key]:
    """Says whether the object is a Component of this cluster."""
    return isinstance(key, Key) and key[:2] == COMPONENT_KIND


def is_schedule(key: AnyKey) -> TypeGuard[Key]:
    """Says whether the object is a BackupSchedule of this cluster."""
    return isinstance(key, Key) and key[:2] == (GROUP, SCHEDULE.kind)


def display_order(key: AnyKey) -> tuple[str, ...]:
    """Sorts by what a printed key shows. Keys themselves sort by their group first."""
    return key.kind, key.namespace, key.name, key.group, cluster_of(key)


def key_as_json(key: AnyKey) -> Raw:
    return without_cluster(key)._asdict() | {"cluster": cluster_of(key)}


def command_words(key: Key) -> tuple[str, ...]:
    """Returns the words that name an object of the operators in our commands."""
    name = key.name if is_component(key) else f"{key.kind.lower()}/{key.name}"
    return name, "-n", key.namespace


def advise_command(key: Key, remedy: Remedy, subject: Subject | None = None, **values: object) -> Advice:
    """Returns advice with one of our commands for this object."""
    plugin = "component" if is_component(key) else "aruba"
    return remedy.advise(subject or Subject(key), plugin=plugin, object=command_words(key), **values)
