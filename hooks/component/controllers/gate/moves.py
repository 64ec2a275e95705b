"""Reads what a release at the gate would take from other Components, and what they would take from it."""

from collections.abc import Collection
from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestRefused
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.handover.offers import OfferReader, read_peer
from hooks.component.controllers.handover.takers import TakerReader
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.handover.gated_givers import GatedGivers
from hooks.component.engine.decide.handover.progress import find_unwritten
from hooks.component.engine.decide.handover.takers import NO_TAKERS, Takers, without_replaced
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.sources.source import FetchedSource


async def read_gated_givers(context: PassContext, desired: Desired) -> GatedGivers:
    """A refused request does not let the release take anything, because its rollout asks the same question."""
    component, _, target, ports = context
    offers = OfferReader(component, ports, desired.operation.revision)
    if unwritten := find_unwritten(desired.objects, component.status.inventory):
        with suppress(RequestRefused):
            existing = await Rollout(target.client, ports.kube, "").find_existing(component, unwritten)
            await offers.read_any(unwritten, existing.live, existing.owner)
    if offers.gated.awaited:  # its plan must say that the objects move
        await offers.wake_givers()
    return offers.gated


async def read_takers(
    context: PassContext, source: FetchedSource, desired: Desired, dropped: Collection[Key]
) -> Takers:
    component, _, _, ports = context
    live = {}
    for key in without_replaced(dropped, desired.objects):
        child = await read_peer(component, key, ports) if key[:2] == COMPONENT_KIND else None
        live[key] = child or {}
    return await TakerReader(component, source, ports).read(live) if live else NO_TAKERS
