"""Creates the missing objects of the running version while an upgrade cannot start.

It applies only stored manifests whose digest is in the status. It changes and prunes nothing, and runs no hook or Job.
"""

from collections.abc import Sequence
from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.observe.kinds import read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import SplitManifests, read_objects
from hooks.component.engine.read.validation import read_defaults
from hooks.component.engine.report.outcome import Outcome, StatusChanges
from hooks.component.model.component import Component
from hooks.component.model.faults import Fault, FaultError
from hooks.component.model.kinds import RUN_KINDS
from hooks.component.model.messages import join_messages
from hooks.component.model.status import HookResult, Item, Phase, StoredRelease
from hooks.component.stored.release import release_secret_name

_REPAIRED_PHASES = (Phase.SCHEDULED_FOR_APPLICATION, Phase.CREATING, Phase.UPDATING, Phase.READY)


async def repair_running_version(
    component: Component, blocked: Outcome, release: Release, target: TargetCluster, ports: Ports
) -> Outcome:
    """Returns the outcome of the blocked upgrade, together with what was repaired and what is still missing."""
    records = [item for item in component.status.inventory if _is_running(item)]
    if not records or is_dropped(component.raw) or _is_hook_running(component, blocked):
        return blocked
    owner, resources = await read_owner_and_kinds(component, target.client, ports.kube)
    live = await read_live_objects(records, {}, owner, resources, target.client)
    missing = [item for item in records if item.key not in live]
    stored, problem = blocked.changes.release or component.status.release or StoredRelease(), ""
    dependents = await _read_dependents(component, missing, stored, release, target, ports) if missing else {}
    if unstored := [str(item.key) for item in missing if item.key not in dependents]:
        cause = f"the Secret {release_secret_name(component.name)} has no usable manifests of that version"
        problem = f"Missing from the running version: {list_first(unstored)}. No repair is possible, because {cause}"
    if dependents:  # an object that another Component has taken over is not among the live ones, but is not missing
        existing = await read_live_objects((), dependents, owner, resources, target.client)
        dependents = {key: obj for key, obj in dependents.items() if key not in existing}
    created: list[str] = []
    if dependents:
        version = component.status.operation.version if component.status.operation else ""
        rollout = Rollout(target.client, ports.kube, version, ports.steps.new_listener(component, target))
        plan = await rollout.create_missing(component, dependents)
        if plan.faults:
            problem = f"The repair of the running version fails: {join_messages(plan.faults).cause}"
        created = [] if plan.faults else sorted(map(str, dependents))
        changes = StatusChanges(inventory=blocked.inventory_of(component), location=target.location)
        blocked = blocked._replace(next_pass=blocked.next_pass._replace(workloads=plan.workloads)).merge(changes)
    earlier = component.status.release.repaired if component.status.release else ()
    repaired = tuple(dict.fromkeys((*created, *earlier)))[:MAX_LISTED]
    if repaired:
        blocked = blocked.with_sentences(after=f"Meanwhile, the running version was repaired: {', '.join(repaired)}")
        blocked = blocked.merge(StatusChanges(release=stored.model_copy(update={"repaired": repaired})))
    return blocked.with_sentences(after=problem)


def _is_running(item: Item) -> bool:
    """An object that the upgrade has dropped does not count, because no pass may create it again (inventory §4.1)."""
    was_written = item.lastAppliedAt is not None and item.phase in _REPAIRED_PHASES
    return item.is_needed and was_written and item.key[:2] not in RUN_KINDS


def _is_hook_running(component: Component, outcome: Outcome) -> bool:
    """A pre hook may delete workloads on purpose."""
    hooks = outcome.hooks_of(component)
    operation = outcome.changes.operation or component.status.operation
    runs = [item.hook for item in hooks if item.hook and operation and item.hook.operation == operation.revision]
    has_failed = any(run.result is HookResult.FAILED for run in runs)
    return not has_failed and any(run.id and run.result is None for run in runs)


async def _read_dependents(
    component: Component,
    missing: Sequence[Item],
    stored: StoredRelease,
    release: Release,
    target: TargetCluster,
    ports: Ports,
) -> dict[Key, Dependent]:
    """An object that an unfinished upgrade has not written yet gets the manifest of the last finished one."""
    assert component.spec is not None, "the caller has checked the spec"
    version = component.status.operation.version if component.status.operation else ""
    defaults = read_defaults(component.spec, component.namespace, version, component.annotations, component.advisor)
    resources = await target.client.resources()
    found: dict[Key, Dependent] = {}
    for digest, is_unwritten in ((stored.target, False), (stored.applied, True)):
        keys = {item.key for item in missing if (item.phase is Phase.SCHEDULED_FOR_APPLICATION) == is_unwritten}
        manifests = await ports.releases.read_manifests(component, release, digest) if keys else None
        if manifests is None or isinstance(defaults, Fault):
            continue
        with suppress(FaultError):  # the caller names the objects that have no usable manifest
            own = defaults._replace(namespace=manifests.namespace, stored=True)
            parts = SplitManifests(manifests.objects, [])
            objects = read_objects(parts, manifests.crds or (), bool(component.spec.skipCrds), own, resources)
            found |= {obj.key: obj for obj in objects if obj.key in keys}
    return {key: obj for key, obj in found.items() if not obj.unmanaged}
