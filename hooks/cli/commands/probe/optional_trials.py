"""What `--trial` does in the probe's project. Each trial is chosen alone, because each has its own price."""

import secrets
from collections.abc import Awaitable, Callable
from datetime import UTC, timedelta
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.engine.act.requests import delete_request
from hooks.aruba.importing import FoundResource
from hooks.aruba.kinds.containerregistry import password_state
from hooks.aruba.kinds.ipsec import CLIENT
from hooks.aruba.kinds.kmip import read_pem
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.wire import Call
from hooks.cli.commands.probe import database_backups, volumes
from hooks.cli.commands.probe.data_loss import check_deletion
from hooks.cli.commands.probe.databases import PROBE_NAME
from hooks.cli.commands.probe.errors import ProbeError
from hooks.cli.commands.probe.read_only import probe_project
from hooks.cli.commands.probe.session import (
    MAX_ATTEMPTS,
    CreatedResource,
    ProbeSession,
    error_status,
    rejection_of,
    require,
    require_accepted,
)
from hooks.cli.commands.probe.trials import DELETION_STATES, TrialNetwork
from hooks.cli.commands.probe.waiting import POLL_INTERVAL
from hooks.common.times import format_time, parse_time

PSK_PATH = f"{CLIENT}.psk.secret"
UNUSED_PEER = "203.0.113.1"
"""Reserved for documentation (RFC 5737), so the tunnel calls no real peer."""
JOB_DELAY, JOB_TIMEOUT = timedelta(minutes=5), 900.0


async def _probe_peering(session: ProbeSession, net: TrialNetwork) -> None:
    vpc = require(net.vpc, "VPC")
    other = await session.create("VPC", "probe-other", {}, net.project)
    await session.create("Subnet", "probe-far", {"cidr": "10.30.1.0/24"}, other, net.project)
    refs = {"remoteVpcReference": other}
    peering = require_accepted(
        await session.try_create("VPCPeering", "probe-peering", {}, vpc, net.project, by_field=refs)
    )
    ranges = {"localCIDR": "10.20.1.0/24", "remoteCIDR": "10.30.1.0/24"}
    route = await session.create("VPCPeeringRoute", "probe-route", ranges, peering, vpc, net.project)
    path = peering.found.kind.collection.at(other.found.ids)
    listing = await session.account.list_resources(path)
    mirrors = [FoundResource(peering.found.kind, path, row) for row in listing.rows]
    session.findings.record("mirror", "" if mirrors else "no mirror")
    for mirror in mirrors:
        session.findings.record_response("mirror", mirror)
        session.findings.record("mirror", "" if mirror.live.is_mirror else "not marked")
        session.findings.record("mirror-tags", "tags" if mirror.live.tags else "")
    await probe_project(session.account, net.project.found, session.findings)
    await session.retag(peering, route)
    await session.delete(route)
    await session.delete(peering)
    for mirror in mirrors:
        await _check_disappears(session, "mirror-goes", mirror)


async def _probe_vpn(session: ProbeSession, net: TrialNetwork) -> None:
    vpc = require(net.vpc, "VPC")
    address, key = await session.create("ElasticIP", "probe-vpn", {}, net.project), secrets.token_hex(16)
    spec = {"cidr": "10.20.255.0/24", "peerAddress": UNUSED_PEER, "psk": {"cloudSite": "cloud", "onPremSite": "office"}}
    parents = vpc, address, net.project
    secret = {PSK_PATH: key.encode()}
    tunnel = require_accepted(await session.try_create("VPNTunnel", "probe-tunnel", spec, *parents, secret=secret))
    session.findings.record("tunnel-key", "shown" if key in str(tunnel.found.live.body) else "")
    ranges = {"localCIDR": "10.20.1.0/24", "remoteCIDR": "192.168.129.0/24"}
    route = await session.create("VPNRoute", "probe-office", ranges, tunnel, net.project)
    await probe_project(session.account, net.project.found, session.findings)
    await session.retag(route)
    change = {"ike": {"lifetime": 28800}}
    body = await session.build_put(tunnel, change, "ike.lifetime")
    set_at(body["properties"], PSK_PATH, secrets.token_hex(16))
    await session.check_change("tunnel-put", tunnel, change, "ike.lifetime", body)
    subnet_kind = session.account.catalog["Subnet"]
    subnets_path = subnet_kind.collection.at(vpc.found.ids)
    subnets = (await session.account.list_resources(subnets_path)).rows
    own_subnets = [row for row in subnets if row.id.lower() in tunnel.found.kind.part_ids(tunnel.found.live)]
    session.findings.record("tunnel-subnet", "" if own_subnets else "not named")
    await session.delete(route)
    await session.delete(tunnel)
    for row in own_subnets:
        await _check_disappears(session, "tunnel-subnet", FoundResource(subnet_kind, subnets_path, row))


