"""The CRDs in a chart's folder `crds` are shared with other Components, other installers, and their objects."""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.bundles.bundle import PackedFiles
from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import OWNER_ID, SHARED_WITH_PREFIX
from tests.support.component.app import WIDGET_GROUP, AppUser, deployment, widget
from tests.support.component.commands import Commands
from tests.support.component.crds import crd_with_versions
from tests.support.component.deploying import deploy
from tests.support.component.plans import plan
from tests.support.component.rollbacks import until_rolled_back
from tests.support.component.scenarios_protection import live_uid
from tests.support.component.user import blueprint, component, config_map, crd_manifest, custom_object
from tests.support.rendering import chart

CRD = ("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}")
CHART_WITH_CRD = chart(own=widget("{{ .Release.Name }}")) | {"crds/widgets.yaml": crd_manifest(WIDGET_GROUP)}


async def install_components(user: AppUser, names: str, **spec: object) -> None:
    """Installs one Component for each letter of `names`."""
    await user.apply(blueprint("app") | {"spec": {"files": CHART_WITH_CRD}})
    for name in names:
        await user.apply(component(name, sourceRef={"blueprint": {"name": "app"}}, reapplyInterval="10m", **spec))
        await user.until_state("Ready", name)


@pytest.mark.sample(2)
@pytest.mark.parametrize("order", ["abc", "cba", "bac"])
@pytest.mark.parametrize("policy", ["IfUnowned", "Always"])
async def test_a_crd_is_kept_while_any_component_needs_it(user, order, policy) -> None:
    await install_components(user, names="abc", adoptionPolicy=policy)
    before = (await user.live(*CRD))["metadata"]
    await asyncio.sleep(700)  # longer than the reapply interval, so the owner of the CRD applies it again
    assert (await user.live(*CRD))["metadata"]["annotations"] == before["annotations"]
    for position, name in enumerate(order):
        assert await live_uid(user, *CRD) == before["uid"]
        assert [item for item in order if await user.get("Widget", item)] == list(order[position:])
        await user.delete_and_wait("Component", name)
    assert await user.get(*CRD) is None


async def test_the_remaining_component_takes_ownership_of_the_crd_and_updates_it(user) -> None:
    await install_components(user, names="ab")
    await user.delete_and_wait("Component", "a")
    new_crd = crd_manifest(WIDGET_GROUP).replace("singular: widget", "singular: thing")
    await user.apply(blueprint("app") | {"spec": {"files": CHART_WITH_CRD | {"crds/widgets.yaml": new_crd}}})
    await user.until_live(*CRD, lambda live: live["spec"]["names"]["singular"] == "thing")
    annotations = (await user.live(*CRD))["metadata"]["annotations"]
    assert annotations[OWNER_ID].endswith("/b")  # the owner is now the Component `b`
    assert not [name for name in annotations if name.startswith(SHARED_WITH_PREFIX)]  # no other Component shares it


async def test_a_chart_and_its_subchart_may_have_the_same_crd(user) -> None:
    inner = {
        "charts/a/Chart.yaml": "{apiVersion: v2, name: a, version: 1.0.0}",
        "charts/a/crds/a.yaml": crd_manifest(WIDGET_GROUP),
    }
    await user.install_files(CHART_WITH_CRD | inner)


@pytest.mark.quick
async def test_with_skip_crds_a_crd_is_neither_applied_nor_deleted(user) -> None:
    files = chart(web=deployment("web", ready_after="0s")) | {"crds/widgets.yaml": crd_manifest(WIDGET_GROUP)}
    for revision, skip in enumerate((True, False, True), 1):
        await user.install_files(files, as_revision=revision, skipCrds=skip)
        assert bool(await user.get(*CRD)) == (revision > 1)
    await user.remove()  # deletes the Component `app` and its Blueprint
    meta = (await user.live(*CRD))["metadata"]
    assert [name for name in ("finalizers", "labels") if meta.get(name)] == []


async def test_the_status_names_a_custom_resource_that_waits_for_the_other_objects_of_its_chart(user) -> None:
    await user.deploy_files(CHART_WITH_CRD | chart(web=deployment("web")))
    message = await user.until_status("Processing", "because this Component defines the kind: Widget default/app")
    assert "annotate the unready object with component-operator.cs.sap.com/apply-order=1" in message


def with_crd(*versions: str, **templates: str) -> dict[str, str]:
    return chart(a=config_map("a"), **templates) | {"crds/widgets.yaml": crd_with_versions(*versions)}


async def versions(user: AppUser) -> list[str]:
    return [version["name"] for version in (await user.live(*CRD))["spec"]["versions"]]


