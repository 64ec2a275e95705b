"""`resume`: lets the operator continue with suspended objects."""

from argparse import Namespace

from hooks.cli.components.sources import SourceClient, fetch_sources
from hooks.cli.objects import operator_requests
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import ObjectClient, is_reconciled


def run(args: Namespace) -> int:
    return run_with_objects("resume", args, resume_objects)


async def resume_objects(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    selected = await operator_requests.select_objects(objects, namespace, args)
    if args.with_source:
        await fetch_sources(SourceClient(objects), [obj for obj in selected if is_component(obj.key)])
    return await operator_requests.patch_and_wait(objects, selected, is_reconciled, args, suspend=False)
