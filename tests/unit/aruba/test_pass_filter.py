"""A plan leaves out most passes, and still has the result of one that runs them all."""

from __future__ import annotations

from copy import deepcopy
from datetime import UTC, datetime

import pytest

from hooks.aruba.derived_settings import engine_settings
from hooks.aruba.kinds import discover
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.wire import Listing
from hooks.aruba.planning import ShadowCloud, ShadowObjects, shadow_cloud, simulate
from hooks.aruba.planning.pass_filter import PassFilter
from hooks.aruba.planning.simulation import PlanVerb, ShadowClock
from hooks.aruba.settings import Settings
from hooks.common.times import format_time
from hooks.common.webhook_api.controller import finalizer_name
from tests.support.manifests import ref
from tests.support.stacks import stack_of

CATALOG = discover()
START = datetime(2026, 1, 1, tzinfo=UTC)


class EmptyAccount:
    """Plans one set of manifests after the other. `passes` counts those of the last plan."""

    def __init__(self):
        self.clock = ShadowClock(START)
        self.objects = ShadowObjects(CATALOG, [], {"default": {"metadata": {}}})
        self.cloud = ShadowCloud(CATALOG, lambda _: self, self.clock)
        self.passes = []

    async def list_resources(self, path):
        return Listing((), complete=True, started=START)

    async def plan(self, manifests):
        keys = []
        for item in deepcopy(manifests):
            item["metadata"]["finalizers"] = [finalizer_name(CATALOG[item["kind"]].names.plural, GROUP)]
            keys.append(self.objects.apply(item, format_time(self.clock.now())))
        self.passes.clear()
        parts = CATALOG, self.objects, self.cloud, self.clock, engine_settings(Settings())
        return await simulate(*parts, keys, lambda: self.passes.append(1))

    def annotations(self):
        return [item["metadata"].get("annotations", {}).keys() for item in self.objects.remaining()]


async def test_a_first_plan_needs_five_passes_for_each_object():
    account, stack = EmptyAccount(), stack_of("full")
    _, outcomes = await account.plan(stack)
    assert all(outcome.done for outcome in outcomes)
    assert len(account.passes) <= 5.5 * len(stack)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("missing", ["", "VPC", "KeyPair"])
async def test_the_result_is_that_of_all_passes_also_if_objects_wait_for_ever(monkeypatch, missing):
    manifests = [item for item in stack_of("full") if item["kind"] != missing]
    filtered, unfiltered = EmptyAccount(), EmptyAccount()
    result = await filtered.plan(manifests)
    monkeypatch.setattr(PassFilter, "postpones", lambda *_: False)
    monkeypatch.setattr(PassFilter, "is_complete", lambda *_: False)
    assert result == await unfiltered.plan(manifests)
    assert filtered.annotations() == unfiltered.annotations()
    assert len(filtered.passes) < len(unfiltered.passes)


@pytest.mark.sweep
@pytest.mark.core
async def test_a_server_far_behind_in_the_queue_of_replacements_does_not_poll(monkeypatch):
    def with_flavor(sent, convert=shadow_cloud._to_response):
        return convert(sent) | {"flavor": {"name": sent.get("flavorName")}}

    async def count_passes(count):
        account = EmptyAccount()
        await account.plan(with_servers(count, "CSO4A8"))
        actions, outcomes = await account.plan(with_servers(count, "CSO8A16"))
        replaced = [action.path for action in actions if action.verb is PlanVerb.DESTROY]
        assert replaced == [f"default/node-{number}" for number in range(count)]
        assert all(outcome.done for outcome in outcomes)
        return len(account.passes)

    monkeypatch.setattr(shadow_cloud, "_to_response", with_flavor)  # as the real cloud shows it
    few, more, most = [await count_passes(count) for count in (4, 6, 8)]
    assert most - more <= more - few + 2


def with_servers(count, flavor):
    *manifests, server = stack_of("server")
    volume = next(item for item in manifests if item["kind"] == "BlockStorage")
    del server["spec"]["elasticIPReference"]
    for number in range(count):
        name = f"node-{number}"
        metadata = {"name": name, "namespace": "default"}
        changed = {
            "flavorName": flavor,
            "bootVolumeReference": ref(name),
            CATALOG["CloudServer"].resize.policy: "Replace",
        }
        manifests.append(volume | {"metadata": metadata})
        manifests.append(server | {"metadata": dict(metadata), "spec": server["spec"] | changed})
    return manifests
