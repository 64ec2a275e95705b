"""The exhaustive search of the compare-and-swap on a Component's release: as built, and with each rule removed."""

from __future__ import annotations

import pytest

from hooks.component.controllers.stores.releases import ReleaseStore
from tests.properties.exploration import format_path
from tests.properties.release_protocol import Rules, run_alone, search


def test_nothing_is_applied_that_is_not_stored_and_one_pass_settles_every_state() -> None:
    found = search(Rules())
    assert found.violation is None, format_path(found.earlier, found.violation)
    proposals = ({one.render() for one in state.passes if one.version} for state in found.earlier)
    assert any(len({render.version for render in renders}) == 2 for renders in proposals)
    for state in {state._replace(passes=()) for state in found.earlier}:
        settled = run_alone(state)
        assert settled.is_settled
        assert set(state.live) <= set(settled.live)
        assert len({seed for _, seed in settled.live}) == len(settled.live)


@pytest.mark.parametrize("rule", Rules._fields)
def test_without_a_rule_the_search_finds_a_violation(rule: str) -> None:
    expected = "goes back to an older source" if rule == "reads_release_first" else "not stored"
    assert search(Rules()._replace(**{rule: False}), expected).violation is not None


def test_a_write_without_the_resource_version_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    real_write = ReleaseStore.write

    async def write(store, component, release, *args):
        secret = release.secret and release.secret | {"metadata": {}}
        return await real_write(store, component, release._replace(secret=secret), *args)

    monkeypatch.setattr(ReleaseStore, "write", write)
    assert search(Rules(), "not stored").violation is not None
