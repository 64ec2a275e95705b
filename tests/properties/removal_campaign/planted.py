"""Faults that the variant `removals` must notice. Each takes one rule away from the operator or from `plan`."""

from __future__ import annotations

from tests.properties.driver.planted import PlantedFault, always, stub

_PRUNING = "component.engine.decide.pruning"

FAULTS = {
    "no removal waits": PlantedFault(
        f"{_PRUNING}.removal_waits:find_awaited", always({}), 13, "was deleted while .* has not been ready"
    ),
    "a firewall rule waits for everything": PlantedFault(
        f"{_PRUNING}.removal_waits:_find_closing_rules", always(set()), 31, "waits, although it is an exception"
    ),
    "a question holds only its own object": PlantedFault(
        f"{_PRUNING}.inventory_verdicts:_DeletionDecider._find_held_by_questions",
        always({}),
        42,
        "NetworkPolicy/red is gone, although",
    ),
    "a Namespace waits for no child": PlantedFault(
        f"{_PRUNING}.inventory_verdicts:_DeletionDecider._find_deleted_before",
        stub(lambda *_: iter(())),
        27,
        "Namespace/red (is left behind|was deleted before the child)",
    ),
    "a kept Namespace is not named": PlantedFault(
        f"{_PRUNING}.planner:PrunePlanner._is_newly_kept_namespace", always(False), 20, "Namespace/red is left behind"
    ),
    "a clock decides about a volume": PlantedFault(
        f"{_PRUNING}.inventory_verdicts:_find_undecided_taker",
        always(""),
        35,
        "shop-data was deleted although it is wanted",
    ),
    "a generated password is no data": PlantedFault(
        "component.controllers.handover.takers:_may_be_password", always(False), 346, "shop-login was deleted although"
    ),
    "the deletion of a parent covers the data of its tenants": PlantedFault(
        "component.engine.act.deletion_checks:has_tenants", always(False), 283, "by-hand was deleted without a"
    ),
    "a root is its own child": PlantedFault(
        f"{_PRUNING}.keep_or_delete:DeletePolicies.is_itself_or_above", always(False), 2, "Component/root is stuck"
    ),
    "a plan runs a child with its old spec": PlantedFault(
        "component.planning.schedule:Schedule._awaits_new_spec", always(False), 133, "plan: .* but the plan says"
    ),
}
