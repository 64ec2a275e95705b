"""An adopted firewall rule asks when its object is removed alone, and stays when its whole stack is handed back."""

import asyncio

import pytest
import yaml

from hooks.component.model.names import DELETE_ORDER
from tests.support.component.cloud_objects import NETWORK, PlatformTeam, running_both_operators, security_rule
from tests.support.component.commands import Commands, fake_host
from tests.support.component.user import blueprint, component

KINDS = ("SecurityRule", "Subnet")


async def adopted_stack(team: PlatformTeam) -> list[dict]:
    """Leaves a network with a rule in the cloud, and returns the manifests that adopt it. The rule is the last."""
    manifests = [yaml.safe_load(text) for text in (*NETWORK, security_rule())]
    await team.user.apply(*manifests)
    await team.system.until(team.system.all_active)
    for item in manifests:
        found = (await team.system.status(item["kind"], "shop"))["resourceID"]
        item["metadata"]["annotations"] = {
            "arubacloud.com/resource-id": found,
            "arubacloud.com/adoption-policy": "always",
        }
    await team.system.annotate("Project", "shop", delete_policy="orphan")
    await team.system.delete("Project", "shop")
    await team.system.until(team.system.all_gone)
    return manifests


def as_text(manifests: list[dict]) -> list[str]:
    return [yaml.safe_dump(item) for item in manifests]


async def has_rule(team: PlatformTeam) -> bool:
    return "SecurityRule" in await team.cloud_kinds()


@pytest.mark.core
@pytest.mark.parametrize(("answer", "remains"), [("--yes", False), ("--keep", True)])
async def test_a_component_shows_and_answers_the_question_about_a_removed_rule(answer, remains):
    async with running_both_operators(prune="", kinds=KINDS) as team:
        *network, rule = as_text(await adopted_stack(team))
        await team.deploy(*network, rule)
        await team.deploy(*network, state="Processing")
        await team.user.until_state("Processing", "app", "still allows its traffic", within=120)
        assert "kubectl aruba confirm securityrule/shop" in (await Commands(team.user).run("component why app")).stdout
        assert await has_rule(team)
        assert "To delete SecurityRule default/shop" in await Commands(team.user)(f"component confirm app {answer}")
        await team.user.until_state("Ready", "app", within=120)
        assert await has_rule(team) == remains


@pytest.mark.core
async def test_a_plan_says_that_a_removed_rule_asks(tmp_path):
    async with running_both_operators(prune="", kinds=KINDS) as team:
        *network, rule = as_text(await adopted_stack(team))
        await team.deploy(*network, rule)
        source = (await team.user.live("Component", "app"))["spec"]["sourceRef"]["blueprint"]["name"]
        (tmp_path / "source.yaml").write_text(yaml.safe_dump(blueprint(source, *network)))
        commands = Commands(team.user, fake_host(team.system.net, team.system.environ))
        output = await commands.run(f"component plan -f {tmp_path}/source.yaml")
        assert "it asks whether to delete or keep" in output.stdout


async def test_a_parent_answers_for_a_deleted_child_whose_rule_is_in_a_group_that_remains():
    async with running_both_operators(prune="", kinds=KINDS) as team:
        *network, rule = as_text(await adopted_stack(team))
        await team.user.apply(blueprint("rules", rule))
        await team.deploy(*network, yaml.safe_dump(component("rules")))
        await team.deploy(*network, state="Processing")
        await team.system.until_reason("SecurityRule", "shop", "ConfirmationRequired")
        await asyncio.sleep(60)
        await Commands(team.user)("component confirm app --yes")
        await team.user.until_state("Ready", "app", within=120)
        assert not await has_rule(team)


@pytest.mark.core
@pytest.mark.parametrize("removal", ["deletion", "commit"])
async def test_a_rule_is_kept_without_a_question_if_its_group_follows_in_a_later_wave(removal):
    async with running_both_operators(prune="", kinds=KINDS) as team:
        manifests = await adopted_stack(team)
        manifests[-1]["metadata"]["annotations"][DELETE_ORDER] = "-1"
        await team.deploy(*as_text(manifests))
        await (team.remove() if removal == "deletion" else team.deploy(*as_text(manifests[:1])))
        assert await team.system.list("SecurityRule") == await team.system.calls(method="DELETE") == []


@pytest.mark.core
async def test_a_rule_is_kept_without_a_question_if_the_component_of_its_group_waits_for_its_deletion():
    async with running_both_operators(prune="", kinds=KINDS) as team:
        *network, rule = as_text(await adopted_stack(team))
        await team.deploy(*network, name="net")
        await team.deploy(rule, dependencies=[{"name": "net"}])
        await team.user.delete("Component", "app")
        await team.system.until_reason("SecurityRule", "shop", "ConfirmationRequired")
        await asyncio.sleep(20)
        assert await team.system.list("SecurityRule")
        await team.remove("net")
        assert await team.system.objects() == await team.system.calls(method="DELETE") == []
