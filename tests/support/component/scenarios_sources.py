"""Scenarios about the sources of Flux and HTTP sources, on any API server.

Each has names of its own, so they can run at the same time. `cs10` is scenario 10 of tests/component/scenarios.md.
"""

from __future__ import annotations

import tarfile
from functools import partial

from starlette.responses import Response

from hooks.common.kube_types.conditions import conditions_by_type
from hooks.component.model.source_revisions import short_revision
from tests.support.artifacts import KINDS, FakeSourceController, Repository, chart_version, pack, tar_entry
from tests.support.component.user import component, config_map
from tests.support.types import Object


def config_map_archive(name: str, text: str = "one") -> bytes:
    return pack({"map.yaml": config_map(name, text=text)})


def tagged_archive(source: Repository, tag: str) -> bytes:
    """Returns an archive with a folder of the source's name. Its ConfigMap has the tag as its text."""
    name = source.name
    if source.kind != "HelmChart":
        return pack({f"{name}/map.yaml": config_map(name, text=tag)})
    chart = f"{{apiVersion: v2, name: {name}, version: {chart_version(tag)}}}"
    return pack({f"{name}/Chart.yaml": chart, f"{name}/templates/map.yaml": config_map(name, text=tag)})


async def until_applied(
    flux: FakeSourceController, name: str, text: str = "one", revision: int = 1, within: float = 60.0
) -> Object:
    """Waits until a revision of the Component is Ready, and checks its ConfigMap. Returns the status."""
    status: Object = {}

    async def ready() -> bool:
        status.update((await flux.user.live("Component", name)).get("status", {}))
        return (status.get("state"), status.get("revision")) == ("Ready", revision)

    await flux.user.until(ready, within)
    assert (await flux.user.live("ConfigMap", name))["data"] == {"text": text}
    return status


async def deploy_from_git(flux: FakeSourceController, name: str) -> None:
    await flux.user.apply(component(name, sourceRef=await flux.publish(name, config_map_archive(name))))
    await until_applied(flux, name)


async def source_comes_later(flux: FakeSourceController) -> None:
    for kind, (ref_field, _plural, _spec) in KINDS.items():
        name = f"cs10-{kind.lower()}"
        await flux.user.apply(component(name, sourceRef={ref_field: {"name": name}}, path=name))
        await flux.user.until_state("Pending/Retrying", name, f"{kind} default/{name} does not exist")
        await flux.publish(name, tagged_archive(Repository(name, kind), "v1"), kind=kind)
        await until_applied(flux, name, text="v1")


async def ready_for_an_older_spec(flux: FakeSourceController) -> None:
    ref = await flux.publish("cs11", config_map_archive("cs11"))
    await flux.user.patch("GitRepository", "cs11", {"spec": {"ref": {"branch": "next"}}})
    await flux.set_status("cs11", observedGeneration=2)
    await flux.user.apply(component("cs11", sourceRef=ref))
    await flux.user.until_state("Pending/Retrying", "cs11", "has generation 2, but its Ready condition is for 1")
    await flux.publish("cs11", config_map_archive("cs11"))
    await until_applied(flux, "cs11")


async def no_artifact(flux: FakeSourceController) -> None:
    ref = await flux.publish("cs12", config_map_archive("cs12"))
    await flux.set_status("cs12", artifact={"url": "", "revision": ""})
    await flux.user.apply(component("cs12", sourceRef=ref))
    await flux.user.until_state("Pending/Retrying", "cs12", "no status.artifact.url and no status.artifact.revision")
    await flux.set_status("cs12", artifact=None)
    await flux.user.until_state("Pending/Retrying", "cs12", "GitRepository default/cs12 has no status.artifact:")


