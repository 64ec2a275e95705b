"""Follows the advice that needs Helm, `install` or real Pods.

The cases of a sequence build on each other, so they run in order, in a cluster of their own.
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
from typing import NamedTuple

import pytest
import yaml

from hooks.cli import remedies as shared
from hooks.cli.inspection import remedies as doctor
from hooks.cli.installation.setup import remedies
from hooks.common.advice import Advice, Message, Remedy, Tool
from hooks.component.model.remedies import ALLOW_NAMESPACE
from tests.advice.harness import Case, follow
from tests.advice.scripted import ScriptedProblem, parse_advice
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time

ENVIRONMENT: ContextVar[InstallEnvironment] = ContextVar("environment")
VALUES = "--set controller.replicas=1,controller.revisionHistoryLimit=7"  # GET_KEPT_VALUE looks for the 7
INSTALL = f"aruba-hooks install --operator component -n ops --registry registry.example {VALUES}"
HELM = (
    "helm upgrade --install component-operator helm/component-operator -n ops --create-namespace --force-conflicts "
    f"{VALUES},metacontroller.enabled=true,image.repository=component-operator,hookAuth.mode=none"
)
"""Ends with the list of `--set`, so that a case can append values."""
WEBHOOKS = "-n ops deployment/component-operator-hooks"
SELECTOR = "-n ops -l app.kubernetes.io/component=hooks"  # the Pods and ReplicaSets of the webhooks
DEPLOY_SHOP = f"""kubectl apply -f - <<'END'
{yaml.safe_dump_all([blueprint("shop", config_map("shop")), component("shop")])}END
kubectl wait --for=condition=Ready component/shop --timeout=90s
"""
DEPLOY_ELSEWHERE = f"""kubectl create namespace blog && kubectl -n blog apply -f - <<'END'
{yaml.safe_dump_all([blueprint("shop", config_map("shop")), component("shop")])}END
kubectl -n blog wait --for=jsonpath={{.status.state}}=Error component/shop --timeout=90s
"""
EXPLAIN_ELSEWHERE = "kubectl -n blog get component shop -o jsonpath='{.status.conditions[*].message}' && false"
RECONCILE_ELSEWHERE = "aruba-hooks reconcile component/shop -n blog --timeout 2m"
GET_APPLICATION_UIDS = (
    "kubectl get cm/shop crd/components.core.cs.sap.com --ignore-not-found -o jsonpath='{..metadata.uid} '"
)
POLICY_BINDING = "validatingadmissionpolicybinding access.core.cs.sap.com"
GET_KEPT_VALUE = "helm get values component-operator -n ops 2>&1 | grep -o 'revisionHistoryLimit: 7' || true"


async def data_to_keep(env: InstallEnvironment) -> set[str]:
    """Returns the UIDs of the application and its CRD, and a Helm value that every upgrade must keep."""
    return set((await env.sh(f"{GET_APPLICATION_UIDS}\n{GET_KEPT_VALUE}")).split())


@asynccontextmanager
async def doctor_problem(
    setup: str, symptom: str, _tool: Tool, shows: str = "", repair: str = "", flags: str = "--operator component"
) -> AsyncIterator[ScriptedProblem]:
    """Runs `setup`. The problem is each finding of `doctor` that matches `symptom`.

    If the advised command only displays the cause, its output must contain `shows`, and `repair` then ends the problem.
    """
    env, cached = ENVIRONMENT.get(), []
    await env.sh(setup)

    async def message() -> Message:
        """Runs `doctor` again only if something may have changed."""
        if not cached:
            report = json.loads(await env.sh(f"aruba-hooks doctor {flags} -o json || true"))
            checks = [check for check in report["checks"] if re.search(symptom, check["what"])]
            advice = (item for check in checks for item in check["advice"])
            steps = tuple(Advice(item["name"], item["action"], tuple(item.get("command", ()))) for item in advice)
            cached.append(Message("; ".join(check["what"] for check in checks), steps))
        return cached[0]

    async def run(line: str) -> None:
        assert shows in await env.sh(line)
        await env.sh(repair)
        cached.clear()

    async def until(condition: Callable) -> None:
        await env.until(lambda: cached.clear() or condition())  # each attempt runs `doctor` again

    problem = ScriptedProblem(message, run, data=partial(data_to_keep, env))
    problem.until = until
    yield problem


@asynccontextmanager
async def refusal_problem(
    prepare: str, command: str, remedy: Remedy, check: str, _tool: Tool, manual_step: str = ""
) -> AsyncIterator[ScriptedProblem]:
    """Runs `prepare`. The problem is that `command` fails. `manual_step` does what the advice says in words.

    After the advised command, `check` must succeed.
    """
    env = ENVIRONMENT.get()
    await env.sh(prepare)
    printed = [(await env.sh(command, fails=True)).replace('\\"', '"')]
    offered = (remedies.REMOVE_FINALIZERS, remedies.KEEP_OPERATOR, remedy)  # all advice that the output may have

    async def message() -> Message:
        return parse_advice("".join(printed), offered)  # the advice of these remedies that the output contains

    async def run(line: str) -> None:
        await env.sh(f"{manual_step}\n{line}")
        await env.sh(check)
        printed.clear()

    async def application() -> set[str]:
        return set((await env.sh(GET_APPLICATION_UIDS)).split())

    yield ScriptedProblem(message, run, data=application)


@asynccontextmanager
async def auth_provider_problem(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    """Runs `doctor` with an `auth-provider` in the kubeconfig. kubectl's provider `oidc` sends its stored token."""
    env, proxies, kubeconfig = ENVIRONMENT.get(), [], ["provider"]  # `kubeconfig` has the file now in use
    config = yaml.safe_load((await env.cluster.account_kubeconfig("default", "default")).read_text())
    login = {"id-token": config["users"][0]["user"]["token"], "idp-issuer-url": env.cloud, "client-id": "test"}
    config["users"][0]["user"] = {"auth-provider": {"name": "oidc", "config": login}}
    env.write("provider", config)

    async def message() -> Message:
        printed = await env.sh(f"aruba-hooks doctor --kubeconfig {kubeconfig[0]} || true")
        has_logged_in = "you have no permission to read the installation" in printed  # the account has no roles
        assert "auth-provider" in printed or has_logged_in
        return parse_advice(printed, [shared.START_PROXY])

    async def run(line: str) -> None:
        options = {"cwd": env.folder, "env": env.environ, "stdout": asyncio.subprocess.PIPE}
        proxies.append(await asyncio.create_subprocess_shell(f"exec {line} --port 0", **options))  # 8001 may be in use
        address = (await proxies[0].stdout.readline()).split()[-1].decode()
        config["clusters"][0]["cluster"] = {"server": f"http://{address}"}
        env.write("proxied", config | {"users": [{"name": config["users"][0]["name"], "user": {}}]})
        kubeconfig[0] = "proxied"

    try:
        yield ScriptedProblem(message, run)
    finally:
        for proxy in proxies:
            proxy.terminate()
            await proxy.wait()


