"""`tree`, `why`, `graph`, `reconcile`, `suspend` and `resume` with Components."""

from __future__ import annotations

import asyncio
import json

import pytest
import yaml

from hooks.cli.bundles import writes as deploy
from hooks.cli.installation.releases import api as install
from hooks.cli.live_page.board import Board
from hooks.cli.live_page.details import read_details
from hooks.cli.live_page.server import run_in_background
from hooks.cli.objects import object_client
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.releasing import metadata as release
from tests.component.commands.pods import add_pod
from tests.support import kinds, schedules
from tests.support.component import pod_states
from tests.support.component.app import deployment, job, manifest
from tests.support.component.cloud_objects import both_operators
from tests.support.component.commands import Commands  # its `root_causes` returns those of `why -o json`, by Kind/name
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.rollbacks import config_map_text, deploy_versions, until_rolled_back, version_manifests
from tests.support.component.running import HOOKS, running_components
from tests.support.component.runs import hook_job
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.manifests import cloud_object, project, vpc
from tests.support.rendering import chart
from tests.support.system import running_system

CLOUD_MANIFESTS = [yaml.safe_dump(project()), yaml.safe_dump(vpc(tenant="ARU-000009"))]  # not the Project's tenant


@pytest.fixture(autouse=True)
def _terminal(monkeypatch):
    monkeypatch.setenv("COLUMNS", "120")  # the width at which the commands wrap their output


@pytest.mark.core
async def test_reconcile_repairs_drift_and_runs_no_hook(user, runs) -> None:
    hook = hook_job("migrate", "pre-install,pre-upgrade,post-upgrade")
    files = chart(hook=hook, a=config_map("a"))
    kubectl = Commands(user)
    await user.install_files(files)
    for _ in range(2):
        await user.patch("ConfigMap", "a", {"data": {"text": "edited"}})
        assert (await kubectl("component reconcile app")).startswith("Component default/app is Ready\n")
        assert await config_map_text(user, "a") == "hello"
    assert runs.take_started() == ["migrate"]  # the Jobs and Pods that have started since the last call
    assert not any(item.get("due") for item in (await user.status())["inventory"])  # `due`: still to be reapplied
    await user.patch("ConfigMap", "a", {"data": {"text": "edited"}})
    await asyncio.sleep(700)  # longer than the default requeue interval
    assert await config_map_text(user, "a") == "edited"


async def test_a_reconcile_request_outlasts_the_wait_for_an_earlier_wave(user) -> None:
    await user.deploy(deployment("web"), config_map("a", apply_order=1), config_map("b", reconcile_policy="once"))
    await user.until_status("Processing", "web")
    await user.mark_deployment_ready("web")
    await user.until_ready()
    await user.set_status("Deployment", "web", readyReplicas=0)
    await user.until_status("Processing", "web")
    assert "Deployment/web  InProgress  False" in await Commands(user)("component tree")  # False: not ready
    for name in "ab":
        await user.patch("ConfigMap", name, {"data": {"text": "edited"}})
    assert "Deployment default/web is not ready" in await Commands(user)("component reconcile app")
    await user.mark_deployment_ready("web")
    await user.until_status("Ready")
    assert [await config_map_text(user, name) for name in "ab"] == ["hello", "edited"]
    assert not any(item.get("due") for item in (await user.status())["inventory"])


async def test_why_finds_the_pod_of_a_failed_hook_and_reconcile_runs_it_again(user, runs) -> None:
    kubectl = Commands(user)
    await user.deploy_files(chart(hook=hook_job("migrate", "pre-install", takes="failed"), a=config_map("a")))
    await user.until_status("Error", " failed")
    status = pod_states.scheduled_pod("Failed", pod_states.container(pod_states.terminated(code=3)))
    await add_pod(user, await user.live("Job", "migrate"), status)  # a Pod that the Job owns
    assert (
        "  because Job default/migrate is Failed (BackoffLimitExceeded)\n"
        "    because Pod default/pod-0 is Failed (Error)\n"
        "      The container main terminated with exit code 3\n"
        "      For the log of Pod default/pod-0, run:\n"
        "        kubectl logs pod/pod-0 -n default -c main\n"
    ) in await kubectl("component why app")
    kubectl.forbidden = ("/pods",)  # the commands get a 403 for paths with this text
    assert "further causes" in (await kubectl.root_causes("component why app"))["Job/migrate"]["message"]
    runs.take_started()
    await kubectl("component reconcile app")
    assert runs.take_started() == ["migrate"]


