"""Faults that the variants `previews`, `omissions` and `gates` must notice. Most make a preview lie."""

from __future__ import annotations

from typing import Any

from hooks.cli.commands.confirm.field_changes import Action
from hooks.cli.previews.output import Highlight, Risk
from hooks.common.advice import Message
from hooks.component.engine.decide.gate.rotation import Difference
from tests.properties.driver.planted import PlantedFault, always, wrong_result
from tests.properties.preview_campaign.comparison import Kind


def _without_changes(report: Any, *_: Any) -> Any:
    components = [component | {"changes": []} for component in report.data["components"]]
    return report._replace(has_changes=False, data=report.data | {"components": components})


def _as_success(report: Any, *_: Any) -> Any:
    return report._replace(succeeds=True)


def _with_all_as_lost(highlights: Any, planned: Any) -> Any:
    return [*highlights, *(Highlight(Risk.DELETES_DATA, f"{step.kind} {step.path}") for step in planned)]


def _without_obstacles(losses: Any, *_: Any) -> Any:
    return losses._replace(obstacles=Message())


def _without_hook_fields(lines: Any, change: Any) -> Any:
    return () if change.events else lines


def _without_new_fields(lines: Any, change: Any) -> Any:
    return () if change.action is Action.NEW and not change.events else lines


def _without_approval(givers: Any, *_: Any) -> Any:
    return givers._replace(needing_approval=None)


def _with_holder(obstacles: Any, _rules: Any, _token: Any, _approval: Any, holder: Any, *_: Any) -> Any:
    return obstacles._replace(holder=holder)


FAULTS = {
    "a plan has no risks": PlantedFault(
        "cli.previews.output:_group_highlights", always({}), 8, f"plan: {Kind.UNNAMED_LOSS}"
    ),
    "a plan has no changes": PlantedFault(
        "cli.previews.component_report:build_report",
        wrong_result(_without_changes),
        1,
        f"plan: {Kind.UNEXPECTED_CHANGE}",
    ),
    "every plan succeeds": PlantedFault(
        "cli.previews.component_report:build_report", wrong_result(_as_success), 4, f"plan: {Kind.NOT_READY}"
    ),
    "a plan calls every changed resource lost": PlantedFault(
        "cli.previews.cloud_report:_find_highlights", wrong_result(_with_all_as_lost), 28, f"plan: {Kind.SURVIVAL}"
    ),
    "confirm sees no obstacle": PlantedFault(
        "cli.commands.confirm.component:find_component_losses",
        wrong_result(_without_obstacles),
        67,
        f"confirm: {Kind.NO_EFFECT}",
    ),
}
OMISSION_FAULTS = {
    "a consent covers everything": PlantedFault(
        "common.kube_types.confirmed_data:ConfirmedData.covers", always(True), 6, f"confirm: {Kind.UNNAMED_LOSS}"
    ),
}
GATE_FAULTS = {
    "an approval covers every release": PlantedFault(
        "component.model.gate:Approval.covers", always(True), 1, "has not passed the gate"
    ),
    "a window is always open": PlantedFault(
        "component.model.windows:next_opening", always(None), 5, "has not passed the gate"
    ),
    "each change of a Secret is a rotation": PlantedFault(
        "component.engine.decide.gate.rotation:_classify", always(Difference.SECRET), 82, "got word-"
    ),
    "an approval is never read": PlantedFault("component.model.gate:Approval.covers", always(False), 1, "is stuck"),
    "confirm hides what a hook runs": PlantedFault(
        "cli.commands.confirm.difference_report:_format_fields",
        wrong_result(_without_hook_fields),
        18,
        "written Job .* no approver has seen mark",
    ),
    "confirm hides the content of a new object": PlantedFault(
        "cli.commands.confirm.difference_report:_format_fields",
        wrong_result(_without_new_fields),
        12,
        "no approver has seen mark",
    ),
    "a parent prunes what its gated child uses": PlantedFault(
        "component.engine.decide.pruning.waiting_needs:find_needed", always(set()), 31, "root has pruned"
    ),
    "a parent rolls back for a waiting child": PlantedFault(
        "component.engine.decide.applying.past_readiness:is_child_at_gate", always(False), 11, "rolls back"
    ),
    "an approval calls a moved volume a loss": PlantedFault(
        "component.engine.decide.handover.takers:Takers.find_kept", always({}), 32, "calls the moved volume a loss"
    ),
    "a rename passes the gate": PlantedFault(
        "component.engine.decide.handover.gated_givers:find_gated_givers",
        wrong_result(_without_approval),
        4,
        r"-\d+ has written Deployment .* no approver has seen",
    ),
    "a hotfix does not pass a dependency": PlantedFault(
        "component.engine.decide.gate.passing:find_obstacles", wrong_result(_with_holder), 52, "has not passed db"
    ),
    "a rotated password waits behind a release": PlantedFault(
        "component.engine.decide.gate.passwords:rotate_passwords", always(None), 10, "password waits behind a release"
    ),
    "an approval lacks the name of the approver": PlantedFault(
        "cli.commands.confirm:read_user_name", always(None), 12, "nobody has approved in that way|history of .* lacks"
    ),
}
