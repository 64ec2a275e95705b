"""Finds the objects of both operators that a command line names."""

from argparse import Namespace

from hooks.aruba.model.keys import cloud_key
from hooks.cli.objects.arguments import find_by_name, is_component_plugin, parse_object_names
from hooks.cli.objects.cached_reader import CachedReader, ObjectListing
from hooks.cli.objects.component_lookup import find_component
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.object_tree import sort_owners_first
from hooks.cli.objects.views import ObjectView, parse_component
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import if_readable
from hooks.component.model.resources import COMPONENT


async def find_named_objects(
    reader: CachedReader, namespace: str, args: Namespace, *, unique: bool = False
) -> list[ObjectView]:
    """Returns the objects of `args.names`. `unique`: refuses a name that may mean several objects."""
    selected: list[ObjectView] = []
    default_kind = COMPONENT.kind if is_component_plugin(args) else ""
    for kind, name in parse_object_names(reader.objects.catalog, args.names, default_kind):
        key = cloud_key(kind, namespace, name)
        found = await _get_by_key(reader, key) if kind and namespace else None
        selected += [found] if found else _search(await list_installed(reader, namespace), key, unique)
    return list({obj.key: obj for obj in selected}.values())


async def _get_by_key(reader: CachedReader, key: Key) -> ObjectView | None:
    if key.kind == COMPONENT.kind:
        return parse_component(await find_component(reader.objects.cluster, [key.name], key.namespace))
    return await if_readable(reader.get_view(key)) if key.name else None


def _search(listing: ObjectListing, key: Key, unique: bool) -> list[ObjectView]:
    """Returns the listed objects with this name. The kind and the namespace of the key may be empty."""
    _, kind, namespace, name = key
    matches = [obj for obj in listing.by_key.values() if obj.key.name == name and kind in ("", obj.key.kind)]
    may_have_missed = not matches or (unique and listing.incomplete)
    if kind in listing.failures if kind else listing.failures and may_have_missed:
        problem = f"{kind}: {listing.failures[kind].text}" if kind else listing.problems[0]
        raise CommandError(f"cannot look up {name!r}: failed to list {problem}")
    if unique:  # a Component with the name of a cloud object must not change what a script does
        matches = sort_owners_first(obj for obj in matches if not is_component(obj.key)) or matches
    return find_by_name(matches or listing.by_key.values(), kind, name, namespace, unique=unique)


async def list_installed(reader: CachedReader, namespace: str) -> ObjectListing:
    """Lists the objects of both operators. Raises `CommandError` if neither is installed."""
    listing = await reader.list_all(namespace)
    if not listing.installed:
        server = reader.objects.cluster.server
        raise CommandError(f"neither operator is installed at {server}: install an operator, or pass --context")
    return listing
