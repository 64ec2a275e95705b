"""The wait for a commit judges a failing source only after Flux has tried it again."""

from __future__ import annotations

import asyncio
from collections import Counter
from contextlib import asynccontextmanager

import pytest
import yaml

from hooks.component.model.names import APPLY_ORDER
from hooks.component.sources.flux import FETCH_REQUEST
from tests.support.artifacts import GROUP, MERGE_PATCH, Repository, pack
from tests.support.component.git_team import REPOSITORY, child
from tests.support.component.pipeline import running_pipeline
from tests.support.component.user import config_map, crd_manifest

CHART = Repository("queue", "HelmChart")
INDEX_PATH = f"/apis/{GROUP}/v1/namespaces/default/helmrepositories/vendor"
INDEX_TIME = 8
WAIT = "component reconcile root --with-source --wait"


def source(kind, name, **spec):
    metadata = {"name": name, "annotations": {APPLY_ORDER: "-1"} if spec.pop("is_first", False) else {}}
    return yaml.safe_dump({"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": metadata, "spec": spec})


def chart_files(version, is_first=False, **repository):
    reference = {"kind": "HelmRepository", "name": "vendor"}
    chart = source("HelmChart", "queue", chart="queue", version=version, sourceRef=reference, is_first=is_first)
    return {
        "apps/vendor.yaml": source(
            "HelmRepository", "vendor", url="https://a.example", is_first=is_first, **repository
        ),
        "apps/chart.yaml": chart,
        "apps/queue.yaml": child("queue", sourceRef=CHART.ref),
    }


class ChartController:
    """Plays Flux for the HelmRepository `vendor` and the HelmChart `queue`. It reads the index only on request."""

    def __init__(self, pipeline):
        self._user, self._flux = pipeline.user, pipeline.flux
        self.published = {"v1"}
        self.is_down = False
        self.answers = True
        self.requests = Counter()
        self._index = set()
        self._seen = {}

    async def run(self):
        while True:
            await asyncio.sleep(1)
            await self._build_chart()
            response = await self._user.client.get(INDEX_PATH)
            if response.is_success and self._has_work(response.json()):
                await self._read_index(response.json())

    def _has_work(self, live, *inputs):
        request = live["metadata"].get("annotations", {}).get(FETCH_REQUEST) if self.answers else None
        before = self._seen.get(live["kind"], (None,))
        self._seen[live["kind"]] = request, live["metadata"]["generation"], *inputs
        self.requests[live["kind"]] += request != before[0]
        return self._seen[live["kind"]] != before

    async def _read_index(self, live):
        await asyncio.sleep(INDEX_TIME)
        self._index = set() if self.is_down else set(self.published)
        ready = {"type": "Ready", "status": str(not self.is_down), "message": "no index", "observedGeneration": 1}
        status = {"conditions": [ready], "lastHandledReconcileAt": self._seen["HelmRepository"][0]}
        headers = {"Content-Type": MERGE_PATCH}
        await self._user.client.patch(f"{INDEX_PATH}/status", json={"status": status}, headers=headers)

    async def _build_chart(self):
        live = await self._user.get("HelmChart", CHART.name)
        if live and self._has_work(live, self._index):
            tag = f"v{live['spec']['version'][0]}"
            if tag in self._index:
                files = {"Chart.yaml": "{apiVersion: v2, name: queue, version: 1.0.0}"}
                files["templates/a.yaml"] = config_map("queue", text=tag)
                await self._flux.release(CHART, tag, pack({f"queue/{path}": text for path, text in files.items()}))
            self._flux.follow(CHART, tag)
            await self._flux.fetch(CHART)


@asynccontextmanager
async def pipeline_with_charts():
    async with running_pipeline({"apps/a.yaml": config_map("a")}) as pipeline:
        crd = crd_manifest(GROUP, "HelmRepository").replace("helmrepositorys", "helmrepositories")
        await pipeline.user.install_crd(crd)
        charts = ChartController(pipeline)
        task = asyncio.create_task(charts.run())
        try:
            yield pipeline, charts
        finally:
            task.cancel()


async def timed(pipeline, line, code=0):
    """Returns the seconds that a command takes, and its output in one line."""
    began = pipeline.user.clock.monotonic()
    output = await pipeline.run(line, code)
    return pipeline.user.clock.monotonic() - began, " ".join(output.split())


async def deployed_version(pipeline):
    return (await pipeline.user.live("ConfigMap", "queue"))["data"]["text"]


