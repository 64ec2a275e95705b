"""Reads the Components that offer objects to this one, and wakes them after it has taken the objects."""

from collections.abc import Iterable, Mapping

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import Ports
from hooks.component.engine.act.forecast import forecast_deletion
from hooks.component.engine.decide.gate.approvals import is_approved
from hooks.component.engine.decide.handover.gated_givers import GatedGivers, find_gated_givers
from hooks.component.engine.decide.handover.offers import Giver, Offers, find_contested, find_offers, find_predecessor
from hooks.component.engine.decide.handover.progress import find_unwritten
from hooks.component.engine.decide.handover.takers import can_hand_over
from hooks.component.engine.decide.pruning.inventory_verdicts import Deletions
from hooks.component.engine.observe.access import if_permitted
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.observe.ownership import other_owner
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import Outcome, StatusChanges
from hooks.component.model.component import Component, read_component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.faults import FaultError, refused
from hooks.component.model.gate import waiting_release
from hooks.component.model.keys import component_key, component_key_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import DROPPED
from hooks.component.model.owners import OwnerId, is_owned_by, owner_of
from hooks.component.model.parents import parent_of
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Phase, Reason, State, WaitingRelease


async def read_peer(component: Component, name: Key, ports: Ports) -> Raw | None:
    """Reads another Component if objects may pass between them. Each then learns of the other, and can delay it."""
    if name.namespace != component.namespace and not ports.options().cross_namespace_dependencies:
        return None
    return await ports.kube.get_shared(COMPONENT.plural, name.namespace, name.name)


class OfferReader:
    """Reads the offers for one pass of a taker. `revision` is the one that would take the objects."""

    def __init__(self, taker: Component, ports: Ports, revision: int) -> None:
        self._taker = taker
        self._ports = ports
        self._is_approved = is_approved(taker, revision)
        self.gated = GatedGivers()
        """What the last read has found to wait for."""
        self._givers: dict[Key, Raw] = {}
        self._keys: set[Key] = set()
        self._is_first_read = True

    async def read(self, dependents: Mapping[Key, Dependent], live: Mapping[Key, Raw], owner: OwnerId) -> Offers:
        """Raises `FaultError` if the gate of a giver holds the taker back. A plan passes every gate."""
        offers = await self.read_any(dependents, live, owner)
        giver = self.gated.needing_approval or self.gated.awaited
        if giver is None:
            return offers
        if not self._ports.client.is_preview:
            raise FaultError(refused(f"the gate of {giver} holds back objects that this Component takes over"))
        if self.gated.needing_approval:
            self._ports.note_gate(f"this release waits for an approval, because it takes over objects of {giver}")
        promised = {key: owner_of(live[key]) for key in self.gated.promised}
        return offers._replace(givers={**offers.givers, **promised}, expected=offers.expected - promised.keys())

    async def read_any(self, dependents: Mapping[Key, Dependent], live: Mapping[Key, Raw], owner: OwnerId) -> Offers:
        """Returns the offers whatever gates say, and notes that in `gated`."""
        self.gated = GatedGivers()
        components = (live[key] for key in dependents if key[:2] == COMPONENT_KIND and key in live)
        adopts_component = any(not is_owned_by(raw, owner) for raw in components)
        ancestors = await self._read_ancestors() if adopts_component else frozenset()
        if self._is_first_read:
            self._is_first_read = False
            await self._find_earlier_givers(live, owner)
        contested = find_contested(dependents, live, owner)
        if not contested:
            return Offers(ancestors=ancestors)
        names = sorted(set(contested.values()))
        givers = dict(zip(names, await run_concurrently(map(self._read_giver, names)), strict=True))
        owners = {key: giver for key, name in contested.items() if (giver := givers[name])}
        asked = {key: giver for key, giver in owners.items() if dependents[key].adoption is AdoptionPolicy.IF_UNOWNED}
        offers = find_offers(self._taker, asked, live, self._ports.kube.now())
        unwritten = find_unwritten(dependents, (*self._taker.status.inventory, *self._taker.hooks))
        new_owners = {key: giver for key, giver in owners.items() if key in unwritten}
        self.gated = find_gated_givers(dependents, new_owners, live, offers)
        if self._is_approved:
            self.gated = self.gated._replace(needing_approval=None, rules=None)
        for key in (*offers.givers, *offers.expected, *self.gated.promised):
            self._keys.add(key)
            self._givers[contested[key]] = owners[key].component.raw
        return offers._replace(ancestors=ancestors)

    async def _find_earlier_givers(self, live: Mapping[Key, Raw], owner: OwnerId) -> None:
        """An interrupted pass may have taken objects without waking their giver, whose name they no longer have."""
        unapplied = (item.key for item in self._taker.status.inventory if item.adopted and not item.lastAppliedAt)
        if any(key in live and is_owned_by(live[key], owner) for key in unapplied):
            self._givers = {component_key_of(raw): raw for raw in await _list_dropped(self._taker, self._ports)}

    async def _read_ancestors(self) -> frozenset[str]:
        uids: set[str] = set()
        raw: Raw | None = self._taker.raw
        while raw and (name := parent_of(raw)):
            raw = await self._ports.kube.get_shared(COMPONENT.plural, name.namespace, name.name)
            if raw is None or raw["metadata"]["uid"] in uids:
                break
            uids.add(raw["metadata"]["uid"])
        return frozenset(uids)

    async def _read_giver(self, name: Key) -> Giver | None:
        chain: dict[Key, Component] = {}
        following: Key | None = name
        while following and following not in chain and (component := await self._read_component(following)):
            chain[following] = component
            following = parent_of(component.raw)
        if name not in chain or not can_hand_over(chain[name].raw, self._taker.raw):
            return None
        giver, *ancestors = chain.values()
        last = giver.gate.waiting  # it is a reason to wait also while the giver reads the next commit
        waits_for_taker = await self._waits_for_taker(waiting_release(giver.raw))
        return Giver(giver, ancestors, frozenset(last.dropped if last else ()), waits_for_taker)

    async def _waits_for_taker(self, waiting: WaitingRelease | None) -> bool:
        """Says whether a release waits only for the taker's, also through other Components."""
        visited: set[Key] = set()
        while waiting and waiting.heldBy and not (waiting.needsApproval or waiting.opensAt):
            name = component_key(*waiting.heldBy.split("/"))
            if name == component_key_of(self._taker.raw) or name in visited:
                return name not in visited
            visited.add(name)
            waiting = waiting_release(await read_peer(self._taker, name, self._ports) or {})
        return False

    async def _read_component(self, name: Key) -> Component | None:
        found = await read_peer(self._taker, name, self._ports)
        return next(iter(_readable([found])), None)

    async def wake_givers(self) -> None:
        """Lets the givers see what this pass has taken or waits for. If that fails, they see it in their next pass."""
        if self._givers:
            status = self._taker.status
            recorded = sorted(item.key for item in status.inventory if item.is_needed)
            cause = self._taker.uid, status.revision, recorded, sorted(self._keys)
            await self._ports.labels.wake_if_possible(self._givers.values(), cause)


