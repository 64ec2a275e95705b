"""Reads and writes the few objects that an installation needs besides its Helm release."""

import json
from base64 import b64decode, b64encode
from collections.abc import Callable, Mapping

from hooks.cli.connection.cluster import CommandClient, meta, patch_existing
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.kube.transport import api_root, path_of

CORE_API = "/api/v1"
MANAGER = "aruba-hooks"
_PATCH_ATTEMPTS = 3


async def read(cluster: CommandClient, path: str) -> Raw | None:
    """Returns an object, or None only if it certainly does not exist."""
    return await require(cluster.get_path(path), f"cannot read {path}")


async def read_all(cluster: CommandClient, path: str, selector: str = "") -> list[Raw]:
    return await require(cluster.list_items(path, selector, slim=True), f"cannot list {path}") or []


def object_path(item: Raw) -> str:
    """Returns the path of an object whose plural is its kind with an s."""
    api = api_root(item["apiVersion"])
    collection = path_of(api, f"{item['kind'].lower()}s", item["metadata"].get("namespace", ""))
    return f"{collection}/{item['metadata']['name']}"


async def create_if_missing(cluster: CommandClient, item: Raw) -> bool:
    """Creates an object and returns True, unless it exists. It never changes an existing object."""
    collection, _, name = object_path(item).rpartition("/")
    if await read(cluster, f"{collection}/{name}") is not None:
        return False
    problem = f"cannot create the {item['kind']} {name}"
    if await require(cluster.post(collection, item), problem) is None:
        raise CommandError(f"{problem}: its Namespace does not exist")
    return True


async def read_secret(cluster: CommandClient, namespace: str, name: str) -> dict[str, bytes] | None:
    found = await read(cluster, secret_path(namespace, name))
    return None if found is None else {key: b64decode(value) for key, value in (found.get("data") or {}).items()}


async def write_secret(cluster: CommandClient, namespace: str, name: str, data: Mapping[str, bytes]) -> None:
    """Creates a Secret, or sets these keys of an existing one."""
    item = secret(namespace, name, data)
    if not await create_if_missing(cluster, item):
        problem = f"cannot write the Secret {namespace}/{name}"
        await patch(cluster, secret_path(namespace, name), {"data": item["data"]}, problem)


async def patch(cluster: CommandClient, path: str, change: Raw, problem: str) -> None:
    """Changes an object that was just read. `problem` begins the message if that fails."""
    if isinstance(await require(cluster.patch_path(path, change, MANAGER), problem), Stale):
        raise CommandError(f"{problem}: it was deleted in the meantime")


async def delete_secret(cluster: CommandClient, namespace: str, name: str) -> None:
    await delete(cluster, secret_path(namespace, name), f"Secret {namespace}/{name}")


async def delete(cluster: CommandClient, path: str, title: str) -> None:
    try:
        await cluster.send("DELETE", path)
    except RequestFailed as error:
        if error.failure.code != 404:
            raise CommandError(f"cannot delete the {title}: run the command again") from None


async def change_finalizers(
    cluster: CommandClient, path: str, item: Raw, change: Callable[[list[str]], list[str]]
) -> None:
    """Changes the finalizers of an object unless it is gone. Metacontroller may be changing them at the same time."""
    uid = meta(item)["uid"]
    cause = ""
    for _ in range(_PATCH_ATTEMPTS):
        live = meta(await read(cluster, path) or {})
        finalizers = live.get("finalizers") or []
        if live.get("uid") != uid or change(finalizers) == finalizers:
            return
        metadata = {"uid": uid, "resourceVersion": live["resourceVersion"], "finalizers": change(finalizers)}
        try:
            await patch_existing(cluster, path, {"metadata": metadata}, MANAGER)
        except RequestFailed as error:
            cause = error.failure.text
        else:
            return
    raise CommandError(f"cannot change the finalizers of {path}: {cause}. Run the command again")


async def remove_finalizers(cluster: CommandClient, path: str, item: Raw, *removed: str) -> None:
    await change_finalizers(cluster, path, item, lambda names: [name for name in names if name not in removed])


async def is_allowed(cluster: CommandClient, verb: str, resource: str, user: Raw | None = None) -> bool:
    """Whether the caller, or `user`, has a permission in all Namespaces. `resource` is `plural` or `plural.group`."""
    plural, _, group = resource.partition(".")
    kind = "SubjectAccessReview" if user else "SelfSubjectAccessReview"
    spec = {"resourceAttributes": {"verb": verb, "resource": plural, "group": group}, **(user or {})}
    review = {"apiVersion": "authorization.k8s.io/v1", "kind": kind, "spec": spec}
    problem = f"cannot check the permission to {verb} {resource}"
    result = await require(cluster.post(f"/apis/authorization.k8s.io/v1/{kind.lower()}s", review), problem)
    if result is None:
        raise CommandError(f"{problem}: the API server does not serve access reviews")
    return bool(result["status"].get("allowed"))


def secret(namespace: str, name: str, data: Mapping[str, bytes]) -> Raw:
    encoded = {key: b64encode(value).decode() for key, value in data.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name, "namespace": namespace}, "data": encoded}


def secret_path(namespace: str, name: str) -> str:
    try:
        return path_of(CORE_API, "secrets", namespace, name)
    except ValueError:
        raise CommandError(f"{json.dumps(name)} is not a valid name for a Secret: correct the values") from None
