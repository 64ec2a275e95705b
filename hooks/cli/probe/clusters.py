"""What `--managed` does with a KaaS: its kubeconfig, a Pod that calls the DBaaS, and what its deletion leaves."""

from __future__ import annotations

import json
import re
from base64 import b64decode, urlsafe_b64decode
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from functools import partial

from hooks.aruba.model.failure import Failure
from hooks.cli.probe.account import POLL, Stop, must
from hooks.cli.probe.reading import examine
from hooks.cli.probe.trials import GOING, Network, refusal, retag
from hooks.cli.probe.workshop import Made, Workshop
from hooks.http import AsyncClient, HTTPError
from hooks.kube.config import client_for
from hooks.kube.kubeconfig import Access, Unusable, read_foreign
from hooks.meta.objects import Raw
from hooks.meta.times import format_time

Connect = Callable[[Access], AsyncClient]
connect: Connect = partial(client_for, user_agent="aruba-hooks-probe")

NODES, PORT = "172.16.0.0/24", "3306"
POOL = {"flavorName": "K2A4", "zone": "ITBG-1", "nodes": 1}
LEAST_LIFE = timedelta(days=2)
"""The operator downloads the kubeconfig daily, and one download may fail."""
INSIDE_WITHIN, GONE_WITHIN = 600.0, 300.0
CORE = "/api/v1/namespaces/default"
UNREACHED = 7
"""The exit code of the Pod if nothing answers. Any other failure says nothing about the network."""


async def cluster(shop: Workshop, net: Network, service: Made, versions: tuple[str, str], connect: Connect) -> None:
    """`versions` has the version of the cluster, and a later one for which an upgrade is scheduled."""
    version, later_version = versions
    rule = {"protocol": "TCP", "port": PORT, "direction": "Ingress", "target": {"type": "Ip", "value": NODES}}
    await shop.create("SecurityRule", "probe-nodes", rule, *net)
    before = await _contents(shop, net)
    pools = [{"name": name, **POOL} for name in ("first", "second")]
    spec = {"kubernetesVersion": version, "nodeCIDR": NODES, "nodePools": pools}
    made = await shop.create("KaaS", "probe-kaas", spec, *net)
    await examine(shop.account, net.project.found, shop.findings)
    access, used = _login(shop, await _kubeconfig(shop, made)), False
    if access is not None:
        try:
            async with connect(access) as kube:
                used = await _inside(shop, kube, str(service.found.live.get("privateIpAddress") or ""))
        except (HTTPError, Unusable, ValueError) as fault:
            shop.log(f"nothing more is tried inside the cluster: {str(fault) or type(fault).__name__}")
    await _pools(shop, made)
    await _scheduled_upgrade(shop, made, later_version)
    await shop.delete(made, deleteOnCascade="true")
    end = shop.account.clock.monotonic() + GONE_WITHIN
    while (left := await _contents(shop, net) - before) and shop.account.clock.monotonic() < end:
        await shop.account.clock.sleep(10 * POLL)
    if left or used:
        shop.findings.note("cluster-leftovers", ", ".join(sorted({kind for kind, _ in left})))


async def _contents(shop: Workshop, net: Network) -> set[tuple[str, str]]:
    """Load balancers have no kind, since they can only be read."""
    found = must(await shop.account.contents(net.project.found)).found
    balancers = await shop.account.cloud.listing(f"{net.project.found.item}/providers/Aruba.Network/loadBalancers")
    rows = [(str(one.kind), one.live) for one in found]
    rows += [] if isinstance(balancers, Failure) else [("LoadBalancer", row) for row in balancers.rows]
    return {(kind, live.id.lower()) for kind, live in rows if live.state.lower() not in GOING}


async def _pools(shop: Workshop, made: Made) -> None:
    await retag(shop, made)
    usual = await shop.put(made, {}, "tags")
    if not refusal(await shop.send_put(made, usual, {"nodePools": usual["properties"]["nodePools"][:1]})):
        live = made.found.kind.translated((await shop.settled(made.found)).live)
        shop.findings.note("put-pools", "kept" if len(live.get("nodePools") or ()) > 1 else "")


async def _scheduled_upgrade(shop: Workshop, made: Made, version: str) -> None:
    """Schedules an upgrade for a day on which the cluster no longer exists, and then sends the operator's PUT."""
    usual = await shop.put(made, {}, "tags")
    upgrade = {"value": version, "upgradeDate": format_time(shop.account.clock.now() + timedelta(days=7))}
    if refusal(await shop.send_put(made, usual, {"kubernetesVersion": upgrade})):
        shop.log(f"the cloud refuses an upgrade to {version}: --upgrade-version names another version")
    elif not await _is_scheduled(shop, made):
        shop.findings.note("upgrade-date", "not scheduled")
    elif refused := refusal(await shop.send_put(made, await shop.put(made, {}, "tags"), {})):
        shop.findings.note("upgrade-date", f"{refused} for the next PUT")
    else:
        shop.findings.note("upgrade-date", "" if await _is_scheduled(shop, made) else "not kept")


