"""Connects the hooks of Component and Blueprint with their code."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from types import MappingProxyType

from hooks.component.controllers.blueprint import Blueprints
from hooks.component.controllers.changeover import Changeover
from hooks.component.controllers.component import reconcile
from hooks.component.controllers.customize import customize
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.setbacks import Setbacks
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.contract.controller import Controller
from hooks.contract.replies import Reply
from hooks.contract.requests import SyncCall
from hooks.meta.deadline import Deadline


def controllers(ports: Ports) -> Mapping[str, Controller]:
    """Returns the controllers by plural.

    A pass over a Component ends with its caller: the next caller may already have removed records from the inventory,
    and this pass would create their objects again.
    """
    setbacks = Setbacks(ports.clock)

    async def work(call: SyncCall, deadline: Deadline) -> Reply:
        return await reconcile(call, ports, setbacks, deadline)

    component = Controller(
        COMPONENT.plural,
        COMPONENT.kind,
        COMPONENT.api_version,
        sync=work,
        finalize=work,
        customize=partial(customize, ports),
        ends_with_caller=True,
        any_depth=True,
    )
    blueprints = Blueprints(ports.objects, ports.kube, ports.sources.cross_namespace)
    table = {}
    for resource, controller in ((COMPONENT, component), (BLUEPRINT, blueprints.controller())):
        answer = Changeover(resource, ports).answer
        table[resource.plural] = replace(
            controller, sync=partial(answer, controller.sync), finalize=partial(answer, controller.finalize)
        )
    return MappingProxyType(table)
