"""The client against the simulated cloud, which also reproduces known faults of the real one."""

import asyncio
from datetime import timedelta

import pytest

from hooks.aruba.cloud.client import ClientLimits, CloudClient
from hooks.aruba.cloud.session import CloudUrls
from hooks.aruba.credentials.credential import StaticCredentials
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call, Reading
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import ADMIN_PATH, Simulator, token_path
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock

LOCATION = {"location": {"value": "ITBG-Bergamo"}}


class SimulatedProject:
    """A simulated cloud with one project."""

    def __init__(self, page_size: int = 100):
        self.clock = LoopClock()
        self.simulator = Simulator(self.clock, clients={"one": "secret-1"})
        self.http = AsyncClient(transport=Loopback({"cloud": self.simulator.app}))
        urls = CloudUrls("http://cloud", "http://cloud" + token_path())
        credentials = StaticCredentials(lambda: ("one", "secret-1"))
        limits = ClientLimits(rate=1000.0, in_flight=50, page_size=page_size)
        self.cloud = CloudClient(lambda: urls, credentials, self.http, self.clock, seeded_random(1), limits)
        self.id = ""

    @property
    def vpcs(self):
        return f"/projects/{self.id}/providers/Aruba.Network/vpcs"

    async def admin(self, method, path, body=None):
        response = await self.http.request(method, f"http://cloud{ADMIN_PATH}/{path}", json=body)
        assert response.status_code == 200, response.text
        return response.json()

    async def send(self, method, path, body=None):
        return await self.cloud.write("t", Call(method, path, body))  # "t" is the tenant

    async def create_vpc(self, name):
        body = {"metadata": {"name": name, "tags": ["demo-tag"], **LOCATION}, "properties": {"default": False}}
        return await self.send("POST", self.vpcs, body)

    async def list(self, *, proof=True):
        return await self.cloud.list_resources("t", self.vpcs, self.clock.now(), proof=proof)

    async def get_with_proof(self, path, resource_id):
        return await self.cloud.get_resource("t", path, resource_id, self.clock.now(), proof=True)


async def create_project(page_size=100):
    project = SimulatedProject(page_size)
    live = await project.send("POST", "/projects", {"metadata": {"name": "demo"}, "properties": {}})
    project.id = live.id
    return project


async def test_a_vpc_is_created_read_and_deleted():
    project = await create_project()
    created = await project.create_vpc("main-net")
    assert (created.name, created.state, created.tags) == ("main-net", "InCreation", ("demo-tag",))
    await asyncio.sleep(2)  # until the VPC is Active
    reading = await project.get_with_proof(project.vpcs, created.id)
    assert reading.live.state == "Active"  # `live` is None if the resource was not found
    assert [live.id for live in (await project.list()).rows] == [created.id]
    assert isinstance(await project.send("DELETE", f"{project.vpcs}/{created.id}"), Live)
    await asyncio.sleep(2)
    assert (await project.get_with_proof(project.vpcs, created.id)).live is None
    assert (await project.send("DELETE", f"{project.vpcs}/{created.id}")).cause is Cause.GONE
    assert isinstance(await project.send("DELETE", f"/projects/{project.id}"), Live)
    assert (await project.get_with_proof("/projects", project.id)).live is None


@pytest.mark.parametrize("shape", [1, 2, 3, 4])  # the forms of `errors` in the cloud's response
@pytest.mark.field_case(35)
async def test_validation_errors_in_every_shape(shape):
    project = await create_project()
    await project.admin("POST", "quirks", {"errorShape": shape})
    failure = await project.send("POST", project.vpcs, {"metadata": {"name": "main", "tags": ["x"], **LOCATION}})
    assert (failure.cause, failure.sent, failure.status) == (Cause.SEMANTIC, False, 400)  # not `sent`: no effect
    assert "Tag: length must be at least 4" in failure.text
    assert failure.trace.startswith("00-")  # the traceId of the response
    assert failure.trace in failure.text


