"""What `--network` and `--billable` do in the probe's project."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from hooks.cli.probe.account import POLL, Stop, must
from hooks.cli.probe.workshop import Made, Workshop

NETWORK = "a project with a VPC, two subnets, a security group, four rules and two key pairs"
BILLABLE = "a CSO1A2 server, two volumes of 20 GB, an address, a snapshot and a backup, all BILLED by the hour"
MANAGED = (
    "a DBO1A2 database server and a cluster of two K2A4 nodes with a volume and a load balancer, all BILLED by the hour"
)
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK1JJzKh0a81UmVv6+Qy/MZcV+5Vr9yXbUB2w2qxuBWT probe"
"""Random bytes, so nobody has the private key."""
POWER_OFF = "#cloud-config\npower_state: {mode: poweroff}\n"
"""Shows in the server's state whether cloud-init ran, so no port needs to be open."""
BOOTS_WITHIN = 600.0
GOING = ("deleting", "deleted")
EGRESS = {"direction": "Egress", "target": {"type": "Ip", "value": "10.20.1.0/24"}}


class Network(NamedTuple):
    project: Made
    vpc: Made
    subnet: Made
    group: Made
    key: Made


async def network(shop: Workshop) -> Network:
    note = shop.findings.note
    project = await shop.create("Project", shop.journal.project, {})
    note("empty-project", "other resources" if must(await shop.account.contents(project.found)).found[1:] else "")
    vpc = await shop.create("VPC", "probe-vpc", {}, project)
    if _note_default(shop, vpc):
        raise Stop("the new VPC has become the default one, so nothing more is created")
    subnet = await shop.create("Subnet", "probe-advanced", {"cidr": "10.20.1.0/24"}, vpc, project)
    group = await shop.create("SecurityGroup", "probe-group", {}, vpc, project)
    _note_default(shop, subnet)
    _note_default(shop, group)
    basic = await shop.create("Subnet", "probe-basic", {"type": "Basic", "cidr": "10.20.77.0/24"}, vpc, project)
    note("basic-range", "the requested one" if basic.found.live.get("network.address") == "10.20.77.0/24" else "")
    await shop.create("SecurityRule", "probe-icmp", {"protocol": "ICMP", **EGRESS}, group, vpc, project)
    rule = await shop.create("SecurityRule", "probe-any", {"protocol": "ALL", **EGRESS}, group, vpc, project)
    key = await shop.create("KeyPair", "probe-key", {"value": KEY}, project)
    twin = await shop.try_create("KeyPair", "probe-key", {"value": KEY}, project)
    note("same-name", "" if refusal(twin) else "accepted")
    await _same_port(shop, group, vpc, project)
    await retag(shop, project, vpc, subnet, group, rule)
    for enabled in (False, True):  # a server needs it again
        note("put-dhcp", await shop.change(subnet, {"dhcp": {"enabled": enabled}}, "dhcp.enabled", _has_dhcp(enabled)))
    await shop.delete(basic)
    return Network(project, vpc, subnet, group, key)


async def _same_port(shop: Workshop, *needs: Made) -> None:
    """Creates two rules that differ only in their range. Both ranges are private and have no servers."""
    rule = {"protocol": "TCP", "port": "8443", "direction": "Ingress"}
    first, second = (rule | {"target": {"type": "Ip", "value": f"10.20.{part}.0/24"}} for part in (201, 202))
    await shop.create("SecurityRule", "probe-port", first, *needs)
    shop.findings.note("same-port", refusal(await shop.try_create("SecurityRule", "probe-port-again", second, *needs)))


class Machine(NamedTuple):
    server: Made
    boot: Made
    data: Made
    snapshot: Made
    backup: Made


async def machine(shop: Workshop, net: Network) -> Machine:
    note, project = shop.findings.note, net.project
    boot = await shop.create("BlockStorage", "probe-boot", {"bootable": True, "image": "LU24-001"}, project)
    data = await shop.create("BlockStorage", "probe-regional", {"zone": ""}, project)
    address = await shop.create("ElasticIP", "probe-address", {}, project)
    snapshot = await shop.create("Snapshot", "probe-snapshot", {}, data, project)
    backup = await shop.try_create("Backup", "probe-backup", {"type": "Incremental"}, data, project)
    note("incremental", refusal(backup))
    if isinstance(backup, Failure):
        backup = await shop.create("Backup", "probe-full", {}, data, project)
    await retag(shop, data, address, snapshot, backup)
    spec = {"flavorName": "CSO1A2", "userData": POWER_OFF}
    server = await shop.create("CloudServer", "probe-server", spec, *net, boot, address)
    booted = await shop.settled(server.found, lambda live: live.state != "Active", round(BOOTS_WITHIN / POLL))
    note("user-data", "the server did not stop" if booted.live.state == "Active" else "")
    if booted.live.state != "Active":
        must(await shop.send(Call("POST", f"{server.found.item}/poweron")))
        await shop.settled(server.found, lambda live: live.state == "Active")
    note("second-associate", refusal(await shop.attach(server, "securityGroupReferences", net.group)))
    must(await shop.attach(server, "dataVolumeReferences", data))
    await shop.settled(data.found, lambda live: live.state.lower() != "notused")
    await shop.settled(server.found)
    return Machine(server, boot, data, snapshot, backup)


async def take_apart(shop: Workshop, made: Machine) -> None:
    """The snapshot goes first, in case the server takes its volumes with it."""
    note = shop.findings.note
    await shop.delete(made.snapshot)
    await shop.delete(made.server)
    boot, data = await shop.gone(made.boot.found, GOING), await shop.gone(made.data.found, GOING)
    note("volumes-stay", "all" if data else "boot" if boot else "")
    if not data:
        await shop.delete(made.data)
    note("backup-stays", "deleted" if await shop.gone(made.backup.found, GOING) else "")


def _has_dhcp(enabled: bool) -> Callable[[Live], bool]:
    return lambda live: live.get("dhcp.enabled") is enabled


async def retag(shop: Workshop, *some: Made) -> None:
    for made in some:
        wrong = await shop.change(made, {"tags": ["probed"]}, "tags", lambda live: "probed" in live.tags)
        shop.findings.note("put-tags", wrong)


def _note_default(shop: Workshop, made: Made) -> bool:
    default = made.found.live.get("default") is True
    shop.findings.note(f"default-{made.found.kind.names.singular}", "default" if default else "")
    return default


def refusal(answer: object) -> str:
    """Any other failure than a refusal leaves it open whether the request had an effect."""
    if not isinstance(answer, Failure):
        return ""
    if answer.cause not in (Cause.SEMANTIC, Cause.CONFLICT, Cause.NOT_READY):
        raise Stop(answer.text)
    return f"HTTP {answer.status}"
