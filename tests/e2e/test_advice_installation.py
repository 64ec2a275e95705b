"""Follows the advice that needs Helm, `install` or real Pods.

The cases of a story run one after the other in a cluster of their own: the shared one has the CRDs of other tests.
"""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from contextvars import ContextVar
from functools import partial
from pathlib import Path

import pytest
import yaml

from hooks.cli.doctor import remedies as doctor
from hooks.cli.shared import remedies as shared
from hooks.cli.shared.setup import remedies
from hooks.common.advice import Advice, Message, Remedy, Tool
from tests.advice.harness import Case, follow
from tests.advice.scripted import Scripted, read_printed
from tests.e2e.site import Site, site

pytestmark = pytest.mark.real_time

SITE: ContextVar[Site] = ContextVar("site")
VALUES = "--set controller.replicas=1,controller.revisionHistoryLimit=7"
INSTALL = f"aruba-hooks install --operator component -n ops --registry registry.example {VALUES}"
HELM = (
    "helm upgrade --install component-operator helm/component-operator -n ops --create-namespace --force-conflicts "
    f"{VALUES},metacontroller.enabled=true,image.repository=component-operator,hookAuth.mode=none"
)
HOOKS = "-n ops deployment/component-operator-hooks"
SELECTOR = "-n ops -l app.kubernetes.io/component=hooks"
SHOP = """kubectl apply -f - <<'END'
{apiVersion: core.cs.sap.com/v1alpha1, kind: Blueprint, metadata: {name: shop},
  spec: {files: {a.yaml: '{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}}'}}}
---
{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, metadata: {name: shop},
  spec: {sourceRef: {blueprint: {name: shop}}}}
END
kubectl wait --for=condition=Ready component/shop --timeout=90s
"""
APPLICATION = "kubectl get cm/shop crd/components.core.cs.sap.com --ignore-not-found -o jsonpath='{..metadata.uid} '"
OTHER_VALUE = "helm get values component-operator -n ops 2>&1 | grep -o 'revisionHistoryLimit: 7' || true"


async def data(here: Site) -> set[str]:
    """The application, its CRD, and a value that every upgrade must keep."""
    return set((await here.sh(f"{APPLICATION}\n{OTHER_VALUE}")).split())


@asynccontextmanager
async def diagnosed(
    damage: str, symptom: str, _tool: Tool, shows: str = "", repair: str = "", flags: str = "--operator component"
) -> AsyncIterator[Scripted]:
    """The problem is each finding with the words of `symptom`. A command that only `shows` it leads to the `repair`."""
    here, known = SITE.get(), []
    await here.sh(damage)

    async def message() -> Message:
        """Runs `doctor` again only if something may have changed."""
        if not known:
            report = json.loads(await here.sh(f"aruba-hooks doctor {flags} -o json || true"))
            checks = [check for check in report["checks"] if re.search(symptom, check["what"])]
            advice = (item for check in checks for item in check["advice"])
            steps = tuple(Advice(item["name"], item["action"], tuple(item.get("command", ()))) for item in advice)
            known.append(Message("; ".join(check["what"] for check in checks), steps))
        return known[0]

    async def run(line: str) -> None:
        assert shows in await here.sh(line)
        await here.sh(repair)
        known.clear()

    async def until(condition: Callable) -> None:
        async def holds() -> bool:
            return await condition() or known.clear()

        await here.until(holds)

    problem = Scripted(message, run, data=partial(data, here))
    problem.until = until
    yield problem


@asynccontextmanager
async def refused(
    prepare: str, command: str, remedy: Remedy, check: str, _tool: Tool, first: str = ""
) -> AsyncIterator[Scripted]:
    """The problem is that `command` fails. `first` does what the sentence says, and `check` succeeds in the end."""
    here = SITE.get()
    await here.sh(prepare)
    printed = [(await here.sh(command, fails=True)).replace('\\"', '"')]
    offered = (remedies.REMOVE_FINALIZERS, remedies.KEEP_OPERATOR, remedy)

    async def message() -> Message:
        return read_printed("".join(printed), offered)

    async def run(line: str) -> None:
        await here.sh(f"{first}\n{line}")
        await here.sh(check)
        printed.clear()

    async def application() -> set[str]:
        return set((await here.sh(APPLICATION)).split())

    yield Scripted(message, run, data=application)


