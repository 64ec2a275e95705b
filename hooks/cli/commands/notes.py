"""`notes`: prints the notes of a Component's chart."""

from argparse import Namespace

from hooks.cli.components.chart_notes import read_notes
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.component_lookup import find_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.output.formatting import print_stderr


def run(args: Namespace) -> int:
    return run_with_objects("notes", args, print_notes, only_components=True)


async def print_notes(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    component = await find_component(objects.cluster, args.names, namespace)
    if notes := await read_notes(objects.cluster, component):
        print(notes)
    else:
        print_stderr(
            "notes", "the Component's stored release has no notes. A rollback has none, and many charts have none"
        )
    return 0
