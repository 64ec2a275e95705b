from __future__ import annotations

from typing import Any

from tests.aruba.kinds.data import kind_data
from tests.support import kinds
from tests.support.checks import OWNER_TAG
from tests.support.edits import ACTION_BY_REFERENCE_FIELD, referenced_uris
from tests.support.system import System
from tests.support.types import Object

BERGAMO = {"value": "ITBG-Bergamo"}
NAME_FROM_CONSOLE = "named-at-console"


def put_body(kind: str, spec: Object, extra_properties: Object) -> Object:
    """Returns the documented PUT body (aruba-api.md §8), with `extra_properties` and no owner tag."""
    metadata = {"name": NAME_FROM_CONSOLE, "tags": sorted(spec.get("tags", []))}
    properties = kind_data(kind).put(spec) | extra_properties
    body = {"metadata": metadata | ({"location": BERGAMO} if kind_data(kind).put_has_region else {})}
    return body | ({"properties": properties} if properties else {})


def without_owner_tag(body: Object) -> Object:
    """Returns the body with sorted tags and without its owner tag."""
    tags = body["metadata"]["tags"]
    assert len([tag for tag in tags if OWNER_TAG.fullmatch(tag)]) == 1
    rest = sorted(tag for tag in tags if not OWNER_TAG.fullmatch(tag))
    return {**body, "metadata": {**body["metadata"], "tags": rest}}


async def check_request(system: System, kind: str, field: str, before: Any, call: Object) -> None:
    """Checks that the request changes the field from `before` to the value in the spec, and nothing else."""
    item = await system.get(kind, kinds.name(kind)) or {}
    resource_id = item["status"]["resourceID"]
    if field == "powerState":
        assert call["path"].endswith(f"/{resource_id}/power{item['spec'][field].lower()}")
        assert call["status"] == 202
        return
    if field not in ACTION_BY_REFERENCE_FIELD:  # these fields of a server are changed by a POST of their own
        assert (call["method"], call["path"].rsplit("/", 1)[1], call["status"] < 300) == ("PUT", resource_id, True)
        created = (await kinds.create_requests(system, kind))[-1]["requestBody"]["properties"]
        repeated = {name: created[name] for name in kind_data(kind).put_copies_from_create}  # as in the create
        assert without_owner_tag(call["requestBody"]) == put_body(kind, item["spec"], repeated)
        return
    action = ACTION_BY_REFERENCE_FIELD[field]  # the end of the path, and the keys of the two lists in the body
    assert (call["method"], call["status"]) == ("POST", 202)
    assert call["path"].endswith(f"/{resource_id}/{action.name}")
    old_uris = set(await referenced_uris(system, field, before))
    new_uris = set(await referenced_uris(system, field, item["spec"].get(field)))
    body = {name: sorted(member["uri"] for member in members) for name, members in call["requestBody"].items()}
    assert body == {action.add: sorted(new_uris - old_uris), action.remove: sorted(old_uris - new_uris)}
