"""Cloud objects as the manifests of Components, and both operators in one cluster."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from itertools import count
from typing import Any

import yaml

from hooks.aruba.model.annotations import RUN_AT
from hooks.component.model.names import DELETE_POLICY, RECONCILE_AT, ROLLBACK
from tests.support.component.app import AppUser
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import User, blueprint, component
from tests.support.faults import KUBE_FOR_HOOKS
from tests.support.system import System, running_system

KINDS = ("CloudServer", "SecurityRule", "Backup", "Snapshot", "VolumeRestore", "DBaaSGrant", "DBaaSBackup", "KMSKey")
KEEP_OBJECT = {DELETE_POLICY: "orphan"}  # the Component operator keeps an object with this annotation
PROTECTED = {"arubacloud.com/deletion-protection": "true"}  # an annotation of the Aruba operator


def cloud_manifest(kind: str, name: str = "shop", annotations: dict[str, str] | None = None, /, **spec: Any) -> str:
    """Returns the manifest of a cloud object. `vpcReference="shop"` is short for `vpcReference: {name: shop}`."""
    spec = {field: {"name": value} if field.endswith("Reference") else value for field, value in spec.items()}
    metadata = {"name": name, "annotations": annotations or {}}
    return yaml.safe_dump({"apiVersion": "arubacloud.com/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec})


def disk(name: str = "data", annotations: dict[str, str] | None = None, **spec: Any) -> str:
    return cloud_manifest("BlockStorage", name, annotations, **{"projectReference": "shop", "sizeGB": 20, **spec})


def security_rule(port: int = 3306) -> str:
    target = {"type": "Ip", "value": "10.20.1.0/24"}
    return cloud_manifest(
        "SecurityRule", securityGroupReference="shop", direction="Ingress", protocol="TCP", port=port, target=target
    )


def dbaas(annotations: dict[str, str] | None = None, flavor: str = "DBO1A2") -> str:
    network = dict.fromkeys(("vpcReference", "subnetReference", "securityGroupReference"), "shop")
    return cloud_manifest("DBaaS", "shop", annotations, engine="mysql-8.0", flavorName=flavor, sizeGB=20, **network)


def database(annotations: dict[str, str] | None = None) -> str:
    return cloud_manifest("DBaaSDatabase", "shop", annotations, dbaasReference="shop", name="shop")


def user_with_secrets(value: str) -> tuple[str, ...]:
    """Returns a DBaaSUser, its Secret, and the application's Secret with the same password."""
    head = {"apiVersion": "v1", "kind": "Secret"}
    own = head | {"metadata": {"name": "login"}, "type": "arubacloud.com/password", "stringData": {"word": value}}
    copy = head | {"metadata": {"name": "app"}, "stringData": {"url": f"mysql://shop:{value}@db", "note": value[:3]}}
    source = {"secretKeyRef": {"name": "login", "key": "word"}}
    return (
        yaml.safe_dump(own),
        yaml.safe_dump(copy),
        cloud_manifest("DBaaSUser", dbaasReference="shop", username="shop", passwordFrom=source),
    )


def schedule(keep: int = 1) -> str:
    template = {"kind": "Backup", "spec": {"volumeReference": {"name": "data"}}}
    return cloud_manifest("BackupSchedule", "nightly", schedule="0 3 * * *", keep=keep, template=template)


def server(name: str = "shop", **spec: Any) -> str:
    network = {"subnetReferences": [{"name": "shop"}], "securityGroupReferences": [{"name": "shop"}]}
    fields = {"vpcReference": "shop", "bootVolumeReference": "boot", "flavorName": "CSO2A4", **network}
    return cloud_manifest("CloudServer", name, **fields | spec)


PROJECT = cloud_manifest("Project")
NETWORK = (
    PROJECT,
    cloud_manifest("VPC", projectReference="shop"),
    cloud_manifest("Subnet", vpcReference="shop", cidr="10.20.1.0/24"),
    cloud_manifest("SecurityGroup", vpcReference="shop"),
)
BOOT_DISK = disk("boot", bootable=True, image="LU22-001")


