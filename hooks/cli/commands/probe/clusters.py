"""What `--managed` does with a KaaS: its kubeconfig, a Pod that calls the DBaaS, and what its deletion leaves."""

import json
import re
from base64 import b64decode, urlsafe_b64decode
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from functools import partial

from hooks.aruba.kinds import nodepool
from hooks.aruba.kinds.dbaas import private_address
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.cli.commands.probe.data_loss import check_kept
from hooks.cli.commands.probe.errors import ProbeError, ReadError
from hooks.cli.commands.probe.read_only import probe_project
from hooks.cli.commands.probe.session import MAX_ATTEMPTS, CreatedResource, ProbeSession, rejection_of
from hooks.cli.commands.probe.trials import DELETION_STATES, TrialNetwork
from hooks.cli.commands.probe.waiting import POLL_INTERVAL
from hooks.common.http import AsyncClient, HTTPError
from hooks.common.http.errors import describe_connection_error
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.times import format_time
from hooks.kube.config import client_for
from hooks.kube.kubeconfig import KubeconfigError, RestConfig, parse_untrusted

Connect = Callable[[RestConfig], AsyncClient]
connect: Connect = partial(client_for, user_agent="aruba-hooks-probe")

NODE_CIDR, DATABASE_PORT = "172.16.0.0/24", "3306"
NODE_POOL = {"flavorName": "K2A4", "zone": "ITBG-1", "nodes": 1}
ALLOWED_RANGE = "203.0.113.0/24"
MIN_LOGIN_LIFETIME = timedelta(days=2)
"""The operator downloads the kubeconfig daily, and its login must outlast one failed download."""
WORKLOAD_TIMEOUT, DELETION_TIMEOUT = 600.0, 300.0
NAMESPACE_PATH = "/api/v1/namespaces/default"
EXIT_UNREACHABLE = 7
"""The exit code of the Pod if nothing responds. Any other failure says nothing about the network."""


async def probe_cluster(
    session: ProbeSession, net: TrialNetwork, dbaas: CreatedResource | None, versions: tuple[str, str], connect: Connect
) -> None:
    """Creates, probes and deletes a KaaS. `versions` are its Kubernetes version and the target of an upgrade."""
    version, later_version = versions
    target = {"type": "Ip", "value": NODE_CIDR}
    rule = {"protocol": "TCP", "port": DATABASE_PORT, "direction": "Ingress", "target": target}
    opening = await session.create_as_step("SecurityRule", "probe-nodes", rule, *net)
    database_address = str(private_address(dbaas.found.live) or "") if dbaas and opening else ""
    before = await _list_resources(session, net)
    pools = [{"name": name, **NODE_POOL} for name in ("first", "second")]
    spec = {"kubernetesVersion": version, "nodeCIDR": NODE_CIDR, "nodePools": pools}
    kaas = await session.create("KaaS", "probe-kaas", spec, *net)
    await probe_project(session.account, net.project.found, session.findings)
    provisioned = False
    with session.step("use the kubeconfig of a KaaS"):
        provisioned = await _probe_kubeconfig(session, kaas, database_address, connect)
    with session.step("change the pools of a KaaS"):
        await _probe_pools(session, kaas)
    with session.step("restrict the API server of a KaaS"):
        await _probe_access(session, kaas)
    with session.step("schedule the upgrade of a KaaS"):
        await _probe_scheduled_upgrade(session, kaas, later_version)
    before |= await _probe_deletion(session, net, kaas, before)
    wait, waited = session.begin_wait(), 0.0
    while (leftovers := await _list_resources(session, net) - before) and waited < DELETION_TIMEOUT:
        waited = await wait.pause("until the cloud has deleted what the cluster has created", 10 * POLL_INTERVAL)
    if leftovers or provisioned:
        session.findings.record("cluster-leftovers", ", ".join(sorted({kind for kind, _ in leftovers})))


async def _probe_kubeconfig(session: ProbeSession, kaas: CreatedResource, address: str, connect: Connect) -> bool:
    """Logs in to the cluster. Returns whether the cluster has made both a volume and a load balancer."""
    access = _probe_login(session, await _download_kubeconfig(session, kaas))
    if access is None:
        return False
    try:
        async with connect(access) as kube:
            return await _probe_from_inside(session, kube, address)
    except (HTTPError, KubeconfigError, ValueError) as error:
        cause = describe_connection_error(error) if isinstance(error, HTTPError) else str(error)
        session.log(f"skipping the remaining checks inside the cluster: {cause}")
        return False


