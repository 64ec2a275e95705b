"""`remove`: deletes a Component that `deploy` has created, and then its source.

The operator deletes the Component's objects; `forecast` says beforehand which. `sources` finds what else `deploy` has
created. The source is deleted last, and its label is all that a later run needs to continue after an interruption.
"""

from argparse import Namespace
from collections.abc import Iterable, Sequence
from contextlib import suppress

from hooks.aruba.model.phases import API_VERSION
from hooks.cli.commands.remove import remedies
from hooks.cli.commands.remove.forecast import ComponentForecast, Forecast, forecast_deletion
from hooks.cli.commands.remove.sources import LiveObject, Neighbours, find_sources, list_neighbours, plan_sources
from hooks.cli.components.deployed import note_appliers, source_kind
from hooks.cli.connection.cluster import CommandClient, path_name
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.component_lookup import parse_component_name, require_component
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView, message_of, parse_component
from hooks.cli.output.formatting import ProgressMessages, print_line, print_message, wrap_message
from hooks.cli.previews.deletion import describe_loss
from hooks.cli.remedies import EXPLAIN
from hooks.common.advice import Message, Tool
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.tool_keys import DELETION_CONFIRMED
from hooks.common.text import list_first, one_line
from hooks.component.engine.decide.pruning.keep_or_delete import has_hooks_to_run
from hooks.component.model.component import Component
from hooks.component.model.dependencies import dependency_names
from hooks.component.model.keys import component_key
from hooks.component.model.remedies import DELETE_OBJECT
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.model.status import Reason
from hooks.kube.transport import JSON

FIRST_POLL_INTERVAL = 0.05
POLL_INTERVAL = 0.5
"""The interval between two reads grows to this many seconds. Most deletions end sooner."""
BLOCKED_LIMIT = 30.0
"""Seconds for which a blocked deletion is awaited. A Component that is being deleted too blocks only briefly."""


def run(args: Namespace) -> int:
    """Returns 0 if nothing is left to delete, else 1."""
    return run_with_objects("remove", args, remove_component, only_components=True)


