"""`tree`: prints objects with their state and facts, dependents below their owners, and what is billable."""

import json
from argparse import Namespace
from collections import Counter
from collections.abc import Iterator

from hooks.aruba.model.failure import Cause
from hooks.aruba.model.failure_rules import WRITE_RULES
from hooks.aruba.model.phases import GROUP
from hooks.cli import remedies
from hooks.cli.components.live_edits import LiveEditFinder, LiveEdits
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.arguments import describe_scope, is_component_plugin, run_with_objects
from hooks.cli.objects.billable import summarize_billable
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.facts import ObjectFacts, combine_facts, needed_objects, read_facts
from hooks.cli.objects.inventory import inventory_of, local_entries
from hooks.cli.objects.keys import AnyKey, advise_command, cluster_of, is_component, is_schedule, key_as_json
from hooks.cli.objects.lookup import find_named_objects, list_installed
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.object_tree import ObjectTree, TreeNode
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.colours import Colour, colour_of_state
from hooks.cli.output.formatting import format_table, print_message, print_stderr
from hooks.common.advice import Message
from hooks.common.advice.responses import split_response
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.common.text import list_first, one_line
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Phase, Readiness

MAX_HISTORIES = 20
"""With more Components, their histories are not read, because each needs a request."""
_UNCUT_REASONS = frozenset(
    WRITE_RULES[cause].reason for cause in (Cause.CREDENTIALS, Cause.SEMANTIC, Cause.FORBIDDEN, Cause.ACCOUNT)
)
"""The cloud's refusals that a person must resolve. A row of the usual width has no room for their next step."""
GAP = 2


def run(args: Namespace) -> int:
    return run_with_objects("tree", args, print_tree)