async def read_predecessor(component: Component, rendered: Iterable[Key], ports: Ports) -> Component | None:
    """Returns the Component whose new name this one is."""
    dropped = await _list_dropped(component, ports)
    return find_predecessor(rendered, (other for other in _readable(dropped) if other.name != component.name))


async def _list_dropped(component: Component, ports: Ports) -> list[Raw]:
    return await if_permitted(ports.client.list(COMPONENT, namespace=component.namespace, selector=DROPPED)) or []


async def check_handed_over(component: Component, target: TargetCluster, ports: Ports) -> Outcome | None:
    """Returns the outcome of a dropped Component that has lost objects to another one, and so applies nothing.

    The outcome removes the delete hooks, which would harm the application that the other Component continues.
    """
    owner, resources = await read_owner_and_kinds(component, target.client, ports.kube)
    inventory = component.status.inventory
    owned = await read_live_objects(inventory, {}, owner, resources, target.client)
    missing = ((item, resources.find(item.group, item.kind)) for item in inventory if item.key not in owned)
    others = await run_concurrently(
        target.client.get(resource, item.namespace, item.name) for item, resource in missing if resource
    )
    found = {Key.of(live): name for live in others if live and (name := other_owner(live, owner))}
    takers = {key: name.name if name.namespace == component.namespace else name.path for key, name in found.items()}
    if not takers:
        return None
    # The parent must not count them as deleted with this Component, and after a revert they must be claimed again.
    given = {"deletePolicy": DeletePolicy.ORPHAN, "phase": Phase.SCHEDULED_FOR_APPLICATION, "lastAppliedAt": None}
    operation = component.status.operation
    deletions = await forecast_deletion(component, target.client, ports.kube)
    changes = StatusChanges(
        inventory=tuple(item.model_copy(update=given) if item.key in takers else item for item in inventory),
        operation=operation and operation.model_copy(update={"deleteHooksIn": ()}),
    )
    return _describe_handover(takers, deletions).merge(changes)


def _describe_handover(takers: Mapping[Key, str], deletions: Deletions) -> Outcome:
    """The reason `HandedOver` lets a parent prune the Component without a confirmation.

    So it also requires that no custom object or StatefulSet is deleted, whose effects are not fully known.
    """
    deleted = (key for key, deletion in deletions.objects.items() if not deletion.is_kept)
    remaining_data = {*deletions.with_loss, *filter(may_hold_data, deleted)}
    names = list_first([f"Component {name}" for name in sorted(set(takers.values()))])
    text = f"Nothing is applied, because objects have passed to {names} ({len(takers)})"
    if not remaining_data:
        return Outcome(State.PENDING, Reason.HANDED_OVER, Message(f"{text}. Deleting this Component destroys no data"))
    owned_pvcs = (key for found in deletions.objects.values() if found.loses_data for key in found.loss.objects)
    remaining = list_first(list(map(str, sorted({*remaining_data, *owned_pvcs}))))
    message = Message(f"{text}. Deleting this Component also deletes {remaining}")
    return Outcome(State.PENDING, Reason.PARTLY_HANDED_OVER, message)


def _readable(components: Iterable[Raw | None]) -> list[Component]:
    parsed = (read_component(raw) for raw in components if raw)
    return [component for component in parsed if isinstance(component, Component)]
