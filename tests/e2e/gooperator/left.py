"""Cloud resources and objects as the Go operator leaves them in each phase."""

from __future__ import annotations

import json
from copy import deepcopy
from typing import NamedTuple

from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.behaviour.go_operator.test_takeover import ACTIVE, MADE, Left, status_of, theirs
from tests.e2e.site import Site
from tests.support import kinds
from tests.support.adoption import Key, kind_and_name
from tests.support.stacks import stack_of
from tests.support.system import API, PLURALS
from tests.support.types import Object

OWNERS = {"Subnet": "vpcReference", "SecurityGroup": "vpcReference", "SecurityRule": "securityGroupReference"}
"""The reference to the owner. For all other kinds except for Project it is `projectReference`."""
TARGETS = {"vpcReference": "VPC", "securityGroupReference": "SecurityGroup", "projectReference": "Project"}


class One(NamedTuple):
    """An object, the state it was left in, and whether it is being deleted."""

    item: Object
    left: Left
    going: bool = False


def tree() -> list[One]:
    """Returns a complete idle Project, with other objects in it that are incomplete, failed or being deleted."""
    pending = (("Pending", "Synchronized"),)
    creating = (*pending, ("Creating", "Synchronizing"))
    return [
        *(One(item, ACTIVE) for item in stack_of("full")),
        One(named("VPC", "half-way"), Left(creating)),
        One(named("ElasticIP", "half-way"), Left(creating, known=False)),
        One(named("BlockStorage", "late"), Left((*pending, ("Creating", "Failed"), ("Failed", "Failed")), known=False)),
        One(named("VPC", "failed"), Left((*MADE, ("Active", "Synchronized"), ("Failed", "Synchronized")))),
        One(named("KeyPair", "strict"), Left((*MADE, ("Failed", "PostValidationFailed")))),
        One(named("ElasticIP", "waiting"), Left(pending, known=False, there=False)),
        One(
            named("ElasticIP", "going"), Left((*MADE, ("Active", "Synchronized"), ("Deleting", "Synchronizing"))), True
        ),
    ]


def named(kind: str, name: str) -> Object:
    """Returns another object of a kind, with the same parents as the set's own."""
    item = deepcopy(kinds.subject(kind))
    item["metadata"]["name"] = name
    return item


async def make_resources(here: Site, ones: list[One]) -> dict[Key, str]:
    """Creates the resources in the cloud and returns their IDs. Some objects have no resource."""
    uris: dict[Key, str] = {}
    ids: dict[Key, str] = {}
    for one in ones:
        if not one.left.there:
            continue
        owner = owner_of(one.item)
        made = {
            "kind": one.item["kind"],
            "name": one.item["metadata"]["name"],
            "tags": one.item["spec"].get("tags", []),
            "properties": _properties(one.item, uris),
            **({"projectId": ids["Project", one.item["spec"]["projectReference"]["name"]]} if owner else {}),
            **({"parentId": ids[owner]} if owner and owner[0] != "Project" else {}),
        }
        row = (await here.books.post(f"{ADMIN_PATH}/resources", json=made)).json()
        assert "id" in row, row
        ids[kind_and_name(one.item)], uris[kind_and_name(one.item)] = row["id"], row["uri"]
    return ids


def owner_of(item: Object) -> Key | None:
    if item["kind"] == "Project":
        return None
    field = OWNERS.get(item["kind"], "projectReference")
    return TARGETS[field], item["spec"][field]["name"]


def _properties(item: Object, uris: dict[Key, str]) -> Object:
    """Returns the properties of the request body as the Go operator sent them (go §1.4)."""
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
    """Returns the properties without data volumes, which the Go operator never attached (W12)."""

    def at(kind: str, ref: Object) -> Object:
        return {"uri": uris[kind, ref["name"]]}

    return {
        "dataCenter": spec["zone"],
        "flavorName": spec["flavorName"],
        "vpc": at("VPC", spec["vpcReference"]),
        "bootVolume": at("BlockStorage", spec["bootVolumeReference"]),
        "keyPair": at("KeyPair", spec["keyPairReference"]),
        "elasticIp": at("ElasticIP", spec["elasticIPReference"]),
        "subnets": [at("Subnet", ref) for ref in spec["subnetReferences"]],
        "securityGroups": [at("SecurityGroup", ref) for ref in spec["securityGroupReferences"]],
    }


async def leave(here: Site, ones: list[One], ids: dict[Key, str]) -> None:
    """Creates the objects with finalizer, owner metadata and status, and deletes those that should be in deletion."""
    uids: dict[Key, str] = {}
    for one in ones:
        item = deepcopy(one.item)
        item["metadata"]["finalizers"] = [theirs(item["kind"])]
        _own(item, uids)
        url = f"{API}/namespaces/{item['metadata']['namespace']}/{PLURALS[item['kind']]}"
        live = await here.until(lambda url=url, item=item: _made(here, url, item))
        uids[kind_and_name(item)] = live["metadata"]["uid"]
        url = f"{url}/{item['metadata']['name']}"
        answer = await here.kube.put(f"{url}/status", json={**live, "status": status_of(one.left, item, ids)})
        assert answer.status_code == 200, answer.text
        if one.going:
            await here.kube.delete(url)


async def _made(here: Site, url: str, item: Object) -> Object | None:
    """Creates the object. A new CRD answers 404 for a short time, and a changed one 429."""
    answer = await here.kube.post(url, json=item)
    assert answer.status_code in (201, 404, 429), answer.text
    return dict(answer.json()) if answer.status_code == 201 else None


def _own(item: Object, uids: dict[Key, str]) -> None:
    """Adds the Go operator's owner annotation and label (go §2.5)."""
    owner = owner_of(item)
    if owner is None:
        return
    kind, name = owner
    entry = {"apiVersion": item["apiVersion"], "kind": kind, "namespace": "default", "name": name, "uid": uids[owner]}
    entries = [{**entry, "controller": True, "blockOwnerDeletion": True}]
    item["metadata"]["annotations"] = {"arubacloud.com/owner-references": json.dumps(entries)}
    item["metadata"]["labels"] = {f"arubacloud.com/owner-{kind.lower()}": uids[owner]}
