"""What a pass reads outside its inventory before it creates a StatefulSet or deletes an object."""

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.act.related import RelatedReader
from hooks.component.engine.decide.steps import WriteAction
from hooks.component.engine.observe.access import ApiAccess
from tests.unit.component.engine.deletions import EARLIER, PVC, live, record, snapshot
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, SERVED, UNAVAILABLE, PreparedCluster

STORAGE = {"resources": {"requests": {"storage": "1Gi"}}}
TEMPLATES = {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": STORAGE}]}
DELETES_SURPLUS = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}


async def read_related(cluster, state, item, action=None):
    """Reads for a plan with one step. Without an `action`, the plan is about to prune."""
    steps = [SimpleNamespace(item=item, action=action)] if action else []
    plan = SimpleNamespace(inventory=[item], steps=steps, waits=(), prunes=not steps, unconfirmed=())
    return await RelatedReader(state.dependents, [item], (), ApiAccess(SERVED, cluster)).read(state, plan)


async def find_remaining_pvcs(spec, applied_at, failure=None):
    stateful_set = live("StatefulSet", spec=TEMPLATES | spec)
    pvcs = live(PVC, "data-a-2", spec=STORAGE), live(PVC, "data-a-5", spec=STORAGE, namespace="away")
    cluster = PreparedCluster(*pvcs, failures={f"list {PVC}": failure})
    state = snapshot((), [stateful_set]).with_live({})
    item = record(stateful_set, since=None, lastAppliedAt=applied_at)
    related = await read_related(cluster, state, item, WriteAction.CREATE)
    return related.remains[item.key].claims


@pytest.mark.parametrize(("spec", "applied_at"), [({}, EARLIER), (DELETES_SURPLUS, None)])
async def test_the_pvcs_are_read_if_a_stateful_set_has_existed_or_would_delete_them(spec, applied_at):
    assert await find_remaining_pvcs(spec, applied_at) == {2}


async def test_pvcs_that_cannot_be_listed_do_not_count_as_missing():
    assert await find_remaining_pvcs({}, EARLIER, FORBIDDEN) is None
    with pytest.raises(RequestFailed):
        await find_remaining_pvcs({}, EARLIER, UNAVAILABLE)


@pytest.mark.parametrize("action", [None, WriteAction.DELETE], ids=["pruned", "recreated"])
async def test_the_users_of_an_object_are_read_before_its_deletion(action):
    network = live("Network")
    user = live("Server", owner=None, spec={"network": {"name": "a"}})
    related = await read_related(PreparedCluster(network, user), snapshot([network]), record(network), action)
    assert Key.of(user) in related.relatives.objects
