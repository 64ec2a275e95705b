"""What `--network` and `--billable` do in the probe's project."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from hooks.aruba.importing import FoundResource
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Call
from hooks.cli.commands.probe.data_loss import find_lost
from hooks.cli.commands.probe.server_changes import probe_resize
from hooks.cli.commands.probe.session import CreatedResource, ProbeSession, rejection_of, require, require_accepted
from hooks.cli.commands.probe.volumes import probe_growth
from hooks.cli.commands.probe.waiting import POLL_INTERVAL

PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK1JJzKh0a81UmVv6+Qy/MZcV+5Vr9yXbUB2w2qxuBWT probe"
"""An SSH key of random bytes, so nobody has its private key."""
POWER_OFF = "#cloud-config\npower_state: {mode: poweroff}\n"
"""Shows in the server's state whether cloud-init ran, so no port needs to be open."""
BOOT_TIMEOUT = 600.0
DELETION_STATES = ("deleting", "deleted")
EGRESS = {"direction": "Egress", "target": {"type": "Ip", "value": "10.20.1.0/24"}}


@dataclass(frozen=True)
class TrialNetwork:
    """The resources that later steps use. Iterating yields those that the probe could create."""

    project: CreatedResource
    vpc: CreatedResource | None
    subnet: CreatedResource | None
    group: CreatedResource | None
    key: CreatedResource | None

    def __iter__(self) -> Iterator[CreatedResource]:
        return filter(None, (self.project, self.vpc, self.subnet, self.group, self.key))


async def probe_network(session: ProbeSession, project: CreatedResource) -> TrialNetwork:
    record, create = session.findings.record, session.create_as_step
    with session.step("read the new project"):
        contents = await session.account.survey_project(project.found)
        record("empty-project", "other resources" if contents[1:] else "")
    vpc = await create("VPC", "probe-vpc", {}, project)
    subnet = await create("Subnet", "probe-advanced", {"cidr": "10.20.1.0/24"}, vpc, project)
    group = await create("SecurityGroup", "probe-group", {}, vpc, project)
    for created in filter(None, (vpc, subnet, group)):
        is_default = created.found.live.get("default") is True
        record(f"default-{created.found.kind.names.singular}", "default" if is_default else "")
    basic = await create("Subnet", "probe-basic", {"type": "Basic", "cidr": "10.20.77.0/24"}, vpc, project)
    if basic is not None:
        has_requested_range = basic.found.live.get("network.address") == "10.20.77.0/24"
        record("basic-range", "the requested one" if has_requested_range else "")
    await create("SecurityRule", "probe-icmp", {"protocol": "ICMP", **EGRESS}, group, vpc, project)
    rule = await create("SecurityRule", "probe-any", {"protocol": "ALL", **EGRESS}, group, vpc, project)
    key = await create("KeyPair", "probe-key", {"value": PUBLIC_KEY}, project)
    with session.step("create a second KeyPair with the same name"):
        require(key, "KeyPair")
        session.log("the cloud should refuse the next create, because the name is taken")
        duplicate = await session.try_create("KeyPair", "probe-key", {"value": PUBLIC_KEY}, project)
        record("same-name", "" if rejection_of(duplicate) else "accepted")
    network = TrialNetwork(project, vpc, subnet, group, key)
    with session.step("create two rules for one port"):
        await _probe_same_port(session, *network)
    await _retag_each(session, project, vpc, subnet, group, rule)
    with session.step("change the DHCP of a Subnet"):
        for enabled in (False, True):  # a server needs it again
            change = {"dhcp": {"enabled": enabled}}
            await session.check_change("put-dhcp", require(subnet, "Subnet"), change, "dhcp.enabled")
    await _delete_as_step(session, basic)
    return network


async def _retag_each(session: ProbeSession, *resources: CreatedResource | None) -> None:
    for created in filter(None, resources):
        with session.step(f"change the tags of the kind {created.found.kind}"):
            await session.retag(created)


async def _delete_as_step(session: ProbeSession, created: CreatedResource | None) -> None:
    if created is not None:
        with session.step(f"delete the kind {created.found.kind}"):
            await session.delete(created)


async def _probe_same_port(session: ProbeSession, *parents: CreatedResource) -> None:
    """Creates two rules that differ only in their range. Both ranges are private and have no servers."""
    rule = {"protocol": "TCP", "port": "8443", "direction": "Ingress"}
    first, second = (rule | {"target": {"type": "Ip", "value": f"10.20.{part}.0/24"}} for part in (201, 202))
    await session.create("SecurityRule", "probe-port", first, *parents)
    session.findings.record(
        "same-port", rejection_of(await session.try_create("SecurityRule", "probe-port-again", second, *parents))
    )


