"""The files of a Blueprint, and the BlueprintVersions that keep them."""

from __future__ import annotations

import asyncio
from hashlib import sha256

import pytest
from starlette.responses import JSONResponse

from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.faults import FaultCause
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION
from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.source import FetchedSource
from tests.support.component.cluster import KUBE, FakeCluster


def spec(blueprint="web", **more):
    ref = {"name": blueprint} if isinstance(blueprint, str) else blueprint
    return ComponentSpec.model_validate({"sourceRef": {"blueprint": ref}, **more})


async def resolve_source(cluster, wanted=None, **more):
    """Returns a `FetchedSource` or a failure. `keep=` is the status of a version that a running rollout still uses."""
    return await cluster.sources.resolve("default", wanted or spec(), **more)


async def test_a_blueprint_resolves_to_its_files_with_a_digest_a_revision_and_a_stored_version():
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="one: 1\n", b="ü: 2\n")  # each keyword becomes the file <keyword>.yaml
    source = await resolve_source(cluster)
    assert source.files == {"a.yaml": "one: 1\n", "b.yaml": "ü: 2\n"}
    artifact = source.status.artifact
    assert len(artifact.digest) == 64
    assert artifact.url == f"blueprint://default/web/{artifact.digest}"
    assert artifact.revision == "generation:1"
    (version,) = await cluster.list(BLUEPRINT_VERSION)
    assert version["metadata"]["name"] == f"web--{artifact.digest}"
    assert version["spec"] == {
        "blueprint": "web",
        "digest": artifact.digest,
        "revision": "generation:1",
        "files": {"a.yaml": "one: 1\n", "b.yaml": "ü: 2\n"},
    }


async def test_the_same_content_again_has_a_new_revision_but_the_same_version():
    cluster = await FakeCluster().prepare()
    seen = []
    for text in ("1", "2", "1"):
        await cluster.blueprint("web", a=text)
        seen.append((await resolve_source(cluster)).status)
    assert [status.artifact.revision for status in seen] == ["generation:1", "generation:2", "generation:3"]
    assert seen[0].artifact.digest == seen[2].artifact.digest != seen[1].artifact.digest
    assert len({status.digest for status in seen}) == 3  # unlike the artifact's digest, this includes the revision
    assert await cluster.versions() == ["1", "2"]  # a.yaml of each BlueprintVersion


async def test_a_second_pass_writes_nothing():
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="1")
    first = await resolve_source(cluster)
    before = await cluster.list(BLUEPRINT_VERSION)
    cluster.net.hosts[KUBE] = refusing_writes(cluster.api.app, 403, "no writes")
    assert await resolve_source(cluster) == first
    assert await cluster.list(BLUEPRINT_VERSION) == before


async def test_two_components_can_store_a_version_at_once():
    cluster = await FakeCluster().prepare()
    cluster.net.latency = 0.01
    await cluster.blueprint("web", a="1")
    one, other = await asyncio.gather(resolve_source(cluster), resolve_source(cluster))
    assert isinstance(one, FetchedSource)
    assert one == other
    assert await cluster.versions() == ["1"]


async def test_a_blueprint_version_whose_files_were_edited_is_repaired():
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="1")
    source = await resolve_source(cluster)
    (version,) = await cluster.list(BLUEPRINT_VERSION)
    version["spec"]["files"]["a.yaml"] = "forged"
    await cluster.objects.replace(BLUEPRINT_VERSION, version)
    assert await resolve_source(cluster, keep=source.status) == source
    assert await cluster.versions() == ["1"]


async def test_a_blueprint_without_files_is_an_empty_source():
    cluster = await FakeCluster().prepare()
    await cluster.create(BLUEPRINT, "web", {})
    assert (await resolve_source(cluster)).files == {}


async def test_binary_files_are_part_of_the_source_and_of_its_version():
    cluster = await FakeCluster().prepare()
    live = await cluster.create(BLUEPRINT, "web", {"files": {"a.yaml": "1"}, "binaryFiles": {"b.gz": "H4sA\n/w==\n"}})
    first = await resolve_source(cluster)
    assert first.files == {"a.yaml": "1", "b.gz": b"\x1f\x8b\x00\xff"}
    await cluster.objects.patch(BLUEPRINT, live, {"spec": {"binaryFiles": {"b.gz": "AA=="}}})
    assert (await resolve_source(cluster)).status.artifact.digest != first.status.artifact.digest
    assert await resolve_source(cluster, keep=first.status) == first