async def flux_is_installed_after_the_component(flux: FakeSourceController) -> None:
    """Installs Flux. All other scenarios expect it."""
    await flux.user.apply(component("cs13", sourceRef={"fluxGitRepository": {"name": "cs13"}}))
    await flux.user.until_state("Pending/Retrying", "cs13", "has no kind GitRepository")
    await flux.install()
    await flux.publish("cs13", config_map_archive("cs13"))
    await until_applied(flux, "cs13")


async def no_such_folder(flux: FakeSourceController) -> None:
    await flux.user.apply(
        component("cs14", sourceRef=await flux.publish("cs14", config_map_archive("cs14")), path="nowhere")
    )
    assert "spec.path" in await flux.user.until_state("Error/Error", "cs14", "nowhere")


async def pinned_revision(flux: FakeSourceController) -> None:
    source = Repository("cs15")
    for tag in ("v1", "v2"):
        await flux.release(source, tag, config_map_archive("cs15", tag))
    await flux.select(source, "v2")
    wanted = flux.revision(source, "v2")
    await flux.select(source, "v1")
    await flux.user.apply(component("cs15", sourceRef=source.ref, revision=wanted))
    text = f"spec.revision is {wanted}, but the source has {flux.revision(source, 'v1')}"
    await flux.user.until_state("Pending/Retrying", "cs15", text)
    await flux.select(source, "v2")
    await until_applied(flux, "cs15", text="v2")


async def deleted_while_pinned(flux: FakeSourceController) -> None:
    await deploy_from_git(flux, "cs16")
    await flux.user.patch("Component", "cs16", {"spec": {"digest": "sha256:0"}})
    await flux.user.until_state("Pending/Retrying", "cs16", "spec.digest is sha256:0, but the source has sha256:")
    await flux.user.delete_and_wait("Component", "cs16")
    assert await flux.user.get("ConfigMap", "cs16") is None


async def new_version(flux: FakeSourceController, within: float = 60.0) -> None:
    await deploy_from_git(flux, "cs17")
    await flux.publish("cs17", config_map_archive("cs17", "two"), "v2")
    status = await until_applied(flux, "cs17", text="two", revision=2, within=within)
    assert status["lastAppliedRevision"] == flux.revision(Repository("cs17"), "v2")


async def annotated_source(flux: FakeSourceController) -> None:
    await deploy_from_git(flux, "cs18")
    await flux.user.patch("GitRepository", "cs18", {"metadata": {"annotations": {"touched": "now"}}})
    await until_applied(flux, "cs18", revision=2)


async def other_namespace(flux: FakeSourceController) -> None:
    ref = await flux.publish("cs19", config_map_archive("cs19"), namespace="kube-system")
    await flux.user.apply(component("cs19", sourceRef=ref))
    await until_applied(flux, "cs19")
    await flux.publish("cs19", config_map_archive("cs19", "two"), "v2", namespace="kube-system")
    await until_applied(flux, "cs19", text="two", revision=2)


async def file_behind_a_url(flux: FakeSourceController, interval: str = "1s", within: float = 60.0) -> None:
    """With the short `spec.requeueInterval`, a run in real time does not wait for the poll of URLs every 30 s."""
    user, artifacts = flux.user, flux.artifacts
    url = artifacts.put("/cs20", config_map_archive("cs20"), etag='"1"')
    await user.apply(component("cs20", sourceRef={"httpRepository": {"url": url}}, requeueInterval=interval))
    await until_applied(flux, "cs20")
    artifacts.put("/cs20", config_map_archive("cs20", "two"), etag='"2"')
    assert (await until_applied(flux, "cs20", text="two", revision=2, within=within))["lastAppliedRevision"] == '"2"'
    del artifacts.answers["/cs20"]
    await user.until_state("Error/Error", "cs20", "the server answered 404")
    artifacts.put("/cs20", config_map_archive("cs20"))
    await user.until_state("Error/Error", "cs20", "no header ETag")
    assert artifacts.downloads.count("/cs20") == 2  # once for each ETag


