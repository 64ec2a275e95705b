"""`test`: asks the operator to run the tests of a Component's chart, and prints their results and logs."""

from argparse import Namespace

from hooks.cli import remedies
from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.installation.setup.remedies import READ_LOG
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.component_lookup import annotate_component, component_path, find_component, poll_component
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import message_of
from hooks.cli.output.formatting import print_message, wrap_message
from hooks.common.advice import Message, Subject
from hooks.common.clock import Polling
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.times import format_precise
from hooks.component.model.component import Component, read_component
from hooks.component.model.gate import waiting_release
from hooks.component.model.keys import component_key
from hooks.component.model.kinds import POD, RUN_KINDS
from hooks.component.model.names import TEST_AT
from hooks.component.model.status import HookResult, Item, Phase, State
from hooks.kube.transport import path_of

POLL_INTERVAL = 0.5
MAX_LOG_BYTES = 2**20


def run(args: Namespace) -> int:
    return run_with_objects("test", args, run_tests, only_components=True)


async def run_tests(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    """Removes its request in any case. Only then does the operator apply the delete policies of the tests."""
    cluster = objects.cluster
    component = _require_ready(await find_component(cluster, args.names, namespace))
    request = format_precise(cluster.now())
    await annotate_component(cluster, component, TEST_AT, request)
    try:
        live = await _wait_for_result(cluster, component, request, args.timeout)
        tests = live.status.tests if _has_accepted(live, request) else None
        runs = [item for item in live.hooks if tests and item.is_test and item.key[:2] in RUN_KINDS]
        for item in sorted(runs, key=lambda item: (item.applyOrder, item.name)):
            print(f"{item.key}: {_describe_run(item)}")
            if args.tail > 0 and item.phase is not Phase.SCHEDULED_FOR_APPLICATION:
                await _print_logs(cluster, live, item, args.tail)
    finally:
        await _withdraw(cluster, component, request)
    if tests is None:
        cause = f"the operator did not start the tests within {args.timeout:g} s"
        raise CommandError(cause, remedies.CHECK_OPERATOR.advise(plugin="component"))
    if tests.result is None:
        raise CommandError(f"the tests did not finish within {args.timeout:g} s: pass a longer --timeout")
    if tests.result is HookResult.FAILED:
        raise CommandError(tests.message or "a test failed")
    print(f"All tests passed ({len(runs)})" if runs else f"Component {live.namespace}/{live.name} has no tests")
    return 0


def _require_ready(raw: Raw) -> Component:
    component, key = read_component(raw), component_key(meta(raw)["namespace"], meta(raw)["name"])
    is_current = dig(raw, "status", "observedGeneration") == meta(raw).get("generation")
    if not isinstance(component, Component) or component.status.state is not State.READY or not is_current:
        raise CommandError(f"{key} is not Ready, so its tests cannot run", advise_command(key, remedies.EXPLAIN))
    if waiting_release(raw):
        message = message_of(raw)
        raise CommandError(message.with_cause(f"the tests of {key} cannot run while a release waits. {message.cause}"))
    if component.spec and component.spec.skipHooks:
        raise CommandError(f"{key} has spec.skipHooks, which also skips its tests: remove that field")
    return component


async def _wait_for_result(cluster: CommandClient, component: Component, request: str, limit: float) -> Component:
    """Returns the Component when it has the result, or as it is after the timeout."""
    polling, live = Polling(cluster.clock, limit, POLL_INTERVAL), component
    while not (_has_accepted(live, request) and live.status.tests and live.status.tests.result):
        if not await polling.again():
            break
        raw = await poll_component(cluster, component)
        if raw and isinstance(found := read_component(raw), Component):
            live = found
            _check_progress(live, component, request)
    return live


def _check_progress(live: Component, first: Component, request: str) -> None:
    """Raises `CommandError` if the result will not come."""
    if live.test_request != request:
        raise CommandError("somebody else has started or stopped the tests: run the command again")
    if live.status.revision != first.status.revision and not _has_accepted(live, request):
        raise CommandError("the Component has changed: run the command again")
    if live.status.state is State.ERROR:
        raise CommandError(message_of(live.raw))


def _has_accepted(component: Component, request: str) -> bool:
    return component.status.tests is not None and component.status.tests.request == request


def _describe_run(item: Item) -> str:
    if item.hook and item.hook.result:
        return "passed" if item.hook.result is HookResult.SUCCEEDED else "failed"
    return "not started" if item.phase is Phase.SCHEDULED_FOR_APPLICATION else "not finished"


async def _print_logs(cluster: CommandClient, component: Component, item: Item, tail: int) -> None:
    if component.spec and component.spec.kubeConfig:
        subject = Subject(item.key, cluster="the target cluster")
        print(*wrap_message(Message("", (READ_LOG.advise(subject, flags=()),))), sep="\n")
        return
    try:
        pods = await _find_pods(cluster, item)
    except RequestFailed as error:
        print_message(f"  Its log cannot be read: {error}")
        return
    for pod in pods:
        containers = [*(dig(pod, "spec", "initContainers") or ()), *(dig(pod, "spec", "containers") or ())]
        for container in containers:
            prefix = f"  [{container['name']}] " if containers[1:] else "  "
            for line in await _read_log(cluster, item.namespace, meta(pod)["name"], container["name"], tail):
                print(prefix + "".join(char if char.isprintable() or char == "\t" else "?" for char in line))


async def _find_pods(cluster: CommandClient, item: Item) -> list[Raw]:
    """Returns the test's Pod, or the newest Pod of its Job."""
    if item.key[:2] == POD:
        found = await cluster.get_path(path_of("/api/v1", "pods", item.namespace, item.name))
        return [found] if found else []
    listed = await cluster.list_items(path_of("/api/v1", "pods", item.namespace), f"job-name={item.name}") or []
    return sorted(listed, key=lambda pod: meta(pod).get("creationTimestamp", ""))[-1:]


async def _read_log(cluster: CommandClient, namespace: str, pod: str, container: str, tail: int) -> list[str]:
    query = {"container": container, "tailLines": str(tail), "limitBytes": str(MAX_LOG_BYTES)}
    try:
        log = await cluster.send("GET", f"{path_of('/api/v1', 'pods', namespace, pod)}/log", query=query)
    except RequestFailed as error:
        return [f"Its log cannot be read: {error}"]
    return log.text.splitlines()


async def _withdraw(cluster: CommandClient, component: Component, request: str) -> None:
    """Removes the annotation, unless somebody else has set it since."""
    raw = await if_readable(cluster.get_path(component_path(component.namespace, component.name)))
    if dig(raw, "metadata", "annotations", TEST_AT) == request:
        await annotate_component(cluster, component, TEST_AT, None)