async def remove_component(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    cluster, name = objects.cluster, parse_component_name(args.names, must_be_valid=True)
    live = await LiveObject.read(cluster, COMPONENT, namespace, name)
    sources = await find_sources(cluster, namespace, name, live and source_kind(live.raw, namespace, name))
    if live is None and not sources:
        print_message(f"Nothing to remove: there is no Component {name} in namespace {namespace} at {cluster.server}")
        return 0
    neighbours = await list_neighbours(cluster, namespace, name)
    component = _check_removable(live.raw, sources, neighbours) if live else None
    forecasts, obstacles, deleted = await forecast_deletion(cluster, component) if component else ComponentForecast([])
    to_start = component if component and not component.deleting else None  # a running deletion cannot be refused
    if obstacles and to_start:
        raise CommandError(f"nothing was deleted, because {obstacles.cause}", *obstacles.advice)
    to_delete, source_forecasts = await plan_sources(cluster, sources, neighbours)
    print_message(f"Component {namespace}/{name} at {cluster.server}{'' if live else ' is already deleted'}")
    if component and has_hooks_to_run(component):
        print_message("The chart's delete hooks will run.")
    _print_forecasts([*forecasts, *([Forecast(live.key, deleted=True)] if live else []), *source_forecasts])
    _print_notes(source_forecasts, (live, *to_delete), args)
    would_finish = await _print_cloud_plan(cluster, deleted, args)
    if to_start and not would_finish:
        raise CommandError("nothing was deleted, because the deletion of these cloud objects would not finish")
    if args.dry_run:
        print_message("Nothing was deleted, because of --dry-run")
        return 0
    if to_start and not args.delete_data:
        _refuse_data_loss(to_start, forecasts)
    confirms = args.delete_data and any(entry.loses_data for entry in forecasts)
    if live and confirms:
        obj = parse_component(live.raw)
        await objects.check_access(obj, {"metadata": {"annotations": {DELETION_CONFIRMED: obj.uid}}})
    for item in (*filter(None, [live]), *to_delete):
        await _delete(cluster, item)
        is_confirmed = False
        if item is live and confirms:
            is_confirmed = await _confirm_deletion(objects, parse_component(item.raw))
        await _wait_until_gone(cluster, item, args, is_confirmed=is_confirmed)
        print_message(f"{item.key} is deleted")
    return 0


async def _print_cloud_plan(cluster: CommandClient, deleted: Sequence[Raw], args: Namespace) -> bool:
    """Prints what the deletion does in the cloud. Returns False if it would not finish there."""
    if not any(obj["apiVersion"] == API_VERSION for obj in deleted):
        return True
    from hooks.cli.previews import cloud  # noqa: PLC0415 - slow to import

    report = await cloud.plan_writes(cluster, (), deleted, args)
    cloud.print_cloud_plan(report, args)
    return report is None or report.succeeds


def _print_notes(source_forecasts: list[Forecast], deleted: Iterable[LiveObject | None], args: Namespace) -> None:
    for entry in (entry for entry in source_forecasts if entry.advice):
        print(*wrap_message(for_cluster(Message("", entry.advice), args), ""), sep="\n")
    for note in note_appliers("creates it again", *(item.raw for item in deleted if item)):
        print_message(note)


def _check_removable(raw: Raw, sources: Sequence[LiveObject], neighbours: Neighbours) -> Component:
    """Returns the parsed Component. A deletion cannot be undone, so known obstacles are reported before it starts."""
    namespace, name = raw["metadata"]["namespace"], raw["metadata"]["name"]
    component, subject = require_component(raw), parse_component(raw).subject
    if component.deleting:
        return component
    if source_kind(raw, namespace, name) not in [source.resource for source in sources]:
        raise CommandError(
            f"Component {namespace}/{name} does not use a source that deploy has created, so nothing was deleted",
            (DELETE_OBJECT if subject.applier.tool is Tool.HAND else remedies.REMOVE_AT_SOURCE).advise(subject),
        )
    key = component_key(namespace, name)
    if users := [path_name(other) for other in neighbours.active if key in dependency_names(other)]:
        raise CommandError(
            f"these Components depend on {namespace}/{name}, so nothing was deleted: {list_first(users)}. Remove them "
            "first, or change their spec.dependencies"
        )
    return component


def _print_forecasts(forecasts: Sequence[Forecast]) -> None:
    """Prints one line for the objects that have the same kind and remark."""
    for title, deleted in (("Will be deleted:", True), ("Will be kept:", False)):
        groups: dict[tuple[str, str], list[str]] = {}
        for entry in (entry for entry in forecasts if entry.deleted == deleted):
            groups.setdefault((entry.key.kind, entry.remark), []).append(entry.key.path)
        if groups:
            print_message(title)
        for (kind, remark), names in groups.items():
            text = f"{kind} {', '.join(names)}" + f" ({remark})" * bool(remark)
            print_line(f"  {one_line(text, len(text))}")


def _refuse_data_loss(component: Component, forecasts: Sequence[Forecast]) -> None:
    if keys := [entry.key for entry in forecasts if entry.loses_data]:
        obj = parse_component(component.raw)
        is_applied = obj.subject.applier.tool is not Tool.HAND
        loss = describe_loss(component, keys)
        raise CommandError(
            f"nothing was deleted, because {loss.cause}",
            *loss.advice,
            remedies.REMOVE_AT_SOURCE.advise(obj.subject)
            if is_applied
            else advise_command(obj.key, remedies.REMOVE_WITH_DATA),
        )


async def _delete(cluster: CommandClient, item: LiveObject) -> None:
    if dig(item.raw, "metadata", "deletionTimestamp"):  # another request would undo an earlier --cascade=orphan
        return
    options = {"preconditions": {"uid": item.raw["metadata"]["uid"]}}
    try:
        await cluster.send("DELETE", item.path, content=options, media=JSON)
    except RequestFailed as error:
        if error.failure.code != 404:
            raise CommandError(f"cannot delete {item.key}: {error}. Fix the cause, and run the command again") from None


async def _confirm_deletion(objects: ObjectClient, component: ObjectView) -> bool:
    """Keeps the operators from asking again. Without this annotation, the wait for the deletion prints the question."""
    with suppress(CommandError):
        await objects.annotate(component, {DELETION_CONFIRMED: component.uid})
        return True
    return False


async def _wait_until_gone(cluster: CommandClient, item: LiveObject, args: Namespace, *, is_confirmed: bool) -> None:
    """Prints each new message of the object. Raises `CommandError` if its deletion is blocked or takes too long.

    The operator may ask for a confirmation before it sees ours. That question is printed only if it remains.
    """
    clock, progress = cluster.clock, ProgressMessages(message_of(item.raw), "  ")
    unblocked_at = started = clock.monotonic()
    while True:
        try:
            live = await cluster.get_path(item.path)
        except RequestFailed as error:
            live = {}
            progress.print(Message(error.failure.text))
        if live is None:
            return
        if live and live["metadata"]["uid"] != item.raw["metadata"]["uid"]:
            raise CommandError(f"{item.key} was deleted, but somebody has created it again, so the rest is kept")
        now = clock.monotonic()
        if ready_condition(live).get("reason") != Reason.DELETION_BLOCKED:
            unblocked_at = now
        is_late = now >= min(started + args.timeout, unblocked_at + BLOCKED_LIMIT)
        if live and (is_late or not (is_confirmed and dig(live, "status", "unconfirmed"))):
            progress.print(for_cluster(message_of(live), args))
        if is_late:
            raise _still_deleting(item)
        await clock.sleep(min(max(FIRST_POLL_INTERVAL, (now - started) / 20), POLL_INTERVAL))


def _still_deleting(item: LiveObject) -> CommandError:
    cause = f"{item.key} is still being deleted. Run this command again to finish"
    if item.resource == BLUEPRINT:
        return CommandError(f"{cause}. It is kept while a Component uses it, also one in another Namespace")
    if item.resource != COMPONENT:
        return CommandError(f"{cause}. Check that its controller runs")
    return CommandError(cause, advise_command(item.key, EXPLAIN))