async def dangerous_paths(flux: FakeSourceController) -> None:
    await deploy_from_git(flux, "cs21")
    before = await flux.user.live("ConfigMap", "cs21")
    for number, bad in enumerate(
        (tar_entry("link", type=tarfile.SYMTYPE, linkname="/etc"), tar_entry("/x"), tar_entry("../x"))
    ):
        await flux.publish("cs21", pack({"map.yaml": config_map("cs21", text="bad")}, bad), f"bad{number}")
        await flux.user.until_state("Error/Error", "cs21", f"GitRepository default/cs21: '{bad.name}' in the archive")
    assert await flux.user.live("ConfigMap", "cs21") == before


async def deploy_tag(flux: FakeSourceController, source: Repository, **spec: object) -> None:
    await flux.release(source, "v1", tagged_archive(source, "v1"))
    await flux.select(source, "v1")
    await flux.user.apply(component(source.name, sourceRef=source.ref, path=source.name, **spec))
    await until_applied(flux, source.name, text="v1")


async def until_repaired(flux: FakeSourceController, name: str, text: str = "v1") -> None:
    """Deletes the ConfigMap of a Component, and waits until it is back."""
    await flux.user.delete("ConfigMap", name)
    await flux.user.until_live("ConfigMap", name, lambda live: live["data"] == {"text": text})


async def statuses_of_flux(flux: FakeSourceController) -> None:
    """Checks the behaviour of Flux that the operator relies on: a source's generations, and the artifact it keeps."""

    async def read_status(source: Repository) -> tuple[object, ...]:
        """Returns Ready, the observed generations of Ready, ArtifactInStorage and the status, and the revision."""
        status = (await flux.user.live(source.kind, source.name))["status"]
        ready, stored = (conditions_by_type(status["conditions"])[name] for name in ("Ready", "ArtifactInStorage"))
        if source.kind == "HelmChart" and ready["status"] == "True":
            assert ready["message"] == f"pulled '{source.name}' chart with version '{status['artifact']['revision']}'"
        generations = (item["observedGeneration"] for item in (ready, stored, status))
        return ready["status"], *generations, status["artifact"]["revision"]

    for kind in KINDS_WITH_TAGS:
        source = Repository(f"status-{kind.lower()}", kind)
        await flux.release(source, "v1", tagged_archive(source, "v1"))
        await flux.select(source, "v1")
        first = flux.revision(source, "v1")
        assert await read_status(source) == ("True", 1, 1, 1, first)
        if kind != "HelmChart":  # its repository keeps the index, so it does not notice
            flux.down.add(source)
            await flux.fetch(source)
            assert await read_status(source) == ("False", 1, 1, 1, first)
            flux.down.remove(source)
        await flux.select(source, "v2")
        assert await read_status(source) == ("False", 2, 1, 2 if kind == "HelmChart" else 1, first)
        await flux.release(source, "v2", tagged_archive(source, "v2"))
        await flux.fetch(source)
        assert await read_status(source) == ("True", 2, 2, 2, flux.revision(source, "v2"))


async def one_revision_for_a_tag(flux: FakeSourceController) -> None:
    """A new tag starts only one revision, although Flux reports Ready before it names the new artifact."""
    for kind in KINDS_WITH_TAGS:
        source = Repository(f"tag-{kind.lower()}", kind)
        await deploy_tag(flux, source)
        for number in (2, 3):
            await flux.release(source, f"v{number}", tagged_archive(source, f"v{number}"))
            text = f"has generation {number}, but its status is for {number - 1}"
            await flux.select(source, f"v{number}", partial(flux.user.until_state, "Pending", source.name, text))
            await until_applied(flux, source.name, text=f"v{number}", revision=number)


