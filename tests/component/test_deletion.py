"""The deletion of a Component: what goes in which order, and what stays."""

from __future__ import annotations

import pytest

from hooks.component.model.names import OWNER_ID
from tests.support.component.app import manifest
from tests.support.component.running import running_user
from tests.support.component.scenarios_ownership import finalizer_of_a_crd, foreign_instance
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, custom_object
from tests.support.types import MERGE_PATCH_HEADERS, Object

GROUP = "shop.example.com"
CRD = ("CustomResourceDefinition", f"widgets.{GROUP}")
HELD = {"metadata": {"finalizers": ["example.com/somebody"]}}
SHOP = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
RELEASED = {"metadata": {"finalizers": None}}


@pytest.mark.quick
@pytest.mark.component_scenario(71)
async def test_foreign_instance() -> None:
    async with running_user() as user:
        await foreign_instance(user)


@pytest.mark.component_scenario(74)
async def test_finalizer_of_a_definition() -> None:
    """A CRD that is left behind can be deleted by hand (R#367)."""
    async with running_user() as user:
        await finalizer_of_a_crd(user)


async def _existing(user: User, *names: str) -> list[str]:
    return [name for name in names if await user.get("ConfigMap", name)]


@pytest.mark.quick
@pytest.mark.component_scenario(69)
async def test_delete_waves() -> None:
    """Unneeded objects are deleted last, in waves, and as their policy says (R#180)."""
    async with running_user() as user:
        names = ("first", "second", "third")
        await user.apply(blueprint("app", *(config_map(name, delete_order=n) for n, name in enumerate(names, -1))))
        await user.apply(component("app"))
        await user.until_state("Ready", "app")
        for name in names:
            await user.patch("ConfigMap", name, HELD)
        await user.delete("Component", "app")
        for number, name in enumerate(names):
            message = await user.until_state("Deleting/DeletionProcessing", "app", f"ConfigMap default/{name}")
            assert "example.com/somebody" in message
            await user.clock.sleep(5)
            marked = [
                item
                for item in names[number:]
                if "deletionTimestamp" in (await user.live("ConfigMap", item))["metadata"]
            ]
            assert marked == [name]
            await user.patch("ConfigMap", name, RELEASED)
        await user.until_gone("Component", "app")


@pytest.mark.quick
@pytest.mark.component_scenario(70)
async def test_namespace_after_its_contents() -> None:
    async with running_user() as user:
        namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
        await user.apply(blueprint("app", namespace, config_map("inside", "shop")), component("app"))
        await user.until_state("Ready", "app")
        await user.patch("ConfigMap", "inside", HELD, "shop")
        await user.delete("Component", "app")
        await user.until_state("Deleting/DeletionProcessing", "app", "ConfigMap shop/inside")
        assert "deletionTimestamp" not in (await user.live("Namespace", "shop"))["metadata"]
        await user.patch("ConfigMap", "inside", RELEASED, "shop")
        await user.until_gone("Component", "app")
        await user.until_gone("Namespace", "shop")


@pytest.mark.quick
@pytest.mark.component_scenario(72)
async def test_orphans_do_not_block() -> None:
    async with running_user() as user:
        await user.apply(blueprint("app", crd_manifest(GROUP), config_map("kept")))
        await user.apply(component("app", deletePolicy="Orphan"))
        await user.until_state("Ready", "app")
        await user.apply(custom_object(GROUP, "foreign"))
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        assert await user.get(*CRD)
        assert await user.get("Widget", "foreign")
        assert await user.get("ConfigMap", "kept")


@pytest.mark.quick
@pytest.mark.component_scenario(73)
async def test_additional_managed_types() -> None:
    """Kinds that an installed operator defines can block a deletion (R#225)."""
    async with running_user() as user:
        await user.apply(crd_manifest("a.b.x.io", "Deep"), crd_manifest("x.io", "Flat"))
        await user.apply(custom_object("a.b.x.io", "deep", "Deep"), custom_object("x.io", "flat", "Flat"))
        await user.apply(blueprint("app", config_map("one")))
        await user.apply(component("app", additionalManagedTypes=[{"group": "*.x.io", "kind": "*"}]))
        await user.until_state("Ready", "app")
        await user.delete("Component", "app")
        message = await user.until_state("Deleting/DeletionBlocked", "app", "Deep default/deep")
        assert "spec.additionalManagedTypes" in message
        assert await user.get("ConfigMap", "one")
        await user.delete("Deep", "deep")
        await user.until_gone("Component", "app")
        assert await user.get("Flat", "flat")


async def test_a_wildcard_does_not_select_the_component_itself() -> None:
    async with running_user() as user:
        await user.apply(
            blueprint("app"), component("app", additionalManagedTypes=[{"group": "*.sap.com", "kind": "*"}])
        )
        await user.until_state("Ready", "app")
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")


@pytest.mark.component_scenario(75)
async def test_suspended() -> None:
    """A suspended Component applies nothing, but can be deleted (R#418, O#88)."""
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("one")), component("app"))
        await user.until_state("Ready", "app")
        await user.apply(component("app", suspend=True), blueprint("app", config_map("two")))
        await user.until_state("Pending/Suspended", "app")
        await user.clock.sleep(30)
        assert await _existing(user, "one", "two") == ["one"]
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        assert await _existing(user, "one", "two") == []


