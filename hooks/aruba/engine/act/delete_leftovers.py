"""Deletes what the cloud made because of this object's create, and would leave behind (protocol §9.6)."""

from collections.abc import Sequence

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.outcome import Done, Result
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.deletion.leftovers import Leftover
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.kube_types.results import KubeFailure, RequestFailed


async def delete_leftovers(assessment: Assessment, ports: Ports) -> Result:
    assert assessment.deletion_facts is not None, "only the facts have leftovers"
    leftovers = assessment.deletion_facts.leftovers
    if isinstance(leftovers.failure, KubeFailure):
        raise RequestFailed(leftovers.failure)
    return leftovers.failure or await delete_innermost(assessment, leftovers.removable, ports) or Done()


async def delete_innermost(assessment: Assessment, leftovers: Sequence[Leftover], ports: Ports) -> Failure | None:
    """Deletes those that contain nothing any more. Returns the first failure."""
    failures = []
    for item in (item for leftover in leftovers for item in leftover.tree if not item.contents):
        if classify_state(States.SHOWN_OR_EXISTS, item.live.state) in (StateClass.DELETING, StateClass.IN_PROGRESS):
            continue
        result = await _delete(assessment, item, ports)
        if isinstance(result, Failure) and result.cause is not Cause.GONE:
            failures.append(result._replace(text=f"cannot delete {item}: {result.text}"))
    return next(iter(failures), None)


async def _delete(assessment: Assessment, item: Leftover, ports: Ports) -> Live | Failure:
    path = f"{item.collection}/{item.live.id}"
    result = await ports.cloud.write(assessment.tenant, requests.delete_request(item.kind, path))
    put = item.kind.default_change
    if not (isinstance(result, Failure) and put and item.live.get("default") is True and result.status in (400, 409)):
        return result
    # The flag was part of the proof that the resource is a preset, so the owner tag takes its place.
    tagged = Live({**item.live.body, "metadata": {**item.live.body["metadata"], "tags": [assessment.owner_tag]}})
    call = requests.flag_request(item.kind, path, put, tagged, "default", value=False)
    return await ports.cloud.write(assessment.tenant, call)
