"""Faults that the observer of losses must notice. `likely` is the favourite action of the seeds that are tried."""

from __future__ import annotations

from typing import Any

from hooks.component.controllers.cascade import Propagation
from hooks.component.engine.decide.protection import Verdict
from hooks.component.model.faults import Fault
from tests.properties.campaign.planted import Planted
from tests.properties.component_campaign.trial import favourite_of

WANTED = "deleted .*, which is still wanted"


def _without_moved(found: Any, *_: Any) -> Any:
    return found if isinstance(found, Fault) else tuple(one for one in found if not one.moved)


PLANTED = {
    "every object may be deleted": Planted(
        "engine.decide.protection:may_delete", lambda *_: Verdict.YES, "deleted .*, which .*(is kept|keeps)", "keep"
    ),
    "only the stored policy counts, not the live spec": Planted(
        "engine.decide.protection:wishes_of",
        lambda wishes, *_: wishes._replace(orphan=False),
        "spec.deletePolicy keeps",
        "policy",
    ),
    "nobody looks into a Namespace": Planted(
        "engine.act.containers:check_namespace", lambda *_: None, "deleted Namespace .* and with it", "guest"
    ),
    "the Lease of the cascade is not read": Planted(
        "controllers.cascade:Cascade.propagation",
        lambda _, __, component, *___: Propagation.ORPHAN if "orphan" in component.finalizers else Propagation.DELETE,
        "--cascade=orphan keeps",
        "move",
    ),
    "an empty source is believed": Planted(
        "controllers.doubts:incomplete",
        lambda fault, _, rendered, *__: None if rendered.blank else fault,
        WANTED,
        "damage",
    ),
    "two objects in one document count as one": Planted(
        "hooks.reading.run_together:run_together", lambda *_: None, WANTED, "separator"
    ),
    "an API group that is down counts as absent": Planted(
        "render.helm.functions:unavailable", lambda *_: [], "-optional, which is still wanted", "api"
    ),
    "the fingerprint fits every key": Planted(
        "controllers.seed:Seed._signed", lambda _, seed, key, uid: f"{uid}.0", "the password .* has changed", "key"
    ),
    "a move is ignored": Planted("engine.read.release:read_objects", _without_moved, "which has moved", "move"),
}


def seeds_for(fault: Planted) -> list[int]:
    return [seed for seed in range(1, 301) if favourite_of(seed) == fault.likely]
