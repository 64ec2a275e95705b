"""What `--trial` does in the probe's project. Each trial is chosen alone, because each has its own price."""

from __future__ import annotations

import secrets
from collections.abc import Awaitable, Callable
from datetime import UTC, timedelta
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.engine.act.requests import delete_request
from hooks.aruba.engine.observe.values import actual_values, desired_values, differs
from hooks.aruba.importing import Found
from hooks.aruba.kinds.containerregistry import password_state
from hooks.aruba.kinds.ipsec import CLIENT
from hooks.aruba.kinds.kmip import pem
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.wire import Call
from hooks.cli.probe.account import POLL, Stop, must
from hooks.cli.probe.databases import NAME, SERVICE
from hooks.cli.probe.reading import examine
from hooks.cli.probe.trials import GOING, Network, refusal, retag
from hooks.cli.probe.workshop import ATTEMPTS, Made, Workshop
from hooks.meta.times import format_time, parse_time

KEY_AT = f"{CLIENT}.psk.secret"
NOBODY = "203.0.113.1"
"""Reserved for documentation (RFC 5737), so the tunnel calls no real peer."""
RUNS_IN, RUNS_WITHIN = timedelta(minutes=5), 900.0
BACKUP_POLL = 60.0


async def _peering(shop: Workshop, net: Network) -> None:
    other = await shop.create("VPC", "probe-other", {}, net.project)
    await shop.create("Subnet", "probe-far", {"cidr": "10.30.1.0/24"}, other, net.project)
    named = {"remoteVpcReference": other}
    peering = must(await shop.try_create("VPCPeering", "probe-peering", {}, net.vpc, net.project, named=named))
    ranges = {"localCIDR": "10.20.1.0/24", "remoteCIDR": "10.30.1.0/24"}
    route = await shop.create("VPCPeeringRoute", "probe-route", ranges, peering, net.vpc, net.project)
    path = peering.found.kind.collection.at(other.found.ids)
    mirrors = [Found(peering.found.kind, path, row) for row in must(await shop.account.cloud.listing(path)).rows]
    shop.findings.note("mirror", "" if mirrors else "no mirror")
    for mirror in mirrors:
        shop.findings.response("mirror", mirror)
        shop.findings.note("mirror", "" if mirror.live.is_mirror else "not marked")
        shop.findings.note("mirror-tags", "tags" if mirror.live.tags else "")
    await _look_at(shop, net, peering, route)
    await retag(shop, peering, route)
    await shop.delete(route)
    await shop.delete(peering)
    for mirror in mirrors:
        await _note_end(shop, "mirror-goes", mirror)


async def _vpn(shop: Workshop, net: Network) -> None:
    address, key = await shop.create("ElasticIP", "probe-vpn", {}, net.project), secrets.token_hex(16)
    spec = {"cidr": "10.20.255.0/24", "peerAddress": NOBODY, "psk": {"cloudSite": "cloud", "onPremSite": "office"}}
    needs = net.vpc, address, net.project
    tunnel = must(await shop.try_create("VPNTunnel", "probe-tunnel", spec, *needs, secret={KEY_AT: key.encode()}))
    shop.findings.note("tunnel-key", "shown" if key in str(tunnel.found.live.body) else "")
    ranges = {"localCIDR": "10.20.1.0/24", "remoteCIDR": "192.168.129.0/24"}
    route = await shop.create("VPNRoute", "probe-office", ranges, tunnel, net.project)
    await _look_at(shop, net, tunnel, route)
    await retag(shop, route)
    body = await shop.put(tunnel, {"ike": {"lifetime": 28800}}, "ike.lifetime")
    set_at(body["properties"], KEY_AT, secrets.token_hex(16))
    shown = f"{CLIENT}.ike.lifetime"
    shop.findings.note("tunnel-put", await shop.outcome(tunnel, body, lambda live: live.get(shown) == 28800))
    subnets = must(await shop.account.cloud.listing(net.subnet.found.path)).rows
    own = [row for row in subnets if row.id.lower() in tunnel.found.kind.part_ids(tunnel.found.live)]
    shop.findings.note("tunnel-subnet", "" if own else "not named")
    await shop.delete(route)
    await shop.delete(tunnel)
    for row in own:
        await _note_end(shop, "tunnel-subnet", net.subnet.found._replace(live=row))