async def print_tree(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    with objects.cluster.progress.display():
        reader = CachedReader(objects)
        listing = await list_installed(reader, namespace)
        roots = await find_named_objects(reader, namespace, args) if args.names else None
        if roots is None and is_component_plugin(args):
            if failure := listing.failures.get(COMPONENT.kind):
                raise CommandError(f"cannot list the kind {COMPONENT.kind}: {failure.text}")
            roots = [obj for obj in listing.by_key.values() if is_component(obj.key)]
        views = await _add_inventory_objects(reader, listing.by_key, roots)
        nodes = _build_nodes(views, roots)
        views |= await _read_last_copies(reader, views)
        everywhere = await _list_all_namespaces(objects, nodes, namespace)
        edits = await _find_live_edits(objects, nodes)
    # The inventory of a Component tells enough about the objects that cannot be read.
    problems = [] if roots is not None and all(is_component(obj.key) for obj in roots) else listing.problems
    elsewhere = None if everywhere is None else _count_in_other_namespaces(everywhere, nodes, namespace)
    needed = (key for obj in everywhere or () for key in needed_objects(obj))
    facts = combine_facts({key: read_facts(obj) for key, obj in views.items()}, needed)
    if args.output == "json":
        report = {
            "objects": [_node_as_json(node, _facts_of(node, facts), edits.get(node.item.key)) for node in nodes],
            "elsewhere": elsewhere,
            "unread": problems,
        }
        print(json.dumps(report, indent=2))
    elif nodes:
        print(*_format_rows(_with_reasons(nodes, edits), facts, namespace), "", sep="\n")
        for message in (*_summarize(nodes, elsewhere), *_describe_attempts(nodes), *_describe_edits(edits)):
            print_message(for_cluster(message, args))
        for sentence in _summarize_billable(nodes, facts, has_failed_lists=bool(problems and listing.incomplete)):
            print_message(sentence)
    elif not (problems and listing.incomplete):
        noun = "Components" if is_component_plugin(args) else "readable objects" if problems else "objects"
        print(f"No {noun} {describe_scope(namespace)}.")
    for line in problems:
        print_stderr("tree", f"cannot list {line}")
    return 1 if problems and listing.incomplete else 0


async def _add_inventory_objects(
    reader: CachedReader, listed: dict[Key, ObjectView], roots: list[ObjectView] | None
) -> dict[Key, ObjectView]:
    """Adds the cloud objects and Components that Components have in other namespaces."""
    views = listed | {obj.key: obj for obj in roots or ()}
    todo = [obj for obj in (views.values() if roots is None else roots) if is_component(obj.key)]
    visited = {obj.key for obj in todo}
    while todo:
        entries = local_entries(todo.pop())
        for key in (key for key, _ in entries if reader.objects.supports(key) and key not in visited):
            visited.add(key)
            if found := views.get(key) or await if_readable(reader.get_view(key)):
                views[key] = found
                todo += [found] * is_component(key)
    return views


async def _read_last_copies(reader: CachedReader, views: dict[Key, ObjectView]) -> dict[Key, ObjectView]:
    """Reads the newest complete copy of each schedule. In another namespace, no list and no inventory has it."""
    copies = {}
    for schedule in (obj for obj in views.values() if is_schedule(obj.key)):
        kind = dig(schedule.raw, "spec", "template", "kind")
        name = dig(schedule.raw, "status", "lastCompleteCopy")
        key = schedule.key._replace(kind=kind, name=name)
        is_missing = name and key not in views and reader.objects.supports(key)
        if is_missing and (copy := await if_readable(reader.get_view(key))):
            copies[key] = copy
    return copies


def _build_nodes(views: dict[Key, ObjectView], roots: list[ObjectView] | None) -> list[TreeNode]:
    """Returns the rows of the tree. A named cloud object has all its dependents below it, also those of Components."""
    tree = ObjectTree(views.values())
    if roots is None:
        return list(tree.walk())
    nodes = list(tree.walk(obj for obj in roots if is_component(obj.key)))
    visible = {node.item.key for node in nodes}
    cloud = ObjectTree(obj for obj in views.values() if not is_component(obj.key))
    return [*nodes, *cloud.walk(obj for obj in roots if obj.key not in visible)]


def _components_of(nodes: list[TreeNode]) -> list[ObjectView]:
    return [node.item for node in nodes if isinstance(node.item, ObjectView) and is_component(node.item.key)]


def _cloud_objects_of(nodes: list[TreeNode]) -> dict[Key, ObjectView]:
    items = (node.item for node in nodes)
    return {item.key: item for item in items if isinstance(item, ObjectView) and not is_component(item.key)}


async def _list_all_namespaces(objects: ObjectClient, nodes: list[TreeNode], namespace: str) -> list[ObjectView] | None:
    """Lists all cloud objects if those of other namespaces may depend on the shown ones. None if that fails."""
    if not (namespace and _cloud_objects_of(nodes)):
        return []
    try:
        listed = await objects.list_cloud_objects("", slim=True)
    except CommandError:
        return None
    return list(listed.by_key.values())


def _count_in_other_namespaces(everywhere: list[ObjectView], nodes: list[TreeNode], namespace: str) -> dict[str, int]:
    """Counts by namespace the cloud objects that would be deleted with the shown ones."""
    if not everywhere:
        return {}
    visible = _cloud_objects_of(nodes)
    below = ObjectTree(everywhere).walk(visible.values())
    unlisted = {node.item.key for node in below} - visible.keys()
    return dict(sorted(Counter(key.namespace for key in unlisted if key.namespace != namespace).items()))


async def _find_live_edits(objects: ObjectClient, nodes: list[TreeNode]) -> dict[AnyKey, LiveEdits]:
    components = _components_of(nodes)
    finder = LiveEditFinder(objects.cluster, reads_history=len(components) <= MAX_HISTORIES)
    return {obj.key: await finder.find(obj.raw) for obj in components}


def _with_reasons(nodes: list[TreeNode], edits: dict[AnyKey, LiveEdits]) -> list[TreeNode]:
    """Gives a reason to the objects that look ready, but were edited, deleted, or dropped by their Component."""
    reasons: dict[AnyKey, str] = {}
    for found in edits.values():
        reasons |= {edit.key: "Deleted" if edit.deleted else "Edited" for edit in found.edits}
    for obj in _components_of(nodes):
        reasons |= {entry.key: Phase.SCHEDULED_FOR_DELETION for entry in inventory_of(obj) if entry.is_dropped}
    return [
        node._replace(item=obj._replace(reason=reasons[obj.key])) if obj.ready and obj.key in reasons else node
        for node in nodes
        for obj in [node.item]
    ]


def _describe_attempts(nodes: list[TreeNode]) -> Iterator[Message]:
    """Names what waits at a gate, and the versions of sources that are not applied yet. A row has no room for that."""
    names: dict[str, list[str]] = {}
    for obj in (node.item for node in nodes if isinstance(node.item, ObjectView)):
        if dig(obj.raw, "status", "gate", "waitsFor"):
            yield obj.message.with_cause(f"{obj.key}: {obj.message.cause}")
        elif attempted := obj.revisions.shortened().attempted:
            names.setdefault(attempted, []).append(str(obj.key))
    for revision, keys in names.items():
        verb = "has" if len(keys) == 1 else "have"
        yield Message(f"{list_first(keys)} {verb} not finished applying version {revision} of the source.")


def _describe_edits(edits: dict[AnyKey, LiveEdits]) -> Iterator[Message]:
    for key, found in edits.items():
        if found.edits:
            *first, last = (Message(f"  {paragraph}") for paragraph in found.describe())
            yield from (Message(f"Live edits of {key}:"), *first, last.with_advice(*found.advice))
    if unread := [f"{key.namespace}/{key.name}" for key, found in edits.items() if found.unread]:
        yield Message(f"Live edits are unknown for objects of these Components: {list_first(unread)}.")


def _facts_of(node: TreeNode, facts: dict[Key, ObjectFacts]) -> ObjectFacts:
    return facts[node.item.key] if isinstance(node.item, ObjectView) else ObjectFacts()


def _summarize_billable(
    nodes: list[TreeNode], facts: dict[Key, ObjectFacts], *, has_failed_lists: bool
) -> Iterator[str]:
    keys = [node.item.key for node in nodes]
    has_unread = any(key.group == GROUP and key not in facts for key in keys)
    shown = {key: facts[key] for key in keys if isinstance(key, Key) and key in facts}
    return summarize_billable(shown, is_complete=not (has_unread or has_failed_lists))


def _node_as_json(node: TreeNode, facts: ObjectFacts, edits: LiveEdits | None) -> Raw:
    obj = node.item
    state: Raw = {"phase": obj.phase, "ready": obj.ready, "reason": obj.reason, "message": str(obj.message)}
    if isinstance(obj, ObjectView) and is_component(obj.key):
        state["revisions"] = obj.revisions._asdict()
    state["facts"] = facts.as_json()
    state |= {"liveEdits": edits.as_json()} if edits else {}
    return key_as_json(obj.key) | state | {"parent": node.parent and key_as_json(node.parent), "depth": node.depth}


def _format_rows(nodes: list[TreeNode], facts: dict[Key, ObjectFacts], namespace: str) -> Iterator[str]:
    lines = [_facts_of(node, facts).line for node in nodes]
    rows = [("NAMESPACE", "NAME", "PHASE", "READY", "REASON", "MESSAGE"), *map(_format_row, nodes, lines)]
    in_one_namespace = namespace and all(node.item.key.namespace in ("", namespace) for node in nodes)
    ready = {index for index, node in enumerate(nodes, 1) if node.item.ready}
    margin = "" if in_one_namespace else " " * (max(len(row[0]) for row in rows) + GAP)
    parents = {node.parent for node in nodes}
    indents = {
        index: margin + _draw_lines_below(node, has_children=node.item.key in parents)
        for index, node in enumerate(nodes, 1)
        if node.item.ready and lines[index - 1]
    }
    uncut = {index: "    " for index, node in enumerate(nodes, 1) if node.item.reason in _UNCUT_REASONS} | indents
    shown = [row[1:] if in_one_namespace else row for row in rows]
    state_columns = [shown[0].index(name) for name in ("PHASE", "READY")]
    colours = {index: dict.fromkeys(state_columns, _colour_of(node)) for index, node in enumerate(nodes, 1)}
    brief = ready - indents.keys()
    return format_table(shown, gap=GAP, movable=2, brief=brief, cut=True, uncut=uncut, colours=colours)


def _colour_of(node: TreeNode) -> Colour:
    obj = node.item
    failing = obj.failing if isinstance(obj, ObjectView) else obj.phase == Readiness.FAILED
    return colour_of_state(ready=obj.ready, failing=failing)


def _draw_lines_below(node: TreeNode, *, has_children: bool) -> str:
    """Continues the lines of the tree in front of facts that do not fit into their row."""
    trunks = "".join("   " if last else "│  " for last in node.is_last)
    return trunks + ("│ " if has_children else "  ")


def _summarize(nodes: list[TreeNode], elsewhere: dict[str, int] | None) -> Iterator[Message]:
    waiting = [node.item for node in nodes if not node.item.ready]
    advice = [advise_command(obj.key, remedies.EXPLAIN) for obj in waiting if isinstance(obj, ObjectView)]
    yield Message(f"{len(nodes) - len(waiting)} of {len(nodes)} Ready.", tuple(advice[:1]))
    if elsewhere is None:
        yield Message("Other Namespaces cannot be listed, and may have more dependents.")
    elif elsewhere:
        counts = list_first([f"{count} more in {other}" for other, count in elsewhere.items()])
        yield Message(f"Dependents in other Namespaces: {counts}. To see them, add -A.")


def _format_row(node: TreeNode, facts: str) -> tuple[str, ...]:
    obj, key = node.item, node.item.key
    trunks = ["   " if last else "│  " for last in node.is_last[:-1]]
    lines = "".join([*trunks, *("└─ " if last else "├─ " for last in node.is_last[-1:])])
    message = split_response(obj.message.cause)[0] or (f"in the cluster {cluster_of(key)}" if cluster_of(key) else "")
    if isinstance(obj, ObjectView) and (applied := obj.revisions.shortened().applied):
        message = f"[{applied}] {message}"  # in the last column, so that the others keep their positions
    if facts and obj.ready:
        message = f"[{facts}] {message}" if message else facts
    elif facts:  # the problem comes first, because the row may be cut
        message = f"{message} [{facts}]"
    name = lines + one_line(f"{key.kind}/{key.name}")
    is_unknown = isinstance(obj, ObjectView) and condition_of(obj.raw.get("status"), "Ready").get("status") == "Unknown"
    ready = "Unknown" if is_unknown and not is_component(obj.key) else str(obj.ready)
    return one_line(key.namespace), name, one_line(obj.phase), ready, one_line(obj.reason), message
