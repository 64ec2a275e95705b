"""CS 10-21, on any API server. Each scenario uses names of its own, so that they can run at the same time."""

from __future__ import annotations

import tarfile

from tests.support.artifacts import KINDS, Flux, entry, pack
from tests.support.component.user import Object, component, config_map


def version(name: str, text: str = "one") -> bytes:
    """Returns an archive with one ConfigMap."""
    return pack({"map.yaml": config_map(name, text=text)})


async def until_applied(flux: Flux, name: str, text: str = "one", revision: int = 1, within: float = 60.0) -> Object:
    """Waits until a revision of the Component is Ready, and checks its ConfigMap. Returns the status."""
    status: Object = {}

    async def ready() -> bool:
        status.update((await flux.user.live("Component", name)).get("status", {}))
        return (status.get("state"), status.get("revision")) == ("Ready", revision)

    await flux.user.until(ready, within)
    assert (await flux.user.live("ConfigMap", name))["data"] == {"text": text}
    return status


async def deployed(flux: Flux, name: str) -> None:
    await flux.user.apply(component(name, sourceRef=await flux.publish(name, version(name))))
    await until_applied(flux, name)


async def source_comes_later(flux: Flux) -> None:
    for kind, (field, _, _) in KINDS.items():
        name = f"cs10-{kind.lower()}"
        await flux.user.apply(component(name, sourceRef={field: {"name": name}}))
        await flux.user.until_state("Pending/Retrying", name, f"{kind} default/{name} does not exist")
        await flux.publish(name, version(name), kind=kind)
        await until_applied(flux, name)


async def ready_for_an_older_spec(flux: Flux) -> None:
    ref = await flux.publish("cs11", version("cs11"))
    await flux.user.patch("GitRepository", "cs11", {"spec": {"ref": {"branch": "next"}}})
    await flux.set_status("cs11", observedGeneration=2)
    await flux.user.apply(component("cs11", sourceRef=ref))
    await flux.user.until_state("Pending/Retrying", "cs11", "has generation 2, but its condition Ready is for 1")
    await flux.publish("cs11", version("cs11"))
    await until_applied(flux, "cs11")


async def no_artifact(flux: Flux) -> None:
    ref = await flux.publish("cs12", version("cs12"))
    await flux.set_status("cs12", artifact={"url": "", "revision": ""})
    await flux.user.apply(component("cs12", sourceRef=ref))
    await flux.user.until_state("Pending/Retrying", "cs12", "no status.artifact.url and no status.artifact.revision")
    await flux.set_status("cs12", artifact=None)
    await flux.user.until_state("Pending/Retrying", "cs12", "GitRepository default/cs12 has no status.artifact:")


async def flux_comes_later(flux: Flux) -> None:
    """Installs Flux. All other scenarios expect it."""
    await flux.user.apply(component("cs13", sourceRef={"fluxGitRepository": {"name": "cs13"}}))
    await flux.user.until_state("Pending/Retrying", "cs13", "has no kind GitRepository")
    await flux.install()
    await flux.publish("cs13", version("cs13"))
    await until_applied(flux, "cs13")


async def no_such_folder(flux: Flux) -> None:
    await flux.user.apply(component("cs14", sourceRef=await flux.publish("cs14", version("cs14")), path="nowhere"))
    assert "spec.path" in await flux.user.until_state("Error/Error", "cs14", "nowhere")


async def pinned_revision(flux: Flux) -> None:
    await flux.user.apply(component("cs15", sourceRef=await flux.publish("cs15", version("cs15")), revision="v2"))
    await flux.user.until_state("Pending/Retrying", "cs15", "spec.revision is v2, but the source has v1")
    await flux.publish("cs15", version("cs15", "two"), "v2")
    await until_applied(flux, "cs15", "two")


async def deleted_while_pinned(flux: Flux) -> None:
    await deployed(flux, "cs16")
    await flux.user.patch("Component", "cs16", {"spec": {"digest": "sha256:0"}})
    await flux.user.until_state("Pending/Retrying", "cs16", "spec.digest is sha256:0, but the source has sha256:")
    await flux.user.delete("Component", "cs16")
    await flux.user.until_gone("Component", "cs16")
    assert await flux.user.get("ConfigMap", "cs16") is None


async def new_version(flux: Flux, within: float = 20.0) -> None:
    await deployed(flux, "cs17")
    await flux.publish("cs17", version("cs17", "two"), "v2")
    assert (await until_applied(flux, "cs17", "two", 2, within))["lastAppliedRevision"] == "v2"

    async def restarted() -> bool:
        events = (await flux.user.client.get("/api/v1/namespaces/default/events")).json()["items"]
        return ("cs17", "Restarting") in [(event["involvedObject"]["name"], event["reason"]) for event in events]

    await flux.user.until(restarted)


async def annotated_source(flux: Flux) -> None:
    await deployed(flux, "cs18")
    await flux.user.patch("GitRepository", "cs18", {"metadata": {"annotations": {"touched": "now"}}})
    await until_applied(flux, "cs18", revision=2)
    assert sum("/cs18/" in path for path in flux.artifacts.downloads) == 1


async def other_namespace(flux: Flux) -> None:
    ref = await flux.publish("cs19", version("cs19"), namespace="kube-system")
    await flux.user.apply(component("cs19", sourceRef=ref))
    await until_applied(flux, "cs19")
    await flux.publish("cs19", version("cs19", "two"), "v2", namespace="kube-system")
    await until_applied(flux, "cs19", "two", 2)


async def file_behind_a_url(flux: Flux, interval: str = "1s") -> None:
    """With the short `spec.requeueInterval`, a run in real time does not wait for the 30 seconds."""
    user, artifacts = flux.user, flux.artifacts
    url = artifacts.put("/cs20", version("cs20"), etag='"1"')
    await user.apply(component("cs20", sourceRef={"httpRepository": {"url": url}}, requeueInterval=interval))
    await until_applied(flux, "cs20")
    artifacts.put("/cs20", version("cs20", "two"), etag='"2"')
    assert (await until_applied(flux, "cs20", "two", 2, within=31))["lastAppliedRevision"] == '"2"'
    del artifacts.answers["/cs20"]
    await user.until_state("Error/Error", "cs20", "the server answered 404")
    artifacts.put("/cs20", version("cs20"))
    await user.until_state("Error/Error", "cs20", "no header ETag")
    assert artifacts.downloads.count("/cs20") == 2


async def dangerous_paths(flux: Flux) -> None:
    await deployed(flux, "cs21")
    before = await flux.user.live("ConfigMap", "cs21")
    for number, bad in enumerate((entry("link", type=tarfile.SYMTYPE, linkname="/etc"), entry("/x"), entry("../x"))):
        await flux.publish("cs21", pack({"map.yaml": config_map("cs21", text="bad")}, bad), f"bad{number}")
        await flux.user.until_state("Error/Error", "cs21", f"GitRepository default/cs21: '{bad.name}' in the archive")
    assert await flux.user.live("ConfigMap", "cs21") == before


WITH_FLUX = (
    source_comes_later,
    ready_for_an_older_spec,
    no_artifact,
    no_such_folder,
    pinned_revision,
    deleted_while_pinned,
    new_version,
    annotated_source,
    other_namespace,
    file_behind_a_url,
    dangerous_paths,
)
