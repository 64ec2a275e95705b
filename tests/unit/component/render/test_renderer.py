"""A Component is rendered again only if something has changed that its objects depend on."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.controllers.desired.lookups import api_resources
from hooks.component.render import pipeline, renderer
from hooks.component.render.pool import FAILURE_TTL, SlowRenderError, WorkerPool
from hooks.component.render.renderer import Renderer
from tests.support.failures import raised_failure
from tests.support.rendering import InProcessWorker, build_render_job, config_map_template, render_error
from tests.unit.component.render.scripted_worker import ScriptedWorker


def lookup_returning(value):
    async def ask(question):
        if isinstance(value, KubeFailure):
            raise RequestFailed(value)
        return value, ""  # the object, and no error

    return ask


FINDS_NOTHING = lookup_returning(None)  # answers each `lookup` of a template with no object
JOB_WITH_LOOKUP = build_render_job({"a.yaml": config_map_template('(lookup "v1" "Secret" "a" "b").text')})


async def test_a_result_is_cached_until_the_digest_of_the_job_or_the_result_of_a_lookup_changes():
    caching = Renderer(WorkerPool([InProcessWorker()]))
    first = await caching.render("uid", JOB_WITH_LOOKUP, lookup_returning({"text": "old"}))
    assert await caching.render("uid", JOB_WITH_LOOKUP, lookup_returning({"text": "old"})) is first
    changed = await caching.render("uid", JOB_WITH_LOOKUP, lookup_returning({"text": "new"}))
    assert [result.objects[0]["data"]["text"] for result in (first, changed)] == ["old", "new"]
    await caching.render("uid", JOB_WITH_LOOKUP._replace(digest="next"), lookup_returning({"text": "new"}))
    await caching.render("another uid", JOB_WITH_LOOKUP, lookup_returning({"text": "new"}))
    assert caching.renders == 4  # only the second call came from the cache


def cluster_serving(*groups, down=()):
    served = [ApiResource(group, "v1", "Thing", "things", namespaced=True, verbs=frozenset()) for group in groups]

    async def ask(question):
        answers = {"resources": api_resources(served, down), "version": {"gitVersion": "v1.34.0"}}
        return answers.get(question[0]), ""

    return ask


@pytest.mark.parametrize(
    ("call", "reads_all_apis"),
    [
        ('.Capabilities.APIVersions.Has "asked.example/v1"', False),
        ('tpl "{{ .Capabilities.APIVersions.Has `asked.example/v1/Thing` }}" .', False),
        ('lookup "asked.example/v1" "Other" "a" "b"', False),
        ("len .Capabilities.APIVersions", True),
    ],
)
async def test_a_new_api_group_renders_a_chart_again_only_if_the_chart_asks_about_it(call, reads_all_apis):
    files = {"Chart.yaml": "{apiVersion: v2, name: a, version: 1.0.0}", "templates/a": config_map_template(call)}
    job = build_render_job(files)._replace(answers={})
    caching = Renderer(WorkerPool([InProcessWorker()]))
    first = await caching.render("uid", job, cluster_serving())
    assert not first.fault
    second = await caching.render("uid", job, cluster_serving("other.example"))
    assert (second is not first) == reads_all_apis
    third = await caching.render("uid", job, cluster_serving("other.example", "asked.example"))
    assert third is not second
    assert await caching.render("uid", job, cluster_serving("other.example", down=["asked.example"])) is not third


async def test_a_failed_lookup_never_counts_as_a_missing_object():
    caching, failure = Renderer(WorkerPool([InProcessWorker()])), KubeFailure("no answer")
    assert await raised_failure(caching.render("uid", JOB_WITH_LOOKUP, lookup_returning(failure))) is failure
    await caching.render("uid", JOB_WITH_LOOKUP, FINDS_NOTHING)
    assert await raised_failure(caching.render("uid", JOB_WITH_LOOKUP, lookup_returning(failure))) is failure


@pytest.mark.parametrize("limit", ["MAX_LOOKUPS", "MAX_ANSWER_BYTES"])  # their number, and the size of their results
async def test_lookups_are_limited(monkeypatch, limit):
    monkeypatch.setattr(renderer, limit, 5)
    job = build_render_job({"a": '{{ range 10 }}{{ lookup "v1" "Secret" "a" (print .) }}{{ end }}'})
    assert (
        "look up fewer objects"
        in (await Renderer(WorkerPool([InProcessWorker()])).render("uid", job, FINDS_NOTHING)).fault
    )


async def test_the_cache_is_bounded():
    job = build_render_job({"a.yaml": config_map_template('repeat 1000 "x"')})
    caching = Renderer(WorkerPool([InProcessWorker()]), cache_bytes=28_000)  # room for two results
    for uid in "12121231":
        await caching.render(uid, job, FINDS_NOTHING)
    assert caching.renders == 4  # 1, 2, 3, and 1 again after 3 has displaced it
    for _ in range(2):
        await caching.render(
            "large", build_render_job({"a.yaml": config_map_template('repeat 9000 "x"')}), FINDS_NOTHING
        )
    assert caching.renders == 6  # too large to be cached


async def test_a_result_is_kept_only_while_it_is_used():
    caching = Renderer(WorkerPool([InProcessWorker()]))
    used = await caching.render("used", JOB_WITH_LOOKUP, FINDS_NOTHING)
    unused = await caching.render("unused", JOB_WITH_LOOKUP, FINDS_NOTHING)
    for _ in range(2):
        await asyncio.sleep(renderer.IDLE_TTL - 1)
        assert await caching.render("used", JOB_WITH_LOOKUP, FINDS_NOTHING) is used
    assert await caching.render("unused", JOB_WITH_LOOKUP, FINDS_NOTHING) is not unused


class LazyWorker(ScriptedWorker):
    wait_until_ready = ScriptedWorker.start


async def test_a_worker_ends_when_it_has_had_no_job_and_starts_again_for_the_next():
    pool, job = WorkerPool([LazyWorker(), LazyWorker()], idle_seconds=30), build_render_job({})
    await asyncio.gather(*(worker.start() for worker in pool.workers))
    for _ in range(5):
        await pool.run(job)
        await asyncio.sleep(20)
    assert pool.running == 1
    await asyncio.sleep(41)
    assert pool.running == 0
    await pool.run(job)
    assert pool.running == 1
    await asyncio.sleep(61)
    assert (pool.running, pool.restarts) == (0, 0)


async def test_a_worker_is_not_ended_during_a_job():
    pool = WorkerPool([LazyWorker()], idle_seconds=1)
    await pool.run(build_render_job({}))
    endless = asyncio.ensure_future(pool.run(build_render_job({}, name="endless")))
    await asyncio.sleep(9)
    assert pool.running == 1
    await endless
    await pool.aclose()


async def test_an_endless_template_ends_within_15_seconds_and_delays_no_other_render():
    caching, clock = Renderer(WorkerPool([ScriptedWorker(), ScriptedWorker()])), asyncio.get_running_loop().time
    job = build_render_job({}, name="endless")  # its failure is cached for FAILURE_TTL seconds
    endless = asyncio.ensure_future(caching.render("endless", job, FINDS_NOTHING))
    await asyncio.sleep(1)
    await asyncio.gather(*(caching.render(uid, build_render_job({}), FINDS_NOTHING) for uid in "abc"))
    assert clock() == 2.5  # one second, and three jobs of half a second
    assert (await endless).fault.startswith("rendering took longer than 10 s, and stopped near a.yaml, line 3")
    await caching.render("endless", job._replace(now=job.now + FAILURE_TTL - 1), FINDS_NOTHING)  # not run again
    # `refusals` counts the failed renders that did not come from the cache.
    assert (clock(), caching.refusals) == (13, 1)  # ten seconds, and three more for the run that finds the line
    await caching.render("endless", job._replace(now=job.now + FAILURE_TTL), FINDS_NOTHING)  # the failure has expired
    assert (caching.refusals, caching.pool.restarts) == (2, 4)  # two failed renders, each with two stopped runs


def test_rendered_objects_that_are_too_large_as_json_are_refused(monkeypatch):
    monkeypatch.setattr(pipeline, "MAX_REPLY_BYTES", 2**20)
    text = json.dumps("x" * 2**18)
    repeated = f'{{"apiVersion": "v1", "kind": "Thing", "a": &a {text}, "b": [{", ".join(["*a"] * 7)}]}}'
    assert render_error({"a.yaml": repeated}) == (
        "the objects take 2 MiB as JSON, but the limit for a Component is 1 MiB; divide them among several Components"
    )


def test_a_render_error_names_five_faults_and_counts_the_rest():
    message = render_error({f"{number}.yaml": "5" for number in range(8)})
    assert message.count("; ") == 5  # five faults, and the count of the rest
    assert message.endswith("; and 3 more")


async def test_the_end_of_a_pass_blames_other_components_only_if_the_job_has_waited_for_them():
    pool = WorkerPool([ScriptedWorker()])
    slow = build_render_job({}, name="endless")._replace(ends_at=5)
    waiting = [slow._replace(component_namespace=str(end), ends_at=end) for end in (4, 6)]
    errors = await asyncio.gather(*map(pool.run, (slow, *waiting)), return_exceptions=True)
    assert list(map(type, errors)) == [SlowRenderError, TimeoutError, TimeoutError]
