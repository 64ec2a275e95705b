"""Tests that the webhooks reject the calls of a Metacontroller configuration that cannot work."""

from __future__ import annotations

import copy

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.names import operator_names
from hooks.common.http import AsyncClient
from hooks.manifests import composite_controllers
from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.reports import parse_log
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("VPC")


def composite_controller(kind: str) -> Object:
    plural = kinds.KINDS[kind].names.plural
    controllers = composite_controllers(operator_names(discover()))
    return next(controller for controller in controllers if controller["metadata"]["name"].startswith(f"{plural}."))


async def call_hook(system: System, kind: str, hook: str, controller: Object) -> tuple[int, Object]:
    """Sends a call for the stored object, as Metacontroller does."""
    parent = await system.get(kind, kinds.name(kind))
    body = {"controller": controller, "parent": parent, "children": {}, "related": {}, "finalizing": False}
    url = f"http://{HOOKS}/v2/{kinds.KINDS[kind].names.plural}/{hook}"
    async with AsyncClient(transport=system.net, timeout=30) as client:
        response = await client.post(url, json=body)
        return response.status_code, response.json()


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(112)
async def test_calls_of_hook_version_v1_are_rejected(kind: str) -> None:
    """Version v1 does not show objects of other Namespaces, so references would never be found.

    An old CRD of CompositeController drops the field `version`, and Metacontroller then uses v1.
    """
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        v1_controller = copy.deepcopy(composite_controller(kind))
        for hook in v1_controller["spec"]["hooks"].values():
            del hook["version"]
        for hook in ("sync", "finalize", "customize"):
            code, body = await call_hook(system, kind, hook, v1_controller)
            assert (code, body["error"]) == (400, "the CompositeController has webhooks of version v1, not v2")
            assert "4.17.2" in body["hint"]  # the oldest supported Metacontroller
        assert await system.writes(since) == []
        lines = parse_log(system.log)
        (line,) = {line["error"] for line in lines if line["message"] == "refused"}  # logged for each rejected call
        assert line == body["error"]
        assert (await call_hook(system, kind, "customize", composite_controller(kind)))[0] == 200
