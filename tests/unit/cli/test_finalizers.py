"""`finalizers` says whether the Component operator can be uninstalled, and removes only its own finalizers."""

from __future__ import annotations

import json

import pytest

from hooks.cli.finalizers import process_finalizers
from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.formatting import print_message
from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from hooks.component.engine.observe.ownership import owner_id
from hooks.component.model.names import API_VERSION, OWNER_ID, SAP_OPERATOR_NAME
from tests.support.time import LoopClock
from tests.unit.cli.installed import COMPOSITES, DEFINITIONS, status

OURS = "metacontroller.io/compositecontroller-components.core.cs.sap.com"
COMPONENTS = f"/apis/{API_VERSION}/components"
SHOP = f"/apis/{API_VERSION}/namespaces/a/components/shop"
CONTROLLER = f"{COMPOSITES}/blueprints.core.cs.sap.com"
MENUS = f"{DEFINITIONS}/menus.example.org"
SYSTEM = "/api/v1/namespaces/kube-system"
FENCE = {"uid": "u", "resourceVersion": "7"}


def shop_in(cluster):
    return {OWNER_ID: owner_id(cluster, "a", "shop").label}


def listed(*metadata):
    return 200, {"items": [{"metadata": FENCE | item} for item in metadata]}


class Api(AsyncBaseTransport):
    def __init__(self, changes):
        self.patches = {}
        self.answers = {
            COMPONENTS: listed(
                {"namespace": "a", "name": "shop", "finalizers": ["example.org/other", OURS]},
                {"namespace": "a", "name": "free"},
            ),
            DEFINITIONS: listed(
                {"name": "menus.example.org", "finalizers": [SAP_OPERATOR_NAME], "labels": shop_in("here")},
                {"name": "foreign.example.org", "finalizers": [SAP_OPERATOR_NAME], "labels": shop_in("elsewhere")},
            ),
            SYSTEM: (200, {"metadata": {"uid": "here"}}),
            SHOP: (200, {}),
            MENUS: (200, {}),
        } | changes

    async def handle_async_request(self, request: Request) -> Response:
        if request.method != "GET":
            self.patches[request.url.path] = json.loads(await request.aread())["metadata"]
        code, body = self.answers.get(request.url.path, status(404))
        return Response(code, json=body, request=request)


async def run(changes, *, remove=False):
    api = Api(changes)
    async with AsyncClient(transport=api, base_url="http://kube.test") as client:
        problem = await process_finalizers(ApiClient(client, LoopClock()), remove=remove)
    print_message(problem)
    return int(bool(problem)), api.patches


async def test_it_names_the_objects_with_the_finalizer(capsys):
    assert await run({}) == (1, {})
    assert "finalizer: component a/shop. " in capsys.readouterr().out


@pytest.mark.parametrize(("answer", "code"), [(listed(), 0), (status(404), 0), (status(403), 1)])
async def test_only_a_certain_answer_allows_the_uninstallation(answer, code):
    assert await run({COMPONENTS: answer}) == (code, {})


async def test_other_finalizers_and_the_crds_of_others_stay():
    patches = {MENUS: FENCE | {"finalizers": []}, SHOP: FENCE | {"finalizers": ["example.org/other"]}}
    assert await run({}, remove=True) == (0, patches)


@pytest.mark.parametrize(
    "changes",
    [
        {CONTROLLER: (200, {})},
        {CONTROLLER: status(403)},
        {DEFINITIONS: status(403)},
        {SYSTEM: status(403)},
        {MENUS: status(409)},
    ],
)
async def test_a_component_is_released_only_without_the_operator_and_after_its_crds(changes):
    code, patches = await run(changes, remove=True)
    assert code == 1
    assert SHOP not in patches
