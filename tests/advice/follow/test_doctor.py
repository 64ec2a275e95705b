"""Follows the advice of `doctor` for installations from manifests. tests/e2e covers Helm and `install`."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from functools import partial

import pytest
import yaml

from hooks.cli.commands import doctor
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection import remedies as doctor_remedies
from hooks.cli.installation.operators import ARUBA, CHARTS
from hooks.cli.installation.releases.helm import metacontroller_crds
from hooks.cli.installation.setup import remedies
from hooks.common.advice import Advice, Message, Remedy, Tool
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem
from tests.advice.shell import run_line
from tests.advice.sources import (
    OVERLAYS,
    ChartSource,
    KustomizationSource,
    ManifestSource,
    apply_as_tool,
    kustomize,
    schemaless_crd,
)
from tests.support.component.flux_installation import flux_policies, source_controller
from tests.support.time import LoopClock
from tests.unit.cli.installed import InstalledCluster

BY_HAND = (Tool.HAND,)
GITOPS = (Tool.FLUX, Tool.ARGO_CD, Tool.COMPONENT, Tool.OTHER)
COMPONENTS = "components.core.cs.sap.com"
Damage = str | Callable[[ManifestSource], Awaitable[None]]


@asynccontextmanager
async def damaged_installation(
    source_class: type[ManifestSource],
    operator: str,
    damage: Damage,
    symptom: str,
    tool: Tool,
    values: tuple[str, ...] = (),
) -> AsyncIterator[ScriptedProblem]:
    """Installs an operator and damages it. The problem is each finding that has the words of `symptom`."""
    api = KubernetesApi(LoopClock(), seeded_random(0))
    async with (
        AsyncClient(transport=Loopback({"kube.test": api.app}), base_url="http://kube.test") as kube,
        AsyncClient(transport=InstalledCluster()) as webhook_client,  # scripted responses
    ):
        source = source_class(kube, tool, operator)
        source.values = values  # arguments of --set, for a chart
        await _prepare(source)
        await source.apply_again()
        await (run_line(damage or "true", kube) if isinstance(damage, str) else damage(source))  # "": no damage

        async def message() -> Message:
            found = doctor._import_checks(operator).check_operator(CommandClient(kube, LoopClock()), webhook_client)
            return Message.join([item.message async for item in found if re.search(symptom, item.what)])

        async def run(line: str) -> None:
            """The tests have no internet, so the chart's copy stands for Metacontroller's published CRDs."""
            await run_line(
                re.sub(r"https://\S+", str(ARUBA.folder / "charts/metacontroller/crds/kinds.yaml"), line), kube
            )

        async def take_manual_steps(advice: Advice) -> None:
            for step in (await message()).advice:
                source.follow(step)  # edits the chart values or the kustomization as the advice says
                source.extra = [item for item in map(partial(_edit_as_advised, step), source.extra) if item]
                if step.command and step != advice:
                    await run(step.command_line)

        async def data() -> set[str]:  # what following the advice must not delete
            crds = (await kube.get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions")).json()["items"]
            return {crd["metadata"]["uid"] for crd in crds}

        problem = ScriptedProblem(message, run, take_manual_steps, source.apply_again, data)
        problem.until = partial(problem.until, within=1)
        yield problem
    await api.aclose()


async def _prepare(source: ManifestSource) -> None:
    """Applies what the guides do before the operator itself."""
    names = ("flux", CHARTS[source.operator].namespace)
    await apply_as_tool(
        source.kube, *({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in names)
    )
    await apply_as_tool(
        source.kube, *metacontroller_crds(ARUBA), schemaless_crd("helm.toolkit.fluxcd.io", "v2", "HelmRelease")
    )
    release = {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease"}  # `Tool.HELM` means this release
    await apply_as_tool(source.kube, release | {"metadata": {"name": "ops", "namespace": "flux"}})
    if isinstance(source, KustomizationSource):
        crd_folder, _ = OVERLAYS[source.operator]
        await apply_as_tool(source.kube, *kustomize(f"resources: [{crd_folder}]"))


def _edit_as_advised(advice: Advice, item: dict) -> dict | None:
    """Makes the edit of another manifest in the source that a sentence asks for."""
    if "remove it from" in advice.action:
        return None
    if "spec" in item and (found := re.search(r"StatefulSet engine/metacontroller the flags (.*?) in ", advice.action)):
        item["spec"]["template"]["spec"]["containers"][0]["args"] = found[1].split()
    return item


def adding(text: str) -> Damage:
    """Returns a function that damages the installation by adding manifests to the tool's source."""

    async def add(source: ManifestSource) -> None:
        source.extra, source.is_due = list(yaml.safe_load_all(text)), True  # is_due: a person or Helm applies again
        await source.apply_again()

    return add


