"""The rows of the dashboard: a tree of objects as a flat list, in which each row follows its owner. No I/O."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import dropwhile, islice, pairwise, takewhile
from types import MappingProxyType
from typing import NamedTuple

from hooks.cli.diagnosis.output import WithFlags
from hooks.cli.live_page.filtering import NOT_READY
from hooks.cli.objects.consents import is_waiting, message_with_confirm, waits_for_approval
from hooks.cli.objects.facts import ObjectFacts
from hooks.cli.objects.inventory import InventoryEntry, summary_of
from hooks.cli.objects.keys import AnyKey, advise_command, cluster_of, is_component, without_cluster
from hooks.cli.objects.object_tree import TreeNode
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import introduce
from hooks.common.advice import Advice, Message
from hooks.common.advice.remedies import CONFIRM, SHOW_OPTIONS
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.model.names import OWNER_ID
from hooks.component.model.status import Phase

STYLE_BY_PHASE = MappingProxyType(
    {"Failed": "bad", "Error": "bad", "Pending": "idle", "Active": "warn"}
    | dict.fromkeys(("Deleting", "Deleted", "DeletionPending"), "leaving")
)
"""The style of an object that is not ready, by its phase."""
_RANK_BY_STYLE = MappingProxyType({"bad": 0, "warn": 1, "held": 2})
"""Objects that are merely in progress keep their place, so that the rows do not move during a rollout."""
_KEPT_STATUS_FIELDS = ("waits", "gate", "processingDigest", "unconfirmed", "observedGeneration")
_WAITS_FOR_CONFIRMATION = "waits for confirmation"


class BoardRow(NamedTuple):
    """An object in the tree. Of the spec, which can contain secrets, it has only what its facts show."""

    depth: int
    key: AnyKey
    phase: str
    ready: bool
    message: str
    component: str = ""
    """`NAMESPACE/NAME` if the object is a Component that has its own view."""
    advice: tuple[Advice, ...] = ()
    failing: bool = False
    """Whether the object has a problem of its own, by the rule of `why`. This is possible in any phase."""
    revision: str = ""
    """The applied revision of a Component's source, and the attempted one if it differs."""
    facts: ObjectFacts = ObjectFacts()
    listed_by: Key | None = None
    """Set for an object that is only known from the inventory of this Component."""
    waits_for: str = ""
    """What the gate of a Component waits for."""
    hold: str = ""
    """Why the object does not move on without a person. This is also possible while it is ready."""
    transition: str = ""
    """Why the state of a ready object is about to change."""
    dropped_by: Key | None = None
    """The Component that will delete the object, because its manifests no longer have it."""
    readiness_changed_at: str = ""
    reason: str = ""

    @property
    def id(self) -> str:
        """Names the object in the page's address."""
        group, kind, namespace, name = without_cluster(self.key)
        return "/".join(filter(None, (f"{kind}.{group}" if group else kind, namespace, name, cluster_of(self.key))))

    @property
    def style(self) -> str:
        style = "good" if self.ready else STYLE_BY_PHASE.get(self.phase, "busy")
        if style == "bad":
            return style
        if self.failing:
            return "warn"
        if self.hold:
            return "held"
        return "busy" if self.transition else style

    @property
    def rank(self) -> int:
        """Lower for a more urgent row."""
        return _RANK_BY_STYLE.get(self.style, len(_RANK_BY_STYLE))

    @property
    def needs_attention(self) -> bool:
        """Whether the object is not ready, is suspended, or waits for a person."""
        return self.style != "good"

    @property
    def readiness_note(self) -> str:
        """A note for what the phase alone does not show, such as a create that the cloud refuses."""
        if self.hold:
            return self.hold
        if self.style == "warn":
            return NOT_READY if self.phase == "Active" else "failing"
        return f"waits for {self.waits_for}" if self.waits_for else self.transition

    @property
    def text(self) -> str:
        return str(Message(self.message, self.advice))

    @property
    def searchable(self) -> tuple[object, ...]:
        """The values in which the filter looks for its words."""
        values = [self.phase, self.reason, self.text, self.readiness_note, self.facts.line]
        values += (fact.value for fact in self.facts.facts if isinstance(fact.value, str))
        if not self.ready:
            values.append(NOT_READY)
        if self.needs_attention:
            values.append("problems")
        if self.style in ("bad", "warn"):
            values.append("errors failed failing")
        return tuple(values)

    def as_json(self, with_flags: WithFlags, old_since: str = "") -> Raw:
        """Omits empty facts and marks, because the page reads all rows twice a second."""
        row: Raw = {
            "id": self.id,
            "depth": self.depth,
            "kind": self.key.kind,
            "namespace": self.key.namespace,
            "name": self.key.name,
            "phase": self.phase,
            "ready": self.ready,
            "message": self.message,
            "component": self.component,
            "advice": advice_for_page(map(with_flags, self.advice)),
            "failing": self.failing,
            "revision": self.revision,
            "tone": self.style,
            "words": self.readiness_note,
        }
        optional = {"facts": self.facts.texts, "marks": self.facts.marks, "asOf": old_since}
        return row | {name: texts for name, texts in optional.items() if texts}


