"""The exhaustive search of identity by name: with the engine as it is, and without each of its rules."""

from __future__ import annotations

import pytest

from hooks.aruba.engine.act import adopt, create, delete
from hooks.aruba.engine.observe import name_checks, ownership
from hooks.aruba.model.by_name import ByName
from tests.properties.name_protocol import Scene, search

DATABASE, USER = Scene(), Scene("DBaaSUser")
RIVALS, TWO_SERVICES = Scene(services=("one", "one"), depth=1), Scene(services=("one", "two"), depth=1)


@pytest.mark.parametrize("scene", [DATABASE, USER, RIVALS, RIVALS._replace(kind="DBaaSUser"), TWO_SERVICES], ids=str)
async def test_nothing_of_a_person_is_touched_and_nothing_is_left(scene: Scene) -> None:
    lives, fault = await search(scene)
    assert fault is None
    assert lives > 50


async def nothing(*_: object) -> None:
    return None


def without(part: str):
    """Returns `ByName.live` with an ID that does not depend on the path, or on the date."""
    whole = ByName.live

    def live(shape, path, body):
        found = whole(shape, path, body)
        same = whole(shape, "" if part == "path" else path, body | ({} if part == "path" else {"creationDate": None}))
        return found._replace(body={**found.body, "metadata": found.body["metadata"] | {"id": same.id}})

    return live


def always_own(ctx, live):
    return ctx.owner_tag


RULES = {
    "the path is part of the ID": (TWO_SERVICES, [(ByName, "live", without("path"))]),
    "the date is part of the ID": (DATABASE, [(ByName, "live", without("date"))]),
    "the older object goes first": (RIVALS, [(name_checks, "_has_priority", lambda *_: False)]),
    "the name is free just before the fence": (USER, [(create, "check_name_free", nothing)]),
    "the resource is the same just before the DELETE": (DATABASE, [(delete, "check_name_not_reused", nothing)]),
    "data that is found stays": (DATABASE, [(adopt, "creation_tag", always_own)]),
    "only the time of the request counts": (USER, [(ownership, "_fits_attempt_time", lambda *_: True)]),
}


@pytest.mark.parametrize("rule", RULES)
async def test_without_a_rule_the_search_finds_a_fault(rule: str, monkeypatch: pytest.MonkeyPatch) -> None:
    scene, patches = RULES[rule]
    for patch in patches:
        monkeypatch.setattr(*patch)
    assert (await search(scene))[1] is not None
