"""Requests a reconcile, suspension or resumption with a patch, and waits for the operator's status."""

import sys
from argparse import Namespace
from collections.abc import Callable

from hooks.aruba.model.annotations import SUSPEND
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.arguments import describe_scope, is_component_plugin
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.consents import message_with_confirm
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.lookup import find_named_objects, list_installed
from hooks.cli.objects.object_client import FIELD_MANAGER, CommandError, ObjectClient
from hooks.cli.objects.object_tree import sort_owners_first
from hooks.cli.objects.views import ObjectView, format_revisions, format_state
from hooks.cli.output.formatting import print_message, wrap_message
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.resources import COMPONENT


async def select_objects(objects: ObjectClient, namespace: str, args: Namespace) -> list[ObjectView]:
    """Returns the objects that the arguments name."""
    reader, for_components = CachedReader(objects), is_component_plugin(args)
    if not args.all:
        return await find_named_objects(reader, namespace, args, unique=True)
    listing = await list_installed(reader, namespace)
    for kind, failure in listing.failures.items():
        if (kind == COMPONENT.kind) == for_components:
            raise CommandError(f"cannot list the kind {kind}: {failure.text}")
    selected = [obj for obj in listing.by_key.values() if is_component(obj.key) == for_components]
    if not for_components and len(selected) < len(listing.by_key):
        print_message("--all does not include Components. For Components, use: kubectl component", sys.stderr)
    if not selected:
        noun = "Components" if for_components else "cloud objects"
        raise CommandError(f"there are no {noun} {describe_scope(namespace)}")
    return sort_owners_first(selected)


def build_patch(objects: ObjectClient, obj: ObjectView, *, suspend: bool | None) -> Raw:
    """Returns the patch that suspends an object, resumes it with a new pass, or for None only asks for that pass."""
    # The end of a pause must not start an upgrade again that has failed and was rolled back.
    skip_pass = suspend or (suspend is False and dig(obj.raw, "status", "operation", "rollback", "failure"))
    annotations: Raw = {} if skip_pass else dict(objects.reconcile_annotation(obj.key))
    if suspend is not None and is_component(obj.key):
        return {"metadata": {"annotations": annotations}, "spec": {"suspend": suspend or None}}
    if suspend is not None:
        annotations[SUSPEND] = "true" if suspend else None
    return {"metadata": {"annotations": annotations}}


async def send_patches(objects: ObjectClient, selected: list[ObjectView], *, suspend: bool | None = None) -> None:
    for obj in selected:
        await objects.patch(obj, lambda live: build_patch(objects, live, suspend=suspend), FIELD_MANAGER)


def print_state(obj: ObjectView, args: Namespace) -> None:
    message = "" if obj.suspended else for_cluster(message_with_confirm(obj), args)
    lines = (format_state(obj), *wrap_message(format_revisions(obj.revisions)), *wrap_message(message))
    print(*lines, sep="\n", flush=True)


async def patch_and_wait(
    objects: ObjectClient,
    selected: list[ObjectView],
    is_done: Callable[[ObjectView], bool],
    args: Namespace,
    *,
    suspend: bool | None = None,
) -> int:
    """Patches all objects, and prints the state of each as soon as `is_done` is true. Returns the exit code."""
    await send_patches(objects, selected, suspend=suspend)
    for obj in selected:
        if args.no_wait:
            print(f"{obj.key} {'patched' if is_component(obj.key) else 'annotated'}")
        elif live := await objects.wait_until(obj.key, is_done):
            print_state(live, args)
        else:
            print(f"{obj.key} was deleted")
    return 0