async def _is_scheduled(shop: Workshop, made: Made) -> bool:
    return bool((await shop.settled(made.found)).live.get("kubernetesVersion.upgradeTo.scheduledAt"))


async def _kubeconfig(shop: Workshop, made: Made) -> str:
    answer = await shop.account.cloud.download(f"{made.found.item}/download")
    if isinstance(answer, Failure) and answer.status not in range(400, 500):
        raise Stop(answer.text)
    content = None if isinstance(answer, Failure) else answer.get("content")
    if not isinstance(content, str):
        shop.findings.note("kubeconfig-form", f"HTTP {answer.status}" if isinstance(answer, Failure) else "no content")
        return ""
    try:
        text = b64decode("".join(content.split()), validate=True).decode()
    except ValueError:
        text = content
    shop.findings.note("kubeconfig-form", "plain" if text is content else "")
    return text


def _login(shop: Workshop, kubeconfig: str) -> Access | None:
    """Reads it as the Component operator does."""
    if not kubeconfig:
        return None
    try:
        access = read_foreign(kubeconfig)
    except Unusable as fault:
        shop.log(str(fault))
        shop.findings.note("kubeconfig-login", "exec" if "'exec'" in str(fault) else "not usable")
        return None
    shop.findings.note("kubeconfig-login", "" if access.token or access.certificate else "no login")
    if (end := expiry(access)) is not None:
        life = end - shop.account.clock.now()
        shop.log(f"the login of the kubeconfig expires in {life / timedelta(days=1):.1f} days")
        shop.findings.note("kubeconfig-life", f"{life / timedelta(hours=1):.0f} hours" if life < LEAST_LIFE else "")
    return access


def expiry(access: Access) -> datetime | None:
    """Returns the end of the certificate or the JWT. Another token does not tell it."""
    with suppress(ValueError, LookupError, TypeError, OverflowError, OSError):
        if not access.certificate:
            claims = json.loads(urlsafe_b64decode(str(access.token).split(".")[1] + "=="))
            return datetime.fromtimestamp(claims["exp"], UTC)
        # The standard library reads no certificates. In DER, the validity is the first pair of times (RFC 5280).
        der, time = b64decode(access.certificate.split(b"-----")[2]), rb"(?:\x17\x0d|\x18\x0f)(\d{12,14})Z"
        end = re.findall(time * 2, der)[0][1].decode()
        return datetime.strptime(f"20{end}"[-14:], "%Y%m%d%H%M%S").replace(tzinfo=UTC)
    return None


async def _inside(shop: Workshop, kube: AsyncClient, address: str) -> bool:
    """Lets a Pod call the DBaaS. Returns whether the cluster has made both a volume and a load balancer."""
    clock, wanted = shop.account.clock, _objects(address)
    for path, (kind, spec) in wanted.items():
        collection, _, name = path.partition("/")
        body = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, "spec": spec}
        (await kube.post(f"{CORE}/{collection}", json=body)).raise_for_status()
    end = clock.monotonic() + INSIDE_WITHIN
    while True:
        shown = [(await kube.get(f"{CORE}/{path}")).raise_for_status().json().get("status", {}) for path in wanted]
        pod, _, claim, balancer = shown
        ended = [one.get("state", {}).get("terminated", {}).get("exitCode") for one in pod.get("containerStatuses", ())]
        used = claim.get("phase") == "Bound" and bool(balancer.get("loadBalancer", {}).get("ingress"))
        if (used and pod.get("phase") in ("Succeeded", "Failed")) or clock.monotonic() > end:
            break
        await clock.sleep(5 * POLL)
    if address and ended in ([0], [UNREACHED]):
        shop.findings.note("pods-reach", "no connection" if ended[0] else "")
    return used


def _objects(address: str) -> dict[str, tuple[str, Raw]]:
    """A second Pod has the volume, so that the first one runs without it too. The load balancer selects no Pod."""
    call = f'for try in 1 2 3 4 5 6; do nc -z -w 10 "$0" {PORT} && exit; sleep 5; done; exit {UNREACHED}'
    container = {"name": "probe", "image": "busybox:1.37", "command": ["sh", "-c", call, address]}
    idle = container | {"command": ["true"], "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "probe"}}]
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}}
    return {
        "pods/probe-call": ("Pod", {"restartPolicy": "Never", "containers": [container]}),
        "pods/probe-volume": ("Pod", {"restartPolicy": "Never", "containers": [idle], "volumes": volumes}),
        "persistentvolumeclaims/probe": ("PersistentVolumeClaim", claim),
        "services/probe": ("Service", {"type": "LoadBalancer", "ports": [{"port": 80}]}),
    }