@pytest.mark.parametrize("variant", ["noUri", "noStatus", "noBody", "204"])
async def test_create_responses_with_missing_fields(variant):
    project = await create_project()
    await project.admin("POST", "quirks", {"thinCreate": variant})  # what the response to a create lacks
    created = await project.create_vpc("main-net")
    assert isinstance(created, Live)
    assert bool(created.id) is (variant in ("noUri", "noStatus"))
    assert [live.name for live in (await project.list()).rows] == ["main-net"]


async def test_a_404_for_an_empty_list_counts_as_empty():
    project = await create_project()
    await project.admin("POST", "quirks", {"emptyListIs404": True})
    listing = await project.list()
    assert (listing.rows, listing.complete) == ((), True)  # only a `complete` listing proves absence


@pytest.mark.field_case(39)
async def test_a_listing_is_complete_with_short_pages_but_not_with_skipped_rows():
    project = await create_project(page_size=5)
    for number in range(12):
        await project.create_vpc(f"network-{number}")
    await asyncio.sleep(2)
    for quirk in ({}, {"pageLimit": 3}):  # the cloud returns shorter pages than the client asks for
        await project.admin("POST", "quirks", quirk)
        listing = await project.list()
        assert (listing.complete, len(listing.rows)) == (True, 12)
        await asyncio.sleep(1)
    await project.admin("POST", "quirks", {"skipOnPaging": True})  # each later page misses its first row
    listing = await project.list()
    assert not listing.complete
    assert len(listing.rows) < 12


@pytest.mark.field_case(41)
async def test_a_create_is_not_repeated_if_its_response_is_lost():
    project = await create_project()
    fault = {"match": {"method": "POST", "path": "vpcs"}, "times": 1, "then": {"drop": "after"}}
    await project.admin("POST", "faults", [fault])
    failure = await project.create_vpc("main-net")
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, True)  # `sent`: the request may have had an effect
    assert len((await project.list()).rows) == 1


@pytest.mark.field_case(77)
async def test_a_revoked_token_is_replaced():
    project = await create_project()
    await project.admin("POST", "tokens", {"revoke": "all"})
    responses = await asyncio.gather(*(project.create_vpc(f"network-{number}") for number in range(20)))
    assert all(isinstance(response, Live) for response in responses)
    calls = await project.admin("GET", "calls?since=0")
    assert sum(call["path"] == token_path() for call in calls) == 2  # the first token, and one replacement


@pytest.mark.field_case(14)
async def test_an_html_404_from_a_proxy_does_not_prove_that_a_resource_is_absent():
    project = await create_project()
    created = await project.create_vpc("main-net")
    await asyncio.sleep(100)
    page = {"status": 404, "text": "<html>404</html>", "headers": {"content-type": "text/html"}}
    await project.admin("POST", "faults", [{"match": {"path": "/projects"}, "then": page}])
    for _ in range(10):
        assert isinstance(await project.get_with_proof(project.vpcs, created.id), Failure)
        await asyncio.sleep(60)
    await project.admin("DELETE", "faults")
    reading = await project.get_with_proof(project.vpcs, created.id)
    assert isinstance(reading, Reading)
    assert reading.live.id == created.id


@pytest.mark.field_case(47)
async def test_a_create_below_a_parent_that_is_not_ready_fails_as_not_ready():
    project = await create_project()
    vpc = await project.create_vpc("main-net")
    subnet = {"type": "Advanced", "network": {"address": "10.0.1.0/24"}, "dhcp": {"enabled": True}}
    body = {"metadata": {"name": "front-net"}, "properties": subnet}
    failure = await project.send("POST", f"{project.vpcs}/{vpc.id}/subnets", body)
    assert (failure.cause, failure.sent) == (Cause.NOT_READY, False)


async def test_reads_of_ten_resources_share_one_listing_while_it_is_recent_enough():
    project = await create_project()
    created = [await project.create_vpc(f"network-{number}") for number in range(10)]
    await asyncio.sleep(300)  # so that no earlier read is recent enough
    before = len(await project.admin("GET", "calls?since=0"))
    for live in created:
        since = project.clock.now() - timedelta(seconds=60)
        reading = await project.cloud.get_resource("t", project.vpcs, live.id, since, proof=False)
        assert reading.live.state == "Active"
        await asyncio.sleep(3)
    assert len(await project.admin("GET", "calls?since=0")) == before + 1