def finding(remedy: Remedy, title: str, setup: str, symptom: str, **options: str) -> Case:
    return Case(remedy, title, partial(doctor_problem, setup, symptom, **options))


def refusal(remedy: Remedy, title: str, prepare: str, command: str, check: str, **options: str) -> Case:
    return Case(remedy, title, partial(refusal_problem, prepare, command, remedy, check, **options))


class Damage(NamedTuple):
    command: str
    symptom: str  # a part of the finding of `doctor`


SHORT_TIMEOUT = "--type=merge -p 'spec: {hooks: {finalize: {webhook: {timeout: 1s}}}}'"
EDITED = Damage(f"kubectl patch compositecontroller components.core.cs.sap.com {SHORT_TIMEOUT}", "a timeout of")
OBSERVING = Damage(f"kubectl set env {WEBHOOKS} COMPONENT_MODE=observe", "mode is observe")
STOPPED = Damage(f"kubectl scale {WEBHOOKS} --replicas=0", "scaled to 0")
NO_ROLE = Damage("kubectl delete clusterrolebinding component-operator-hooks", "of the operator lacks")
NO_IMAGE = Damage(f"kubectl set image {WEBHOOKS} hooks=missing && kubectl delete rs {SELECTOR}", "Pods are not ready")
NO_CONTROLLERS = f"{HELM},compositeControllers.enabled=false\nkubectl delete compositecontrollers --all"
ROTATE_TOKEN = f"""
kubectl -n ops patch secret component-hook-token -p "stringData: {{token: t$(openssl rand -hex 32)}}"
kubectl delete pods {SELECTOR} && kubectl rollout status {WEBHOOKS}
aruba-hooks reconcile component/shop --no-wait
"""
"""Changes the token of the webhooks and restarts them, while Metacontroller keeps sending the old token."""
LITTLE_MEMORY = "metacontroller.memoryLimit=32Mi,metacontroller.memoryRequest=16Mi"
# `install` must refuse to overwrite an edit by hand.
EXPECT_CONFLICT = "(aruba-hooks install 2>&1 || true) | grep 'add --force-conflicts'"
RESTART = "kubectl -n ops rollout restart statefulset/metacontroller"
START_SAP_OPERATOR = "kubectl create deployment old --image=sap/component-operator:v1"
START_GO_OPERATOR = """kubectl create deployment go --image=arubacloud-resource-operator
kubectl label deployment go control-plane=controller-manager"""
ADD_EXTRAS = """echo 'extraObjects: [{apiVersion: v1, kind: Namespace, metadata: {name: extra, annotations: {%s}}}]' \\
  > extra-objects.yaml"""