async def test_suspending_a_child_component_lasts_although_its_parent_applies_it(cluster, user) -> None:
    inner = yaml.safe_dump_all([blueprint("inner", config_map("a")), component("inner")])
    kubectl = Commands(user)
    await user.install(inner)
    assert (await kubectl("aruba suspend inner")).startswith("Component default/inner is Pending (Suspended)\n")
    await user.patch("ConfigMap", "a", {"data": {"text": "edited"}})
    assert "kubectl component resume inner -n default" in await kubectl("component reconcile --all", code=1)
    assert (await user.live("Component", "inner"))["spec"]["suspend"] is True
    assert list(await kubectl.root_causes("component why app")) == ["Component/inner"]
    assert "\n   └─ ConfigMap/a " in await kubectl("component tree inner app")
    assert await config_map_text(user, "a") == "edited"
    await kubectl("component resume components inner")
    assert await config_map_text(user, "a") == "hello"
    cluster.net.cut(HOOKS)  # the operator's webhooks become unreachable
    with pytest.raises(CommandError, match=r"within 5s\. To check the operator, run `kubectl component doctor"):
        await kubectl("component reconcile app --timeout 5s")


async def test_reconcile_tries_a_failed_upgrade_again_and_resume_does_not(user) -> None:
    kubectl = Commands(user)
    await deploy_versions(user, count=1)  # installs version 1, with automatic rollbacks
    await user.set_manifests(*version_manifests("2", takes="never"))  # its Deployment never becomes ready
    await until_rolled_back(user)
    assert "kubectl component reconcile app" in await kubectl("component why app")
    await kubectl("component suspend app")
    assert "(RolledBack)" in await kubectl("component resume app")
    await kubectl("component reconcile app")
    assert await config_map_text(user, "a") == "2"


async def test_why_follows_sources_dependencies_cycles_and_deletions(user) -> None:
    kubectl, same_source = Commands(user), {"sourceRef": {"blueprint": {"name": "app"}}}
    await user.deploy(config_map("{{ name }}"), dependencies=[{"name": "bass"}, {"name": "base"}])
    await user.apply(component("base", sourceRef={"blueprint": {"name": "ap"}}))
    await user.apply(*(component(a, dependencies=[{"name": b}], **same_source) for a, b in ("xy", "yx")))  # a cycle
    await asyncio.sleep(5)
    roots = await kubectl.root_causes("component why app")
    assert [(name, cause["advice"].partition("Did you mean ")[2]) for name, cause in roots.items()] == [
        ("Component/bass", "Component default/base?"),
        ("Blueprint/ap", "Blueprint default/app?"),
    ]
    assert (await kubectl("component why x")).endswith("    because of Component default/x: see above\n")
    graph = await kubectl("component graph")
    assert "default/bass<br/>Component - missing" in graph
    await user.delete("Component", "base")
    await user.until_state("DeletionPending", "base")
    assert "remove base from" in (await kubectl.root_causes("component why base"))["Component/app"]["advice"]


async def test_a_component_that_contains_itself_is_shown_once(user) -> None:
    kubectl = Commands(user)
    await user.deploy(yaml.safe_dump(component("app")), deployment("web"))
    await user.until_status("Processing", "web")
    assert (await kubectl("aruba tree")).count("Component/app") == 1
    assert list(await kubectl.root_causes("aruba why app -A")) == ["Deployment/web"]


async def test_why_does_not_look_for_remote_dependents_in_the_components_own_cluster(cluster, user) -> None:
    kubectl = Commands(user)
    add_cluster(cluster)
    await user.apply(secret("far", value=kubeconfig()))
    await user.deploy(deployment("web"), kubeConfig=KUBECONFIG_REF)
    await user.until_status("Processing", "web")
    found = (await kubectl.root_causes("component why app"))["Deployment/web"]
    assert (found["cluster"], found["phase"]) == ("http://far.test", "Creating")
    assert not any("deployments" in path for path in kubectl.requests)


