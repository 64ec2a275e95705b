"""Every preview predicts what a deletion then does, because all of them print the engine's one answer."""

import asyncio
import io
import json
from collections.abc import Awaitable, Callable
from contextlib import redirect_stderr
from typing import NamedTuple

import pytest

from hooks.cli.bundles.bundle import PackedFiles
from hooks.component.engine.decide.pruning.data_loss import DataLoss
from hooks.component.engine.decide.pruning.keep_or_delete import Deletion, Verdict
from hooks.component.model.names import CONFIRM, DROPPED, SHARED_WITH_PREFIX
from tests.properties.driver.planted import plant, wrong_result
from tests.support.component.app import WIDGET_GROUP, AppUser, advised_confirmation, widget
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.plans import plan
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC
from tests.support.component.user import blueprint, component, config_map, crd_manifest

BASE = config_map("base")
STATEFUL_SET = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: subject}
spec:
  persistentVolumeClaimRetentionPolicy: {whenDeleted: POLICY}
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
"""


class Case(NamedTuple):
    """The subject of a deletion, and what is expected of it. Its data is in a PVC whose name begins with `data`."""

    kind: str
    manifest: str
    is_deleted: bool
    loses_data: bool
    name: str = "subject"
    prepare: Callable[[AppUser, "Case"], Awaitable[None]] | None = None
    """Runs after the subject has been applied."""


class Result(NamedTuple):
    """What a command predicts, or what has happened. None stands for something that the command does not say."""

    is_deleted: bool | None
    loses_data: bool


def with_owned_pvc(**annotations):
    async def prepare(user, case):
        owner = await user.live(case.kind, case.name)
        reference = {"apiVersion": owner["apiVersion"], "kind": case.kind, "name": case.name}
        await user.apply(claim("data", **annotations))
        references = [reference | {"uid": owner["metadata"]["uid"]}]
        await user.patch(PVC, "data", {"metadata": {"ownerReferences": references}})

    return prepare


async def keep_by_hand(user, case):
    await user.patch(PVC, case.name, {"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}})


async def share(user, case):
    await user.patch(case.kind, case.name, {"metadata": {"annotations": {f"{SHARED_WITH_PREFIX}x": "c/default/x"}}})


def child(source):
    return json.dumps(component("subject", sourceRef={"blueprint": {"name": source}}))


CRD, GADGETS = "CustomResourceDefinition", "gadgets.example.org"
CASES = {
    "no data": Case("ConfigMap", config_map("subject"), True, False),
    "PVC": Case(PVC, claim("data"), True, True, "data"),
    "PVC kept by hand": Case(PVC, claim("data"), False, False, "data", keep_by_hand),
    "custom object": Case("Widget", widget("subject"), True, False),
    "owner of a PVC": Case("Widget", widget("subject"), True, True, prepare=with_owned_pvc()),
    "built-in owner of a PVC": Case("ConfigMap", config_map("subject"), True, True, prepare=with_owned_pvc()),
    "owner of a kept PVC": Case(
        "Widget", widget("subject"), False, False, prepare=with_owned_pvc(delete_policy="orphan")
    ),
    "StatefulSet": Case("StatefulSet", STATEFUL_SET.replace("POLICY", "Retain"), True, False),
    "StatefulSet with its PVCs": Case(
        "StatefulSet", STATEFUL_SET.replace("POLICY", "Delete"), True, True, prepare=with_owned_pvc()
    ),
    "CRD": Case(CRD, crd_manifest("example.org", "Gadget"), True, False, GADGETS),
    "shared CRD": Case(CRD, crd_manifest("example.org", "Gadget"), False, False, GADGETS, share),
    "child with a PVC": Case("Component", child("with-data"), True, True),
    "child with a kept PVC": Case("Component", child("with-kept-data"), True, False),
}


class Trial:
    """Lets a command predict the deletion of the subject, and then lets that deletion happen."""

    def __init__(self, user: AppUser, case: Case) -> None:
        self.user, self.case, self.kubectl = user, case, Commands(user)
        self.pvcs_before: set[str] = set()

    async def install(self, files: PackedFiles, *words: str) -> None:
        await self.user.install_crd(crd_manifest(WIDGET_GROUP))
        await self.user.apply(blueprint("with-data", claim("data")))
        await self.user.apply(blueprint("with-kept-data", claim("data", delete_policy="orphan")))
        assert await deploy(self.user, files, *words) == 0
        if self.case.prepare:
            await self.case.prepare(self.user, self.case)
        self.pvcs_before = await self.pvcs()

    async def pvcs(self) -> set[str]:
        listed = (await self.user.client.get("/api/v1/persistentvolumeclaims")).json()["items"]
        return {pvc["metadata"]["name"] for pvc in listed}

    async def result(self) -> Result:
        await asyncio.sleep(90)
        is_deleted = await self.user.get(self.case.kind, self.case.name) is None
        return Result(is_deleted, bool(self.pvcs_before - await self.pvcs()))

    def find_line(self, text: str) -> str:
        """Returns the line of a list that is about the subject."""
        lines = (line for line in text.splitlines() if line.startswith("  ") and f" {self.case.kind} " in line)
        return next((line for line in lines if self.case.name in line), "")

    async def plan(self) -> Result:
        await self.install(packed_manifests(BASE, self.case.manifest))
        output = await plan(self.user, blueprint("app", BASE), component("app"))
        assert await deploy(self.user, packed_manifests(BASE)) == 0
        return Result(output.verbs.get(self.case.name) == "delete", "deletesData" in json.loads(output.json)["risks"])

    async def deploy(self) -> Result:
        templates = {
            "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
            "templates/base.yaml": BASE,
            "templates/subject.yaml": f"{{{{ if .Values.enabled }}}}\n{self.case.manifest}\n{{{{ end }}}}",
        }
        chart = PackedFiles("a chart", {name: text.encode() for name, text in templates.items()})
        await self.install(chart, "--set", "enabled=true")
        with redirect_stderr(io.StringIO()) as printed:
            await deploy(self.user, chart)
        assert await deploy(self.user, chart, "--delete-data") == 0
        return Result(None, "data would be lost" in printed.getvalue())

    async def remove(self) -> Result:
        await self.install(packed_manifests(BASE, self.case.manifest))
        printed = await self.kubectl("component remove app --dry-run")
        line = self.find_line(printed.partition("Will be kept")[0])
        await self.kubectl("component remove app --delete-data")
        return Result(bool(line), "WITH ITS DATA" in line)

    async def rollback(self) -> Result:
        """A rollback deletes data only after a confirmation, so this gives the confirmation."""
        assert await deploy(self.user, packed_manifests(BASE)) == 0
        await self.install(packed_manifests(BASE, self.case.manifest))
        printed = await self.kubectl("component rollback app --no-wait")
        line = self.find_line(printed.partition("Component default/app, ")[2].replace("\n        ", " "))
        assert line.split()[0] in ("delete", "hold", "orphan"), line
        await asyncio.sleep(60)
        is_deleted_at_once = await self.user.get(self.case.kind, self.case.name) is None
        assert is_deleted_at_once == (line.split()[0] == "delete"), line
        asks = line.split()[0] == "hold"
        if asks:
            await self.user.annotate("Component", "app", {CONFIRM: advised_confirmation(await self.user.status())})
        return Result(is_deleted_at_once or asks, "WITH ITS DATA" in line)

    async def handover(self) -> Result:
        """The message names the objects that may have data, and does not say which of them have some."""
        await self.install(packed_manifests(BASE, self.case.manifest))
        await self.user.patch("Component", "app", {"metadata": {"labels": {DROPPED: "true"}}})
        await self.user.apply(blueprint("next", BASE), component("next"))
        message = await self.user.until_status("Pending", "objects have passed to Component next")
        await self.user.delete("Component", "app")
        is_named = self.case.name in message.partition("also deletes")[2]
        assert is_named != ("destroys no data" in message)
        return Result(is_named, is_named)


def cases(*quick):
    return [pytest.param(case, id=name, marks=[pytest.mark.quick] * (name in quick)) for name, case in CASES.items()]


@pytest.mark.parametrize("case", cases("built-in owner of a PVC"))
@pytest.mark.parametrize("command", ["plan", "deploy", "remove", "rollback"])
@pytest.mark.prune_automatic
async def test_a_command_predicts_what_then_disappears(user, command, case):
    trial = Trial(user, case)
    predicted = await getattr(trial, command)()
    happened = await trial.result()
    assert happened == Result(case.is_deleted, case.loses_data)
    assert predicted.loses_data == happened.loses_data
    assert predicted.is_deleted in (happened.is_deleted, None)


@pytest.mark.parametrize("case", cases("built-in owner of a PVC", "shared CRD"))
async def test_a_handover_names_what_then_disappears_unless_it_cannot_have_data(user, case):
    trial = Trial(user, case)
    predicted = await trial.handover()
    happened = await trial.result()
    assert happened == Result(case.is_deleted, case.loses_data)
    assert predicted.is_deleted == (happened.loses_data if case.kind == "ConfigMap" else happened.is_deleted)


def plant_rule(change):
    """Changes the answer of the one function for the objects with the name `subject`."""

    def apply_rule(deletion, _reason, item, *_):
        return change(deletion, item) if item.name == "subject" else deletion

    return plant("component.engine.decide.pruning.keep_or_delete:decide_deletion", wrong_result(apply_rule))


@pytest.mark.core
@pytest.mark.parametrize("command", ["plan", "deploy", "remove", "rollback", "handover"])
async def test_a_loss_that_is_planted_in_the_one_function_appears_in_every_preview(user, command):
    with plant_rule(lambda deletion, item: deletion._replace(loss=DataLoss((item.key,)))):
        predicted = await getattr(Trial(user, CASES["no data"]), command)()
    assert predicted.loses_data


@pytest.mark.parametrize("command", ["plan", "deploy", "remove", "rollback", "handover"])
async def test_a_verdict_that_is_planted_in_the_one_function_changes_every_preview_and_the_engine(user, command):
    trial = Trial(user, Case(PVC, claim("subject"), True, True))
    with plant_rule(lambda deletion, _item: Deletion(Verdict.NO, deletion.loss, remark="by a planted rule")):
        predicted = await getattr(trial, command)()
        assert await trial.result() == Result(False, False)
    assert not any(predicted)