class PlatformTeam:
    """What a platform team does with Components that have cloud objects."""

    def __init__(self, user: AppUser, system: System, cluster: ComponentSystem) -> None:
        self.user, self.system, self._cluster = user, system, cluster
        self._versions = count(1)

    async def deploy(self, *manifests: str, name: str = "app", state: str = "Ready", **spec: Any) -> str:
        """Gives the Component a new Blueprint with these manifests, waits for `state`, and returns the message."""
        source = f"{name}-{next(self._versions)}"
        await self.user.apply(
            blueprint(source, *manifests), component(name, sourceRef={"blueprint": {"name": source}}, **spec)
        )
        return await self.user.until_state(state, name, within=600)

    @contextmanager
    def restricted_operator(self) -> Iterator[None]:
        """Refuses the Component operator's requests for cloud objects, unless they impersonate a ServiceAccount."""
        hosts = self._cluster.net.hosts
        app = hosts[KUBE_FOR_HOOKS]

        async def authorizing(scope: Any, receive: Any, send: Any) -> None:
            nobody = {b"impersonate-user": b"nobody"} if "/arubacloud.com/v1alpha1/" in scope["path"] else {}
            await app(scope | {"headers": list((nobody | dict(scope["headers"])).items())}, receive, send)

        hosts[KUBE_FOR_HOOKS] = authorizing
        yield
        hosts[KUBE_FOR_HOOKS] = app

    async def annotate(self, kind: str, name: str, annotations: dict[str, str | None]) -> None:
        await self.user.patch(kind, name, {"metadata": {"annotations": annotations}})

    async def run_schedule(self, times: int) -> None:
        """Lets the schedule `nightly` make copies now."""
        for number in range(times):
            await self.annotate("BackupSchedule", "nightly", {RUN_AT: str(number)})
            await asyncio.sleep(120)

    async def annotations(self, kind: str, name: str) -> dict[str, str]:
        return (await self.user.live(kind, name))["metadata"].get("annotations", {})

    async def reapply(self, state: str = "Ready") -> None:
        value = str(self.user.clock.monotonic())
        await self.annotate("Component", "app", {RECONCILE_AT: value})
        await asyncio.sleep(5)
        await self.user.until_state(state, "app", within=600)
        assert (await self.user.status())["lastHandledReconcileAt"] == value

    async def roll_back(self, revision: int = 1) -> str:
        """Returns the message of the finished rollback."""
        await self.annotate("Component", "app", {ROLLBACK: str(revision)})
        message = await self.user.until_state("Pending/RolledBack", "app", within=600)
        await asyncio.sleep(30)
        return message

    async def remove(self, *names: str) -> None:
        for name in names or ("app",):
            await self.user.delete("Component", name)
        for name in names or ("app",):
            await self.user.until_gone("Component", name, within=900)

    async def blocked_deletion(self, name: str = "app") -> str:
        """Deletes a Component, and checks that nothing else is deleted. Returns its message."""
        before = await self.cloud_kinds()
        await self.user.delete("Component", name)
        message = await self.user.until_state("Deleting/DeletionBlocked", name)
        await self.assert_cloud_has_only(before)
        return message

    async def assert_cloud_has_only(self, before: list[str]) -> None:
        """Checks that the cloud's resources have exactly the kinds in `before`, and that no object is being deleted."""
        await asyncio.sleep(30)
        assert await self.cloud_kinds() == before
        assert [obj["kind"] for obj in await self.system.objects() if "deletionTimestamp" in obj["metadata"]] == []

    async def cloud_kinds(self) -> list[str]:
        return sorted(row["kind"] for row in await self.system.resources())


@asynccontextmanager
async def running_both_operators(prune: str = "automatic", **options: Any) -> AsyncIterator[PlatformTeam]:
    """Most tests are about what follows the pruning of data. `prune=""` gives the operator's default."""
    environ = {"ARUBA_KIND_GROUPS": "databases,keys,operations", **options.pop("environ", {})}
    async with (
        running_components(prune=prune) as cluster,
        running_system(kubernetes=cluster.api, environ=environ, **{"kinds": KINDS, **options}) as system,
    ):
        yield PlatformTeam(cluster.user(), system, cluster)


@asynccontextmanager
async def both_operators() -> AsyncIterator[tuple[User, System]]:
    async with running_components() as cluster, running_system(kubernetes=cluster.api) as system:
        yield cluster.user(), system
