"""`finalizers` says whether the Component operator can be uninstalled, and removes only its own finalizers."""

from __future__ import annotations

import json

import pytest

from hooks.cli.commands.finalizers import process_finalizers
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.output.formatting import print_message
from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from hooks.component.model.names import API_VERSION, OWNER_ID, SAP_OPERATOR_NAME
from hooks.component.model.owners import owner_id
from tests.support.time import LoopClock
from tests.unit.cli.installed import COMPOSITE_CONTROLLERS, CRDS, api_error

OUR_FINALIZER = "metacontroller.io/compositecontroller-components.core.cs.sap.com"
COMPONENTS = f"/apis/{API_VERSION}/components"
SHOP = f"/apis/{API_VERSION}/namespaces/a/components/shop"
OWN_CRD = f"{CRDS}/menus.example.org"  # a CRD that the Component a/shop has applied
KUBE_SYSTEM = "/api/v1/namespaces/kube-system"  # its UID identifies the cluster
PRECONDITIONS = {"uid": "u", "resourceVersion": "7"}  # every listed object has them, and a patch must repeat them


def owner_labels(cluster):
    """Returns the label of an object that the Component a/shop owns in the cluster with this UID."""
    return {OWNER_ID: owner_id(cluster, "a", "shop").label}


def list_response(*metadata):
    return 200, {"items": [{"metadata": PRECONDITIONS | item} for item in metadata]}


class ScriptedApi(AsyncBaseTransport):
    def __init__(self, overrides):
        self.patches = {}
        self.responses = {
            COMPONENTS: list_response(
                {"namespace": "a", "name": "shop", "finalizers": ["example.org/other", OUR_FINALIZER]},
                {"namespace": "a", "name": "free"},
            ),
            CRDS: list_response(
                # SAP_OPERATOR_NAME is also the finalizer on the CRDs that a Component manages.
                {"name": "menus.example.org", "finalizers": [SAP_OPERATOR_NAME], "labels": owner_labels("here")},
                {"name": "foreign.example.org", "finalizers": [SAP_OPERATOR_NAME], "labels": owner_labels("elsewhere")},
            ),
            KUBE_SYSTEM: (200, {"metadata": {"uid": "here"}}),
            SHOP: (200, {"metadata": PRECONDITIONS | {"finalizers": ["example.org/other", OUR_FINALIZER]}}),
            OWN_CRD: (200, {"metadata": PRECONDITIONS | {"finalizers": [SAP_OPERATOR_NAME]}}),
        } | overrides

    async def handle_async_request(self, request: Request) -> Response:
        if request.method != "GET":
            self.patches[request.url.path] = json.loads(await request.aread())["metadata"]
        code, body = self.responses.get(request.url.path, api_error(404))
        return Response(code, json=body, request=request)


async def run(overrides, *, remove=False):
    """Runs `finalizers` with some responses replaced. Returns the exit code and the patched metadata by path."""
    api = ScriptedApi(overrides)
    async with AsyncClient(transport=api, base_url="http://kube.test") as client:
        problem = await process_finalizers(CommandClient(client, LoopClock()), remove=remove)
    print_message(problem)
    return int(bool(problem)), api.patches


async def test_the_objects_with_the_finalizer_are_named(capsys):
    assert await run({}) == (1, {})
    assert "finalizer: component a/shop. " in capsys.readouterr().out


@pytest.mark.parametrize(("response", "code"), [(list_response(), 0), (api_error(404), 0), (api_error(403), 1)])
async def test_uninstalling_is_allowed_if_the_list_of_components_is_empty_or_a_404_but_not_a_403(response, code):
    assert await run({COMPONENTS: response}) == (code, {})


async def test_other_finalizers_and_the_crds_of_others_are_kept():
    patches = {OWN_CRD: PRECONDITIONS | {"finalizers": []}, SHOP: PRECONDITIONS | {"finalizers": ["example.org/other"]}}
    assert await run({}, remove=True) == (0, patches)


@pytest.mark.parametrize(
    "overrides",
    [
        {COMPOSITE_CONTROLLERS: list_response({"name": "blueprints.core.cs.sap.com"})},
        {COMPOSITE_CONTROLLERS: api_error(403)},
        {CRDS: api_error(403)},
        {KUBE_SYSTEM: api_error(403)},
        {OWN_CRD: api_error(409)},
    ],
)
async def test_a_component_keeps_its_finalizer_until_the_operator_is_uninstalled_and_its_crds_are_patched(overrides):
    code, patches = await run(overrides, remove=True)
    assert code == 1
    assert SHOP not in patches
