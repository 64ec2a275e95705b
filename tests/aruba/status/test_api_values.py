"""The operator interprets the values of the cloud's API correctly: ports, pages, URIs and attachments."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.kinds.cloudserver import data_volumes  # the IDs of a server's volumes, without the boot volume
from hooks.aruba.model.live import Live, last_segment
from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.resource import unlink  # removes two simulated resources from each other's links
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import edit, is_up_to_date
from tests.support.faults import record_requests
from tests.support.kinds import apply_with_create_fault, inject_create_fault, live_subject, subject_status
from tests.support.manifests import cloud_object, ref
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

ANY_ADDRESS = {"type": "Ip", "value": "0.0.0.0/0"}


def rule(name: str, protocol: str, port: str | None = None, **target: str) -> Object:  # a SecurityRule
    spec = {**kinds.subject("SecurityRule")["spec"], "protocol": protocol, "target": target or ANY_ADDRESS}
    spec.pop("port")
    return cloud_object("SecurityRule", name, spec if port is None else {**spec, "port": port})


RULES_AS_SENT = {
    "everything": (rule("everything", "ALL", "ALL"), "ANY", None),
    "no-port": (rule("no-port", "ALL", type="Ip", value="10.1.0.0/16"), "ANY", None),
    "ping": (rule("ping", "ICMP"), "ICMP", None),
    "ping-all": (rule("ping-all", "ICMP", "ALL", type="Ip", value="10.2.0.0/16"), "ICMP", None),
    "open": (rule("open", "TCP", "ALL"), "TCP", "*"),
    "range": (rule("range", "UDP", "80-90"), "UDP", "80-90"),
}
"""For each name: the manifest, and the protocol and the port in its request."""


@pytest.mark.field_case(24)
async def test_protocol_all_is_sent_as_any_without_a_port() -> None:
    """The protocols `ICMP` and `ALL` accept the port `ALL`, because the Go operator's schema required a port.

    That port is not sent. The protocol and port that the cloud then returns do not count as drift.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:  # frequent reads of the cloud
        await kinds.create_prerequisites(system, "SecurityRule")
        await system.apply_until_active(*(item for item, _, _ in RULES_AS_SENT.values()))
        bodies = {
            row["requestBody"]["metadata"]["name"]: row["requestBody"]["properties"]
            for row in await system.calls(method="POST", path="/securityRules")
        }
        sent = {name: (body["protocol"], body.get("port")) for name, body in bodies.items()}
        assert sent == {name: (protocol, port) for name, (_, protocol, port) in RULES_AS_SENT.items()}
        assert ["port" in bodies[name] for name in ("everything", "no-port", "ping", "ping-all")] == [False] * 4
        since = await last_call_number(system)
        await asyncio.sleep(60)
        assert await system.all_active()
        assert len(await system.calls(since)) > 0
        assert await system.writes(since) == []


IMPOSSIBLE_PORTS = [  # protocol and port
    ("ICMP", "80"),
    ("ALL", "443"),
    ("TCP", "80-"),
    ("TCP", "90-80"),
    ("UDP", "70000"),
    ("TCP", "0"),
    ("TCP", ""),
]


@pytest.mark.field_case(24)
async def test_impossible_ports_are_rejected_before_any_call() -> None:
    """The schema accepts them, as the Go operator's did. The operator's own validation rejects them."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "SecurityRule")
        wrong = {f"rule-{index}": rule(f"rule-{index}", *pair) for index, pair in enumerate(IMPOSSIBLE_PORTS)}
        await system.apply(*wrong.values())
        await asyncio.sleep(5)
        for name, item in wrong.items():
            live = await system.get("SecurityRule", name) or {}
            assert live["status"]["phase"] == "Failed", item["spec"]
            assert condition(live, "Failed")["reason"] == "IntentionValidationFailed"
            assert f"spec.port {item['spec']['port']!r}" in live["status"]["message"]
        assert await system.calls(path="/securityRules") == []


NOT_FOUND_BODY = {"title": "Not Found", "status": 404, "detail": "volume not found"}
NOT_READY_BODY = {"title": "CloudServer.Create.InvalidStatus", "status": 400, "detail": "bootVolume not found"}


@pytest.mark.parametrize("body", [NOT_FOUND_BODY, NOT_READY_BODY], ids=["404", "400"])
@pytest.mark.field_case(32)
@pytest.mark.sample(1)
async def test_a_create_is_retried_while_a_new_volume_is_not_visible_to_another_service(body: Object) -> None:
    """The compute service answers "not found" for 90 s. The operator retries with growing pauses."""
    async with running_system() as system:
        await apply_with_create_fault(system, "CloudServer", {"status": body["status"], "body": body})
        await asyncio.sleep(90)
        live = await live_subject(system, "CloudServer")
        assert condition(live, "Ready")["reason"] == "DependencyNotReady"
        assert condition(live, "Stalled")["status"] == "False"
        assert body["detail"] in live["status"]["message"]
        attempts = await kinds.create_requests(system, "CloudServer")
        assert 4 <= len(attempts) <= 15  # in 90 s
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=60)
        assert len(await kinds.resources_ever_created(system, "CloudServer")) == 1


async def kill_operator_during_create(system: System, kind: str) -> None:
    """Creates the subject's resource and kills the operator before it gets the response."""
    await inject_create_fault(system, kind, {"delay": 1}, times=1)
    await system.apply(kinds.subject(kind))
    await system.until(lambda: kinds.create_requests(system, kind))
    kill_operator(system)
    await asyncio.sleep(3)


