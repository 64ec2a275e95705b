"""The states in which the Aruba operator of each release is frozen. This operator has no rollback.

A state begins with the release that has added its feature. A comment gives the reason for each other limit.
"""

from __future__ import annotations

from tests.compat.cloud_state import reconcile_now, run_schedule, until_phase
from tests.compat.frozen.states import States
from tests.compat.upgrade import UpgradeCluster
from tests.support import databases, kinds, resizing
from tests.support.adoption import with_resource_id
from tests.support.checks import condition
from tests.support.component.user import User
from tests.support.console import last_call_number
from tests.support.fleet import fleet, node_names
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.releases import RELEASES
from tests.support.samples import sample_secrets
from tests.support.schedules import schedule
from tests.support.stacks import stack_of
from tests.support.system import System
from tests.support.types import MERGE_PATCH_HEADERS, Object

STATES = States("aruba")

FIRST = RELEASES[0]
WITH_SNAPSHOTS = "166ccbf"
WITH_DATABASES = "dc96a66"
WITH_SCHEDULES = "1a334da"  # also adds the resizing of servers, and the annotation allow-delete
WITH_DELETION_QUESTIONS = "0aaf1e3a"
WITH_TURNS = "9e2089c4"

IN_PROJECT = {"tenant": "ARU-000001", "region": "ITBG-Bergamo", "projectReference": ref("shop")}
RESTORED_UID = "00000000-0000-4000-8000-000000000001"
FLUX_LABELS = {"kustomize.toolkit.fluxcd.io/name": "cloud", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"}


def address(name: str, **annotations: str) -> Object:
    return cloud_object("ElasticIP", name, IN_PROJECT | {"billingPeriod": "Hour"}, **annotations)


def volume(name: str, **annotations: str) -> Object:
    spec = IN_PROJECT | {"billingPeriod": "Hour", "zone": "ITBG-1", "sizeGB": 40, "type": "Performance"}
    return cloud_object("BlockStorage", name, spec, **annotations)


async def apply_as_flux(cluster: UpgradeCluster, item: Object) -> None:
    item["metadata"]["labels"] = FLUX_LABELS
    await User(cluster.kube, cluster.clock, manager="kustomize-controller").apply(item)


async def resources_by_name(system: System, kind: str) -> dict[str, Object]:
    return {row["name"]: row for row in await system.resources(kind)}


async def stop_cloud_clock(cluster: UpgradeCluster) -> int:
    """From now on, the cloud finishes nothing. Returns the number of its last call."""
    await cluster.admin("POST", "clock", {"mode": "manual"})
    return await last_call_number(cluster)


async def until_writes(cluster: UpgradeCluster, since: int, count: int) -> None:
    async def are_sent() -> bool:
        return len(await cluster.writes(since)) >= count

    await cluster.until(are_sent)


# At rest


@STATES.add(since=WITH_SNAPSHOTS)  # the samples of the first release refer to objects that are not among them
async def samples(cluster: UpgradeCluster) -> None:
    """The release's own samples of all its kinds, with their passwords."""
    items = cluster.tree.manifests("docs/reference/samples/*.yaml")
    await cluster.user.apply(*sample_secrets())
    await cluster.apply(*items)
    for item in items:
        await until_phase(cluster, item["kind"], name_of(item), "Active", "Failed")


@STATES.add(since=WITH_DATABASES)
async def database_users(cluster: UpgradeCluster) -> None:
    """The operator has sent the password of the user `shop`. The adopted user `legacy` has no Secret."""
    await databases.create_dbaas(cluster)
    await databases.create_in_console(cluster, "DBaaSUser", "legacy")
    consent = {"metadata": {"annotations": {"arubacloud.com/allow-adoption-in": "*"}}}  # the releases need it
    await cluster.kube.patch("/api/v1/namespaces/default", json=consent, headers=MERGE_PATCH_HEADERS)
    adopted = with_resource_id(databases.dbaas_user("legacy", username="legacy"), "legacy")
    del adopted["spec"]["passwordFrom"]
    await cluster.apply_until_active(databases.dbaas_user(), adopted)


async def create_address_in_console(cluster: UpgradeCluster, name: str) -> str:
    project_id = (await cluster.status("Project", "shop"))["resourceID"]
    properties = {"billingPlan": {"billingPeriod": "Hour"}}
    body = {"kind": "ElasticIP", "name": name, "tags": [], "projectId": project_id, "properties": properties}
    return (await cluster.admin("POST", "resources", body))["id"]


@STATES.add(since=FIRST)
async def server_and_adopted_addresses(cluster: UpgradeCluster) -> None:
    """A server with all that it needs, a protected volume, and addresses that were adopted by ID and by name."""
    project, *stack = stack_of("full")
    await cluster.apply_until_active(project)
    # These must exist before the operator first lists addresses, because it caches the listing.
    resource_id = await create_address_in_console(cluster, "from-console")
    await create_address_in_console(cluster, "by-name")
    await cluster.apply_until_active(
        *stack,
        volume("protected", deletion_protection="true"),
        address("by-id", resource_id=resource_id),
        address("by-name", adoption_policy="if-unowned", delete_policy="delete"),
    )


@STATES.add(since=FIRST)
async def reported_drift(cluster: UpgradeCluster) -> None:
    """Somebody has changed the billing period of two addresses in the console, which the operator must only report."""
    tagged, untagged = (address(name, drift_policy="report") for name in ("tagged", "untagged"))
    tagged["spec"]["tags"] = ["declared"]
    await cluster.apply_until_active(*stack_of("project"), tagged, untagged)
    monthly = {"properties": {"billingPlan": {"billingPeriod": "Month"}}}
    for row in await cluster.resources("ElasticIP"):
        await cluster.admin("POST", f"resources/{row['id']}", monthly)
    await reconcile_now(cluster, [tagged, untagged], "drifted")
    for name in ("tagged", "untagged"):
        await cluster.until_reason("ElasticIP", name, "Drifted")


@STATES.add(since=WITH_SNAPSHOTS, until=WITH_DATABASES)  # other releases do not accept such a status
async def restored_with_status(cluster: UpgradeCluster) -> None:
    """A tool such as Velero has restored an adopted address with its status, and the release has accepted that."""
    await cluster.apply_until_active(*stack_of("project"))
    await cluster.apply_until_active(address("restored", resource_id=await create_address_in_console(cluster, "old")))
    await cluster.clock.sleep(3)  # the conditions must be older than the new object
    saved = await cluster.get("ElasticIP", "restored")
    store = cluster.kubernetes._store
    store.remove("elasticips.arubacloud.com", saved)
    identity = {"uid": RESTORED_UID, "creationTimestamp": f"{cluster.clock.now():%Y-%m-%dT%H:%M:%SZ}"}
    store.put("elasticips.arubacloud.com", saved | {"metadata": saved["metadata"] | identity})
    await reconcile_now(cluster, [saved], "restored")
    await cluster.until(cluster.all_active)


@STATES.add(since=FIRST)
async def unready_objects(cluster: UpgradeCluster) -> None:
    """Objects that do not proceed until a person acts."""
    await cluster.apply_until_active(*stack_of("project"))
    await create_address_in_console(cluster, "name-taken")
    damaged = [address("failed"), address("vanished")]
    await cluster.apply_until_active(*damaged, address("suspended"), volume("blocked", deletion_protection="true"))
    await cluster.annotate("ElasticIP", "suspended", suspend="true")
    await cluster.patch("ElasticIP", "suspended", {"spec": {"tags": ["resumed"]}})
    await cluster.delete("BlockStorage", "blocked")
    waiting = cloud_object("SecurityGroup", "waiting", IN_PROJECT | {"vpcReference": ref("later")})
    await cluster.apply(address("name-taken"), waiting)
    addresses = await resources_by_name(cluster, "ElasticIP")
    await cluster.admin("POST", f"resources/{addresses['failed']['id']}", {"state": "Failed"})
    await cluster.admin("DELETE", f"resources/{addresses['vanished']['id']}")
    await reconcile_now(cluster, damaged, "damaged")
    await until_unready(cluster)


async def until_unready(system: System) -> None:
    async def failure_is_reported() -> bool:
        return condition(await system.get("ElasticIP", "failed"), "Ready")["status"] == "False"

    await system.until_reason("ElasticIP", "name-taken", "AlreadyExists")
    await system.until_reason("ElasticIP", "vanished", "ExternallyDeleted")
    await system.until_reason("BlockStorage", "blocked", "DeletionBlocked")
    await until_phase(system, "SecurityGroup", "waiting", "Pending")
    await system.until(failure_is_reported)


@STATES.add(since=WITH_SCHEDULES)
async def schedule_with_copy(cluster: UpgradeCluster) -> None:
    await cluster.apply_until_active(*stack_of("volume"))
    await cluster.apply(schedule("leap-day", "Snapshot", schedule="0 3 29 2 *", keep=2))
    await run_schedule(cluster, "first")


RESIZED = {"properties": {"flavor": {"name": "DBO8A16"}, "billingPlan": {"billingPeriod": "Year"}}}


@STATES.add(since=WITH_SCHEDULES, until="145470f")  # an earlier CRD rejects these edits; later releases apply them
async def refused_database_edits(cluster: UpgradeCluster) -> None:
    """Database servers that differ from their specs, because they were resized in the console or were edited."""
    addresses = [cloud_object("ElasticIP", name, kinds.subject("ElasticIP")["spec"]) for name in ("first", "second")]
    names = ("resized", "edited", "redirected", "unnoticed", "matching")
    servers = {name: cloud_object("DBaaS", name, kinds.subject("DBaaS")["spec"]) for name in names}
    servers["redirected"]["spec"]["elasticIPReference"] = ref("first")
    await cluster.apply_until_active(*kinds.prerequisites("DBaaS"), *addresses, *servers.values())
    resources = await resources_by_name(cluster, "DBaaS")
    for name in ("resized", "edited"):
        await cluster.admin("POST", f"resources/{resources[name]['id']}", RESIZED)
    await reconcile_now(cluster, list(servers.values()), "resized")
    await cluster.patch("DBaaS", "edited", {"spec": {"flavorName": "DBO4A8"}})
    await cluster.patch("DBaaS", "redirected", {"spec": {"elasticIPReference": ref("second")}})
    await reconcile_now(cluster, list(servers.values()), "edited")
    for name in ("resized", "edited", "redirected"):
        await cluster.until_reason("DBaaS", name, "ChangeRefused")


# During an operation


@STATES.add(since=FIRST)
async def requests_in_flight(cluster: UpgradeCluster) -> None:
    """The cloud works on two creates, an update and a deletion.

    The create of the address got no response, and no list showed its resource before the operator stopped.
    """
    await cluster.apply_until_active(*stack_of("project"), volume("growing"), volume("leaving"))
    last_call = await stop_cloud_clock(cluster)
    await cluster.set_quirks(listLag=1)
    rule = {"match": {"method": "POST", "path": "(?i)/elasticIps$"}, "times": 1, "then": {"drop": "after"}}
    await cluster.inject_faults(rule)
    await cluster.apply(address("unanswered"), volume("creating"))
    await cluster.patch("BlockStorage", "growing", {"spec": {"sizeGB": 60}})
    await cluster.delete("BlockStorage", "leaving")
    await until_writes(cluster, last_call, 4)
    await until_phase(cluster, "BlockStorage", "creating", "Creating", "Provisioning")
    await until_phase(cluster, "BlockStorage", "growing", "Updating")
    await until_phase(cluster, "BlockStorage", "leaving", "Deleting")
    assert not (await cluster.status("ElasticIP", "unanswered")).get("resourceID")


@STATES.add(since=WITH_SCHEDULES)
async def resizing_server(cluster: UpgradeCluster) -> None:
    """The cloud deletes the server of the old flavor. The operator has yet to create its successor."""
    await cluster.apply_until_active(*resizing.stack())
    await stop_cloud_clock(cluster)
    await resizing.resize(cluster)
    await cluster.until(lambda: resizing.servers(cluster)[0].state == "Deleting")


@STATES.add(since=WITH_TURNS)
async def waiting_for_turn(cluster: UpgradeCluster) -> None:
    """Two servers get another flavor. The cloud deletes the first, and the second waits for its turn."""
    await cluster.apply_until_active(*fleet(2))
    await stop_cloud_clock(cluster)
    first, second = node_names(2)
    edit = {"spec": {"flavorName": resizing.NEW_FLAVOR, "resizePolicy": "Replace"}}
    await cluster.patch("CloudServer", first, edit)
    await cluster.until(lambda: any(server.state == "Deleting" for server in resizing.servers(cluster)))
    await cluster.patch("CloudServer", second, edit)
    await cluster.until_reason("CloudServer", second, "WaitingForTurn")


@STATES.add(since=WITH_SCHEDULES)
async def restore_unanswered(cluster: UpgradeCluster) -> None:
    """The request that overwrites a database got no response, and the cloud cannot say whether it has run."""
    await databases.set_password(cluster, databases.valid_password())
    await cluster.apply_until_active(*kinds.prerequisites("DBaaSRestore"))
    last_call = await last_call_number(cluster)
    await cluster.inject_faults({"match": {"method": "POST", "path": "/restore$"}, "then": {"drop": "after"}})
    await cluster.apply(kinds.subject("DBaaSRestore"))
    await until_writes(cluster, last_call, 1)


@STATES.add(since=FIRST, until="ff77afbb")  # later releases ask before they delete what Flux has applied
async def deleting_volume_of_flux(cluster: UpgradeCluster) -> None:
    """Flux has pruned a volume, and the operator has sent the delete request."""
    await apply_as_flux(cluster, volume("pruned"))
    await cluster.apply_until_active(*stack_of("project"))
    last_call = await stop_cloud_clock(cluster)
    await cluster.delete("BlockStorage", "pruned")
    await until_writes(cluster, last_call, 1)
    await until_phase(cluster, "BlockStorage", "pruned", "Deleting")


# Waiting for a confirmation, or for the end of a block


@STATES.add(since=WITH_SNAPSHOTS, until="ff77afbb")  # as above
async def blocked_volume_of_flux(cluster: UpgradeCluster) -> None:
    """Flux has pruned a volume, whose deletion waits for a snapshot."""
    await apply_as_flux(cluster, volume("pruned"))
    snapshot = kinds.subject("Snapshot", volumeReference=ref("pruned"))
    await cluster.apply_until_active(*stack_of("project"), snapshot)
    await cluster.delete("BlockStorage", "pruned")
    await until_phase(cluster, "BlockStorage", "pruned", "Deleting")


@STATES.add(since=WITH_SCHEDULES)
async def asking_under_protected_owner(cluster: UpgradeCluster) -> None:
    """The deletion of a volume needs the annotation allow-delete, because its Project is protected."""
    await cluster.apply_until_active(*stack_of("project"), volume("asked"), volume("other"))
    await cluster.annotate("Project", "shop", deletion_protection="true")
    await cluster.delete("Project", "shop")
    await cluster.until_reason("Project", "shop", "DeletionBlocked")
    await cluster.delete("BlockStorage", "asked")
    await cluster.until_reason("BlockStorage", "asked", "DeletionBlocked")


@STATES.add(since=WITH_DELETION_QUESTIONS, settings={"confirm_deletion": "true"})
async def asking_to_delete(cluster: UpgradeCluster) -> None:
    await cluster.apply_until_active(*stack_of("project"), volume("asked"), volume("other"))
    for name in ("asked", "other"):
        await cluster.delete("BlockStorage", name)
        await cluster.until_reason("BlockStorage", name, "ConfirmationRequired")
