"""The webhooks of Component and Blueprint. `hooks.component.operator` hands them to the server.

Start with `reconcile`, which describes one pass and says which module or package performs each step.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from types import MappingProxyType

from hooks.common.webhook_api.controller import Controller
from hooks.component.controllers.backoff import BackoffTracker
from hooks.component.controllers.blueprint import BlueprintController
from hooks.component.controllers.customize import customize
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.sap_takeover import SapTakeover
from hooks.component.controllers.wakeups.webhook import wake
from hooks.component.controllers.webhook import handle_call
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.monitoring.recorder import Recorder


def build_controllers(ports: Ports, recorder: Recorder) -> Mapping[str, Controller]:
    """Returns the controllers by plural.

    A pass over a Component is cancelled when its caller disconnects. The next caller may already have removed records
    from the inventory, and this pass would create their objects again.
    """
    backoff = BackoffTracker(ports.clock)
    webhook = partial(handle_call, ports=ports, recorder=recorder, backoff=backoff)
    component = Controller(
        COMPONENT.plural,
        COMPONENT.kind,
        COMPONENT.api_version,
        sync=webhook,
        finalize=webhook,
        customize=partial(customize, ports),
        wake=partial(wake, ports),
        stops_on_disconnect=True,
        allows_deep_json=True,
    )
    blueprints = BlueprintController(ports.client, ports.kube, ports.search, ports.labels)
    by_plural = {}
    for resource, controller in ((COMPONENT, component), (BLUEPRINT, blueprints.controller())):
        handle = SapTakeover(resource, ports, recorder).handle
        sync, finalize = partial(handle, controller.sync), partial(handle, controller.finalize)
        by_plural[resource.plural] = replace(controller, sync=sync, finalize=finalize)
    return MappingProxyType(by_plural)
