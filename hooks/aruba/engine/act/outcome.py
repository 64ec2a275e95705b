"""The result of a step, and the fenced patches that several steps use."""

from collections.abc import Awaitable, Iterable
from typing import NamedTuple

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.ownership.owners import Owner
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.resize import OpenResize
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.common.kube_types.objects import Changes, FencedObject, Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.reconcile.fencing import patch_metadata
from hooks.common.reconcile.ports import KubePort


class Done(NamedTuple):
    """The step was carried out."""

    live: Live | None = None
    """The response to a write, or the resource to adopt."""
    gone: bool = False
    """There was nothing left to delete, or to hand over."""
    rival: Owner = ""
    """Another object that owns or is adopting the resource. If it is set, nothing was adopted."""
    rival_yields: bool = False
    """The rival is younger and will withdraw."""
    created: bool = False
    """The adopted resource counts as created by this object."""
    account: str = ""
    """The account with which the resource is about to be created, or was created."""
    secret: Fingerprint | None = None
    """The fingerprint of the Secret value that the cloud has accepted."""
    resize: OpenResize | None = None
    """The record of the resize that the step has begun or continued."""
    awaited: str = ""
    """The server that still needs the replaced resource, which was therefore not deleted."""


Result = Done | Raw | Stale | Failure
"""A step that only patches the metadata returns the patched object."""
Outcome = Result | KubeFailure
"""What the pass reports: the result of its step, or the failed request that has ended the step."""


async def patch_self(
    assessment: Assessment, ports: Ports, annotations: Changes, version: str | None = None
) -> Raw | Stale:
    """Patches the object's metadata, fenced by the version in the webhook call or in a later response."""
    plural = assessment.kind.names.plural
    return await patch_metadata(ports.kube, plural, assessment.parent, annotations, {}, version)


async def annotate_self(
    assessment: Assessment, ports: Ports, annotations: Changes, version: str | None = None
) -> Stale | None:
    """Like `patch_self`, for a step that makes no further write to the object."""
    patched = await patch_self(assessment, ports, annotations, version)
    return patched if isinstance(patched, Stale) else None


async def record_outcome(assessment: Assessment, ports: Ports, annotations: Changes, fence: Raw) -> Raw | None:
    """Records what became of the request that `fence` has announced. Returns None if that is not possible.

    It never raises, because the status and the Events must still report what was sent to the cloud.
    """
    version = str(fence.get("metadata", {}).get("resourceVersion", ""))
    try:
        patched = await patch_self(assessment, ports, annotations, version)
    except RequestFailed:
        return None
    return None if isinstance(patched, Stale) else patched


async def patch_other(other: OtherObject, annotations: Changes, labels: Changes, kube: KubePort) -> Stale | None:
    """Patches the metadata of another object, fenced by the version that was read."""
    version = str(other.metadata["resourceVersion"])
    target = FencedObject(other.kind.names.plural, other.namespace, other.name, other.uid, version)
    outcome = await kube.patch_metadata(target, annotations, labels)
    return outcome if isinstance(outcome, Stale) else None


async def first_stale(calls: Iterable[Awaitable[Stale | None]], kube: KubePort) -> Stale | None:
    """Makes the calls concurrently. When all have ended, the first one that is stale or has failed decides."""

    async def attempt(call: Awaitable[Stale | None]) -> Stale | KubeFailure | None:
        try:
            return await call
        except RequestFailed as error:
            return error.failure

    for result in await kube.gather(map(attempt, calls)):
        if isinstance(result, KubeFailure):
            raise RequestFailed(result)
        if result is not None:
            return result
    return None
