"""Lays out a cluster as SAP's operator leaves it, on any API server.

left.jsonl has what that operator made of given.yaml on a real API server, in revision 2: version 0.1.52, built with its
runtime of July 2026. tests/e2e/test_component_migrate.py records it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from pathlib import Path

from hooks.common.times import format_time
from hooks.component.model.names import OWNER_ID, SAP_OPERATOR_NAME
from hooks.component.model.owners import owner_id
from hooks.kube.transport import MERGE_PATCH
from tests.support.component.user import User
from tests.support.types import Object

SOURCE_FILE, RECORDED_FILE = (Path(__file__).parent / name for name in ("given.yaml", "left.jsonl"))
DEPENDENTS = {
    "menus.example.org": "CustomResourceDefinition",
    "web": "Deployment",
    "post-upgrade": "Job",
    "random": "Secret",
    "shown": "ConfigMap",
    "fixed": "ConfigMap",
}
"""The kind of each object of the Component, by name. The Jobs pre-install and pre-upgrade are already deleted."""


def recorded(kind: str, name: str) -> Object:
    found = map(json.loads, RECORDED_FILE.read_text().splitlines())
    return next(item for item in found if (item["kind"], item["metadata"]["name"]) == (kind, name))


async def create_recorded_objects(user: User, edit: Callable[[Object], object] = id) -> None:
    """Writes the recorded objects, with the ID of this cluster and the present time. `edit` can change each."""
    owner = owner_id((await user.live("Namespace", "kube-system"))["metadata"]["uid"], "default", "app")
    old = recorded("ConfigMap", "shown")["metadata"]
    text = RECORDED_FILE.read_text().replace(old["labels"][OWNER_ID], owner.label)
    text = text.replace(old["annotations"][OWNER_ID], owner.text)
    for item in map(json.loads, re.sub(r"[\d-]{10}T[\d:]{8}Z", format_time(user.clock.now()), text).splitlines()):
        if item["metadata"]["name"] == "odd":  # a Component with all fields, which only the test of the digest reads
            continue
        if item["kind"] == "Job":  # the API server derives these from the UID
            del item["spec"]["selector"], item["spec"]["template"]["metadata"]["labels"]
        edit(item)
        await _create(user, item)


async def _create(user: User, item: Object) -> None:
    meta, version, headers = item["metadata"], item["apiVersion"], {"Content-Type": MERGE_PATCH}
    place = "namespaces/default/" if "namespace" in meta else ""
    path = f"/{'apis' if '/' in version else 'api'}/{version}/{place}{item['kind'].lower()}s"
    given = {name: meta[name] for name in ("name", "labels", "annotations", "finalizers") if name in meta}
    responses = [
        await user.client.post(path, json=item | {"metadata": given}, params={"fieldManager": SAP_OPERATOR_NAME})
    ]
    path = f"{path}/{meta['name']}"
    if item["kind"] in ("Component", "Job"):
        responses.append(await user.client.patch(f"{path}/status", json={"status": item["status"]}, headers=headers))
    fields = {"metadata": {"managedFields": meta["managedFields"]}}
    responses.append(await user.client.patch(path, json=fields, headers=headers))
    assert all(response.is_success for response in responses), [response.text for response in responses]


async def dependents(user: User) -> dict[str, Object]:
    """Returns the objects in `DEPENDENTS` without their volatile fields. A restart would show in `generation`."""
    found = {name: await user.live(kind, name) for name, kind in DEPENDENTS.items()}
    for item in found.values():
        item.pop("status", None)
        del item["metadata"]["resourceVersion"], item["metadata"]["managedFields"]
    return found


async def forecasts(user: User) -> list[str]:
    """Returns the messages in which the mode `observe` says what the operator would do."""
    events = await user.events()
    return [event["message"] for event in events if event["reason"] == "Observing"]
