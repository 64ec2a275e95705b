"""A render worker gets lookup results while it renders, and yields to other jobs when the cluster is slow."""

from __future__ import annotations

import asyncio
import marshal
import os
import signal
from contextlib import aclosing

import pytest

from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.render.job import RenderJob
from hooks.component.render.pool import ANSWER_WAIT, BORROW_SECONDS, WorkerPool
from hooks.component.render.process import TOO_SLOW, RenderResult, WorkerProcess, WorkerQuery, WorkerStopped
from hooks.component.render.renderer import MAX_LOOKUPS, Renderer
from tests.support.failures import raised_failure
from tests.support.rendering import (
    LOOKUP_FUNCTION_BY_SOURCE,
    answer_chained_lookup,
    build_render_job,
    chained_lookups,
    config_map_template,
)

TIMEOUT = 120
JOB_WITH_ONE_LOOKUP = build_render_job({"a.yaml": config_map_template('(lookup "v1" "ConfigMap" "a" "0").data.next')})


class CountingWorker(WorkerProcess):
    """Counts how often a job begins. A later `send` within the job answers a lookup."""

    jobs = 0

    async def send(self, request, seconds):
        self.jobs += not self._in_job
        return await super().send(request, seconds)


@pytest.mark.sweep
@pytest.mark.real_time
async def test_a_job_with_the_maximum_number_of_lookups_is_started_only_once():
    async with aclosing(CountingWorker()) as worker:
        renderer = Renderer(WorkerPool([worker], TIMEOUT))
        for name in LOOKUP_FUNCTION_BY_SOURCE:  # a chart, a folder of templates, and one with mustLookup
            count = MAX_LOOKUPS if name == "chart" else 20
            result = await renderer.render(
                name, build_render_job(chained_lookups(name, count))._replace(answers={}), answer_chained_lookup
            )
            assert [obj["data"]["text"] for obj in result.objects] == [str(count)], result.fault
        assert worker.jobs == len(LOOKUP_FUNCTION_BY_SOURCE)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.real_time
async def test_a_worker_is_usable_after_a_job_fails_or_is_cancelled_during_a_lookup():
    async def kill_worker(question):
        os.kill(worker._process.pid, signal.SIGKILL)
        await worker._process.wait()
        return await answer_chained_lookup(question)  # the object named N has N + 1 in `data.next`

    async def fail_lookup(question):  # a `question` is the query of one lookup
        raise RequestFailed(failure)

    async def cancel_render(question):
        rendering.cancel()
        await asyncio.Event().wait()

    failure = KubeFailure("no answer")
    async with aclosing(WorkerProcess()) as worker:
        # `seconds` limits a render, and `trace` the second render after a worker has stopped.
        renderer = Renderer(pool := WorkerPool([worker], seconds=TIMEOUT, trace=TIMEOUT))
        assert await raised_failure(renderer.render("a", JOB_WITH_ONE_LOOKUP, fail_lookup)) is failure  # "a" is a UID
        assert (pool.running, pool.restarts) == (1, 0)  # counts of running workers, and of those that a job stopped
        assert (await renderer.render("b", JOB_WITH_ONE_LOOKUP, kill_worker)).objects[0]["data"] == {"text": "1"}
        rendering = asyncio.ensure_future(renderer.render("c", JOB_WITH_ONE_LOOKUP, cancel_render))
        with pytest.raises(asyncio.CancelledError):
            await rendering
        assert (await renderer.render("d", JOB_WITH_ONE_LOOKUP, answer_chained_lookup)).objects[0]["data"] == {
            "text": "1"
        }
        assert pool.restarts == 1


