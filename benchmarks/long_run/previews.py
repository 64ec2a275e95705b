"""Preview environments of the example shop, and the ways in which they come and go.

A Namespace is kept unless the environment is deleted through it. Otherwise Kubernetes would remove the Secrets and
Leases that an operator has left behind, before they are counted.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from benchmarks.long_run.installation import Installation
from benchmarks.shipped import ROOT
from hooks.component.model.names import API_VERSION
from hooks.component.sources.blueprints import revision_of
from tests.support.artifacts import Repository, pack
from tests.support.types import Object
from tests.support.waiting import until

PREFIX = "preview"
"""Each name of a preview environment begins with this word."""
SHOP = ROOT / "examples/shop/chart"
VALUES = {"image": "nginx:1.29", "replicas": 1, "database": {"flavor": "DBO1A2", "backups": 3, "protected": False}}
HISTORY = 3
TIMEOUT = 600.0
POLL_INTERVAL = 2.0

MIGRATION = """
apiVersion: batch/v1
kind: Job
metadata:
  name: shop-migrate
  annotations: {helm.sh/hook: "post-install,pre-upgrade"}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: "example.org/migrate:COMMIT"}]
"""
SETTINGS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: shop-COMMIT}
data: {commit: COMMIT}
"""
"""Has a new name in each commit, so that each upgrade also prunes an object."""
SMALL_NETWORK = """
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: shop}
spec: {}
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: shop}
spec: {projectReference: {name: shop}}
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: shop}
spec: {vpcReference: {name: shop}, cidr: 10.20.1.0/24}
"""
ONLY_PASSWORD = """
apiVersion: v1
kind: Secret
metadata: {name: shop-database}
stringData: {password: "{{ randAlphaNum 16 }}"}
"""
BROKEN_TEMPLATE = '{{ fail "shop cannot be rendered at COMMIT" }}'
REFUSED_SUBNET = """
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: shop-refused}
spec: {vpcReference: {name: shop}, cidr: 10.20.1.0/25}
"""
"""Overlaps the subnet of the shop, so that one of the two fails."""


class Environment:
    """A Namespace with a Component and its source, which all have the same name.

    A `small` environment has no database, and three cloud objects in place of eleven, which saves CPU time.
    """

    def __init__(self, installation: Installation, name: str, *, from_git: bool = True, small: bool = False) -> None:
        self.name = name
        self._small = small
        self._admin = installation.admin
        self._flux = installation.flux
        self._repository = Repository(name, namespace=name) if from_git else None
        self._commits = 0
        self._revision = ""

    async def create(self, extra_template: str = "", *, own_account: bool = False) -> None:
        await self._admin.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.name}})
        await self.commit(extra_template)
        source = self._repository.ref if self._repository else {"blueprint": {"name": self.name}}
        spec = {"sourceRef": source, "path": "chart", "values": VALUES, "rollback": {"history": HISTORY}}
        if own_account:
            await self._create_account()
            spec["serviceAccountName"] = self.name
        await self._apply(API_VERSION, "Component", spec=spec)

    async def commit(self, extra_template: str = "") -> None:
        self._commits += 1
        tag = f"v{self._commits}"
        files = _chart(self.name, tag, extra_template, small=self._small)
        if self._repository:
            await self._flux.release(self._repository, tag, pack(files))
            await self._flux.select(self._repository, tag)
            self._revision = self._flux.revision(self._repository, tag)
        else:
            blueprint = await self._apply(API_VERSION, "Blueprint", spec={"files": files})
            self._revision = revision_of(blueprint["metadata"]["generation"])

    async def until_ready(self) -> None:
        async def is_ready() -> bool:
            status = await self._status()
            return status.get("state") == "Ready" and status.get("lastAppliedRevision") == self._revision

        await self._until(is_ready)

    async def until_error(self) -> None:
        async def has_error() -> bool:
            return (await self._status()).get("state") == "Error"

        await self._until(has_error)

    async def until_subnet_fails(self) -> None:
        async def has_failed() -> bool:
            names = self.name, f"{self.name}-refused"
            subnets = [await self._admin.get("Subnet", name, self.name) or {} for name in names]
            return any(subnet.get("status", {}).get("phase") == "Failed" for subnet in subnets)

        await self._until(has_failed)

    async def delete_component(self) -> None:
        await self._delete("Component")
        await self._delete("GitRepository" if self._repository else "Blueprint")

    async def delete_namespace(self) -> None:
        await self._delete("Namespace")

    async def _delete(self, kind: str) -> None:
        async def is_gone() -> bool:
            return await self._admin.get(kind, self.name, self.name) is None

        await self._admin.remove(await self._admin.live(kind, self.name, self.name))
        await self._until(is_gone)

    async def _create_account(self) -> None:
        await self._apply("v1", "ServiceAccount")
        subject = {"kind": "ServiceAccount", "name": self.name, "namespace": self.name}
        role = {"kind": "ClusterRole", "name": "cluster-admin"}
        await self._apply("rbac.authorization.k8s.io/v1", "RoleBinding", subjects=[subject], roleRef=role)

    async def _apply(self, api_version: str, kind: str, **fields: object) -> Object:
        metadata = {"name": self.name, "namespace": self.name}
        return await self._admin.apply({"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields})

    async def _status(self) -> Object:
        component = await self._admin.get("Component", self.name, self.name) or {}
        return component.get("status", {})

    async def _until(self, condition: Callable[[], Awaitable[bool]]) -> None:
        async def describe() -> str:
            return f"{self.name} waits for {condition.__name__}: {(await self._status()).get('conditions')}"

        await until(condition, TIMEOUT, POLL_INTERVAL, describe)


def _chart(name: str, commit: str, extra_template: str, *, small: bool) -> dict[str, str]:
    """Returns the files of the shop's chart, with the name of the environment in place of `shop`."""
    files = {str(file.relative_to(SHOP)): file.read_text() for file in SHOP.rglob("*.*")}
    files["templates/migration.yaml"] = MIGRATION
    files["templates/settings.yaml"] = SETTINGS
    if small:
        files["templates/network.yaml"] = SMALL_NETWORK
        files["templates/database.yaml"] = ONLY_PASSWORD
    if extra_template:
        files["templates/extra.yaml"] = extra_template
    return {f"chart/{path}": text.replace("shop", name).replace("COMMIT", commit) for path, text in files.items()}


async def upgraded(installation: Installation, name: str) -> None:
    environment = Environment(installation, name)
    await environment.create()
    await environment.until_ready()
    await environment.commit()
    await environment.until_ready()
    await environment.delete_component()


async def with_blueprint_and_account(installation: Installation, name: str) -> None:
    environment = Environment(installation, name, from_git=False, small=True)
    await environment.create(own_account=True)
    await environment.until_ready()
    await environment.commit()
    await environment.until_ready()
    await environment.delete_component()


async def deleted_through_namespace(installation: Installation, name: str) -> None:
    environment = Environment(installation, name)
    await environment.create()
    await environment.until_ready()
    await environment.delete_namespace()


async def broken_by_commit(installation: Installation, name: str) -> None:
    environment = Environment(installation, name, small=True)
    await environment.create()
    await environment.until_ready()
    await environment.commit(BROKEN_TEMPLATE)
    await environment.until_error()
    await environment.delete_component()


async def never_ready(installation: Installation, name: str) -> None:
    environment = Environment(installation, name, small=True)
    await environment.create(REFUSED_SUBNET)
    await environment.until_subnet_fails()
    await environment.delete_namespace()


LIFE_CYCLES = (upgraded, with_blueprint_and_account, deleted_through_namespace, broken_by_commit, never_ready)
