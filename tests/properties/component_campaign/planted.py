"""Faults that the variant `component` and the variants that it runs must notice. Each takes out one guard."""

from __future__ import annotations

from typing import Any

from hooks.component.controllers.stores.cascade import Propagation
from hooks.component.engine.decide.pruning.keep_or_delete import Deletion, Verdict
from hooks.component.engine.report.outcome import StatusChanges
from hooks.component.model.status import OperationStage
from tests.properties.driver.planted import PlantedFault, always, stub, wrong_result

STILL_WANTED = "deleted .*, which is still wanted"


def _without_moved(found: Any, *_: Any) -> Any:
    return tuple(item for item in found if not item.unmanaged)


def _propagation_from_finalizer(_result: Any, _self: Any, component: Any, *_: Any) -> Propagation:
    return Propagation.ORPHAN if "orphan" in component.foreign_finalizers else Propagation.DELETE


def _with_operation_from_start(outcome: Any, *_: Any) -> Any:
    return outcome.merge(StatusChanges(operation=outcome.changes.operation.with_stage(OperationStage.PRE_HOOKS)))


async def _without_repair(_context: Any, blocked: Any) -> Any:
    return blocked


FAULTS = {
    "every object may be deleted": PlantedFault(
        "component.engine.decide.pruning.keep_or_delete:decide_deletion",
        always(Deletion(Verdict.YES)),
        seed=4,
        finding="deleted .*, which .*(is kept|keeps)",
    ),
    "only the stored policy counts, not the live spec": PlantedFault(
        "component.engine.decide.pruning.keep_or_delete:delete_policies",
        wrong_result(lambda policies, *_: policies._replace(orphan=False)),
        seed=16,
        finding="spec.deletePolicy keeps",
    ),
    "nobody looks into a Namespace": PlantedFault(
        "component.engine.act.deletion_guards:check_namespace",
        always(None),
        seed=10,
        finding="deleted Namespace .* and with it",
    ),
    "the Lease of the cascade is not read": PlantedFault(  # a Lease of each Component shows `--cascade=orphan`
        "component.controllers.stores.cascade:CascadeDetector.read_propagation",
        wrong_result(_propagation_from_finalizer),
        seed=8,
        finding="--cascade=orphan keeps",
    ),
    "damaged text is written": PlantedFault(
        "component.controllers.desired.damaged_text:refuse_damaged_text",
        always(None),
        seed=25,
        finding="has got damaged text",
    ),
    "an empty source is believed": PlantedFault(
        "component.controllers.desired.completeness:check_complete",
        wrong_result(lambda fault, _, desired: None if desired.rendered.blank else fault),
        seed=320,
        finding=f"{STILL_WANTED}|deleted .*, which spec.deletePolicy keeps",
    ),
    "two objects in one document count as one": PlantedFault(
        "common.parsing.missing_separator:find_missing_separator", always(None), seed=190, finding=STILL_WANTED
    ),
    "an API group that is down counts as absent": PlantedFault(
        "component.render.helm.functions:unavailable_groups",
        always([]),
        seed=12,
        finding="-optional, which is still wanted",
    ),
    "a new random key counts as confirmed": PlantedFault(  # for a Component that has lost its release
        "component.model.confirmation:Confirmation.is_given",
        wrong_result(lambda given, confirmation, _: given or confirmation.subject.startswith("new-")),
        seed=26,
        finding="the password .* has changed",
    ),
    "a lost reply is not recovered": PlantedFault(
        "component.controllers.recovery:recover_status",
        always(None),
        seed=7,
        finding="exists outside the stored inventory|left behind|has two contents",
    ),
    "a move is ignored": PlantedFault(
        "component.engine.read.helm_hooks:read_objects",
        wrong_result(_without_moved),
        seed=584,
        finding="which has moved|exists outside the stored inventory",
    ),
}
TRANSITION_FAULTS = {
    "a missing manifest is a consent": PlantedFault(
        "component.engine.decide.pruning.advance_consent:has_advance_consent",
        always(True),
        seed=1,
        finding="was destroyed without a consent",
    ),
    "the data rule allows every deletion": PlantedFault(  # the rule for objects that hold data
        "component.engine.decide.pruning.keep_or_delete:_needs_confirmation",
        always(False),
        seed=27,
        finding="still in the source|only asked for a rollback",
    ),
    "a take-over is not checked": PlantedFault(
        "component.controllers.takeover.check:check_takeover",
        wrong_result(lambda _, component, *__: component),
        seed=39,
        finding="the take-over has changed",
    ),
    "an object that its own lookup finds is pruned": PlantedFault(
        "component.controllers.desired.own_objects:_with_created_once",
        wrong_result(lambda _result, _component, _owner, rendered, *_: rendered),
        seed=105,
        finding="only a lookup has removed it",
    ),
    "a missing Lease counts as an ordinary deletion": PlantedFault(
        "component.controllers.deletion.confirmation:await_confirmation",
        always(None),
        seed=24,
        finding="--cascade=orphan keeps it",
    ),
    "every manifest may scale a StatefulSet down": PlantedFault(
        "component.engine.decide.volumes.stateful_sets:find_protected_fields",
        always(()),
        seed=48,
        finding="PVC data-.*(has not scaled it down|only asked for a rollback)",
    ),
    "a new StatefulSet ignores the PVCs that remain": PlantedFault(
        "component.engine.observe.remains:find_remains",
        wrong_result(lambda remains, *_: remains._replace(claims=frozenset())),
        seed=72,
        finding="PVC data-.*has not scaled it down",
    ),
    "data is pruned before the upgrade has succeeded": PlantedFault(
        "component.engine.decide.pruning.keep_or_delete:decide_deletion",
        wrong_result(lambda found, *_: Deletion(Verdict.YES) if found.verdict is Verdict.AFTER_UPGRADE else found),
        seed=28,
        finding="the upgrade has not succeeded",
    ),
}
RELEASE_FAULTS = {
    "an edit of a template may change passwords": PlantedFault(
        "component.controllers.desired.passwords:ValueKeeper.keep_or_ask",
        wrong_result(lambda _result, _guard, desired, *_: desired),
        seed=56,
        finding="the password of .* has changed",
    ),
    "the final check accepts every move": PlantedFault(
        "component.render.generated.check:_Comparison._find_moved",
        always(set()),
        seed=4,
        finding="has got the password of",
    ),
    "nothing is repaired while an upgrade is blocked": PlantedFault(
        "component.controllers.running:repair_running",
        stub(_without_repair),
        seed=3,
        finding="the objects of the running version return",
    ),
    "a restore begins the stored operation again": PlantedFault(
        "component.controllers.restore:restore_status",
        wrong_result(_with_operation_from_start),
        seed=5,
        finding="the install hook has run again",
    ),
    "a restore forgets the stored operation": PlantedFault(
        "component.controllers.restore:_is_installed",
        always(False),
        seed=5,
        finding="the restore has restarted the Pods|the install hook has run again",
    ),
}
INCIDENT_FAULTS = {
    "every unready workload holds back the pruning": PlantedFault(
        "component.engine.decide.applying.past_readiness:has_been_ready",
        always(False),
        seed=20,
        finding="(Service|Deployment|NetworkPolicy) [^ ]+ remains",
    ),
    "no unready workload holds back the pruning": PlantedFault(
        "component.engine.decide.applying.past_readiness:has_been_ready",
        always(True),
        seed=4,
        finding="deleted before its successor has been ready",
    ),
    "a dropped admission rule waits for the Pods that it refuses": PlantedFault(
        "component.engine.decide.pruning.admission_rules:prune_admission_rules",
        always(()),
        seed=22,
        finding="policy-[0-9]+ remains|is rolled back, although its commit works",
    ),
    "a dropped quota does not wait for its replacement": PlantedFault(
        "component.engine.decide.pruning.admission_rules:_may_replace",
        always(False),
        seed=2,
        finding="deleted before its successor exists",
    ),
    "a dry run finds no invalid object": PlantedFault(
        "component.engine.act.wave_check:is_invalid_manifest",
        always(False),
        seed=10,
        finding="an invalid object stops its wave",
    ),
    "an upgrade is blamed for an older fault": PlantedFault(
        "component.engine.decide.applying.past_readiness:has_older_fault",
        always(False),
        seed=9,
        finding="is rolled back, although its commit works",
    ),
    "spec.wait passes no object": PlantedFault(
        "component.engine.decide.applying.not_waiting:can_be_passed", always(False), seed=9, finding="lacks version"
    ),
    "a failed hook is never retried": PlantedFault(
        "component.model.operations:has_retry", always(False), seed=11, finding="the hook has run"
    ),
    "a commit without effect is a release": PlantedFault(
        "component.controllers.desired.state:_Renders._continue_if_same",
        wrong_result(lambda _continued, _renders, desired, _last: desired),
        seed=3,
        finding="the hook has run",
    ),
}
