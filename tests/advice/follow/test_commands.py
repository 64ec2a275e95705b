"""Follows the advice of commands such as `why` and `remove`. `*_APPLIED` remedies are for objects applied by a tool."""

from __future__ import annotations

import asyncio
import json
import os
import re
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from unittest import mock

import pytest
import yaml

from hooks.aruba.model import remedies as cloud_operator
from hooks.cli import remedies as shared
from hooks.cli.commands.deploy.remedies import DEPLOY_WITHOUT_DATA, REUSE_VALUES
from hooks.cli.commands.import_.remedies import NAME_CHART
from hooks.cli.commands.remove import remedies as remove
from hooks.cli.commands.rollback.remedies import NAME_REVISION
from hooks.cli.commands.suspend.remedies import SUSPEND_REST
from hooks.cli.commands.undelete.remedies import ADOPT_AGAIN
from hooks.cli.diagnosis import remedies as why
from hooks.cli.diagnosis.remedies import SHOW_REQUESTS
from hooks.cli.installation.setup.remedies import READ_LOG
from hooks.cli.objects.object_client import CommandError
from hooks.cli.previews.remedies import MARK_RENAME
from hooks.cli.remedies import RESUME_SOURCE
from hooks.common.advice import Advice, Message, Tool
from hooks.common.advice.details import read_message
from hooks.common.advice.remedies import DELETE_COPIES
from hooks.common.http import AsyncClient, Response, clients
from hooks.component.model import remedies as component_operator
from tests.advice import cloud
from tests.advice.component import TOOL_METADATA, ComponentProblem, Row
from tests.advice.follow.command_output import output_of
from tests.advice.follow.component_objects import HISTORY, NEW, OLD, VOLUME, has_text  # OLD, NEW: ConfigMap `a`
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem, as_advice, parse_advice
from tests.advice.shell import run_line
from tests.component.commands.pods import add_pod
from tests.component.deploy.git_source import URL, running_source_controller
from tests.component.deploy.values_chart import chart  # has the PVC `data` only if `disk.enabled` is true
from tests.component.takeover import helm_imports as helm
from tests.support import kinds, shop
from tests.support.cloud_plans import plan_report
from tests.support.component import cloud_objects, deploying, other_operators, pod_states
from tests.support.component.app import deployment, manifest
from tests.support.component.cloud_objects import both_operators
from tests.support.component.commands import Commands
from tests.support.component.running import HOOKS, running_components
from tests.support.component.runs import hook_job
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.manifests import cloud_object, project, vpc
from tests.support.system import running_system

PVC, FINALIZER = "PersistentVolumeClaim", "example.com/backup"


async def advice_of(kubectl: Commands, line: str) -> Message:
    """Runs a command. Returns its error, or the advice of `why`, whose text must have each command once on a line."""
    try:
        text = await kubectl(line)
    except CommandError as error:
        return error.message
    if " why " not in line:  # `parse_advice` expects the command in backticks, on the line of its sentence
        return parse_advice(
            text.replace(":\n  ", " `").replace("-n default\n", "-n default`\n"), [remove.DELETE_SOURCE]
        )
    objects = json.loads(await kubectl(f"{line} -o json"))["objects"]
    message = Message("", as_advice([advice for item in objects for advice in item["remedies"]]))
    counts = Counter(line.strip() for line in text.splitlines())
    assert all(counts[advice.command_line] == 1 for advice in message.advice if advice.command), text
    return message


# Components


class Problem(ComponentProblem):
    """A problem of the Component `app`, whose advice comes from running `kubectl` with the arguments in `line`."""

    line = "component why app"

    def __init__(self, *arguments) -> None:
        super().__init__(*arguments)
        self.kubectl, self.has_chart = Commands(self.user), False  # the source has plain manifests, not a chart

    async def message(self) -> Message:
        return await advice_of(self.kubectl, self.line)

    async def deploy_by_command(self, *manifests: str) -> None:
        self.manifest, self.line = None, "component remove app"  # no tool applies the Component again
        assert await deploying.deploy(self.user, deploying.packed_manifests(*manifests)) == 0


