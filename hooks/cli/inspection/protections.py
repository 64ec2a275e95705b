"""The chart values that protect data or restrict users, and the objects that each of them holds back right now.

`install` and `doctor --back-to` name these objects before a protection is dropped.
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import ALLOW_DELETE, DELETE_POLICY, PROTECTION
from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.installation.operators import OperatorChart
from hooks.cli.objects.object_client import CommandError, require
from hooks.cli.objects.views import ObjectView, parse_cloud_object, parse_component
from hooks.common.advice.subject import Applier
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED, DELETION_CONFIRMED
from hooks.component.model.component import Component, allows_deletion_of_data, read_component
from hooks.component.model.confirmation import is_deletion_confirmed
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.names import API_VERSION
from hooks.component.model.policies import PrunePolicy
from hooks.component.model.status import Phase
from hooks.component.sources.untrusted_http import is_allowed


class ValuePair(NamedTuple):
    """The values of a chart before and after a change. A value that is missing has its default."""

    before: Raw
    after: Raw


class Protection(NamedTuple):
    section: str
    name: str
    levels: tuple[str, ...]
    """Values as text, from the weakest upwards. Any other value is stricter. The default is the empty or first one."""
    holds: Callable[[ObjectView, ValuePair], bool] = lambda _obj, _change: False
    """Whether the object is held back before the change, and no longer afterwards."""
    guards_data: bool = False
    """What it holds back is the deletion of data."""

    def is_weakened(self, change: ValuePair) -> bool:
        return self._level(change.after) < self._level(change.before)

    def describe(self, values: Raw) -> str:
        name, text = f"{self.section}.{self.name}", as_text(dig(values, self.section, self.name))
        return f"{name}={text}" if text else f"{name} (unset)"

    def _level(self, values: Raw) -> int:
        text = as_text(dig(values, self.section, self.name))
        if text in self.levels:
            return self.levels.index(text)
        return len(self.levels) if text else 0


class TeamOption(NamedTuple):
    """A switch below `options` of the Component chart that `--strict` and `--restrict-to` turn off."""

    name: str
    feature: str
    """What a Component may do while the option is on."""
    is_used_by: Callable[[Raw], bool]


class DroppedProtection(NamedTuple):
    value: str
    """The value that is dropped, such as `settings.confirm-deletion=true`."""
    objects: Sequence[ObjectView]
    guards_data: bool


async def find_dropped_protections(
    cluster: CommandClient, chart: OperatorChart, change: ValuePair
) -> list[DroppedProtection]:
    """Raises `CommandError` if the objects cannot be listed."""
    weakened = [item for item in (_OF_COMPONENTS if chart.has_team_accounts else _OF_CLOUD) if item.is_weakened(change)]
    objects = await _list_objects_of(cluster, chart) if weakened else []
    return [
        DroppedProtection(
            item.describe(change.before), [obj for obj in objects if item.holds(obj, change)], item.guards_data
        )
        for item in weakened
    ]


async def _list_objects_of(cluster: CommandClient, chart: OperatorChart) -> list[ObjectView]:
    """Returns the Components or the cloud objects of all Namespaces."""
    if chart.has_team_accounts:
        listing = cluster.list_items(f"/apis/{API_VERSION}/components", slim=True)
        return list(map(parse_component, await require(listing, "cannot list the Components") or ()))
    catalog, found = discover(), []
    for kind, items in (await cluster.list_kinds(catalog, slim=True)).items():
        if isinstance(items, KubeFailure):
            raise CommandError(f"cannot list the {kind} objects: {items.text}")
        found += [parse_cloud_object(catalog[kind], item) for item in items or ()]
    return found


def as_text(value: object) -> str:
    """Returns a value as the chart passes it to the operator."""
    if isinstance(value, list | tuple):
        return ",".join(map(as_text, value))
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def _has_unconfirmed_data(obj: ObjectView, _change: ValuePair) -> bool:
    """A deletion that waits for something else, such as a server that uses the volume, would ask afterwards.

    The data of an object that a tool has applied waits without the setting too.
    """
    kind = discover().get(obj.key.kind) if obj.deleting and not obj.deletion_sent else None
    if not (kind and kind.may_contain_data) or obj.subject.applier.prunes_without_asking:
        return False
    is_confirmed = ALLOW_DELETE in obj.annotations or obj.annotations.get(DELETION_CONFIRMED) == obj.uid
    is_kept = obj.annotations.get(DELETE_POLICY) == "orphan"
    return obj.reason == CONFIRMATION_REQUIRED or not (is_confirmed or is_kept)


def _is_protected_by_default(obj: ObjectView, _change: ValuePair) -> bool:
    return obj.deleting and not obj.deletion_sent and PROTECTION not in obj.annotations


def _would_stop_asking(obj: ObjectView, change: ValuePair) -> bool:
    component = read_component(obj.raw)
    if not isinstance(component, Component):
        return bool(dig(obj.raw, "status", "unconfirmed"))
    before, after = (component._replace(default_prune=dig(values, "options", "prune") or "") for values in change)
    if component.deleting:
        stops_asking = _asks_in_deletion(before) and not (_asks_in_deletion(after) or is_deletion_confirmed(component))
        has_data = any(may_hold_data(item.key) for item in component.status.inventory)
    else:
        stops_asking = before.prune_policy is not PrunePolicy.AUTOMATIC and after.prune_policy is PrunePolicy.AUTOMATIC
        has_data = bool(_find_unpruned_data(obj.raw))
    return stops_asking and (has_data or bool(component.status.unconfirmed))


def _asks_in_deletion(component: Component) -> bool:
    may_be_pruned = Applier.of(component.raw["metadata"]).prunes_without_asking
    has_consent = allows_deletion_of_data(component.raw, component.default_prune)
    return component.confirms_deletion or (may_be_pruned and not has_consent)


def _find_unpruned_data(raw: Raw) -> list[Key]:
    """Returns the objects that may hold data, that a Component's manifests lack, and whose deletion has not begun."""
    component = read_component(raw)
    inventory = component.status.inventory if isinstance(component, Component) else ()
    waiting = (item for item in inventory if not item.is_needed and item.phase is not Phase.DELETING)
    return [item.key for item in waiting if may_hold_data(item.key)]