class LookupChainWorker:
    """A fake worker whose job makes a chain of lookups. `chain_job` builds such a job. `jobs` counts job starts."""

    running = True

    def __init__(self):
        self.jobs = 0
        self._job = None

    async def send(self, request, seconds):
        message = marshal.loads(request)  # noqa: S302 - the pool wrote it
        if self._job is None:
            self._job, self._questions = RenderJob(*message), []
            self.jobs += 1
        elif message is None:
            return self._end(RenderResult([], "unanswered", tuple(self._questions)))
        else:
            self._job.answers[self._questions[-1]] = message
        links, work = self._job.values, self._job.revised  # see `chain_job`
        while len(self._questions) < links:
            await asyncio.sleep(min(work, seconds))
            if (seconds := seconds - work) < 0:
                return self._end(WorkerStopped(TOO_SLOW))
            name = self._job.answers[self._questions[-1]][0]["data"]["next"] if self._questions else "0"
            self._questions.append(question := ("object", "v1", "ConfigMap", "a", name, ""))
            if question not in self._job.answers:
                return WorkerQuery(question)  # the next request is the answer, or None to end the job
        return self._end(RenderResult([], queries=tuple(self._questions)))

    def _end(self, result):
        self._job = None
        return result

    async def start(self):
        pass

    wait_until_ready = start


def chain_job(links, work=0.0, namespace="red"):
    """Returns a job with `links` lookups and `work` seconds before each. Two unrelated fields carry these numbers."""
    return build_render_job({})._replace(values=links, revised=work, component_namespace=namespace)


def answering_after(seconds, questions=None):
    """Returns a function that answers a lookup after these seconds, and appends it to `questions`."""

    async def ask(question):
        if questions is not None:
            questions.append(question)
        await asyncio.sleep(seconds)
        return await answer_chained_lookup(question)

    return ask


async def test_waiting_for_the_cluster_is_no_render_time():
    """Nor does it count against BORROW_SECONDS, the time for which one Namespace may occupy all workers."""
    pool = WorkerPool(workers := [LookupChainWorker(), LookupChainWorker()])
    results = await asyncio.gather(*(Renderer(pool).render("uid", chain_job(10), answering_after(2)) for _ in workers))
    assert [result.fault for result in results] == ["", ""]  # `fault` is the error message of a render
    assert ([worker.jobs for worker in workers], pool.restarts) == ([1, 1], 0)


async def test_the_work_between_all_lookups_counts_against_one_time_limit():
    result = await Renderer(WorkerPool([LookupChainWorker()])).render("uid", chain_job(20, work=1), answering_after(0))
    assert result.fault == "rendering took longer than 10 s"


@pytest.mark.parametrize("namespace", ["red", "blue"])
@pytest.mark.parametrize(("links", "seconds"), [(2, 8), (MAX_LOOKUPS, 0.01)], ids=["slow answers", "many answers"])
async def test_a_job_that_waits_for_the_cluster_yields_its_worker_to_other_jobs(namespace, links, seconds):
    renderer = Renderer(WorkerPool([worker := LookupChainWorker()]))
    clock, questions = asyncio.get_running_loop().time, []
    waiting = asyncio.ensure_future(renderer.render("slow", chain_job(links), answering_after(seconds, questions)))
    await asyncio.sleep(2 * BORROW_SECONDS + 0.001)
    await renderer.render("other", chain_job(links=0, namespace=namespace), answering_after(seconds=0))
    assert clock() <= 2 * BORROW_SECONDS + 0.001 + ANSWER_WAIT  # a waiting job yields after ANSWER_WAIT
    assert not (await waiting).fault
    assert (len(questions), worker.jobs) == (links, 3)  # the slow job starts twice


async def test_quick_answers_do_not_start_a_job_again_while_others_wait():
    renderer = Renderer(WorkerPool([worker := LookupChainWorker()]))
    await asyncio.gather(
        *(renderer.render(namespace, chain_job(20, namespace=namespace), answering_after(0.01)) for namespace in "abc")
    )
    assert worker.jobs == 3


async def test_the_lookups_of_the_previous_render_do_not_count_against_the_lookup_limit():
    async def answer_with_other_chain(question):
        # Index 4 of a question is the name of the object.
        return ({"data": {"next": "1000"}}, "") if question[4] == "0" else await answer_chained_lookup(question)

    renderer = Renderer(WorkerPool([LookupChainWorker()]))
    for ask in (answer_chained_lookup, answer_chained_lookup, answer_with_other_chain):
        assert not (await renderer.render("uid", chain_job(MAX_LOOKUPS), ask)).fault
    assert renderer.renders == 2  # the second result came from the cache
    assert "look up fewer" in (await renderer.render("more", chain_job(MAX_LOOKUPS + 1), answer_chained_lookup)).fault
