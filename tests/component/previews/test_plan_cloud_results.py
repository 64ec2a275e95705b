"""A plan says "would be Ready" exactly if the cloud objects get there without anybody's help."""

import json

import pytest
import yaml

from hooks.common.kube_types.tool_keys import FLUX_KUSTOMIZATION
from hooks.component.model.names import APPLY_ORDER, CONFIRM
from tests.support.component.cloud_objects import (
    BOOT_DISK,
    NETWORK,
    PROJECT,
    cloud_manifest,
    disk,
    running_both_operators,
    schedule,
    server,
)
from tests.support.component.commands import Commands, fake_host
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.user import blueprint, component, config_map

DISK = "BlockStorage default/data"
ASKING = {"ARUBA_CONFIRM_DELETION": "true"}
ONLY_DISKS = {"kinds": ("BlockStorage",)}
ORPHANED = {"arubacloud.com/delete-policy": "orphan"}


async def plan(platform, tmp_path, *manifests, options=""):
    """Returns the plan as data, and its text in one line."""
    texts = (item if isinstance(item, str) else json.dumps(item) for item in manifests)
    (tmp_path / "all.yaml").write_text("\n---\n".join(texts))
    environ = platform.system.environ | {"COMPONENT_PRUNE": "automatic"}
    commands = Commands(platform.user, fake_host(platform.system.net, environ))
    line = f"component plan -f {tmp_path} {options}"
    data, text = await commands.run(f"{line} -o json"), await commands.run(line)
    return json.loads(data.stdout), " ".join(text.stdout.split())


async def apply_and_wait(platform, *manifests):
    await platform.user.apply(*manifests)
    await platform.system.until(platform.system.all_active)


@pytest.mark.core
@pytest.mark.parametrize("cause", ["none", "applied by Flux", "variable", "installed setting"])
async def test_a_plan_says_that_the_operator_asks_before_it_prunes_data(tmp_path, cause):
    volume = yaml.safe_load(disk())
    if cause == "applied by Flux":
        volume["metadata"]["labels"] = dict(zip(FLUX_KUSTOMIZATION, ("flux-system", "apps"), strict=True))
    async with running_both_operators(environ=ASKING if cause == "variable" else {}, **ONLY_DISKS) as platform:
        await apply_and_wait(platform, PROJECT, volume)
        if cause == "installed setting":
            metadata = {"name": "aruba", "labels": {"app.kubernetes.io/part-of": "aruba-cloud-operator"}}
            settings = {"metadata": metadata, "data": {"confirm-deletion": "true"}}
            await platform.user.apply({"apiVersion": "v1", "kind": "ConfigMap"} | settings)

        data, text = await plan(platform, tmp_path, PROJECT, options="--prune")

    asks = cause != "none"
    assert (data["succeeds"], data["risks"]) == (True, {"holdsData" if asks else "deletesData": [DISK]})
    assert data["aruba"]["changes"][0].get("afterConfirmation", False) == asks
    assert (f"asks for a confirmation before it deletes {DISK}" in text) == asks
    assert text.endswith("1 of 2 objects would be Ready or gone, and 1 only after a confirmation.") == asks


@pytest.mark.core
async def test_a_component_is_ready_only_after_the_answer_to_the_cloud_operator(tmp_path):
    async with running_both_operators(environ=ASKING, **ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk())

        data, text = await plan(platform, tmp_path, blueprint("app", PROJECT), component("app"))

        assert data["risks"] == {"holdsData": [DISK]}
        assert text.endswith("would be Ready, but only after you confirm the deletions in the cloud")
        await platform.deploy(PROJECT, state="Processing")
        await platform.system.until_reason("BlockStorage", "data", "ConfirmationRequired")