async def tag_comes_later(flux: FakeSourceController) -> None:
    """While the selected tag is missing, the old files still repair drift, but are not rendered with new values."""
    for kind in ("GitRepository", "HelmChart"):
        source, user = Repository(f"late-{kind.lower()}", kind), flux.user
        await deploy_tag(flux, source, requeueInterval="1s")
        revision = short_revision(flux.revision(source, "v1"))
        stale = f"The source is stale, so {revision} remains in use: {kind} default/"
        await flux.select(source, "v2")
        await user.until_state("Pending/Retrying", source.name, f"{stale}{source.name} is not ready")
        await until_repaired(flux, source.name)
        await user.patch("Component", source.name, {"spec": {"values": {"for": "v2"}}})
        assert "remains in use" not in await user.until_state("Pending/Retrying", source.name, "is not ready")
        await flux.release(source, "v2", tagged_archive(source, "v2"))
        text = "its artifact is still 1.0.0" if kind == "HelmChart" else "its status is for 1"
        await flux.fetch(source, meanwhile=partial(user.until_state, "Pending", source.name, text))
        await until_applied(flux, source.name, text="v2", revision=2)


async def server_is_down(flux: FakeSourceController) -> None:
    """While the Git server is down, drift is repaired and edits are applied. The outage starts no revision."""
    source, user = Repository("down"), flux.user
    await flux.release(
        source, "v1", pack({f"{name}/map.yaml": config_map(name, text="v1") for name in ("down", "down-2")})
    )
    await flux.select(source)
    for name, needs in (("down", []), ("down-2", [{"name": "down"}])):
        await user.apply(component(name, sourceRef=source.ref, path=name, dependencies=needs, requeueInterval="1s"))
        await until_applied(flux, name, text="v1")

    async def outage() -> None:
        flux.down.add(source)
        await flux.fetch(source)
        message = conditions_by_type((await user.live(source.kind, "down"))["status"]["conditions"])["Ready"]["message"]
        for name in ("down", "down-2"):
            assert "stale" in await user.until_state("Ready", name, f"is not ready ({message[:25]}")
            await until_repaired(flux, name)

    async def recovery(revision: int) -> None:
        flux.down.remove(source)
        await flux.fetch(source)
        await user.until_live("Component", "down", lambda live: "stale" not in str(live["status"]["conditions"]))
        await until_applied(flux, "down", text="v1", revision=revision)

    await outage()
    await recovery(revision=1)
    await outage()
    await user.patch(source.kind, "down", {"metadata": {"annotations": {"reconcile.fluxcd.io/requestedAt": "now"}}})
    await user.patch("Component", "down", {"spec": {"values": {"urgent": True}}})
    await until_applied(flux, "down", text="v1", revision=2)
    await recovery(revision=3)  # the annotation of the source counts now


async def url_is_down(flux: FakeSourceController) -> None:
    user, artifacts = flux.user, flux.artifacts
    url = artifacts.put("/url-down", config_map_archive("url-down"), etag='"1"')
    await user.apply(component("url-down", sourceRef={"httpRepository": {"url": url}}, requeueInterval="1s"))
    await until_applied(flux, "url-down")
    artifacts.answers["/url-down"] = Response(status_code=503)
    assert "stale" in await user.until_state("Ready", "url-down", "the server answered 503")
    await until_repaired(flux, "url-down", text="one")
    artifacts.put("/url-down", config_map_archive("url-down", "two"), etag='"2"')
    await until_applied(flux, "url-down", text="two", revision=2)


KINDS_WITH_TAGS = ("GitRepository", "OCIRepository", "HelmChart")
WITH_FLUX = (
    source_comes_later,
    no_such_folder,
    pinned_revision,
    deleted_while_pinned,
    new_version,
    annotated_source,
    other_namespace,
    file_behind_a_url,
    statuses_of_flux,
    one_revision_for_a_tag,
    tag_comes_later,
    server_is_down,
    url_is_down,
)
"""The scenarios that also run with the real source controller."""
WITH_FAKE_CONTROLLER_ONLY = (ready_for_an_older_spec, no_artifact, dangerous_paths)
"""These need a status or an archive that the real source controller does not make on demand."""
