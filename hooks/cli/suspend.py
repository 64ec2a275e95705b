"""`suspend`: stops the operator's work on objects."""

from argparse import Namespace

from hooks.cli.shared import operator_requests
from hooks.cli.shared.arguments import run_with_objects
from hooks.cli.shared.object_client import ObjectClient
from hooks.cli.shared.views import ObjectView


def run(args: Namespace) -> int:
    return run_with_objects("suspend", args, suspend_objects)


async def suspend_objects(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    selected = await operator_requests.select_objects(objects, namespace, args)
    return await operator_requests.patch_and_wait(objects, selected, _is_stopped, args, suspend=True)


def _is_stopped(obj: ObjectView) -> bool:
    """Whether the suspension is in effect. A terminating or invalid Component shows another reason, but also stops."""
    return not obj.is_outdated if obj.key.is_component else obj.suspended
