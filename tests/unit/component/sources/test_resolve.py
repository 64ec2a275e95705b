"""Which version of a Flux source or of a URL a Component gets. A "fault" is the failure that `resolve` returns."""

from __future__ import annotations

import asyncio
from unittest.mock import ANY

import pytest
from starlette.responses import RedirectResponse, Response

from hooks.component.model.faults import FaultCause
from hooks.component.model.spec import ComponentSpec, SourceRef
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.source import Staleness
from tests.support.artifacts import GROUP, ArtifactServer, FakeSourceController, Repository, minimal_crd, pack
from tests.support.component.app import AppUser
from tests.support.component.cluster import KUBE, FakeCluster

ARCHIVE_V1, ARCHIVE_V2 = pack({"a": "1"}), pack({"a": "2"})  # archives with one file, `a`
URL = "http://artifacts.test/a"


class ClusterWithSources(FakeCluster):
    def __init__(self):
        super().__init__()
        self.server = ArtifactServer(self.net)
        self.user = AppUser(self.client, self.clock, read_log=str, restart_hooks=self.restart)
        self.flux = FakeSourceController(self.user, self.server, [minimal_crd("GitRepository")])

    async def restart(self):
        """Empties the cache of archives, as a restart of the webhooks does."""
        self.sources = SourceResolver(self.objects, self.client, self.clock)

    async def resolve_ref(self, ref, keep=None, last=None, **pins):
        """`keep` is the version that a running rollout still uses, and `last` the one to use during an outage."""
        spec = ComponentSpec.model_validate({"sourceRef": ref, **pins})  # pins: spec fields such as `revision`
        return await self.sources.resolve("default", spec, keep, last)


async def never_respond(*_):
    await asyncio.sleep(1000)


def http_source(**fields):
    return {"httpRepository": {"url": URL, **fields}}


async def test_a_watch_rule_has_the_served_api_version_and_is_omitted_if_that_is_unknown():
    """A rule tells Metacontroller which source to watch. It must have the API version that the cluster serves."""
    cluster, ref = ClusterWithSources(), SourceRef.model_validate({"fluxBucket": {"name": "a"}})
    assert await cluster.sources.watch_rules("default", ref) == []
    await cluster.user.apply(minimal_crd("Bucket").replace("name: v1", "name: v1beta2"))
    await asyncio.sleep(1)  # until the kind is served
    (rule,) = await cluster.sources.watch_rules("default", ref)
    assert (rule.apiVersion, rule.resource, rule.namespace) == (f"{GROUP}/v1beta2", "buckets", "default")
    await asyncio.sleep(60)  # the cached list of kinds expires
    cluster.net.hosts[KUBE] = never_respond
    async with asyncio.timeout(3):
        assert await cluster.sources.watch_rules("default", ref) == []


async def test_the_fault_for_an_unready_source_quotes_its_ready_condition():
    cluster = ClusterWithSources()
    ref = await (await cluster.flux.install()).publish("a", ARCHIVE_V1)
    failed = {"type": "Ready", "status": "False", "observedGeneration": 1, "message": "no such branch"}
    for conditions, text in (([failed], "is not ready (no such branch)"), ([], "has no Ready condition")):
        await cluster.flux.set_status("a", conditions=conditions)
        assert text in (await cluster.resolve_ref(ref)).text


async def test_a_rollout_keeps_its_version_in_an_outage_but_not_if_the_source_changes_or_removes_the_artifact():
    cluster = ClusterWithSources()
    ref = await (await cluster.flux.install()).publish("a", ARCHIVE_V1)
    first = await cluster.resolve_ref(ref)
    await cluster.flux.publish("a", ARCHIVE_V2, "v2")
    assert await cluster.resolve_ref(ref, keep=first.status) == first
    cluster.server.put("/a", ARCHIVE_V2, etag="2")  # keywords become response headers
    for other in (await cluster.flux.publish("b", ARCHIVE_V2), http_source()):
        assert (await cluster.resolve_ref(other, keep=first.status)).files == {"a": b"2"}
    await cluster.restart()
    cluster.server.answers[cluster.server.downloads[0]] = Response(status_code=503)  # the path of the first GET
    assert (await cluster.resolve_ref(ref, keep=first.status)).cause is FaultCause.MISSING
    del cluster.server.answers[cluster.server.downloads[0]]
    assert (await cluster.resolve_ref(ref, keep=first.status)).files == {"a": b"2"}


async def test_a_version_behind_a_url_is_kept_as_long_as_it_is_in_memory():
    cluster = ClusterWithSources()
    cluster.server.put("/a", ARCHIVE_V1, etag="1")
    first = await cluster.resolve_ref(http_source())
    cluster.server.put("/a", ARCHIVE_V2, etag="2")
    assert await cluster.resolve_ref(http_source(), keep=first.status) == first
    await cluster.restart()
    assert (await cluster.resolve_ref(http_source(), keep=first.status)).files == {"a": b"2"}


