"""With the default settings, each release and each failure is one notification."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.sources.flux import FETCH_REQUEST
from tests.support.component.app import deployment, job
from tests.support.component.faults import refuse
from tests.support.component.git_team import REPOSITORY, child
from tests.support.component.monitoring import reasons
from tests.support.component.pipeline import FETCH_TIME, running_pipeline
from tests.support.component.pod_states import BAD_IMAGE, add_pod, crashing, scheduled_pod
from tests.support.component.rollbacks import claim
from tests.support.component.user import config_map

FILES = {
    "apps/db.yaml": child("db"),
    "apps/shop.yaml": child("shop", timeout="1m", dependencies=[{"name": "db"}]),
    "db/a.yaml": config_map("db"),
    "shop/a.yaml": config_map("a"),
    "shop/old.yaml": config_map("old"),
}
BROKEN = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: [a\n"
COMMIT_STATUS = "core.cs.sap.com/commit_status"


@pytest.mark.core
async def test_a_release_names_the_commit_and_its_changes_and_the_others_only_set_the_commit_status():
    async with running_pipeline(FILES) as pipeline:
        events = await reasons(pipeline.user, "Component")
        web = deployment("web", ready_after="20s")
        commit = await pipeline.merge(
            {"shop/a.yaml": config_map("a", text="2"), "shop/web.yaml": web, "shop/old.yaml": None}, 60
        )
        bodies = pipeline.take_notifications()
        by_name = {body["involvedObject"]["name"]: body for body in bodies}
        assert len(bodies) == len(by_name) == 3
        assert by_name["shop"]["message"] == (
            f"Released main@sha1:{commit[:8]}: changed ConfigMap default/a; added Deployment default/web; "
            "no longer applies ConfigMap default/old. All objects are ready (2)"
        )
        assert by_name["shop"]["metadata"]["event.toolkit.fluxcd.io/commit"] == commit
        assert {name for name, body in by_name.items() if body["metadata"].get(COMMIT_STATUS) == "update"} == {
            "root",
            "db",
        }
        assert await reasons(pipeline.user, "Component") == [*events, "Ready"]


async def test_a_commit_that_only_removes_an_object_is_a_release():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"shop/old.yaml": None}, 60)
        (message,) = (body["message"] for body in pipeline.take_notifications() if "Released" in body["message"])
        assert message.endswith("no longer applies ConfigMap default/old. All objects are ready (1)")


async def test_a_normal_fetch_changes_no_status_and_a_failed_one_is_reported_once():
    async with running_pipeline(FILES) as pipeline:
        before = await pipeline.status("db")
        fetching = asyncio.create_task(pipeline.fetch())
        await asyncio.sleep(2)
        assert await pipeline.status("db") == before
        await fetching
        pipeline.flux.down.add(REPOSITORY)
        await pipeline.flux.fetch(REPOSITORY)
        await asyncio.sleep(700)
        [text] = [text for name, _, text in pipeline.take_chat() if name == "db"]
        assert text.startswith("The source is stale")


async def test_a_lasting_failure_is_reported_once_and_so_is_its_end():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"db/a.yaml": BROKEN}, wait=400)
        [(name, severity, text)] = pipeline.take_chat()  # `shop` only waits for its dependency
        assert (name, severity) == ("db", "error")
        assert "a.yaml" in text

        commit = await pipeline.merge({"README.md": "A shop"})
        [status] = [body for body in pipeline.take_notifications() if body["involvedObject"]["name"] == "db"]
        assert (status["severity"], status["metadata"][COMMIT_STATUS]) == ("error", "update")
        assert status["metadata"]["core.cs.sap.com/revision"] == f"main@sha1:{commit}"

        commit = await pipeline.merge({"db/a.yaml": FILES["db/a.yaml"]})
        assert pipeline.take_chat() == [
            ("db", "info", f"Ready again with main@sha1:{commit[:8]}. All objects are ready (1)")
        ]


async def test_a_failed_rollout_has_the_cause_in_its_pod_but_not_the_output():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"shop/web.yaml": deployment("web")}, wait=5)
        web, crash = await pipeline.user.live("Deployment", "web"), crashing(3)
        crash["lastState"]["terminated"]["message"] = "cannot log in with hunter2"
        await add_pod(pipeline.user, web, scheduled_pod("Running", crash))
        await add_pod(pipeline.user, web | {"kind": "Job"}, BAD_IMAGE, "of-a-job-with-the-same-labels")
        await asyncio.sleep(90)
        await pipeline.user.set_status("Pod", "web-x7k2", **scheduled_pod("Running", crash | {"restartCount": 5}))
        await asyncio.sleep(30)
        [(name, severity, text)] = pipeline.take_chat()
        assert (name, severity) == ("shop", "error")
        assert (
            "Pod web-x7k2 (CrashLoopBackOff): the container main keeps exiting, most recently with exit code 3" in text
        )
        assert "hunter2" not in text + str(await pipeline.status("shop"))


async def test_a_failed_job_is_not_reported_again_at_the_timeout():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"shop/job.yaml": job("migrate", ready_after="failed", purge_order=0)}, wait=200)
        assert [(name, severity) for name, severity, _ in pipeline.take_chat()] == [("shop", "error")]


async def test_a_missing_secret_is_a_failure_only_after_a_minute():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"apps/db.yaml": child("db", valuesFrom=[{"name": "absent"}])}, wait=50)
        assert pipeline.take_chat() == []
        await asyncio.sleep(200)
        [(name, severity, text)] = pipeline.take_chat()
        assert (name, severity) == ("db", "error")
        assert "Secret default/absent" in text


async def test_a_new_spec_or_the_removal_of_a_child_is_no_failure_and_is_reported_once():
    async with running_pipeline(FILES | {"apps/web.yaml": child("web"), "web/a.yaml": config_map("web")}) as pipeline:
        moved = {
            "web/a.yaml": None,
            "front/a.yaml": config_map("web", text="2"),
            "apps/web.yaml": child("web", "front"),
        }
        # The child reads each commit five seconds before its parent writes it.
        await pipeline.merge({"apps/slow.yaml": deployment("slow", ready_after="5s", apply_order=-1)} | moved)
        assert {severity for _, severity, _ in pipeline.take_chat()} == {"info"}
        await pipeline.merge({"apps/web.yaml": child("web", "front", values={"a": 1})})
        assert pipeline.take_chat() == []


async def test_data_that_waits_for_a_confirmation_is_not_reported_with_each_commit():
    files = FILES | {"apps/db.yaml": child("db", prune="confirm-data"), "db/data.yaml": claim("data")}
    async with running_pipeline(files) as pipeline:
        await pipeline.merge({"db/data.yaml": None})
        [(_, _, text)] = pipeline.take_chat()
        assert "need your confirmation" in text
        await pipeline.merge({"README.md": "A shop"})
        assert pipeline.take_chat() == []


async def test_a_failure_is_the_same_one_while_the_source_fails_too():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"db/a.yaml": BROKEN})
        pipeline.take_chat()
        pipeline.flux.down.add(REPOSITORY)
        await pipeline.flux.fetch(REPOSITORY)
        await asyncio.sleep(60)
        assert "The source is stale" in await pipeline.message("db")
        assert [name for name, _, _ in pipeline.take_chat() if name == "db"] == []


async def test_a_release_names_only_what_was_written_and_says_if_the_commit_is_not_the_cause():
    later = {"db/b.yaml": config_map("b", apply_order=1)}
    async with running_pipeline(FILES | later) as pipeline:
        failing = {
            "db/job.yaml": job("migrate", ready_after="failed"),
            "db/b.yaml": config_map("b", text="2", apply_order=1),
        }
        await pipeline.merge(failing)
        pipeline.take_chat()
        commit = await pipeline.merge(later | {"db/job.yaml": job("migrate")})
        [(_, _, text)] = pipeline.take_chat()
        assert text == f"Released main@sha1:{commit[:8]}: added Job default/migrate. All objects are ready (3)"
        await pipeline.user.patch("Component", "shop", {"spec": {"namespace": "other"}})
        await asyncio.sleep(30)
        [(_, _, text)] = pipeline.take_chat()
        assert "with other inputs: added ConfigMap other/" in text
        assert "no longer applies ConfigMap default/" in text


async def test_the_revert_of_a_refused_change_is_reported_as_a_recovery():
    async with running_pipeline(FILES) as pipeline:
        for method in ("PATCH", "PUT"):
            refuse(pipeline.cluster, method, "/configmaps/a", 422)
        await pipeline.merge({"shop/a.yaml": config_map("a", text="new")}, wait=50)
        assert [(name, severity) for name, severity, _ in pipeline.take_chat()] == [("shop", "error")]
        await pipeline.merge({"shop/a.yaml": config_map("a")})
        [(name, severity, text)] = pipeline.take_chat()
        assert (name, severity) == ("shop", "info")
        assert text.startswith("Ready again")


async def test_fetching_the_fix_for_a_failed_job_does_not_run_the_failed_version_again():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"shop/job.yaml": job("migrate", ready_after="failed", purge_order=0)}, wait=10)
        failed = (await pipeline.user.live("Job", "migrate"))["metadata"]["uid"]
        await pipeline.push({"shop/job.yaml": job("migrate", "example.org/job:2", purge_order=0)})
        await pipeline.user.annotate("GitRepository", REPOSITORY.name, {FETCH_REQUEST: "now"})
        await asyncio.sleep(FETCH_TIME - 1)
        assert (await pipeline.user.live("Job", "migrate"))["metadata"]["uid"] == failed
        await pipeline.user.until_state("Ready", "shop")