def prints_then_repairs(text: str, repair):
    """Returns a `run` for a command that only informs: it must print the text, and then `repair` is called."""

    async def run(problem: Problem, line: str) -> None:
        await run_line(f"{line} | grep -F '{text}'", problem.user.client)
        await repair(problem)

    return run


async def suspended_in_manifest(problem: Problem) -> None:
    await problem.install(OLD)
    await problem.edit({"spec": {"suspend": True}})  # changes the Component's own manifest, and applies it


async def suspended_by_command(problem: Problem) -> None:
    await problem.install(OLD)
    await problem.kubectl("component suspend app")
    await problem.set_manifests(NEW)


async def edited_config_map(problem: Problem) -> None:
    await problem.install(OLD)
    person = User(problem.user.client, problem.user.clock, manager="kubectl-edit")
    await person.patch("ConfigMap", "a", {"data": {"text": "edited"}})


async def keep_edit(problem: Problem, line: str) -> None:
    await run_line(line, problem.user.client)
    await problem.edit({"spec": {"ignoreFields": [{"kind": "ConfigMap", "paths": ["/data/text"]}]}})
    await problem.kubectl("component resume app")


async def failed_hook(problem: Problem) -> None:
    problem.has_chart = True
    await problem.deploy(hook_job("migrate", "pre-install", takes="failed"), OLD)
    await problem.user.until_state("Error", "app")
    status = pod_states.scheduled_pod("Failed", pod_states.container(pod_states.terminated(code=3)))
    await add_pod(problem.user, await problem.user.live("Job", "migrate"), status)


async def read_log(problem: Problem, line: str) -> None:
    """Runs the advised command, which must print the hook's log, and then removes the hook from the source."""

    async def request(method: str, path: str, **options) -> Response:
        """Answers the request for the log itself, because the simulated Kubernetes API has no logs."""
        if "/pods/pod-0/log?container=main" in path:
            return Response(200, content=b"no such table")
        return await problem.user.client.request(method, path, **options)

    await run_line(f"{line} | grep 'no such table'", SimpleNamespace(request=request))
    await problem.set_manifests(OLD)


async def stuck_upgrade(problem: Problem) -> None:
    await problem.install(OLD, **HISTORY)  # stores revisions for a rollback
    await problem.set_manifests(NEW, deployment("web", ready_after="never"))


async def rollback_during_template_error(problem: Problem) -> None:
    await problem.install(OLD, **HISTORY)
    await problem.set_manifests(NEW)
    await problem.until(lambda: has_text("new")(problem))
    await problem.set_manifests("{{ fail }}")
    await problem.user.until_status("Error", "Cannot render")
    problem.line = "component rollback app"


async def is_rolled_back(problem: Problem) -> bool:
    live = await problem.user.live("ConfigMap", "a")
    return live["data"]["text"] == "old" and not await problem.user.get("Deployment", "web")


async def deleted_dependency(problem: Problem) -> None:
    await problem.user.apply(blueprint("base", config_map("b")), component("base"))
    await problem.install(OLD, dependencies=[{"name": "base"}])
    await problem.user.delete("Component", "base")
    problem.line = "component why base"


async def base_is_gone(problem: Problem) -> bool:
    return await problem.is_ready() and not await problem.user.get("Component", "base")


async def unready_workload(problem: Problem) -> None:
    await problem.deploy(deployment("web", ready_after="never"))


async def paused_deployment(problem: Problem) -> None:
    await unready_workload(problem)
    await problem.user.until_state("Processing", "app", "Deployment default/web is not ready")
    await run_line("kubectl rollout pause deployment/web", problem.user.client)


async def is_not_paused(problem: Problem) -> bool:
    return not (await problem.user.live("Deployment", "web"))["spec"].get("paused")


async def outdated_pod(problem: Problem) -> None:
    spec = yaml.safe_load(deployment("web"))["spec"]
    await problem.deploy(VOLUME, manifest("StatefulSet", "web", "apps/v1", spec, ready_after="never"))
    await problem.user.until_state("Processing", "app", "StatefulSet default/web is not ready")
    await problem.user.set_status("StatefulSet", "web", updateRevision="new")
    owner = await problem.user.live("StatefulSet", "web")
    await add_pod(problem.user, owner, pod_states.BAD_IMAGE, {"controller-revision-hash": "old"})


