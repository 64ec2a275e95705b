"""The facts that the conversion writes for an operation, and when its gate opens."""

import pytest

from hooks.component.engine.decide.release import operation as operations
from hooks.component.model.component import read_component
from tests.unit.component.engine.deletions import component, live, record

SINCE_VERSION_1 = {"ignoresArgoHooks", "defersRelease", "gated"}
ROLLED_BACK = {"state": "Pending", "conditions": [{"type": "Ready", "status": "Unknown", "reason": "RolledBack"}]}
NEEDED = record(live("ConfigMap", "needed"), since=None)
DROPPED = record(live("ConfigMap", "dropped"))


def loaded(*records, version=3, stage="Done", **status):
    operation = {"type": "Upgrade", "revision": 2, "stage": stage, "rulesVersion": version}
    return component(*records, status={"operation": operation, "revision": 2, **status})


def facts(owner):
    return {name for name, holds in owner.status.operation.facts if holds}


@pytest.mark.parametrize(
    ("version", "expected"),
    [(0, {"keepsRandomTriggers", "keepsVolumes", *SINCE_VERSION_1}), (1, SINCE_VERSION_1), (3, SINCE_VERSION_1)],
)
def test_an_operation_gets_the_facts_of_its_version_and_keeps_that_version(version, expected):
    owner = loaded(version=version, stage="Objects")
    assert facts(owner) == expected
    assert owner.raw["status"]["operation"]["rulesVersion"] == version


def test_a_new_version_of_the_rules_converts_no_operation_of_version_4(monkeypatch):
    monkeypatch.setattr(operations, "RULES_VERSION", 6)
    assert "converted" not in loaded(version=4, stage="Objects").raw["status"]["operation"]


@pytest.mark.parametrize(
    ("records", "status", "is_gated"),
    [
        ([NEEDED], {"state": "Ready"}, False),
        ([NEEDED], ROLLED_BACK, False),
        ([NEEDED], ROLLED_BACK | {"stage": "Objects"}, True),
        ([NEEDED], {"state": "Processing"}, True),
        ([NEEDED, DROPPED], {"state": "Ready"}, True),
    ],
)
def test_the_gate_opens_when_all_objects_are_ready_and_no_removal_waits(records, status, is_gated):
    assert facts(loaded(*records, **status)) == (SINCE_VERSION_1 if is_gated else SINCE_VERSION_1 - {"gated"})


def test_an_open_gate_does_not_close_when_an_object_fails():
    raw = loaded(NEEDED, state="Ready").raw
    failing = read_component(raw | {"status": raw["status"] | {"state": "Error"}})
    assert "gated" not in facts(failing)
