"""What the commands do for each object must not grow with the number of objects. `make bench` measures the times."""

from __future__ import annotations

from collections import Counter

import pytest

from hooks.aruba.derived_settings import engine_settings
from hooks.aruba.kinds import discover
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.wire import Listing
from hooks.aruba.planning import ShadowCloud, ShadowObjects, simulate
from hooks.aruba.planning.simulation import ShadowClock
from hooks.aruba.settings import Settings
from hooks.cli.connection import cluster
from hooks.cli.diagnosis import output
from hooks.cli.diagnosis.diagnosis import Candidate, SearchContext
from hooks.cli.diagnosis.search import find_root_causes
from hooks.cli.objects import cached_reader, object_client
from hooks.cli.previews.cloud import copy_objects
from hooks.common.http import AsyncClient, Response
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.times import format_time
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model.keys import component_key
from hooks.fakes.loopback import Loopback
from tests.support.component.user import component
from tests.support.manifests import cloud_object, project, ref
from tests.support.time import LoopClock

CATALOG = discover()


class RecordingApi(cluster.CommandClient):
    """Lists `items` for any kind, returns 403 for `refused_path`, and records path and Accept of each request."""

    def __init__(self, items, refused_path="nothing"):
        super().__init__(AsyncClient(transport=Loopback({})), LoopClock())
        self.stored, self.refused_path, self.requests = items, refused_path, []

    async def resources(self, fresh=False):
        served = [ApiResource("", "v1", kind, f"{kind.lower()}s", namespaced=True) for kind in ("Secret", "ConfigMap")]
        return ApiResources(served)

    async def request(self, method, path, query=None, headers=None):
        self.requests.append((path, (headers or {}).get("Accept", "")))
        if path == self.refused_path:
            return Response(403)
        return Response(200, json={"items": self.stored} if query else {"metadata": {}})


def projects_in_many_namespaces(count):
    return [project(namespace=f"team-{number}") for number in range(count)]


def reader_for(api):
    return cached_reader.CachedReader(object_client.ObjectClient(api, CATALOG, timeout=0))


@pytest.mark.parametrize(
    ("kind", "refused_path", "requests"),
    [
        ("ConfigMap", "", cached_reader.MAX_NAMESPACED_REQUESTS + 2),  # beyond that limit, one cluster-wide list
        ("ConfigMap", "/api/v1/configmaps", 101),  # the refused list, and one for each of 100 Namespaces
        ("Secret", "", 100),  # Secrets are never listed in the whole cluster
    ],
)
async def test_a_kind_in_many_namespaces_is_listed_cluster_wide_unless_that_is_forbidden_or_it_is_secret(
    kind, refused_path, requests
):
    api = RecordingApi(items := projects_in_many_namespaces(100), refused_path)
    read = reader_for(api)
    for item in items:
        assert isinstance(await read.get(Key("", kind, *map(item["metadata"].get, ("namespace", "name")))), dict)
    assert len(api.requests) == requests
    assert all("as=PartialObjectMetadata" in accepted for _, accepted in api.requests)


@pytest.mark.parametrize(("refused_path", "requests"), [("", 1), ("/api/v1/namespaces", 101)])  # 1 list, 100 GETs
async def test_a_plan_reads_many_namespaces_with_one_list_request_if_it_may(refused_path, requests):
    api = RecordingApi([], refused_path)
    await copy_objects(CATALOG, api, projects_in_many_namespaces(100))
    assert sum(path.startswith("/api/v1/namespaces") for path, _ in api.requests) == requests


async def test_list_items_drops_the_field_sets_of_managed_fields_only_with_the_option_slim():
    def item(fields):
        return {"metadata": {"managedFields": [{"time": "then", "fieldsV1": {"f:spec": fields}}]}}

    api = RecordingApi([item({"f:size": {}})])
    assert await api.list_items("/all") == api.stored
    assert await api.list_items("/all", slim=True) == [item({})]
    assert api.progress.text == "Objects read: 2"


@pytest.mark.sweep
@pytest.mark.core
async def test_why_follows_a_chain_that_is_longer_than_the_stack_of_python():
    # Python's recursion limit is 1000.
    chain = [component(f"app-{number}", dependencies=[{"name": f"app-{number + 1}"}]) for number in range(1100)]
    for item in chain:
        item["metadata"]["namespace"] = "default"
    api, first = RecordingApi(chain), component_key("default", "app-0")
    read = reader_for(api)
    await read.list_collection(first._replace(name=""))  # caches all Components of the Namespace
    findings = await find_root_causes(SearchContext(read), [Candidate(first, chain[0])])  # where `why` starts
    assert "Component default/app-1100 does not exist" in "\n".join(
        output.as_text([first], findings, lambda advice: advice)
    )
    assert len(api.requests) == 2  # the list, and the missing dependency


def test_the_kinds_are_loaded_only_once():
    assert discover() is discover()


class EmptyCloud:
    async def list_resources(self, path):
        return Listing((), complete=True, started=LoopClock().now())


@pytest.mark.sweep
@pytest.mark.core
async def test_the_passes_and_name_reads_of_a_plan_grow_linearly_with_the_children_of_a_project(monkeypatch):
    """`rows` counts reads of a cloud resource's name. A plan runs the engine on `Shadow…` stand-ins for its I/O."""
    counts = Counter()
    monkeypatch.setattr(Live, "name", property(lambda live, name=Live.name: counts.update(["rows"]) or name.fget(live)))

    async def count_passes_and_rows(children):
        counts.clear()
        spec = {"tenant": "t-100", "projectReference": ref("prj-a")}
        items = [project(), *(cloud_object("ElasticIP", f"ip-{number}", spec) for number in range(children))]
        for item in items:
            item["metadata"]["finalizers"] = [finalizer_name(CATALOG[item["kind"]].names.plural, GROUP)]
        clock, copies = ShadowClock(LoopClock().now()), ShadowObjects(CATALOG, [], {"default": {"metadata": {}}})
        keys = [copies.apply(item, format_time(clock.now())) for item in items]
        parts = (
            CATALOG,
            copies,
            ShadowCloud(CATALOG, lambda _: EmptyCloud(), clock),
            clock,
            engine_settings(Settings()),
        )
        for goal in ("Ready", "gone"):  # plans the creation, and then the deletion of the Project with its children
            keys = keys if goal == "Ready" else copies.delete_all(items[:1], ())
            _, outcomes = await simulate(*parts, keys, lambda: counts.update(["passes"]))
            assert [(outcome.goal, outcome.done) for outcome in outcomes] == [(goal, True)] * len(items), outcomes
        return counts.copy()

    few, more, most = [await count_passes_and_rows(children) for children in (2, 6, 10)]
    assert most - more == more - few
    assert (most - more)["passes"] <= 4 * 10  # four more children, with at most 10 passes each
