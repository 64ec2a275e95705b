from hooks.component.engine.decide.pruning.planner import PrunePlanner
from hooks.component.engine.decide.steps import RelatedState
from hooks.component.engine.observe.relations import Relatives
from tests.unit.component.engine.deletions import by_key, inventory, snapshot


def prune(*dropped, needed=(), records=(), outside=(), peers=(), **fields):
    relatives = Relatives(by_key((*outside, *peers)), peers=frozenset(by_key(peers)))
    state = snapshot(dropped, needed, related=RelatedState(relatives=relatives), **fields)
    return PrunePlanner(inventory(dropped, needed, records), state).plan_pruning()