@pytest.mark.parametrize("theirs", ["example.com/somebody", "metacontroller.io/decoratorcontroller-backup"])
@pytest.mark.component_scenario(76)
async def test_foreign_finalizer(theirs: str) -> None:
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("one")), component("app"))
        await user.until_state("Ready", "app")
        finalizers = (await user.live("Component", "app"))["metadata"]["finalizers"]
        await user.patch("Component", "app", {"metadata": {"finalizers": [*finalizers, theirs]}})
        await user.delete("Component", "app")
        await user.until_state("Deleting/DeletionBlocked", "app", theirs)
        assert "deletionTimestamp" not in (await user.live("ConfigMap", "one"))["metadata"]
        await user.patch("Component", "app", {"metadata": {"finalizers": finalizers}})
        await user.until_gone("Component", "app")
        assert await _existing(user, "one") == []


@pytest.mark.quick
@pytest.mark.component_scenario(78)
async def test_object_recreated_by_somebody_else() -> None:
    """An object of somebody else is not deleted, and blocks nothing (R#219, R#236)."""
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("one", delete_order=-1), config_map("last")), component("app"))
        await user.until_state("Ready", "app")
        await user.patch("ConfigMap", "last", HELD)
        await user.delete("Component", "app")
        await user.until_state("Deleting", "app", "ConfigMap default/last")
        await user.apply(config_map("one", text="by somebody else"))
        await user.patch("ConfigMap", "last", RELEASED)
        await user.until_gone("Component", "app")
        assert OWNER_ID not in (await user.live("ConfigMap", "one"))["metadata"].get("labels", {})


async def test_a_component_that_never_became_ready() -> None:
    async with running_user() as user:
        hanging = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: job, annotations: {simulated/ready-after: never}}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: main}]}}}
        """
        await user.apply(blueprint("app", hanging, config_map("later", apply_order=1)), component("app"))
        await user.apply(component("without-source"))
        await user.until_state("Processing", "app", "Job default/job")
        await user.until_state("Pending", "without-source")
        await user.delete("Component", "app")
        await user.delete("Component", "without-source")
        await user.until_gone("Component", "app")
        await user.until_gone("Component", "without-source")
        assert await user.get("Job", "job") is None


def _own_namespace(*manifests: str) -> list[Object]:
    """Returns the Namespace `shop` with a Component in it."""
    objects = [blueprint("app", *manifests), component("app")]
    return [SHOP, *({**each, "metadata": {"name": "app", "namespace": "shop"}} for each in objects)]


@pytest.mark.quick
async def test_the_namespace_of_the_component_itself() -> None:
    async with running_user() as user:
        namespace = manifest("Namespace", "shop", delete_policy="delete")  # it is older than the Component
        await user.apply(*_own_namespace(namespace, config_map("inside")))
        await user.until(lambda: user.get("ConfigMap", "inside", "shop"))
        await user.clock.sleep(5)
        await user.apply(*_own_namespace(config_map("inside")))
        await user.clock.sleep(5)
        (condition,) = (await user.live("Component", "app", "shop"))["status"]["conditions"]
        assert condition["message"].startswith("Namespace shop is no longer in the manifests, but this Component is in")
        assert "deletionTimestamp" not in (await user.live("Namespace", "shop"))["metadata"]
        await user.delete("Component", "app", "shop")
        await user.until_gone("Component", "app", "shop")
        await user.until_gone("Namespace", "shop")


async def test_namespaces_deleted_by_hand() -> None:
    async with running_user() as user:
        await user.apply(*_own_namespace(config_map("inside"), config_map("outside", "other")))
        await user.until(lambda: user.get("ConfigMap", "outside", "other"))
        await user.apply(blueprint("app", config_map("two", "other")), component("app", requeueInterval="10s"))
        await user.until_state("Ready", "app")
        await user.delete("Namespace", "other")
        await user.delete("Namespace", "shop")
        await user.until_gone("Namespace", "shop")
        await user.until(lambda: user.get("ConfigMap", "two", "other"))
        assert await user.get("ConfigMap", "outside", "other") is None


@pytest.mark.quick
async def test_an_edited_status() -> None:
    async with running_user() as user:
        await user.apply(config_map("foreign"), blueprint("app", config_map("one")))
        await user.apply(component("app", requeueInterval="10s"))
        await user.until_state("Ready", "app")
        (item,) = (await user.live("Component", "app"))["status"]["inventory"]
        for inventory in (None, [{**item, "name": "foreign"}]):
            headers = MERGE_PATCH_HEADERS
            path = "/apis/core.cs.sap.com/v1alpha1/namespaces/default/components/app/status"
            answer = await user.client.patch(path, json={"status": {"inventory": inventory}}, headers=headers)
            assert answer.status_code == 200, answer.text
            await user.clock.sleep(20)
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        assert await _existing(user, "one", "foreign") == ["foreign"]


@pytest.mark.quick
async def test_what_a_kept_object_needs_stays_too() -> None:
    async with running_user() as user:
        namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
        kept = config_map("data", "shop", delete_policy="orphan"), custom_object(GROUP, "kept", delete_policy="orphan")
        await user.apply(blueprint("app", namespace, crd_manifest(GROUP), *kept, config_map("other", "shop")))
        await user.apply(component("app"))
        await user.until_state("Ready", "app")
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        await user.clock.sleep(5)
        assert await user.get("ConfigMap", "data", "shop")
        assert await user.get("ConfigMap", "other", "shop") is None
        assert await user.get("Widget", "kept")
        await user.delete(*CRD)
        await user.until_gone(*CRD)
