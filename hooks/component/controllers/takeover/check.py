"""Enforces that a takeover from Helm, Flux or Argo CD changes nothing, unless the user has confirmed the differences.

The check runs before the objects enter the inventory, and so before the first write and the first hook. The API server
computes each update in a dry run, because only it knows the defaults and the admission rules.
"""

from __future__ import annotations

from collections.abc import Mapping

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale
from hooks.common.kube_types.tool_keys import APP_INSTANCE, ARGO_INSTALLATION, MANAGED_BY, TOOL_KEYS
from hooks.common.text import list_first, one_line
from hooks.component.controllers.takeover.replaced import Loss
from hooks.component.engine.act.dry_run import try_update
from hooks.component.engine.act.rollout import NewDependents, Rollout
from hooks.component.engine.decide.applying.records import build_record
from hooks.component.engine.decide.applying.shared_crds import uses_shared_crd
from hooks.component.engine.decide.fields.drift import without_fields_of_controllers
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.decide.fields.managed_fields import is_managed_by_argo, is_managed_by_other_tool
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import find_kinds
from hooks.component.engine.observe.ownership import refuses_adoption
from hooks.component.engine.read.argo_order import find_ignored_order
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import MUST_STORE, Outcome, StatusChanges
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.diff import changed_fields, comparable_content
from hooks.component.model.gitops_annotations import is_paused
from hooks.component.model.messages import explain, join_messages
from hooks.component.model.names import OWNER_ID, PREFIX
from hooks.component.model.status import Operation, OperationStage, Phase, Reason, State, Takeover
from hooks.component.render.process import RenderResult
from hooks.kube.interface import ClusterClient

_TOOL_METADATA = TOOL_KEYS | {MANAGED_BY, ARGO_INSTALLATION}
"""The labels and annotations with which the tools mark their objects. A takeover removes them."""
_ARGO = "Argo CD"
_HELM_OR_FLUX = "Helm or Flux"
_MAX_ERROR_LENGTH = 300


async def check_takeover(
    component: Component,
    operation: Operation,
    rendered: RenderResult,
    existing: NewDependents,
    rollout: Rollout,
    losses: list[Loss],
) -> Component | Outcome:
    """Returns the Component with which the pass continues, or the result that ends the pass.

    `losses` need a confirmation too, but they change no object.
    """
    first_apply = not component.status.inventory
    compared = _objects_to_compare(first_apply, operation, existing)
    # A release that has failed to install, or was uninstalled, has left only some objects.
    expects_all = compared and first_apply and (operation.takeover is not None or rendered.crds is None)
    missing = [dependent for key, dependent in existing.new.items() if expects_all and key not in existing.live]
    updates = (_diff_update(existing.new[key], live, existing, rollout) for key, live in compared.items())
    differences = await run_concurrently(updates)
    differences += [f"create {dependent.key}" for dependent in missing if not dependent.tracks_result]
    tool = _ARGO if any(map(is_managed_by_argo, compared.values())) else _HELM_OR_FLUX
    if tool == _ARGO:
        losses = [*losses, *_lost_order(component, existing)]
    if losses or any(differences):
        confirmation = Confirmation("takeover", [rendered.inputs, _confirmation_facts(compared), *losses])
        if not confirmation.is_given(component):
            return _blocked_outcome(component, losses, differences, confirmation, tool, rendered.crds is not None)
    if not any(differences):
        return _with_finished_jobs(component, missing) if compared and _is_unchanged(operation) else component
    return (_restart_as_upgrade(operation) if first_apply else None) or component


def _lost_order(component: Component, existing: NewDependents) -> list[Loss]:
    """Without its order, a later release could run new code before its migration."""
    keys = [] if component.spec and component.spec.argoOrder else find_ignored_order(existing.new.values())
    return [Loss(keys[0], f"ignore the hooks and sync waves of {list_first(list(map(str, keys)))}")] if keys else []


def _objects_to_compare(first_apply: bool, operation: Operation, existing: NewDependents) -> Mapping[Key, Raw]:
    """Returns the live objects that a takeover must not change. An upgrade to another chart has none."""
    tool_managed = {key: live for key, live in existing.live.items() if is_managed_by_other_tool(live)}
    if not tool_managed or (first_apply and operation.takeover is not None and operation.takeover.otherChart):
        return {}
    # In the first operation, all objects belong to the takeover. Helm does not mark those in `crds`, for example.
    return existing.live if first_apply else tool_managed


def _restart_as_upgrade(operation: Operation) -> Outcome | None:
    """The release changes after all, so its upgrade hooks must run. The next pass renders for that upgrade."""
    if not operation.takeover or operation.stage is not OperationStage.DONE:
        return None
    takeover = Takeover(offset=operation.takeover.offset + 1, chartVersion=operation.takeover.chartVersion)
    upgrade = {"stage": OperationStage.PRE_HOOKS, "startedAt": None, "takeover": takeover}
    return MUST_STORE.merge(StatusChanges(operation=operation.model_copy(update=upgrade)))


