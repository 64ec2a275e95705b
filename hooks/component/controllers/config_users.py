"""Wakes a child Component when its parent has changed a ConfigMap or Secret with its values.

These kinds are not watched by default, so the child would notice the change only after its requeue interval.
"""

from collections.abc import Iterable, Mapping

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.ports import Ports
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import Component, read_component
from hooks.component.model.kinds import COMPONENT_KIND, CONFIG_MAP, SECRET
from hooks.component.model.status import Item, Phase
from hooks.component.sources.secrets import referenced_objects


async def wake_config_users(
    before: Iterable[Item], after: Iterable[Item], objects: Mapping[Key, Dependent], ports: Ports
) -> None:
    """`before` and `after` are the inventories around this pass. If a wake-up fails, the child is only late."""
    earlier = _applied_digests(before)
    config = (item for item in after if item.key[:2] in (CONFIG_MAP, SECRET))
    written = {key: digest for key, digest in _applied_digests(config).items() if earlier.get(key) != digest}
    if not written:
        return
    children = (obj for key, obj in objects.items() if key[:2] == COMPONENT_KIND and key in earlier)
    users = [child.body for child in children if not written.keys().isdisjoint(_config_of(child))]
    await ports.labels.wake_if_possible(users, sorted(written.items()))


def _applied_digests(inventory: Iterable[Item]) -> dict[Key, str]:
    written = (item for item in inventory if item.is_needed and item.phase is not Phase.SCHEDULED_FOR_APPLICATION)
    return {item.key: item.digest for item in written}


def _config_of(child: Dependent) -> list[Key]:
    component = read_component(child.body | {"status": {}})
    if not isinstance(component, Component) or component.spec is None:
        return []
    return [Key("", kind, child.key.namespace, name) for kind, name in referenced_objects(component.spec)]