async def create_other_resources(system: System, kind: str, number: int) -> None:
    """Creates cloud resources that belong to no Kubernetes object."""
    project = (await system.status("Project", "shop"))["resourceID"]
    for index in range(number):
        await system.admin("POST", "resources", {"kind": kind, "projectId": project, "name": f"other-{index:03}"})


@pytest.mark.parametrize(("number", "limit"), [(250, 100), (25, 10)], ids=["requested page size", "smaller pages"])
@pytest.mark.field_case(39)
async def test_a_resource_on_the_last_page_of_the_list_is_found(number: int, limit: int) -> None:
    """The operator finds its resource by the owner tag behind `number` others. It asks for pages of 100 items."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "VPC")
        await create_other_resources(system, "VPC", number)
        await system.set_quirks(pageLimit=limit)  # the most items on a page
        await kill_operator_during_create(system, "VPC")
        since = await last_call_number(system)
        restart_operator(system)
        await system.until(system.all_active)
        assert len(await kinds.create_requests(system, "VPC")) == 1
        offsets = [int(row["query"]["offset"]) for row in await system.calls(since, method="GET", path="/vpcs")]
        assert max(offsets) == number // limit * limit  # the last page
        assert len(offsets) <= 4 * (number // limit + 1)  # few requests: each page at most four times


@pytest.mark.field_case(39)
async def test_a_list_that_changes_between_its_pages_proves_no_absence() -> None:
    """The new VPC is skipped between two pages. The operator sends no second POST, and finds the VPC later."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "VPC")
        await create_other_resources(system, "VPC", number=10)
        await system.set_quirks(pageLimit=10, skipOnPaging=True)  # the first item of each later page is missing
        await kill_operator_during_create(system, "VPC")
        restart_operator(system)
        await asyncio.sleep(200)
        assert len(await kinds.create_requests(system, "VPC")) == 1
        assert "resourceID" not in await system.status("VPC", "shop")
        await system.set_quirks(skipOnPaging=False)
        await system.until(system.all_active, within=60)
        assert len(await kinds.create_requests(system, "VPC")) == 1


NEXT_LINKS = {
    "absolute": "http://cloud.test/projects/p/providers/Aruba.Network/vpcs?offset=2&limit=2",
    "relative": "/projects/p/providers/Aruba.Network/vpcs?offset=2&limit=2",
    "empty": "",
    "null": None,
    "itself": "?offset=0&limit=2",
    "another host": "http://elsewhere.test/collect",
}


@pytest.mark.parametrize("total", [3, None], ids=["total", "no total"])
@pytest.mark.parametrize("link", sorted(NEXT_LINKS))
@pytest.mark.field_case(39)
@pytest.mark.sample(4)
async def test_links_to_the_next_page_are_not_followed(link: str, total: int | None) -> None:
    """The cloud returns the same page for every request, with any `next`. The operator stops after a few requests."""
    async with running_system(kinds=["VPC"]) as system:
        system.net.hosts["elsewhere.test"] = system.simulator.app
        other_requests = record_requests(system.net, "elsewhere.test")
        await kinds.create_prerequisites(system, "VPC")
        rows = [{"metadata": {"id": f"{index:024}", "name": f"other-{index}", "tags": []}} for index in range(2)]
        page = {"values": rows, "next": NEXT_LINKS[link]} | ({} if total is None else {"total": total})
        await system.inject_faults(
            {"match": {"method": "GET", "path": "/vpcs$"}, "then": {"status": 200, "body": page}}
        )
        await system.apply(kinds.subject("VPC"))
        await asyncio.sleep(30)
        assert other_requests == []
        assert 1 <= len(await system.calls(method="GET", path="/vpcs")) <= 50  # in 30 s, with all retries
        assert await kinds.create_requests(system, "VPC") == []


COLLECTION_SPELLINGS = ["elasticIPs", "elasticIps", "ELASTICIPS"]
ADDRESS_ID = "0123456789abcdef01234567"