def advice_for_page(advice: Iterable[Advice]) -> list[Raw]:
    return [
        {"text": introduce(item), "command": item.command_line, "destroysData": item.destroys_data} for item in advice
    ]


def strip_object(obj: ObjectView) -> ObjectView:
    """Keeps only what an `ObjectTree` and `build_rows` read."""
    metadata = {
        "annotations": {OWNER_ID: obj.annotations.get(OWNER_ID, "")},
        "deletionTimestamp": obj.deleting,
        "generation": obj.raw["metadata"].get("generation"),
    }
    status = {field: dig(obj.raw, "status", field) for field in _KEPT_STATUS_FIELDS}
    status["lastAppliedRevision"], status["lastAttemptedRevision"] = obj.revisions
    status["conditions"] = [{"type": "Ready", "lastTransitionTime": _readiness_changed_at(obj)}]
    return obj._replace(references=(), raw={"metadata": metadata, "status": status})


def build_rows(
    tree: Iterable[TreeNode],
    facts: Mapping[Key, ObjectFacts],
    inventories: Mapping[Key, Sequence[InventoryEntry]] = MappingProxyType({}),
    is_known: Callable[[Key], bool] = lambda _: False,
) -> list[BoardRow]:
    """Returns the rows of a tree. Among siblings, those that have failed or contain a failure come first.

    `is_known` says whether an object would be in the tree if it existed.
    """
    nodes = list(tree)
    deleting = {node.item.key for node in nodes if isinstance(node.item, ObjectView) and node.item.deleting}
    nodes = [_without_expected_wait(node, deleting) for node in nodes]
    existing = {node.item.key for node in nodes} | {item.former_key for item in facts.values()}
    nodes = [_with_missing_references(node, lambda key: key not in existing and is_known(key)) for node in nodes]
    rows = [_to_row(nodes, index, facts) for index in range(len(nodes))]
    rows = _mark_dropped(rows, inventories)
    paths: list[tuple[int, ...]] = []  # for each row, the indexes of its owners and its own index
    ranks = [len(_RANK_BY_STYLE)] * len(rows)
    for index, row in enumerate(rows):
        paths.append((*(paths[-1][: row.depth] if paths else ()), index))
        for member in paths[-1] if row.style in _RANK_BY_STYLE else ():
            ranks[member] = min(ranks[member], row.rank)
    paths.sort(key=lambda path: [(ranks[member], member) for member in path])
    return [rows[path[-1]] for path in paths]


def select_component(rows: list[BoardRow], component: str) -> list[BoardRow]:
    """Returns a Component as the root, with everything below it. The list is empty if there is no such Component."""
    rest = dropwhile(lambda row: row.component != component, rows)
    if (root := next(rest, None)) is None:
        return []
    below = takewhile(lambda row: row.depth > root.depth, rest)
    return [row._replace(depth=row.depth - root.depth) for row in (root, *below)]


def _without_expected_wait(node: TreeNode, deleting: set[Key]) -> TreeNode:
    """Clears `failing` if a deletion only waits for users that are being deleted too. Any problem is then theirs."""
    obj = node.item
    if not isinstance(obj, ObjectView) or obj.reason != "InUse":
        return node
    users = set(obj.message.objects)
    return node._replace(item=obj._replace(failing=False)) if users and users <= deleting else node


def _with_missing_references(node: TreeNode, is_missing: Callable[[Key], bool]) -> TreeNode:
    """Sets `failing` if the object waits for one that does not exist. Without a person, that wait never ends."""
    obj = node.item
    if not isinstance(obj, ObjectView) or obj.reason != "WaitingForReferences":
        return node
    has_missing = any(is_missing(name) for name in obj.message.objects)
    return node._replace(item=obj._replace(failing=True)) if has_missing else node


