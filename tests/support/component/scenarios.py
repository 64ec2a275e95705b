"""Scenarios of the Component operator that run on every backend: the small Kubernetes API and a real API server.

Each takes a cluster without Components, and leaves none. A Gate is an object that stays unready until it is opened.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator

from hooks.component.model.names import DIGEST, OWNER_ID, SAP_OPERATOR_NAME
from tests.support.component.app import GATE_GROUP, WIDGET_GROUP, AppUser, gate, manifest, widget
from tests.support.component.user import User, config_map, crd_manifest
from tests.support.types import Object

DEFINITION, GATE_DEFINITION = f"widgets.{WIDGET_GROUP}", f"gates.{GATE_GROUP}"
API_SERVICE = f"v1.{WIDGET_GROUP}"


def managers(live: Object) -> Iterator[tuple[str, str]]:
    """Yields the name and the operation of each field manager."""
    for entry in live["metadata"]["managedFields"]:
        yield entry["manager"], entry["operation"]


def _another_controller(user: AppUser) -> User:
    return User(user.client, user.clock, manager="another-controller")


async def _uninstall(user: AppUser, *definitions: str) -> None:
    for name in definitions:
        await user.delete_and_wait("CustomResourceDefinition", name)


async def one_config_map(user: AppUser) -> None:
    """The label and annotations of a dependent, and the status of a Component that is Ready."""
    await user.install(config_map("hello"))
    live, cluster = await user.live("ConfigMap", "hello"), await user.live("Namespace", "kube-system")
    label, annotations = live["metadata"]["labels"][OWNER_ID], live["metadata"]["annotations"]
    assert len(label) == 52  # a SHA-256 in base32
    assert set(label) <= set("abcdefghijklmnopqrstuvwxyz234567")
    assert annotations[OWNER_ID] == f"{cluster['metadata']['uid']}/default/app"
    assert len(bytes.fromhex(annotations[DIGEST])) == 32  # a SHA-256
    assert list(managers(live)) == [(SAP_OPERATOR_NAME, "Apply")]

    component = await user.live("Component", "app")
    status = component["status"]
    assert status["observedGeneration"] == status["appliedGeneration"] == component["metadata"]["generation"]
    (condition,) = status["conditions"]
    assert (condition["type"], condition["status"], condition["reason"]) == ("Ready", "True", "Ready")
    (item,) = status["inventory"]
    assert (item["phase"], item["status"]) == ("Ready", "Current")
    await user.remove()
    assert await user.get("ConfigMap", "hello") is None


async def killed_between_record_and_object(user: AppUser) -> None:
    """The operator is killed when an object is in the inventory, but not yet created. The next process continues."""
    await user.install_crd(crd_manifest(GATE_GROUP, "Gate"))
    await user.deploy(gate("gate"), config_map("later", apply_order=1))
    await user.until_live("Gate", "gate")
    assert (await user.inventory_entry("later"))["phase"] == "ScheduledForApplication"
    assert await user.get("ConfigMap", "later") is None
    await user.restart_hooks()
    await user.open_gate("gate")
    await user.until_ready()
    assert {item["name"] for item in (await user.status())["inventory"]} == {"gate", "later"}
    await user.remove()
    assert await user.get("ConfigMap", "later") is None
    await _uninstall(user, GATE_DEFINITION)


async def definition_and_instance(user: AppUser) -> None:
    """An instance is created after its CustomResourceDefinition and the other objects of the wave are ready."""
    await user.install_crd(crd_manifest(GATE_GROUP, "Gate"))
    await user.deploy(widget("one"), crd_manifest(WIDGET_GROUP), gate("gate"))
    await user.until_live("Gate", "gate")

    def established(live: Object) -> bool:
        conditions = (live.get("status") or {}).get("conditions") or ()
        return any(each["type"] == "Established" and each["status"] == "True" for each in conditions)

    await user.until_live("CustomResourceDefinition", DEFINITION, established)
    await user.until_status("Processing/Processing", "Gate default/gate is not ready")
    assert await user.get("Widget", "one") is None
    await user.open_gate("gate")
    await user.until_ready()
    assert (await user.live("Widget", "one"))["metadata"]["labels"][OWNER_ID]
    await user.remove()
    assert await user.get("CustomResourceDefinition", DEFINITION) is None
    await _uninstall(user, GATE_DEFINITION)


async def api_service_and_instance(user: AppUser) -> None:
    """An APIService is applied after the regular objects of the wave are ready, and its instances after it.

    A CustomResourceDefinition outside the Component serves the group. For it, a real API server has the same APIService
    already, without owner.
    """
    await user.install_crd(crd_manifest(GATE_GROUP, "Gate"))
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    spec = {"group": WIDGET_GROUP, "version": "v1", "groupPriorityMinimum": 1000, "versionPriority": 100}
    service = manifest("APIService", API_SERVICE, "apiregistration.k8s.io/v1", spec)
    await user.deploy(widget("one"), service, gate("gate"))
    await user.until_live("Gate", "gate")
    await user.until_status("Processing/Processing", "Gate default/gate is not ready")
    existing = await user.get("APIService", API_SERVICE)
    assert existing is None or OWNER_ID not in existing["metadata"].get("labels", {})
    assert await user.get("Widget", "one") is None
    await user.open_gate("gate")
    await user.until_ready()
    applied = {item["kind"]: item["lastAppliedAt"] for item in (await user.status())["inventory"]}
    assert applied["Gate"] < applied["APIService"] <= applied["Widget"]
    await user.remove()
    await _uninstall(user, DEFINITION, GATE_DEFINITION)


FAST_REAPPLY = {"requeueInterval": "1s", "reapplyInterval": "3s"}
"""Settings of a Component that reverts changes within seconds."""


async def drift_is_reverted(user: AppUser) -> None:
    """What kubectl changed or added is reverted. Fields of other controllers stay."""
    await user.install(config_map("hello", text="hello"), **FAST_REAPPLY)
    await _another_controller(user).patch("ConfigMap", "hello", {"data": {"other": "controller"}})
    await user.patch("ConfigMap", "hello", {"metadata": {"labels": {"by": "hand"}}, "data": {"text": "bye"}})
    await user.until_live("ConfigMap", "hello", lambda live: live["data"]["text"] == "hello")
    live = await user.live("ConfigMap", "hello")
    assert list(live["metadata"]["labels"]) == [OWNER_ID]
    assert live["data"] == {"text": "hello", "other": "controller"}
    await user.remove()


async def merge_keeps_fields_of_kubectl(user: AppUser) -> None:
    """With ssa-merge, a field that kubectl added stays, and one that it changed is reverted."""
    await user.install(config_map("hello", text="hello", update_policy="ssa-merge"), **FAST_REAPPLY)
    await user.patch("ConfigMap", "hello", {"data": {"text": "bye", "added": "by hand"}})
    await user.until_live("ConfigMap", "hello", lambda live: live["data"]["text"] == "hello")
    assert (await user.live("ConfigMap", "hello"))["data"] == {"text": "hello", "added": "by hand"}
    await user.remove()


async def replace_removes_foreign_fields(user: AppUser) -> None:
    """With replace, the next update removes the fields of all others, but not their finalizers."""
    await user.install(config_map("hello", text="1", update_policy="replace"))
    change = {"metadata": {"finalizers": ["example.org/keep"]}, "data": {"other": "controller"}}
    await _another_controller(user).patch("ConfigMap", "hello", change)
    await user.set_manifests(config_map("hello", text="2", update_policy="replace"))
    await user.until_ready(revision=2)
    live = await user.live("ConfigMap", "hello")
    assert live["data"] == {"text": "2"}
    assert live["metadata"]["finalizers"] == ["example.org/keep"]
    await user.patch("ConfigMap", "hello", {"metadata": {"finalizers": None}})
    await user.remove()


async def recreate_makes_a_new_object(user: AppUser) -> None:
    """With recreate, a new manifest leads to a new object."""
    await user.install(config_map("hello", text="1", update_policy="recreate"))
    before = await user.live("ConfigMap", "hello")
    await user.set_manifests(config_map("hello", text="2", update_policy="recreate"))
    await user.until_ready(revision=2)
    after = await user.live("ConfigMap", "hello")
    assert after["data"] == {"text": "2"}
    assert after["metadata"]["uid"] != before["metadata"]["uid"]
    await user.remove()


SCENARIOS: dict[str, Callable[[AppUser], Awaitable[None]]] = {
    "CS 5": one_config_map,
    "CS 7": killed_between_record_and_object,
    "CS 46": definition_and_instance,
    "CS 47": api_service_and_instance,
    "CS 53": drift_is_reverted,
    "CS 54": merge_keeps_fields_of_kubectl,
    "CS 55": replace_removes_foreign_fields,
    "CS 56": recreate_makes_a_new_object,
}
"""By their numbers in tests/component/scenarios.md, for the test of each backend."""
