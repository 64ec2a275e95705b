"""The commands `deploy` and `remove` with a fake of Flux. The helpers `deploy` and `deploy_git` return exit codes."""

from __future__ import annotations

from tests.component.deploy.git_source import GIT_SOURCE, URL, running_source_controller
from tests.support.artifacts import pack
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, deploy_git, packed_manifests
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import component, config_map, crd_manifest

FOREIGN_KUSTOMIZATION = """
{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: theirs},
 spec: {sourceRef: {kind: GitRepository, name: app}}}
"""


async def test_each_deploy_waits_for_the_files_that_flux_fetches_for_it(capsys):
    async with running_source_controller() as flux:
        user = flux.user
        assert await deploy_git(user, URL, "--branch", "main", "--path", "prod", "--git-secret", "login") == 0
        assert await config_map_text(user) == "{{ one }}"  # the file is not rendered as a template
        await flux.release(GIT_SOURCE, "v2", pack({"prod/a.yaml": config_map("a", text="two")}))
        assert await deploy_git(user, URL, "--branch", "main", "--path", "prod") == 0
        assert await config_map_text(user) == "two"
        assert (await user.live("GitRepository", "app"))["spec"]["secretRef"] == {"name": "login"}
        assert await deploy_git(user, "https://other.test/app", "--tag", "v9", "--path", "prod") == 1
        assert "Flux cannot fetch GitRepository default/app" in capsys.readouterr().err
        spec = (await user.live("GitRepository", "app"))["spec"]
        assert (spec["ref"], "secretRef" in spec, await config_map_text(user)) == ({"tag": "v9"}, False, "two")


async def test_after_a_switch_to_git_remove_deletes_the_old_and_the_new_source_unless_flux_uses_it():
    async with running_source_controller() as flux:
        user = flux.user
        assert await deploy(user, packed_manifests(config_map("a"))) == 0
        uid = (await user.live("ConfigMap", "a"))["metadata"]["uid"]
        assert await deploy_git(user, URL, "--tag", "v1", "--path", "prod") == 0
        assert (await user.live("ConfigMap", "a"))["metadata"]["uid"] == uid
        await user.install_crd(crd_manifest("kustomize.toolkit.fluxcd.io", "Kustomization"))
        await user.apply(FOREIGN_KUSTOMIZATION)
        assert "source of Kustomization default/theirs" in await Commands(user)("component remove app")
        assert (await user.get("Blueprint", "app"), bool(await user.get("GitRepository", "app"))) == (None, True)
        await user.delete("Kustomization", "theirs")
        await Commands(user)("component remove app")
        assert await user.get("GitRepository", "app") is None


async def test_a_source_of_somebody_else_is_not_replaced(capsys):
    async with running_source_controller() as flux:
        await flux.select(GIT_SOURCE)  # creates the GitRepository without `deploy`
        await flux.user.apply(component("app", sourceRef=GIT_SOURCE.ref, path="prod", skipTemplates=True))
        assert await deploy_git(flux.user, URL, "--tag", "v1") == 1
        assert await deploy(flux.user, packed_manifests(config_map("b"))) == 1
        printed = capsys.readouterr().err
        assert ("was not created by this command" in printed, "a source other than" in printed) == (True, True)


async def test_without_flux_nothing_is_written(user, capsys):
    assert await deploy_git(user, URL, "--tag", "v1") == 1
    assert "needs Flux's source controller" in capsys.readouterr().err
    assert await user.get("Component", "app") is None
