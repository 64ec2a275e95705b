"""Follows docs/apps/from-sap.md on a real cluster with a real Helm, and then undoes the migration.

By default, the test restores a recording of what SAP's operator has written. That operator really runs if SAP_OPERATOR
names its binary and SAP_OPERATOR_CRDS a folder with its CRDs. WRITE=1 then renews the recording.
"""

from __future__ import annotations

import json
import os
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

import pytest
import yaml

from hooks.common.clock import SystemClock
from hooks.component.manifests import crds
from hooks.component.model.names import SAP_OPERATOR_NAME  # also the finalizer that SAP's operator uses
from tests.e2e.component_installation import prepare_installation
from tests.e2e.controlplane.processes import background_process
from tests.e2e.install_environment import InstallEnvironment, install_environment, install_metacontroller
from tests.e2e.pages import follow_page
from tests.support import sap
from tests.support.component.app import AppUser
from tests.support.component.user import blueprint, component, config_map
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until

pytestmark = pytest.mark.real_time

PAGE = "docs/apps/from-sap.md"
SAP_BINARY = os.environ.get("SAP_OPERATOR", "")
DELETE_COMMAND = "kubectl delete component/{0} blueprint/{0} --timeout=60s"


async def test_the_migration_and_its_undo_change_no_object(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        user = AppUser(env.kube, SystemClock(), env.read_logs, restart_hooks=None)
        await _install_sap_crds(env)
        with _running_sap_operator(env):
            await (_roll_out(env, user) if SAP_BINARY else sap.create_recorded_objects(user, _disable_job_controller))
            await env.sh("kubectl rollout status deployment/web")
            before = await _snapshot(user)
            await install_metacontroller(env)
            await prepare_installation(env)
            await follow_page(
                env, PAGE, ["1. Replace the CRDs", "2. Install this operator in observe mode"], edit=_one_replica
            )
            await env.until(lambda: sap.forecasts(user))  # the Events that say what the operator would do
            await follow_page(env, PAGE, ["3. Read the forecast"])
            assert "releaseService" not in await user.status()  # only this operator writes the field
            if SAP_BINARY:
                await _deploy_component(user, "beside")  # SAP's operator still works while ours observes
                await env.sh(DELETE_COMMAND.format("beside"))
        await follow_page(env, PAGE, ["4. Stop SAP's operator", "5. Switch this operator on", "Check the result"])
        await user.until_status("Ready", "All objects are ready", REAL_TIMEOUT)
        assert await _snapshot(user) == before
        await _reapply(env, user)
        before["inventory"] = (await _snapshot(user))["inventory"]  # the reapply has changed their times
        await _deploy_component(user, "new")

        await follow_page(env, PAGE, ["Undo"])
        finalizers = await env.sh("kubectl get components,blueprints -o jsonpath='{.items[*].metadata.finalizers[*]}'")
        assert finalizers.split() == [SAP_OPERATOR_NAME] * 4  # two Components and their Blueprints
        with _running_sap_operator(env):
            if SAP_BINARY:
                await user.until_status("Ready", "successfully reconciled", REAL_TIMEOUT)
                await env.sh(DELETE_COMMAND.format("new"))
                assert await user.get("ConfigMap", "new") is None
            assert await _snapshot(user) == before


async def test_the_crds_are_not_replaced_while_an_object_has_a_field_that_ours_lack(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        await _install_sap_crds(env)
        field = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/newer"
        change = json.dumps([{"op": "add", "path": field, "value": {"type": "string"}}])
        await env.sh(f"kubectl patch crd components.core.cs.sap.com --type=json -p '{change}'")
        env.write("app.yaml", json.dumps(component("app", newer="kept")))
        await env.until(lambda: env.sh("kubectl create -f app.yaml &>/dev/null && echo 1 || :"))
        await install_metacontroller(env)
        await prepare_installation(env)
        with pytest.raises(AssertionError, match=r"Component default/app: spec\.newer"):
            await follow_page(env, PAGE, ["1. Replace the CRDs"])
        assert await env.sh("kubectl get component app -o jsonpath='{.spec.newer}'") == "kept"


def _one_replica(_name: str, text: str) -> str:
    return text + "controller: {replicas: 1}\n"


async def _deploy_component(user: AppUser, name: str) -> None:
    await user.apply(blueprint(name, config_map(name, text="😀")), component(name))
    await user.until_state("Ready", name, within=REAL_TIMEOUT)
    await user.until_live("Blueprint", name, lambda live: live["metadata"].get("finalizers"), REAL_TIMEOUT)


async def _reapply(env: InstallEnvironment, user: AppUser) -> None:
    """Lets the reapply interval run out. That must not change a dependent either."""
    old = "2020-01-01T00:00:00Z"
    indexes = [at for at, item in enumerate((await user.status())["inventory"]) if "hook" not in item]
    change = [{"op": "add", "path": f"/status/inventory/{at}/lastAppliedAt", "value": old} for at in indexes]
    await env.sh(f"kubectl patch component app --subresource=status --type=json -p '{json.dumps(change)}'")
    await env.sh("kubectl label component app example.org/wake=1")
    await user.until_live("Component", "app", lambda live: old not in str(live["status"]), REAL_TIMEOUT)
    await user.until_ready(revision=2, within=REAL_TIMEOUT)


async def _snapshot(user: AppUser) -> Object:
    """Returns the revision, the inventory and the objects of the Component.

    The inventory has the time of each write, also for deleted Jobs.
    """
    status = await user.status()
    unknown_to_sap = dict.fromkeys(("standsFor", "hook", "chartCrd"))
    records = {item["name"]: item | unknown_to_sap for item in status["inventory"]}
    version = status["revision"], status["processingDigest"]
    return {"version": version, "inventory": records} | await sap.dependents(user)


async def _install_sap_crds(env: InstallEnvironment) -> None:
    """Creates the CRDs as Helm does with a folder crds/. The default is our CRDs without our additions."""
    older = crds()
    components, blueprints, _ = (crd["spec"]["versions"][0] for crd in older)
    del components["schema"]["openAPIV3Schema"]["properties"]["status"]["properties"]["releaseService"]
    del blueprints["subresources"]
    env.write("older.yaml", yaml.safe_dump_all(older))
    await env.sh(f"kubectl create --field-manager=helm -f {os.environ.get('SAP_OPERATOR_CRDS', 'older.yaml')}")
    await env.until(lambda: env.sh("kubectl get components,blueprints,blueprintversions &>/dev/null && echo 1 || :"))
    await env.sh("kubectl create namespace component-operator")
    await env.sh("kubectl -n component-operator create deployment component-operator --image=example.org/sap")


def _running_sap_operator(env: InstallEnvironment) -> AbstractContextManager[object]:
    command = SAP_BINARY, "--metrics-bind-address=0", "--health-probe-bind-address=0"
    return background_process(command, env.folder / "sap.log", env=env.environ) if SAP_BINARY else nullcontext()


async def _complete_job(env: InstallEnvironment, job: str) -> None:
    """Marks the Pod of the Job as succeeded. The node lacks its image, so it never starts."""
    waiting = f"kubectl get pods -l job-name={job} -o jsonpath='{{.items[?(@.status.podIP)].metadata.name}}'"
    pod = await until(lambda: env.sh(waiting))
    change = json.dumps({"status": {"phase": "Succeeded"}})
    await env.sh(f"kubectl patch pod {pod} --subresource=status --type=merge -p '{change}'")


def _disable_job_controller(item: Object) -> None:
    """The Job controller would run a recorded Job before its status is written."""
    if item["kind"] == "Job":
        item["spec"]["managedBy"] = "example.org/recording"


async def _roll_out(env: InstallEnvironment, user: AppUser) -> None:
    """Installs and upgrades the Component with SAP's operator. With WRITE=1, saves the result as the recording."""
    await user.apply(sap.SOURCE_FILE.read_text())
    await _complete_job(env, "pre-install")
    await user.until_ready(revision=1, within=REAL_TIMEOUT)
    await user.patch("Component", "app", {"metadata": {"annotations": {"example.org/upgrade": "1"}}})
    await _complete_job(env, "pre-upgrade")
    await _complete_job(env, "post-upgrade")
    await user.until_ready(revision=2, within=REAL_TIMEOUT)
    if os.environ.get("WRITE"):
        version = f"app--{(await user.status())['lastAppliedDigest']}"
        sources = ("values", "Secret"), ("app", "Blueprint"), (version, "BlueprintVersion")
        names = *sap.DEPENDENTS.items(), *sources, ("odd", "Component"), ("app", "Component")
        sap.RECORDED_FILE.write_text("".join([json.dumps(await user.live(kind, name)) + "\n" for name, kind in names]))
    await env.sh("kubectl delete component odd")  # a Component with all fields, which is only needed in the recording