@pytest.mark.core
async def test_a_plan_expects_no_second_question_after_a_confirmation_on_the_component(tmp_path):
    async with running_both_operators(environ=ASKING, **ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk())
        uid = (await platform.user.live("BlockStorage", "data"))["metadata"]["uid"]
        confirmed = component("app")
        confirmed["metadata"]["annotations"] = {CONFIRM: f"BlockStorage/default/data@{uid[-8:]}"}

        data, _ = await plan(platform, tmp_path, blueprint("app", PROJECT), confirmed)

    assert data["risks"] == {"deletesData": [DISK]}


@pytest.mark.core
async def test_remove_expects_no_question_of_the_cloud_operator():
    async with running_both_operators(environ=ASKING, **ONLY_DISKS) as platform:
        await deploy(platform.user, packed_manifests(PROJECT, disk()))
        commands = Commands(platform.user, fake_host(platform.system.net, platform.system.environ))
        text = await commands("component remove app --dry-run")
    assert "2 to destroy" in text
    assert "confirmation" not in text


@pytest.mark.quick
async def test_a_plan_fails_if_a_wanted_object_is_deleted_with_its_owner(tmp_path):
    async with running_both_operators(**ONLY_DISKS) as platform:
        await apply_and_wait(platform, PROJECT, disk())

        data, text = await plan(platform, tmp_path, disk(), options="--prune")

    assert (data["succeeds"], data["risks"]) == (False, {"deletesData": [DISK]})
    assert f"! {DISK} would be Deleted, not Ready It is deleted together with Project default/shop" in text


@pytest.mark.core
async def test_a_plan_says_that_a_schedule_loses_its_kept_source(tmp_path):
    async with running_both_operators() as platform:
        await apply_and_wait(platform, PROJECT, disk("data", ORPHANED))
        await platform.user.apply(schedule())

        data, text = await plan(platform, tmp_path, PROJECT, schedule(), options="--prune")
        assert not data["succeeds"]
        assert f"nightly would be Pending, not Ready It creates no more copies, because its source {DISK}" in text

        data, text = await plan(platform, tmp_path, disk("data", ORPHANED), options="--delete")
        assert data["succeeds"]
        assert f"BackupSchedule default/nightly creates no more copies, because {DISK} is deleted" in text

        _, text = await plan(platform, tmp_path, PROJECT, options="--prune")
        assert "no more copies" not in text


def in_wave(manifest, wave):
    parsed = yaml.safe_load(manifest)
    parsed["metadata"]["annotations"] = {APPLY_ORDER: str(wave)}
    return yaml.safe_dump(parsed)


WAITING = (*NETWORK[1:], BOOT_DISK, server())
"""Objects that wait for the Project, directly or through others."""
APP = (blueprint("app", *WAITING), component("app"))


@pytest.mark.core
@pytest.mark.parametrize(
    ("files", "succeeds"),
    [
        pytest.param((*APP, blueprint("base", PROJECT), component("base")), True, id="another Component"),
        pytest.param((blueprint("app", *WAITING, PROJECT), component("app")), True, id="the same wave"),
        pytest.param((*APP, PROJECT), True, id="no Component"),
        pytest.param((blueprint("app", *WAITING, in_wave(PROJECT, 1)), component("app")), False, id="a later wave"),
        pytest.param(
            (*APP, blueprint("base", PROJECT), component("base", dependencies=[{"name": "app"}])),
            False,
            id="a Component that depends on it",
        ),
        pytest.param(
            (*APP, blueprint("base", cloud_manifest("Project", "other"), config_map("a")), component("base")),
            False,
            id="nobody",
        ),
    ],
)
async def test_a_plan_succeeds_if_it_creates_a_missing_reference_in_time(tmp_path, files, succeeds):
    async with running_both_operators(kinds=("CloudServer",)) as platform:
        await platform.user.apply(*APP)
        await platform.system.until_reason("CloudServer", "shop", "WaitingForReferences")
        await platform.user.clock.sleep(20)

        data, text = await plan(platform, tmp_path, *files)

        assert (data["succeeds"], "Would wait for" not in text) == (succeeds, succeeds), text
        await platform.user.apply(*files)
        await platform.user.clock.sleep(60)
        assert ((await platform.user.status())["state"] == "Ready") == succeeds