async def aborted_rollout(problem: Problem) -> None:
    await other_operators.install_kind(problem.user)
    await problem.install(other_operators.rollout(), bundledHealthChecks=False)
    await other_operators.report_rollout(problem.user, "Degraded")


async def shows_failed_rollout(problem: Problem) -> bool:
    return other_operators.ABORTED in (await ComponentProblem.message(problem)).cause


def is_absent(kind: str, name: str):
    async def solved(problem: Problem) -> bool:
        return await problem.user.get(kind, name) is None

    return solved


def finalizer_of(kind: str, name: str):
    """Returns a problem: the Component is deleted while this object has a foreign finalizer."""

    async def foreign_finalizer(problem: Problem) -> None:
        await problem.install(OLD)
        finalizers = (await problem.user.live(kind, name))["metadata"].get("finalizers", [])
        await problem.user.patch(kind, name, {"metadata": {"finalizers": [*finalizers, FINALIZER]}})
        await problem.delete()

    foreign_finalizer.__name__ = f"finalizer of {kind}"
    return foreign_finalizer


async def volume_of_finished_job(problem: Problem) -> None:
    problem.has_chart = True
    await problem.install(VOLUME, hook_job("seed", "post-install"))
    await problem.user.patch(PVC, "files", {"metadata": {"finalizers": ["kubernetes.io/pvc-protection"]}})
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "files"}}]
    await add_pod(problem.user, await problem.user.live("Job", "seed"), {"phase": "Succeeded"}, volumes=volumes)
    await problem.delete()


async def stopped_operator(problem: Problem) -> None:
    await problem.install(OLD)
    problem.saved = problem.cluster.net.hosts[HOOKS]  # `check_operator` connects the operator again
    problem.cluster.net.cut(HOOKS)
    await problem.edit({"spec": {"timeout": "5m"}})  # any change, which nobody processes


async def check_operator(problem: Problem, line: str) -> None:
    """`doctor` finds no installation in this cluster, and says so."""
    await run_line(
        f"{{ {line.replace('kubectl component', 'aruba-hooks')} || true; }} | grep -i install", problem.user.client
    )
    problem.cluster.net.hosts[HOOKS] = problem.saved


async def unknown_name(problem: Problem) -> None:
    await problem.install(OLD)
    problem.line = "component why shop"


async def list_objects(problem: Problem, line: str) -> None:
    assert "Component/app" in await output_of(run_line(line, problem.user.client))
    problem.line = "component why app"


async def removal_with_data(problem: Problem) -> None:
    await problem.deploy_by_command(VOLUME)  # the PVC `files`


async def removal_of_component_from_manifest(problem: Problem) -> None:
    await problem.install(VOLUME)
    problem.line = "component remove app"


async def delete_and_confirm(problem: Problem) -> None:
    await problem.delete()
    await problem.user.until_state("Deleting/DeletionBlocked", "app", "needs a confirmation")
    await Commands(problem.user)("component confirm app --yes")


async def removal_with_data_under_flux(problem: Problem) -> None:
    await problem.deploy_by_command(VOLUME)
    await problem.user.patch("Component", "app", {"metadata": TOOL_METADATA[Tool.FLUX]})  # the label that Flux adds


async def remove_from_source(problem: Problem) -> None:
    problem.manifest = None
    if problem.tool is Tool.COMPONENT:  # the Component `parent` applies `app`, and now prunes it
        await problem.user.apply(blueprint("parent", config_map("other")))
        await problem.user.until_state("Ready", "parent", "need your confirmation")
        await Commands(problem.user)("component confirm parent --yes")
    else:
        await delete_and_confirm(problem)


async def forget_manifest(problem: Problem) -> None:
    problem.manifest = None  # no tool applies the Component again