async def _probe_deletion(
    session: ProbeSession, net: TrialNetwork, kaas: CreatedResource, older: set[tuple[str, str]]
) -> set[tuple[str, str]]:
    """Deletes the cluster, and checks that its volumes are kept. Returns kind and ID of these volumes."""
    contents = await session.account.survey_project(net.project.found)
    volumes = [found for found in contents if str(found.kind) == "BlockStorage" and found.key not in older]
    await session.delete(kaas, deleteOnCascade="true")
    if volumes:
        await check_kept(session, "cluster-volumes-stay", "a DELETE with deleteOnCascade=true", *volumes)
    else:
        session.findings.note("cluster-volumes-stay", "the project has listed no volume of the cluster")
    return {found.key for found in volumes}


async def _list_resources(session: ProbeSession, net: TrialNetwork) -> set[tuple[str, str]]:
    """Returns kind and ID of the project's resources, including load balancers, for which we have no kind."""
    found = await session.account.survey_project(net.project.found)
    path = f"{net.project.found.item_path}/providers/Aruba.Network/loadBalancers"
    rows = [(str(item.kind), item.live) for item in found]
    with suppress(ReadError):
        rows += [("LoadBalancer", row) for row in (await session.account.list_resources(path)).rows]
    return {(kind, live.id.lower()) for kind, live in rows if live.state.lower() not in DELETION_STATES}


async def _probe_pools(session: ProbeSession, kaas: CreatedResource) -> None:
    await session.retag(kaas)
    body = await session.build_put(kaas, {}, "tags")
    await _probe_autoscaling(session, kaas, body)
    first_pool = body["properties"]["nodePools"][:1]
    if not session.record_refusal(await session.send_put(kaas, body, {"nodePools": first_pool})):
        live = kaas.found.kind.translated((await session.wait_ready(kaas.found)).live)
        session.findings.record("put-pools", "kept" if len(live.get("nodePools") or ()) > 1 else "")


async def _probe_autoscaling(session: ProbeSession, kaas: CreatedResource, body: Raw) -> None:
    """Lets the last pool scale, so that reads show whether its bounds come back. A response may omit a bound of 0."""
    *others, last = body["properties"]["nodePools"]
    result = None
    for minimum in (0, 1):
        pools = [*others, last | {"autoscaling": True, "minCount": minimum, "maxCount": last["nodes"]}]
        result = await session.send_put(kaas, body, {"nodePools": pools})
        if not rejection_of(result):
            await session.wait_ready(kaas.found, _shows_autoscaling, MAX_ATTEMPTS)
            return
    session.record_refusal(result)


def _shows_autoscaling(live: Live) -> bool:
    return any(pool["autoscaling"] for pool in nodepool.from_response(live) or ())


async def _probe_access(session: ProbeSession, kaas: CreatedResource) -> None:
    """Restricts the API server. A PUT can repeat only what the cloud shows, and no list looks like a hidden one."""
    spec = {"apiServer": {"allowedCIDRs": [ALLOWED_RANGE], "private": False}}
    body = await session.build_put(kaas, spec, "apiServer.allowedCIDRs")
    if refusal := session.record_refusal(await session.send_put(kaas, body, {})):
        session.findings.note("cluster-access", f"an allow-list is refused with {refusal}")
        return
    live = (await session.wait_ready(kaas.found, lambda live: not _missing_access(live), MAX_ATTEMPTS)).live
    session.findings.record("cluster-access", ", ".join(f"no {member}" for member in _missing_access(live)))


def _missing_access(live: Live) -> list[str]:
    members = ("authorizedIpRanges", "enablePrivateCluster")
    return [member for member in members if live.get(f"apiServerAccessProfile.{member}") in (None, [])]


async def _probe_scheduled_upgrade(session: ProbeSession, kaas: CreatedResource, version: str) -> None:
    """Schedules an upgrade for a day on which the cluster no longer exists, and then sends the operator's PUT."""
    body = await session.build_put(kaas, {}, "tags")
    upgrade = {"value": version, "upgradeDate": format_time(session.account.clock.now() + timedelta(days=7))}
    if rejection_of(await session.send_put(kaas, body, {"kubernetesVersion": upgrade})):
        session.log(f"the cloud refused an upgrade to {version}: choose another version with --upgrade-version")
    elif not await _is_scheduled(session, kaas):
        session.findings.record("upgrade-date", "not scheduled")
    elif refusal := rejection_of(await session.send_put(kaas, await session.build_put(kaas, {}, "tags"), {})):
        session.findings.record("upgrade-date", f"{refusal} for the next PUT")
    else:
        session.findings.record("upgrade-date", "" if await _is_scheduled(session, kaas) else "not kept")


async def _is_scheduled(session: ProbeSession, kaas: CreatedResource) -> bool:
    return bool((await session.wait_ready(kaas.found)).live.get("kubernetesVersion.upgradeTo.scheduledAt"))


