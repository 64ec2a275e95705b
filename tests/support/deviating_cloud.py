"""Makes the simulated cloud deviate from the published API, by changing the JSON bodies on their way."""

import json

from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from hooks.common.http import AsyncClient
from hooks.fakes.loopback import Loopback
from tests.support.faults import inject
from tests.support.system import CLOUD


def deviate(system, refuse=lambda method, path, body: None, rewrite=lambda path, body: body):
    """`refuse` may return the body of a 400 for a request. `rewrite` changes the JSON of each response."""

    async def fault(app, scope, receive, send):
        request = Request(scope, receive)
        content = await request.body()
        is_json = request.headers.get("content-type") == "application/json"
        if refusal := refuse(request.method, scope["path"], json.loads(content) if is_json else None):
            return await JSONResponse(refusal, 400)(scope, receive, send)
        async with AsyncClient(transport=Loopback({CLOUD: app})) as http:
            url = f"http://{CLOUD}{scope['path']}?{request.url.query}"
            answer = await http.request(request.method, url, headers=dict(request.headers), content=content)
        if not answer.content:
            return await Response(status_code=answer.status_code)(scope, receive, send)
        return await JSONResponse(rewrite(scope["path"], answer.json()), answer.status_code)(scope, receive, send)

    return inject(system.net, CLOUD, fault)


def rename_state(system, collection: str, old: str, new: str):
    """The resources of a collection, such as `elasticIps`, show the state `new` in place of `old`."""

    def rewrite(path, body):
        text = json.dumps(body).replace(f'"state": "{old}"', f'"state": "{new}"')
        return json.loads(text) if f"/{collection}" in path else body

    return deviate(system, rewrite=rewrite)


def require_property(system, collection: str, name: str):
    """A create in the collection is refused unless it has this property."""

    def refuse(method, path, body):
        if method == "POST" and path.endswith(f"/{collection}") and name not in body["properties"]:
            field = name[0].upper() + name[1:]
            return {"title": "Invalid", "status": 400, "errors": [{"field": field, "message": "cannot be null"}]}
        return None

    return deviate(system, refuse=refuse)


def set_overrides(system, setting: dict) -> None:
    """Restarts the operator with the setting `cloud-overrides`."""
    system.environ["ARUBA_CLOUD_OVERRIDES"] = json.dumps(setting)
    system.start_hooks()