ROWS = [  # remedy, what produces the problem, and perhaps a manual step and what shows that it is solved
    Row(shared.RESUME, suspended_by_command, solved=has_text("new")),  # the text of the ConfigMap `a`
    Row(shared.RESUME_APPLIED, suspended_in_manifest, lambda problem: problem.edit({"spec": {"suspend": None}})),
    Row(shared.KEEP_EDIT, edited_config_map, solved=has_text("edited"), run=keep_edit),
    Row(shared.RECONCILE, edited_config_map, solved=has_text("old")),
    Row(shared.CHECK_OPERATOR, stopped_operator, run=check_operator),
    Row(shared.LIST_OBJECTS, unknown_name, run=list_objects),
    Row(READ_LOG, failed_hook, run=read_log),
    Row(why.ROLL_BACK, stuck_upgrade, solved=is_rolled_back),
    Row(NAME_REVISION, rollback_during_template_error, solved=is_rolled_back),
    Row(
        why.DROP_DEPENDENCY,
        deleted_dependency,
        lambda problem: problem.edit({"spec": {"dependencies": None}}),
        base_is_gone,
    ),
    Row(
        why.DESCRIBE, unready_workload, run=prints_then_repairs("Replicas:", lambda problem: problem.set_manifests(OLD))
    ),
    Row(why.USE_HEALTH_CHECKS, aborted_rollout, solved=shows_failed_rollout),
    Row(why.RESUME_ROLLOUT, paused_deployment, solved=is_not_paused),
    Row(why.REPLACE_POD, outdated_pod, solved=is_absent("Pod", "pod-0")),
    Row(why.DROP_FINALIZER, finalizer_of("ConfigMap", "a"), solved=Problem.is_gone),
    Row(why.DROP_FINALIZER, finalizer_of("Component", "app"), solved=Problem.is_gone),
    Row(why.RELEASE_VOLUME, volume_of_finished_job, solved=is_absent("Pod", "pod-0")),
    Row(component_operator.ORPHAN, removal_with_data, solved=Problem.is_gone),
    Row(remove.REMOVE_WITH_DATA, removal_with_data, solved=is_absent(PVC, "files")),
    Row(component_operator.DELETE_OBJECT, removal_of_component_from_manifest, forget_manifest, Problem.is_gone),
    Row(
        remove.REMOVE_AT_SOURCE,
        removal_of_component_from_manifest,
        remove_from_source,
        Problem.is_gone,
        prune="automatic",
    ),
    Row(remove.REMOVE_AT_SOURCE, removal_with_data_under_flux, delete_and_confirm, Problem.is_gone),
]
# These remedies destroy data. RELEASE_VOLUME deletes a finished Pod that holds a PVC.
WITHOUT_SAFE_ALTERNATIVE = (why.RELEASE_VOLUME, component_operator.DELETE_OBJECT, remove.REMOVE_AT_SOURCE)


@asynccontextmanager
async def start(row: Row, tool: Tool) -> AsyncIterator[Problem]:
    async with running_components() as cluster:
        problem = Problem(cluster, tool, row)
        await row.produce(problem)
        yield problem


def as_case(row: Row) -> Case:  # runs for each deployment tool only if the advice differs between the tools
    tools = row.remedy.shown_for if row.remedy.depends_on_applier else (Tool.HAND,)
    return Case(row.remedy, row.produce.__name__, partial(start, row), tools, row.remedy in WITHOUT_SAFE_ALTERNATIVE)


# Cloud objects


def advice_from(line: str):
    return lambda problem: advice_of(Commands(User(problem.system.kube, problem.system.clock)), f"aruba {line}")


async def is_ready(problem: cloud.CloudProblem) -> bool:
    live = await problem.live()
    return "deletionTimestamp" not in live["metadata"] and await problem.system.all_active()


async def suspended_vpc(system):
    await kinds.create_subject(system, "VPC")
    await system.annotate("VPC", "shop", suspend="true")
    return "VPC"


async def remove_suspension(problem: cloud.CloudProblem) -> None:
    if problem.manifests:
        await problem.edit_manifest(problem.key, "arubacloud.com/suspend", None)


async def refused_location(system):
    item = await kinds.create_prerequisites(system, "VPC")
    refusal = {"title": "Invalid", "errors": [{"field": "Metadata.Location", "message": "is not allowed"}]}
    await system.inject_faults(
        {"match": {"method": "POST", "path": "vpcs"}, "times": 1, "then": {"status": 422, "body": refusal}}
    )
    await system.apply(item)
    return "VPC"


