"""A Component gets only the files of the source that it names, and only from a server that the settings allow."""

import pytest
from starlette.responses import RedirectResponse

from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.flux import GROUP, FluxSource
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.source import FetchedSource
from hooks.component.sources.untrusted_http import ANY_URL
from hooks.fakes.loopback import Loopback
from tests.support.artifacts import ArtifactServer, digest_of, pack
from tests.support.time import LoopClock
from tests.unit.component.engine.deletions import live
from tests.unit.component.engine.prepared_cluster import PreparedCluster

ARCHIVE = pack({"a": "1"})
SERVER = "http://artifacts.test"
OWN_PATH = "/gitrepository/home/files/a.tgz"
FOREIGN_PATH = "/gitrepository/away/files/a.tgz"
REDIRECT_PATH = "/gitrepository/home/files/redirect.tgz"
OWN_REF = {"fluxGitRepository": {"name": "files"}}
FOREIGN_REF = {"fluxGitRepository": {"name": "files", "namespace": "away"}}
WITH_FLUX = ApiResources([ApiResource(GROUP, "v1", "GitRepository", "gitrepositories", namespaced=True)])


def repository(namespace, path):
    ready = {
        "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1}],
        "artifact": {"url": SERVER + path, "digest": digest_of(ARCHIVE), "revision": "v1"},
    }
    obj = live("GitRepository", "files", namespace=namespace, generation=1, status=ready)
    return obj | {"apiVersion": f"{GROUP}/v1"}


async def resolve(ref, *objects, allowed=ANY_URL):
    """Resolves the source of a Component in the Namespace `home`. `allowed` limits both kinds of servers."""
    net = Loopback({})
    server = ArtifactServer(net)
    server.put(OWN_PATH, ARCHIVE, etag="1")
    server.put(FOREIGN_PATH, ARCHIVE, etag="1")
    server.answers[REDIRECT_PATH] = RedirectResponse(SERVER + FOREIGN_PATH)
    sources = SourceResolver(
        PreparedCluster(*objects, served=WITH_FLUX),
        AsyncClient(transport=net),
        LoopClock(),
        http_sources=lambda: allowed,
        artifact_servers=lambda: allowed,
    )
    spec = ComponentSpec.model_validate({"sourceRef": ref})
    return await sources.resolve("home", spec)


async def test_a_source_in_another_namespace_has_its_artifacts_in_the_folder_of_that_namespace():
    assert isinstance(await resolve(FOREIGN_REF, repository("away", FOREIGN_PATH)), FetchedSource)
    assert isinstance(await resolve(FOREIGN_REF, repository("away", OWN_PATH)), Fault)


@pytest.mark.parametrize(
    "server", ["http://source-controller.flux-system.svc.cluster.local.", "http://[::1]:9090/a%20b"]
)
@pytest.mark.parametrize(
    ("kind", "file"),
    [
        ("GitRepository", "5394cb7f48332b2de7c17dd8b8384bbc84b7e738.tar.gz"),
        ("OCIRepository", f"sha256:{'ab' * 32}.tar.gz"),
        ("Bucket", f"{'ab' * 32}.tar.gz"),
        ("HelmChart", "shop-1.2.3+5394cb7f4833.4.tgz"),
        ("HelmChart", "charts/shop-1.2.3.tgz"),  # the chart charts/shop of an OCI registry
    ],
)
def test_the_files_of_the_source_controller_are_in_the_own_folder(server, kind, file):
    folder = f"{server}/{kind.lower()}/home/files/"
    assert FluxSource("home", "files", kind).own_folder(folder + file) == folder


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
    settings = {"allowed": (f"{SERVER}/gitrepository/home",)}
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
