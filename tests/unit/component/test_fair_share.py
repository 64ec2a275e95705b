"""Namespaces take turns at the render workers. One Namespace may occupy all of them for BORROW_SECONDS."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.fair_share import FairShareLimiter, NamespaceBusyError
from hooks.component.render.pool import BORROW_SECONDS, START_AFTER, WorkerPool
from hooks.component.render.process import RenderResult
from tests.support.rendering import build_render_job
from tests.unit.component.render.scripted_worker import ScriptedWorker

QUICK_JOB = build_render_job({})._replace(component_namespace="blue")


@pytest.mark.parametrize(("seconds", "used"), [(START_AFTER / 2, 1), (START_AFTER * 1.5, 2)])
async def test_a_second_worker_starts_only_during_a_slow_job(seconds, used):  # slow: longer than START_AFTER
    class SlowStartingWorker(ScriptedWorker):
        async def wait_until_ready(self):
            await asyncio.sleep(0 if self.running else 3)
            await self.start()

        async def send(self, _request, _seconds):
            return await asyncio.sleep(seconds, RenderResult([]))

    pool = WorkerPool([SlowStartingWorker(), SlowStartingWorker()])
    await asyncio.gather(*(pool.run(QUICK_JOB) for _ in range(8)))
    assert pool.running == used


async def test_namespaces_alternate():
    limiter, order = FairShareLimiter(1), []  # one worker

    async def work(namespace):
        async with limiter.acquire(namespace):
            order.append(namespace)
            await asyncio.sleep(1)

    await asyncio.gather(*map(work, "aaaabbc"))
    assert "".join(order) == "abcabaa"


async def test_a_cancelled_wait_occupies_no_slot():
    limiter = FairShareLimiter(1)
    async with limiter.acquire("a"):
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(1), limiter.acquire("b"):
                pass
    async with asyncio.timeout(1), limiter.acquire("c"):
        pass


@pytest.mark.parametrize("delay", [0.1, 1.5, 9])
async def test_endless_templates_of_one_namespace_leave_a_worker_to_others(delay):
    pool, clock = WorkerPool([ScriptedWorker(), ScriptedWorker()]), asyncio.get_running_loop().time
    # A ScriptedWorker times out on "endless". All jobs count for their Component's Namespace, `default`.
    jobs = [build_render_job({}, name="endless", namespace=f"team-{number}") for number in range(8)]
    endless = asyncio.gather(*(pool.run(job) for job in jobs), return_exceptions=True)
    await asyncio.sleep(delay)
    assert delay < BORROW_SECONDS or any(worker.running for worker in pool.workers)
    await pool.run(QUICK_JOB)
    assert clock() == max(delay, BORROW_SECONDS) + 0.5  # the quick job takes half a second
    first, *others = await endless
    assert first.fault.startswith("rendering took longer than 10 s")
    assert all(isinstance(item, NamespaceBusyError) for item in others)  # a slow job uses up their Namespace's share


async def test_a_free_worker_starts_during_a_slow_job():
    pool = WorkerPool([ScriptedWorker(), ScriptedWorker()])
    await pool.run(QUICK_JOB)
    assert pool.running == 0  # a ScriptedWorker runs jobs without being started
    await pool.run(build_render_job({}, name="endless"))
    assert pool.running == 1


async def test_quick_jobs_of_one_namespace_use_all_workers():
    pool = WorkerPool([ScriptedWorker(), ScriptedWorker()])
    await asyncio.gather(*(pool.run(QUICK_JOB) for _ in range(8)))
    assert (asyncio.get_running_loop().time(), pool.restarts) == (2, 0)  # eight jobs of half a second on two workers