@pytest.mark.parametrize("collection", COLLECTION_SPELLINGS)
@pytest.mark.parametrize("resource_id", [ADDRESS_ID, ADDRESS_ID.upper()])
@pytest.mark.parametrize(
    "head", ["/projects/p/providers/Aruba.Network/", "/projects/p/", "https://api.test/projects/p/"]
)
@pytest.mark.parametrize("tail", ["", "/"])
@pytest.mark.field_case(40)
def test_uris_compare_by_kind_and_id(head: str, collection: str, resource_id: str, tail: str) -> None:
    """Upper case, a slash at the end or a missing provider make no difference."""
    uri = f"{head}{collection}/{resource_id}{tail}"
    live = Live({"properties": {"linkedResources": [{"uri": uri}, {"uri": ""}, {"uri": None}, {}]}})
    assert live.linked("elasticIps") == {ADDRESS_ID}  # the IDs of the linked resources in this collection
    assert live.linked("securityGroups") == frozenset()
    assert last_segment(uri) == ADDRESS_ID


@pytest.mark.field_case(40)
def test_an_empty_uri_refers_to_nothing() -> None:
    """For a response without `linkedResources`, the links are unknown (None), and not empty."""
    assert last_segment("") == ""
    assert Live({"properties": {}}).linked("elasticIps") is None
    assert data_volumes(Live({"properties": {"linkedResources": None}})) is None


@pytest.mark.field_case(40)
async def test_another_spelling_of_uris_is_no_drift() -> None:
    """The operator sends no change, and always uses the same spelling in its requests."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        await system.set_quirks(uriCasing=True)  # responses have `elasticIPs`, `blockstorages` and so on
        await system.apply_until_active(*stack_of("full"))
        [create] = await kinds.create_requests(system, "CloudServer")
        [attach] = await system.calls(method="POST", path="/attachDetachDataVolumes")
        sent = str(create["requestBody"]) + str(attach["requestBody"])
        for part in ("/elasticIps/", "Aruba.Storage/blockStorages/", "/securityGroups/", "Aruba.Compute/keyPairs/"):
            assert part in sent
        assert not any(other in sent for other in ("elasticIPs", "blockstorages", "securitygroups"))
        since = await last_call_number(system)
        await asyncio.sleep(60)
        assert len(await system.calls(since)) > 0
        assert await system.writes(since) == []
        assert await system.all_active()


def stack_with_two_volumes() -> list[Object]:
    objects = stack_of("server")
    server = next(item for item in objects if item["kind"] == "CloudServer")
    server["spec"]["dataVolumeReferences"] = [ref("vol-a"), ref("vol-b")]
    spec = {**kinds.subject("BlockStorage")["spec"], "bootable": False}
    spec.pop("image")
    return [*objects, cloud_object("BlockStorage", "vol-a", spec), cloud_object("BlockStorage", "vol-b", dict(spec))]


SLOW_ATTACH = Timings({**FAST.durations, "CloudServer": {**FAST.durations["CloudServer"], "attach": AfterSeconds(8)}})
ATTACH_PATH = "/attachDetachDataVolumes"


@pytest.mark.field_case(44)
async def test_an_accepted_attach_without_effect_is_repeated() -> None:
    """The status never shows the volumes as attached. The operator retries when the server is no longer `Updating`."""
    async with running_system(timings=SLOW_ATTACH) as system:
        await system.apply(*stack_with_two_volumes())
        await system.until(lambda: system.calls(method="POST", path=ATTACH_PATH))
        await asyncio.sleep(3)
        status = await system.status("CloudServer", "shop")
        # WaitingCondition: the resource exists, but something else is missing, here its data volumes.
        assert (status["phase"], status.get("dataVolumeIDs")) == ("WaitingCondition", None)
        assert len(await system.calls(method="POST", path=ATTACH_PATH)) == 1
        for kind, name, state in (  # the cloud abandons the attach
            ("CloudServer", "shop", "Active"),
            ("BlockStorage", "vol-a", "NotUsed"),
            ("BlockStorage", "vol-b", "NotUsed"),
        ):
            await system.admin("POST", f"resources/{(await system.status(kind, name))['resourceID']}", {"state": state})
        await system.until(system.all_active)
        first, second = await system.calls(method="POST", path=ATTACH_PATH)
        assert (first["status"], second["status"]) == (202, 202)
        volumes = {(await system.status("BlockStorage", name))["resourceID"] for name in ("vol-a", "vol-b")}
        assert set((await system.status("CloudServer", "shop"))["dataVolumeIDs"]) == volumes


@pytest.mark.field_case(44)
async def test_only_the_volume_that_was_detached_in_the_cloud_is_attached_again() -> None:
    """The status lists only the attached volume, and the operator attaches only the other one."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        await system.apply_until_active(*stack_with_two_volumes())
        ids = {name: (await system.status("BlockStorage", name))["resourceID"] for name in ("vol-a", "vol-b")}
        server = (await system.status("CloudServer", "shop"))["resourceID"]
        await detach_in_cloud(system, server, ids["vol-b"])
        await system.until(lambda: has_data_volumes(system, [ids["vol-a"]]), within=60)
        await system.admin("POST", f"resources/{server}", {"state": "Active"})
        await system.until(lambda: has_data_volumes(system, sorted(ids.values())), within=90)
        _, again = [
            row for row in await system.calls(method="POST", path=ATTACH_PATH) if row["requestBody"]["volumesToAttach"]
        ]
        assert [last_segment(volume["uri"]) for volume in again["requestBody"]["volumesToAttach"]] == [ids["vol-b"]]