@pytest.mark.parametrize("more", [{}, {"binaryFiles": {}}])
async def test_without_binary_files_the_digest_is_that_of_earlier_releases(more):
    cluster = await FakeCluster().prepare()
    await cluster.create(BLUEPRINT, "web", {"files": {"a.yaml": "1"}, **more})
    assert (await resolve_source(cluster)).status.artifact.digest == sha256(b'[{"files":{"a.yaml":"1"}}]').hexdigest()


@pytest.mark.parametrize(
    ("binary", "message"),
    [
        ({"b": "a: è"}, "'b' in spec.binaryFiles is not base64"),
        ({"b": "AA!=="}, "'b' in spec.binaryFiles is not base64"),
        ({"a.yaml": "AA=="}, "'a.yaml' is in spec.files and in spec.binaryFiles"),
        ({"a.yaml/b": "AA=="}, "'a.yaml' in spec.files is a file and the folder of"),
        ({"../b": "AA=="}, "'../b' in spec.binaryFiles is not a valid path"),
    ],
)
async def test_wrong_binary_files_are_refused(binary, message):
    cluster = await FakeCluster().prepare()
    await cluster.create(BLUEPRINT, "web", {"files": {"a.yaml": "1"}, "binaryFiles": binary})
    fault = await resolve_source(cluster)
    assert fault.cause is FaultCause.REFUSED  # only a change of the source or the spec helps
    assert message in fault.text


async def test_a_blueprint_in_another_namespace_is_resolved_stored_and_watched_there():
    cluster = await FakeCluster().prepare()
    await cluster.create(BLUEPRINT, "web", {"files": {"a.yaml": "1"}}, namespace="kube-system")
    wanted = spec({"name": "web", "namespace": "kube-system"})
    assert (await resolve_source(cluster, wanted)).files == {"a.yaml": "1"}
    assert (await cluster.list(BLUEPRINT_VERSION))[0]["metadata"]["namespace"] == "kube-system"
    (rule,) = await cluster.sources.watch_rules("default", wanted.sourceRef)  # what Metacontroller must watch
    assert (rule.resource, rule.namespace, rule.names) == ("blueprints", "kube-system", ["web"])


async def test_a_missing_blueprint_is_waited_for():
    cluster = await FakeCluster().prepare()
    missing = await resolve_source(cluster)
    assert missing.cause is FaultCause.MISSING  # the source, or the requested version of it, is not there yet
    assert "Blueprint default/web does not exist" in missing.text
    await cluster.blueprint("web", a="1")
    assert isinstance(await resolve_source(cluster), FetchedSource)


async def test_a_blueprint_that_is_being_deleted_is_no_source():
    cluster = await FakeCluster().prepare()
    live = await cluster.blueprint("web", a="1")
    await cluster.objects.patch(BLUEPRINT, live, {"metadata": {"finalizers": ["example.com/wait"]}})
    await cluster.delete(BLUEPRINT, "web")
    missing = await resolve_source(cluster)
    assert missing.cause is FaultCause.MISSING
    assert "being deleted" in missing.text
    assert await cluster.versions() == []


@pytest.mark.parametrize(("field", "found"), [("revision", "generation:1"), ("digest", "")])
@pytest.mark.component_scenario(15, 16)
async def test_a_pinned_revision_or_digest_is_waited_for_and_the_message_names_the_current_value(field, found):
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="1")
    missing = await resolve_source(cluster, spec(**{field: "another"}))
    assert missing.cause is FaultCause.MISSING
    assert f"spec.{field} is another, but the source has {found}" in missing.text
    assert await cluster.versions() == []
    artifact = (await resolve_source(cluster)).status.artifact
    assert isinstance(await resolve_source(cluster, spec(**{field: getattr(artifact, field)})), FetchedSource)