async def create_object_of_disabled_group(source: ManifestSource) -> None:
    await apply_as_tool(source.kube, *kustomize("resources: [crds/keys]"))
    kms = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "KMS", "metadata": {"name": "a"}}
    response = await source.kube.post(
        "/apis/arubacloud.com/v1alpha1/namespaces/default/kmses",
        json=kms | {"spec": {"projectReference": {"name": "a"}}},
    )
    assert response.is_success, response.text


async def install_flux(source: ManifestSource) -> None:
    crd = schemaless_crd("source.toolkit.fluxcd.io", "v1", "GitRepository")
    await apply_as_tool(source.kube, crd, source_controller("flux"), *flux_policies("flux"))


def damage_case(
    remedy: Remedy, title: str, *problem: object, tools: tuple[Tool, ...] = BY_HAND, **options: object
) -> Case:
    return Case(remedy, title, partial(damaged_installation, *problem, **options), tools)


# Each pair has a damage and the pattern of its finding.
NO_CONTROLLER = (f"kubectl delete compositecontroller {COMPONENTS}", "CompositeController .* is missing")
NO_CRDS = ("kubectl delete crd vpcs.arubacloud.com subnets.arubacloud.com", "^CRD .* is missing")
DISABLED_GROUP = (create_object_of_disabled_group, "the group keys (is disabled|has)|includes keys")
LOW_RATE_SYMPTOM = "requests per second to the"
BLOCKED_BY_FLUX = "^no NetworkPolicy of|^NetworkPolicies of .* not checked"
DUPLICATE = adding("""{apiVersion: metacontroller.k8s.io/v1alpha1, kind: CompositeController, metadata: {name: mine},
  spec: {parentResource: {apiVersion: core.cs.sap.com/v1alpha1, resource: components}}}""")  # a second controller
SEPARATE_METACONTROLLER = adding("""{apiVersion: v1, kind: Namespace, metadata: {name: engine}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: metacontroller, namespace: engine},
  spec: {selector: {matchLabels: {app: a}},
    template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: 'metacontroller:v4.17.2'}]}}}}""")
