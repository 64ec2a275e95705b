"""A DBaaS with a database, a user and a grant, and what a person can do in the console."""

from __future__ import annotations

from base64 import b64encode
from typing import Any

from hooks.aruba.model.marks import PASSWORD
from tests.support import kinds
from tests.support.checks import whole_message
from tests.support.manifests import cloud_object, ref
from tests.support.system import System
from tests.support.types import Object

DBAAS_CHILD_KINDS = ("DBaaSDatabase", "DBaaSUser", "DBaaSGrant")
"""The kinds whose resources exist inside a DBaaS."""


def valid_password(number: int = 1) -> str:
    """Returns a password that the cloud accepts. Each `number` gives another one."""
    return f"Canary-{number}-word"


def database(name: str = "shop", namespace: str = "default", service: str = "shop", **spec: Any) -> Object:
    return cloud_object("DBaaSDatabase", name, {"dbaasReference": ref(service), "name": "shop", **spec}, namespace)


def dbaas_user(name: str = "shop", namespace: str = "default", **spec: Any) -> Object:
    password = {"secretKeyRef": {"name": "password", "key": "password"}}
    own = {"dbaasReference": ref("shop"), "username": "shop", "passwordFrom": password}
    return cloud_object("DBaaSUser", name, own | spec, namespace)


def grant(name: str = "shop", **spec: Any) -> Object:
    return cloud_object("DBaaSGrant", name, {"databaseReference": ref("shop"), "userReference": ref("shop"), **spec})


async def set_password(system: System, text: str, namespace: str = "default", kind: str = PASSWORD) -> None:
    """Stores `text` in the Secret `password`, whose type is `kind`."""
    path, data = f"/api/v1/namespaces/{namespace}/secrets", {"password": b64encode(text.encode()).decode()}
    body = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "password"}, "type": kind, "data": data}
    response = await system.kube.put(f"{path}/password", json=body)
    if response.status_code == 404:
        response = await system.kube.post(path, json=body)
    assert response.is_success, response.text


async def create_dbaas(system: System, *items: Object) -> None:
    """Creates the DBaaS, and then these objects. Waits until all are Active."""
    await set_password(system, valid_password())
    await system.apply(*kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"), *items)
    await system.until(system.all_active, within=600, every=1)


async def create_in_console(system: System, kind: str, name: str = "shop", **properties: Any) -> Object:
    """Creates a resource in the only DBaaS or database, without the operator."""
    [project] = await system.resources("Project")
    new = {"kind": kind, "name": name, "projectId": project["id"], "properties": properties}
    return await system.admin("POST", "resources", new)


async def delete_in_console(system: System, kind: str) -> None:
    [row] = await system.resources(kind)
    await system.admin("DELETE", f"resources/{row['id']}")


async def password_in_cloud(system: System) -> str:
    [row] = await system.resources("DBaaSUser")
    return (await system.admin("GET", f"resources/{row['id']}/password"))["password"]


async def until_reason_message(
    system: System, kind: str, reason: str, name: str = "shop", namespace: str = "default"
) -> str:
    """Waits until the object's condition Ready has this reason, and returns its message."""
    return whole_message((await system.until_reason(kind, name, reason, namespace, within=900))["status"])
