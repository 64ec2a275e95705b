"""A Component gets the files of another Namespace or server only if the settings and the source's owner allow it."""

import pytest
from starlette.responses import RedirectResponse

from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.names import SOURCE_USERS
from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.flux import GROUP, FluxSource
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.source import FetchedSource
from hooks.component.sources.untrusted_http import ANY_URL
from hooks.fakes.loopback import Loopback
from tests.support.artifacts import ArtifactServer, digest_of, pack
from tests.support.time import LoopClock
from tests.unit.component.engine.deletions import live
from tests.unit.component.engine.prepared_cluster import DEADLINE, UNAVAILABLE, PreparedCluster

ARCHIVE = pack({"a": "1"})
SERVER = "http://artifacts.test"
OWN_PATH = "/gitrepository/home/files/a.tgz"
FOREIGN_PATH = "/gitrepository/away/files/a.tgz"
REDIRECT_PATH = "/gitrepository/home/files/redirect.tgz"
OWN_REF = {"fluxGitRepository": {"name": "files"}}
FOREIGN_REF = {"fluxGitRepository": {"name": "files", "namespace": "away"}}
WITH_FLUX = ApiResources([ApiResource(GROUP, "v1", "GitRepository", "gitrepositories", namespaced=True)])


def repository(namespace, path, annotations=None):
    ready = {
        "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1}],
        "artifact": {"url": SERVER + path, "digest": digest_of(ARCHIVE), "revision": "v1"},
    }
    obj = live("GitRepository", "files", annotations, namespace=namespace, generation=1, status=ready)
    return obj | {"apiVersion": f"{GROUP}/v1"}


async def resolve(ref, *objects, cross_namespace=False, shared=False, allowed=ANY_URL, failures=None, last=None):
    """Resolves the source of a Component in the Namespace `home`. `allowed` limits both kinds of servers."""
    net = Loopback({})
    server = ArtifactServer(net)
    server.put(OWN_PATH, ARCHIVE, etag="1")
    server.put(FOREIGN_PATH, ARCHIVE, etag="1")
    server.answers[REDIRECT_PATH] = RedirectResponse(SERVER + FOREIGN_PATH)
    sources = SourceResolver(
        PreparedCluster(*objects, served=WITH_FLUX, failures=failures),
        AsyncClient(transport=net),
        LoopClock(),
        cross_namespace=lambda: cross_namespace,
        shared_sources=lambda: shared,
        http_sources=lambda: allowed,
        artifact_servers=lambda: allowed,
    )
    spec = ComponentSpec.model_validate({"sourceRef": ref})
    return await sources.resolve("home", spec, DEADLINE, keep=last, last=last)


@pytest.mark.parametrize(
    ("settings", "users", "result"),
    [
        ({"cross_namespace": True}, "", FetchedSource),
        ({"shared": True}, "shop, home", FetchedSource),
        ({"shared": True}, "*", FetchedSource),
        ({"shared": True}, "away,home-2", Fault),
        ({"shared": True}, "", Fault),
        ({}, "*", Fault),
    ],
)
async def test_a_source_in_another_namespace_needs_the_setting_and_the_consent_of_its_owner(settings, users, result):
    source = repository("away", FOREIGN_PATH, {SOURCE_USERS: users})
    assert isinstance(await resolve(FOREIGN_REF, source, **settings), result)


async def test_a_blueprint_cannot_be_shared():
    fault = await resolve({"blueprint": {"name": "files", "namespace": "away"}}, shared=True)
    assert fault.cause is FaultCause.REFUSED


async def test_a_refusal_also_ends_the_use_of_the_last_version_and_hides_whether_the_source_exists():
    source = repository("away", FOREIGN_PATH)
    last = (await resolve(FOREIGN_REF, source, cross_namespace=True)).status
    refusal = await resolve(FOREIGN_REF, source, shared=True, last=last)
    assert refusal.cause is FaultCause.REFUSED
    assert await resolve(FOREIGN_REF, shared=True, last=last) == refusal
    with pytest.raises(RequestFailed):
        await resolve(FOREIGN_REF, source, shared=True, last=last, failures={"get GitRepository": UNAVAILABLE})


@pytest.mark.parametrize(
    ("path", "result"),
    [
        (OWN_PATH, FetchedSource),
        (FOREIGN_PATH, Fault),
        (REDIRECT_PATH, Fault),
        (f"{FOREIGN_PATH}?{OWN_PATH}", Fault),
        ("/gitrepository/home/files/../../away/files/a.tgz", Fault),
    ],
)
async def test_the_status_of_a_source_cannot_name_the_artifact_of_another_namespace(path, result):
    assert isinstance(await resolve(OWN_REF, repository("home", path)), result)


@pytest.mark.parametrize("name", ["..%5C..%5Caway%5Cfiles%5Ca.tgz", "..%252F..%252Faway%252Ffiles%252Fa.tgz", "..;"])
def test_a_file_name_that_a_server_may_read_as_a_parent_folder_is_not_in_the_own_folder(name):
    source = FluxSource("home", "files", "GitRepository")
    folder = f"{SERVER}/gitrepository/home/files/"
    assert source.own_folder(f"{folder}a.tgz") == folder
    assert source.own_folder(folder + name) is None


async def test_an_artifact_in_the_own_folder_of_an_unlisted_server_is_refused():
    assert isinstance(await resolve(OWN_REF, repository("home", OWN_PATH), allowed=("http://flux.test",)), Fault)


@pytest.mark.parametrize(("path", "result"), [(OWN_PATH, FetchedSource), (FOREIGN_PATH, Fault), (REDIRECT_PATH, Fault)])
async def test_neither_a_url_nor_its_redirect_may_leave_the_allowed_addresses(path, result):
    settings = {"cross_namespace": True, "allowed": (f"{SERVER}/gitrepository/home",)}
    assert isinstance(await resolve(OWN_REF, repository("home", path), **settings), result)
    assert isinstance(await resolve({"httpRepository": {"url": SERVER + path}}, **settings), result)


@pytest.mark.parametrize(
    ("condition", "observed"),
    [({"observedGeneration": 0}, 1), ({}, 0), ({"message": "pulled 'shop' chart with version 'v2'"}, 1)],
)
async def test_the_artifact_for_an_earlier_spec_of_the_source_is_not_applied(condition, observed):
    source = repository("home", OWN_PATH)
    source["status"]["conditions"][0] |= condition
    source["status"]["observedGeneration"] = observed
    assert (await resolve(OWN_REF, source)).cause is FaultCause.MISSING
