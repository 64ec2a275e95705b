"""The status tells tools and people that an object is not ready yet, and what it waits for."""

from __future__ import annotations

import asyncio
from typing import NamedTuple

import pytest

from hooks.fakes.metacontroller.api import Resource
from tests.behaviour.create.test_concurrent_calls import SPEC_EDITS  # for each kind, a patch of its spec
from tests.support import kinds
from tests.support.checks import condition
from tests.support.kinds import live_subject, subject_status
from tests.support.manual_calls import restart_operator
from tests.support.system import PLURALS, System, running_system
from tests.support.tag_in_name import split_off_tag
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


def kstatus(item: Object) -> str:
    """Applies the rules of kstatus, which GitOps controllers and tools like `kubectl wait` use."""
    status = item.get("status") or {}
    if item["metadata"].get("deletionTimestamp"):
        return "Terminating"
    observed = status.get("observedGeneration")
    if observed is not None and observed != item["metadata"]["generation"]:
        return "InProgress"
    if condition(item, "Reconciling").get("status") == "True":
        return "InProgress"
    if condition(item, "Stalled").get("status") == "True":
        return "Failed"
    ready = condition(item, "Ready")
    return "InProgress" if ready and ready["status"] != "True" else "Current"


class Sample(NamedTuple):
    """One write of the subject, and whether its resource was settled (neither changing nor failed) at that time."""

    item: Object
    settled: bool


class SubjectRecorder:
    """Records the subject at every write."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.system: System | None = None
        self.samples: list[Sample] = []

    async def deliver(self, resource: Resource, event: Object) -> None:
        """Receives each watch event on its way to Metacontroller. Recording starts when `system` is set."""
        item = event["object"]
        if resource.plural == PLURALS[self.kind] and self.system is not None:
            self.samples.append(Sample(item, self._settled(item)))

    def _settled(self, item: Object) -> bool:
        assert self.system is not None
        self.system.simulator.world.settle()  # finishes the operations that are due
        resources = [
            entry for entry in self.system.simulator.world.store if entry.kind.name == self.kind and entry.alive
        ]
        return any(
            split_off_tag({"name": entry.name})["name"] == item["metadata"]["name"] and entry.settled
            for entry in resources  # the name of a key or KMIP in the cloud ends with the owner tag
        )


async def record_creation(kind: str) -> list[Sample]:
    """Records every write of the subject from its creation until it is Ready."""
    history = SubjectRecorder(kind)
    async with running_system(delivery=history) as system:
        item = await kinds.create_prerequisites(system, kind)
        history.system = system
        await system.apply_until_active(item)
        await asyncio.sleep(1)
    return history.samples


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
        if kinds.KINDS[kind].source:
            advice += ". To adopt a copy without its source, set spec.projectReference"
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
