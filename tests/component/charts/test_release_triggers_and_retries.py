"""What starts a release, how long each of its steps may take, when it is retried, and what it reports at its end."""

import asyncio

import pytest

from tests.support.component.app import deployment, job, manifest
from tests.support.component.commands import Commands
from tests.support.component.monitoring import enable_notifications
from tests.support.component.other_operators import install_kind, write_status
from tests.support.component.rollbacks import config_map_text, request_rollback, until_rolled_back
from tests.support.component.runs import hook_job
from tests.support.component.user import blueprint, config_map, secret
from tests.support.rendering import chart
from tests.support.types import MERGE_PATCH_HEADERS

pytestmark = pytest.mark.core

MIGRATE = hook_job("migrate", "pre-install,pre-upgrade")
NUMBERED = config_map("number", text="NUMBER").replace("NUMBER", '"{{ .Release.Revision }}"')
HARMLESS_FILES = {"README.md": "new", "values-staging.yaml": "text: new", "values.yaml": "# a comment"}


async def commit(user, files, wait=120):
    await user.apply(blueprint("app") | {"spec": {"files": files}})
    await asyncio.sleep(wait)


@pytest.mark.parametrize("templates", [{}, {"number": NUMBERED}], ids=["plain", "uses the revision"])
async def test_files_without_effect_start_no_upgrade_and_other_values_do(user, runs, templates):
    files = chart(a=config_map("a"), hook=MIGRATE, **templates)
    await user.install_files(files)
    before = (await user.status())["operation"]["revision"]
    await commit(user, files | HARMLESS_FILES)
    status = await user.status()
    assert (runs.take_started(), status["state"], status["operation"]["revision"]) == (["migrate"], "Ready", before)
    await commit(user, files | {"values.yaml": "unused: 1"})
    assert runs.take_started() == ["migrate"]
    await user.patch("Component", "app", {"spec": {"values": {"other": 1}}})
    await asyncio.sleep(60)
    assert runs.take_started() == ["migrate"]


async def test_a_change_of_a_hook_alone_is_an_upgrade(user, runs):
    await user.install_files(chart(a=config_map("a"), hook=MIGRATE))
    await commit(user, chart(a=config_map("a"), hook=MIGRATE.replace("job:1", "job:2")))
    assert runs.take_started() == ["migrate", "migrate"]


async def test_files_without_effect_do_not_run_a_failed_hook_again(user, runs):
    files = chart(a=config_map("a"), hook=hook_job("migrate", "pre-install", takes="failed"))
    await user.deploy_files(files)
    await user.until_status("Error", "migrate failed")
    await commit(user, files | HARMLESS_FILES, wait=600)
    assert runs.take_started() == ["migrate"]


@pytest.mark.parametrize("is_automatic", [True, False], ids=["automatic", "requested"])
async def test_files_without_effect_end_no_rollback(user, runs, is_automatic):
    def release(text, takes):
        web = deployment("web", ready_after=takes).replace("app:1", f"app:{text}")
        return chart(a=config_map("a", text=text), web=web, hook=MIGRATE, number=NUMBERED)

    await user.install_files(release("good", "0s"), timeout="20s", rollback={"history": 3})
    await commit(user, release("bad", "never" if is_automatic else "0s"))
    if not is_automatic:
        await request_rollback(user, "1")
    await until_rolled_back(user, state="Error" if is_automatic else "Pending")
    runs.take_started()
    await commit(user, release("bad", "never" if is_automatic else "0s") | HARMLESS_FILES)
    assert (runs.take_started(), await config_map_text(user)) == ([], "good")
    await commit(user, release("fixed", "0s"))
    assert (runs.take_started(), await config_map_text(user)) == (["migrate"], "fixed")


async def test_files_without_effect_do_not_postpone_a_rollback(user):
    await user.install_files(chart(web=deployment("web", ready_after="0s")), timeout="5m", rollback={"history": 3})
    bad = chart(web=deployment("web").replace("app:1", "app:2"))
    for number in range(4):
        await commit(user, bad | {"README.md": str(number)}, wait=110)
    await user.until_status("Error/RolledBack", within=0)


async def test_a_fix_gets_a_new_timeout(user):
    await user.deploy_files(chart(web=deployment("web")), timeout="60s")
    await user.until_status("Error/Timeout", within=90)
    await commit(user, chart(web=deployment("web").replace("app:1", "app:2")), wait=30)
    await user.until_status("Processing", within=0)


@pytest.mark.parametrize(
    "spec", [{}, {"rollback": {"history": 3}}, {"argoOrder": True}], ids=["default", "with rollback", "as in Argo CD"]
)
async def test_each_hook_and_the_objects_get_the_whole_timeout(user, spec):
    await user.install_files(chart(a=config_map("a")), timeout="60s", **spec)
    events = {"first": "pre-upgrade", "second": "pre-upgrade", "last": "post-upgrade"}
    hooks = {name: hook_job(name, event, takes="45s", hook_weight=len(name)) for name, event in events.items()}
    await commit(user, chart(web=deployment("web", ready_after="45s"), **hooks), wait=2)
    states = set()
    for _ in range(120):
        states.add((await user.status())["state"])
        await asyncio.sleep(2)
    assert states == {"Processing", "Ready"}


