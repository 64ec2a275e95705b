"""`suspend`: stops the operator's work on objects."""

from argparse import Namespace

from hooks.cli.commands.suspend.uncovered import describe_uncovered
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects import operator_requests
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.deleters import advise_cancellation
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import wrap_message
from hooks.common.text import MAX_LISTED, list_first


def run(args: Namespace) -> int:
    return run_with_objects("suspend", args, suspend_objects)


async def suspend_objects(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    selected = await operator_requests.select_objects(objects, namespace, args)
    code = await operator_requests.patch_and_wait(objects, selected, _is_stopped, args, suspend=True)
    reader = CachedReader(objects)
    for message in await describe_uncovered(reader, selected):
        print(*wrap_message(for_cluster(message, args), ""), sep="\n")
    if deleting := [obj for obj in selected if is_component(obj.key) and obj.deleting]:
        cause = f"a suspension does not stop the deletion of {list_first([str(obj.key) for obj in deleting])}"
        steps = [step for obj in deleting[:MAX_LISTED] for step in await advise_cancellation(reader, obj)]
        raise CommandError(cause, *steps)
    return code


def _is_stopped(obj: ObjectView) -> bool:
    """Whether the suspension is in effect. A terminating or invalid Component shows another reason."""
    return not obj.is_outdated if is_component(obj.key) else obj.suspended