async def _probe_job(session: ProbeSession, net: TrialNetwork) -> None:
    record, clock = session.findings.record, session.account.clock
    boot = await session.create("BlockStorage", "probe-system", {"bootable": True, "image": "LU24-001"}, net.project)
    server = await session.create("CloudServer", "probe-night", {"flavorName": "CSO1A2"}, *net, boot)
    await volumes.probe_growth(session, boot, attached=True)
    spec = {"action": "PowerOn", "cron": "0 20 * * *", "until": format_time(clock.now() + timedelta(days=2))}
    daily = await session.create("ScheduledJob", "probe-daily", spec, server, net.project)
    if (due := parse_time(daily.found.live.get("nextExecution"))) is not None:
        record("job-zone", "" if due.astimezone(UTC).hour == 20 else f"{due.astimezone(UTC):%H:%M} UTC for 20:00")
    await probe_project(session.account, net.project.found, session.findings)
    await session.check_change("job-pause", daily, {"enabled": False}, "enabled")
    spec = {"action": "PowerOff", "at": format_time(clock.now() + JOB_DELAY)}
    await session.create("ScheduledJob", "probe-once", spec, server, net.project)
    session.log(f"a job should stop the server in {JOB_DELAY.total_seconds():.0f} s")
    polls = round(JOB_TIMEOUT / POLL_INTERVAL)
    found = await session.wait_ready(server.found, lambda live: live.state != "Active", polls)
    record("job-runs", "the server did not stop" if found.live.state == "Active" else "")
    require_accepted(await session.send(delete_request(daily.found.kind, daily.found.item_path)))
    await _check_disappears(session, "job-goes", daily.found, states=())


async def _probe_restore(session: ProbeSession, net: TrialNetwork) -> None:
    await volumes.probe_restore(session, net.project)


async def _probe_keys(session: ProbeSession, net: TrialNetwork) -> None:
    record = session.findings.record
    kms = await session.create("KMS", "probe-kms", {}, net.project)
    key = await session.create("KMSKey", "probe-key", {"algorithm": "Aes"}, kms, net.project)
    kmip = await session.create("KMIP", "probe-kmip", {}, kms, net.project)
    record("key-name", "" if key.found.owner_tags and kmip.found.owner_tags else "another name")
    await probe_project(session.account, net.project.found, session.findings)
    await session.retag(kms)
    result = await session.account.cloud.download(f"{kmip.found.item_path}/download")
    if isinstance(result, Failure):
        record("kmip-form", error_status(result))
    else:
        record("kmip-form", next((f"no PEM in {name}" for name in ("cert", "key") if not read_pem(name, result)), ""))
    record("kmip-delete", error_status(await session.send(delete_request(kmip.found.kind, kmip.found.item_path))))
    await session.wait_gone(kmip.found)  # otherwise it could be the reason for the refusal
    refusal = rejection_of(await session.account.cloud.write(delete_request(kms.found.kind, kms.found.item_path)))
    record("keys-hold", "" if refusal else "accepted")