class TrialServer(NamedTuple):
    """The resources of `--billable`. None stands for a resource that could not be created."""

    server: CreatedResource | None
    boot: CreatedResource | None
    data: CreatedResource | None
    snapshot: CreatedResource | None
    backup: CreatedResource | None
    used: tuple[CreatedResource, ...]
    """What the server was created with."""


async def probe_server(session: ProbeSession, net: TrialNetwork) -> TrialServer:
    create, project = session.create_as_step, net.project
    boot = await create("BlockStorage", "probe-boot", {"bootable": True, "image": "LU24-001"}, project)
    data = await create("BlockStorage", "probe-regional", {"zone": ""}, project)
    address = await create("ElasticIP", "probe-address", {}, project)
    snapshot = await create("Snapshot", "probe-snapshot", {}, data, project)
    backup = None
    with session.step("create the kind Backup"):
        backup = await _create_backup(session, require(data, "BlockStorage"), project)
    await _retag_each(session, data, address, snapshot, backup)
    used = tuple(filter(None, (*net, boot, address)))
    server = await create("CloudServer", "probe-server", {"flavorName": "CSO1A2", "userData": POWER_OFF}, *used)
    if server is not None:
        await _probe_running_server(session, server, net.group, boot, data)
    return TrialServer(server, boot, data, snapshot, backup, used)


async def _create_backup(session: ProbeSession, *parents: CreatedResource) -> CreatedResource:
    backup = await session.try_create("Backup", "probe-backup", {"type": "Incremental"}, *parents)
    session.findings.record("incremental", rejection_of(backup))
    return await session.create("Backup", "probe-full", {}, *parents) if isinstance(backup, Failure) else backup


async def _probe_running_server(
    session: ProbeSession,
    server: CreatedResource,
    group: CreatedResource | None,
    boot: CreatedResource | None,
    data: CreatedResource | None,
) -> None:
    with session.step("run the user data of a CloudServer"):
        await _probe_user_data(session, server)
    with session.step("attach a SecurityGroup again"):
        result = await session.attach(server, "securityGroupReferences", require(group, "SecurityGroup"))
        session.findings.record("second-associate", rejection_of(result))
    with session.step("attach a BlockStorage"):
        volume = require(data, "BlockStorage")
        require_accepted(await session.attach(server, "dataVolumeReferences", volume))
        await session.wait_until(volume.found, "is attached", lambda live: live.state.lower() != "notused")
        await session.wait_ready(server.found)
    with session.step("enlarge an attached BlockStorage"):
        await probe_growth(session, require(boot, "BlockStorage"), attached=True)
        await session.wait_ready(server.found)


async def _probe_user_data(session: ProbeSession, server: CreatedResource) -> None:
    session.log("the user data should stop the server")
    polls = round(BOOT_TIMEOUT / POLL_INTERVAL)
    booted = await session.wait_ready(server.found, lambda live: live.state != "Active", polls)
    session.findings.record("user-data", "the server did not stop" if booted.live.state == "Active" else "")
    if booted.live.state != "Active":
        require_accepted(await session.send(Call("POST", f"{server.found.item_path}/poweron")))
        await session.wait_until(server.found, "is Active", lambda live: live.state == "Active")


async def probe_deletion(session: ProbeSession, created: TrialServer) -> None:
    """Deletes the server and its volumes. The snapshot is first, in case the volumes are deleted with the server.

    A second server reuses the boot volume, and is resized in place before it is deleted too.
    """
    record = session.findings.record
    await _delete_as_step(session, created.snapshot)
    lost: list[FoundResource] = []
    second_server = None
    with session.step("delete the kind CloudServer"):
        await session.delete(require(created.server, "CloudServer"))
        boot = require(created.boot, "BlockStorage").found
        lost = await find_lost(session, *(volume.found for volume in (created.boot, created.data) if volume))
        record("volumes-stay", "all" if any(found != boot for found in lost) else "boot" if lost else "")
        if boot not in lost:
            with session.step("create a CloudServer with a used boot volume"):
                second_server = await _probe_boot_reuse(session, created)
    with session.step("delete the kind BlockStorage"):
        data = require(created.data, "BlockStorage")
        if data.found not in lost:
            await session.delete(data)
        record("backup-stays", "deleted" if await find_lost(session, require(created.backup, "Backup").found) else "")
    if second_server is None:
        session.findings.note("patch-resize", "it needs a second server with the same boot volume")
        return
    with session.step("resize a CloudServer in place"):
        await probe_resize(session, second_server)
        await _delete_as_step(session, second_server)


async def _probe_boot_reuse(session: ProbeSession, deleted: TrialServer) -> CreatedResource | None:
    """Creates a server with what the deleted server used, as the operator does for another flavor."""
    result = await session.create_with_retries("CloudServer", "probe-server", {"flavorName": "CSO1A2"}, *deleted.used)
    session.findings.record("boot-reuse", rejection_of(result))
    return None if isinstance(result, Failure) else result