async def _job(shop: Workshop, net: Network) -> None:
    note, clock = shop.findings.note, shop.account.clock
    boot = await shop.create("BlockStorage", "probe-system", {"bootable": True, "image": "LU24-001"}, net.project)
    server = await shop.create("CloudServer", "probe-night", {"flavorName": "CSO1A2"}, *net, boot)
    spec = {"action": "PowerOn", "cron": "0 20 * * *", "until": format_time(clock.now() + timedelta(days=2))}
    daily = await shop.create("ScheduledJob", "probe-daily", spec, server, net.project)
    if (due := parse_time(daily.found.live.get("nextExecution"))) is not None:
        note("job-zone", "" if due.astimezone(UTC).hour == 20 else f"{due.astimezone(UTC):%H:%M} UTC for 20:00")
    await _look_at(shop, net, daily)
    note("job-pause", await shop.change(daily, {"enabled": False}, "enabled", lambda one: one.get("enabled") is False))
    spec = {"action": "PowerOff", "at": format_time(clock.now() + RUNS_IN)}
    await shop.create("ScheduledJob", "probe-once", spec, server, net.project)
    found = await shop.settled(server.found, lambda live: live.state != "Active", round(RUNS_WITHIN / POLL))
    note("job-runs", "the server did not stop" if found.live.state == "Active" else "")
    must(await shop.send(delete_request(daily.found.kind, daily.found.item)))
    await _note_end(shop, "job-goes", daily.found, states=())


async def _restore(shop: Workshop, net: Network) -> None:
    volume = await shop.create("BlockStorage", "probe-scratch", {}, net.project)
    backup = await shop.create("Backup", "probe-copy", {}, volume, net.project)
    restore = await shop.create("VolumeRestore", "probe-restore", {}, backup, volume, net.project)
    await _look_at(shop, net, restore)
    await retag(shop, restore)
    await shop.delete(restore)
    shop.findings.note("restore-record", "the volume went" if await shop.gone(volume.found, GOING) else "")


async def _keys(shop: Workshop, net: Network) -> None:
    note = shop.findings.note
    service = await shop.create("KMS", "probe-kms", {}, net.project)
    key = await shop.create("KMSKey", "probe-key", {"algorithm": "Aes"}, service, net.project)
    access = await shop.create("KMIP", "probe-kmip", {}, service, net.project)
    note("key-name", "" if key.found.owner_tags and access.found.owner_tags else "another name")
    await _look_at(shop, net, service, key, access)
    await retag(shop, service)
    answer = await shop.account.cloud.download(f"{access.found.item}/download")
    if isinstance(answer, Failure):
        note("kmip-form", _status(answer))
    else:
        note("kmip-form", next((f"no PEM in {name}" for name in ("cert", "key") if not pem(name, answer)), ""))
    note("kmip-delete", _status(await shop.send(delete_request(access.found.kind, access.found.item))))
    while not await shop.gone(access.found):  # otherwise it could be the reason for the refusal
        await shop.account.clock.sleep(POLL)
    refused = refusal(await shop.account.cloud.write(delete_request(service.found.kind, service.found.item)))
    note("keys-hold", "" if refused else "accepted")


async def _registry(shop: Workshop, net: Network) -> None:
    """Its group lets no address of the internet in."""
    rule = {"protocol": "TCP", "port": "443", "direction": "Ingress", "target": {"type": "Ip", "value": "10.20.0.0/16"}}
    await shop.create("SecurityRule", "probe-https", rule, *net)
    out = {"protocol": "ALL", "direction": "Egress", "target": {"type": "Ip", "value": "0.0.0.0/0"}}
    await shop.create("SecurityRule", "probe-out", out, *net)
    address = await shop.create("ElasticIP", "probe-registry", {}, net.project)
    volume = await shop.create("BlockStorage", "probe-images", {}, net.project)
    made = await shop.try_create("ContainerRegistry", "probe-registry", {"adminUsername": NAME}, *net, address, volume)
    if isinstance(made, Failure):
        if refusal(made) and "password" in made.text.lower():
            return shop.findings.note("registry-create", refusal(made))
        raise Stop(made.text)
    shop.findings.note("registry-create")
    await _look_at(shop, net, made)
    await retag(shop, made)
    return await _reset_password(shop, made)