async def show_and_retry(problem: cloud.CloudProblem, line: str) -> None:
    """Runs the command, which shows the refused member. The fault has ended, so a retry succeeds."""
    system = problem.system
    with (
        mock.patch.dict(os.environ, system.environ),
        mock.patch.object(clients, "outbound_client", return_value=AsyncClient(transport=system.net)),
    ):
        assert '"location"' in await Commands(User(system.kube, system.clock))(line.removeprefix("kubectl "))
    await system.annotate("VPC", "shop", reconcile_at="now")


async def refused_create(system):
    item = await kinds.create_prerequisites(system, "VPC")
    await system.inject_faults({"match": {"method": "POST", "path": "vpcs"}, "times": 1, "then": {"status": 403}})
    await system.apply(item)
    return "VPC"


async def project_with_protected_volume(system):
    await kinds.create_subject(system, "BlockStorage")
    await system.annotate("BlockStorage", "shop", **shop.PROTECTED)
    await system.delete("BlockStorage", "shop")
    await system.delete("Project", "shop")
    return "Project"


async def volume_in_deleted_namespace(system):
    volume = cloud_object("BlockStorage", "shop", {"projectReference": {"name": "shop"}}, "team", **shop.PROTECTED)
    await system.apply(cloud_object("Project", "shop", {}, namespace="team"), volume)
    await shop.until_all_ready(system)
    await system.kube.delete("/api/v1/namespaces/team")
    await asyncio.sleep(30)
    assert "undelete" not in await Commands(User(system.kube, system.clock))("aruba why blockstorage/shop -n team")
    return "BlockStorage", "shop", "team"


async def volume_in_use_below_project(system):
    await kinds.create_subject(system, "CloudServer")
    await system.delete("BlockStorage", "shop")
    await asyncio.sleep(30)
    output = await Commands(User(system.kube, system.clock))("aruba why project/shop")
    assert "No action is needed" not in output
    return "BlockStorage"


async def is_object_gone(problem: cloud.CloudProblem) -> bool:
    """Whether the object is gone. `CloudProblem` checks that its resource is kept."""
    return await problem.live() is None


async def deleted_volume_with_copies(system):
    volume, backup = shop.volume_and_backup()
    await shop.apply_and_wait(system, shop.network()[0], volume, backup, shop.renamed(backup, "second"))
    await system.delete("BlockStorage", "shop")
    await system.until_reason("BlockStorage", "shop", "ConfirmationRequired")
    return "BlockStorage"


async def advice_of_refused_confirmation(problem: cloud.CloudProblem) -> Message:
    kubectl = Commands(User(problem.system.kube, problem.system.clock))
    try:
        await kubectl("aruba confirm blockstorage/shop --yes")
    except CommandError as error:
        return error.message
    return Message()


async def has_no_backups(problem: cloud.CloudProblem) -> bool:
    await advice_of_refused_confirmation(problem)  # the same answer is accepted once the copies are being deleted
    return not await problem.system.resources("Backup") and await problem.live() is None


CLOUD_ROWS = [  # remedy, title, what produces the problem, what shows that it is solved; `read` returns the advice
    cloud.CloudCase(
        cloud_operator.UNDELETE, "in use", volume_in_use_below_project, is_ready, read=advice_from("why project/shop")
    ),
    cloud.CloudCase(
        cloud_operator.KEEP_RESOURCE,
        "deleted Namespace",
        volume_in_deleted_namespace,
        is_object_gone,
        read=advice_from("why blockstorage/shop -n team"),
    ),
    cloud.CloudCase(
        DELETE_COPIES,
        "deleted volume",
        deleted_volume_with_copies,
        has_no_backups,
        loses=("Backup", "BlockStorage"),
        kinds=("Backup",),
        environ={"ARUBA_CONFIRM_DELETION": "true"},
        read=advice_of_refused_confirmation,
        all_advice_destroys_data=True,
    ),
    cloud.CloudCase(shared.RESUME, "VPC", suspended_vpc, is_ready, read=advice_from("why vpc/shop")),
    cloud.CloudCase(
        SHOW_REQUESTS,
        "refused location",
        refused_location,
        is_ready,
        read=advice_from("why vpc/shop"),
        run=show_and_retry,
    ),
    cloud.CloudCase(shared.RECONCILE, "refused create", refused_create, is_ready, read=advice_from("why vpc/shop")),
    cloud.CloudCase(
        cloud_operator.UNDELETE,
        "owner",
        project_with_protected_volume,
        is_ready,
        read=advice_from("why blockstorage/shop"),
    ),
]
VPC_SUSPENDED_IN_MANIFEST = cloud.CloudCase(
    shared.RESUME_APPLIED, "VPC", suspended_vpc, is_ready, remove_suspension, read=advice_from("why vpc/shop")
)


