"""What the status records about a resource is neither forgotten after a failed read nor taken from another resource."""

import pytest

from hooks.aruba.engine.observe.deletion.reported_contents import observe_contents
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.preflight.seed_minimum import minimum_fields
from hooks.aruba.model.wire import Listing
from tests.unit.aruba.engine.builders import NOW
from tests.unit.aruba.engine.deletions import CLOUD_DOWN, INCOMPLETE, PreparedCloud, context_of, obj, path, refer, row


@pytest.mark.parametrize(
    ("listing", "contents"), [(Listing((), complete=True, started=NOW), ()), (INCOMPLETE, None), (CLOUD_DOWN, None)]
)
async def test_only_a_complete_list_shows_that_a_group_has_no_unmanaged_rules(listing, contents):
    ctx = context_of(obj("SecurityGroup", {"reconcile-at": "now"}))
    found = Observation(ResourceState.READY, row("securitygroup"))
    observed = await observe_contents(ctx, found, PreparedCloud({path("SecurityRule"): listing}))
    assert observed.contents == contents


@pytest.mark.parametrize(
    ("status", "state", "shown", "minimum"),
    [
        pytest.param({"resourceID": ""}, ResourceState.NOT_OURS, 30, 80, id="foreign volume"),
        pytest.param({}, ResourceState.READY, 30, 30, id="existing volume"),
        pytest.param({"minimumSizeGB": 50}, ResourceState.READY, None, 50, id="size not shown"),
        pytest.param({"minimumSizeGB": 50, "appliedSpec": "digest"}, ResourceState.READY, 60, 50, id="grown later"),
    ],
)
def test_the_size_of_a_snapshot_is_the_minimum_only_for_a_new_volume(status, state, shown, minimum):
    volume = refer(obj("BlockStorage", **status), "snapshotReference", "snapshot")
    ctx = context_of(volume, obj("Snapshot", sizeGB=80))
    assert minimum_fields(ctx, Observation(state, row("blockstorage", {"sizeGb": shown}))) == {"minimumSizeGB": minimum}