async def _download_kubeconfig(session: ProbeSession, kaas: CreatedResource) -> str:
    result = await session.account.cloud.download(f"{kaas.found.item_path}/download")
    if isinstance(result, Failure) and result.status not in range(400, 500):
        raise ProbeError(result.text)
    content = None if isinstance(result, Failure) else result.get("content")
    if not isinstance(content, str):
        problem = f"HTTP {result.status}" if isinstance(result, Failure) else "no content"
        session.findings.record("kubeconfig-form", problem)
        return ""
    try:
        text = b64decode("".join(content.split()), validate=True).decode()
    except ValueError:
        text = content
    session.findings.record("kubeconfig-form", "plain" if text is content else "")
    return text


def _has_plugin(kubeconfig: str) -> bool:
    try:
        users = read_map("kubeconfig", kubeconfig).get("users")
    except InvalidFileError:
        return False
    return isinstance(users, list) and any(dig(user, "user", "exec") for user in users)


def _probe_login(session: ProbeSession, kubeconfig: str) -> RestConfig | None:
    """Parses the kubeconfig as the Component operator does, and records the type and lifetime of its login."""
    if not kubeconfig:
        return None
    try:
        access = parse_untrusted(kubeconfig)
    except KubeconfigError as error:
        session.log(str(error))
        session.findings.record("kubeconfig-login", "exec" if _has_plugin(kubeconfig) else "not usable")
        return None
    session.findings.record("kubeconfig-login", "" if access.token or access.certificate else "no login")
    if (end := login_expiry(access)) is not None:
        life = end - session.account.clock.now()
        session.log(f"the login of the kubeconfig expires in {life / timedelta(days=1):.1f} days")
        problem = f"{life / timedelta(hours=1):.0f} hours" if life < MIN_LOGIN_LIFETIME else ""
        session.findings.record("kubeconfig-life", problem)
    return access


def login_expiry(access: RestConfig) -> datetime | None:
    """Returns when the certificate or the JWT expires, or None for any other token."""
    with suppress(ValueError, LookupError, TypeError, OverflowError, OSError):
        if not access.certificate:
            claims = json.loads(urlsafe_b64decode(str(access.token).split(".")[1] + "=="))
            return datetime.fromtimestamp(claims["exp"], UTC)
        # The standard library reads no certificates. In DER, the validity is the first pair of times (RFC 5280).
        der, time = b64decode(access.certificate.split(b"-----")[2]), rb"(?:\x17\x0d|\x18\x0f)(\d{12,14})Z"
        end = re.findall(time * 2, der)[0][1].decode()
        return datetime.strptime(f"20{end}"[-14:], "%Y%m%d%H%M%S").replace(tzinfo=UTC)
    return None


async def _probe_from_inside(session: ProbeSession, kube: AsyncClient, address: str) -> bool:
    """Lets a Pod call the DBaaS. Returns whether the cluster has made both a volume and a load balancer."""
    clock, objects = session.account.clock, _build_test_objects(address)
    for path, (kind, spec) in objects.items():
        collection, _, name = path.partition("/")
        body = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, "spec": spec}
        (await kube.post(f"{NAMESPACE_PATH}/{collection}", json=body)).raise_for_status()
    deadline, wait = clock.monotonic() + WORKLOAD_TIMEOUT, session.begin_wait()
    while True:
        statuses = [
            (await kube.get(f"{NAMESPACE_PATH}/{path}")).raise_for_status().json().get("status", {}) for path in objects
        ]
        pod, _, pvc, balancer = statuses
        containers = pod.get("containerStatuses", ())
        exit_codes = [item.get("state", {}).get("terminated", {}).get("exitCode") for item in containers]
        provisioned = pvc.get("phase") == "Bound" and bool(balancer.get("loadBalancer", {}).get("ingress"))
        if (provisioned and pod.get("phase") in ("Succeeded", "Failed")) or clock.monotonic() > deadline:
            break
        await wait.pause("for the Pods, the volume and the load balancer in the cluster", 5 * POLL_INTERVAL)
    if address and exit_codes in ([0], [EXIT_UNREACHABLE]):
        session.findings.record("pods-reach", "no connection" if exit_codes[0] else "")
    return provisioned


def _build_test_objects(address: str) -> dict[str, tuple[str, Raw]]:
    """Returns the test objects. A second Pod has the volume, so that the first Pod also runs without it."""
    cmd = f'for try in 1 2 3 4 5 6; do nc -z -w 10 "$0" {DATABASE_PORT} && exit; sleep 5; done; exit {EXIT_UNREACHABLE}'
    container = {"name": "probe", "image": "busybox:1.37", "command": ["sh", "-c", cmd, address]}
    idle = container | {"command": ["true"], "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "probe"}}]
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}}
    return {
        "pods/probe-call": ("Pod", {"restartPolicy": "Never", "containers": [container]}),
        "pods/probe-volume": ("Pod", {"restartPolicy": "Never", "containers": [idle], "volumes": volumes}),
        "persistentvolumeclaims/probe": ("PersistentVolumeClaim", claim),
        "services/probe": ("Service", {"type": "LoadBalancer", "ports": [{"port": 80}]}),
    }
