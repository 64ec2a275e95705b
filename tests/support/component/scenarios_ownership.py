"""Scenarios about Namespaces, owners and deletion that run on any API server.

Each leaves nothing behind, and names its objects after its number in tests/component/scenarios.md, such as `cs-64`.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from hooks.component.model.names import OWNER_ID, SAP_OPERATOR_NAME
from tests.support.component.app import confirm_as_advised
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, custom_object

Scenario = Callable[[User], Awaitable[None]]


async def _remove(user: User, *names: str) -> None:
    """Deletes Components and their Blueprints."""
    for name in names:
        await user.delete("Component", name)
    for name in names:
        await user.until_gone("Component", name)
        await user.delete_and_wait("Blueprint", name)


async def missing_namespace(user: User) -> None:
    """The operator creates a missing Namespace, which then belongs to nobody. `DoNotCreate` is an error instead."""
    await user.apply(blueprint("cs-64", config_map("hello", namespace="cs-64-new")), component("cs-64"))
    await user.until_state("Ready", "cs-64")
    namespace = await user.live("Namespace", "cs-64-new")
    assert OWNER_ID not in namespace["metadata"].get("labels", {})
    inventory = (await user.live("Component", "cs-64"))["status"]["inventory"]
    assert [item["kind"] for item in inventory] == ["ConfigMap"]
    await _remove(user, "cs-64")
    assert await user.get("ConfigMap", "hello", namespace="cs-64-new") is None
    assert "deletionTimestamp" not in (await user.live("Namespace", "cs-64-new"))["metadata"]
    await user.delete("Namespace", "cs-64-new")

    await user.apply(blueprint("cs-64", config_map("hello", namespace="cs-64-none")))
    await user.apply(component("cs-64", missingNamespacesPolicy="DoNotCreate"))
    message = await user.until_state("Error", "cs-64", "ConfigMap cs-64-none/hello")
    assert "Namespace cs-64-none does not exist" in message
    assert await user.get("Namespace", "cs-64-none") is None
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "cs-64-none"}})
    await user.until_state("Ready", "cs-64")
    await _remove(user, "cs-64")
    await user.delete("Namespace", "cs-64-none")


async def only_namespaced_objects_get_the_namespace(user: User) -> None:
    """A cluster-scoped object loses its Namespace, and a namespaced one without Namespace gets that of the spec."""
    role = """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: cs-65, namespace: wrong}
        rules: []
    """
    await user.apply(blueprint("cs-65", role, config_map("hello")), component("cs-65", namespace="cs-65-apps"))
    await user.until_state("Ready", "cs-65")
    assert "namespace" not in (await user.live("ClusterRole", "cs-65"))["metadata"]
    assert await user.get("Namespace", "wrong") is None
    await user.live("ConfigMap", "hello", namespace="cs-65-apps")  # fails if it is missing
    assert await user.get("ConfigMap", "hello") is None
    await _remove(user, "cs-65")
    assert await user.get("ClusterRole", "cs-65") is None
    await user.delete("Namespace", "cs-65-apps")


async def existing_object(user: User) -> None:
    """An object without owner is taken over, unless the policy is `Never`: then nothing is applied."""
    await user.apply(config_map("cs-66", text="by hand"))
    await user.apply(blueprint("cs-66", config_map("cs-66"), config_map("cs-66-new")))
    await user.apply(component("cs-66", adoptionPolicy="Never"))
    message = await user.until_state("Error", "cs-66", "ConfigMap default/cs-66")
    assert "without an owner" in message
    assert await user.get("ConfigMap", "cs-66-new") is None
    found = await user.live("ConfigMap", "cs-66")
    assert (found["data"], found["metadata"].get("labels")) == ({"text": "by hand"}, None)

    await user.apply(component("cs-66", adoptionPolicy="IfUnowned"))
    await user.until_state("Ready", "cs-66")
    adopted = await user.live("ConfigMap", "cs-66")
    assert adopted["data"] == {"text": "hello"}
    assert adopted["metadata"]["uid"] == found["metadata"]["uid"]
    assert OWNER_ID in adopted["metadata"]["labels"]
    await _remove(user, "cs-66")
    assert await user.get("ConfigMap", "cs-66") is None


async def object_of_another_component(user: User) -> None:
    """Only `Always` takes an object away from another Component, which later forgets the object."""
    await user.apply(blueprint("cs-67-old", config_map("cs-67", text="old")), component("cs-67-old"))
    await user.until_state("Ready", "cs-67-old")
    before = await user.live("ConfigMap", "cs-67")
    await user.apply(blueprint("cs-67-new", config_map("cs-67", text="new")), component("cs-67-new"))
    await user.until_state("Error", "cs-67-new", "default/cs-67-old")
    assert (await user.live("ConfigMap", "cs-67"))["data"] == {"text": "old"}

    await user.apply(component("cs-67-new", adoptionPolicy="Always"))
    await user.until_state("Ready", "cs-67-new")
    after = await user.live("ConfigMap", "cs-67")
    assert after["data"] == {"text": "new"}
    assert after["metadata"]["labels"][OWNER_ID] != before["metadata"]["labels"][OWNER_ID]

    await user.apply(blueprint("cs-67-old"))
    await confirm_as_advised(user, await user.until_state("Error", "cs-67-old", "has no manifest"), "cs-67-old")
    await user.until_state("Ready", "cs-67-old", "no objects")
    await _remove(user, "cs-67-old")
    assert (await user.live("ConfigMap", "cs-67"))["metadata"]["uid"] == before["metadata"]["uid"]
    await _remove(user, "cs-67-new")
    assert await user.get("ConfigMap", "cs-67") is None


async def secret_as_text(user: User) -> None:
    """`stringData` becomes `data`, and the next pass finds no difference."""
    secret = """
        apiVersion: v1
        kind: Secret
        metadata: {name: cs-61}
        data: {user: YWRtaW4=}
        stringData: {password: s3cret}
    """
    await user.apply(blueprint("cs-61", secret), component("cs-61"))
    await user.until_state("Ready", "cs-61")
    before = await user.live("Secret", "cs-61")
    assert before["data"] == {"user": "YWRtaW4=", "password": "czNjcmV0"}  # "admin" and "s3cret" in base64
    await user.apply(component("cs-61", timeout="5m"))
    await user.until_state("Ready", "cs-61")
    assert await user.live("Secret", "cs-61") == before, "the object was not written again"
    await user.apply(blueprint("cs-61", secret.replace("stringData: {password: s3cret}", "")))

    async def without_password() -> bool:
        return (await user.live("Secret", "cs-61"))["data"] == {"user": "YWRtaW4="}

    await user.until(without_password)
    await _remove(user, "cs-61")


async def foreign_instance(user: User) -> None:
    """Somebody else's instance of a CRD blocks the deletion of that CRD, and so that of the whole Component."""
    group, kind = "cs-71.example.com", "Cs71Widget"
    crd = f"cs71widgets.{group}"
    own = (crd_manifest(group, kind), custom_object(group, "own", kind), config_map("cs-71"))
    await user.apply(blueprint("cs-71", *own), component("cs-71"))
    await user.until_state("Ready", "cs-71")
    await user.apply(custom_object(group, "foreign", kind))
    await user.delete("Component", "cs-71")
    await user.until_state("Deleting/DeletionBlocked", "cs-71", f"{kind} default/foreign")
    for what, name in (("ConfigMap", "cs-71"), (kind, "own"), ("CustomResourceDefinition", crd)):
        assert "deletionTimestamp" not in (await user.live(what, name))["metadata"], what
    await user.delete(kind, "foreign")
    await user.until_gone("Component", "cs-71")
    assert await user.get("CustomResourceDefinition", crd) is None
    assert await user.get("ConfigMap", "cs-71") is None
    await user.delete("Blueprint", "cs-71")