async def _probe_registry(session: ProbeSession, net: TrialNetwork) -> None:
    """Probes a container registry. Its security group admits no address of the internet."""
    rule = {"protocol": "TCP", "port": "443", "direction": "Ingress", "target": {"type": "Ip", "value": "10.20.0.0/16"}}
    await session.create("SecurityRule", "probe-https", rule, *net)
    egress = {"protocol": "ALL", "direction": "Egress", "target": {"type": "Ip", "value": "0.0.0.0/0"}}
    await session.create("SecurityRule", "probe-out", egress, *net)
    address = await session.create("ElasticIP", "probe-registry", {}, net.project)
    volume = await session.create("BlockStorage", "probe-images", {}, net.project)
    registry_spec = {"adminUsername": PROBE_NAME}
    registry = await session.try_create("ContainerRegistry", "probe-registry", registry_spec, *net, address, volume)
    if isinstance(registry, Failure):
        if rejection_of(registry) and "password" in registry.text.lower():
            return session.findings.record("registry-create", rejection_of(registry))
        raise ProbeError(registry.text)
    session.findings.record("registry-create")
    await probe_project(session.account, net.project.found, session.findings)
    await session.retag(registry)
    await _probe_password_reset(session, registry)
    await check_deletion(session, "registry-volume-stays", registry, volume.found)
    return None


async def _probe_password_reset(session: ProbeSession, registry: CreatedResource) -> None:
    """Probes resetAdminPassword, whose published request has only metadata. The report has the response's shape."""
    metadata = (await session.build_put(registry, {}, "tags"))["metadata"]
    result = await session.send(Call("PUT", f"{registry.found.item_path}/resetAdminPassword", {"metadata": metadata}))
    if isinstance(result, Failure):
        return session.findings.record("registry-reset", error_status(result))
    session.findings.record_response("reset", registry.found._replace(live=result))
    found = await session.wait_ready(registry.found, lambda live: password_state(live) == "Set", MAX_ATTEMPTS)
    if password_state(found.live) is None:
        return session.findings.note("registry-reset", "the registry does not show whether it has a password")
    return session.findings.record("registry-reset", "" if password_state(found.live) == "Set" else "no password")


async def _probe_monthly_kms(session: ProbeSession, net: TrialNetwork) -> None:
    kms = await session.try_create("KMS", "probe-monthly", {"billingPeriod": "Month"}, net.project)
    if isinstance(kms, Failure):
        session.findings.record("kms-month", rejection_of(kms))
    else:
        session.findings.record("kms-month", "" if kms.found.live.get("billingPeriod") == "Month" else "another period")


async def _check_disappears(
    session: ProbeSession, key: str, found: FoundResource, states: tuple[str, ...] = DELETION_STATES
) -> None:
    """Waits until the resource is gone, and records a contradiction if it stays. Deletes nothing."""
    wait = session.begin_wait()
    for _ in range(5 * MAX_ATTEMPTS):
        row = await session.account.find_in_list(found)
        if row is None or row.state.lower() in states:
            return session.findings.record(key)
        await wait.pause(f"until the list drops {found}")
    return session.findings.record(key, "it stays")


class Trial(NamedTuple):
    creates: str
    run: Callable[[ProbeSession, TrialNetwork], Awaitable[None]]
    kinds: tuple[str, ...] = ()
    """The kinds that no other option creates, or not as cheaply."""


TRIALS = MappingProxyType(
    {
        "peering": Trial(
            "a second VPC with a subnet, a peering and its route", _probe_peering, ("VPCPeering", "VPCPeeringRoute")
        ),
        "vpn": Trial("an address, a VPN tunnel and its route", _probe_vpn, ("VPNTunnel", "VPNRoute")),
        "job": Trial("a CSO1A2 server with its volume, and two scheduled jobs", _probe_job, ("ScheduledJob",)),
        "restore": Trial("a volume, two backups and their restores", _probe_restore, ("VolumeRestore",)),
        "keys": Trial("a KMS with a key and a KMIP", _probe_keys, ("KMS", "KMSKey", "KMIP")),
        "kms-month": Trial("a KMS with the billing period of a WHOLE MONTH", _probe_monthly_kms),
        "registry": Trial(
            "an address, a volume and a registry (undeletable if it fails)", _probe_registry, ("ContainerRegistry",)
        ),
        "database-backup": Trial(
            "a DBO1A2 database server, a database and its backup", database_backups.probe_backup, ("DBaaSBackup",)
        ),
        "database-restore": Trial(
            "a DBO1A2 database server, two databases, a backup and its restore", database_backups.probe_restore
        ),
    }
)
