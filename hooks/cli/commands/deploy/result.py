"""Waits for the applied Component, and prints its result with the chart's notes and the next steps."""

from argparse import Namespace
from functools import partial

from hooks.cli.bundles import history
from hooks.cli.bundles.bundle import Bundle
from hooks.cli.bundles.writes import get_named, request_retry
from hooks.cli.commands.deploy.charts import has_tests
from hooks.cli.commands.deploy.git import read_fetched
from hooks.cli.commands.deploy.waiting import EXIT_FAILED, wait_for_component
from hooks.cli.components.chart_notes import read_notes
from hooks.cli.components.live_edits import LiveEditFinder, LiveEdits
from hooks.cli.components.verdict import default_timeout
from hooks.cli.connection.cluster import CRD_API, CommandClient
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.component_lookup import component_path
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_line, print_message, print_stderr
from hooks.cli.remedies import EXPLAIN, RUN_TESTS
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.common.text import list_first
from hooks.component.model.keys import component_key
from hooks.component.model.remedies import APPROVE_RELEASE, PASS_WINDOW
from hooks.component.model.resources import COMPONENT
from hooks.kube.transport import path_of


async def follow_component(
    bundle: Bundle, component: Raw, args: Namespace, cluster: CommandClient, *, is_new: bool
) -> int:
    """Waits for the result, and prints it with the next steps. A new Component has no earlier edits to report."""
    namespace = component["metadata"]["namespace"]
    read_source = partial(read_fetched, cluster, namespace, bundle.name) if bundle.git else None
    timeout = args.timeout or default_timeout(component)
    wait = partial(wait_for_component, cluster=cluster, timeout=timeout, read_source=read_source)
    code, message = await wait(component)
    if args.delete_data and not code and (answered := await _answer_question(component, cluster, args)):
        code, message = await wait(answered)
    path = component_path(namespace, bundle.name)
    live, edits = (None, LiveEdits()) if code else await _read_result(cluster, path, is_new=is_new)
    if live and (missing := _name_missing(edits)):
        print_line(f"  missing: {missing}: requesting a reconciliation")
        await request_retry(cluster, path)
        code, message = await wait(live, has_retried=True)
        live, edits = await _read_result(cluster, path, is_new=is_new)
    if not code and (missing := _name_missing(edits)):
        code, message = EXIT_FAILED, Message(f"these objects are missing, also after a reconciliation: {missing}")
    key = component_key(namespace, bundle.name)
    if code:
        is_explained = any(advice.name in (APPROVE_RELEASE.name, PASS_WINDOW.name) for advice in message.advice)
        _print_stderr(for_cluster(message if is_explained else message.with_advice(advise_command(key, EXPLAIN)), args))
        return code
    for name in await _find_kept_crds(cluster, component, live) if live else ():
        _print_stderr(f"note: the chart no longer has the CRD {name}, but it is kept for those who still use it")
    if not args.hide_notes and (bundle.git or "templates/NOTES.txt" in bundle.files):
        await _print_notes(cluster, component)
    _print_result(message, edits, args)
    if live and (note := history.describe_unstored(live)):
        _print_stderr(f"note: {note}")
    if has_tests(bundle.files):
        _print_stderr(for_cluster(Message("note: the chart has tests", (advise_command(key, RUN_TESTS),)), args))
    return 0


async def _read_result(cluster: CommandClient, path: str, *, is_new: bool) -> tuple[Raw | None, LiveEdits]:
    """Returns the Component and its live edits, as far as they can be read."""
    live = await if_readable(cluster.get_path(path))
    if live is None:
        return None, LiveEdits()
    return live, LiveEdits() if is_new else await LiveEditFinder(cluster).find(live)


def _name_missing(found: LiveEdits) -> str:
    """The status is an earlier observation, so it can be Ready although somebody has deleted an object since."""
    return list_first([str(edit.key) for edit in found.edits if edit.deleted])


async def _answer_question(component: Raw, cluster: CommandClient, args: Namespace) -> Raw | None:
    """Confirms the deletion of the data that waits. Returns the Component with that answer, if there is one."""
    name = (component["metadata"]["namespace"], component["metadata"]["name"])
    live = await get_named(cluster, COMPONENT, *name)
    if not (live and dig(live, "status", "unconfirmed")):
        return None
    from hooks.cli.commands.deploy.data_guard import confirm_pruning  # noqa: PLC0415 - slow to import

    if await confirm_pruning(live, cluster, args):
        return await get_named(cluster, COMPONENT, *name)
    _print_stderr("note: --delete-data does not answer the Component's own question, so the data is kept for now")
    return None


async def _find_kept_crds(cluster: CommandClient, before: Raw, after: Raw) -> list[str]:
    def chart_crds(component: Raw) -> set[str]:
        return {item["name"] for item in dig(component, "status", "inventory") or () if item.get("chartCrd")}

    dropped = sorted(chart_crds(before) - chart_crds(after)) if not dig(after, "spec", "kubeConfig") else []
    paths = {name: path_of(CRD_API, "customresourcedefinitions", "", name) for name in dropped}
    return [name for name, path in paths.items() if await if_readable(cluster.get_path(path))]


async def _print_notes(cluster: CommandClient, component: Raw) -> None:
    """The notes come before the result, so that a script still finds that in the last line."""
    try:
        notes = await read_notes(cluster, component)
    except CommandError as error:
        _print_stderr(f"note: {error.message.cause}")
        return
    if notes:
        print(f"NOTES:\n{notes}\n")


def _print_result(message: Message, found: LiveEdits, args: Namespace) -> None:
    """An upgrade writes only the objects whose manifest has changed, so Ready does not mean that all objects match."""
    edits = found._replace(edits=tuple(edit for edit in found.edits if edit.is_drift))
    print_message(for_cluster(message, args))
    if not edits.edits:
        return
    print_message("Some objects differ from their manifests:")
    *first, last = (Message(f"  {paragraph}") for paragraph in edits.describe())
    for paragraph in (*first, last.with_advice(*edits.advice)):
        print_message(for_cluster(paragraph, args))


def _print_stderr(*lines: Message | str) -> None:
    print_stderr("deploy", *lines)
