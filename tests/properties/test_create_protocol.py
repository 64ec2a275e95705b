"""The exhaustive search of the create protocol: with the model, with the engine, and with protections removed."""

from __future__ import annotations

from datetime import datetime
from types import FunctionType

import pytest

from hooks.aruba.engine.decide.step import Replacement, Situation, Step, decide
from hooks.aruba.engine.observe import resource
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.ownership import Ownership
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.status import History
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.live import Live
from tests.properties import create_protocol as model
from tests.properties.create_protocol import Rules, search
from tests.properties.engine_in_model import TICK, by_engine, ruling

LIMIT = 6_000_000


@pytest.fixture
def small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Three hook calls and a shorter time: the search takes seconds and still finds every fault below."""
    monkeypatch.setattr(model, "CALLS", 3)
    monkeypatch.setattr(model, "HORIZON", 7)


@pytest.mark.usefixtures("small")
def test_the_engine_never_creates_duplicates_and_never_loses_a_resource() -> None:
    states, verdict, path = search(Rules(), LIMIT, by_engine)
    assert verdict is None, path
    assert states > 100_000


@pytest.mark.usefixtures("small")
@pytest.mark.parametrize("rule", ["fence", "act_within", "reply_proven", "refusal_waits"])
def test_without_a_rule_outside_the_decision_the_search_finds_a_fault(rule: str) -> None:
    _, verdict, _ = search(Rules()._replace(**{rule: False}), LIMIT, by_engine)
    assert verdict is not None


@pytest.mark.usefixtures("small")
@pytest.mark.parametrize("protection", ["window", "lost mark", "seen first"])
def test_without_a_protection_of_the_decision_the_search_finds_a_fault(
    protection: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def weakened(s: Situation):
        if protection == "window" and s.mark is CreateMark.RECENT:
            s = s._replace(mark=CreateMark.EXPIRED, resource=ResourceState.GONE if s.resource in BLIND else s.resource)
        if protection == "lost mark" and s.mark is CreateMark.MISSING:
            s = s._replace(mark=CreateMark.INTENT, resource=ResourceState.GONE if s.resource in BLIND else s.resource)
        if protection == "seen first" and s.history is History.CREATED:
            s = s._replace(history=History.CONFIRMED)
        return decide(s)

    monkeypatch.setattr("tests.properties.engine_in_model.decide", weakened)
    ruling.cache_clear()
    try:
        _, verdict, _ = search(Rules(), LIMIT, by_engine)
    finally:
        ruling.cache_clear()
    assert verdict is not None


@pytest.mark.usefixtures("small")
def test_the_engine_never_takes_a_copied_resource() -> None:
    _, verdict, path = search(Rules(), LIMIT, by_engine, model.COPIED)
    assert verdict is None, path


@pytest.mark.usefixtures("small")
@pytest.mark.parametrize(
    ("protection", "start"), [("a refusal proves nothing", model.EMPTY), ("a copied tag proves nothing", model.COPIED)]
)
def test_without_a_protection_of_the_lookup_the_search_finds_a_fault(
    protection: str, start: model.World, monkeypatch: pytest.MonkeyPatch
) -> None:
    def believes_refusals(ctx: Context) -> datetime | None:
        since = resource.fresh_since_by_tag(ctx)
        return since - 2 * TICK if since is not None and ctx.create_mark is CreateMark.REFUSED else since

    def believes_tags(ctx: Context, live: Live) -> Ownership:
        return Ownership.OURS if ctx.owner_tag in live.tags else Ownership.OTHERS

    if protection == "a refusal proves nothing":
        weakened = FunctionType(
            resource._look_up_by_tag.__code__, {**vars(resource), "fresh_since_by_tag": believes_refusals}
        )
        monkeypatch.setattr(resource, "_look_up_by_tag", weakened)
    else:
        monkeypatch.setattr(resource, "ownership_of", believes_tags)
    ruling.cache_clear()
    try:
        _, verdict, _ = search(Rules(), LIMIT, by_engine, start)
    finally:
        ruling.cache_clear()
    assert verdict is not None


@pytest.fixture
def brief(monkeypatch: pytest.MonkeyPatch) -> None:
    """The searches above cover what happens after the window."""
    monkeypatch.setattr(model, "CALLS", 3)
    monkeypatch.setattr(model, "HORIZON", model.WINDOW + 1)


@pytest.mark.usefixtures("brief")
@pytest.mark.parametrize("start", range(len(model.REPLACING)))
def test_the_engine_replaces_a_rule_without_a_gap_a_duplicate_or_a_leftover(start: int) -> None:
    states, verdict, path = search(Rules(), LIMIT, by_engine, model.REPLACING[start])
    assert verdict is None, path
    assert states > 1000


@pytest.mark.usefixtures("brief")
@pytest.mark.parametrize(("protection", "start"), [("new one first", 1), ("old one is deleted", 2)])
def test_without_a_protection_of_the_replacement_the_search_finds_a_fault(
    protection: str, start: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    def weakened(s: Situation):
        if s.replacement is Replacement.LEFT_OVER and protection == "new one first":
            return Step.DELETE_REPLACED
        if s.replacement is Replacement.LEFT_OVER and protection == "old one is deleted":
            s = s._replace(replacement=Replacement.NONE)
        return decide(s)

    monkeypatch.setattr("tests.properties.engine_in_model.decide", weakened)
    ruling.cache_clear()
    try:
        _, verdict, _ = search(Rules(), LIMIT, by_engine, model.REPLACING[start])
    finally:
        ruling.cache_clear()
    assert verdict is not None


BLIND = (ResourceState.NOT_FOUND, ResourceState.NOT_CHECKED)


@pytest.mark.parametrize("rule", [None, *Rules._fields])
@pytest.mark.sample(4)
def test_the_model_needs_each_of_its_rules(rule: str | None, monkeypatch: pytest.MonkeyPatch) -> None:
    """With all rules the model has no fault. Without any one of them it has a fault."""
    monkeypatch.setattr(model, "CALLS", 3)
    monkeypatch.setattr(model, "HORIZON", 7)
    start = model.COPIED if rule == "copies_refused" else model.EMPTY
    _, verdict, _ = search(Rules() if rule is None else Rules()._replace(**{rule: False}), LIMIT, start=start)
    assert (verdict is None) == (rule is None)