@asynccontextmanager
async def with_auth_provider(_tool: Tool) -> AsyncIterator[Scripted]:
    """kubectl's provider `oidc` sends its stored token while that is valid."""
    here, proxies, kubeconfig = SITE.get(), [], ["provider"]
    config = yaml.safe_load((await here.cluster.account("default", "default")).read_text())
    login = {"id-token": config["users"][0]["user"]["token"], "idp-issuer-url": here.cloud, "client-id": "test"}
    config["users"][0]["user"] = {"auth-provider": {"name": "oidc", "config": login}}
    here.write("provider", config)

    async def message() -> Message:
        printed = await here.sh(f"aruba-hooks doctor --kubeconfig {kubeconfig[0]} || true")
        assert "auth-provider" in printed or "the Kubernetes API responds" in printed
        return read_printed(printed, [shared.START_PROXY])

    async def run(line: str) -> None:
        options = {"cwd": here.folder, "env": here.environ, "stdout": asyncio.subprocess.PIPE}
        proxies.append(await asyncio.create_subprocess_shell(f"exec {line} --port 0", **options))  # 8001 may be in use
        address = (await proxies[0].stdout.readline()).split()[-1].decode()
        config["clusters"][0]["cluster"] = {"server": f"http://{address}"}
        here.write("proxied", config | {"users": [{"name": config["users"][0]["name"], "user": {}}]})
        kubeconfig[0] = "proxied"

    try:
        yield Scripted(message, run)
    finally:
        for proxy in proxies:
            proxy.terminate()
            await proxy.wait()


def found(remedy: Remedy, title: str, damage: str, symptom: str, **options: str) -> Case:
    return Case(remedy, title, partial(diagnosed, damage, symptom, **options))


def refusal(remedy: Remedy, title: str, prepare: str, command: str, check: str, **options: str) -> Case:
    return Case(remedy, title, partial(refused, prepare, command, remedy, check, **options))


SHORT_TIMEOUT = "-p 'spec: {hooks: {finalize: {webhook: {timeout: 1s}}}}'"
EDITED = (f"kubectl patch compositecontroller components.core.cs.sap.com --type=merge {SHORT_TIMEOUT}", "a timeout of")
OBSERVING = (f"kubectl set env {HOOKS} COMPONENT_MODE=observe", "mode is observe")
STOPPED = (f"kubectl scale {HOOKS} --replicas=0", "scaled to 0")
NO_ROLE = ("kubectl delete clusterrolebinding component-operator-hooks", "of the operator lacks")
NO_IMAGE = (f"kubectl set image {HOOKS} hooks=missing && kubectl delete rs {SELECTOR}", "Pods are not ready")
NEW_TOKEN = f"""
kubectl -n ops patch secret component-hook-token -p "stringData: {{token: t$(openssl rand -hex 32)}}"
kubectl delete pods {SELECTOR} && kubectl rollout status {HOOKS}
aruba-hooks reconcile component/shop --no-wait
"""
"""Metacontroller keeps sending the old token."""
LITTLE_MEMORY = "metacontroller.memoryLimit=32Mi,metacontroller.memoryRequest=16Mi"
CONFLICT = "(aruba-hooks install 2>&1 || true) | grep 'add --force-conflicts'"
RESTART = "kubectl -n ops rollout restart statefulset/metacontroller"
SAP = "kubectl create deployment old --image=sap/component-operator:v1"
GO = """kubectl create deployment go --image=arubacloud-resource-operator
kubectl label deployment go control-plane=controller-manager"""
EXTRA = """echo 'extraObjects: [{apiVersion: v1, kind: Namespace, metadata: {name: extra, annotations: {%s}}}]' \\
  > extra-objects.yaml"""
