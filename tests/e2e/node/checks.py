"""What `make e2e-node` shows. Each check builds on the earlier ones, and returns what it has measured."""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any
from urllib.request import urlopen

from hooks.cli.installation.operators import ARUBA, CHARTS, OperatorChart
from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.e2e.node import components
from tests.e2e.node.operators import (
    call_webhook,
    count_calls,
    install_operators,
    operator_pods,
    service_name,
    stored_token,
)
from tests.e2e.node.shell import TIMEOUT, NodeShell, wait_for
from tests.support.pages import REPO_ROOT

STACK = REPO_ROOT / "hooks/cli/first-steps.yaml"
WAIT = f"--timeout={TIMEOUT}s"
MIB = 2**20


def check_probes(shell: NodeShell) -> str:
    """The Events also cover the Pods that have been replaced."""
    pods, startups = operator_pods(shell), []
    assert len(pods) == 3, [pod["metadata"]["name"] for pod in pods]  # both operators and Metacontroller
    for pod in pods:
        (container,) = pod["status"]["containerStatuses"]
        assert container["ready"], container
        assert container["restartCount"] == 0, container
        ready = next(item for item in pod["status"]["conditions"] if item["type"] == "Ready")
        times = ready["lastTransitionTime"], container["state"]["running"]["startedAt"]
        seconds = (datetime.fromisoformat(times[0]) - datetime.fromisoformat(times[1])).total_seconds()
        startups.append(f"{_workload(pod['metadata']['name'])} {seconds:.0f} s")
    kills = [event["message"] for event in _events(shell, "Killing") if "will be restarted" in event["message"]]
    assert not kills, kills
    return f"Ready after {', '.join(startups)}"


def check_cloud_stack(shell: NodeShell) -> str:
    shell.run(f"kubectl apply -f {STACK} && kubectl wait --for=condition=Ready -f {STACK} {WAIT}")
    objects, resources = shell.items(f"-f {STACK}"), _ask_simulator(shell, "state")["resources"]
    assert {item["status"]["resourceID"] for item in objects} == {item["id"] for item in resources}
    return f"{len(objects)} objects, {len(resources)} cloud resources, {len(_cloud_writes(shell))} writes"


def check_component(shell: NodeShell) -> None:
    shell.apply(components.SHOP)
    shell.run(f"kubectl wait --for=condition=Ready component/shop {WAIT}")
    assert shell.run("kubectl logs job/shop-migrate") == "the schema is migrated\n"
    assert shell.run("kubectl logs deployment/shop") == "the shop is open\n"
    job, deployment = shell.items("job/shop-migrate deployment/shop")
    assert job["status"]["completionTime"] <= deployment["metadata"]["creationTimestamp"], "the hook did not run first"


def check_authentication(shell: NodeShell) -> str:
    for controller in shell.items("compositecontrollers"):
        for hook in controller["spec"]["hooks"].values():
            assert hook["webhook"]["url"].startswith("https://"), hook
    calls = []
    for chart in CHARTS.values():
        accepted, denied = count_calls(shell, chart, "ok"), count_calls(shell, chart, "denied")
        assert accepted > 0, f"the {chart.title} has accepted no call"
        assert denied == 0, f"the {chart.title} has denied {denied} calls"
        assert call_webhook(shell, chart, token="") == 401, f"the {chart.title} does not ask for a token"
        calls.append(f"{accepted} calls to the {chart.title}")
    return f"{', '.join(calls)}; without a token, 401"


def check_image_pull(shell: NodeShell) -> str:
    expected = r"cannot pull its image \S+/missing:1"
    return _check_why(shell, "unpullable", components.UNPULLABLE, "ImagePullBackOff", expected)


def check_crash_loop(shell: NodeShell) -> str:
    return _check_why(shell, "crashing", components.CRASHING, "CrashLoopBackOff", "keeps exiting.*? exit code 3")


def check_restart(shell: NodeShell) -> str:
    before, errors = {pod["metadata"]["uid"] for pod in operator_pods(shell)}, _count_sync_errors(shell)
    workloads = [f"-n {chart.namespace} deployment/{service_name(chart)}" for chart in CHARTS.values()]
    with _losing_nothing(shell):
        for workload in (*workloads, f"-n {ARUBA.namespace} statefulset/metacontroller"):
            shell.run(f"kubectl rollout restart {workload} && kubectl rollout status {workload} {WAIT}")
    assert not before & {pod["metadata"]["uid"] for pod in operator_pods(shell)}, "a Pod was not replaced"
    return f"3 new Pods, {_count_sync_errors(shell) - errors} SyncError Events"


def check_rotation(shell: NodeShell) -> str:
    errors = _count_sync_errors(shell)
    with _losing_nothing(shell):
        for chart in CHARTS.values():
            old = stored_token(shell, chart)
            shell.run(_rotation_commands(chart))
            wait_for("the old Pod is deleted", lambda: "Terminating" not in shell.run("kubectl get pods -A"))
            assert call_webhook(shell, chart, old) == 401, f"the {chart.title} still accepts the old token"
            # 400: the token is valid, and the empty body is not.
            assert call_webhook(shell, chart, stored_token(shell, chart)) == 400, "the new token is not accepted"
    denied = [event["message"] for event in _events(shell, "SyncError") if re.search(r"\b401\b", event["message"])]
    assert not denied, denied
    return f"the old tokens get 401, {_count_sync_errors(shell) - errors} SyncError Events"


