"""Cloud resources and objects as the Go operator leaves them in each phase."""

from __future__ import annotations

import json
from copy import deepcopy
from typing import NamedTuple

from tests.e2e.install_environment import InstallEnvironment
from tests.support import kinds
from tests.support.adoption import Key, kind_and_name
from tests.support.go_objects import ACTIVE, CREATED_PHASES, GoState, go_operator_finalizer, go_status
from tests.support.stacks import stack_of
from tests.support.system import API, PLURALS
from tests.support.types import Object

OWNERS = {"Subnet": "vpcReference", "SecurityGroup": "vpcReference", "SecurityRule": "securityGroupReference"}
"""The reference to the owner. For all other kinds except for Project it is `projectReference`."""
TARGETS = {"vpcReference": "VPC", "securityGroupReference": "SecurityGroup", "projectReference": "Project"}


class GoObject(NamedTuple):
    item: Object
    state: GoState
    is_deleting: bool = False


def sample_objects() -> list[GoObject]:
    """Returns a complete idle Project, with other objects in it that are incomplete, failed or being deleted."""
    pending = (("Pending", "Synchronized"),)  # a GoState has the phases that the object has passed, with their reasons
    creating = (*pending, ("Creating", "Synchronizing"))
    return [
        *(GoObject(item, ACTIVE) for item in stack_of("full")),
        GoObject(named("VPC", "half-way"), GoState(creating)),
        GoObject(named("ElasticIP", "half-way"), GoState(creating, has_id=False)),
        GoObject(
            named("BlockStorage", "late"),
            GoState((*pending, ("Creating", "Failed"), ("Failed", "Failed")), has_id=False),
        ),
        GoObject(
            named("VPC", "failed"), GoState((*CREATED_PHASES, ("Active", "Synchronized"), ("Failed", "Synchronized")))
        ),
        GoObject(named("KeyPair", "strict"), GoState((*CREATED_PHASES, ("Failed", "PostValidationFailed")))),
        GoObject(named("ElasticIP", "waiting"), GoState(pending, has_id=False, has_resource=False)),
        GoObject(
            named("ElasticIP", "going"),
            GoState((*CREATED_PHASES, ("Active", "Synchronized"), ("Deleting", "Synchronizing"))),
            is_deleting=True,
        ),
    ]


def named(kind: str, name: str) -> Object:
    """Returns an object of this kind and name, with the same parents as those of the stack."""
    item = deepcopy(kinds.subject(kind))
    item["metadata"]["name"] = name
    return item


async def make_resources(env: InstallEnvironment, go_objects: list[GoObject]) -> dict[Key, str]:
    """Creates the resources in the cloud and returns their IDs. Some objects have no resource."""
    uris: dict[Key, str] = {}
    ids: dict[Key, str] = {}
    for entry in go_objects:
        if not entry.state.has_resource:
            continue
        owner = owner_of(entry.item)
        resource = {
            "kind": entry.item["kind"],
            "name": entry.item["metadata"]["name"],
            "tags": entry.item["spec"].get("tags", []),
            "properties": _properties(entry.item, uris),
            **({"projectId": ids["Project", entry.item["spec"]["projectReference"]["name"]]} if owner else {}),
            **({"parentId": ids[owner]} if owner and owner[0] != "Project" else {}),
        }
        row = (await env.simulator_client.post("resources", json=resource)).json()
        assert "id" in row, row
        ids[kind_and_name(entry.item)], uris[kind_and_name(entry.item)] = row["id"], row["uri"]
    return ids


def owner_of(item: Object) -> Key | None:
    if item["kind"] == "Project":
        return None
    field = OWNERS.get(item["kind"], "projectReference")
    return TARGETS[field], item["spec"][field]["name"]


def _properties(item: Object, uris: dict[Key, str]) -> Object:
    """Returns the properties of the request body as the Go operator sent them."""
    spec, kind = item["spec"], item["kind"]
    if kind == "CloudServer":
        return _server(spec, uris)
    return {
        "Project": lambda: {"description": spec["description"], "default": False},
        "VPC": dict,
        "SecurityGroup": dict,
        "Subnet": lambda: {"type": spec["type"], "network": {"address": spec["cidr"]}, "dhcp": spec["dhcp"]},
        "SecurityRule": lambda: {
            **{name: spec[name] for name in ("direction", "protocol", "port")},
            "target": {"kind": spec["target"]["type"], "value": spec["target"]["value"]},
        },
        "KeyPair": lambda: {"value": spec["value"]},
        "ElasticIP": lambda: {"billingPlan": {"billingPeriod": spec["billingPeriod"]}},
        "BlockStorage": lambda: {
            "sizeGb": spec["sizeGB"],
            "dataCenter": spec["zone"],
            **{name: spec[name] for name in ("billingPeriod", "type", "bootable", "image") if name in spec},
        },
    }[kind]()


def _server(spec: Object, uris: dict[Key, str]) -> Object:
    """Returns the properties without data volumes, which the Go operator never attached."""

    def uri_of(kind: str, ref: Object) -> Object:
        return {"uri": uris[kind, ref["name"]]}

    return {
        "dataCenter": spec["zone"],
        "flavorName": spec["flavorName"],
        "vpc": uri_of("VPC", spec["vpcReference"]),
        "bootVolume": uri_of("BlockStorage", spec["bootVolumeReference"]),
        "keyPair": uri_of("KeyPair", spec["keyPairReference"]),
        "elasticIp": uri_of("ElasticIP", spec["elasticIPReference"]),
        "subnets": [uri_of("Subnet", ref) for ref in spec["subnetReferences"]],
        "securityGroups": [uri_of("SecurityGroup", ref) for ref in spec["securityGroupReferences"]],
    }


async def create_objects(env: InstallEnvironment, go_objects: list[GoObject], ids: dict[Key, str]) -> None:
    """Creates the objects with finalizer, owner metadata and status, and deletes those that should be in deletion."""
    uids: dict[Key, str] = {}
    for entry in go_objects:
        item = deepcopy(entry.item)
        item["metadata"]["finalizers"] = [go_operator_finalizer(item["kind"])]
        _add_owner_metadata(item, uids)
        url = f"{API}/namespaces/{item['metadata']['namespace']}/{PLURALS[item['kind']]}"
        live = await env.until(lambda url=url, item=item: _try_to_create(env, url, item))
        uids[kind_and_name(item)] = live["metadata"]["uid"]
        url = f"{url}/{item['metadata']['name']}"
        response = await env.kube.put(f"{url}/status", json={**live, "status": go_status(entry.state, item, ids)})
        assert response.status_code == 200, response.text
        if entry.is_deleting:
            await env.kube.delete(url)


async def _try_to_create(env: InstallEnvironment, url: str, item: Object) -> Object | None:
    """Creates the object. A new CRD answers 404 for a short time, and a changed one 429."""
    response = await env.kube.post(url, json=item)
    assert response.status_code in (201, 404, 429), response.text
    return dict(response.json()) if response.status_code == 201 else None


def _add_owner_metadata(item: Object, uids: dict[Key, str]) -> None:
    owner = owner_of(item)
    if owner is None:
        return
    kind, name = owner
    entry = {"apiVersion": item["apiVersion"], "kind": kind, "namespace": "default", "name": name, "uid": uids[owner]}
    entries = [{**entry, "controller": True, "blockOwnerDeletion": True}]
    item["metadata"]["annotations"] = {"arubacloud.com/owner-references": json.dumps(entries)}
    item["metadata"]["labels"] = {f"arubacloud.com/owner-{kind.lower()}": uids[owner]}
