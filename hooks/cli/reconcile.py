"""`reconcile`: makes the operator read the cloud, or apply the objects of a Component, and retry now."""

from argparse import Namespace
from collections.abc import Iterator

from hooks.cli.shared import operator_requests
from hooks.cli.shared.arguments import run_with_objects
from hooks.cli.shared.cluster_flags import for_cluster
from hooks.cli.shared.formatting import print_message
from hooks.cli.shared.live_edits import LiveEdit, LiveEditFinder
from hooks.cli.shared.object_client import ObjectClient, is_reconciled
from hooks.cli.shared.views import ObjectView
from hooks.common.advice import Message
from hooks.common.kube_types.objects import dig
from hooks.component.engine.decide.edits import FieldEdit, describe_edits


def run(args: Namespace) -> int:
    return run_with_objects("reconcile", args, request_reconcile)


async def request_reconcile(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    selected = await operator_requests.select_objects(objects, namespace, args)
    suspended = [obj for obj in selected if _is_suspended(obj)]
    for obj in suspended:
        print_message(for_cluster(Message(f"{obj.key} is suspended, so it is skipped", obj.advise_resume()), args))
    active = [obj for obj in selected if not _is_suspended(obj)]
    finder, components = LiveEditFinder(objects.cluster), [obj for obj in active if obj.key.is_component]
    edits = {} if args.no_wait else {obj.key: (await finder.find(obj.raw)).edits for obj in components}
    await operator_requests.patch_and_wait(objects, active, is_reconciled, args)
    later_finder = LiveEditFinder(objects.cluster)
    for key, before in edits.items():
        if before and (live := await objects.get(key)):
            after = await later_finder.find(live.raw)
            changed = {edit: await finder.find_changed(edit) for edit in before}
            for line in (*(() if after.unread else _describe_repairs(changed, after.edits)), *after.unread):
                print_message(line)
    return 1 if suspended else 0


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


def _is_suspended(obj: ObjectView) -> bool:
    """Whether an object is suspended. A Component's status can lag behind its spec, and its deletion always runs."""
    return bool(dig(obj.raw, "spec", "suspend") and not obj.deleting) if obj.key.is_component else obj.suspended
