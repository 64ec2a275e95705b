"""`undelete`: takes back the deletion of a Component (`component`) or of a cloud object (`cloud`).

Kubernetes cannot remove a deletionTimestamp, so both replace the object, and keep a copy in the `journal` meanwhile.
"""

import os
from argparse import Namespace

from hooks.cli.commands.undelete.cloud import undelete_cloud_object
from hooks.cli.commands.undelete.component import undelete_component
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.objects.arguments import is_component_plugin, parse_object_names, run_with_objects, select_cloud_objects
from hooks.cli.objects.component_lookup import find_component
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import parse_component
from hooks.common.kube_types.keys import Key
from hooks.component.model.resources import COMPONENT


def run(args: Namespace) -> int:
    """Returns 0 if every object is back with its resource or its dependents, else 1."""
    return run_with_objects("undelete", args, undelete_objects)


async def undelete_objects(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    journal = UndeleteJournal(objects.cluster.server, os.environ)
    results = []
    for key in await _select(objects, journal, namespace, args):
        if is_component(key):
            results.append(await undelete_component(objects, journal, key))
        else:
            results.append(await undelete_cloud_object(objects, journal, key))
    return 0 if all(results) else 1


async def _select(objects: ObjectClient, journal: UndeleteJournal, namespace: str, args: Namespace) -> list[Key]:
    """Returns the named objects, Components first. After an interruption, only the journal may have an object."""
    saved = {obj.key: obj for on_hold in journal.load_unfinished(objects.catalog).values() for obj in on_hold}
    names = list(parse_object_names(objects.catalog, args.names, COMPONENT.kind if is_component_plugin(args) else ""))
    keys = []
    for name in (name for kind, name in names if kind == COMPONENT.kind):
        unfinished = [
            key for key in saved if is_component(key) and key.name == name and namespace in ("", key.namespace)
        ]
        keys += unfinished or [parse_component(await find_component(objects.cluster, [name], namespace)).key]
    if others := [f"{kind}/{name}".lstrip("/") for kind, name in names if kind != COMPONENT.kind]:
        candidates = {key: obj for key, obj in saved.items() if not is_component(key)}
        candidates |= (await objects.list_cloud_objects(namespace)).by_key
        selected = select_cloud_objects(objects.catalog, candidates.values(), others, namespace)
        keys += (obj.key for obj in selected)
    return keys
