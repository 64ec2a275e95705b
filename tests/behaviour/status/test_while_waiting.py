"""What tools and people see while an object is not ready yet (cases 96, 100)."""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple

import pytest

from hooks.local.metacontroller.api import Resource
from tests.behaviour.create.test_concurrent_calls import CHANGED
from tests.support import kinds
from tests.support.checks import condition
from tests.support.house import PLURALS, House
from tests.support.manual_calls import restart_operator
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]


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
    """One write of the subject, and whether its resource was settled in the cloud at that time."""

    item: Object
    settled: bool


class Film:
    """Records the subject at every write."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.house: House | None = None
        self.samples: list[Sample] = []

    async def deliver(self, resource: Resource, event: Object) -> None:
        item = event["object"]
        if resource.plural == PLURALS[self.kind] and self.house is not None:
            self.samples.append(Sample(item, self._settled(item)))

    def _settled(self, item: Object) -> bool:
        assert self.house is not None
        self.house.simulator.world.settle()
        made = [one for one in self.house.simulator.world.store if one.kind.name == self.kind and one.alive]
        return any(one.name == item["metadata"]["name"] and one.settled for one in made)


async def filmed(kind: str) -> list[Sample]:
    """Records every write of the subject from its creation until it is Ready."""
    film = Film(kind)
    async with running_house(delivery=film) as house:
        item = await kinds.prepared(house, kind)
        film.house = house
        await house.apply(item)
        await house.until(house.all_active)
        await asyncio.sleep(1)
    return film.samples


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_96_an_object_is_current_only_when_the_cloud_is_ready(kind: str) -> None:
    """Every status has the condition Ready, and every condition has the generation that it describes."""
    written = [sample for sample in await filmed(kind) if "phase" in (sample.item.get("status") or {})]
    assert len(written) > 2
    assert {kstatus(sample.item) for sample in written if not sample.settled} == {"InProgress"}
    assert kstatus(written[-1].item) == "Current"
    assert condition(written[0].item, "Ready")["status"] in ("False", "Unknown")
    for item, _ in written:
        generations = {one["observedGeneration"] for one in item["status"]["conditions"]}
        assert generations == {item["metadata"]["generation"]}


@pytest.mark.parametrize("kind", ["Project", "VPC"])
async def test_case_96_an_object_without_a_status_is_not_current(kind: str) -> None:
    """The operator has not written a status yet."""
    bare = [item for item, _ in await filmed(kind) if "phase" not in (item.get("status") or {})]
    assert bare != []
    assert {kstatus(item) for item in bare} == {"InProgress"}


@pytest.mark.parametrize("kind", sorted(CHANGED))
async def test_case_96_an_edited_object_is_current_only_when_the_cloud_has_the_change(kind: str) -> None:
    """Ready does not stay True for the old generation."""
    film = Film(kind)
    async with running_house(delivery=film) as house:
        await kinds.active(house, kind)
        await asyncio.sleep(5)
        film.house = house
        await house.patch(kind, kinds.name(kind), {"spec": CHANGED[kind]})
        await house.until(lambda: _applied(film), within=60)
        write = (await house.writes())[-1]
        assert write["method"] in ("PUT", "POST")
    verdicts = [kstatus(sample.item) for sample in film.samples]
    done = verdicts.index("Current")  # a server then removes the label of what it no longer uses
    assert set(verdicts[:done]) == {"InProgress"}
    assert all(one.settled and one.item["status"] == film.samples[-1].item["status"] for one in film.samples[done:])
    assert condition(film.samples[-1].item, "Ready")["observedGeneration"] == 2


BROKEN = {"503": {"status": 503}, "429": {"status": 429, "headers": {"retry-after": "20"}}, "401": {"status": 401}}


@pytest.mark.parametrize("broken", sorted(BROKEN))
@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
async def test_case_96_an_edited_object_is_not_current_while_the_cloud_fails(kind: str, broken: str) -> None:
    """The operator restarts at the same time. Ready still does not stay True for the old generation."""
    film = Film(kind)
    async with running_house(delivery=film, environ={"ARUBA_LISTING_AGE": "5s"}) as house:
        await kinds.active(house, kind)
        await asyncio.sleep(20)
        film.house = house
        await house.faults({"match": {"path": "/projects"}, "then": BROKEN[broken]})
        restart_operator(house)
        await house.patch(kind, kinds.name(kind), {"spec": CHANGED[kind]})
        await asyncio.sleep(60)
        assert {kstatus(sample.item) for sample in film.samples} == {"InProgress"}
        await house.admin("DELETE", "faults")
        await house.until(lambda: _applied(film), within=200, every=1)


async def _applied(film: Film) -> bool:
    return bool(film.samples) and kstatus(film.samples[-1].item) == "Current"


def missing(kind: str) -> list[str]:
    """Returns each direct reference in the form of the message."""
    named = []
    for field in kinds.KINDS[kind].references:
        value = kinds.subject(kind)["spec"].get(field.name)
        refs = value if isinstance(value, list) else [value]
        named += [f"{field.to.kind} {r['namespace']}/{r['name']} does not exist" for r in refs if r and field.to]
    return named


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_100_the_message_names_all_missing_references(kind: str) -> None:
    """There is no time limit. The object continues soon after the last reference exists."""
    async with running_house() as house:
        await house.apply(kinds.subject(kind))
        await asyncio.sleep(2)
        first = await house.status(kind, kinds.name(kind))
        fields = [field.name for field in kinds.KINDS[kind].references if kinds.subject(kind)["spec"].get(field.name)]
        way_out = "Create the missing object, or correct " + ", ".join(f"spec.{field}" for field in fields)
        assert first["message"].endswith("; ".join(missing(kind)) + f". {way_out}")
        await asyncio.sleep(1200)
        shown = await house.get(kind, kinds.name(kind)) or {}
        assert shown["status"] == first
        assert (first["phase"], condition(shown, "Stalled")["status"]) == ("Pending", "False")
        assert await house.calls() == []
        await house.apply(*kinds.needs(kind))
        took = await house.until(house.all_active, within=60)
        assert took < 25


async def test_case_100_the_message_names_references_that_are_not_active() -> None:
    """It shows them next to references that do not exist."""
    async with running_house() as house:
        await house.quirks(neverSettle="VPC")
        await house.apply(kinds.subject("Subnet"), *(item for item in kinds.needs("Subnet") if item["kind"] == "VPC"))
        await asyncio.sleep(2)
        message = (await house.status("Subnet", "shop"))["message"]
        assert "Project default/shop does not exist; VPC default/shop is not Active yet. Create the missing " in message
        await house.apply(kinds.subject("Project"))
        await asyncio.sleep(95)
        message = (await house.status("Subnet", "shop"))["message"]
        assert "Project" not in message
        assert message == "Waiting until VPC default/shop is Active. No action is needed"
        await house.quirks(neverSettle=None)
        await house.until(house.all_active, within=40)