def check_memory(shell: NodeShell) -> str:
    """A cgroup cannot exceed its limit, so the check is that no Pod has reached it. The peak includes cached files."""
    peaks: dict[str, tuple[int, int]] = {}
    # The script guest/record-memory writes these files.
    for line in shell.on_node("cd /run/memory && grep . *-system_*").splitlines():
        pod, peak, limit, reached = re.fullmatch(r".+_(.+)_.+:(\d+) (\w+) (\d+)", line).groups()
        assert limit != "max", f"{pod} has no memory limit"
        assert reached == "0", f"{pod} has reached its limit of {int(limit) // MIB} MiB"
        peaks[_workload(pod)] = max(peaks.get(_workload(pod), (0, 0)), (int(peak), int(limit)))
    assert len(peaks) == 3, peaks  # both operators and Metacontroller
    return ", ".join(f"{name} {peak // MIB} of {limit // MIB} MiB" for name, (peak, limit) in peaks.items())


def _check_why(shell: NodeShell, name: str, manifests: str, reason: str, expected: str) -> str:
    """Returns the cause that `why` names. The Pod alternates between this reason and others."""

    def ask() -> str:
        if reason not in shell.run(f"kubectl get pods -l app={name}"):
            return ""
        response = shell.run(f"aruba-hooks why component/{name} | tee why-{name}.txt", check=False)
        return response if reason in shell.run(f"kubectl get pods -l app={name}") else ""

    shell.apply(manifests)
    response = wait_for(f"a Pod is in {reason}", ask)
    cause = re.search(f"The container main {expected}", " ".join(response.split()))
    assert cause, response
    shell.run(f"kubectl delete component/{name} blueprint/{name} {WAIT}")
    return cause[0]


@contextmanager
def _losing_nothing(shell: NodeShell) -> Iterator[None]:
    """Compares the cloud and the application before and after, once both operators have reconciled everything."""

    def snapshot() -> dict[str, object]:
        return {
            "IDs": [item["status"]["resourceID"] for item in shell.items(f"-f {STACK}")],
            "cloud resources": [item["id"] for item in _ask_simulator(shell, "state")["resources"]],
            "writes": _cloud_writes(shell),
            "application": [item["metadata"]["uid"] for item in shell.items("deployments,jobs,pods")],
        }

    # The shop's Pod and that of its hook.
    wait_for("the failing Pods are deleted", lambda: len(shell.items("pods")) == 2)
    before = snapshot()
    check_probes(shell)
    yield
    objects = " ".join(f"{item['kind'].lower()}/{item['metadata']['name']}" for item in shell.items(f"-f {STACK}"))
    shell.run(f"""
        aruba-hooks reconcile {objects} component/shop {WAIT}
        kubectl wait --for=condition=Ready {objects} component/shop {WAIT}
    """)
    after = snapshot()
    assert after == before, f"before: {before}\nafter: {after}"


def _rotation_commands(chart: OperatorChart) -> str:
    """Returns the commands of the guide, with the names of this chart."""
    section = (REPO_ROOT / "docs/operate/rotate.md").read_text().split("\n## The webhook token\n")[1].split("\n## ")[0]
    commands = "".join(re.findall(r"```sh\n(.*?)```", section, re.DOTALL)).replace("./helm/", f"{REPO_ROOT}/helm/")
    for field in ("name", "namespace", "token_secret"):
        commands = commands.replace(getattr(ARUBA, field), getattr(chart, field))
    return commands.replace(f"helm upgrade {ARUBA.release} ", f"helm upgrade {chart.release} ")


def _workload(pod: str) -> str:
    return re.sub(r"-hooks-.*|-\d+$", "", pod)


def _events(shell: NodeShell, reason: str) -> list[dict[str, Any]]:
    return shell.items(f"events -A --field-selector reason={reason}")


def _count_sync_errors(shell: NodeShell) -> int:
    """Under emulation, some calls exceed their time limit. Metacontroller repeats them, so they are only reported."""
    return sum(event.get("count") or 1 for event in _events(shell, "SyncError"))


def _ask_simulator(shell: NodeShell, subject: str) -> Any:
    url = f"{(shell.folder / 'cloud-url').read_text()}{ADMIN_PATH}/{subject}"
    with urlopen(url, timeout=60) as response:  # noqa: S310 - the simulator on loopback
        return json.load(response)


def _cloud_writes(shell: NodeShell) -> list[str]:
    calls = [call for call in _ask_simulator(shell, "calls") if not call["path"].startswith("/auth")]
    return [f"{call['method']} {call['path']}" for call in calls if call["method"] != "GET"]


CHECKS = {
    "install": ("`aruba-hooks install` installs both operators and Metacontroller", install_operators),
    "probes": ("The default probes pass without a restart", check_probes),
    "stack": ("A cloud stack becomes Ready", check_cloud_stack),
    "component": ("A Component runs its hook Job and starts its Pod", check_component),
    "authentication": ("Metacontroller calls with TLS and a token", check_authentication),
    "image-pull": ("`why` explains an ImagePullBackOff", check_image_pull),
    "crash-loop": ("`why` explains a CrashLoopBackOff", check_crash_loop),
    "restart": ("A rolling restart loses nothing", check_restart),
    "rotation": ("A token rotation loses nothing", check_rotation),
    "probes-again": ("No probe has restarted a container since", check_probes),
    "memory": ("Peak memory stays below the limits", check_memory),
}
