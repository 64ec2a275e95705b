"""`reconcile`: makes the operator read the cloud, or apply the objects of a Component, and retry now.

For a pipeline, it can first make Flux fetch the source (`components.sources`), and then wait (`waiting`).
"""

from argparse import Namespace
from collections.abc import Iterator

from hooks.cli.commands.reconcile.retries import SourceRetries
from hooks.cli.commands.reconcile.verdict import Unfinished
from hooks.cli.commands.reconcile.waiting import ResultWaiter
from hooks.cli.components.live_edits import LiveEdit, LiveEditFinder
from hooks.cli.components.sources import SourceClient, fetch_sources
from hooks.cli.components.verdict import DEFAULT_WAIT, default_timeout
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.diagnosis.search import describe_causes
from hooks.cli.objects import operator_requests
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import CommandError, ObjectClient, is_reconciled
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message, print_stderr, report_failure
from hooks.cli.usage.options import DEFAULT_TIMEOUT
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.times import parse_duration
from hooks.component.engine.decide.fields.edits import FieldEdit, describe_edits


def run(args: Namespace) -> int:
    if args.no_wait and _waits_for_result(args):
        return report_failure("reconcile", "--no-wait contradicts --wait and --revision: remove one of them")
    return run_with_objects("reconcile", args, request_reconcile)


async def request_reconcile(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    selected = await operator_requests.select_objects(objects, namespace, args)
    cloud_objects = [obj.key for obj in selected if not is_component(obj.key)]
    if cloud_objects and (args.with_source or args.revision):
        raise CommandError(f"{cloud_objects[0]} has no source: --with-source and --revision apply only to Components")
    objects.timeout = _default_timeout(selected, args) if args.timeout is None else args.timeout
    suspended = [obj for obj in selected if _is_suspended(obj)]
    for obj in suspended:
        print_message(for_cluster(Message(f"{obj.key} is suspended, so it is skipped", obj.advise_resume()), args))
    active, sources = [obj for obj in selected if not _is_suspended(obj)], SourceClient(objects)
    finder, components = LiveEditFinder(objects.cluster), [obj for obj in active if is_component(obj.key)]
    edits = {} if args.no_wait else {obj.key: (await finder.find(obj.raw)).edits for obj in components}
    if any(_is_in_history(obj, args.revision) for obj in components):
        print_stderr(
            "reconcile",
            f"note: --revision waits for a commit, a tag or a chart version of the source. To return to revision "
            f"{args.revision} of the history, use rollback",
        )
    if args.with_source:
        await fetch_sources(sources, components, args.revision)
    if _waits_for_result(args):
        await operator_requests.send_patches(objects, active)
        code = await _await_results(objects, sources, active, args)
    else:
        code = await operator_requests.patch_and_wait(objects, active, is_reconciled, args)
    await _print_repairs(objects, finder, edits)
    return 1 if suspended else code


def _waits_for_result(args: Namespace) -> bool:
    return bool(args.wait or args.revision)


def _default_timeout(selected: list[ObjectView], args: Namespace) -> float:
    if _waits_for_result(args):
        components = (default_timeout(obj.raw) for obj in selected if is_component(obj.key))
        return max(components, default=DEFAULT_WAIT).total_seconds()
    return parse_duration(DEFAULT_TIMEOUT).total_seconds()


async def _await_results(
    objects: ObjectClient, sources: SourceClient, selected: list[ObjectView], args: Namespace
) -> int:
    """Prints the result for each object, with the cause of a failure. Returns the exit code."""
    deadline, code = objects.cluster.clock.monotonic() + objects.timeout, 0
    printed: set[Key] = set()
    retries = SourceRetries(sources, objects.cluster.clock)
    for obj in selected:
        if is_component(obj.key):
            waiter = ResultWaiter(objects, retries, obj.key, args.revision or "", args)
            unfinished = await waiter.wait(deadline)
            ready = list(waiter.components.values())
        else:
            live = await objects.wait_until(obj.key, _has_result)
            ready = [live] if live and live.ready else []
            unfinished = (
                None if ready else Unfinished(obj.key, live.message if live else Message("it was deleted"), failed=True)
            )
        if unfinished is None:
            for result in (result for result in ready if result.key not in printed):
                operator_requests.print_state(result, args)
                printed.add(result.key)
        elif unfinished.key not in printed:
            await _print_failure(objects, unfinished, args)
            printed.add(unfinished.key)
        code = 1 if unfinished else code
    return code


def _has_result(cloud_object: ObjectView) -> bool:
    return is_reconciled(cloud_object) and (cloud_object.ready or cloud_object.failing)


async def _print_failure(objects: ObjectClient, unfinished: Unfinished, args: Namespace) -> None:
    for line in await describe_causes(objects, unfinished.key, args):
        print(line, flush=True)
    if unfinished.failed:
        verdict = "has failed"
    elif unfinished.is_held:
        verdict = f"has not applied the revision after {objects.timeout:g}s"
    else:
        verdict = f"is not done after {objects.timeout:g}s, and the operator keeps trying"
    print_stderr("reconcile", f"{unfinished.key} {verdict}: {unfinished.message.cause}")


async def _print_repairs(objects: ObjectClient, finder: LiveEditFinder, edits: dict[Key, tuple[LiveEdit, ...]]) -> None:
    """`edits` are those that `finder` has found before the request."""
    later_finder = LiveEditFinder(objects.cluster)
    for key, before in edits.items():
        if before and (live := await objects.get(key)):
            after = await later_finder.find(live.raw)
            changed = {edit: await finder.find_changed(edit) for edit in before}
            for line in (*(() if after.unread else _describe_repairs(changed, after.edits)), *after.unread):
                print_message(line)


def _describe_repairs(changed: dict[LiveEdit, list[FieldEdit]], after: tuple[LiveEdit, ...]) -> Iterator[str]:
    """Says which edits were reverted, and what happens to the others. `changed` has the fields with new values."""
    remaining = {(edit.key, field.path) for edit in after for field in edit.fields}
    missing = {edit.key for edit in after if edit.deleted}
    for edit, fields in changed.items():
        if reverted := [field for field in fields if (edit.key, field.path) not in remaining]:
            yield f"Reverted in {edit.key}: {describe_edits(reverted)}"
        elif edit.deleted and edit.key not in missing:
            yield f"Created again: {edit.key}"
    yield from (edit.message for edit in after)


def _is_in_history(obj: ObjectView, revision: str | None) -> bool:
    """Such a number can also be a tag that is on its way, so it is not refused."""
    return any(str(entry.get("revision")) == revision for entry in dig(obj.raw, "status", "history") or ())


def _is_suspended(obj: ObjectView) -> bool:
    """Whether an object is suspended. A Component's status can lag behind its spec, and its deletion always runs."""
    return bool(dig(obj.raw, "spec", "suspend") and not obj.deleting) if is_component(obj.key) else obj.suspended