UNINSTALL = "helm uninstall component-operator -n ops"
OTHER_CONTEXT = "cp $KUBECONFIG other && kubectl --kubeconfig other config rename-context tests prod"
UNSERVED_GROUP = """aruba-hooks install --operator aruba --registry registry.example --values cloud.yaml \\
  --client-id-file client-id --client-secret-file client-secret --set enableGroups.keys=true
kubectl -n aruba-system set env deployment/aruba-cloud-operator-hooks ARUBA_KIND_GROUPS=none"""
STORIES = {
    "main": [
        found(remedies.RUN_HELM, "setting", f"{HELM},options.mode=observe\n{OTHER_CONTEXT}", OBSERVING[1],
              flags="--kubeconfig other --context prod"),
        found(remedies.RUN_INSTALL, "edited", f"aruba-hooks install\n{EDITED[0]}", EDITED[1]),
    ],
    "helm": [
        found(remedies.RUN_HELM, "edited", f"{HELM}\n{EDITED[0]}", EDITED[1]),
        found(remedies.RUN_HELM, "stopped", *STOPPED),
        found(remedies.RUN_HELM, "paused", f"{HELM},controller.replicas=0", STOPPED[1]),
        found(remedies.RUN_HELM, "role", *NO_ROLE),
        found(remedies.RUN_HELM, "inactive", f"{HELM},compositeControllers.enabled=false", "Controller .* is missing"),
        found(remedies.RUN_HELM, "flags", f"{HELM},metacontroller.requestLimit=5", "requests per second to the"),
        found(remedies.RUN_HELM, "memory", f"{HELM},{LITTLE_MEMORY}", "may not start"),
        found(remedies.RUN_HELM, "teams", f"{HELM},options.defaultServiceAccount=deployer", "Teams are not separated"),
        found(remedies.SCALE, "sap", SAP, "SAP's operator is running"),
        found(remedies.SCALE, "go", GO, "Go operator is running", flags="--operator aruba"),
        Case(shared.START_PROXY, "oidc", with_auth_provider),
    ],
    "uninstall": [
        refusal(remedies.KEEP_OPERATOR, "hook", f"{HELM} --wait\n{SHOP}", UNINSTALL, HELM),
        refusal(remedies.REMOVE_FINALIZERS, "hook", "", UNINSTALL, "kubectl delete component shop --timeout=90s"),
        refusal(remedies.DELETE_COMPONENTS, "hook", f"{HELM} --wait\n{SHOP}", UNINSTALL, UNINSTALL),
        refusal(remedies.KEEP_EXTRA_OBJECTS, "namespace", f"{EXTRA % ''}\n{INSTALL} --values extra-objects.yaml",
                "aruba-hooks uninstall", "aruba-hooks uninstall && kubectl -n extra create configmap kept",
                first=EXTRA % "helm.sh/resource-policy: keep"),
        found(remedies.INSTALL, "uninstalled", "", "operators are not installed", flags=""),
    ],
    "install": [
        found(remedies.RUN_INSTALL, "setting", f"{INSTALL}\n{SHOP}{OBSERVING[0]}\n{CONFLICT}", OBSERVING[1]),
        found(remedies.RUN_INSTALL, "stopped", *STOPPED),
        found(remedies.RUN_INSTALL, "metacontroller", "kubectl -n ops delete sts metacontroller", "was not found"),
        found(remedies.DESCRIBE_PODS, "image", *NO_IMAGE, shows="ImagePull", repair=f"{INSTALL} --force-conflicts"),
        found(remedies.RESTART, "token", NEW_TOKEN, "no status for"),
        found(remedies.READ_LOG, "token", NEW_TOKEN, "no status for", shows='"serving"', repair=RESTART),
        found(doctor.RESTRICT, "open", "", "are not restricted"),
        found(doctor.ADD_QUOTA, "team", "", "no quota limits"),
        found(remedies.RUN_INSTALL, "group", UNSERVED_GROUP, "does not serve it", flags="--operator aruba"),
    ],
}  # fmt: skip
CASES = [case for story in STORIES.values() for case in story]


async def play(folder: Path, story: str) -> None:
    async with site(folder) as here:
        SITE.set(here)
        here.keys()
        here.write("cloud.yaml", here.with_cloud("{controller: {replicas: 1}}"))
        empty = await here.sh("aruba-hooks doctor", fails=True)
        assert re.fullmatch(r"fail  the operators are not installed at .* run `aruba-hooks install`\n", empty)
        for case in STORIES[story]:
            await follow(case, Tool.HAND)


async def test_following_the_advice_ends_the_problem(tmp_path: Path) -> None:
    await play(tmp_path, "main")


@pytest.mark.parametrize("story", [*STORIES][1:])
@pytest.mark.sample(0)
async def test_following_the_other_advice_ends_the_problem(tmp_path: Path, story: str) -> None:
    await play(tmp_path, story)
