"""The webhook `wake`, which the DecoratorControllers call for each change of an object that they select."""

from math import ceil

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.reconcile.requeue import MAX_RETRY_AFTER
from hooks.common.webhook_api.replies import DecoratorReply, RetryLater
from hooks.common.webhook_api.requests import DecoratorCall
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.wake_labels import retry_delay
from hooks.component.controllers.wakeups.dependers import wake_dependers
from hooks.component.controllers.wakeups.sources import wake_flux_users
from hooks.component.controllers.wakeups.workloads import on_lease, on_workload
from hooks.component.model.resources import COMPONENT, LEASES, WORKLOAD_KINDS
from hooks.component.sources import flux

_FLUX_KINDS = {(flux.GROUP, kind.name): kind for kind in flux.KINDS}


async def wake(ports: Ports, call: DecoratorCall) -> DecoratorReply | RetryLater:
    """Returns a 429 after any failure. After other errors, Metacontroller writes an Event on the user's object."""
    if ports.options().mode == "observe":
        return DecoratorReply(resyncAfterSeconds=MAX_RETRY_AFTER)
    try:
        delay = await _dispatch(call.object, ports)
    except RequestFailed as error:
        return RetryLater(ceil(retry_delay(error.failure)), error.failure.text)
    return DecoratorReply(resyncAfterSeconds=delay or 0)


async def _dispatch(live: Raw, ports: Ports) -> float | None:
    kind = Key.of(live)[:2]
    if kind in WORKLOAD_KINDS:
        return await on_workload(live, ports)
    if kind == (LEASES.group, LEASES.kind):
        await on_lease(live, ports)
    elif kind == (COMPONENT.group, COMPONENT.kind):
        await wake_dependers(live, ports)
    elif kind in _FLUX_KINDS:
        return await wake_flux_users(live, _FLUX_KINDS[kind], ports)
    return None