def has_own_identity(component: Raw) -> bool:
    return bool(dig(component, "spec", "serviceAccountName") or dig(component, "spec", "kubeConfig"))


def _is_in_unlisted_namespace(obj: ObjectView, change: ValuePair) -> bool:
    return obj.key.namespace not in change.before["rbac"]["namespaces"]


def _uses_other_server(obj: ObjectView, change: ValuePair) -> bool:
    url = dig(obj.raw, "status", "sourceRef", "artifact", "url")
    allowed = as_text(change.before["options"]["artifactServers"]).split(",")
    return bool(url) and not is_allowed(url, tuple(allowed))


def _uses_url(obj: ObjectView, _change: ValuePair) -> bool:
    return bool(dig(obj.raw, "spec", "sourceRef", "httpRepository"))


def _depends_on_other_namespace(component: Raw) -> bool:
    namespaces = {item.get("namespace") for item in dig(component, "spec", "dependencies") or ()}
    return bool(namespaces - {None, "", meta(component).get("namespace")})


def _as_protection(option: TeamOption) -> Protection:
    return Protection("options", option.name, ("true",), lambda obj, _change: option.is_used_by(obj.raw))


TEAM_OPTIONS = (
    TeamOption("crossNamespaceDependencies", "depend on Components in other Namespaces", _depends_on_other_namespace),
    TeamOption("remoteClusters", "connect to other clusters", lambda item: bool(dig(item, "spec", "kubeConfig"))),
)
_OF_CLOUD = (
    Protection("settings", "confirm-deletion", ("false",), _has_unconfirmed_data, guards_data=True),
    Protection("settings", "deletion-protection", ("false",), _is_protected_by_default, guards_data=True),
)
_OF_COMPONENTS = (
    Protection("options", "prune", ("automatic", "", "confirm-data"), _would_stop_asking, guards_data=True),
    Protection("options", "defaultServiceAccount", ("",), lambda obj, _change: not has_own_identity(obj.raw)),
    Protection("options", "artifactServers", ("any",), _uses_other_server),
    Protection("options", "httpSources", ("any",), _uses_url),
    *map(_as_protection, TEAM_OPTIONS),
    Protection("rbac", "namespaces", ("",), _is_in_unlisted_namespace),
)
