"""The sample project `shop`, with a database server, a key and a volume, and what a user does with it."""

from __future__ import annotations

import asyncio
from base64 import b64decode
from copy import deepcopy
from typing import Any

from tests.support.checks import condition
from tests.support.databases import database, dbaas_user, grant, password_in_cloud, set_password, valid_password
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, cloud_object, ref
from tests.support.system import System
from tests.support.types import Object

SHOP_KINDS = ("DBaaSGrant", "KMSKey", "Backup", "Snapshot")
"""The kinds to start for `shop()`. A system adds the kinds that they refer to."""
DATA_KINDS = ("DBaaS", "DBaaSDatabase", "KMS", "KMSKey", "BlockStorage", "Backup")
PROTECTED, ORPHAN = {"deletion_protection": "true"}, {"delete_policy": "orphan"}  # annotations


def network() -> list[Object]:
    """Returns a Project, followed by its VPC, Subnet and SecurityGroup."""
    return [
        cloud_object("Project", "shop", {}),
        cloud_object("VPC", "shop", {"projectReference": ref("shop")}),
        cloud_object("Subnet", "shop", {"vpcReference": ref("shop"), "cidr": "10.1.0.0/24"}),
        cloud_object("SecurityGroup", "shop", {"vpcReference": ref("shop")}),
    ]


def database_server(**annotations: str) -> list[Object]:
    """Returns a DBaaS with these annotations, and its database, user and grant."""
    used = {f"{name}Reference": ref("shop") for name in ("vpc", "subnet", "securityGroup")}
    own = cloud_object("DBaaS", "shop", {"engine": "mysql-8.0", "flavorName": "DBO2A4", **used}, **annotations)
    return [own, database(), dbaas_user(), grant(connectionSecret={"name": "conn"})]


def key_store(**annotations: str) -> list[Object]:
    """Returns a KMS with these annotations, and its key."""
    own = cloud_object("KMS", "shop", {"projectReference": ref("shop")}, **annotations)
    return [own, cloud_object("KMSKey", "shop", {"kmsReference": ref("shop"), "algorithm": "Aes"})]


def volume_and_backup() -> list[Object]:
    own = cloud_object("BlockStorage", "shop", {"projectReference": ref("shop")})
    return [own, cloud_object("Backup", "shop", {"volumeReference": ref("shop")})]


def shop() -> list[Object]:
    return [*network(), *database_server(), *key_store(), *volume_and_backup()]


async def apply_and_wait(system: System, *items: Object) -> None:
    await system.ensure_namespace("default")
    await set_password(system, valid_password())
    await system.apply(*deepcopy(items))
    await until_all_ready(system)


async def until_all_ready(system: System, within: float = 600) -> None:
    async def ready() -> bool:
        shown = ((item["metadata"], condition(item, "Ready")) for item in await system.objects())
        return all(
            (ready.get("status"), ready.get("observedGeneration")) == ("True", meta["generation"])
            and "deletionTimestamp" not in meta
            for meta, ready in shown
        )

    await system.until(ready, within, every=1)


async def delete_objects(system: System, items: list[Object], pause: float = 0.0) -> None:
    """Deletes the objects in this order, without waiting for their end."""
    for item in items:
        await system.kube.delete(f"{system.path(item)}/{item['metadata']['name']}")
        await asyncio.sleep(pause)


async def resource_ids(system: System, *kinds: str) -> set[str]:
    return {row["id"] for row in await system.resources() if not kinds or row["kind"] in kinds}


async def connection_secret_is_valid(system: System, cloud: System | None = None, name: str = "conn") -> bool:
    """Whether the connection Secret is complete, and has the password that the cloud has."""
    data = (await system.kube.get(f"/api/v1/namespaces/default/secrets/{name}")).json().get("data") or {}
    password = b64decode(data.get("password", "")).decode()
    return {"host", "database", "username"} <= data.keys() and password == await password_in_cloud(cloud or system)


def renamed(item: Object, name: str, namespace: str = "", **annotations: str) -> Object:
    """Returns the manifest under another name, with these annotations."""
    return cloud_object(
        item["kind"],
        name,
        deepcopy(item["spec"]),
        namespace or item["metadata"].get("namespace", "default"),
        **annotations,
    )


def with_references(spec: Any, names: dict[tuple[str, str], str], field: str = "") -> Any:
    """Returns a spec whose references have the new `names`, by kind and old name."""
    if isinstance(spec, list):
        return [with_references(entry, names, field) for entry in spec]
    if not isinstance(spec, dict):
        return spec
    kind = next((kind for path, kind in KIND_BY_REFERENCE_FIELD.items() if path.rpartition(".")[2] == field), None)
    if kind is not None:
        return spec | {"name": names.get((kind, spec["name"]), spec["name"])}
    return {name: with_references(value, names, name) for name, value in spec.items()}