async def _reset_password(shop: Workshop, registry: Made) -> None:
    """The published request has only metadata. The report shows whether the response has a member for a password."""
    metadata = (await shop.put(registry, {}, "tags"))["metadata"]
    answer = await shop.send(Call("PUT", f"{registry.found.item}/resetAdminPassword", {"metadata": metadata}))
    if isinstance(answer, Failure):
        return shop.findings.note("registry-reset", _status(answer))
    shop.findings.response("reset", registry.found._replace(live=answer))
    found = await shop.settled(registry.found, lambda live: password_state(live) == "Set", ATTEMPTS)
    return shop.findings.note("registry-reset", "" if password_state(found.live) == "Set" else "no password")


async def _monthly_kms(shop: Workshop, net: Network) -> None:
    service = await shop.try_create("KMS", "probe-monthly", {"billingPeriod": "Month"}, net.project)
    if isinstance(service, Failure):
        shop.findings.note("kms-month", refusal(service))
    else:
        shop.findings.note("kms-month", "" if service.found.live.get("billingPeriod") == "Month" else "another period")


async def _database_backup(shop: Workshop, net: Network) -> None:
    service = await shop.create("DBaaS", "probe-dbaas", SERVICE, *net)
    database = await shop.create("DBaaSDatabase", NAME, {"name": NAME}, service, net.project)
    clock, (too_early,) = shop.account.clock, shop.account.catalog["DBaaSBackup"].refusals
    began, needs = clock.now(), (database, service, net.project)
    while True:
        waited = clock.now() - began
        backup = await shop.try_create("DBaaSBackup", "probe-dump", {"zone": "ITBG-1"}, *needs)
        if waited > too_early.early or not refusal(backup):
            break
        await clock.sleep(BACKUP_POLL)
    lag = f"after {waited.total_seconds():.0f} s" if waited.total_seconds() >= BACKUP_POLL else ""
    shop.findings.note("database-lag", "later, or never" if refusal(backup) else lag)
    shop.findings.note("database-backup-tags", "" if must(backup).found.owner_tags else "no tags")
    await _look_at(shop, net, must(backup))


async def _look_at(shop: Workshop, net: Network, *some: Made) -> None:
    """Compares as the operator does, which would report each difference as drift for ever."""
    await examine(shop.account, net.project.found, shop.findings)
    for made in some:
        kind = made.found.kind
        desired, actual = desired_values(kind, made.subject.references), actual_values(kind, made.found.live)
        wrong = (name for name in desired if differs(kind, kind.by_name[name], desired[name], actual[name]))
        shop.findings.note("as-sent", next((f"another {name} in a {kind}" for name in wrong), ""))


async def _note_end(shop: Workshop, key: str, found: Found, states: tuple[str, ...] = GOING) -> None:
    for _ in range(5 * ATTEMPTS):
        if await shop.gone(found, states):
            return shop.findings.note(key)
        await shop.account.clock.sleep(POLL)
    return shop.findings.note(key, "it stays")


def _status(answer: object) -> str:
    """A failure without a response says nothing about the cloud."""
    if isinstance(answer, Failure) and not answer.status:
        raise Stop(answer.text)
    return f"HTTP {answer.status}" if isinstance(answer, Failure) else ""


class Trial(NamedTuple):
    creates: str
    run: Callable[[Workshop, Network], Awaitable[None]]


TRIALS = MappingProxyType(
    {
        "peering": Trial("a second VPC with a subnet, a peering and its route", _peering),
        "vpn": Trial("an address, a VPN tunnel and its route", _vpn),
        "job": Trial("a CSO1A2 server with its volume, and two scheduled jobs", _job),
        "restore": Trial("a volume, its backup and a restore", _restore),
        "keys": Trial("a KMS with a key and a KMIP", _keys),
        "kms-month": Trial("a KMS with the billing period of a WHOLE MONTH", _monthly_kms),
        "registry": Trial("an address, a volume and a registry (undeletable if it fails)", _registry),
        "database-backup": Trial("a DBO1A2 database server, a database and its backup", _database_backup),
    }
)
