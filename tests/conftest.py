"""Selects the tests of each stage, and runs `async def` tests in virtual time unless they are marked `real_time`."""

from __future__ import annotations

import asyncio
import gc
import inspect
import os
import warnings
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import pytest
from hypothesis import settings

from tests import rotation
from tests.selection import (
    OPERATOR_TESTS,
    SLOWEST_FILE,
    SWEEP_FOLDERS,
    choose_kinds,
    concerns_other_operator,
    has_only_slow_tests,
)
from tests.support import skips
from tests.support.system import DEFAULT_KINDS, KEEPS_TAGS, PLURALS, REPLICAS, SERVER_KINDS, System
from tests.support.time import virtual_loop

# Every run uses the same inputs. There is no deadline, since test machines can be busy.
settings.register_profile("system", deadline=None, derandomize=True, database=None)
settings.load_profile("system")
# The simulated system creates many objects with a short life; the default of 700 starts a collection with each request.
gc.set_threshold(50_000)
# Otherwise argparse searches the disk for a translation of each of its texts, in every call of a command.
os.environ["LANGUAGE"] = "C"

_IS_CORE = pytest.StashKey[bool]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--kind", choices=("all", *PLURALS), help="run every test that takes a kind, for this kind or for all"
    )
    parser.addoption("--operator", choices=OPERATOR_TESTS, help="leave out the tests of only the other operator")
    parser.addoption("--exhaustive", action="store_true", help="run all cases of the tests with the marker `sample`")
    parser.addoption(
        "--turn",
        type=rotation.parse_turn,
        help="run what the CI runs in the turn with this number, or with `all`, every case for every kind",
    )


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(skips)
    for line in (
        "real_time: needs real sockets or processes, so it does not run in virtual time",
        "every_kind(*preferred): applies to every kind; three kinds stand for all, except with --kind or --turn=all",
        "kinds(*names): the kinds that its systems start, besides its parameter `kind`",
        "not_for_restore_kinds: creates twice or under another name, which a restore does only with a new consent",
        "needs_tags_or_region: is left out for kinds whose API has no tags, region or reason of failure",
        "cloud_keeps_tags: reads tags from the cloud, so the simulator keeps those of a SecurityRule too",
        "prune_automatic: is about what follows the pruning of data, so the installation has `prune: automatic`",
        "not_for_kinds_named_by_cloud: finds a resource by the name of its object",
        "sample(count): is slow, so only this number of its cases run, other ones in each cycle of the CI",
        "quick: runs in `make test` although it starts the whole system; only for one kind if it takes several",
        "sweep: runs in `make sweep`, not in `make test`",
        "core: runs in every turn of the CI; only for one kind if it takes several",
        "component_scenario(*numbers): shows these scenarios of tests/component/scenarios.md",
        "field_case(*numbers): guards against these failures of similar operators, in tests/aruba/field-cases.md",
        "go_scenario(*numbers): shows these scenarios of tests/aruba/go_operator/scenarios.md",
        "promise(number): proves this row of a table in tests/promise",
    ):
        config.addinivalue_line("markers", line)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    if config.getoption("markexpr") == "not sweep" and has_only_slow_tests(collection_path):
        return True
    operator = config.getoption("operator")
    return True if operator and concerns_other_operator(collection_path, operator) else None


def _is_marked_as_unfit(item: pytest.Item) -> bool:
    if (name := _kind(item)) is None:
        return False
    kind, marked = System.catalog[name], item.get_closest_marker
    if (kind.collection.flat and marked("needs_tags_or_region")) or (
        kind.collection.cloud_names and marked("not_for_kinds_named_by_cloud")
    ):
        return True
    return bool(kind.overwrites and marked("not_for_restore_kinds"))