async def _diff_update(dependent: Dependent, live: Raw, existing: NewDependents, rollout: Rollout) -> str:
    """Describes the update of an object that the takeover writes."""
    owner = existing.owner
    must_skip = dependent.create_only or is_paused(live) or is_deleting(live) or uses_shared_crd(dependent, live, owner)
    if must_skip or refuses_adoption(live, owner, dependent.adoption):  # the plan reports a conflict with another owner
        return ""
    return await describe_update(dependent, live, existing, rollout.client)


async def describe_update(dependent: Dependent, live: Raw, existing: NewDependents, client: ClusterClient) -> str:
    """Describes how the update would change the object, without field values. Returns an empty text for no change.

    The values are left out, because the live object can contain passwords that the operator does not know, and so
    cannot redact.
    """
    key, owner = dependent.key, existing.owner
    resource = existing.resources.find(key.group, key.kind, dependent.version)
    if resource is None or live["apiVersion"] != resource.api_version:
        return f"move {key} to the API version {dependent.version}"
    kinds = await find_kinds({key: dependent}, {key: live}, ApiAccess(existing.resources, client))
    dependent = dependent._replace(instructions=kinds.instructions)
    update = without_fields_of_controllers(with_live_values(dependent, live), live)
    # As in the real update: a Job that has no label at all would get those of its template.
    meta = update.body["metadata"]
    labels = meta["labels"] | {OWNER_ID: owner.label}
    update = update._replace(body=update.body | {"metadata": meta | {"labels": labels}})
    try:
        after = await try_update(update, live, resource, client)
    except RequestRefused as error:
        return f"fail to update {key} ({one_line(error.failure.text, _MAX_ERROR_LENGTH)})"
    if isinstance(after, Stale):
        raise RequestFailed(KubeFailure(f"{key} changed during a dry run of its update"))
    marks = _TOOL_METADATA
    if is_managed_by_argo(live) and APP_INSTANCE not in labels:
        marks |= {APP_INSTANCE}
    fields = changed_fields(_without_marks(live, marks), _without_marks(after, marks))
    return f"change {key} in {list_first(fields)}" if fields else ""


def _without_marks(obj: Raw, marks: frozenset[str]) -> Raw:
    meta = obj["metadata"]

    def is_kept(name: str) -> bool:
        return name not in marks and not name.startswith(PREFIX)

    parts = {part: meta.get(part) or {} for part in ("labels", "annotations")}
    cleaned = {part: {name: values[name] for name in filter(is_kept, values)} for part, values in parts.items()}
    return {**obj, "metadata": meta | cleaned}


def _confirmation_facts(objects: Mapping[Key, Raw]) -> list[object]:
    """Returns the content that a confirmation is bound to, without the fields that controllers change all the time."""
    facts: list[object] = []
    for _, live in sorted(objects.items()):
        spec = live.get("spec")
        unscaled = spec | {"replicas": None} if isinstance(spec, dict) else spec
        stable = {"metadata": live["metadata"]["uid"], "spec": unscaled}
        facts.append(comparable_content(live) | stable)
    return facts


def _is_unchanged(operation: Operation) -> bool:
    return operation.takeover is None or operation.stage is OperationStage.DONE


def _with_finished_jobs(component: Component, missing: list[Dependent]) -> Component:
    """Records the missing Jobs with a time to live as completed. Kubernetes has deleted them after their run."""
    finished = (build_record(job).model_copy(update={"phase": Phase.COMPLETED}) for job in missing)
    return component.with_inventory((*component.status.inventory, *finished))


def _blocked_outcome(
    component: Component,
    losses: list[Loss],
    differences: list[str],
    confirmation: Confirmation,
    tool: str,
    is_chart: bool,
) -> Outcome:
    inputs = "the source, the values or spec.postBuild"
    if tool == _HELM_OR_FLUX and not is_chart:
        inputs += " (its syntax Flux builds as Flux does)"
    changes = join_messages(filter(None, (*(loss.effect for loss in losses), *differences)))
    advice = component.advisor.for_component(remedies.MATCH_RELEASE, inputs=inputs)
    if losses and tool == _ARGO:
        advice = component.advisor.for_component(remedies.USE_ARGO_ORDER, remedies.ARGO_ORDER_PATCH)
    elif losses:
        _, kind, namespace, name = losses[0].replaced
        values = {"flux_namespace": namespace, "resource": f"{kind.lower()}/{name}"}
        advice = component.advisor.for_component(remedies.IMPORT_FLUX, None, **values)
    message = explain(
        f"Nothing was written, because the takeover from {tool} would {changes}",
        advice,
        confirmation.advise(component, remedies.CONFIRM_TAKEOVER),
    )
    return Outcome(State.ERROR, Reason.TAKEOVER_BLOCKED, message, takeover_token=confirmation.token)
