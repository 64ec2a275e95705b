"""What `--network` and `--billable` do in the probe's project."""

from typing import NamedTuple

from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Call
from hooks.cli.probe.account import POLL_INTERVAL, or_raise
from hooks.cli.probe.data_loss import find_lost
from hooks.cli.probe.server_changes import probe_resize
from hooks.cli.probe.session import CreatedResource, ProbeSession, rejection_of
from hooks.cli.probe.volumes import probe_growth

PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK1JJzKh0a81UmVv6+Qy/MZcV+5Vr9yXbUB2w2qxuBWT probe"
"""An SSH key of random bytes, so nobody has its private key."""
POWER_OFF = "#cloud-config\npower_state: {mode: poweroff}\n"
"""Shows in the server's state whether cloud-init ran, so no port needs to be open."""
BOOT_TIMEOUT = 600.0
DELETION_STATES = ("deleting", "deleted")
EGRESS = {"direction": "Egress", "target": {"type": "Ip", "value": "10.20.1.0/24"}}


class TrialNetwork(NamedTuple):
    project: CreatedResource
    vpc: CreatedResource
    subnet: CreatedResource
    group: CreatedResource
    key: CreatedResource


async def probe_network(session: ProbeSession) -> TrialNetwork:
    record = session.findings.record
    project = await session.create("Project", session.journal.project, {})
    contents = or_raise(await session.account.survey_project(project.found))
    record("empty-project", "other resources" if contents.found[1:] else "")
    vpc = await session.create("VPC", "probe-vpc", {}, project)
    _record_default(session, vpc)
    subnet = await session.create("Subnet", "probe-advanced", {"cidr": "10.20.1.0/24"}, vpc, project)
    group = await session.create("SecurityGroup", "probe-group", {}, vpc, project)
    _record_default(session, subnet)
    _record_default(session, group)
    basic = await session.create("Subnet", "probe-basic", {"type": "Basic", "cidr": "10.20.77.0/24"}, vpc, project)
    record("basic-range", "the requested one" if basic.found.live.get("network.address") == "10.20.77.0/24" else "")
    await session.create("SecurityRule", "probe-icmp", {"protocol": "ICMP", **EGRESS}, group, vpc, project)
    rule = await session.create("SecurityRule", "probe-any", {"protocol": "ALL", **EGRESS}, group, vpc, project)
    key = await session.create("KeyPair", "probe-key", {"value": PUBLIC_KEY}, project)
    duplicate = await session.try_create("KeyPair", "probe-key", {"value": PUBLIC_KEY}, project)
    record("same-name", "" if rejection_of(duplicate) else "accepted")
    await _probe_same_port(session, group, vpc, project)
    await session.retag(project, vpc, subnet, group, rule)
    for enabled in (False, True):  # a server needs it again
        await session.check_change("put-dhcp", subnet, {"dhcp": {"enabled": enabled}}, "dhcp.enabled")
    await session.delete(basic)
    return TrialNetwork(project, vpc, subnet, group, key)


async def _probe_same_port(session: ProbeSession, *parents: CreatedResource) -> None:
    """Creates two rules that differ only in their range. Both ranges are private and have no servers."""
    rule = {"protocol": "TCP", "port": "8443", "direction": "Ingress"}
    first, second = (rule | {"target": {"type": "Ip", "value": f"10.20.{part}.0/24"}} for part in (201, 202))
    await session.create("SecurityRule", "probe-port", first, *parents)
    session.findings.record(
        "same-port", rejection_of(await session.try_create("SecurityRule", "probe-port-again", second, *parents))
    )


class TrialServer(NamedTuple):
    server: CreatedResource
    boot: CreatedResource
    data: CreatedResource
    snapshot: CreatedResource
    backup: CreatedResource
    used: tuple[CreatedResource, ...]
    """What the server was created with."""


async def probe_server(session: ProbeSession, net: TrialNetwork) -> TrialServer:
    record, project = session.findings.record, net.project
    boot = await session.create("BlockStorage", "probe-boot", {"bootable": True, "image": "LU24-001"}, project)
    data = await session.create("BlockStorage", "probe-regional", {"zone": ""}, project)
    address = await session.create("ElasticIP", "probe-address", {}, project)
    snapshot = await session.create("Snapshot", "probe-snapshot", {}, data, project)
    backup = await session.try_create("Backup", "probe-backup", {"type": "Incremental"}, data, project)
    record("incremental", rejection_of(backup))
    if isinstance(backup, Failure):
        backup = await session.create("Backup", "probe-full", {}, data, project)
    await session.retag(data, address, snapshot, backup)
    spec = {"flavorName": "CSO1A2", "userData": POWER_OFF}
    server = await session.create("CloudServer", "probe-server", spec, *net, boot, address)
    polls = round(BOOT_TIMEOUT / POLL_INTERVAL)
    booted = await session.wait_ready(server.found, lambda live: live.state != "Active", polls)
    record("user-data", "the server did not stop" if booted.live.state == "Active" else "")
    if booted.live.state != "Active":
        or_raise(await session.send(Call("POST", f"{server.found.item_path}/poweron")))
        await session.wait_ready(server.found, lambda live: live.state == "Active")
    record("second-associate", rejection_of(await session.attach(server, "securityGroupReferences", net.group)))
    or_raise(await session.attach(server, "dataVolumeReferences", data))
    await session.wait_ready(data.found, lambda live: live.state.lower() != "notused")
    await session.wait_ready(server.found)
    await probe_growth(session, boot, attached=True)
    await session.wait_ready(server.found)
    return TrialServer(server, boot, data, snapshot, backup, (*net, boot, address))


async def probe_deletion(session: ProbeSession, created: TrialServer) -> None:
    """Deletes the server and its volumes. The snapshot is first, in case the volumes are deleted with the server.

    A second server reuses the boot volume, and is resized in place before it is deleted too.
    """
    record = session.findings.record
    await session.delete(created.snapshot)
    await session.delete(created.server)
    lost = await find_lost(session, created.boot.found, created.data.found)
    boot_gone, data_gone = created.boot.found in lost, created.data.found in lost
    record("volumes-stay", "all" if data_gone else "boot" if boot_gone else "")
    second_server = None if boot_gone else await _probe_boot_reuse(session, created)
    if not data_gone:
        await session.delete(created.data)
    record("backup-stays", "deleted" if await find_lost(session, created.backup.found) else "")
    if second_server is None:
        session.findings.note("patch-resize", "it needs a second server with the same boot volume")
        return
    await probe_resize(session, second_server)  # last, because a server that fails stops the probe
    await session.delete(second_server)


async def _probe_boot_reuse(session: ProbeSession, deleted: TrialServer) -> CreatedResource | None:
    """Creates a server with what the deleted server used, as the operator does for another flavor."""
    result = await session.create_with_retries("CloudServer", "probe-server", {"flavorName": "CSO1A2"}, *deleted.used)
    session.findings.record("boot-reuse", rejection_of(result))
    return None if isinstance(result, Failure) else result


def _record_default(session: ProbeSession, created: CreatedResource) -> None:
    default = created.found.live.get("default") is True
    session.findings.record(f"default-{created.found.kind.names.singular}", "default" if default else "")
