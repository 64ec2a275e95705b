"""The exhaustive search of the create protocol: with the engine as it is, and without each of its protections.

The *mark* is the annotation create-pending, which records the *intent* to create, and then each attempt. No create is
repeated in the *window* of 60 seconds after an attempt. A *tick* is the model's unit of time, 15 seconds.
`decide` chooses the next `Step` of a pass from a `Situation`, which holds all that the pass has observed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

import pytest

from hooks.aruba.engine.decide.step import Replacement, Situation, Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.ownership.owners import Ownership
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.status import History
from hooks.aruba.model.annotations import CreateMark
from tests.properties.create_protocol import STARTS, Rules, search
from tests.properties.driver.planted import Replace, always, plant, wrong_result
from tests.properties.engine_in_model import TICK, decide_by_engine, engine_decision

DECIDE = "aruba.engine.decide.step:decide"


def misread(field: str, real: object, wrong: object) -> Replace:
    """Lets `decide` see `wrong` where a field is `real`. With a wrong mark, an unproven absence also becomes GONE."""

    def change(situation: Situation) -> Situation:
        if getattr(situation, field) is not real:
            return situation
        if field == "mark" and situation.resource in (ResourceState.NOT_FOUND, ResourceState.NOT_CHECKED):
            situation = situation._replace(resource=ResourceState.GONE)
        return situation._replace(**{field: wrong})

    return lambda decide: lambda situation: decide(change(situation))


def force_step(step: Step, applies: Callable[[Situation], bool]) -> Replace:
    """Makes `decide` return this step in each situation for which `applies` is true."""
    return wrong_result(lambda real, situation: step if applies(situation) else real)


def accept_older_listing(mark: CreateMark) -> tuple[str, Replace]:
    """Lets a listing from two ticks too early prove absence, after the window (EXPIRED) or a REFUSED create."""
    older = wrong_result(lambda since, ctx: since - 2 * TICK if since and ctx.create_mark is mark else since)
    return "aruba.engine.observe.lookup.freshness:fresh_since_by_tag", older


FAULTS = {
    "a create is repeated within its window": ("new", DECIDE, misread("mark", CreateMark.RECENT, CreateMark.EXPIRED)),
    "a lost mark counts as no attempt": ("new", DECIDE, misread("mark", CreateMark.MISSING, CreateMark.INTENT)),
    "a resource that no read has shown is gone": (
        "new",
        DECIDE,
        misread("history", History.CREATED, History.CONFIRMED),  # CREATED: only the POST gave the ID
    ),
    "a deletion does not wait for a create": (  # NOT_FOUND, unlike GONE, does not prove absence
        "new",
        DECIDE,
        force_step(Step.DONE, lambda case: case.goal is Goal.DELETE and case.resource is ResourceState.NOT_FOUND),
    ),
    "nobody looks for the owner tag": ("new", "aruba.engine.observe.lookup.resource:_match_by_tag", always(None)),
    "an old listing proves absence": ("new", *accept_older_listing(CreateMark.EXPIRED)),
    "a refused create proves absence": ("new", *accept_older_listing(CreateMark.REFUSED)),
    "a copied tag proves ownership": (
        "copied in the console",
        "aruba.engine.observe.ownership.owners:ownership_of",
        wrong_result(lambda _, ctx, live: Ownership.OURS if ctx.owner_tag in live.tags else Ownership.OTHERS),
    ),
    "the old resource is deleted first": (  # LEFT_OVER: a replaced resource must still be deleted
        "replacement announced",
        DECIDE,
        force_step(Step.DELETE_REPLACED, lambda situation: situation.replacement is Replacement.LEFT_OVER),
    ),
    "the old resource is kept": (
        "replacement created",
        DECIDE,
        misread("replacement", Replacement.LEFT_OVER, Replacement.NONE),
    ),
}
"""For each fault: the initial state of the search, the function of the engine, and its faulty replacement."""


@pytest.fixture
def _uncached_decisions() -> Iterator[None]:
    engine_decision.cache_clear()
    yield
    engine_decision.cache_clear()


@pytest.mark.parametrize("start", STARTS)  # the named initial states of the search
def test_the_engine_never_duplicates_loses_or_takes_a_resource(start: str) -> None:
    states, violation = search(start, decide_by_engine, Rules())
    assert violation is None
    assert states > {"new": 100_000, "copied in the console": 400}.get(start, 1000)  # the search did not end early


@pytest.mark.core
@pytest.mark.parametrize("rule", Rules._fields)  # each field turns one safeguard of the model on or off
def test_the_search_finds_a_violation_if_a_safeguard_outside_of_decide_is_disabled(rule: str) -> None:
    _, violation = search("new", decide_by_engine, Rules(**{rule: False}))
    assert violation is not None


@pytest.mark.usefixtures("_uncached_decisions")
@pytest.mark.core
@pytest.mark.parametrize(("start", "target", "replace"), FAULTS.values(), ids=FAULTS)
def test_with_a_fault_in_the_engine_the_search_finds_a_violation(start: str, target: str, replace: Replace) -> None:
    with plant(target, replace):  # replaces the engine's function within this block
        _, violation = search(start, decide_by_engine, Rules())
    assert violation is not None
