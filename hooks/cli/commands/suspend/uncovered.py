"""Finds what a suspension does not cover, although a user may expect that: it applies only to the object itself."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from hooks.aruba.model.annotations import SCHEDULED_FOR, SUSPEND
from hooks.cli.commands.suspend.remedies import SUSPEND_REST
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.inventory import local_entries
from hooks.cli.objects.keys import command_words, display_order, is_component, is_schedule
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first

MAX_NAMED = 12
"""With more objects in a Namespace, the advice is `--all`."""


async def describe_uncovered(reader: CachedReader, selected: Sequence[ObjectView]) -> list[Message]:
    """Names the objects below the selected ones that the operators continue to change."""
    views, doubt = await _list_objects(reader, {obj.key.namespace for obj in selected})
    below = await _find_below(reader, selected, views)
    active = sorted((key for key, obj in below.items() if obj is None or _needs_suspension(obj)), key=display_order)
    messages = []
    if active:
        names = list_first([str(key) for key in active])
        text = f"A suspension applies only to the object itself. These are not suspended: {names}."
        messages.append(Message(text, tuple(_advise(active))))
    owner_kinds = {kind.owner.to.kind for kind in reader.objects.catalog if kind.owner and kind.owner.to}
    involved = [*(obj.key for obj in selected), *below]
    if doubt and any(key.kind in owner_kinds for key in involved):
        messages.append(Message(f"An owner's contents are not suspended with it, and some may be unknown: {doubt}."))
    return messages


async def _list_objects(reader: CachedReader, namespaces: Iterable[str]) -> tuple[dict[Key, ObjectView], str]:
    """Returns the objects of all Namespaces, or else of these, and says what is missing."""
    everywhere = await reader.list_all("")
    if not everywhere.incomplete:
        return everywhere.by_key, ""
    views, doubt = dict(everywhere.by_key), "you cannot list other Namespaces"
    for namespace in sorted(namespaces):
        listing = await reader.list_all(namespace)
        views |= listing.by_key
        if listing.incomplete:
            doubt = f"cannot list {list_first(list(listing.failures))}"
    return views, doubt


async def _find_below(
    reader: CachedReader, selected: Sequence[ObjectView], views: Mapping[Key, ObjectView]
) -> dict[Key, ObjectView | None]:
    """Returns the contents, schedules and children of the objects at any depth. Unreadable objects have no view."""
    dependents: dict[Key, list[Key]] = defaultdict(list)
    for obj in views.values():
        for parent in _parents_of(obj):
            dependents[parent].append(obj.key)
    found: dict[Key, ObjectView | None] = {}
    visited = {obj.key for obj in selected}
    pending = list(selected)
    while pending:
        obj = pending.pop()
        applied = (key for key, _ in local_entries(obj) if reader.objects.supports(key))
        for key in (*dependents[obj.key], *applied):
            if key in visited:
                continue
            visited.add(key)
            try:
                view = views.get(key) or await reader.get_view(key)
            except RequestFailed:
                found[key] = None
                continue
            if view is not None:
                found[key] = view
                pending.append(view)
    return found


def _parents_of(obj: ObjectView) -> list[Key]:
    """Returns the owner of a cloud object, or the source of a schedule."""
    if is_schedule(obj.key):
        return [source for _, source in obj.references]
    return [obj.owner] if obj.owner else []


def _needs_suspension(obj: ObjectView) -> bool:
    """The copies of a schedule are left out, because suspending the schedule keeps them."""
    if is_component(obj.key):
        return not dig(obj.raw, "spec", "suspend")
    return not (obj.suspended or obj.annotations.get(SUSPEND) == "true" or SCHEDULED_FOR in obj.annotations)


def _advise(keys: Iterable[Key]) -> Iterator[Advice]:
    """Yields one command for each Namespace and operator. Components come first, because they write the others."""
    groups: dict[tuple[bool, str], list[Key]] = defaultdict(list)
    for key in keys:
        groups[not is_component(key), key.namespace].append(key)
    for (is_cloud, namespace), group in sorted(groups.items()):
        noun = "cloud objects" if is_cloud else "Components"
        if len(group) > MAX_NAMED:
            which = f"all {noun} in Namespace {namespace}, including unrelated ones"
            words: tuple[str, ...] = ("--all",)
        else:
            which = f"these {noun} in Namespace {namespace}"
            words = tuple(command_words(key)[0] for key in group)
        plugin = "aruba" if is_cloud else "component"
        yield SUSPEND_REST.advise(which=which, plugin=plugin, objects=words, namespace=namespace)
