"""`rollback` needs `--to-revision` to replace a working revision if the failed change has not written anything."""

import pytest

from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import ROLLBACK
from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.rollbacks import config_map_text
from tests.support.component.runs import hook_job
from tests.support.component.user import blueprint, component, config_map
from tests.support.rendering import chart

HISTORY = {"rollback": {"history": 5, "automatic": False}}


async def install_versions(user, *more: str, count: int = 2, **spec) -> Commands:
    for number in range(1, count + 1):
        await user.install(config_map("a", text=str(number)), *more, as_revision=number, **HISTORY, **spec)
    return Commands(user, fake_host())


async def suspend(user) -> None:
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.until_status("Pending/Suspended")


# Each of these returns a part of the cause.


async def template_error(user) -> str:
    await user.set_manifests('{{ fail "a typo" }}')
    await user.until_status("Error", "a typo")
    return "a typo"


async def missing_source(user) -> str:
    await user.patch("Component", "app", {"spec": {"sourceRef": {"blueprint": {"name": "absent"}}}})
    await user.until_status("Pending", "default/absent")
    return "default/absent"


async def missing_values(user) -> str:
    await user.patch("Component", "app", {"spec": {"valuesFrom": [{"name": "absent"}]}})
    await user.until_status("Pending", "default/absent")
    return "default/absent"


async def refused_object(user) -> str:
    await user.set_manifests(config_map("a", text="3"), config_map("Not_Valid"))
    await user.until_status("Error", "Not_Valid")
    return "Not_Valid"


async def missing_dependency(user) -> str:
    await user.patch("Component", "app", {"spec": {"dependencies": [{"name": "absent"}]}})
    await user.until_status("Pending", "default/absent")
    return "default/absent"


async def suspended_after_template_error(user) -> str:
    await template_error(user)
    await suspend(user)
    return "spec.suspend"


async def suspended_after_missing_source(user) -> str:
    await missing_source(user)
    await suspend(user)
    return "spec.suspend"


@pytest.mark.core
@pytest.mark.parametrize(
    "fail",
    [
        *(template_error, missing_source, missing_values, refused_object, missing_dependency),
        *(suspended_after_template_error, suspended_after_missing_source),
    ],
)
async def test_a_change_that_has_written_nothing_is_not_rolled_back_by_default(user, fail) -> None:
    kubectl = await install_versions(user)
    cause = await fail(user)
    for flags in ("", "--dry-run"):
        with pytest.raises(CommandError, match=f"revision 2 is still in use.*{cause}") as raised:
            await kubectl(f"component rollback app {flags}")
    assert raised.value.message.advice[-1].command_line.endswith("--to-revision 1")
    assert ROLLBACK not in (await user.live("Component", "app"))["metadata"].get("annotations", {})
    assert "component rollback" not in await kubectl("component why app")
    await user.patch("Component", "app", {"spec": {"suspend": None}})
    await kubectl("component rollback app --to-revision 1")
    assert await config_map_text(user) == "1"


@pytest.mark.quick
async def test_without_an_earlier_revision_none_is_advised(user) -> None:
    kubectl = await install_versions(user, count=1)
    await template_error(user)
    with pytest.raises(CommandError, match="revision 1 is still in use") as raised:
        await kubectl("component rollback app")
    assert "--to-revision" not in str(raised.value.message)


@pytest.mark.quick
async def test_a_failed_fix_after_a_rollback_does_not_lead_further_back(user) -> None:
    kubectl = await install_versions(user, count=3)
    await kubectl("component rollback app")
    await user.set_manifests('{{ fail "a typo" }}')
    await user.until_status("Pending/RolledBack", "a typo")
    with pytest.raises(CommandError, match="revision 2 is still in use"):
        await kubectl("component rollback app")


@pytest.mark.core
async def test_a_failed_pre_upgrade_hook_is_rolled_back_to_the_revision_in_use_as_why_advises(user) -> None:
    for number in (1, 2):
        await user.install_files(chart(a=config_map("a", text=str(number))), as_revision=number, **HISTORY)
    hook = hook_job("migrate", "pre-upgrade", takes="failed")
    await user.deploy_files(chart(a=config_map("a", text="3"), hook=hook), **HISTORY)
    await user.until_status("Error", "migrate")
    kubectl = Commands(user, fake_host())
    assert "To go back to revision 2" in await kubectl("component why app")
    assert "Rolled back to revision 2" in await kubectl("component rollback app")


@pytest.mark.core
async def test_a_template_error_after_a_change_that_has_written_is_rolled_back(user) -> None:
    kubectl = await install_versions(user)
    await user.set_manifests(config_map("a", text="3"), deployment("web", ready_after="never"))
    await user.until_live("Deployment", "web")
    await template_error(user)
    await kubectl("component rollback app")
    assert await config_map_text(user) == "2"


@pytest.mark.core
async def test_an_outage_of_the_source_is_no_failed_change(user) -> None:
    kubectl = await install_versions(user, count=3)
    await user.patch("Blueprint", "app", {"metadata": {"finalizers": None}})
    await user.delete("Blueprint", "app")
    await user.clock.sleep(30)
    for text in "21":
        await kubectl("component rollback app")
        assert await config_map_text(user) == text


@pytest.mark.quick
async def test_a_suspension_is_no_failed_change(user) -> None:
    kubectl = await install_versions(user)
    await suspend(user)
    assert "A rollback to revision 1" in await kubectl("component rollback app --dry-run")


@pytest.mark.core
async def test_a_dependency_that_fails_later_is_no_failed_change(user) -> None:
    await user.apply(blueprint("base", config_map("base")), component("base"))
    kubectl = await install_versions(user, dependencies=[{"name": "base"}], requeueInterval="20s")
    await user.apply(blueprint("base", '{{ fail "a typo" }}'))
    await user.until_status("Pending", "default/base")
    assert "A rollback to revision 1" in await kubectl("component rollback app --dry-run")


@pytest.mark.core
async def test_a_revision_that_breaks_later_is_rolled_back_also_after_an_edit_of_the_spec(user) -> None:
    kubectl = await install_versions(user, deployment("web", ready_after="0s"))
    await user.annotate("Deployment", "web", {"simulated/ready-after": "never"})
    await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    await user.patch("Component", "app", {"spec": {"timeout": "1h"}})
    await user.until_status("Processing", "web is not ready")
    assert "A rollback to revision 1" in await kubectl("component rollback app --dry-run")


@pytest.mark.quick
async def test_an_upgrade_that_has_only_dropped_an_object_so_far_is_rolled_back(user) -> None:
    """The operator waits for the Deployment before it prunes, and the rollback keeps the ConfigMap."""
    web = deployment("web", ready_after="0s", apply_order=-1)
    kubectl = await install_versions(user, web)
    await user.annotate("Deployment", "web", {"simulated/ready-after": "never"})
    await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    await user.set_manifests(web, config_map("b"))
    await user.until_status("Processing", "web is not ready")
    assert "A rollback to revision 2" in await kubectl("component rollback app --dry-run")
