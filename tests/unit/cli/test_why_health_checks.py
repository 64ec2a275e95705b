"""`why` applies the bundled health checks only to objects that the Component has applied in this cluster."""

from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from hooks.aruba.kinds import discover
from hooks.cli.diagnosis.diagnosis import Diagnosis
from hooks.cli.diagnosis.health_checks import with_checked_objects
from hooks.cli.objects.views import parse_object
from hooks.component.model.keys import component_key

KEY = component_key("shop", "app")
RECORD = {"group": "argoproj.io", "kind": "Rollout", "namespace": "shop", "name": "web", "phase": "Ready"}


@pytest.mark.parametrize(
    ("record", "status", "metadata", "phases"),
    [
        ({}, {}, {}, ["NotReady"]),
        ({}, {"cluster": "https://far.example.com"}, {}, []),
        ({"since": "2026-01-01T00:00:00Z"}, {}, {}, []),
        ({"hook": {"operation": 1}}, {}, {}, []),
        ({"phase": "ScheduledForApplication"}, {}, {}, []),
        ({}, {}, {"deletionTimestamp": "2026-01-01T00:00:00Z"}, []),
    ],
    ids=["applied", "other-cluster", "dropped", "hook", "unwritten", "deleted"],
)
async def test_only_applied_objects_are_checked(record, status, metadata, phases):
    async def get(_):
        return {"metadata": {"name": "web", "namespace": "shop"} | metadata, "status": {"phase": "Paused"}}

    cluster = SimpleNamespace(now=lambda: datetime(2026, 1, 1, tzinfo=UTC))
    context = SimpleNamespace(reader=SimpleNamespace(get=get, objects=SimpleNamespace(cluster=cluster)))
    raw = {"metadata": {"name": "app", "namespace": "shop", "uid": "a"}, "spec": {"sourceRef": {}}}
    component = parse_object(discover(), KEY, raw | {"status": status | {"inventory": [RECORD | record]}})
    diagnosis = await with_checked_objects(context, component, Diagnosis(KEY, "Ready"))
    assert [cause.phase for cause in diagnosis.causes] == phases