async def test_cloud_objects_are_below_their_component_and_lead_to_the_cause() -> None:
    async with both_operators() as (user, system):  # test clients of the Component operator and the Aruba operator
        kubectl = Commands(user)
        await user.apply(blueprint("prj-a", *CLOUD_MANIFESTS), component("prj-a"))
        await system.apply(vpc("net-b", "team"))  # in the Namespace `team`, outside the Component
        await asyncio.sleep(20)
        assert (await kubectl.root_causes("component why prj-a"))["VPC/net-a"]["reason"] == "TenantMismatch"
        tree = json.loads(await kubectl("aruba tree -o json"))
        assert [(obj["depth"], obj["kind"]) for obj in tree["objects"]] == [
            (0, "Component"),
            (1, "Project"),
            (2, "VPC"),
        ]
        assert tree["elsewhere"] == {"team": 1}  # the number of objects in other Namespaces
        async with run_in_background((board := Board(user.client, user.clock)).run()):  # the model of the live page
            await asyncio.sleep(1)
            rows = [(row.depth, row.key.name) for row in board.rows()]
        assert rows == [(0, "prj-a"), (1, "prj-a"), (2, "net-a"), (2, "net-b")]
        assert "1 more in team" in await kubectl("aruba tree project/prj-a")

        # With `kubectl aruba`, a bare name means the cloud object, although a Component has the same name.
        assert (await kubectl("aruba suspend prj-a")).startswith("Project default/prj-a")
        assert "does not include Components" in await kubectl("aruba suspend --all")
        assert "suspend" not in (await user.live("Component", "prj-a"))["spec"]


async def test_an_unreadable_object_is_not_reported_as_missing() -> None:
    async with both_operators() as (user, _):
        kubectl = Commands(user)
        await user.apply(blueprint("app", *CLOUD_MANIFESTS), component("app"))
        await asyncio.sleep(20)
        kubectl.forbidden = ("/components",)
        assert "cannot list Component" in await kubectl("aruba tree")
        assert "VPC" in await kubectl("aruba graph")
        for line in ("aruba why app", "aruba why component/app -A", "component why app", "component tree"):
            with pytest.raises(CommandError, match=r"cannot .* 403"):
                await kubectl(line)
        kubectl.forbidden = ("arubacloud.com/v1alpha1/",)
        assert "VPC/net-a" in await kubectl("component tree")
        assert (await kubectl.root_causes("aruba why app"))["VPC/net-a"]["phase"] == "Unreadable"
        kubectl.forbidden = ("/subnets",)
        assert "cannot list Subnet" in await kubectl("aruba tree", code=1)
        with pytest.raises(CommandError, match="to list Subnet"):
            await kubectl("aruba suspend net-a")
        kubectl.forbidden = ("v1alpha1/vpcs",)
        assert "may have more dependents" in await kubectl("aruba tree")


async def test_the_number_of_requests_of_why_does_not_grow_with_the_number_of_objects(user) -> None:
    kubectl, counts = Commands(user), []
    for size in (5, 25):
        await user.deploy(*(deployment(f"web-{number}") for number in range(size)))
        await asyncio.sleep(3)
        assert len(await kubectl.root_causes("component why app")) == size
        counts.append(len(kubectl.requests))
    assert counts[0] == counts[1]


async def test_a_deleting_component_shows_its_cause_and_is_undeleted_as_a_whole() -> None:
    async with both_operators() as (user, system):
        kubectl = Commands(user)
        await user.apply(blueprint("app", yaml.safe_dump(project()), yaml.safe_dump(vpc())), component("app"))
        await user.until_state("Ready", "app")
        await system.annotate("VPC", "net-a", deletion_protection="true")
        await system.delete("VPC", "net-a")
        await user.delete("Component", "app")
        await asyncio.sleep(20)
        text = await kubectl("component why app")
        assert ("aruba undelete" in text, text.count("component undelete app")) == (False, 1)
        assert text.count("deletion-protection=false") == 1
        assert text.endswith("deletion-protection=false\n")
        with pytest.raises(CommandError, match="Component default/app is being deleted, and would delete VPC"):
            await kubectl("aruba undelete vpc/net-a")
        async with run_in_background((board := Board(user.client, user.clock)).run()):
            await asyncio.sleep(1)
            top, *_, blocked = board.build_state()["objects"]
            *_, last_paragraph = (await read_details(board, "", blocked["id"]))["why"]["items"]
        assert ("is protected" in top["message"], "finalizers" in top["message"]) == (True, False), top
        assert blocked["advice"][-1]["command"] == "kubectl aruba why vpc/net-a -n default"
        assert last_paragraph["advice"][-1]["command"] == text.splitlines()[-1].strip()