def forbid_requests(pipeline):
    """Lets the user read the HelmChart and its repository, but not patch them."""
    pipeline.run.read_only = ("helmcharts", "helmrepositories")


@pytest.mark.core
@pytest.mark.parametrize("may_ask", [True, False])
async def test_a_new_chart_may_fail_until_its_new_repository_has_an_index(may_ask):
    async with pipeline_with_charts() as (pipeline, _):
        if not may_ask:
            forbid_requests(pipeline)
        await pipeline.push(chart_files("1.0.0"))
        await pipeline.run(WAIT)
        assert await deployed_version(pipeline) == "v1"


@pytest.mark.core
@pytest.mark.parametrize("is_first", [False, True], ids=["same-wave", "earlier-wave"])
async def test_a_newly_published_version_is_found(is_first):
    async with pipeline_with_charts() as (pipeline, charts):
        await pipeline.merge({"apps/vendor.yaml": chart_files("1.0.0", is_first)["apps/vendor.yaml"]})
        charts.published.add("v2")
        await pipeline.push(chart_files("2.0.0", is_first))
        await pipeline.run(WAIT)
        assert await deployed_version(pipeline) == "v2"
        assert charts.requests["HelmRepository"] == 1


async def test_a_repeated_wait_succeeds_although_the_components_have_timed_out_meanwhile():
    async with pipeline_with_charts() as (pipeline, charts):
        await pipeline.merge(chart_files("1.0.0"))
        await pipeline.merge(chart_files("2.0.0"), wait=900)
        charts.published.add("v2")
        await pipeline.run("component reconcile root --wait")
        assert await deployed_version(pipeline) == "v2"


@pytest.mark.core
@pytest.mark.parametrize(("is_down", "culprit"), [(False, "HelmChart default/queue"), (True, "HelmRepository")])
@pytest.mark.parametrize("is_first", [False, True], ids=["same-wave", "earlier-wave"])
async def test_a_broken_source_fails_with_the_first_answer(is_down, culprit, is_first):
    async with pipeline_with_charts() as (pipeline, charts):
        charts.is_down = is_down
        await pipeline.merge(chart_files("9.0.0", is_first))
        seconds, output = await timed(pipeline, "component reconcile root --wait", code=1)
        assert seconds < INDEX_TIME + 8
        assert f"Flux cannot fetch {culprit}" in output
        assert charts.requests == Counter(HelmRepository=1, HelmChart=int(not is_down))


@pytest.mark.core
@pytest.mark.parametrize("repository", [{"type": "oci"}, {"suspend": True}])
async def test_only_the_chart_is_requested_if_flux_would_not_answer_for_its_repository(repository):
    async with pipeline_with_charts() as (pipeline, charts):
        await pipeline.merge(chart_files("9.0.0", **repository))
        seconds, _ = await timed(pipeline, "component reconcile root --wait", code=1)
        assert seconds < 8
        assert charts.requests == Counter(HelmChart=1)


async def test_a_repository_that_does_not_appear_ends_the_wait():
    async with pipeline_with_charts() as (pipeline, _):
        await pipeline.merge(chart_files("1.0.0") | {"apps/vendor.yaml": None})
        seconds, output = await timed(pipeline, "component reconcile root --wait", code=1)
        assert 30 <= seconds < 40
        assert "Flux cannot fetch HelmChart" in output


@pytest.mark.core
async def test_a_user_who_may_not_ask_learns_that_the_failure_may_be_outdated():
    async with pipeline_with_charts() as (pipeline, _):
        await pipeline.merge(chart_files("9.0.0"))
        forbid_requests(pipeline)
        seconds, output = await timed(pipeline, "component reconcile root --wait", code=1)
        assert 30 <= seconds < 40
        assert "That failure may be outdated (cannot ask Flux to fetch HelmChart default/queue" in output


async def test_a_failure_counts_if_flux_does_not_answer():
    async with pipeline_with_charts() as (pipeline, charts):
        charts.is_down, charts.answers = True, False
        await pipeline.merge(chart_files("1.0.0"))
        seconds, output = await timed(pipeline, "component reconcile root --wait", code=1)
        assert 60 <= seconds < 70
        assert "Flux has not answered" in output


@pytest.mark.core
async def test_an_outage_of_git_that_is_over_does_not_fail_the_wait():
    async with running_pipeline({"apps/a.yaml": config_map("a")}) as pipeline:
        pipeline.flux.down.add(REPOSITORY)
        commit = await pipeline.merge({"apps/a.yaml": config_map("a", text="new")})
        pipeline.flux.down.clear()
        await pipeline.run(f"component reconcile root --revision {commit}")