@pytest.mark.parametrize("comes_first", [True, False], ids=["installed before", "replaced later"])
async def test_the_crd_of_another_installer_is_neither_overwritten_nor_deleted(user, comes_first) -> None:
    if not comes_first:
        await user.install_files(with_crd("v1"), reapplyInterval="10s", requeueInterval="5s")
    await user.apply(crd_with_versions("v2", "v1"))
    await user.deploy_files(with_crd("v1"), reapplyInterval="10s", requeueInterval="5s")
    await asyncio.sleep(30)
    await user.until_status("Ready", f"are left as another installer has written them: {CRD[1]}")
    await user.remove()
    assert await versions(user) == ["v2", "v1"]
    assert not (await user.live(*CRD))["metadata"].get("finalizers")


async def test_an_equal_crd_of_another_installer_is_used_without_a_remark(user) -> None:
    await user.apply(crd_with_versions("v1"))
    await user.install_files(with_crd("v1", own=widget("own")))
    assert "installer" not in await user.message()
    assert OWNER_ID not in (await user.live(*CRD))["metadata"].get("labels", {})


@pytest.mark.parametrize("instance", ["foreign", "own", None])
async def test_a_dropped_crd_is_kept_while_it_has_objects_and_the_upgrade_finishes(user, instance) -> None:
    own = {"own": widget("w")} if instance == "own" else {}
    await user.install_files(with_crd("v1", **own))
    if instance == "foreign":
        await user.apply(widget("w"))
    await user.install_files(chart(a=config_map("a"), **own), as_revision=2)
    await asyncio.sleep(60)
    assert bool(await user.get(*CRD)) == bool(instance)
    assert CRD[0] not in [item["kind"] for item in (await user.status())["inventory"]]


async def test_a_stored_version_without_objects_does_not_stop_an_upgrade(user) -> None:
    await user.install_files(with_crd("v1"))
    await user.install_files(with_crd("v2"), as_revision=2)
    assert (await versions(user), (await user.live(*CRD))["status"]["storedVersions"]) == (["v2"], ["v2"])
    await user.install_files(with_crd("v3", "v2"), as_revision=3)
    assert await versions(user) == ["v3", "v2"]


async def test_a_stored_version_with_objects_stops_an_upgrade_and_the_crd_stays_as_it_is(user) -> None:
    await user.install_files(with_crd("v1"))
    await user.apply(widget("w"))
    await user.deploy_files(with_crd("v2"))
    await user.until_status("Error", "existing objects may be stored")
    assert await versions(user) == ["v1"]


async def test_the_previews_say_what_happens_to_crds(user) -> None:
    async def preview(files):
        return await plan(user, blueprint("app") | {"spec": {"files": files}})

    await user.install_files(with_crd("v1"))
    output = await preview(with_crd("v2"))
    assert (output.code, output.verbs) == (0, {CRD[1]: "change"})
    assert output.says("first removes an unused version")
    await user.apply(widget("w"))
    assert (await preview(with_crd("v2"))).says("existing objects may be stored")
    output = await preview(chart(a=config_map("a")))
    assert (output.code, output.verbs) == (0, {CRD[1]: "orphan"})
    assert output.says("is kept for the objects of its kind")
    await user.apply(crd_with_versions("v2", "v1"))
    output = await preview(with_crd("v3", "v1"))
    assert (output.code, output.verbs) == (0, {})
    assert output.says("are left as another installer has written them")


async def test_remove_foresees_that_foreign_objects_block_the_deletion_of_a_crd(user) -> None:
    files = {path: text.encode() for path, text in with_crd("v1").items()}
    assert await deploy(user, PackedFiles("chart", files)) == 0
    await user.apply(widget("w"))
    for options in ("--dry-run", ""):
        with pytest.raises(CommandError, match="nothing was deleted, because Widget default/w does not belong"):
            await Commands(user)(f"component remove app {options}")
    assert "deletionTimestamp" not in (await user.live("Component", "app"))["metadata"]


async def test_remove_names_a_blocking_object_of_each_kind(user) -> None:
    kinds = ("Gadget", "Widget")
    files = chart(a=config_map("a")) | {f"crds/{kind}.yaml": crd_manifest(WIDGET_GROUP, kind) for kind in kinds}
    assert await deploy(user, PackedFiles("chart", {path: text.encode() for path, text in files.items()})) == 0
    for kind in kinds:
        await user.apply(custom_object(WIDGET_GROUP, "mine", kind))
    with pytest.raises(CommandError) as error:
        await Commands(user)("component remove app")
    printed = str(error.value.message.fitted())
    assert [printed.count(f"{kind} default/mine does not belong") for kind in kinds] == [1, 1]


async def test_deploy_says_that_a_dropped_crd_is_kept(user, capsys) -> None:
    for files in (with_crd("v1"), chart(a=config_map("a"))):
        assert await deploy(user, PackedFiles("chart", {path: text.encode() for path, text in files.items()})) == 0
        await user.apply(widget("w"))
    output = capsys.readouterr()
    assert f"no longer has the CRD {CRD[1]}, but it is kept" in output.err
    assert "Removed" not in output.out