async def test_a_step_that_takes_longer_than_the_timeout_is_an_error(user):
    hooks = {
        "first": hook_job("first", "pre-install", takes="45s"),
        "slow": hook_job("slow", "pre-install", takes="9m"),
    }
    await user.deploy_files(chart(a=config_map("a"), **hooks), timeout="60s")
    await user.until_status("Error/Timeout", "slow", within=130)


@pytest.mark.parametrize(
    ("event", "spec", "count"),
    [
        ("pre-install", {}, 1),
        ("pre-install", {"retries": {"upgrade": 2}}, 1),
        ("pre-install", {"retries": {"install": 2}}, 3),
        ("test", {"retries": {"install": 2}, "runTests": True}, 3),
        ("pre-upgrade", {"retries": {"install": 2}}, 1),
        ("pre-upgrade", {"retries": {"upgrade": 2}}, 3),
        ("post-upgrade", {"retries": {"upgrade": 2}, "rollback": {"history": 3, "retries": 5}}, 3),
        ("pre-upgrade", {"rollback": {"history": 3, "retries": 2, "automatic": False}}, 1),
        ("pre-upgrade", {"retries": {"upgrade": -1}, "retryInterval": "4m"}, 4),
    ],
)
async def test_a_failed_hook_runs_as_often_as_the_retries_allow(user, runs, event, spec, count):
    files = chart(a=config_map("a", text="new"), hook=hook_job("hook", event, takes="failed"))
    if "upgrade" in event:
        await user.install_files(chart(a=config_map("a")), **spec)
    await user.deploy_files(files, **spec)
    await asyncio.sleep(14 * 60)
    assert (len(runs.started), (await user.status())["state"]) == (count, "Error")


async def test_a_retry_finishes_the_installation_after_an_outage(user, runs):
    await user.deploy(job("migrate", ready_after="20s", purge_order=0), retries={"install": 1})
    await user.until_live("Job", "migrate")
    await user.set_status("Job", "migrate", conditions=[{"type": "Failed", "status": "True"}])
    await user.until_status("Error", "a retry follows")
    await user.until_ready(within=120)
    assert runs.started == ["migrate", "migrate"]


async def scale_by_hand(user, name):
    path, change = f"/apis/apps/v1/namespaces/default/deployments/{name}", {"spec": {"replicas": 0}}
    await asyncio.sleep(5)
    await user.client.patch(path, json=change, headers=MERGE_PATCH_HEADERS, params={"fieldManager": "kubectl-patch"})
    await asyncio.sleep(5)


async def test_an_upgrade_names_the_edited_objects_that_it_leaves_alone(user):
    workloads = [deployment(name, ready_after="0s") for name in ("edited", "ignored", "untouched")]
    ignored = [{"kind": "Deployment", "name": "ignored", "paths": ["/spec/replicas"]}]
    await user.install(config_map("a"), *workloads, ignoreFields=ignored)
    await scale_by_hand(user, "edited")
    await scale_by_hand(user, "ignored")
    assert "Edited" not in await user.message()
    await user.set_manifests(config_map("a", text="new"), *workloads)
    await user.until_ready(revision=2)
    assert "not restored yet: Deployment default/edited. " in await user.message()
    await Commands(user)("component reconcile app")
    assert (await user.live("Deployment", "edited"))["spec"]["replicas"] == 1
    assert "Edited" not in await user.message()


async def test_an_upgrade_names_a_config_map_that_has_lost_a_key(user):
    untouched = [config_map("b"), manifest("Secret", "c") + "stringData: {a: b}\n", manifest("ConfigMap", "d")]
    await user.install(config_map("a"), *untouched)
    await asyncio.sleep(5)
    await user.patch("ConfigMap", "a", {"data": {"text": None}})
    await user.set_manifests(config_map("a"), *untouched, config_map("new"))
    await user.until_ready(revision=2)
    assert "not restored yet: ConfigMap default/a. " in await user.message()


async def test_a_rotated_secret_of_values_arrives_within_a_minute(user):
    await user.apply(secret("values", values="text: old"))
    await user.install(config_map("a", text="x{{ .text }}"), valuesFrom=[{"name": "values"}], requeueInterval="30m")
    await asyncio.sleep(100)
    await user.apply(secret("values", values="text: new"))
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "xnew", within=40)


async def test_a_status_without_a_generation_is_not_trusted_right_after_a_write(user):
    def manifests(size):
        database = manifest("Cluster", "db", "postgresql.cnpg.io/v1", {"instances": size})
        return database, config_map("a", text=f"size {size}", apply_order=1)

    await install_kind(user, "Cluster")
    await user.deploy(*manifests(1), bundledHealthChecks=True)
    await write_status(user, "Cluster", "db", phase="Cluster in healthy state")
    await user.until_ready()
    await user.set_manifests(*manifests(3))
    await asyncio.sleep(2)
    await write_status(user, "Cluster", "db", phase="Creating a new replica")
    await asyncio.sleep(30)
    assert await config_map_text(user) == "size 1"
    await write_status(user, "Cluster", "db", phase="Cluster in healthy state")
    await user.until_ready(revision=2)


async def test_a_second_failure_of_one_revision_has_another_token(cluster, user):
    receiver = enable_notifications(cluster)
    await user.deploy(deployment("web"), timeout="10s")
    for _ in range(2):
        await user.until_status("Error", within=900)
        await user.mark_deployment_ready("web")
        await user.until_status("Ready")
        await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    tokens = [body["metadata"]["core.cs.sap.com/token"] for body in receiver.bodies if body["severity"] == "error"]
    assert len(set(tokens)) == len(tokens) == 2
