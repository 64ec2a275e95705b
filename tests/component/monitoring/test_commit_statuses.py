"""A broken commit never turns green in the Git provider, with any supported version of Flux's receiver."""

from __future__ import annotations

import asyncio
import re

import pytest

from hooks.component.model.names import ROLLBACK
from tests.support.artifacts import ArtifactServer, FakeSourceController, pack
from tests.support.component.app import deployment
from tests.support.component.git_team import child
from tests.support.component.monitoring import enable_notifications
from tests.support.component.pipeline import running_pipeline
from tests.support.component.running import controllers_with_flux, running_components
from tests.support.component.user import component, config_map
from tests.support.types import Object

VERSIONS = ("1.7", "1.8.0", "1.8", "1.9")
"""The receivers differ in the notifications that they pass on to a Git provider."""
HASH = "132f4e719209eb10b9485302f8593fc0e680f4fc"


def commit_status(body: Object, version: str) -> tuple[str, str] | None:
    """Returns the commit and the state that Flux's notification controller sets for a notification, if any."""
    metadata = {name.partition("/")[2]: value for name, value in body["metadata"].items()}
    names_commit, is_update = "commit" in metadata, "commit_status" in metadata
    is_passed_on = {
        "1.7": True,
        "1.8.0": names_commit,
        "1.8": names_commit or is_update,
        "1.9": names_commit or is_update or body["severity"] == "error",
    }
    revision = next((metadata[name] for name in ("commit", "originRevision", "revision") if name in metadata), "")
    found = re.search(r"\b[0-9a-f]{40}$", revision)
    if not (found and is_passed_on[version]):
        return None
    return found[0], "failure" if body["severity"] == "error" else "success"


def commit_statuses(bodies: list[Object], name: str) -> set[tuple[str, str]]:
    """Returns all states that a Component has given to commits. All versions of the receiver must agree."""
    own = [body for body in bodies if body["involvedObject"]["name"] == name]
    first, *others = ({commit_status(body, version) for body in own} - {None} for version in VERSIONS)
    assert all(other == first for other in others), (first, others)
    return first


@pytest.mark.parametrize("event_level", [pytest.param("changes", marks=pytest.mark.core), "all"])
async def test_a_broken_commit_stays_red_during_a_suspension_a_rollback_and_a_deletion(event_level):
    rollback = {"history": 2, "automatic": False}
    files = {"apps/shop.yaml": child("shop", timeout="10s", rollback=rollback), "shop/a.yaml": config_map("a")}
    async with running_pipeline(files) as pipeline:
        user, receiver = pipeline.user, enable_notifications(pipeline.cluster, event_level=event_level)
        good = await pipeline.merge({"README.md": "A shop"}, wait=5)
        broken = await pipeline.merge({"shop/web.yaml": deployment("web")}, wait=15)
        still_broken = await pipeline.merge({"README.md": "The shop"}, wait=15)
        for suspend in (True, False):
            await user.patch("Component", "shop", {"spec": {"suspend": suspend}})
            await asyncio.sleep(2)
        await user.patch("Component", "shop", {"metadata": {"annotations": {ROLLBACK: "1"}}})
        await user.until_state("Pending/RolledBack", "shop")
        await user.delete_and_wait("Component", "root")
        await asyncio.sleep(2)
    expected = {(good, "success"), (broken, "failure"), (still_broken, "failure")}
    assert commit_statuses(receiver.bodies, "shop") == expected
    [suspension] = [body for body in receiver.bodies if body["reason"] == "Suspended"]
    assert suspension["metadata"]["core.cs.sap.com/attemptedRevision"] == f"main@sha1:{still_broken}"


@pytest.mark.parametrize("origin", [pytest.param(f"main@sha1:{HASH}", marks=pytest.mark.core), HASH])
async def test_an_oci_artifact_sets_the_status_of_the_commit_that_it_was_built_from(origin):
    async with running_components(controllers=controllers_with_flux) as cluster:
        user, receiver = cluster.user(), enable_notifications(cluster, event_level="changes")
        flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()
        source = await flux.publish("app", pack({"a.yaml": config_map("a")}), kind="OCIRepository")
        metadata = {"org.opencontainers.image.revision": origin}
        await flux.set_status("app", "OCIRepository", artifact={"metadata": metadata})
        await user.apply(component("app", sourceRef=source))
        await user.until_ready()
        await user.patch("Component", "app", {"spec": {"suspend": True}})
        await user.until_status("Pending/Suspended")
        await asyncio.sleep(1)
    ready, suspension = receiver.bodies
    assert commit_statuses([ready], "app") == {(HASH, "success")}
    assert ready["metadata"]["core.cs.sap.com/originRevision"] == origin
    assert commit_statuses([suspension], "app") == set()
