"""Only progress restarts the timeout of a phase. Otherwise, an object that is stuck would never become Failed."""

from __future__ import annotations

from dataclasses import replace

import pytest

from hooks.aruba.engine.decide.step import classify_situation
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import FOREIGN_STATES, Observation, ResourceState
from hooks.aruba.engine.report.progress import HEARTBEAT_INTERVAL, has_progressed
from tests.unit.aruba.engine.builders import CATALOG, cloud_resource, object_under_test, time_ago

IN_CREATION = cloud_resource(state="InCreation")
KNOWN_RESOURCE = {"resourceID": IN_CREATION.id, "cloudState": IN_CREATION.state}


def is_progress(kind, *, seconds=60, status=None, live=IN_CREATION, state=ResourceState.IN_PROGRESS):
    """Whether a lookup that shows `live` counts as progress for an object that has been provisioning for `seconds`."""
    phase = {"phase": "Provisioning", "phaseStartTime": time_ago(seconds), "observedGeneration": 1}
    item = object_under_test(kind, status=phase | (status or {}))
    observation = Observation(state, live)
    situation = classify_situation(item.context(), observation, Diff(), (), Dependents())
    return has_progressed(replace(item.assessment(situation), observation=observation))


def test_a_resource_is_progress_only_when_it_is_first_seen():
    assert is_progress("VPC")
    assert not is_progress("VPC", status=KNOWN_RESOURCE)


@pytest.mark.parametrize("state", sorted(FOREIGN_STATES, key=str))
def test_a_resource_that_does_not_belong_to_the_object_is_no_progress(state):
    assert not is_progress("VPC", state=state)


def test_a_resource_without_an_id_is_no_progress():
    """The status cannot record it, so every pass would see it for the first time."""
    assert not is_progress("VPC", live=cloud_resource(state="InCreation", id=""))


def test_a_long_job_is_progress_after_each_heartbeat_interval_until_its_limit():
    interval, limit = HEARTBEAT_INTERVAL.total_seconds(), CATALOG["KaaS"].max_job_duration.total_seconds()
    assert not is_progress("KaaS", seconds=60, status=KNOWN_RESOURCE)
    assert is_progress("KaaS", seconds=interval, status=KNOWN_RESOURCE)
    assert not is_progress("KaaS", seconds=limit, status=KNOWN_RESOURCE)
