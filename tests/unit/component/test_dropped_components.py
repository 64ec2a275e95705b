"""When a dropped Component reports that its deletion destroys nothing, and whose passwords a new Component inherits."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.handover.offers import OfferReader, check_handed_over, read_predecessor
from hooks.component.model.names import DROPPED
from hooks.component.model.owners import owner_id
from hooks.component.model.status import Reason
from tests.unit.component.engine.deletions import OTHER, OURS, PVC, component, live, record, snapshot
from tests.unit.component.engine.prepared_cluster import UNAVAILABLE
from tests.unit.component.stores.prepared_stores import PreparedStores

TAKEN = live(PVC, "taken", owner=OTHER)


async def check(*objects, failures=None):
    stores = PreparedStores(*objects, failures=failures)
    dropped = component(*map(record, objects), record(live(PVC, "missing")))
    return await check_handed_over(dropped, stores.target, stores)


@pytest.mark.parametrize(("remaining", "reason"), [("ConfigMap", Reason.HANDED_OVER), (PVC, Reason.PARTLY_HANDED_OVER)])
async def test_a_handover_is_complete_only_if_no_data_remains(remaining, reason):
    outcome = await check(TAKEN, live(remaining))
    assert outcome.reason is reason
    assert [item.name for item in outcome.changes.inventory if item.deletePolicy == "Orphan"] == ["taken"]


@pytest.mark.parametrize("owner", [OURS, None, owner_id("c2", "home", "other")])
async def test_only_another_component_of_the_cluster_can_have_taken_over(owner):
    assert await check(live(PVC, owner=owner)) is None


@pytest.mark.parametrize("call", [f"list {PVC}", f"get {PVC}"])
async def test_data_that_cannot_be_read_does_not_count_as_handed_over(call):
    with pytest.raises(RequestFailed):
        await check(TAKEN, failures={call: UNAVAILABLE})


@pytest.mark.parametrize(
    ("changes", "is_predecessor"),
    [({}, True), ({"labels": {}}, False), ({"namespace": "away"}, False), ({"name": "app"}, False)],
)
async def test_a_predecessor_is_another_dropped_component_in_the_same_namespace(changes, is_predecessor):
    metadata = {"name": "other", "labels": {DROPPED: "true"}} | changes
    stores = PreparedStores(component(record(TAKEN, since=None), **metadata).raw)
    assert bool(await read_predecessor(component(), [Key.of(TAKEN)], stores)) == is_predecessor


async def test_an_unreadable_predecessor_does_not_count_as_missing():
    with pytest.raises(RequestFailed):
        await read_predecessor(component(), [], PreparedStores(failures={"list Component": UNAVAILABLE}))


@pytest.mark.parametrize(("namespace", "is_offered"), [("home", True), ("away", False)])
async def test_the_offer_is_read_from_the_owner_and_not_from_its_namesake(namespace, is_offered):
    stores = PreparedStores(component(name="other", namespace=namespace, labels={DROPPED: "true"}).raw)
    state = snapshot((), [TAKEN])
    offers = await OfferReader(component(), stores, 1).read(state.dependents, state.live, OURS)
    assert offers.allows(TAKEN) == is_offered
