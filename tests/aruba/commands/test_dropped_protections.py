"""Before a protection is dropped, the commands name exactly the objects that the operators then let through."""

import asyncio
from contextlib import asynccontextmanager

import pytest
from starlette.responses import JSONResponse

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.cli.commands.doctor.downgrade import check_downgrade
from hooks.cli.commands.doctor.downgrade_values import _check_held_objects
from hooks.cli.commands.install.restrictions import ValueChange, check_dropped_protections
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.protections import ValuePair, find_dropped_protections
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.objects.object_client import CommandError
from tests.support.component.app import deployment
from tests.support.component.rollbacks import claim
from tests.support.component.running import running_components
from tests.support.component.user import blueprint, component, config_map, operator_annotations
from tests.support.faults import inject, matching, respond_with
from tests.support.manifests import cloud_object, ref
from tests.support.stacks import stack_of
from tests.support.system import KUBE, running_system
from tests.unit.cli.installed import api_error

CONFIRMS = {"settings": {"confirm-deletion": True}}
WITHOUT_THE_SETTING = {"properties": {"settings": {"properties": {}, "additionalProperties": False}}}
"""The schema of an older chart."""


def volume(name, **annotations):
    return cloud_object("BlockStorage", name, {"sizeGB": 20, "projectReference": ref("office")}, **annotations)


def api_of(system):
    return CommandClient(system.kube, system.clock)


@asynccontextmanager
async def deleted_volume(**environ):
    async with running_system(environ=environ) as system:
        await system.apply_until_active(cloud_object("Project", "office", {}), volume("invoices"), volume("used"))
        await system.delete("BlockStorage", "invoices")
        await asyncio.sleep(60)
        yield system


async def install(api, chart, before, after):
    """Returns what `install` says about dropped protections."""
    change = ValueChange(before, after, is_planned=True, was_installed=True, has_crds=True)
    return await check_dropped_protections(api, {chart: change})


async def refused_objects(check):
    with pytest.raises(StopsObjectsError) as error:
        await check
    return sorted(name for stopped in error.value.found for name in stopped.names)


@pytest.mark.quick
@pytest.mark.parametrize("setting", ["confirm-deletion", "deletion-protection"])
async def test_install_stops_for_the_volume_that_the_operator_would_delete(setting):
    variable, before = f"ARUBA_{setting.upper().replace('-', '_')}", {"settings": {setting: "true"}}
    async with deleted_volume(**{variable: "true"}) as system:
        assert await install(api_of(system), ARUBA, before, before) == []
        check = install(api_of(system), ARUBA, before, {"settings": {setting: False}})
        assert await refused_objects(check) == ["BlockStorage default/invoices"]

        del system.environ[variable]
        system.start_hooks()
        await system.until_gone("BlockStorage", "invoices", within=3600)
        (note,) = await install(api_of(system), ARUBA, before, {})
        assert note == f"drop the Aruba operator's protection settings.{setting}=true"


@pytest.mark.quick
async def test_a_volume_counts_that_would_ask_only_when_its_server_is_gone():
    async with running_system(environ={"ARUBA_CONFIRM_DELETION": "true"}) as system:
        await system.apply_until_active(*stack_of("server"))
        await system.delete("BlockStorage", "shop")
        assert await refused_objects(install(api_of(system), ARUBA, CONFIRMS, {})) == ["BlockStorage default/shop"]


@pytest.mark.quick
async def test_objects_that_cannot_be_listed_do_not_count_as_absent():
    async with deleted_volume(ARUBA_CONFIRM_DELETION="true") as system:
        failure = respond_with(JSONResponse(api_error(503)[1], 503))
        with inject(system.net, KUBE, failure, matching("GET", "/blockstorages$")), pytest.raises(CommandError):
            await install(api_of(system), ARUBA, CONFIRMS, {})


@pytest.mark.quick
async def test_going_back_is_refused_while_a_volume_waits():
    async with deleted_volume(ARUBA_CONFIRM_DELETION="true") as system:
        current = crds(discover())
        (finding,) = [item async for item in check_downgrade(api_of(system), current, current)]
        assert str(finding).startswith("fail  BlockStorage default/invoices waits for a confirmation")
        assert "kubectl aruba confirm blockstorage/invoices" in str(finding)


@pytest.mark.quick
async def test_going_back_names_a_deletion_that_only_a_dropped_setting_holds_back():
    async with deleted_volume(ARUBA_DELETION_PROTECTION="true") as system:
        values = {"settings": {"deletion-protection": True}}
        (finding,) = await _check_held_objects(api_of(system), ARUBA, values, WITHOUT_THE_SETTING)
        assert str(finding).startswith("fail  BlockStorage default/invoices: only the value settings.deletion-")
        assert await _check_held_objects(api_of(system), ARUBA, values, {}) == []


@pytest.mark.core
@pytest.mark.parametrize(("after", "released"), [("confirm-data", ["deleted"]), ("automatic", ["deleted", "pruned"])])
async def test_install_stops_for_the_components_whose_data_the_operator_would_delete(after, released):
    names = ("deleted", "pruned", "asks-itself", "without-data")
    async with running_components(prune="confirm-deletion") as system:
        user = system.user()
        for name in names:
            manifest = component(name)
            if name == "asks-itself":
                manifest["metadata"]["annotations"] = operator_annotations({"prune": "confirm-data"})
            data = () if name == "without-data" else (claim(name),)
            await user.apply(blueprint(name, config_map(name), *data), manifest)
        await asyncio.sleep(60)
        await user.delete("Component", "deleted")
        await user.apply(*(blueprint(name, config_map(f"{name}-2")) for name in names[1:]))
        await asyncio.sleep(60)

        values = ({"options": {"prune": policy}} for policy in ("confirm-deletion", after))
        found = await refused_objects(install(CommandClient(user.client, system.clock), COMPONENT, *values))
        assert found == [f"Component default/{name}" for name in released]

        await system.restart_hooks(prune=after)
        await asyncio.sleep(1200)
        assert [name for name in names[:3] if await user.get("PersistentVolumeClaim", name) is None] == released


@pytest.mark.quick
async def test_components_are_named_that_would_get_the_permissions_of_the_operator():
    async with running_components() as system:
        user = system.user()
        await user.apply(component("plain"), component("own", serviceAccountName="own"))
        values = ValuePair({"options": {"defaultServiceAccount": "deployer"}}, {})
        (dropped,) = await find_dropped_protections(CommandClient(user.client, system.clock), COMPONENT, values)
        assert ([obj.key.name for obj in dropped.objects], dropped.guards_data) == (["plain"], False)


@pytest.mark.quick
async def test_data_counts_whose_pruning_waits_for_a_broken_workload():
    async with running_components() as system:
        user = system.user()
        api, automatic = CommandClient(user.client, system.clock), {"options": {"prune": "automatic"}}
        await user.apply(blueprint("app", config_map("a"), claim("data")), component("app"))
        await asyncio.sleep(60)
        await install(api, COMPONENT, {}, automatic)
        await user.apply(blueprint("app", deployment("web")))
        await asyncio.sleep(60)

        assert await refused_objects(install(api, COMPONENT, {}, automatic)) == ["Component default/app"]