CRD_AS_TEMPLATE = '{{ .Files.Get "crds/widgets.yaml" }}'
LOOKUP_OF_CRD = f'lookup "apiextensions.k8s.io/v1" "{CRD[0]}" "" "{CRD[1]}"'
NEEDS_OWN_API = {
    "check": f'{{{{ if not (.Capabilities.APIVersions.Has "{WIDGET_GROUP}/v1") }}}}{{{{ fail "none" }}}}{{{{ end }}}}',
    "lookup": f'{{{{ $_ := lookup "{WIDGET_GROUP}/v1" "Widget" "default" "other" }}}}',
}


async def test_a_lookup_finds_no_metadata_of_helm_on_a_crd_from_the_folder(user) -> None:
    """If Kong's chart finds that metadata, it renders the CRD as a template too."""
    release = f'{{{{ {LOOKUP_OF_CRD} | dig "metadata" "annotations" "meta.helm.sh/release-name" "none" }}}}'
    for revision in (1, 2):
        shown = config_map(f"shown-{revision}").replace("hello", release)
        await user.install_files(with_crd("v1", shown=shown), as_revision=revision)
    assert (await user.live("ConfigMap", "shown-2"))["data"] == {"text": "none"}


@pytest.mark.parametrize("skip", [True, False])
async def test_a_template_may_render_a_crd_of_the_folder(user, skip) -> None:
    await user.install_files(with_crd("v1", crd=CRD_AS_TEMPLATE), skipCrds=skip)
    assert await versions(user) == ["v1"]


async def test_such_a_template_does_not_overwrite_the_crd_of_another_installer(user) -> None:
    await user.apply(crd_with_versions("v2", "v1"))
    await user.install_files(with_crd("v1", crd=CRD_AS_TEMPLATE))
    assert await versions(user) == ["v2", "v1"]


@pytest.mark.parametrize("need", NEEDS_OWN_API)
async def test_templates_may_need_the_api_that_the_folder_defines(user, need) -> None:
    files = with_crd("v1", own=f"{NEEDS_OWN_API[need]}\n{widget('own')}")
    await user.deploy_files(files, skipCrds=True)
    await user.until_status("Error", "templates/own.yaml, line 1")
    await user.deploy_files(files, skipCrds=False)
    await user.until_state("Ready", "app")
    assert await user.get("Widget", "own")


async def test_the_api_of_a_subchart_counts_only_if_the_subchart_is_enabled(user) -> None:
    files = chart(a=config_map("a"), check=NEEDS_OWN_API["check"])
    dependency = "{name: inner, version: 1.0.0, condition: inner.enabled}"
    files["Chart.yaml"] = f"{{apiVersion: v2, name: app, version: 1.0.0, dependencies: [{dependency}]}}"
    files["charts/inner/Chart.yaml"] = "{apiVersion: v2, name: inner, version: 1.0.0}"
    files["charts/inner/crds/widgets.yaml"] = crd_with_versions("v1")
    await user.deploy_files(files, values={"inner": {"enabled": False}})
    await user.until_status("Error", "line 1: none")
    await user.deploy_files(files, values={"inner": {"enabled": True}})
    await user.until_state("Ready", "app")


async def test_a_crd_that_serves_no_version_does_not_block_the_removal(user) -> None:
    retired = crd_with_versions("v1").replace("served: true", "served: false")
    await user.install_files(chart(a=config_map("a")) | {"crds/widgets.yaml": retired})
    await user.remove()
    assert not (await user.live(*CRD))["metadata"].get("finalizers")


@pytest.mark.parametrize("folder", ["crds", "templates"])
@pytest.mark.parametrize("is_used", [True, False])
async def test_a_rollback_deletes_a_new_crd_unless_it_has_objects(user, folder, is_used) -> None:
    old = chart(a=config_map("a"))
    new = old | {f"{folder}/widgets.yaml": crd_with_versions("v1")}
    for revision, files in enumerate((old, new), 1):
        await user.install_files(files, as_revision=revision, rollback={"history": 3})
    if is_used:
        await user.apply(widget("other"))
    preview = " ".join((await Commands(user)("component rollback app --no-wait")).split())
    assert f"{'orphan' if is_used else 'delete'} CustomResourceDefinition widgets." in preview
    await until_rolled_back(user, state="Pending")
    assert not (await user.status()).get("unconfirmed")
    assert bool(await live_uid(user, *CRD)) == is_used


@pytest.mark.parametrize("ends_with", ["upgrade", "deletion"])
async def test_skip_crds_keeps_a_crd_that_the_chart_has_already_dropped(user, ends_with) -> None:
    without_crd = chart(settings=config_map("settings"))
    await user.install_files(without_crd | {"crds/widgets.yaml": crd_manifest(WIDGET_GROUP)})
    await user.deploy_files(chart(refused=config_map("Not_Valid")))
    await user.until_status("Error")
    if ends_with == "upgrade":
        await user.deploy_files(without_crd, skipCrds=True)
        await user.until_status("Ready")
    else:
        await user.patch("Component", "app", {"spec": {"skipCrds": True}})
        await user.remove()
    assert "deletionTimestamp" not in (await user.live(*CRD))["metadata"]