async def test_redirects_are_followed_and_custom_headers_can_give_digest_and_revision():
    cluster = ClusterWithSources()
    cluster.server.put("/b", ARCHIVE_V1, etag="1", sum="of the store")
    cluster.server.answers["/a"] = RedirectResponse("/b?signed=1")  # `answers` has the response for each path
    first = await cluster.resolve_ref(http_source())
    cluster.server.answers["/a"] = RedirectResponse("/b?signed=2", headers={"sum": "s", "release": "r"})
    assert await cluster.resolve_ref(http_source()) == first
    source = await cluster.resolve_ref(http_source(digestHeader="Sum", revisionHeader="Release"))
    assert source.status.artifact.model_dump() == {"url": URL, "digest": "s", "revision": "r"}
    assert source.files == first.files == {"a": b"1"}


@pytest.mark.parametrize(
    ("ref", "result", "text"),
    [
        (http_source(url="file:///etc/passwd"), FaultCause.REFUSED, "not a valid URL"),
        (http_source(url="http://nobody.test"), FaultCause.SOURCE_UNREACHABLE, "cannot be reached"),
        (http_source(url=f"{URL}/silent"), FaultCause.SOURCE_UNREACHABLE, "the response did not complete in time"),
        (http_source(revisionHeader="Release"), FaultCause.REFUSED, "no header Release"),
        (http_source(digestHeader="Long"), FaultCause.REFUSED, "more than 512 characters"),
        (http_source(digestHeader="ü"), FaultCause.REFUSED, "not a valid header name"),
    ],
)
async def test_a_bad_url_or_header_gives_a_fault_with_its_cause(ref, result, text):
    cluster = ClusterWithSources()
    cluster.server.put("/a", ARCHIVE_V1, etag="1", long="a" * 513)
    cluster.server.answers["/a/silent"] = never_respond
    fault = await cluster.resolve_ref(ref)
    assert fault.cause is result
    assert text in fault.text


async def publish_then_fail_source(cluster):
    """Returns a Flux source whose repository has just become unreachable, and the version resolved before that."""
    source = Repository("a")
    first = await cluster.resolve_ref(await (await cluster.flux.install()).publish("a", ARCHIVE_V1))
    cluster.flux.down.add(source)  # the repositories that the fake Flux cannot fetch
    await cluster.flux.fetch(source)
    return source, first


async def test_a_failing_source_gives_only_its_own_last_version_and_only_if_the_pins_allow_it():
    cluster = ClusterWithSources()
    source, first = await publish_then_fail_source(cluster)
    await cluster.restart()
    found = await cluster.resolve_ref(source.ref, last=first.status, revision="v1")
    assert found == first._replace(stale=Staleness(ANY, "v1", outdated=False))  # ANY: the text; no newer one is known
    other = await cluster.resolve_ref(await cluster.flux.publish("b", ARCHIVE_V2))
    for last, pins in ((None, {}), (other.status, {}), (first.status, {"revision": "v2"})):
        assert "is not ready (failed to fetch" in (await cluster.resolve_ref(source.ref, last=last, **pins)).text


async def test_the_last_version_counts_as_outdated_unless_flux_has_only_failed_to_fetch():
    cluster = ClusterWithSources()
    source, first = await publish_then_fail_source(cluster)
    ready = {"type": "Ready", "status": "False", "observedGeneration": 1}
    for status, outdated in (
        ({"artifact": {"digest": "sha256:0"}}, True),
        ({"artifact": None, "conditions": [ready]}, False),  # Flux has lost its storage too
        ({"conditions": [ready | {"status": "Unknown"}]}, True),
    ):
        await cluster.flux.set_status("a", **status)
        assert (await cluster.resolve_ref(source.ref, last=first.status)).stale.outdated is outdated


async def test_a_source_that_does_not_say_which_generation_it_has_observed_is_used():
    cluster = ClusterWithSources()
    ref = await (await cluster.flux.install()).publish("a", ARCHIVE_V1)
    for observed in (None, -1):  # -1 is the default in Flux's CRDs
        await cluster.flux.set_status("a", observedGeneration=observed)
        assert (await cluster.resolve_ref(ref)).files == {"a": b"1"}


async def test_the_last_version_stays_in_use_while_a_new_one_cannot_be_downloaded():
    cluster = ClusterWithSources()
    ref = await (await cluster.flux.install()).publish("a", ARCHIVE_V1)
    first = await cluster.resolve_ref(ref)
    await cluster.flux.publish("a", ARCHIVE_V2, "v2")
    del cluster.net.hosts["artifacts.test"]
    found = await cluster.resolve_ref(ref, last=first.status)
    assert found == first._replace(stale=Staleness(ANY, "v1", outdated=True))  # v1 is used, although v2 exists
    assert "the download failed" in found.stale.text
    assert "spec.revision is v1" in (await cluster.resolve_ref(ref, last=first.status, revision="v1")).text


async def test_the_cached_version_is_used_while_its_server_is_unreachable():
    cluster = ClusterWithSources()
    cluster.server.put("/a", ARCHIVE_V1, etag="1")
    first = await cluster.resolve_ref(http_source())
    del cluster.net.hosts["artifacts.test"]
    assert await cluster.resolve_ref(http_source(), last=first.status) == first._replace(
        stale=Staleness(ANY, "1", outdated=False)
    )
    await cluster.restart()
    assert (await cluster.resolve_ref(http_source(), last=first.status)).cause is FaultCause.SOURCE_UNREACHABLE
