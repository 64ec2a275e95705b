"""Describes the obstacles of a deletion or pruning, and the ways to go on."""

from collections.abc import Iterator

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first
from hooks.component.engine.decide.pruning.related_objects import Obstacle, Problem, Removal
from hooks.component.engine.decide.rules import Prune
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.ownership import describe_owner
from hooks.component.engine.read.described import find_switch
from hooks.component.model import remedies
from hooks.component.model.helm import annotations_of
from hooks.component.model.messages import about, explain, first_listed, join_messages
from hooks.component.model.owners import has_owner

_NEEDS_PERMISSION = "the operator or this Component needs permission to list"


def describe_obstacles(removal: Removal, snapshot: Snapshot) -> Message:
    """Only the first obstacle gets advice of its own, so that the commands fit into the message. Copies share one."""
    advisor, first = snapshot.advisor, removal.obstacles[0]
    causes = [_describe(obstacle, removal, snapshot) for obstacle in removal.obstacles]
    is_single = len(first_listed(causes)[0]) == 1
    kept, needs = (removal.describe(first.key), "it needs") if is_single else ("these objects", "they need")
    assert snapshot.related.relatives is not None, "obstacles are found among the relatives"
    if first.key in snapshot.related.relatives.members and first.key not in snapshot.live:
        needs += ", which the child Component asks you to confirm too"
    can_revert = Prune.REVERTIBLE in snapshot.rules.prune
    copies = [obstacle.key for obstacle in removal.obstacles if _is_deletable_copy(obstacle, removal, snapshot)]
    has_own_advice = first.key not in removal.hidden and first.key not in copies
    return explain(
        "",
        join_messages(causes),
        advisor.for_component(remedies.RESTORE_MANIFESTS) if can_revert else Message(),
        advisor.confirm(remedies.KEEP_NEEDED, [removal.token], objects=kept, needs=needs),
        *(_advise_deletion(first, snapshot) if has_own_advice else ()),
        advisor.delete_copies(copies) if copies else Message(),
    )


def _is_deletable_copy(obstacle: Obstacle, removal: Removal, snapshot: Snapshot) -> bool:
    """Leaves out protected copies, and copies that a Component would create again."""
    key, kinds = obstacle.key, snapshot.policies.kinds
    if obstacle.problem is not Problem.NEEDS or key[:2] not in kinds.copies or key in removal.hidden:
        return False
    live = snapshot.find(key)
    return not (has_owner(live) or find_switch(kinds[key[:2]].protectedBy, live))


def _describe(obstacle: Obstacle, removal: Removal, snapshot: Snapshot) -> Message:
    cause = _cause(obstacle, removal, snapshot)
    return Message(cause) if obstacle.key in removal.hidden else about(obstacle.key, cause)


def _cause(obstacle: Obstacle, removal: Removal, snapshot: Snapshot) -> str:
    key, switch = obstacle.key, obstacle.switch
    name, other = removal.describe(key), obstacle.other and removal.describe(obstacle.other)
    if obstacle.problem is Problem.UNREAD:
        kinds = list_first([f"{kind}.{group}" for group, kind in obstacle.kinds])
        return f"objects with data may depend on {name}, and {_NEEDS_PERMISSION} these kinds in all Namespaces: {kinds}"
    if obstacle.problem is Problem.IN_UNREAD:
        return f"{name} is the data of {other}, which may be kept, and {_NEEDS_PERMISSION} that kind"
    if switch is None:
        return f"{name}{'' if key in removal.hidden else _describe_origin(key, snapshot)} still needs {other}"
    setting = switch.annotation or switch.field
    if obstacle.problem is Problem.IN_PROTECTED:
        return f"{name} is the data of {other}, which is protected by {setting}"
    own = not switch.annotation or switch.annotation in annotations_of(snapshot.find(key))
    state = "protected" if obstacle.problem is Problem.PROTECTED else "paused"
    return f"{name} is {state} by {setting}{'' if own else ', which its Namespace or its operator sets'}"


def _describe_origin(key: Key, snapshot: Snapshot) -> str:
    if key in snapshot.dependents:
        return ", which is in the manifests,"
    live = snapshot.find(key)
    return f" of {describe_owner(live, snapshot.owner)}" if has_owner(live) else ", which belongs to no Component,"


def _advise_deletion(obstacle: Obstacle, snapshot: Snapshot) -> Iterator[Message]:
    """An object of a Component gets no such advice, because that Component would create it again."""
    key, switch, advisor = obstacle.key, obstacle.switch, snapshot.advisor
    if obstacle.problem is Problem.IN_PROTECTED:
        if annotation := snapshot.policies.kinds[key[:2]].releasedBy:
            yield advisor.for_dependent(remedies.ALLOW_DELETION, key, key_name=annotation, value=key.name)
    elif switch and switch.annotation:
        yield advisor.for_dependent(remedies.ALLOW_DELETION, key, key_name=switch.annotation, value=switch.off)
    elif obstacle.problem is Problem.NEEDS and not has_owner(snapshot.find(key)):
        yield advisor.for_dependent(remedies.DELETE_OBJECT, key)