def _mark_dropped(rows: list[BoardRow], inventories: Mapping[Key, Sequence[InventoryEntry]]) -> list[BoardRow]:
    """Marks the objects that their Component will delete. Their own status does not show that."""
    droppers = {entry.key: key for key, entries in inventories.items() for entry in entries if entry.is_dropped}
    asking = {row.key for row in rows if row.hold == _WAITS_FOR_CONFIRMATION}
    marked = []
    for row in rows:
        component = droppers.get(row.key)
        if component is None or row.style == "leaving":
            marked.append(row)
        elif component in asking:
            marked.append(row._replace(dropped_by=component, hold=f"deletion {_WAITS_FOR_CONFIRMATION}"))
        else:
            marked.append(row._replace(dropped_by=component, transition="removed from the manifests"))
    return marked


def _describe_hold(obj: ObjectView) -> str:
    if obj.suspended:
        return "suspended"
    if dig(obj.raw, "status", "unconfirmed"):
        return _WAITS_FOR_CONFIRMATION
    if waits_for_approval(obj):
        return f"waits for {dig(obj.raw, 'status', 'gate', 'waitsFor')}"
    return _WAITS_FOR_CONFIRMATION if is_waiting(obj) else ""


def _describe_transition(obj: ObjectView) -> str:
    if not obj.ready:
        return ""
    if obj.deleting:
        return "being deleted"
    return "change not processed yet" if obj.is_outdated else ""


def _readiness_changed_at(obj: ObjectView) -> str:
    return str(ready_condition(obj.raw).get("lastTransitionTime") or "")


def _advice_for_row(obj: ObjectView) -> tuple[Advice, ...]:
    """Returns the advice without the commands that delete at once, because a row has no room to show the loss.

    It offers `confirm` instead, which shows the loss and asks, or `why`, which shows the other commands.
    """
    confirm = advise_command(obj.key, CONFIRM)
    others = [advice for advice in message_with_confirm(obj).advice if advice.command != confirm.command]
    offered = [advice for advice in others if not _may_delete(advice)]
    has_other_options = offered != others
    if is_waiting(obj) or dig(obj.raw, "status", "unconfirmed"):
        offered.append(confirm)
    if has_other_options:
        offered.append(advise_command(obj.key, SHOW_OPTIONS))
    return tuple(offered)


def _may_delete(advice: Advice) -> bool:
    return advice.destroys_data or ("kubectl", "delete") in pairwise(advice.command)


def _to_row(nodes: Sequence[TreeNode], index: int, facts: Mapping[Key, ObjectFacts]) -> BoardRow:
    obj, depth = nodes[index].item, nodes[index].depth
    row = BoardRow(depth, obj.key, obj.phase, obj.ready, obj.message.cause)
    if not isinstance(obj, ObjectView):
        return row._replace(listed_by=nodes[index].parent)
    row = row._replace(
        advice=_advice_for_row(obj),
        reason=obj.reason,
        failing=obj.failing,
        facts=facts.get(obj.key, ObjectFacts()),
        hold=_describe_hold(obj),
        transition=_describe_transition(obj),
        readiness_changed_at=_readiness_changed_at(obj),
    )
    if not is_component(obj.key):
        return row
    if obj.deleting and dig(obj.raw, "status", "waits"):
        below = takewhile(lambda node: node.depth > depth, islice(nodes, index + 1, None))
        row = row._replace(message=_describe_deletion(obj, [node.item for node in below]) or row.message)
    applied, attempted = obj.revisions.shortened()
    revision = ", ".join(filter(None, (applied, attempted and f"attempted {attempted}")))
    waits_for = "" if obj.deleting else dig(obj.raw, "status", "gate", "waitsFor") or ""
    return row._replace(component=f"{obj.key.namespace}/{obj.key.name}", revision=revision, waits_for=waits_for)


def _describe_deletion(component: ObjectView, below: Sequence[ObjectView | InventoryEntry]) -> str:
    """Says what a deletion waits for. The status lists finalizers, but the objects below have the cause."""
    blocked = [f"{obj.key}: {obj.message.cause}" for obj in below if isinstance(obj, ObjectView) and obj.failing]
    deleting = [str(obj.key) for obj in below if obj.phase == Phase.DELETING]
    if not (blocked or deleting):
        return ""
    cause = f"The deletion waits for {blocked[0] if blocked else list_first(deleting)}"
    return ". ".join(filter(None, (cause.removesuffix("."), summary_of(component))))