"""Writes values that add a Namespace to the release. `%s` stands for its annotations."""
UNINSTALL = "helm uninstall component-operator -n ops"
OTHER_CONTEXT = "cp $KUBECONFIG other && kubectl --kubeconfig other config rename-context tests prod"
UNSERVED_GROUP = """aruba-hooks install --operator aruba --registry registry.example --values cloud.yaml \\
  --client-id-file client-id --client-secret-file client-secret --set enableGroups.keys=true
kubectl -n aruba-system set env deployment/aruba-cloud-operator-hooks ARUBA_KIND_GROUPS=none"""
"""Enables the group `keys` in the chart, and then turns all groups off in the webhooks alone."""
SEQUENCES = {  # each row: the advice to follow, a title, and the arguments of `doctor_problem` or `refusal_problem`
    "other context": [
        finding(remedies.RUN_HELM, "observe mode", f"{HELM},options.mode=observe\n{OTHER_CONTEXT}", OBSERVING.symptom,
              flags="--kubeconfig other --context prod"),
        finding(remedies.RUN_INSTALL, "edited", f"aruba-hooks install\n{EDITED.command}", EDITED.symptom),
    ],
    "helm": [  # RUN_HELM advises `helm upgrade`
        finding(remedies.RUN_HELM, "edited", f"{HELM}\n{EDITED.command}", EDITED.symptom),
        finding(remedies.RUN_HELM, "stopped", *STOPPED),
        finding(remedies.RUN_HELM, "no replicas in the values", f"{HELM},controller.replicas=0", STOPPED.symptom),
        finding(remedies.RUN_HELM, "no ClusterRoleBinding", *NO_ROLE),
        finding(remedies.RUN_HELM, "no CompositeControllers", NO_CONTROLLERS, "Controller .* is missing"),
        finding(remedies.RUN_HELM, "rate limit", f"{HELM},metacontroller.requestLimit=5", "requests per second to the"),
        finding(remedies.RUN_HELM, "memory", f"{HELM},{LITTLE_MEMORY}", "may not start"),
        finding(remedies.SCALE, "sap", START_SAP_OPERATOR, "SAP's operator is running"),  # advises `kubectl scale`
        finding(remedies.SCALE, "go", START_GO_OPERATOR, "Go operator is running", flags="--operator aruba"),
        Case(shared.START_PROXY, "oidc", auth_provider_problem),
    ],
    "uninstall": [  # KEEP_OPERATOR advises `helm rollback` after a refused uninstallation
        refusal(remedies.KEEP_OPERATOR, "Components exist", f"{HELM} --wait\n{DEPLOY_SHOP}", UNINSTALL, HELM),
        refusal(remedies.REMOVE_FINALIZERS, "Components exist", "", UNINSTALL,
                "kubectl delete component shop --timeout=90s"),
        refusal(remedies.DELETE_COMPONENTS, "Components exist", f"{HELM} --wait\n{DEPLOY_SHOP}", UNINSTALL, UNINSTALL),
        refusal(remedies.KEEP_EXTRA_OBJECTS, "namespace",
                f"{ADD_EXTRAS % ''}\n{INSTALL} --values extra-objects.yaml",
                "aruba-hooks uninstall", "aruba-hooks uninstall && kubectl -n extra create configmap kept",
                manual_step=ADD_EXTRAS % "helm.sh/resource-policy: keep"),
        finding(remedies.INSTALL, "uninstalled", "", "operators are not installed", flags=""),
    ],
    "install": [
        finding(remedies.RUN_INSTALL, "observing", f"{INSTALL}\n{DEPLOY_SHOP}{OBSERVING.command}\n{EXPECT_CONFLICT}",
                OBSERVING.symptom),
        finding(remedies.RUN_INSTALL, "stopped", *STOPPED),
        finding(remedies.RUN_INSTALL, "metacontroller", "kubectl -n ops delete sts metacontroller", "was not found"),
        finding(remedies.DESCRIBE_PODS, "image", *NO_IMAGE, shows="ImagePull", repair=f"{INSTALL} --force-conflicts"),
        finding(remedies.RESTART, "token", ROTATE_TOKEN, "no status for"),  # restarts Metacontroller
        finding(remedies.READ_LOG, "token", ROTATE_TOKEN, "no status for", shows='"serving"', repair=RESTART),
        finding(doctor.ADD_QUOTA, "no quota", f"{INSTALL} --restrict-to default", "no quota limits"),
        finding(remedies.RUN_INSTALL, "unserved group", UNSERVED_GROUP, "does not serve it", flags="--operator aruba"),
        refusal(ALLOW_NAMESPACE, "other Namespace", DEPLOY_ELSEWHERE, EXPLAIN_ELSEWHERE, RECONCILE_ELSEWHERE),
        finding(remedies.RUN_INSTALL, "policy", f"kubectl delete {POLICY_BINDING}", "policy .* is missing"),
    ],
}  # fmt: skip
CASES = [case for sequence in SEQUENCES.values() for case in sequence]


@pytest.mark.parametrize("sequence", SEQUENCES)
async def test_following_the_advice_ends_the_problem(tmp_path: Path, sequence: str) -> None:
    async with install_environment(tmp_path) as env:
        ENVIRONMENT.set(env)
        env.write("cloud.yaml", env.with_simulator_url("{controller: {replicas: 1}}"))
        empty = await env.sh("aruba-hooks doctor", fails=True)
        assert re.fullmatch(r"fail  the operators are not installed at .* run `aruba-hooks install`\n", empty)
        for case in SEQUENCES[sequence]:
            await follow(case, Tool.HAND)  # no GitOps tool manages the objects
