"""Faults that the observer of losses must notice. `likely` is the favourite action of the seeds that are tried."""

from __future__ import annotations

import re
import sys
from typing import Any

from hooks.component.controllers.stores.cascade import Propagation
from hooks.component.engine.decide.protection import Verdict
from hooks.component.model.faults import Fault
from tests.properties.campaign.planted import Planted, planted
from tests.properties.campaign.run import prepare, run
from tests.properties.component_campaign.trial import favourite_of, has_transitions

WANTED = "deleted .*, which is still wanted"


def _without_moved(found: Any, *_: Any) -> Any:
    return found if isinstance(found, Fault) else tuple(item for item in found if not item.unmanaged)


PLANTED = {
    "every object may be deleted": Planted(
        "engine.decide.protection:may_delete",
        lambda *_: Verdict.YES,
        "deleted .*, which .*(is kept|keeps)",
        "keep",
    ),
    "only the stored policy counts, not the live spec": Planted(
        "engine.decide.protection:delete_policies",
        lambda wishes, *_: wishes._replace(orphan=False),
        "spec.deletePolicy keeps",
        "policy",
    ),
    "nobody looks into a Namespace": Planted(
        "engine.act.deletion_guards:check_namespace", lambda *_: None, "deleted Namespace .* and with it", "guest"
    ),
    "the Lease of the cascade is not read": Planted(
        "controllers.stores.cascade:CascadeDetector.read_propagation",
        lambda _, __, component, *___: (
            Propagation.ORPHAN if "orphan" in component.foreign_finalizers else Propagation.DELETE
        ),
        "--cascade=orphan keeps",
        "move",
    ),
    "an empty source is believed": Planted(
        "controllers.desired.render_guards:check_complete",
        lambda fault, _, rendered, *__: None if rendered.blank else fault,
        WANTED,
        "damage",
    ),
    "two objects in one document count as one": Planted(
        "hooks.common.parsing.missing_separator:find_missing_separator", lambda *_: None, WANTED, "separator"
    ),
    "an API group that is down counts as absent": Planted(
        "render.helm.functions:unavailable_groups", lambda *_: [], "-optional, which is still wanted", "api"
    ),
    "the fingerprint fits every key": Planted(
        "controllers.desired.random_seed:RandomSeed._sign",
        lambda _, seed, key, uid: f"{uid}.0",
        "the password .* has changed",
        "key",
    ),
    "a move is ignored": Planted("engine.read.helm_hooks:read_objects", _without_moved, "which has moved", "move"),
}

TRANSITION_FAULTS = {
    "the data rule allows every deletion": Planted(
        "engine.decide.protection:_passes_data_rule",
        lambda *_: True,
        "still in the source|only asked for a rollback",
        "27",
    ),
    "a take-over is not checked": Planted(
        "controllers.takeover.check:check_takeover",
        lambda _, component, *__: component,
        "the take-over has changed",
        "39",
    ),
    "an object that its own lookup finds is pruned": Planted(
        "controllers.desired.created_once:with_created_once",
        lambda _, __, rendered, *___: rendered,
        "only a lookup has removed it",
        "105",
    ),
    "a missing Lease counts as an ordinary deletion": Planted(
        "controllers.deletion.finalize:_await_confirmation", lambda *_: None, "--cascade=orphan keeps it", "24"
    ),
    "every manifest may scale a StatefulSet down": Planted(
        "engine.decide.stateful_sets:find_protected_fields",
        lambda *_: (),
        "PVC data-.*(has not scaled it down|only asked for a rollback)",
        "48",
    ),
    "a new StatefulSet ignores the PVCs that remain": Planted(
        "engine.observe.remains:find_remains",
        lambda remains, *_: remains._replace(claims=frozenset()),
        "PVC data-.*has not scaled it down",
        "72",
    ),
    "a reapply sends a size that a rollback has kept": Planted(
        "engine.decide.kept_fields:_with_grown_fields",
        lambda _, wanted, *__: wanted,
        "was Ready, but is Error after a reapply",
        "102",
    ),
    "data is pruned before the upgrade has succeeded": Planted(
        "engine.decide.protection:may_delete",
        lambda verdict, *_: Verdict.YES if verdict is Verdict.AFTER_UPGRADE else verdict,
        "the upgrade has not succeeded",
        "21",
    ),
}
"""Here, `likely` is a seed that notices the fault. If its story changes, run this module to find another seed."""


def seeds_for(fault: Planted) -> list[int]:
    return [seed for seed in range(1, 501) if favourite_of(seed) == fault.likely]


def find_witness(fault: Planted) -> int | None:
    """Returns the first seed with a story of transitions that notices the fault."""
    with planted(fault, "component"):
        results = (run("component", seed) for seed in range(1, 501) if has_transitions(seed))
        return next((result.seed for result in results if re.search(fault.finding, "\n".join(result.problems))), None)


if __name__ == "__main__":
    prepare()
    for name in sys.argv[1:] or TRANSITION_FAULTS:
        print(f"{name}: {find_witness(TRANSITION_FAULTS[name])}", flush=True)  # noqa: T201 - the output of the command
