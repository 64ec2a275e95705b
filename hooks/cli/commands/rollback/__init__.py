"""`rollback`: asks the operator to apply an earlier revision of a Component, and waits for it."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Callable, Sequence
from functools import partial

from hooks.cli.commands.rollback.preview import print_preview
from hooks.cli.commands.rollback.progress import RollbackProgress
from hooks.cli.commands.rollback.remedies import NAME_REVISION
from hooks.cli.commands.rollback.unapplied_change import has_unapplied_change
from hooks.cli.components.revisions import current_revision, list_revisions, require_history
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.component_lookup import annotate_component, find_component, is_component_kind, poll_component
from hooks.cli.objects.consents import message_with_confirm
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import message_of, parse_component
from hooks.cli.output.formatting import print_message
from hooks.cli.remedies import EXPLAIN, RECONCILE
from hooks.common.clock import Polling
from hooks.common.times import format_precise
from hooks.component.model.component import Component, read_component, ready_reason
from hooks.component.model.gate import waiting_release
from hooks.component.model.keys import component_key_of
from hooks.component.model.messages import describe_rolling_back
from hooks.component.model.names import ROLLBACK
from hooks.component.model.revisions import find_revision, have_same_objects, valid_entries
from hooks.component.model.status import OperationStage, Reason, Revision, State

POLL_INTERVAL = 0.5


def run(args: Namespace) -> int:
    return run_with_objects("rollback", args, roll_back)


async def roll_back(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    cluster = objects.cluster
    _refuse_helm_syntax(args.names)
    component = require_history(await find_component(cluster, args.names, namespace))
    name = f"Component {component.namespace}/{component.name}"
    if component.deleting:
        raise CommandError(f"{name} is being deleted")
    if component.spec is None or component.fault:
        raise CommandError(f"{name}: {component.fault}")
    if component.status.operation is None and waiting_release(component.raw):
        cause = f"{name} is not installed in this cluster, so it cannot be rolled back"
        raise CommandError(f"{cause}. To install an earlier revision, revert the source, and approve that release")
    resume = parse_component(component.raw).advise_resume()
    if component.spec.suspend and args.undo:
        raise CommandError(f"{name} is suspended, so nothing would be applied", *resume)
    if args.undo and args.dry_run:
        raise CommandError("--dry-run cannot show an upgrade: leave out --undo, or use the command plan")
    if args.undo:
        return await _undo(cluster, component, args)
    target = _select_revision(component, args.to_revision)
    if args.to_revision not in (None, target.revision):
        print_message(f"Revision {args.to_revision} has the same objects as revision {target.revision}.")
    is_known = await print_preview(cluster, component, target, args)
    if args.dry_run:
        print_message("Nothing was changed, because of --dry-run.")
        return 0 if is_known else 1
    request = f"{target.revision}@{format_precise(cluster.now())}"
    await annotate_component(cluster, component, ROLLBACK, request)
    if component.spec.suspend:  # without the request, resuming would finish the upgrade and its pruning
        raise CommandError(f"{name} is suspended. The rollback is requested, and starts when you resume it", *resume)
    print(f"{name} is rolling back to revision {target.revision}")

    is_done = partial(_has_rolled_back, request)
    progress = RollbackProgress(message_of(component.raw), describe_rolling_back(target.revision, is_requested=True))
    return 0 if args.no_wait else await _wait_until(cluster, component, is_done, progress, args)


def _has_rolled_back(request: str, live: Component) -> bool:
    """Raises `CommandError` if the rollback has ended, because no waiting brings it back."""
    why = advise_command(component_key_of(live.raw), EXPLAIN)
    if live.annotations.get(ROLLBACK) != request:
        raise CommandError("somebody has undone this rollback, or has requested another one", why)
    operation = live.status.operation
    if operation is None or live.status.rollbackRequest != request:
        return False
    if operation.rollback is None:
        raise CommandError(
            f"the rollback has ended, because the source or the spec has a newer version, which is applied as revision "
            f"{operation.revision}. If that version is bad too, run the command again",
            why,
        )
    # A newer version that waits at a gate, or cannot start, decides the reason. The rollback lasts until it begins.
    is_superseded = (live.status.revision or 0) > operation.revision
    reason = ready_reason(live.raw)
    if is_superseded and reason not in (Reason.ROLLING_BACK, Reason.RESTARTING):
        return operation.stage is OperationStage.DONE
    return reason == Reason.ROLLED_BACK


def _nothing_to_roll_back(component: Component) -> CommandError:
    """The default would be the revision before a working one, which the user probably does not expect."""
    in_use = current_revision(component) or component.status.history[-1]
    key = component_key_of(component.raw)
    cause = message_of(component.raw).cause.rstrip(".")
    text = (
        f"nothing was rolled back: the latest change of {key} has not written anything, so revision {in_use.revision} "
        f"is still in use. {cause}. Fix or revert that change"
    )
    advice = [advise_command(key, EXPLAIN)]
    earlier = _earlier_revisions(component, in_use)
    if earlier and earlier[-1].secret:
        advice.append(advise_command(key, NAME_REVISION, in_use=in_use.revision, revision=earlier[-1].revision))
    return CommandError(text, *advice)


def _select_revision(component: Component, requested: int | None) -> Revision:
    """Returns the requested revision, or else the last revision with other objects than those in use."""
    entries, current = list_revisions(component), current_revision(component)
    if requested is None and entries and has_unapplied_change(component):
        raise _nothing_to_roll_back(component)
    if requested is None:
        found = _earlier_revisions(component, current)
    else:
        found = [entry for entry in entries if entry is find_revision(entries, requested)]
    if not found:
        missing = "no earlier revision" if requested is None else f"no revision {requested}"
        available = ", ".join(str(entry.revision) for entry in entries) or "none"
        in_use = f" Revision {current.revision} is in use." if current else ""
        raise CommandError(f"the history has {missing}.{in_use} Available revisions: {available}")
    if not found[-1].secret:
        raise CommandError(f"revision {found[-1].revision} was not stored: {found[-1].message}")
    return found[-1]


def _earlier_revisions(component: Component, current: Revision | None) -> list[Revision]:
    """Returns the revisions that a rollback would change something for, the nearest last.

    That is the order of their use. A further rollback follows the numbers, so that it does not return to the first one.
    """
    entries, operation = valid_entries(component.status.history), component.status.operation
    if current is None:
        return entries
    if operation and operation.rollback:
        entries = [entry for entry in list_revisions(component) if entry.revision < current.revision]
    return [entry for entry in entries if entry is not current and not have_same_objects(entry, current)]


def _refuse_helm_syntax(names: Sequence[str]) -> None:
    """Helm takes the revision as a second argument, which would be read as a name after a kind."""
    if len(names) > 1 and names[-1].isdecimal() and not is_component_kind(names[-2]):
        raise CommandError(f"unlike Helm, this command takes the revision as an option: --to-revision {names[-1]}")


async def _undo(cluster: CommandClient, component: Component, args: Namespace) -> int:
    if ROLLBACK not in component.annotations:
        retry = advise_command(component_key_of(component.raw), RECONCILE, verb="retry a failed upgrade")
        raise CommandError("there is no manual rollback to undo", retry)
    await annotate_component(cluster, component, ROLLBACK, None)
    print(f"Component {component.namespace}/{component.name} is applying its source again")

    def is_done(live: Component) -> bool:
        if waiting_release(live.raw):  # a gate can hold it back for days
            message = message_of(live.raw)
            raise CommandError(message.with_cause(f"the source is not applied yet: {message.cause}"))
        return live.status.rollbackRequest is None and live.status.state is State.READY

    progress = RollbackProgress(message_of(component.raw))
    return 0 if args.no_wait else await _wait_until(cluster, component, is_done, progress, args)


async def _wait_until(
    cluster: CommandClient,
    obj: Component,
    is_done: Callable[[Component], bool],
    progress: RollbackProgress,
    args: Namespace,
) -> int:
    """Prints the progress of the Component until `is_done` is true. Raises `CommandError` after the timeout."""
    polling = Polling(cluster.clock, args.timeout, POLL_INTERVAL)
    while True:
        raw = await poll_component(cluster, obj)
        if raw and isinstance(live := read_component(raw), Component):
            message = for_cluster(message_with_confirm(parse_component(raw)), args)
            if is_done(live):
                progress.print_result(message)
                return 0
            if all(condition.reason != Reason.RESTARTING for condition in live.status.conditions):
                progress.print_step(message)
        if not await polling.again():
            why = advise_command(component_key_of(obj.raw), EXPLAIN)
            raise CommandError(f"not finished within {args.timeout:g} s (the operator keeps trying)", why)
