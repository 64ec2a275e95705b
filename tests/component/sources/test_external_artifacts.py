"""A Component whose source is an ExternalArtifact, with a published chart and values from Git."""

import asyncio
from contextlib import asynccontextmanager

import pytest
import yaml

from hooks.component.sources.flux import FETCH_REQUEST
from hooks.component.sources.flux_origins import GENERATOR_GROUP
from hooks.fakes.metacontroller.controller import CRD_RETRY_DELAY
from tests.support.artifacts import GROUP, ArtifactServer, FakeSourceController, digest_of, minimal_crd, pack
from tests.support.component.git_team import REPOSITORY, child, folder, git_team
from tests.support.component.pipeline import running_pipeline
from tests.support.component.running import running_components
from tests.support.component.user import component, config_map, crd_manifest
from tests.support.rendering import chart, in_folder
from tests.support.types import MERGE_PATCH_HEADERS

CHART = in_folder("shop", chart("shop", a=config_map("shop", text="{{ .Values.text }}")))
SPEC = {"sourceRef": {"fluxExternalArtifact": {"name": "shop"}}, "path": "shop", "valuesFiles": ["production.yaml"]}
GENERATOR = {
    "apiVersion": f"{GENERATOR_GROUP}/v1",
    "kind": "ArtifactGenerator",
    "metadata": {"name": "shop"},
    "spec": {
        "sources": [{"alias": "git", "kind": "GitRepository", "name": REPOSITORY.name}],
        "artifacts": [{"name": "shop", "copy": [{"from": "@git/values/**", "to": "@artifact/shop/"}]}],
    },
}
ARTIFACT = {
    "apiVersion": f"{GROUP}/v1",
    "kind": "ExternalArtifact",
    "metadata": {"name": "shop"},
    "spec": {"sourceRef": {"kind": "ArtifactGenerator", "name": "shop", "namespace": "default"}},
}
READY = {"type": "Ready", "status": "True", "observedGeneration": 1, "message": "Artifact is ready"}


async def set_status(user, manifest, **status):
    path = f"/apis/{manifest['apiVersion']}/namespaces/default/{manifest['kind'].lower()}s/shop/status"
    response = await user.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)
    response.raise_for_status()


async def generate(flux, values, place="externalartifact/default/shop"):
    """Writes the artifact as source-watcher does: its status has no `observedGeneration`."""
    data = pack(CHART | {"shop/production.yaml": values})
    digest = digest_of(data)
    url = flux.artifacts.put(f"/{place}/{digest[7:]}.tar.gz", data)
    await flux.user.apply(ARTIFACT)
    artifact = {"url": url, "digest": digest, "revision": f"latest@{digest}"}
    await set_status(flux.user, ARTIFACT, artifact=artifact, conditions=[READY])


async def install(flux):
    await flux.user.install_crd(crd_manifest(GENERATOR_GROUP, "ArtifactGenerator"))
    await flux.user.apply(GENERATOR)
    await set_status(flux.user, GENERATOR, conditions=[READY])
    await generate(flux, "text: one")
    await flux.user.apply(component("shop", **SPEC))
    await flux.user.until_state("Ready", "shop")
    await asyncio.sleep(CRD_RETRY_DELAY)


@asynccontextmanager
async def running_shop():
    async with running_pipeline({"apps/a.yaml": config_map("a")}) as pipeline:
        await install(pipeline.flux)
        yield pipeline


async def applied_text(user):
    return (await user.live("ConfigMap", "shop"))["data"]["text"]


@pytest.mark.core
async def test_a_new_artifact_wakes_its_component():
    async with running_shop() as pipeline:
        assert await applied_text(pipeline.user) == "one"
        await generate(pipeline.flux, "text: two")
        await asyncio.sleep(2)
        assert await applied_text(pipeline.user) == "two"
        assert "[latest@sha256:" in await pipeline.run("component tree shop")


