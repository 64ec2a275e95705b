"""Faults that the variants `data`, `copies` and `together` must notice. Each takes one rule out of an operator."""

from __future__ import annotations

from tests.properties.driver.planted import PlantedFault, always, stub

STILL_WANTED = "destroyed .* the user still wants it"
OWNER_IS_GUARDED = "destroyed .* is protected, orphaned or without its object"
DELETED_WITH_OWNER = "destroyed .* it was deleted together with"
OWNER_MUST_WAIT = "destroyed .* the deletion of .* has to wait"
ENDANGERS_OTHER = "destroyed .* may be lost with it"
NEEDED_COPY = "destroyed .* newer copies and keep is"
_SEEDS_BY_GUARD = {
    "check_own_protection": (341, "destroyed .* it is protected"),
    "check_deletion_delay": (592, STILL_WANTED),
    "check_data_of_protected_owner": (60, OWNER_IS_GUARDED),
    "check_data_of_orphaned_owner": (316, OWNER_IS_GUARDED),
    "check_data_of_unknown_owner": (602, OWNER_IS_GUARDED),
    "check_deleted_with_kept_owner": (1697, DELETED_WITH_OWNER),
    "check_kept_owner_delay": (778, DELETED_WITH_OWNER),
    "check_deleted_together": (35, "destroyed .* which has to wait"),
    "check_pending_move": (145, STILL_WANTED),
    "check_other_claimants": (177, STILL_WANTED),
    "check_protected_descendants": (146, OWNER_MUST_WAIT),
    "check_kept_descendants": (64, OWNER_MUST_WAIT),
    "check_foreign_copies": (16, "destroyed .*their-copy"),
    "check_blocked_descendants": (618, OWNER_MUST_WAIT),
    "check_copies_at_risk": (528, ENDANGERS_OTHER),
    "check_endangered_references": (1519, ENDANGERS_OTHER),
    "check_unmanaged_data": (295, "destroyed DBaaSDatabase"),
    "check_unmanaged_contents": (3, OWNER_MUST_WAIT),
    "check_scheduled_copy": (1142, NEEDED_COPY),
    "check_copies_in_kept_project": (1990, NEEDED_COPY),
}
"""For each rule in `deletion_guards.GUARDS`: a seed that fails without the rule, and its finding."""
FAULTS = {
    name: PlantedFault(
        "aruba.engine.decide.deletion_guards:GUARDS",
        lambda guards, name=name: tuple(guard for guard in guards if guard.__name__ != name),
        seed,
        f"^{finding}",
    )
    for name, (seed, finding) in _SEEDS_BY_GUARD.items()
}
FAULTS["a tool's prune is a consent"] = PlantedFault(
    "aruba.engine.decide.confirmation:lacks_confirmation", always(False), 4, "^destroyed .* nobody has answered"
)
FAULTS["an adopted permission is kept silently"] = PlantedFault(
    "aruba.engine.decide.deletion_guards:check_kept_access", always(()), 2, "^wrong status: .* ConfirmationRequired"
)
SCHEDULE_FAULTS = {
    "a copy of any source counts": PlantedFault(
        "aruba.engine.read.other_object:OtherObject.is_copy_of",
        stub(lambda *_: True),
        seed=212,
        finding="^wrong status: the lastCompleteCopy",
    ),
    "no copy is recovered": PlantedFault(
        "aruba.schedules.controller:recovered_objects",
        stub(lambda *_: iter(())),
        seed=558,
        finding="^forgotten: .* has no object",
    ),
}
_PLANNER = "component.engine.decide.pruning.related_objects:_RemovalPlanner"
_ROLLBACK, _UNCHANGED = "component.engine.decide.rollback.irreversible", stub(lambda dependent, *_, **__: dependent)
COMPONENT_FAULTS = {
    "no annotation is an instruction": PlantedFault(  # an annotation that the Component keeps if it was set by hand
        "component.model.descriptions:Kinds.instructions",
        lambda _: (),
        seed=11,
        finding="^lost .* which was set by hand",
    ),
    "what a kept object needs is deleted": PlantedFault(
        f"{_PLANNER}._keep_marked_objects", stub(lambda _: None), seed=2, finding="^destroyed .* it is kept with"
    ),
    "the data of a kept parent is deleted": PlantedFault(
        f"{_PLANNER}._keep_contents_of_staying_parents",
        stub(lambda _: frozenset()),
        seed=829,
        finding="^destroyed .* it is the data of",
    ),
    "users do not block a deletion": PlantedFault(
        f"{_PLANNER}._find_users",
        stub(lambda *_: ()),
        seed=45,
        finding="^(destroyed .* stays and needs|deleted .* has stopped)",
    ),
    "a protection does not block a deletion": PlantedFault(
        f"{_PLANNER}._check_switches",
        stub(lambda *_: None),
        seed=10,
        finding="^deleted the object .* is protected or suspended",
    ),
    "a rollback reverts everything": PlantedFault(
        f"{_ROLLBACK}:keep_irreversible", _UNCHANGED, seed=69, finding="^destroyed .*nightly"
    ),
    "a rollback removes protections": PlantedFault(
        f"{_ROLLBACK}:_keep_instructions", _UNCHANGED, seed=24, finding="^a rollback removed"
    ),
}
