"""The status tells tools and people that an object is not ready yet, and what it waits for."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.edits import SPEC_EDITS  # for each kind, a patch of its spec
from tests.support.kinds import live_subject, subject_status
from tests.support.manual_calls import restart_operator
from tests.support.status_samples import SubjectRecorder, kstatus, record_creation
from tests.support.system import running_system

pytestmark = pytest.mark.every_kind


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(96)
async def test_an_object_is_current_only_when_the_cloud_is_ready(kind: str) -> None:
    """Every status has the condition Ready, and every condition has the generation that it describes."""
    samples = await record_creation(kind)
    assert {kstatus(item) for item, _ in samples if "phase" not in (item.get("status") or {})} == {"InProgress"}
    written = [sample for sample in samples if "phase" in (sample.item.get("status") or {})]
    assert len(written) > 2
    assert {kstatus(sample.item) for sample in written if not sample.settled} == {"InProgress"}
    assert kstatus(written[-1].item) == "Current"
    assert condition(written[0].item, "Ready")["status"] in ("False", "Unknown")
    for item, _ in written:
        generations = {entry["observedGeneration"] for entry in item["status"]["conditions"]}
        assert generations == {item["metadata"]["generation"]}


@pytest.mark.parametrize("kind", sorted(SPEC_EDITS))
@pytest.mark.field_case(96)
async def test_an_edited_object_is_current_only_when_the_cloud_has_the_change(kind: str) -> None:
    history = SubjectRecorder(kind)
    async with running_system(delivery=history) as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(5)
        history.system = system
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await system.until(lambda: is_last_write_current(history), within=60)
        write = (await system.writes())[-1]
        assert write["method"] in ("PUT", "POST")
    verdicts = [kstatus(sample.item) for sample in history.samples]
    done = verdicts.index("Current")  # a server then removes the label of what it no longer uses
    assert set(verdicts[:done]) == {"InProgress"}
    assert all(
        sample.settled and sample.item["status"] == history.samples[-1].item["status"]
        for sample in history.samples[done:]
    )
    assert condition(history.samples[-1].item, "Ready")["observedGeneration"] == 2  # after the edit


FAULTS = {"503": {"status": 503}, "429": {"status": 429, "headers": {"retry-after": "20"}}, "401": {"status": 401}}


@pytest.mark.parametrize("fault", sorted(FAULTS))
@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
@pytest.mark.field_case(96)
@pytest.mark.sample(3)
async def test_an_edited_object_is_not_current_while_the_cloud_fails(kind: str, fault: str) -> None:
    """The operator restarts at the same time. Ready still does not stay True for the old generation."""
    history = SubjectRecorder(kind)
    async with running_system(delivery=history, environ={"ARUBA_LISTING_AGE": "5s"}) as system:  # reads every 5 s
        await kinds.create_subject(system, kind)
        await asyncio.sleep(20)
        history.system = system
        await system.inject_faults({"match": {"path": "/projects"}, "then": FAULTS[fault]})
        restart_operator(system)
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await asyncio.sleep(60)
        assert {kstatus(sample.item) for sample in history.samples} == {"InProgress"}
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_last_write_current(history), within=200, every=1)


def is_last_write_current(history: SubjectRecorder) -> bool:
    return bool(history.samples) and kstatus(history.samples[-1].item) == "Current"


def missing_reference_texts(kind: str) -> list[str]:
    """Returns the text "KIND NAMESPACE/NAME does not exist" for each reference in the subject's spec."""
    named = []
    for field in kinds.KINDS[kind].references:  # `field.to` says which kind the field refers to
        value = kinds.subject(kind)["spec"].get(field.name)
        refs = value if isinstance(value, list) else [value]
        named += [
            f"{field.to.kind} {reference['namespace']}/{reference['name']} does not exist"
            for reference in refs
            if reference and field.to
        ]
    return named


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)  # the kinds with an ID, except Project
@pytest.mark.field_case(100)
@pytest.mark.sample(1)
async def test_the_message_names_all_missing_references(kind: str) -> None:
    """The object waits without a timeout, and continues soon after all objects that it refers to exist."""
    async with running_system() as system:
        await system.apply(kinds.subject(kind))
        await asyncio.sleep(2)
        first = await subject_status(system, kind)
        fields = [field.name for field in kinds.KINDS[kind].references if kinds.subject(kind)["spec"].get(field.name)]
        advice = "Create the missing object, or correct " + ", ".join(f"spec.{field}" for field in fields)
        assert first["message"].endswith("; ".join(missing_reference_texts(kind)) + f". {advice}")
        await asyncio.sleep(1200)  # twice the setting phase-timeout
        live = await live_subject(system, kind)
        assert live["status"] == first
        assert (first["phase"], condition(live, "Stalled")["status"]) == ("Pending", "False")
        assert await system.calls() == []
        await system.apply(*kinds.prerequisites(kind))
        took = await system.seconds_until(system.all_active, within=60)
        assert took < 25  # seconds, so it did not wait for a periodic pass


@pytest.mark.field_case(100)
async def test_the_message_names_inactive_references_next_to_missing_ones() -> None:
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        await system.apply(
            kinds.subject("Subnet"), *(item for item in kinds.prerequisites("Subnet") if item["kind"] == "VPC")
        )
        await asyncio.sleep(2)
        message = (await system.status("Subnet", "shop"))["message"]
        assert "Project default/shop does not exist; VPC default/shop is not Active yet. Create the missing " in message
        await system.apply(kinds.subject("Project"))
        await asyncio.sleep(95)  # the message is kept for 60 s, and a pass comes every 30 s
        message = (await system.status("Subnet", "shop"))["message"]
        assert message == "Waiting until VPC default/shop is Active"
        await system.set_quirks(neverSettle=None)
        await system.until(system.all_active, within=40)