@pytest.mark.core
async def test_a_bucket_still_wakes_its_component_although_the_crd_cannot_select_it():
    async with running_shop() as pipeline:
        for text in ("one", "two"):
            archive = pack({"a.yaml": config_map("files", text=text)})
            source = await pipeline.flux.publish("files", archive, tag=text, kind="Bucket")
            await pipeline.user.apply(component("files", sourceRef=source))
            await asyncio.sleep(2)
            assert (await pipeline.user.live("ConfigMap", "files"))["data"]["text"] == text
            await asyncio.sleep(60)


@pytest.mark.quick
async def test_an_artifact_in_the_folder_of_another_source_is_refused():
    async with running_shop() as pipeline:
        await generate(pipeline.flux, "text: two", place="externalartifact/other/shop")
        await pipeline.user.until_state("Error", "shop", "is not in the folder of this source")


@pytest.mark.core
async def test_an_older_flux_is_named_and_the_component_continues_after_its_upgrade():
    async with running_components() as cluster:
        user = cluster.user()
        await user.install_crd(minimal_crd("GitRepository"))
        await user.apply(component("shop", **SPEC))
        await user.until_state("Pending/Retrying", "shop", "install Flux 2.7 or later")
        await user.install_crd(crd_manifest(GROUP, "ExternalArtifact"))
        await generate(FakeSourceController(user, ArtifactServer(cluster.net)), "text: one")
        await user.until_state("Ready", "shop")


@pytest.mark.core
async def test_reconcile_fetches_git_and_then_asks_the_generator():
    async def answer_request():
        annotations = {}
        while FETCH_REQUEST not in annotations:
            await asyncio.sleep(1)
            annotations = await annotations_of("ArtifactGenerator")
        repository = await pipeline.user.live("GitRepository", REPOSITORY.name)
        has_commit = commit in repository["status"]["artifact"]["revision"]
        await generate(pipeline.flux, "text: two" if has_commit else "text: one")
        await set_status(pipeline.user, GENERATOR, lastHandledReconcileAt=annotations[FETCH_REQUEST])

    async def annotations_of(kind):
        return (await pipeline.user.live(kind, "shop"))["metadata"].get("annotations", {})

    async with running_shop() as pipeline:
        commit = await pipeline.push({"values/production.yaml": "text: two"})
        await asyncio.gather(pipeline.run("component reconcile shop --with-source --wait"), answer_request())
        assert await applied_text(pipeline.user) == "two"
        assert FETCH_REQUEST not in await annotations_of("ExternalArtifact")


@pytest.mark.core
async def test_why_finds_the_failing_repository_behind_a_ready_artifact():
    async with running_shop() as pipeline:
        assert await pipeline.run.root_causes("component why shop") == {}
        pipeline.flux.down.add(REPOSITORY)
        await pipeline.flux.fetch(REPOSITORY)
        assert list(await pipeline.run.root_causes("component why shop")) == ["GitRepository/repo"]


@pytest.mark.core
async def test_plan_does_not_take_the_checkout_for_the_artifact(tmp_path):
    files = folder("apps", config_map("a")) | {"shop/notes.md": "Not the chart"}
    async with git_team(tmp_path, files) as team:
        await install(team.flux)
        output = await team.plan(files | folder("apps", config_map("a"), child("shop", **SPEC)))
        assert output.says("Flux builds ExternalArtifact default/shop from this commit"), output.text


@pytest.mark.core
async def test_plan_knows_that_a_new_generator_creates_the_artifact(tmp_path):
    async with git_team(tmp_path, folder("apps", config_map("a"))) as team:
        await team.user.install_crd(crd_manifest(GENERATOR_GROUP, "ArtifactGenerator"))
        output = await team.plan(folder("apps", config_map("a"), yaml.safe_dump(GENERATOR), child("shop", **SPEC)))
        assert output.says("comes from ArtifactGenerator default/shop, which is new"), output.text


@pytest.mark.quick
def test_check_neither_renders_a_folder_of_the_same_name_nor_misses_the_generated_source(run_check):
    files = {"a.yaml": child("shop", **SPEC), "b.yaml": yaml.safe_dump(GENERATOR), "shop/notes.md": "Not the chart"}
    errors, unchecked = run_check(files)
    assert errors == []
    [text] = [text for text in unchecked if "ExternalArtifact" in text]
    assert "only the cluster has the files" in text
