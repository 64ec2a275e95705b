"""Neither a parent nor its child prunes on the basis of a commit that the other has not applied yet."""

from datetime import timedelta

import pytest

from hooks.common.times import format_time
from hooks.component.controllers.parents import wait_for_parent
from hooks.component.engine.decide.other_components.parents import MAX_PARENT_WAIT, must_wait_for_parent
from hooks.component.engine.decide.pruning.while_waiting import prune_while_waiting
from hooks.component.engine.decide.steps import Plan
from hooks.component.model.names import DIGEST, DROPPED
from tests.unit.component.engine.deletions import NOW, component, deleted_names, live, record, snapshot
from tests.unit.component.stores.prepared_stores import PreparedStores, operation, status

SOURCE = {"sourceRef": {"blueprint": {"name": "files"}}}
CHILD = live("Component", "child", {DIGEST: "old spec"}, spec=SOURCE)
TIMEOUT = timedelta(minutes=10)
NO_TIME = timedelta()


def parent(digest="old spec", phase="Ready", spec=None, **changes):
    """Returns a parent that has rendered the commit. `digest` and `phase` are those of its record of the child."""
    records = [record(live("Component", "child", namespace="away")), record(CHILD, digest=digest, phase=phase)]
    rendered = {
        "lastAttemptedDigest": "commit",
        "processingDigest": "inputs",
        "operation": {"processingDigest": "inputs"},
        "inventory": [item.model_dump(mode="json") for item in records],
    }
    return live("Component", "app", spec=SOURCE | (spec or {}), status=rendered | changes)


@pytest.mark.parametrize(
    ("obj", "waited", "must_wait"),
    [
        (parent(), NO_TIME, False),
        (parent(inventory=[]), NO_TIME, False),
        (parent(lastAttemptedDigest="earlier"), NO_TIME, True),
        (parent(lastAttemptedDigest="earlier", state="Error"), NO_TIME, True),
        (parent(lastAttemptedDigest="earlier"), MAX_PARENT_WAIT, False),
        (parent(processingDigest="newer"), NO_TIME, True),
        (parent(processingDigest="newer", state="Error"), NO_TIME, False),
        (parent(conditions=[{"type": "Ready", "reason": "Restarting"}]), NO_TIME, True),
        (parent("new spec"), NO_TIME, True),
        (parent("new spec"), MAX_PARENT_WAIT, False),
        (parent("new spec", "ScheduledForApplication"), MAX_PARENT_WAIT, True),
        (parent("new spec", "ScheduledForApplication"), TIMEOUT, False),
        (parent("new spec", spec={"suspend": True}), NO_TIME, False),
        (parent("new spec", spec={"revision": "v1"}), NO_TIME, False),
        (parent("new spec", spec={"sourceRef": {"blueprint": {"name": "other"}}}), NO_TIME, False),
    ],
)
def test_a_child_waits_while_its_parent_may_change_it_with_the_same_commit(obj, waited, must_wait):
    assert must_wait_for_parent(CHILD, obj, "commit", waited, TIMEOUT) == must_wait


@pytest.mark.parametrize(
    ("changes", "labels", "must_wait"),
    [
        ({}, {}, True),
        (status(operation=operation(processingDigest="earlier")), {}, True),
        (status(operation=operation(processingDigest="inputs")), {}, False),
        ({"lastAppliedDigest": "commit"}, {}, False),
        ({}, {DROPPED: "true"}, False),
    ],
)
async def test_a_child_waits_for_its_new_spec_only_before_it_begins_to_apply_new_files(changes, labels, must_wait):
    new_files = {"lastAttemptedDigest": "commit", "processingDigest": "inputs", "revisedAt": format_time(NOW)}
    annotations = CHILD["metadata"]["annotations"]
    child = component(spec=SOURCE, status=new_files | changes, name="child", labels=labels, annotations=annotations)
    assert bool(await wait_for_parent(child, PreparedStores(parent("new spec")))) == must_wait
    assert await wait_for_parent(child, PreparedStores(parent())) is None


BROKEN_EARLIER = live("Component", status={"sinceReady": {"source": "earlier"}})


@pytest.mark.parametrize(
    ("unready", "changes", "is_pruned"),
    [
        (BROKEN_EARLIER, {}, True),
        (live("Component", spec={"suspend": True}), {}, True),
        (BROKEN_EARLIER, {"changedIn": 2}, False),
        (BROKEN_EARLIER, {"phase": "ScheduledForApplication", "status": "Current"}, False),
        (live("Component", status={"sinceReady": {"source": "commit"}}), {}, False),
        (live("Component"), {}, False),
        (live("Job", spec={"suspend": True}), {"phase": "Creating"}, False),
    ],
)
def test_a_parent_prunes_beside_an_unready_child_only_if_the_commit_has_not_changed_it(unready, changes, is_pruned):
    dropped = live("ConfigMap", "dropped")
    ready = live("ConfigMap", "ready")
    records = (
        record(dropped),
        record(ready, since=None, phase="Ready", status="Current"),
        record(unready, since=None, **{"phase": "Ready", "status": "InProgress"} | changes),
    )
    state = snapshot([dropped], [ready, unready], operation=2, source_digest="commit")
    plan = prune_while_waiting(Plan(records), (), state, stops_for_hooks=False)
    assert bool(deleted_names(plan)) == is_pruned