async def crd_is_kept_until_component_is_deleted(user: User) -> None:
    """A CustomResourceDefinition has the operator's finalizer until the Component deletes or orphans it."""
    group, kind = "cs-74.example.com", "Cs74Widget"
    crd = f"cs74widgets.{group}"
    await user.apply(blueprint("cs-74", crd_manifest(group, kind)), component("cs-74"))
    await user.until_state("Ready", "cs-74")
    assert SAP_OPERATOR_NAME in (await user.live("CustomResourceDefinition", crd))["metadata"]["finalizers"]
    await user.delete("CustomResourceDefinition", crd)
    await user.clock.sleep(3)
    assert "deletionTimestamp" in (await user.live("CustomResourceDefinition", crd))["metadata"]
    await user.delete_and_wait("Component", "cs-74")
    await user.until_gone("CustomResourceDefinition", crd)

    await user.apply(component("cs-74", deletePolicy="Orphan"))
    await user.until_state("Ready", "cs-74")
    await _remove(user, "cs-74")
    kept = (await user.live("CustomResourceDefinition", crd))["metadata"]
    assert SAP_OPERATOR_NAME not in kept.get("finalizers", ())
    await user.delete_and_wait("CustomResourceDefinition", crd)


SCENARIOS: dict[str, Scenario] = {
    "CS 61": secret_as_text,
    "CS 64": missing_namespace,
    "CS 65": only_namespaced_objects_get_the_namespace,
    "CS 66": existing_object,
    "CS 67": object_of_another_component,
    "CS 71": foreign_instance,
    "CS 74": crd_is_kept_until_component_is_deleted,
}
"""By their numbers in tests/component/scenarios.md, for the test of each backend."""