async def test_the_version_of_a_running_rollout_is_still_read_after_the_blueprint_has_changed_or_is_gone():
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="1")
    first = await resolve_source(cluster)
    await cluster.blueprint("web", a="2")
    keep = first.status
    assert await resolve_source(cluster, keep=keep) == first
    await cluster.delete(BLUEPRINT, "web")
    assert await resolve_source(cluster, keep=keep) == first
    assert (await resolve_source(cluster)).cause is FaultCause.MISSING


async def test_the_version_of_a_running_rollout_is_ignored_if_the_spec_names_another_or_if_it_is_deleted():
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="1")
    first = await resolve_source(cluster)
    keep = first.status
    await cluster.blueprint("web", a="2")
    await cluster.blueprint("shop", a="3")
    assert (await resolve_source(cluster, spec("shop"), keep=keep)).files == {"a.yaml": "3"}
    assert (await resolve_source(cluster, spec(revision="generation:2"), keep=keep)).files == {"a.yaml": "2"}
    for version in await cluster.list(BLUEPRINT_VERSION):
        await cluster.delete(BLUEPRINT_VERSION, version["metadata"]["name"])
    assert (await resolve_source(cluster, keep=keep)).files == {"a.yaml": "2"}


@pytest.mark.parametrize("path", ["../a", "/a", "a//b", "a/./b", "a/../b", "", ".", "a/", "a\0"])
async def test_a_path_outside_of_the_source_is_refused(path):
    cluster = await FakeCluster().prepare()
    await cluster.create(BLUEPRINT, "web", {"files": {"good/a.yaml": "1", path: "2"}})
    refused = await resolve_source(cluster)
    assert refused.cause is FaultCause.REFUSED
    assert f"Blueprint default/web: {path!r} in spec.files" in refused.text


async def test_a_file_cannot_be_a_folder():
    cluster = await FakeCluster().prepare()
    await cluster.create(BLUEPRINT, "web", {"files": {"a": "1", "a/b/c": "2"}})
    refused = await resolve_source(cluster)
    assert refused.cause is FaultCause.REFUSED
    assert "'a' in spec.files is a file and the folder of 'a/b/c'" in refused.text


def refusing_writes(app, code, message):
    """Wraps the ASGI app of the Kubernetes API, so that each write fails with this code and message."""

    async def run(scope, receive, send):
        if scope["method"] == "GET":
            await app(scope, receive, send)
            return
        response = JSONResponse({"kind": "Status", "status": "Failure", "message": message, "code": code}, code)
        await response(scope, receive, send)

    return run


async def resolve_while_writes_fail(code, message):
    cluster = await FakeCluster().prepare()
    await cluster.blueprint("web", a="1")
    cluster.net.hosts[KUBE] = refusing_writes(cluster.api.app, code, message)
    return await resolve_source(cluster)


@pytest.mark.parametrize(
    ("code", "message"),
    [(500, "etcdserver: request is too large"), (413, "Request entity too large: limit is 3145728")],
)
async def test_a_blueprint_is_refused_if_its_version_is_too_large_to_be_stored(code, message):
    fault = await resolve_while_writes_fail(code, message)
    assert fault.cause is FaultCause.REFUSED
    assert "Blueprint default/web is too large" in fault.text
    assert message in fault.text


@pytest.mark.parametrize(("code", "message"), [(403, "quota"), (409, "busy")])
async def test_no_files_are_returned_if_the_blueprint_version_cannot_be_stored(code, message):
    with pytest.raises(RequestFailed, match="cannot store a copy of this version of Blueprint default/web") as raised:
        await resolve_while_writes_fail(code, message)
    assert message in raised.value.failure.text
    assert raised.value.failure.permanent == (code == 403)  # the server would refuse the same call again


async def test_versions_of_blueprints_with_long_names_fit_the_name_limit():
    cluster = await FakeCluster().prepare()
    # From 188 characters on, the name and the digest exceed the limit of 253.
    names = ["a" * 169 + "." + "b" * length for length in (17, 18, 60, 83)]
    for name in names:
        await cluster.blueprint(name, a="1")
        assert isinstance(await resolve_source(cluster, spec(name)), FetchedSource)
    stored = {
        version["spec"]["blueprint"]: version["metadata"]["name"] for version in await cluster.list(BLUEPRINT_VERSION)
    }
    assert sorted(stored) == names
    assert max(map(len, stored.values())) <= 253