# Other commands


@asynccontextmanager
async def pruned_by_component(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with both_operators() as (user, system):
        kubectl, protected = Commands(user), vpc()
        protected["metadata"]["annotations"] = {"arubacloud.com/deletion-protection": "true"}
        manifests = [yaml.safe_dump(project()), yaml.safe_dump(protected)]
        await user.apply(blueprint("app", *manifests), component("app"))
        await user.until_state("Ready", "app")
        await system.delete("VPC", "net-a")  # the Component would not begin to delete a protected object
        await user.apply(blueprint("app", manifests[0]))
        await asyncio.sleep(10)

        async def is_undeleted() -> bool:
            await asyncio.sleep(30)
            live = await system.get("VPC", "net-a")
            return "deletionTimestamp" not in live["metadata"] and await user.until_state("Ready", "app")

        async def resources() -> set[str]:
            return {row["id"] for row in await system.resources()}

        yield ScriptedProblem(
            partial(advice_of, kubectl, "aruba why vpc/net-a"),
            partial(run_line, client=user.client),
            lambda _: user.apply(blueprint("app", *manifests)),  # the manual step: puts the VPC back into the source
            data=resources,
            check=is_undeleted,
        )


@asynccontextmanager
async def removal_with_cloud_data(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with both_operators() as (user, system):
        owner, volume = shop.network()[0], shop.volume_and_backup()[0]  # the owner is the Project
        manifests = [yaml.safe_dump(owner), yaml.safe_dump(volume)]
        assert await deploying.deploy(user, deploying.packed_manifests(*manifests)) == 0
        kubectl, followed = Commands(user), []

        async def refusal() -> Message:
            if followed:
                return Message()
            with pytest.raises(CommandError) as raised:
                await kubectl("component remove app")
            return Message("", tuple(item for item in raised.value.message.advice if "BlockStorage" in item.action))

        async def keep_and_remove(line: str) -> None:
            followed.append(await run_line(line, user.client))
            await user.delete("Component", "app")

        async def is_removed() -> bool:
            return await user.get("Component", "app") is None

        async def volumes() -> set[str]:
            return {row["id"] for row in await system.resources("BlockStorage")}

        yield ScriptedProblem(refusal, keep_and_remove, data=volumes, check=is_removed)


async def message_until_ready(user) -> Message:
    status = await user.status()
    return Message() if status["state"] == "Ready" else read_message(status, await user.message())


@asynccontextmanager
async def renamed_server(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with cloud_objects.running_both_operators() as platform:
        user, base = platform.user, (*cloud_objects.NETWORK, cloud_objects.BOOT_DISK)
        await platform.deploy(*base, cloud_objects.server())
        await platform.deploy(*base, cloud_objects.server("renamed"), state="Processing")

        async def annotate(advice: Advice) -> None:
            manifest = yaml.safe_load(cloud_objects.server("renamed"))
            key, value = advice.action.split()[-1].split("=")
            manifest["metadata"]["annotations"] = {key: value}
            await platform.deploy(*base, yaml.safe_dump(manifest))

        async def servers() -> set[str]:
            return {row["id"] for row in await platform.system.resources("CloudServer")}

        yield ScriptedProblem(partial(message_until_ready, user), take_manual_steps=annotate, data=servers)


@asynccontextmanager
async def widened_subnet(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with cloud_objects.running_both_operators() as platform:
        subnet = partial(cloud_objects.cloud_manifest, "Subnet", vpcReference="shop")
        await platform.deploy(*cloud_objects.NETWORK, subnet("narrow", cidr="10.20.2.0/24"))
        await platform.deploy(*cloud_objects.NETWORK, subnet("wide", cidr="10.20.2.0/23"), state="Processing")

        async def run(line: str) -> None:
            await run_line(line, platform.user.client)
            await platform.user.until_state("Ready", "app", within=400)  # longer than `listing-age` (300 s)

        yield ScriptedProblem(partial(message_until_ready, platform.user), run)


@asynccontextmanager
async def orphaned_volume(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_system() as system:
        volume_id = await kinds.create_subject(system, "BlockStorage")
        kubectl = Commands(User(system.kube, system.clock))
        finalizers = (await system.get("BlockStorage", "shop"))["metadata"]["finalizers"]
        await system.patch("BlockStorage", "shop", {"metadata": {"finalizers": [*finalizers, FINALIZER]}})
        await system.annotate("BlockStorage", "shop", delete_policy="orphan")
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(10)
        assert "undelete" not in await kubectl("aruba why blockstorage/shop")

        async def apply_manifest(advice: Advice) -> None:
            await system.patch("BlockStorage", "shop", {"metadata": {"finalizers": None}})
            annotations = dict(word.split("=") for word in advice.action.split() if "=" in word)
            item = kinds.subject("BlockStorage")
            await system.apply(item | {"metadata": item["metadata"] | {"annotations": annotations}})

        async def has_volume() -> bool:
            return (
                await system.all_active() and (await system.status("BlockStorage", "shop"))["resourceID"] == volume_id
            )

        undelete = partial(advice_of, kubectl, "aruba undelete blockstorage/shop")
        yield ScriptedProblem(undelete, take_manual_steps=apply_manifest, check=has_volume)


@asynccontextmanager
async def renamed_volume(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_system() as system:
        owner, old = shop.network()[0], shop.volume_and_backup()[0]  # the Project and the volume
        await shop.apply_and_wait(system, owner, old)
        new = shop.renamed(old, "files")

        async def message() -> Message:
            # An empty `prune` is a label selector that matches all objects.
            return Message("", as_advice((await plan_report(system, owner, new, prune="")).data["remedies"]))

        async def annotate_and_apply(advice: Advice) -> None:
            key, value = advice.action.partition("annotation ")[2].split()[:2]
            new["metadata"]["annotations"] = {key.removesuffix(":"): value}
            await system.apply(new)
            await system.delete("BlockStorage", "shop")
            await system.until(system.all_active)

        async def resources() -> set[str]:
            return {row["id"] for row in await system.resources()}

        yield ScriptedProblem(message, take_manual_steps=annotate_and_apply, data=resources)


def problem_printed_by_deploy(user: User, run, remedy) -> ScriptedProblem:
    """Returns a problem whose message is the output of `deploy`, which runs again after the advice."""
    printed: list[str] = []

    async def message() -> Message:
        printed[:] = printed or [await output_of(run())]  # runs the command only if no output is kept
        return parse_advice(printed[0], [remedy])

    async def follow_and_repeat(line: str) -> None:
        await run_line(line, user.client)
        printed.clear()

    return ScriptedProblem(message, follow_and_repeat)


@asynccontextmanager
async def suspended_repository(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_source_controller() as flux:
        run = partial(deploying.deploy_git, flux.user, URL, "--tag", "v1", "--path", "prod")
        assert await run() == 0
        await flux.user.patch("GitRepository", "app", {"spec": {"suspend": True}})
        yield problem_printed_by_deploy(flux.user, run, RESUME_SOURCE)
        assert await run() == 0


@asynccontextmanager
async def removal_without_cluster_wide_list(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_source_controller() as flux:
        assert await deploying.deploy_git(flux.user, URL, "--tag", "v1", "--path", "prod") == 0
        kubectl = Commands(flux.user)
        kubectl.forbidden = ("v1alpha1/components",)  # Components cannot be listed in all Namespaces
        printed = re.sub(r"run:\n +(.+)", r"run `\1`", await kubectl("component remove app"))

        async def message() -> Message:
            is_kept = await flux.user.get("GitRepository", "app")
            return parse_advice(printed if is_kept else "", [remove.DELETE_SOURCE])

        yield ScriptedProblem(message, lambda line: run_line(line, flux.user.client))


@asynccontextmanager
async def dropped_values(remedy, _tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_components() as cluster:
        user = cluster.user()
        run = partial(deploying.deploy, user, chart())
        assert await run("--set", "disk.enabled=true") == 0
        printed = [await output_of(run())]

        async def message() -> Message:
            return parse_advice(printed[0], [REUSE_VALUES, DEPLOY_WITHOUT_DATA])

        async def repeat(advice: Advice) -> None:
            printed[0] = await output_of(run(advice.action.split()[-1]))  # the sentence ends with a flag

        async def is_deployed() -> bool:
            return "Ready: " in printed[0] and bool(await user.get(PVC, "data")) != remedy.destroys_data

        yield ScriptedProblem(message, take_manual_steps=repeat, check=is_deployed)


@asynccontextmanager
async def release_with_subchart(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    with TemporaryDirectory() as folder, pytest.MonkeyPatch.context() as monkeypatch:
        monkeypatch.setenv("HELM_REPOSITORY_CONFIG", f"{folder}/absent")
        async with running_components() as cluster:
            archive = await helm.install_with_subchart(user := cluster.user(), Path(folder))
            results = [await helm.run_import(user)]

            async def message() -> Message:
                return parse_advice(results[0].stderr, [NAME_CHART])

            async def repeat_with_chart(advice: Advice) -> None:
                options = advice.action.partition("with the options ")[2].partition(",")[0].split()
                results[0] = await helm.run_import(user, *options, "--chart", str(archive))
                assert results[0].code == 0

            yield ScriptedProblem(message, take_manual_steps=repeat_with_chart)


@asynccontextmanager
async def chart_with_tests(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_components() as cluster:
        user, test = cluster.user(), hook_job("check", "test")
        files = {"Chart.yaml": b"{apiVersion: v2, name: app, version: 1.0.0}", "templates/test.yaml": test.encode()}
        printed = [await output_of(deploying.deploy(user, deploying.PackedFiles("a chart", files)))]

        async def message() -> Message:
            return parse_advice(printed[0], [shared.RUN_TESTS])

        async def run(line: str) -> None:
            printed[0] = await output_of(run_line(line, user.client))
            assert "All tests passed (1)" in printed[0]

        yield ScriptedProblem(message, run)


@asynccontextmanager
async def suspended_project(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_system() as system:
        await kinds.create_subject(system, "Subnet")
        commands = Commands(User(system.kube, system.clock))

        async def message() -> Message:
            output = await commands("aruba suspend project/shop")
            lines = [line.split() for line in output.splitlines() if line.lstrip().startswith("kubectl ")]
            advice = tuple(Advice(SUSPEND_REST.name, "To suspend them", tuple(words)) for words in lines)
            return Message(output if advice else "", advice)

        yield ScriptedProblem(message, lambda line: run_line(line, system.kube))


CASES = [
    *map(as_case, ROWS),
    *cloud.as_cases(CLOUD_ROWS),
    cloud.as_cases([VPC_SUSPENDED_IN_MANIFEST])[0]._replace(tools=(Tool.FLUX,)),
    Case(cloud_operator.UNDELETE_APPLIED, "pruned", pruned_by_component, (Tool.COMPONENT,)),
    Case(component_operator.ORPHAN, "remove", removal_with_cloud_data),
    Case(component_operator.NAME_PREDECESSOR, "server", renamed_server),  # a predecessor is the old object
    Case(component_operator.DELETE_PREDECESSOR, "subnet", widened_subnet),
    Case(ADOPT_AGAIN, "orphaned", orphaned_volume),
    Case(MARK_RENAME, "volume", renamed_volume),
    Case(RESUME_SOURCE, "deploy", suspended_repository),
    Case(remove.DELETE_SOURCE, "no list of all Namespaces", removal_without_cluster_wide_list),
    *(Case(remedy, "deploy", partial(dropped_values, remedy)) for remedy in (REUSE_VALUES, DEPLOY_WITHOUT_DATA)),
    Case(SUSPEND_REST, "Project", suspended_project),
    Case(NAME_CHART, "import", release_with_subchart),
    Case(shared.RUN_TESTS, "deploy", chart_with_tests),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_the_advice_ends_the_problem(case, tool):
    await follow(case, tool)
