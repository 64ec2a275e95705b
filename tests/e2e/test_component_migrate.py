"""Follows docs/apps/from-sap.md on a real cluster with a real Helm, and back.

By default, the test lays out a recording of SAP's operator. With SAP_OPERATOR (its binary) and SAP_OPERATOR_CRDS (a
folder with the CRDs that it needs), that operator really runs. With WRITE=1, the test then renews the recording.
"""

from __future__ import annotations

import asyncio
import json
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import yaml

from hooks.common.clock import SystemClock
from hooks.component.manifests import crds
from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.e2e.pages import walk
from tests.e2e.site import Site, metacontroller, site
from tests.e2e.test_component_install import prepare
from tests.e2e.waiting import PATIENCE, until
from tests.support import sap
from tests.support.component.app import AppUser
from tests.support.component.user import blueprint, component, config_map
from tests.support.types import Object

pytestmark = pytest.mark.real_time

PAGE = "docs/apps/from-sap.md"
BINARY = os.environ.get("SAP_OPERATOR", "")
DELETE = "kubectl delete component/{0} blueprint/{0} --timeout=60s"


async def test_over_and_back(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        user = AppUser(here.kube, SystemClock(), here.story, None)
        await _install_saps(here)
        async with _saps_operator(here):
            await (_roll_out(here, user) if BINARY else sap.create_recorded_objects(user, _finished))
            await here.sh("kubectl rollout status deployment/web")
            before = await _state(user)
            await metacontroller(here, ["--discovery-interval=1s", "--client-go-qps=500", "--client-go-burst=1000"])
            await prepare(here)
            await walk(
                here, PAGE, ["1. Replace the CRDs", "2. Install this operator in observe mode"], edit=_one_replica
            )
            await here.until(lambda: sap.forecasts(user))
            await walk(here, PAGE, ["3. Read the forecast"])
            assert "releaseService" not in await user.status()
            if BINARY:
                await _another(user, "beside")
                await here.sh(DELETE.format("beside"))
        await walk(here, PAGE, ["4. Stop SAP's operator", "5. Switch this operator on", "Check the result"])
        await user.until_status("Ready", "All objects are ready", PATIENCE)
        assert await _state(user) == before
        await _reapply(here, user)
        before["records"] = (await _state(user))["records"]
        await _another(user, "new")

        await walk(here, PAGE, ["Undo"])
        left = await here.sh("kubectl get components,blueprints -o jsonpath='{.items[*].metadata.finalizers[*]}'")
        assert left.split() == [SAP_OPERATOR_NAME] * 4
        async with _saps_operator(here):
            if BINARY:
                await user.until_status("Ready", "successfully reconciled", PATIENCE)
                await here.sh(DELETE.format("new"))
                assert await user.get("ConfigMap", "new") is None
            assert await _state(user) == before


def _one_replica(_name: str, text: str) -> str:
    return text + "controller: {replicas: 1}\n"


async def _another(user: AppUser, name: str) -> None:
    await user.apply(blueprint(name, config_map(name, text="😀")), component(name))
    await user.until_state("Ready", name, within=PATIENCE)
    await user.until_live("Blueprint", name, lambda live: live["metadata"].get("finalizers"), PATIENCE)


async def _reapply(here: Site, user: AppUser) -> None:
    """Lets the reapply interval run out. That must not change a dependent either."""
    old = "2020-01-01T00:00:00Z"
    places = [at for at, item in enumerate((await user.status())["inventory"]) if "hook" not in item]
    change = [{"op": "add", "path": f"/status/inventory/{at}/lastAppliedAt", "value": old} for at in places]
    await here.sh(f"kubectl patch component app --subresource=status --type=json -p '{json.dumps(change)}'")
    await here.sh("kubectl label component app example.org/wake=1")
    await user.until_live("Component", "app", lambda live: old not in str(live["status"]), PATIENCE)
    await user.until_ready(2, PATIENCE)


async def _state(user: AppUser) -> Object:
    """The records have the time of each write, also for purged Jobs. SAP's operator ignores our two fields."""
    status = await user.status()
    records = {item["name"]: item | {"standsFor": None, "hook": None} for item in status["inventory"]}
    return {"version": (status["revision"], status["processingDigest"]), "records": records} | await sap.dependents(
        user
    )


async def _install_saps(here: Site) -> None:
    """Creates the CRDs as Helm does with a folder crds/. Without SAP's own, they are ours without our additions."""
    older = crds()
    components, blueprints, _ = (crd["spec"]["versions"][0] for crd in older)
    del components["schema"]["openAPIV3Schema"]["properties"]["status"]["properties"]["releaseService"]
    del blueprints["subresources"]
    here.write("older.yaml", yaml.safe_dump_all(older))
    await here.sh(f"kubectl create --field-manager=helm -f {os.environ.get('SAP_OPERATOR_CRDS', 'older.yaml')}")
    await here.until(lambda: here.sh("kubectl get components,blueprints,blueprintversions &>/dev/null && echo 1 || :"))
    await here.sh("kubectl create namespace component-operator")
    await here.sh("kubectl -n component-operator create deployment component-operator --image=example.org/sap")


@asynccontextmanager
async def _saps_operator(here: Site) -> AsyncIterator[None]:
    if not BINARY:
        yield
        return
    flags = "--metrics-bind-address=0", "--health-probe-bind-address=0"
    process = await asyncio.create_subprocess_exec(BINARY, *flags, env=here.environ)
    try:
        yield
    finally:
        process.kill()
        await process.wait()


async def _complete(here: Site, job: str) -> None:
    """Marks the Pod of the Job as succeeded. The node lacks its image, so it never starts."""
    waiting = f"kubectl get pods -l job-name={job} -o jsonpath='{{.items[?(@.status.podIP)].metadata.name}}'"
    pod = await until(lambda: here.sh(waiting))
    change = json.dumps({"status": {"phase": "Succeeded"}})
    await here.sh(f"kubectl patch pod {pod} --subresource=status --type=merge -p '{change}'")


def _finished(item: Object) -> None:
    """The Job controller would run a recorded Job before its status is written."""
    if item["kind"] == "Job":
        item["spec"]["managedBy"] = "example.org/recording"


async def _roll_out(here: Site, user: AppUser) -> None:
    await user.apply(sap.SOURCE_FILE.read_text())
    await _complete(here, "pre-install")
    await user.until_ready(1, PATIENCE)
    await user.patch("Component", "app", {"metadata": {"annotations": {"example.org/upgrade": "1"}}})
    await _complete(here, "pre-upgrade")
    await _complete(here, "post-upgrade")
    await user.until_ready(2, PATIENCE)
    if os.environ.get("WRITE"):
        version = f"app--{(await user.status())['lastAppliedDigest']}"
        sources = ("values", "Secret"), ("app", "Blueprint"), (version, "BlueprintVersion")
        names = *sap.DEPENDENTS.items(), *sources, ("odd", "Component"), ("app", "Component")
        sap.RECORDED_FILE.write_text("".join([json.dumps(await user.live(kind, name)) + "\n" for name, kind in names]))
    await here.sh("kubectl delete component odd")
