"""A Component with `spec.profile`, as the operator and the commands see it."""

import pytest
import yaml

from hooks.cli.bundles.bundle import PackedFiles
from tests.support.artifacts import ArtifactServer, FakeSourceController, pack
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.rollbacks import claim, config_map_text, history_secrets
from tests.support.component.user import config_map
from tests.support.pages import REPO_ROOT

PROFILE = {"profile": "recommended-v1"}
FLAG = ("--profile", "recommended-v1")
TEMPLATE = PackedFiles("templates", {"a.yaml": config_map("a", text="{{ add 1 2 }}x").encode()})


def component_of_the_git_guide():
    page = (REPO_ROOT / "docs/reference/component-operator/spec.md").read_text()
    _, component = yaml.safe_load_all(page.partition("# podinfo.yaml\n")[2].partition("```")[0])
    return component


async def spec_of_app(user):
    return (await user.live("Component", "app"))["spec"]


@pytest.mark.core
async def test_the_component_of_the_git_guide_has_one_more_line_and_can_be_rolled_back(cluster, user):
    component = component_of_the_git_guide()
    assert (list(component["spec"]), component["metadata"]) == (["sourceRef", "path", "profile"], {"name": "podinfo"})
    flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()

    async def commit(tag):
        await flux.publish("podinfo", pack({"kustomize/a.yaml": config_map("a", text=f"{{{{ {tag}")}), tag)
        await user.apply(component)
        await user.until_live("ConfigMap", "a", lambda found: found["data"]["text"] == f"{{{{ {tag}")
        await user.until_state("Ready", "podinfo")

    await commit("v1")
    await commit("v2")
    await Commands(user)("component rollback podinfo")
    assert await config_map_text(user) == "{{ v1"


@pytest.mark.core
async def test_data_is_deleted_only_after_a_confirmation(user):
    await user.install(config_map("a"), claim("first"), claim("second"), **PROFILE)
    await user.install(config_map("a"), claim("second"), as_revision=2, **PROFILE)
    await user.delete("Component", "app")
    await user.until_status("Deleting/DeletionBlocked", "confirm")
    await user.clock.sleep(300)
    for name in ("first", "second"):
        assert "deletionTimestamp" not in (await user.live("PersistentVolumeClaim", name))["metadata"]
    await Commands(user)("component confirm app --yes")
    await user.until_gone("Component", "app")


async def test_a_component_without_data_is_deleted_without_a_question(user):
    await user.install(config_map("a"), **PROFILE)
    await user.remove()
    assert await user.get("ConfigMap", "a") is None


async def test_replacing_the_separate_settings_by_the_profile_writes_nothing(user):
    settings = {"skipTemplates": True, "bundledHealthChecks": True, "rollback": {"history": 5, "automatic": False}}
    await user.install(config_map("a", text="{{ a"), postBuild={"syntax": "Flux"}, **settings)
    before = await user.live("ConfigMap", "a")
    await user.patch("Component", "app", {"spec": dict.fromkeys([*settings, "postBuild"]) | PROFILE})
    await user.until_live("Component", "app", lambda found: found["status"].get("appliedGeneration") == 2)
    assert await user.live("ConfigMap", "a") == before
    assert len(await history_secrets(user)) == 1


@pytest.mark.core
async def test_deploy_leaves_the_settings_to_the_profile_unless_an_option_differs(user):
    files = packed_manifests(config_map("a"))
    assert await deploy(user, files, *FLAG) == 0
    assert sorted(await spec_of_app(user)) == ["digest", "profile", "sourceRef"]
    for flags, expected in (
        ("", None),
        ("--history 0", {"history": 0}),
        ("", {"history": 0}),
        ("--auto-rollback", {"history": 5, "automatic": True}),
    ):
        assert await deploy(user, files, *flags.split()) == 0
        spec = await spec_of_app(user)
        assert (spec["profile"], spec.get("rollback")) == ("recommended-v1", expected), flags
        assert bool(await history_secrets(user)) is (expected != {"history": 0})


@pytest.mark.quick
async def test_deploy_renders_templates_in_spite_of_the_profile_and_does_not_drop_them_silently(user, capsys):
    assert await deploy(user, packed_manifests(config_map("a", text="{{ a")), *FLAG) == 0
    assert await deploy(user, packed_manifests(config_map("a", text="{{ b"))) == 0
    assert await deploy(user, TEMPLATE, "--templates") == 0
    assert await config_map_text(user) == "3x"
    assert await deploy(user, TEMPLATE._replace(literal=True)) == 1
    assert "the last run rendered the files as templates" in capsys.readouterr().err


@pytest.mark.quick
async def test_deploy_refuses_manifests_that_the_profile_would_leave_out(user, capsys):
    manifest = b'{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "b"}}'
    files = PackedFiles("files", {"a.yaml": config_map("a").encode(), "b.json": manifest}, literal=True)
    assert await deploy(user, files) == 0
    assert await deploy(user, files, *FLAG) == 2
    assert "reads only .yaml and .yml: b.json. To apply such a file, rename it" in capsys.readouterr().err
    assert "profile" not in await spec_of_app(user)
    listed = files._replace(files=files.files | {"kustomization.yaml": b"resources: [a.yaml, b.json]"})
    assert await deploy(user, listed, *FLAG) == 0
    assert await user.get("ConfigMap", "b")


async def test_the_printed_manifests_have_only_the_profile(user, capsys):
    assert await deploy(user, packed_manifests(config_map("a")), *FLAG, "-o", "yaml") == 0
    _, component = yaml.safe_load_all(capsys.readouterr().out)
    assert sorted(component["spec"]) == ["digest", "profile", "sourceRef"]


@pytest.mark.core
def test_check_reads_the_files_as_the_operator_does(run_check):
    component = component_of_the_git_guide()
    component["spec"]["postBuild"] = {"substitute": {"KNOWN": "1"}}
    files = {"podinfo.yaml": yaml.safe_dump(component), "kustomize/a.yaml": config_map("a", text="{{ a")}
    assert run_check(files, ".")[0] == []
    [error], _ = run_check({"kustomize/a.yaml": config_map("a", text="${UNKNOWN}")}, ".")
    assert "UNKNOWN, which is not set" in error


async def test_reconcile_says_at_once_that_its_revision_is_not_that_of_the_history(user):
    await user.install(config_map("a"), **PROFILE)
    for revision, has_note in (("1", True), ("2", False)):
        output = await Commands(user).run(f"component reconcile app --revision {revision} --timeout 1s")
        assert ("of the history, use rollback" in output.stderr) is has_note
