"""The facts that the conversion writes for an operation, when its gate opens, and the pointers of a release gate."""

import pytest

from hooks.component.engine.decide.release import operation as operations
from hooks.component.model.component import read_component
from hooks.component.model.conversion.operation import has_omitted_rollback_hooks
from hooks.component.model.status import GatedRevision, OperationResult, PassedRevision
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


RESULT = OperationResult(values="values", objects="objects", hooks="hooks")


def gated_release(revision):
    """Returns a release at the gate, as an earlier operator has stored it."""
    return {
        "operation": {"type": "Upgrade", "revision": revision, "result": RESULT.model_dump()},
        "source": {"digest": f"source-{revision}", "revision": f"commit-{revision}"},
        "secret": f"secret-{revision}",
        "digest": f"digest-{revision}",
        "inputs": f"inputs-{revision}",
        "inputSecrets": {"home/values": "content"},
    }


def pointer(revision):
    names = {name: f"{name}-{revision}" for name in ("secret", "digest", "inputs")}
    return names | {"revision": revision, "sourceRevision": f"commit-{revision}"}


def at_gate(revision=3):
    waiting = {"processingDigest": "next", "release": gated_release(3), "token": "token", "needsApproval": True}
    return loaded(version=7, gate={"running": gated_release(2), "waiting": waiting}, revision=revision)


def test_the_releases_of_a_gate_become_pointers_and_the_approval_remains_open():
    gate = at_gate().status.gate
    details = {"manifests": RESULT.manifests, "sourceDigest": "source-2", "inputSecrets": {"home/values": "content"}}
    assert gate.passed == PassedRevision(**pointer(2), **details)
    assert gate.waiting.next == GatedRevision(**pointer(3))
    assert (gate.waiting.token, gate.waiting.needsApproval) == ("token", True)


def test_a_converted_gate_has_no_old_fields_and_is_not_converted_again():
    raw = at_gate().raw
    assert "running" not in raw["status"]["gate"]
    assert "release" not in raw["status"]["gate"]["waiting"]
    assert read_component(raw).raw == raw


def test_a_release_that_could_not_be_stored_keeps_its_message_and_points_nowhere():
    running = {"operation": gated_release(2)["operation"], "message": "too large"}
    gate = loaded(gate={"running": running}).status.gate
    assert gate.passed == PassedRevision(revision=2, message="too large", manifests=RESULT.manifests)
    assert (gate.waiting, gate.convertedRevision) == (None, None)


@pytest.mark.parametrize(("revision", "keeps_rules"), [(3, True), (4, False)])
def test_only_the_release_that_waited_during_the_conversion_renders_no_rollback_hooks(revision, keeps_rules):
    """Other hooks would change the token of its approval."""
    assert has_omitted_rollback_hooks(operations.next_operation(at_gate(revision).status)) == keeps_rules
