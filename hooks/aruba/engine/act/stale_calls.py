"""Detects stale webhook calls by reading live what the step depends on.

The call comes from Metacontroller's cache, and may even be forged, so every write is preceded by these checks.

If only the CRD's schema has changed, the pass runs again with the live object. No watch reports such a change, so
Metacontroller would send the old form for ever.
"""

from collections.abc import Mapping

from hooks.aruba.engine.act.outcome import first_stale
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.failed_reads import has_failed_read
from hooks.aruba.engine.read.other_object import OtherObject, read_shared
from hooks.aruba.engine.read.policies import namespace_annotations
from hooks.aruba.model.phases import GROUP, Phase
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.fencing import SchemaChanged, check_fresh
from hooks.common.reconcile.ports import KubePort

StaleCheck = Stale | SchemaChanged | None
"""The result of a check: None if the call is current, else why the pass must stop."""
_VANISHING_STATES = (ResourceState.DELETING, ResourceState.NOT_FOUND, ResourceState.GONE)


async def check_before_reply(step: Step, assessment: Assessment, kube: KubePort) -> StaleCheck:
    """Checks a call whose step only writes the status.

    A reply to a stale call could overwrite a newer status, which would start another pass, and so on without end
    (mc §3.5). That an edit needs no request must be true of the live spec, which may have a newer schema.
    """
    is_current = assessment.shows_last_reply and not (assessment.edited and step is Step.DONE)
    trusted = is_current or is_at_rest(step, assessment)
    if trusted and not assessment.is_flapping and not _may_be_deleted_by_other_replica(assessment):
        return None
    plural = assessment.kind.names.plural
    return await check_fresh(kube, plural, assessment.parent, compare_content=step is Step.DONE)


def _may_be_deleted_by_other_replica(assessment: Assessment) -> bool:
    """Whether the resource is going away, although the status in the call has no DELETE.

    Without that record, the absence of a new resource would be believed only after the create window.
    """
    is_unsent = assessment.goal is Goal.DELETE and not assessment.previous.deletion_sent
    return is_unsent and assessment.observation.state in _VANISHING_STATES


def is_at_rest(step: Step, assessment: Assessment) -> bool:
    """Whether the object is Ready and this pass does not change that, nor end a failure to read the cloud."""
    if has_failed_read(assessment.previous.raw):
        return False
    ready = assessment.previous.condition("Ready")
    same = ready.get("status") == "True" and ready.get("observedGeneration") == assessment.parent.metadata.generation
    return step is Step.DONE and assessment.previous.phase == Phase.ACTIVE and same


async def check_before_write(step: Step, assessment: Assessment, kube: KubePort) -> StaleCheck:
    """Checks a call whose step writes. The object itself comes last, so that this read is the most recent."""
    checks = [_check_reference(reference, kube) for reference in _references_in_use(step, assessment)]
    if _depends_on_policies(step, assessment):
        checks.append(_check_namespace(assessment, kube))
    if stale := await first_stale(checks, kube):
        return stale
    if step is Step.CLAIM or (step is Step.RECORD_INTENT and assessment.needs_intent_patch):
        return None  # their patch compares the object: see `patch_if_fresh`
    return await check_fresh(kube, assessment.kind.names.plural, assessment.parent, compare_content=True)


async def check_before_secret(assessment: Assessment, kube: KubePort) -> StaleCheck:
    """Checks a call before a confidential value is read or a Secret is written, including the referenced statuses."""
    checks = [_check_namespace(assessment, kube)]
    used = assessment.kind.output.references if assessment.kind.output else ()
    checks += [_check_unchanged(ref, kube) for ref in assessment.references.objects if ref.field in used]
    if stale := await first_stale(checks, kube):
        return stale
    return await check_fresh(kube, assessment.kind.names.plural, assessment.parent, compare_content=True)


async def _check_unchanged(other: OtherObject, kube: KubePort) -> Stale | None:
    live = await read_shared(other, kube)
    same = (live.uid, live.spec, live.status) == (other.uid, other.spec, other.status)
    return None if same else Stale(f"{other} has changed since it was read")


def _depends_on_policies(step: Step, assessment: Assessment) -> bool:
    """Whether the step changes the cloud, or which resource the object has. A deletion has read its policies live."""
    forgets_resource = step is Step.RECORD_INTENT and bool(assessment.previous.resource_id)
    changes_resource = step in (Step.CREATE, Step.UPDATE, Step.DELETE_REPLACED, Step.RESIZE, Step.ADOPT)
    return assessment.goal is Goal.KEEP and (changes_resource or forgets_resource)


def _references_in_use(step: Step, assessment: Assessment) -> list[OtherObject]:
    """Returns the referenced objects whose IDs or tenant the request contains."""
    existing = [reference for reference in assessment.references.objects if reference.raw is not None]
    if step is Step.UPDATE:
        in_path = [assessment.kind.parent_field(name).name for name in assessment.kind.collection.placeholders]
        return [ref for ref in existing if ref.field in (*in_path, *assessment.diff.changes[0].fields)]
    return existing if step in (Step.CREATE, Step.RESIZE, Step.ADOPT) else []


async def _check_reference(reference: OtherObject, kube: KubePort) -> Stale | None:
    live = await read_shared(reference, kube)
    same = live.raw is not None and _used_values(live) == _used_values(reference)
    return None if same else Stale(f"{reference} has changed since it was read")


def _used_values(reference: OtherObject) -> Raw:
    """Returns everything that a request takes from a referenced object."""
    ids = {name: value for name, value in reference.status.items() if name.endswith("ID")}
    inherited = {name: reference.spec.get(name) for name in ("tenant", "projectReference")}
    return {**ids, **inherited, "uid": reference.uid, "deleting": reference.deleting}


async def _check_namespace(assessment: Assessment, kube: KubePort) -> Stale | None:
    name, cached = assessment.parent.metadata.namespace or "", assessment.namespace
    raw = await kube.get_namespace(name)
    return None if have_same_policies(raw, cached) else Stale(f"the Namespace {name} has changed since it was read")


def have_same_policies(first: Mapping[str, object] | None, second: Mapping[str, object] | None) -> bool:
    """Whether two readings of a Namespace lead to the same decisions."""
    return _policy_annotations(first) == _policy_annotations(second)


def _policy_annotations(namespace: Mapping[str, object] | None) -> dict[str, str]:
    return {key: value for key, value in namespace_annotations(namespace).items() if key.startswith(f"{GROUP}/")}