async def test_why_searches_all_namespaces_for_dependents_or_says_what_it_cannot_read() -> None:
    async with both_operators() as (user, system):
        kubectl = Commands(user)
        await user.apply(blueprint("app", yaml.safe_dump(project())), component("app"))
        await user.until_state("Ready", "app")
        assert "No action is needed" in await kubectl("aruba why project/prj-a")
        await system.inject_faults({"match": {"method": "POST", "path": "vpcs"}, "then": {"status": 403}})
        await system.apply(
            cloud_object("VPC", "far", {"projectReference": {"name": "prj-a", "namespace": "default"}}, "team")
        )
        await asyncio.sleep(5)
        assert list(await kubectl.root_causes("aruba why project/prj-a")) == ["VPC/far"]
        for path, unread in (("v1alpha1/vpcs", "other Namespaces"), ("/projects", "Project default/prj-a")):
            kubectl.forbidden = (path,)
            text = " ".join((await kubectl("component why app")).split())
            assert ("No action is needed" in text, f"you cannot read {unread}" in text) == (False, True), text


async def test_no_command_writes_as_a_field_manager_that_flux_takes_over(tmp_path, monkeypatch) -> None:
    """Flux removes the fields of each manager that begins with `kubectl`, as the names of our plugins do."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))  # `undelete` saves objects there
    async with both_operators() as (user, system):
        kubectl, managers = Commands(user), set()

        async def record(method, request):
            if method != "DELETE":
                managers.add(request["query"]["fieldManager"])

        kubectl.before_write = record
        for text in "ab":
            manifests = (yaml.safe_dump(project()), yaml.safe_dump(vpc()), config_map("a", text=text))
            await user.apply(blueprint("app", *manifests), component("app", rollback={"history": 2}))
            await asyncio.sleep(30)
        await user.apply(blueprint("user", config_map("b")), component("user", dependencies=[{"name": "app"}]))
        await system.annotate("VPC", "net-a", deletion_protection="true")
        await system.delete("VPC", "net-a")
        await user.delete("Component", "app")
        await kubectl("component undelete app")
        for name in ("suspend", "resume", "reconcile"):
            await kubectl(f"aruba {name} vpc/net-a")
            await kubectl(f"component {name} app")
        await kubectl("component rollback app")
    managers |= {release.FIELD_MANAGER, deploy.FIELD_MANAGER, install.MANAGER, object_client.FIELD_MANAGER}
    assert all(name.startswith("aruba-") for name in managers), managers


async def test_tree_finds_the_last_backup_of_a_volume_that_a_component_has_in_another_namespace() -> None:
    async with running_components() as cluster, running_system(kubernetes=cluster.api, kinds=schedules.KINDS) as system:
        user = cluster.user()
        objects = (*kinds.prerequisites("Backup"), schedules.schedule())
        in_team = {"metadata": {"name": "app", "namespace": "team"}}
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}})
        await user.apply(blueprint("app", *map(yaml.safe_dump, objects)) | in_team, component("app") | in_team)
        await asyncio.sleep(60)
        await system.annotate(schedules.SCHEDULE, "nightly", run_at="1")  # makes a backup now
        await asyncio.sleep(60)
        tree = json.loads(await Commands(user)("component tree -n team -o json"))
        (volume,) = (obj for obj in tree["objects"] if obj["kind"] == "BlockStorage")
        assert (volume["namespace"], "lastBackupTime" in volume["facts"]) == ("default", True)


async def test_why_explains_a_workload_or_a_pod_that_is_named_directly(user) -> None:
    kubectl = Commands(user)
    await user.deploy(deployment("web"), job("migrate", ready_after="failed"))
    await user.until_status("Error", "migrate")
    status = pod_states.scheduled_pod("Failed", pod_states.container(pod_states.terminated(code=3)))
    await add_pod(user, await user.live("Job", "migrate"), status)
    for argument in ("job/migrate", "jobs.batch/migrate", "job migrate", "po/pod-0"):
        causes = await kubectl.root_causes(f"component why {argument}")
        assert "exit code 3" in causes["Pod/pod-0"]["message"]
    assert (await kubectl("aruba why deploy/web")).startswith("Deployment default/web is not ready\n")
    await user.mark_deployment_ready("web")
    assert "belongs to Component default/app, which is not Ready" in await kubectl("aruba why Deployment/web")
    await user.set_manifests(deployment("web"))
    await user.until_ready(revision=2)
    assert await kubectl("aruba why Deployment/web") == "Deployment default/web is Ready\n  No action is needed.\n"
    await user.apply(component("job"))
    assert (await kubectl("component why job app")).startswith("Component default/job is ")
    asked = json.loads(await kubectl("component why deploy/web app -o json"))["asked"]
    assert [key["kind"] for key in asked] == ["Component", "Deployment"]


@pytest.mark.parametrize(
    ("arguments", "forbidden", "error"),
    [
        ("sts/db", (), "there is no StatefulSet 'db' in namespace default"),
        ("ns/absent", (), "there is no Namespace 'absent'$"),
        ("pod/", (), "there is no Pod ''"),
        ("pvc/data -A", (), "name its namespace with -n"),
        ("pod/web", ("/pods",), "cannot read Pod default/web"),
        ("ns/default", ("/components",), "cannot examine Namespace default: failed to list Component"),
    ],
)
async def test_why_says_so_if_it_cannot_examine_a_built_in_object(user, arguments, forbidden, error) -> None:
    kubectl = Commands(user)
    kubectl.forbidden = forbidden
    with pytest.raises(CommandError, match=error):
        await kubectl(f"component why {arguments}")


async def test_why_follows_a_service_to_its_pods_and_its_load_balancer(user) -> None:
    kubectl = Commands(user)

    async def add_labelled_pod(name, status, **labels):
        pod = yaml.safe_load(manifest("Pod", name, spec={"nodeName": "a", "containers": [{"name": "main"}]}))
        pod["metadata"] |= {"namespace": "default", "labels": labels}
        await user.apply(pod)
        headers = {"Content-Type": "application/merge-patch+json"}
        path = f"/api/v1/namespaces/default/pods/{name}/status"
        (await user.client.patch(path, json={"status": status}, headers=headers)).raise_for_status()

    ready = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    spec = {"selector": {"app": "web"}, "ports": [{"port": 80}], "clusterIP": "10.0.0.9"}
    alias = {"type": "ExternalName", "externalName": "example.com", "selector": {"app": "ignored"}}
    await user.deploy(manifest("Service", "web", spec=spec), manifest("Service", "alias", spec=alias))
    await user.until_ready()
    assert "No action is needed" in await kubectl("component why svc/alias")

    await add_labelled_pod("other", ready, app="other")
    await add_labelled_pod("finished", {"phase": "Succeeded"}, app="web")
    assert "Its selector app=web matches no active Pod" in await kubectl("component why svc/web")
    await add_labelled_pod("new", pod_states.BAD_IMAGE, app="web", version="2")
    assert "(NoReadyPods)\n  because Pod default/new is" in await kubectl("component why service web")
    await add_labelled_pod("old", ready, app="web")
    assert "is Ready\n  but Pod default/new is" in await kubectl("component why svc/web")
    await user.delete("Pod", "new")
    assert "No action is needed" in await kubectl("component why svc/web")
    pending = {"annotations": {"simulated/ready-after": "never"}}
    await user.patch("Service", "web", {"metadata": pending, "spec": {"type": "LoadBalancer"}})
    assert "load balancer has no address" in await kubectl("component why svc/web")

    kubectl.forbidden = ("/pods",)
    with pytest.raises(CommandError, match="cannot list the Pods in namespace default"):
        await kubectl("component why svc/web")
