"""Faults that the default variant must notice. Each takes one guard out of the Aruba operator.

The *fence* is the patch that writes the *mark*, the annotation create-pending, before each create.
"""

from __future__ import annotations

from datetime import timedelta

from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.ownership.owners import Ownership
from hooks.aruba.model.annotations import CreateMark
from tests.properties.driver.planted import PlantedFault, always, wrong_result
from tests.support.time import EPOCH

HARM = "^(duplicates|left over|not all gone)"
"""A resource exists twice, or has lost its object. In a project, it then also blocks the project's deletion."""
_NOT_SENT = wrong_result(lambda failure, *_: failure._replace(sent=False))  # as if refused, or never sent
FAULTS = {
    "the fence records no attempt": PlantedFault(
        "aruba.model.annotations:mark_attempt", always({}), seed=272, finding=HARM
    ),
    "a create is repeated within its window": PlantedFault(
        "aruba.model.annotations:CreateAttempt.mark",
        wrong_result(lambda mark, *_: CreateMark.EXPIRED if mark is CreateMark.RECENT else mark),
        seed=18,
        finding=HARM,
    ),
    "a lost mark is not restored": PlantedFault(
        "aruba.engine.decide.step:_is_mark_lost", always(False), seed=517, finding="^not all"
    ),
    "a refusal counts before listings can disagree": PlantedFault(
        "aruba.model.annotations:listing_delay", always(timedelta(0)), seed=507, finding=HARM
    ),
    "a lost response counts as not sent": PlantedFault(
        "aruba.cloud.errors:connection_failure", _NOT_SENT, seed=109, finding=HARM
    ),
    "a gateway's error counts as a refusal": PlantedFault(
        "aruba.cloud.errors:classify_response", _NOT_SENT, seed=507, finding=HARM
    ),
    "any failed write is repeated": PlantedFault(
        "aruba.cloud.errors:is_connect_error", always(True), seed=262, finding=HARM
    ),
    "a rejected token is kept": PlantedFault(
        "aruba.cloud.errors:is_unauthorized", always(False), seed=284, finding="^not all"
    ),
    "the owner tag is ignored": PlantedFault(
        "aruba.engine.observe.lookup.resource:_match_by_tag", always(None), seed=262, finding=HARM
    ),
    "an old listing proves absence": PlantedFault(
        "aruba.engine.observe.lookup.freshness:fresh_since_by_tag",
        wrong_result(lambda since, *_: since and EPOCH),
        seed=21,
        finding=f"{HARM}|^not all Active",
    ),
    "a new resource that is not shown yet counts as gone": PlantedFault(
        "aruba.engine.decide.step:_is_absence_trusted", always(True), seed=16, finding=HARM
    ),
    "every 404 is believed": PlantedFault(
        "aruba.engine.observe.lookup.not_found:confirm_not_found", always(None), seed=90, finding=HARM
    ),
    "the account is forgotten": PlantedFault(
        "aruba.engine.observe.lookup.not_found:_recorded_account", always(""), seed=96, finding=HARM
    ),
    "the owner tag alone proves ownership": PlantedFault(
        "aruba.engine.observe.ownership.owners:ownership_of",
        wrong_result(lambda ownership, ctx, live: Ownership.OURS if ctx.owner_tag in live.tags else ownership),
        seed=803,
        finding="^a foreign resource|^not all Active",
    ),
    "a resource without tags is given up": PlantedFault(
        "aruba.engine.observe.ownership.owners:_ownership_of_recorded",
        wrong_result(lambda ownership, _, live: ownership if live.tags else Ownership.OTHERS),
        seed=124,
        finding="^not all|^left over",
    ),
    "a restored cluster acts": PlantedFault(
        "aruba.engine.decide.step:restrict_step",
        wrong_result(lambda _, step, *__: step),
        seed=80,
        finding="^a second cluster",
    ),
    "a deletion does not wait for a create in flight": PlantedFault(
        "aruba.engine.decide.step:_decide_delete",
        wrong_result(lambda step, situation: Step.DONE if situation.resource.name == "NOT_FOUND" else step),
        seed=22,
        finding=HARM,
    ),
    "a write trusts the hook call": PlantedFault(
        "aruba.engine.act.stale_calls:check_before_write", always(None), seed=76, finding="^deleted although protected"
    ),
    "children are not deleted": PlantedFault(
        "aruba.engine.observe.deletion.dependents:list_dependents",
        always(Dependents()),
        seed=25,
        finding="^not all gone",
    ),
    "users do not block a deletion": PlantedFault(
        "aruba.engine.observe.deletion.dependents:_sort_dependents",
        wrong_result(lambda found, *_: found._replace(users=(), outside_users=())),
        seed=406,
        finding="^taken from its server",
    ),
}
TURN_FAULTS = {
    "servers do not see each other": PlantedFault(
        "aruba.engine.observe.replacement.turns:_list_siblings", always([]), seed=1, finding="^down at the same time"
    ),
    "a server does not wait for its rules": PlantedFault(
        "aruba.engine.observe.preflight.first_boot:_find_awaited_rules", always([]), seed=2, finding="^booted before"
    ),
}