def _kind(item: pytest.Item) -> str | None:
    kind = item.callspec.params.get("kind") if hasattr(item, "callspec") else None
    return kind if isinstance(kind, str) and kind in PLURALS else None


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem(collector: pytest.Collector) -> Generator[None, Any, Any]:
    """Keeps only those cases of a parametrized test that the chosen stage and options need."""
    made = yield
    if not isinstance(made, list) or not all(isinstance(item, pytest.Function) for item in made):
        return made
    made = [item for item in made if not _is_marked_as_unfit(item)]
    if asked := collector.config.getoption("kind"):
        return [item for item in made if _kind(item) and asked in ("all", _kind(item))]
    turn = collector.config.getoption("turn")
    cases = list(_assign_to_stages(made, all_kinds=turn == rotation.ALL))
    if turn == rotation.ALL or collector.config.getoption("exhaustive"):
        return cases
    parts = rotation.E2E_PARTS if _is_e2e(collector) else rotation.SWEEP_PARTS
    if turn is None:
        return _keep_sample(cases, cycle=0)
    cases = _keep_sample(cases, cycle=turn // parts)
    return [item for item in cases if not _takes_turns(item) or rotation.is_due(item.nodeid, turn, parts)]


def _assign_to_stages(cases: list[pytest.Function], all_kinds: bool) -> Iterator[pytest.Function]:
    """Keeps only a few kinds of a test with the marker `every_kind`, and marks the cases of `make sweep`."""
    offered = {kind for item in cases if (kind := _kind(item))}
    for item in cases:
        kind, every_kind = _kind(item), item.get_closest_marker("every_kind")
        chosen = choose_kinds(item.originalname, offered, every_kind.args if every_kind else ()) if kind else []
        if kind and every_kind and kind not in chosen:
            if not all_kinds:
                continue
            item.add_marker(pytest.mark.sweep)
        is_main_kind = kind is None or kind == chosen[0]
        item.stash[_IS_CORE] = is_main_kind and item.get_closest_marker("core") is not None
        quick = is_main_kind and item.get_closest_marker("quick")
        if item.nodeid.startswith(SWEEP_FOLDERS) and not quick:
            item.add_marker(pytest.mark.sweep)
        yield item


def _keep_sample(cases: list[pytest.Function], cycle: int) -> list[pytest.Function]:
    """Keeps the cases that always run, and as many of the others as the marker `sample` says, if they have it."""
    marked = [item for item in cases if item.get_closest_marker("sample") and _takes_turns(item)]
    if not marked:
        return cases
    (count,) = marked[0].get_closest_marker("sample").args
    names = {item.name for item in marked}
    dropped = names - rotation.choose_sample(names, count, cycle)
    return [item for item in cases if item.name not in dropped]


def _takes_turns(item: pytest.Function) -> bool:
    is_slow = _is_e2e(item) or item.get_closest_marker("sweep") is not None
    return is_slow and not item.stash[_IS_CORE]


def _is_e2e(node: pytest.Item | pytest.Collector) -> bool:
    return node.nodeid.startswith("tests/e2e/")


@pytest.fixture(autouse=True)
def _settings_from_markers(request: pytest.FixtureRequest) -> Iterator[None]:
    """Applies the markers `kinds`, `cloud_keeps_tags` and `prune_automatic`. Each autouse fixture slows all tests."""
    test = request.node
    if test.get_closest_marker("prune_automatic"):
        request.getfixturevalue("monkeypatch").setenv("COMPONENT_PRUNE", "automatic")
    named = [kind for marker in test.iter_markers("kinds") for kind in marker.args]
    kinds_before = DEFAULT_KINDS.set([*named, *filter(None, [_kind(test)])] or SERVER_KINDS)
    tags_before = KEEPS_TAGS.set(test.get_closest_marker("cloud_keeps_tags") is not None)
    yield
    KEEPS_TAGS.reset(tags_before)
    DEFAULT_KINDS.reset(kinds_before)


@pytest.fixture(
    params=[pytest.param(1, id=pytest.HIDDEN_PARAM), pytest.param(2, id="replicas", marks=pytest.mark.sweep)]
)
def one_or_two_replicas(request: pytest.FixtureRequest) -> Iterator[None]:
    """Runs the test again in the sweep, with two replicas behind a random load balancer, as the chart installs them."""
    before = REPLICAS.set(request.param)
    yield
    REPLICAS.reset(before)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Starts the longest tests first, so that no worker is still busy with them when the others have finished."""
    items.sort(key=lambda item: not item.nodeid.startswith(SLOWEST_FILE))


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, Any, Any]:
    """Keeps the garbage collector from visiting all modules and collected tests again and again."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    if not inspect.iscoroutinefunction(pyfuncitem.obj):
        return None
    real = pyfuncitem.get_closest_marker("real_time") is not None
    wanted = {name: pyfuncitem.funcargs[name] for name in pyfuncitem._fixtureinfo.argnames}
    factory = asyncio.new_event_loop if real else virtual_loop
    with asyncio.Runner(loop_factory=factory) as runner:
        runner.run(pyfuncitem.obj(**wanted))
    return True


@pytest.fixture
def failed_socks_handshake() -> Iterator[None]:
    """Ignores the ResourceWarning for the socket that the HTTP library leaves open after a failed SOCKS handshake."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", ResourceWarning)
        yield
        gc.collect()