NO_METACONTROLLER_CRD = (
    "kubectl delete crd compositecontrollers.metacontroller.k8s.io",
    "Metacontroller's CRD|CompositeController .* is missing",
)
SET_OBSERVE_MODE = "kubectl -n component-system set env deployment/component-operator-hooks COMPONENT_MODE=observe"
# Each row: remedy, title, source (chart or overlay), operator, damage (command or function), pattern of the finding.
MAIN_CASES = [
    damage_case(remedies.CHANGE_VALUES, "observe", ChartSource, "component", "", "mode is observe",
        tools=(*BY_HAND, Tool.HELM, *GITOPS), values=("options.mode=observe",)),
    damage_case(remedies.EDIT_MANIFESTS, "observe", KustomizationSource, "component", SET_OBSERVE_MODE,
        "mode is observe", tools=BY_HAND),
    damage_case(remedies.APPLY_AGAIN, "chart", ChartSource, "component", *NO_CONTROLLER,
        tools=(Tool.HAND, Tool.ARGO_CD)),
    damage_case(remedies.FORCE_HELM_RELEASE, "controller", ChartSource, "component", *NO_CONTROLLER,
        tools=(Tool.HELM,)),
    damage_case(remedies.APPLY_CRDS, "missing", KustomizationSource, "component",
        "kubectl delete crd blueprints.core.cs.sap.com", "^CRD .* is missing"),
    damage_case(remedies.APPLY_METACONTROLLER_CRDS, "missing", ChartSource, "component", *NO_METACONTROLLER_CRD),
    damage_case(doctor_remedies.DELETE_DUPLICATE, "duplicate", ChartSource, "component", DUPLICATE, "also serves",
        tools=(Tool.FLUX,)),
    damage_case(doctor_remedies.ADMIT_TO_FLUX, "chart", ChartSource, "component", install_flux, BLOCKED_BY_FLUX),
]  # fmt: skip
OTHER_CASES = [  # the CI runs only a sample of these
    damage_case(remedies.CHANGE_VALUES, "group", ChartSource, "aruba", *DISABLED_GROUP, tools=(Tool.HAND, Tool.FLUX)),
    damage_case(remedies.CHANGE_VALUES, "low rate limit", ChartSource, "component", "", LOW_RATE_SYMPTOM,
        values=("metacontroller.requestLimit=5",)),
    damage_case(remedies.CHANGE_VALUES, "low memory limit", ChartSource, "component", "", "may not start",
        values=("metacontroller.memoryLimit=32Mi",)),
    damage_case(remedies.CHANGE_VALUES, "old Metacontroller", ChartSource, "component", "", "too old",
        values=("metacontroller.image.tag=v4.11.0",)),
    damage_case(remedies.EDIT_MANIFESTS, "observe", KustomizationSource, "component", SET_OBSERVE_MODE,
        "mode is observe", tools=GITOPS),
    damage_case(remedies.EDIT_MANIFESTS, "group", KustomizationSource, "aruba", *DISABLED_GROUP),
    damage_case(remedies.EDIT_MANIFESTS, "low rate limit", KustomizationSource, "component", SEPARATE_METACONTROLLER,
        LOW_RATE_SYMPTOM, tools=(Tool.HAND, Tool.HELM)),
    damage_case(remedies.APPLY_AGAIN, "chart", ChartSource, "component", *NO_CONTROLLER,
        tools=(Tool.FLUX, Tool.COMPONENT)),
    damage_case(remedies.APPLY_AGAIN, "overlay", KustomizationSource, "component", *NO_CONTROLLER),
    damage_case(remedies.APPLY_AGAIN, "no ConfigMap", ChartSource, "aruba",
        "kubectl -n ops delete cm aruba-cloud-operator-hooks", "^ConfigMap .* is missing|api-gateway is not set"),
    damage_case(remedies.APPLY_AGAIN, "crds", ChartSource, "aruba", *NO_CRDS, tools=(Tool.FLUX,)),
    damage_case(doctor_remedies.DELETE_DUPLICATE, "duplicate", ChartSource, "component", DUPLICATE, "also serves"),
    damage_case(doctor_remedies.ADMIT_TO_FLUX, "overlay", KustomizationSource, "component", install_flux,
        BLOCKED_BY_FLUX),
]  # fmt: skip
CASES = [*MAIN_CASES, *OTHER_CASES]


@pytest.mark.parametrize(("case", "tool"), parameters(MAIN_CASES))
async def test_following_the_advice_ends_the_problem(case: Case, tool: Tool) -> None:
    await follow(case, tool)


@pytest.mark.parametrize(("case", "tool"), parameters(OTHER_CASES))
@pytest.mark.sample(2)
async def test_following_the_other_advice_ends_the_problem(case: Case, tool: Tool) -> None:
    await follow(case, tool)