async def has_data_volumes(system: System, wanted: list[str]) -> bool:
    return sorted((await system.status("CloudServer", "shop")).get("dataVolumeIDs") or []) == wanted


async def detach_in_cloud(system: System, server_id: str, volume_id: str) -> None:
    """Detaches the volume in the cloud. The server is `Updating` for a while."""
    store = system.simulator.world.store
    server, volume = store.find(server_id), store.find(volume_id)
    unlink(server, volume)
    await system.admin("POST", f"resources/{volume_id}", {"state": "NotUsed"})
    await system.admin("POST", f"resources/{server_id}", {"state": "Updating"})


PARENTS = {  # for each kind, a kind that it waits for
    "Subnet": "VPC",
    "SecurityGroup": "VPC",
    "SecurityRule": "SecurityGroup",
    "CloudServer": "BlockStorage",
}


@pytest.mark.parametrize("kind", sorted(PARENTS))
@pytest.mark.field_case(47)
@pytest.mark.sample(1)
async def test_a_child_waits_for_a_parent_that_is_not_ready(kind: str) -> None:
    """The child stays Pending and continues when the parent is Active. If the parent fails, the child says so."""
    parent = PARENTS[kind]
    async with running_system() as system:
        await system.set_quirks(neverSettle=parent)  # its operations never finish
        await system.apply(*kinds.prerequisites(kind), kinds.subject(kind))
        await asyncio.sleep(60)
        assert await kinds.create_requests(system, kind) == []
        live = await live_subject(system, kind)
        assert (live["status"]["phase"], condition(live, "Ready")["reason"]) == ("Pending", "WaitingForReferences")
        assert f"{parent} default/{kinds.name(parent)}" in live["status"]["message"]
        resource = (await subject_status(system, parent))["resourceID"]
        await system.admin("POST", f"resources/{resource}", {"state": "Failed"})
        await until_subject_has_reason(system, kind, "DependencyFailed", within=20)
        assert await kinds.create_requests(system, kind) == []
        await system.set_quirks(neverSettle=None)
        await system.admin("POST", f"resources/{resource}", {"state": kinds.final_state(parent)})
        await system.until(system.all_active, within=40)
        assert [row["status"] for row in await system.writes() if row["status"] >= 400] == []


@pytest.mark.core
@pytest.mark.kinds("SecurityRule")
async def test_the_protocols_any_and_all_are_the_same_rule() -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "SecurityRule")
        await system.apply_until_active(kinds.subject("SecurityRule", protocol="ANY", port=""))
        before, since = await kinds.subject_status(system, "SecurityRule"), await last_call_number(system)
        for protocol in ("ALL", "ANY"):
            await edit(system, "SecurityRule", "protocol", protocol)
            await system.until(lambda: is_up_to_date(system, "SecurityRule"))
            assert (await kinds.subject_status(system, "SecurityRule"))["appliedSpec"] == before["appliedSpec"]
        assert await system.writes(since) == []


@pytest.mark.core
@pytest.mark.kinds("BlockStorage")
async def test_the_billing_period_of_a_volume_is_sent_and_a_refusal_is_quoted() -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "BlockStorage")
        await system.apply_until_active(kinds.subject("BlockStorage", billingPeriod="Month"))
        [call] = await system.calls(method="POST", path="/blockStorages$")
        assert call["requestBody"]["properties"]["billingPeriod"] == "Month"
        body = {"title": "Bad", "errors": [{"field": "BillingPeriod", "message": "only Hour is valid"}]}
        await system.inject_faults({"match": {"method": "PUT"}, "times": None, "then": {"status": 400, "body": body}})
        await edit(system, "BlockStorage", "billingPeriod", "Year")
        await kinds.until_message(system, "BlockStorage", "does not accept spec.billingPeriod Year for this volume")
        assert "only Hour is valid" in (await kinds.subject_status(system, "BlockStorage"))["message"]
